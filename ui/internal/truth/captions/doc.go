// Package captions checks that a caption tells the event of its step, and compares the captions of two builds. It has only tests.
//
// `make captions` copies this folder into earlier releases, so it uses only what 0.14.0 has.
package captions
