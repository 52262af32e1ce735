// Package protoconflict lets one program link two versions of raft.
//
// The package raftpb of each version registers raft.proto and the types raftpb.* when the program starts, and protobuf
// panics on the second registration. Neither version looks its types up there, so the conflict does no harm. This package
// makes protobuf ignore these conflicts, until Restore is called. All other conflicts still panic.
//
// protobuf has an environment variable for conflicts. It would also hide those in the packages of a program that imports
// raftviz, because Go initialises them at the same time as raftpb. So this package replaces the private function
// that reads the variable. protobuf promises to keep neither. Without the function, every test of cluster/node panics.
//
// The package must be initialised before raftpb. Of the packages whose imports are initialised, Go always takes the one
// whose path sorts first. raftpb needs reflect, which sorts after raftviz. So this package must import nothing but unsafe.
package protoconflict

import _ "unsafe" // for go:linkname

// descriptor stands for protoreflect.Descriptor. This package only passes such a value on.
type descriptor interface{ IsPlaceholder() bool }

//go:linkname ignoreConflict google.golang.org/protobuf/reflect/protoregistry.ignoreConflict
var ignoreConflict func(descriptor, error) bool

// original is protobuf's own function.
var original = ignoreConflict

func init() {
	ignoreConflict = func(d descriptor, conflict error) bool {
		text := conflict.Error()
		return contains(text, `"raft.proto"`) || contains(text, " raftpb.") || original(d, conflict)
	}
}

// Restore makes protobuf check all conflicts again. The package that imports both versions calls it in its init.
func Restore() { ignoreConflict = original }

// contains is strings.Contains, which this package cannot import.
func contains(text, part string) bool {
	for i := 0; i+len(part) <= len(text); i++ {
		if text[i:i+len(part)] == part {
			return true
		}
	}
	return false
}
