// Package explore searches for schedules that violate a safety property, stop a node, or leave a cluster that does not
// recover. It runs random commands of the command language over many seeds, each on a new cluster.
//
// Each seed has a plain run with faults at random moments (schedule.go), and aimed runs, in which a node crashes within
// the Ready that a chosen input has caused (aimed.go). [Minimise] splits a finding into single actions, removes
// those that are not needed (shrink.go), and writes the others as a script with comments (scenes.go).
//
// Package can searches for a way to a condition, and package programsearch searches a user's program.
// All three use the player and the shrinker of internal/engine, each with its own judge.
//
// A run depends only on its seed and the options, so the result of a search does not depend on the
// number of workers. Each worker is a goroutine with its own clusters.
//
// The runs keep their files in memory, because etcd's WAL is slow to open. Each finding, and each way to a condition, is
// replayed on real files.
package explore
