//go:build !linux

package slab

// Prefault does nothing on this system: see prefault_linux.go.
func Prefault[T any]([]T) {}
