package readylist

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the texts of a row.

// Parts are the fields of a Ready that have a column, in the order of the columns. The screen's table has the same ones.
var Parts = [...]view.ReadyPart{view.PartHardState, view.PartEntries, view.PartMessages, view.PartCommittedEntries, view.PartSnapshot}

// Steps returns the step with a number, or the oldest one that is kept.
type Steps = func(int) *view.Step

// causeSteps limits the search for the cause of a Ready.
const causeSteps = 1024

// maxNamedCuts limits the text of a crash. The queue of a stalled thread can have thousands of Readies.
const maxNamedCuts = 8

// Ready returns the Ready of the row, nil for a fault.
func (r Row) Ready(steps Steps) *view.Ready {
	rd := steps(r.Step).Events[r.Event].Ready()
	return rd
}

// SayCause returns the last call into raft that has filled the Ready, nil if it is unknown.
func (r Row) SayCause(steps Steps, causes readycause.Finder) say.Sayer {
	return readycause.SayLastCall(causes.At(r.Step), r.Node, r.Ready(steps), causeSteps)
}

// Cell returns a field of the Ready in at most width columns, nil if it is empty. A HardState has only its new values.
func (r Row) Cell(w notation.Writer, steps Steps, part view.ReadyPart, width int) notation.Text {
	switch rd := r.Ready(steps); part {
	case view.PartHardState:
		return fitHardState(w, sayHardState(rd.Hard, r.changed), width)
	case view.PartEntries:
		if !r.replaces { // so that a frame need not read the step before
			return w.Entries(rd.Entries, nil, width)
		}
		return w.Entries(rd.Entries, steps(r.Step-1).View.Node(r.Node), width)
	case view.PartMessages:
		return w.Messages(rd.Messages, rd.PeerResponses(), width)
	case view.PartCommittedEntries:
		return w.Entries(rd.CommittedEntries, nil, width)
	default:
		return w.Snapshot(rd.Snapshot, width)
	}
}

// HasChange reports whether the Ready saves or applies a membership change.
func (r Row) HasChange(steps Steps) bool {
	rd := r.Ready(steps)
	return notation.HasChange(rd.Entries) || notation.HasChange(rd.CommittedEntries)
}

// SayFault returns the text of a row that is no Ready. It names the Readies that a crash has cut short.
func (r Row) SayFault(steps Steps) say.Sayer {
	s := steps(r.Step)
	e := &s.Events[r.Event]
	var how say.Sayer = e
	switch e.Kind {
	case view.Crashed:
		how = say.Join([]any{e.Node, e.Reason}, " ")
	case view.Stopped, view.Ended:
	case view.Started:
		return sayStart(e, s.View.Node(e.Node))
	default:
		return e
	}
	cuts := findCuts(s, steps(r.Step-1), e.Node)
	if len(cuts) == 0 {
		return e
	}
	named := say.Each(cuts[:min(len(cuts), maxNamedCuts)], func(c cut) any { return c.say() })
	if len(cuts) > maxNamedCuts {
		named = append(named, "…")
	}
	if e.Kind == view.Stopped { // its reason can be longer than a row
		return say.Join(append(named, how), " · ")
	}
	return say.Join(append([]any{how}, named...), " · ")
}

// sayStart returns the text of a start. It says which entries raft hands out again at once, and why.
func sayStart(e *view.Event, n *view.Node) say.Sayer {
	r := n.Replay()
	if r == nil || min(r.Applied, r.Commit) <= n.RaftApplied() {
		return e
	}
	last := min(r.Applied, r.Commit)
	again := say.New("entries up to %d come again: store in memory, Config.Applied 0", last)
	if r.KeepsStore {
		again = say.New("entries %d to %d come again: store kept, Config.Applied %d", n.RaftApplied()+1, last, r.ConfigApplied)
	}
	return say.Join([]any{e, again}, " · ")
}

// SayCut says where the node left the Ready unfinished. It returns nil if CutAt is 0.
func (r Row) SayCut(steps Steps) say.Sayer {
	if r.CutAt == 0 {
		return nil
	}
	cuts := findCuts(steps(r.CutAt), steps(r.CutAt-1), r.Node)
	return cuts[slices.IndexFunc(cuts, func(c cut) bool { return c.number == int(r.number) })].say()
}

// SayFold returns the text for count Readies with only heartbeats, from this row to the last one.
func (r Row) SayFold(steps Steps, last Row, count int) say.Sayer {
	if end := steps(last.Step).Tick; end > steps(r.Step).Tick {
		return say.New("%d Readies with only heartbeats, up to tick %d", count, end)
	}
	return say.New("%d Readies with only heartbeats", count)
}

// fitHardState returns the new values of a HardState. A cut sign stands for the last ones, if they do not fit.
func fitHardState(w notation.Writer, values []*say.Text, width int) notation.Text {
	if len(values) == 0 {
		return nil
	}
	words := say.Each(values, func(value *say.Text) string { return w.Say(value) })
	text := strings.Join(words, " ")
	for len(words) > 0 && w.Width(text) > width {
		words = words[:len(words)-1]
		text = strings.TrimSpace(strings.Join(words, " ") + " …")
	}
	return notation.Text{{Text: text}}
}

func sayHardState(hs raftpb.HardState, changed hardChange) (values []*say.Text) {
	if changed.term {
		values = append(values, say.New("term %d", hs.Term))
	}
	switch {
	case changed.vote && hs.Vote == 0:
		values = append(values, say.New("no vote"))
	case changed.vote:
		values = append(values, say.New("vote %v", view.NodeID(hs.Vote)))
	}
	if changed.commit {
		values = append(values, say.New("commit %d", hs.Commit))
	}
	return values
}
