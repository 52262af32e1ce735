//go:build unix

package differences

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fact is something that must be the same in a lab and in a program. Only the texts are compared.
type fact struct {
	step int
	node view.NodeID
	text string
}

// factsSince returns the Readies, messages, snapshots, starts and stops from a step on, and then the state of each node.
func factsSince(l *cluster.Lab, first int) (all []fact) {
	for at := first; at < l.Len(); at++ {
		for _, e := range l.Step(at).Events {
			if text := describeEvent(&e); text != "" {
				all = append(all, fact{at, e.Node, fmt.Sprintf("%v %v %s", e.Node, e.Kind, text)})
			}
		}
	}
	for _, n := range l.View().Nodes {
		all = append(all, fact{l.Len() - 1, n.ID, fmt.Sprintf("%v state %s", n.ID, describeNode(n))})
	}
	return all
}

// firstDifference returns the first facts that differ. Both lists end with the same number of states, unless one has more nodes.
func firstDifference(lab, code []fact) (ofLab, ofCode fact, differs bool) {
	for i := range max(len(lab), len(code)) {
		if a, b := lab[min(i, len(lab)-1)], code[min(i, len(code)-1)]; a.text != b.text {
			return a, b, true
		}
	}
	return fact{}, fact{}, false
}

func describeEvent(e *view.Event) string {
	switch e.Kind {
	case view.Took:
		return describeReady(e.Ready())
	case view.Delivered, view.Lost:
		m := e.Message()
		return describeMessage(m) + describeSnapshot(m.Snapshot)
	case view.TriggeredSnapshot, view.AppliedSnapshot, view.Compacted:
		return fmt.Sprint(e.Index)
	case view.Stopped:
		return fmt.Sprint("failed=", e.StopCause() == view.StoppedByFailure)
	}
	return ""
}

func describeReady(rd *view.Ready) string {
	return fmt.Sprintf("soft=%v hard=%v sync=%v reads=%v entries=%v committed=%v messages=%q%s", rd.Soft, rd.Hard, rd.MustSync, rd.ReadStates,
		describeEntries(rd.Entries), describeEntries(rd.CommittedEntries), say.Each(rd.Messages, describeMessage), describeSnapshot(rd.Snapshot))
}

// describeMessage leaves out the snapshot, because a program replaces it only when it sends the message.
func describeMessage(m *view.Message) string {
	return fmt.Sprintf("%v %v->%v term=%d at=%d/%d commit=%d reject=%v,%d context=%q %v", m.Type, m.From, m.To, m.Term, m.LogTerm, m.Index,
		m.Commit, m.Reject, m.RejectHint, m.Context, describeEntries(m.Entries))
}

func describeSnapshot(s *view.Snapshot) string {
	if s == nil {
		return ""
	}
	return fmt.Sprintf(" snapshot=%d/%d %s", s.Term, s.Index, s.Config.String())
}

func describeEntries(entries []raftpb.Entry) []string {
	return say.Each(entries, func(e raftpb.Entry) string { return say.English(view.SayEntry(&e)) })
}

func describeNode(n *view.Node) string {
	if !n.Up {
		return "down" // only a restart shows the files of a program
	}
	var log []raftpb.Entry
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		log = append(log, *n.Log.Entry(i))
	}
	return fmt.Sprintf("%v term=%d vote=%v lead=%v commit=%d applied=%d ready=%v %v progress=%v log=%d+%v", n.Role, n.Term, n.Vote, n.Lead,
		n.Commit, n.RaftApplied(), n.ReadyWaiting, n.Config, n.Progress, n.Log.Compacted, describeEntries(log))
}

// answers has what each client was told, by the ID of its request. A get and a membership change have the ID 0.
type answers map[uint64]string

const (
	refused  = "refused"
	noAnswer = "no answer"
	timedOut = "status 503"
)

// answersSince returns the answers from a step on.
func answersSince(l *cluster.Lab, first int) answers {
	all := answers{}
	for at := first; at < l.Len(); at++ {
		s := l.Step(at)
		for _, e := range s.Events {
			r := e.Request()
			switch {
			case e.Kind == view.Got, e.Kind == view.Acknowledged:
				all[r.ID] = fmt.Sprintf("%s=%s found=%v", r.Key, r.Value, r.Found)
			case e.Kind == view.Abandoned && e.Count != 0:
				all[r.ID] = fmt.Sprint("status ", e.Count)
			case e.Kind == view.Abandoned:
				all[r.ID] = noAnswer
			case e.Kind == view.Proposed && s.Refusal() != nil:
				all[r.ID] = refused
			case e.Kind == view.Refused && isProposal(s):
				all[0] = refused
			}
		}
	}
	return all
}

// isProposal reports whether a step has a membership change or a forwarded proposal.
func isProposal(s *view.Step) bool {
	return s.Kind == view.KindMember || s.Message != nil && s.Message.Type == raftpb.MsgProp
}

// requestOf returns the request with an ID, the zero value for none.
func requestOf(l *cluster.Lab, id uint64) view.Request {
	_, e := l.Kept().Last(l.Len()-1, func(_ int, e *view.Event) bool {
		return e.Kind == view.Proposed && e.Request().ID == id
	})
	if e == nil {
		return view.Request{}
	}
	return *e.Request()
}

func isRead(l *cluster.Lab, id uint64) bool { return requestOf(l, id).Kind == view.ReadRequest }

// ticksSinceRequest returns how many ticks the node of a request has had since then.
func ticksSinceRequest(l *cluster.Lab, id uint64) (ticks int) {
	r := requestOf(l, id)
	for at := r.Step; at < l.Len(); at++ {
		if s := l.Step(at); s.Kind == view.KindTick && s.Node == r.Node {
			ticks++
		}
	}
	return ticks
}
