// Package steps is the binary format in which steps are written to a stream or a file. The type Step is in package view.
//
// A step shares most of its nodes, logs, messages and Readies with the step before. So an Encoder
// writes each value that steps point to only once, and gives it a number. Later steps contain only
// the number (see value). Values are encoded as CBOR by reflection over the types of package view,
// so a new field at the end of a struct there needs no change here.
//
// Two programs of the same Version exchange everything. Other programs use the common format, which has no fields and
// events that are newer than release f015e866 (see NewEncoderFor).
//
// A Decoder does not trust its input. It limits the memory that it uses, and returns only steps
// that the rest of the program can handle (see check).
package steps
