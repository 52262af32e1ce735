package programsearch

import (
	"cmp"
	"fmt"

	"raftviz/cluster"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says what raft shows about a cluster that does not recover.

// cause is a mistake that the steps show. The zero value stands for none.
type cause struct {
	// key is equal for the same mistake, whatever its harm is.
	key  string
	text *say.Text
}

// causeOf returns the cause that a sentence names. text can be nil.
func causeOf(text *say.Text) cause {
	if text == nil {
		return cause{}
	}
	return cause{withoutNumbers(text), text}
}

// explain adds the first cause that is known to a finding.
func (f *finding) explain(c cause) {
	if c.text != nil && f.cause == "" {
		f.detail, f.cause, f.isExplained = say.New("%s: %s", f.detail, c.text), c.key, true
	}
}

// lagging returns the finding for a wait that was in vain.
func (j *harmJudge) lagging(ticks int) *finding {
	v := j.Lab.View()
	f := &finding{kind: laggingNode, subject: "no leader", detail: say.New("no node leads after %d ticks", ticks)}
	if behind := v.Lagging(); len(behind) > 0 {
		f.Node, f.subject = behind[0], lagOf(v.Node(v.Leader()), v.Node(behind[0]))
		f.detail = say.New("after %d ticks, the leader %v still waits for %s", ticks, v.Leader(), agreement.SayNodes(behind))
	}
	recent := min(ticks-1, 2*j.Lab.Settings().Election)
	gap := cmp.Or(lastGap(j.Lab, recent, v.Leader()), lastGap(j.Lab, recent, 0))
	f.hasGap = gap != nil
	f.explain(causeOf(gap))
	for _, n := range v.Nodes {
		f.explain(causeOf(nodefacts.Halt(n)))
	}
	f.explain(snapshotCause(j.Lab, f.Node))
	if state := stateOf(j.Lab, f.Node); f.cause == "" && state.text != nil {
		f.detail, f.subject = say.New("%s: %s", f.detail, state.text), f.subject+state.key
	}
	return f
}

// lagOf returns a key for what a member lacks. n can be nil.
func lagOf(leader, n *view.Node) string {
	switch {
	case n == nil || n.Lead != leader.ID:
		return "contact"
	case leader.ProgressOf(n.ID).Match < leader.Log.Last():
		return "entries"
	}
	return "apply"
}

// stateOf returns what holds a member back, or an election if id is 0. A breach of the Ready contract can have led to it.
func stateOf(l *cluster.Lab, id view.NodeID) cause {
	v := l.View()
	why := whycause.At(l.Kept(), v.Step)
	if id != 0 {
		c := why.OfNode(id)
		return cause{fmt.Sprint(c.Fault.Kind), c.Text}
	}
	if empty := v.Where(func(n *view.Node) bool { return n.Up && len(n.Config.Voters) == 0 }); len(empty) > 0 {
		return cause{"no voters", say.New("raft knows no voters on %s, and such a node never campaigns", agreement.SayNodes(empty))}
	}
	return cause{text: why.OfNoLeader(0).Text} // it tells the last election, which differs for the same mistake
}

// snapshotCause returns why the leader's last snapshot has not helped a member.
func snapshotCause(l *cluster.Lab, id view.NodeID) cause {
	v := l.View()
	leader, n := v.Node(v.Leader()), v.Node(id)
	if leader == nil || n == nil {
		return cause{}
	}
	switch sent, step := lastSnapshot(l, leader.ID, id); {
	case sent == nil:
	case !sent.Snapshot.Config.Has(id) && n.Log.Last() < sent.Snapshot.Index:
		place := l.Step(step - 1).View.Node(leader.ID).NextStage()
		return cause{"old ConfState", say.New("%v ignores the snapshot that %v sends, because its ConfState %v lacks %v", id, place, &sent.Snapshot.Config, id)}
	case leader.ProgressOf(id).State == view.StateSnapshot && l.Step(step).Tick < v.Tick-maxDelay:
		return cause{"no report", say.New("%v waits for a report about its snapshot, and sends %v no entries until then; the program has not called Node.ReportSnapshot for it", leader.ID, id)}
	}
	return cause{}
}

// lastSnapshot returns the last MsgSnap on a link, nil for none, and the step that has sent it.
func lastSnapshot(l *cluster.Lab, from, to view.NodeID) (sent *view.Message, step int) {
	step, _ = l.Kept().Last(l.Len()-1, func(_ int, e *view.Event) bool {
		if e.Kind != view.Sent {
			return false
		}
		for _, m := range e.Ready().Messages {
			if m.From == from && m.To == to && m.Snapshot != nil {
				sent = m
			}
		}
		return sent != nil
	})
	return sent, step
}
