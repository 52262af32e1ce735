// Package captions checks that a caption tells the event of its step. It has only tests.
package captions
