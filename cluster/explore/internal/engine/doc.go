// Package engine has what the searches of package explore share. A [Player] runs lines on a new lab, and keeps their script.
// A [Judge] embeds it, and decides what the run has found. A [Shrinker] removes the actions that a finding does not need.
//
// The engine knows no kind of finding. Each search gives it a type of its own.
package engine
