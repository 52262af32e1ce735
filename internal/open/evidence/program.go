package evidence

import (
	"raftviz/cluster"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Program has what the recordings of a user's own program show.
type Program struct {
	Steps    *cluster.Recording
	Findings []Finding
	// Readies is the number of recorded Readies, and Members has a sentence about each recorded member.
	Readies int
	Members []*say.Text
	// Stopped are the members that the program has stopped, and never restarted without a Stop.
	Stopped []view.NodeID
	// Checked are the obligations that were checked on at least one member. Unchecked says what was not, and why.
	Checked   []rule.Obligation
	Unchecked []*say.Text
	// Groups has all raft groups in the files. The other fields are about one of them: the first with a finding, or else the first.
	Groups []Group
}

// Group is a raft group: members that share a log.
type Group struct {
	// Files has the name of a file for each member.
	Files    []string
	Findings int
}

// Finding is either a breach of the Ready contract or a violation of a safety property.
type Finding struct {
	Breach    *view.Breach
	Violation *view.Violation
	// Step and Time say when it was found.
	Step int
	Time int64
	// Sources are the records and log lines that show it.
	Sources []view.Source
	// Detail says more about it, nil for nothing.
	Detail *say.Text
	// Cause is the mistake that has led to a Violation, and Fix says what to do. They are nil if it is unknown.
	Cause, Fix *say.Text
}
