// Package input is the group of the packages that read what users write: conditions, files, requests and the pins of a
// session.
//
// A package belongs here if it decides what an input means, and runs nothing. It may import no other group.
package input
