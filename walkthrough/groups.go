package walkthrough

import "raftviz/cluster/say"

// Group has lessons of the program's own course that a reader takes one after another.
type Group struct {
	Title say.Word
	// Names are the names of the lessons, in their order.
	Names []string
}

// Groups has each lesson of the program's own course once. All other groups need the first one.
var Groups = []Group{
	{say.Word("The basics"), []string{"five-minutes", "tour", "shape", "election", "ready", "replication"}},
	{say.Word("The protocol"), []string{"minority", "figure8", "members", "prevote", "reads", "rules", "clients"}},
	{say.Word("The Ready loop"), []string{"save-before-send", "crash", "snapshot", "nil", "confstate", "loop", "find-the-bug", "read-raftexample"}},
	{say.Word("Today's raft"), []string{"versions", "async"}},
	{say.Word("Practice: predict the next Ready"), []string{"practice-elections", "practice-replication", "practice-restarts"}},
}
