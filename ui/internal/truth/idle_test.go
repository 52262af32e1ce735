package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/views/ready"
)

// This file has the checks of the texts that stand for idle heartbeats.

// speakOfKeptReady judges only the words of the title about the heartbeats. The other texts are judged while the Ready is
// the last one.
func speakOfKeptReady(m *moment, id view.NodeID) {
	f := m.frameWithoutFiles(frame.ClusterPage, id)
	f.Ready, f.KeepsReady = f.Summary.ReadyBeforeHeartbeats(id, f.At), true
	if f.Ready == nil || !m.v.Node(id).Up {
		return
	}
	judgeTitle(m, f, "✓ done, then ", "✓ now idle")
}

// speakOfReadyOfTick is speakOfKeptReady for the Ready that the screen shows after a whole tick.
func speakOfReadyOfTick(m *moment, id view.NodeID) {
	f := m.frameWithoutFiles(frame.ClusterPage, id)
	steps := subject.Steps{Lab: m.lab, Kept: m.lab.Kept(), Summary: m.past, At: m.at, Tick: ticksummary.At(m.lab.Kept(), m.at)}
	if about := (subject.Situation{Steps: steps, Choice: subject.Choice{Framed: id}}).Subject(); about.IsOfTick {
		about.Show(f)
		judgeTitle(m, f, "✓ done in ", "✓ in tick")
	}
}

// judgeTitle draws the Ready of a frame, and judges the texts that begin with one of some prefixes.
func judgeTitle(m *moment, f *frame.Frame, prefixes ...string) {
	id, title := f.ReadyNode(), m.rewound(m.at)
	title.heard = func(all []*statement) {
		for _, s := range all {
			if slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(s.format, prefix) }) {
				m.heard([]*statement{s})
			}
		}
	}
	title.judgeDrawing(topic{asked: fmt.Sprint("kept Ready of ", id), id: id}, drawing{}, 140, 9, func(c grid.Canvas) { ready.Draw(f, c) })
}

// speakOfNoReady judges the title of a step that has led to no Ready. The speaker "causes" has the reasons below it.
func speakOfNoReady(m *moment, id view.NodeID) {
	f := m.frameWithoutFiles(frame.ClusterPage, id)
	f.Ready = nil
	judgeTitle(m, f, "this step has led")
}

// showsReadyOfTick reports whether the subject has taken the pane's Ready in a tick, and since the previous tick has ended.
func (s *statement) showsReadyOfTick(tick int) bool {
	isShown := func(e *view.Event) bool {
		return e.Node == s.id && e.Kind == view.Took && s.paneShows(fmt.Sprintf("Ready #%d ", e.Index))
	}
	taken := s.lastStepUpTo(s.at, func(step *view.Step) bool { return hasEvent(step, isShown) })
	return taken > ticksummary.PreviousEnd(s.lab.Kept(), s.at) && s.step(taken).Tick == tick
}

// keepsReady reports whether the pane has the subject's last Ready with more than heartbeats, and others have followed it.
func (s *statement) keepsReady() bool {
	newest, _ := s.lastEventOn(view.Took)
	kept, _ := s.lastEvent(func(e *view.Event) bool {
		return e.Node == s.id && e.Kind == view.Took && !e.Ready().OnlyHeartbeats()
	})
	return kept.Index < newest.Index && s.paneShows(fmt.Sprintf("Ready #%d ", kept.Index))
}

var foldRow = regexp.MustCompile(`(\d+) rounds of heartbeats, up to step (\d+)`)

// foldedRounds reads a row of the events. ok is false if it folds no heartbeats.
func foldedRounds(row string) (rounds, last int, ok bool) {
	match := foldRow.FindStringSubmatch(row)
	if match == nil {
		return 0, 0, false
	}
	rounds, _ = strconv.Atoi(match[1])
	last, _ = strconv.Atoi(match[2])
	return rounds, last, true
}

// foldsHeartbeats reports whether a row of folded heartbeats has their number and their losses, and hides no change.
func (s *statement) foldsHeartbeats(first frame.Item, row string) bool {
	rounds, last, ok := foldedRounds(row)
	if !ok {
		return true
	}
	sendsRound := func(e *view.Event) bool {
		return sendsMessage(e, func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat })
	}
	lost := false
	for at := first.Step; at <= last; at++ {
		rounds -= countTrue(hasEvent(s.step(at), sendsRound))
		lost = lost || hasEvent(s.step(at), func(e *view.Event) bool { return e.Kind == view.Lost })
	}
	state := func(n *view.Node) [6]any { return [...]any{n.Up, n.Term, n.Role, n.Commit, n.Applied, n.Log.Last()} }
	unchanged := every(s.step(last).Nodes, func(n *view.Node) bool { return state(n) == state(s.step(first.Step-1).View.Node(n.ID)) })
	return rounds == 0 && unchanged && lost == strings.Contains(row, "with losses")
}
