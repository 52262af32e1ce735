// Package stepstream is the binary format in which steps are written to a stream. The type Step is in package view.
//
// A step shares most of its nodes, logs, messages and Readies with the step before. So an Encoder
// writes each value that steps point to only once, and gives it a number. Later steps contain only
// the number (see value). Values are encoded as CBOR by reflection over the types of package view,
// so a new field of a struct there needs no change here.
//
// A stream begins with the version of its format, which changes with these types. A Decoder reads only its own version.
//
// A Decoder does not trust its input. It limits the memory that it uses, and returns only steps
// that the rest of the program can handle (see check).
package stepstream
