package story

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
)

// Step returns the sentence for a tick, a stage, or a step that takes a Ready with only heartbeats. It returns nil for other
// steps, and if the sentence of the step's event is plain enough. before is the cluster before the step.
func Step(before *view.View, s *view.Step) *say.Text {
	was, n := before.Node(s.Node), s.View.Node(s.Node)
	if was == nil || n == nil || !n.Up || len(s.Events) == 0 {
		return nil
	}
	switch e := &s.Events[0]; {
	case e.Kind == view.Ticked:
		return tick(was, n, e)
	case e.Kind == view.Took && s.NewReady() == nil:
		return say.New("%v has taken a Ready that has only heartbeats or their answers.", n.ID)
	case e.Kind == view.RanStatement:
		return statement(s)
	case s.Kind == view.KindStage:
		return stage(was, n, e)
	}
	return s.Backtrack(before)
}

func tick(was, n *view.Node, e *view.Event) *say.Text {
	switch {
	case was.Role == view.Leader && n.Role != view.Leader: // its events tell the step-down
	case was.Role != view.Leader && e.EndsTimeout() && was.ElectionElapsed+1 >= was.ElectionTimeout:
		return say.New("%v has ticked, and its election timeout has ended.", n.ID)
	case was.Role == view.Leader && e.IsTickOf(view.HeartbeatTimer) && e.EndsTimeout():
		return say.New("%v has ticked, and its next heartbeats are due.", n.ID)
	case e.IsTickOf(view.ElectionTimer) && e.TimerTicks() < e.TimeoutTicks():
		return say.New("%v has ticked, and its election timer is at %d of %d.", n.ID, e.TimerTicks(), e.TimeoutTicks())
	}
	return nil
}

func stage(was, n *view.Node, e *view.Event) *say.Text {
	switch {
	case e.Kind == view.SavedWAL && n.Saved() > was.Saved():
		return say.New("%v has saved its log up to index %d in the WAL.", n.ID, n.Saved())
	case e.SavedHardState() && len(e.Ready().Entries) == 0:
		return say.New("%v has written its HardState to the WAL.", n.ID)
	case e.Kind == view.AppendedStorage && e.EntryCount() > 0:
		return say.New("%v has appended up to index %d to MemoryStorage, where raft reads the log.", n.ID, e.Index)
	case e.Kind == view.Published && n.Applied == e.Index:
		return say.New("%v has applied its log up to index %d.", n.ID, e.Index)
	case e.Kind == view.Advanced && n.Threads == nil:
		return say.New("%v has called Advance, so raft can give it the next Ready.", n.ID)
	}
	return nil
}

// statement names the line that a program has run, and the first thing that raftviz has seen in it, apart from output.
func statement(s *view.Step) *say.Text {
	line := s.Events[0].Line()
	for _, e := range s.Events[1:] {
		if e.Kind != view.Raft && e.Kind != view.Logged {
			return say.New("Line %d: %s.", line, e)
		}
	}
	return say.New("%v has run line %d.", s.Node, line)
}

// Duty says why the order of the stages matters for the Ready that a step has taken, nil if it does not.
func Duty(s *view.Step) *say.Text {
	rd := s.NewReady()
	if rd == nil {
		return nil
	}
	grants := func(t raftpb.MessageType) bool {
		return slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Type == t && !m.Reject })
	}
	switch {
	case len(rd.Entries) > 0 && grants(raftpb.MsgAppResp):
		return say.New("It must save its log before it answers.")
	case rd.Hard.Vote != 0 && grants(raftpb.MsgVoteResp):
		return say.New("It must save its vote before it answers.")
	}
	return nil
}

// entry names an entry as the panes do.
func entry(e *raftpb.Entry) *say.Text { return notation.Writer{}.SayEntry(e, maxWritten) }

// formatRange returns the positions of the first and the last of some entries: "2/5…3/9".
func formatRange(entries []raftpb.Entry) string {
	first, last := &entries[0], &entries[len(entries)-1]
	return notate.Position(first.Term, first.Index) + "…" + notate.Position(last.Term, last.Index)
}
