//go:build !linux

package history

// prefault does nothing on this system: see prefault_linux.go.
func prefault[T any]([]T) {}
