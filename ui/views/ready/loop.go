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
	// lines has the number of the line that runs each stage, 0 for none. The line of NoStage takes the Ready.
	lines [view.LoadStore + 1]int
}

// loopListing returns the node's Ready loop as a user of raft writes it. If it must fit in few rows, it has no checks for an
// empty snapshot, because the calls then do nothing.
func (v *readyView) loopListing(rows int) listing {
	var l listing
	text := append(make([]string, 0, fullLoop), "for {")
	if v.loop() != view.EmptyLoop {
		text = append(text, "\trd := <-n.Ready()")
		l.lines[view.NoStage] = len(text)
	}
	for _, s := range v.loop().Stages() {
		if rows >= fullLoop && (s == view.SaveSnapshot || s == view.ApplySnapshot) {
			text = append(text, "\tif !raft.IsEmptySnap(rd.Snapshot) {", "\t\t"+v.call(s), "\t}")
			l.lines[s] = len(text) - 1
		} else {
			text = append(text, "\t"+v.call(s))
			l.lines[s] = len(text)
		}
	}
	l.Source = node.Source{{First: 1, Lines: append(text, "}")}}
	return l
}

// call returns the call for a stage. Two faults are wrong arguments.
func (v *readyView) call(s view.Stage) string {
	switch {
	case v.node == nil:
	case s == view.SaveWAL && v.breaks(rule.ForgetHardState):
		return "n.SaveWAL(raftpb.HardState{}, rd.Entries)"
	case s == view.Publish && v.breaks(rule.ApplyUncommittedEntries):
		return "n.Publish(rd.Entries)"
	}
	return calls[s]
}
