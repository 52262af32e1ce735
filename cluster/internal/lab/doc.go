// Package lab is the group of the parts of a cluster.Lab: its settings, and the recording and checking of its steps.
//
// A package belongs here if the Lab needs it to make a step. It may import no other group.
package lab
