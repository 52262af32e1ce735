// Package explore searches for schedules that violate a safety property, stop a node, or leave a cluster that does not
// recover. It runs random commands of the command language over many seeds, each on a new cluster.
//
// Each seed has a plain run with faults at random moments (schedule.go), and aimed runs, in which a node crashes within
// the Ready that a chosen input has caused (aimed.go). [Minimise] splits a finding into single actions (action.go), removes
// those that are not needed (shrink.go), and writes the others as a script with comments (scenes.go).
//
// [Ask] uses the same player and shrinker to search for a way to a condition, with the moves in try.go.
// The replay that confirms a way gives its story (story.go) and its changes to the premise of the question (detour.go).
//
// [SearchProgram] searches a user's program, whose nodes are processes. It has the same player and shrinker. It first learns what
// the program can do (program_profile.go). Its runs (program_run.go) are episodes with faults (program_aims.go), each followed by
// a recovery (program_recovery.go). program_player.go finds the harms, program_harm.go says which are one bug, and
// program_story.go tells them.
//
// A run depends only on its seed and the options, so the result of a search does not depend on the
// number of workers. Each worker is a goroutine with its own clusters.
package explore
