package usercode

import "raftviz/cluster"

// A browser starts no processes, so the page has no Program. Go's parser and type checker would add 0.7 MB to its download.

type syntax struct{}

// Of returns nil.
func Of(*cluster.Lab) *Program { return nil }

// FunctionAt returns only the line.
func (*Program) FunctionAt(file string, line int) Part {
	return Part{File: file, First: line, Last: line}
}

// Callees finds nothing.
func (*Program) Callees(int) []Part { return nil }
