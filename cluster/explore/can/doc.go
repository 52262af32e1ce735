// Package can searches for a way to a condition, for the command "can" and for the hints of tasks.
//
// A try makes the moves in try*.go, and verdict.go judges its steps. The replay that confirms a way gives its story (story.go)
// and its changes to the premise of the question (detour.go).
package can
