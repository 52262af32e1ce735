package ready

import (
	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// calls has the call for each stage, with the methods of `raftviz loop new`.
var calls = [...]string{
	view.SaveSnapshot:    "n.SaveSnapshot(rd.Snapshot)",
	view.SaveWAL:         "n.SaveWAL(rd.HardState, rd.Entries)",
	view.ApplySnapshot:   "n.ApplySnapshot(rd.Snapshot)",
	view.AppendStorage:   "n.AppendStorage(rd.Entries)",
	view.Send:            "n.Send(rd.Messages)",
	view.Publish:         "n.Publish(rd.CommittedEntries)",
	view.TriggerSnapshot: "n.TriggerSnapshot()",
	view.Advance:         "n.Advance()",
}

// fullLoop is the number of lines of a loop with all stages and its checks for a snapshot.
const fullLoop = 15

// listing is the code in the pane.
type listing struct {
	node.Source
	// marks has the state of each line that runs a stage, by its number. Source[0].Marked is the present line.
	marks map[int]state
}

// mark marks the line that runs stage s, or that takes the Ready if s is NoStage. While the next Ready waits, only that
// line has a mark.
func (v *readyView) mark(l *listing, s view.Stage, line int) {
	chosen := v.chosen()
	if s == chosen {
		l.Source[0].Marked = line
	}
	switch {
	case s != view.NoStage && chosen != view.NoStage:
		l.marks[line] = v.state(s)
	case s == chosen && v.node != nil && v.node.Up:
		l.marks[line] = next
	}
}

// loopListing returns the node's Ready loop as a user of raft writes it. If it must fit in few rows, it has no checks for an
// empty snapshot, because the calls then do nothing.
func (v *readyView) loopListing(rows int) listing {
	l := listing{node.Source{{First: 1}}, map[int]state{}}
	text := append(make([]string, 0, fullLoop), "for {")
	if v.loop() != view.EmptyLoop {
		text = append(text, "\trd := <-n.Ready()")
		v.mark(&l, view.NoStage, len(text))
	}
	for _, s := range v.loop().Stages() {
		if rows >= fullLoop && (s == view.SaveSnapshot || s == view.ApplySnapshot) {
			text = append(text, "\tif !raft.IsEmptySnap(rd.Snapshot) {", "\t\t"+v.call(s), "\t}")
			v.mark(&l, s, len(text)-1)
		} else {
			text = append(text, "\t"+v.call(s))
			v.mark(&l, s, len(text))
		}
	}
	l.Source[0].Lines = append(text, "}")
	return l
}

// call returns the call for a stage. Two faults are wrong arguments.
func (v *readyView) call(s view.Stage) string {
	switch {
	case v.node == nil:
	case s == view.SaveWAL && v.breaksIn(s, rule.ForgetHardState):
		return "n.SaveWAL(raftpb.HardState{}, rd.Entries)"
	case s == view.Publish && v.breaks(rule.ApplyUncommittedEntries):
		return "n.Publish(rd.Entries)"
	}
	return calls[s]
}
