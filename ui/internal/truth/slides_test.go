package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/faultrow"
	"raftviz/ui/internal/pane/ringview"
	"raftviz/walkthrough"
)

// This file judges what only a lesson draws: the row of the faults, and the plain words in the ring.

func init() {
	ofLinks := linkFaultChecks()
	speakers = append(speakers, &speaker{
		name: "row of faults", source: []string{"ui/internal/pane/faultrow/"}, steps: paneSteps,
		speak:  func(m *moment) { m.drawPane(topic{asked: "faults"}, m.ringFrame(false), 600, 1, faultrow.Draw) },
		checks: checks{"partition": fact(hasTrueWalls), "cut %v→%v": ofLinks["cut %v→%v"], "cut %v↔%v": ofLinks["cut %v↔%v"]},
	})
}

var nodeInRow = regexp.MustCompile(` n(\d) `)

// hasTrueWalls reports whether no message can pass between two nodes that have a wall between them.
func hasTrueWalls(s *statement) bool {
	var left []view.NodeID
	for side := range strings.SplitSeq(s.pane().String(), "┃ partition ┃") {
		beyondWall := left
		for _, found := range nodeInRow.FindAllStringSubmatch(side, -1) {
			id := view.NodeID(found[1][0] - '0')
			if !every(beyondWall, func(other view.NodeID) bool { return isCut(s.v, id, other) && isCut(s.v, other, id) }) {
				return false
			}
			left = append(left, id)
		}
	}
	return true
}

// speakPlainRing draws the ring as the first lesson has it at its end.
func speakPlainRing(m *moment) {
	f := m.ringFrame(false)
	f.LessonDetail = walkthrough.OwnLesson("en", "five-minutes").Steps[4].Looks.Detail
	spec := ringview.Spec(f)
	spec.W, spec.H = 120, 30
	m.drawPane(topic{asked: "plain ring"}, f, spec.W, spec.H, func(f *frame.Frame, c grid.Canvas) { ringview.Draw(f, c, spec) })
}

// hasMessage reports whether a message of one of some types matches, which is in flight or has ended.
func (s *statement) hasMessage(matches func(*view.Message) bool, types ...raftpb.MessageType) bool {
	isIt := func(m *view.Message) bool { return slices.Contains(types, m.Type) && matches(m) }
	ended, _ := s.lastEvent(func(e *view.Event) bool { m, ok := e.Subject.(*view.Message); return ok && isIt(m) })
	return ended != nil || slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return isIt(m.Message) })
}

// namesWrite reports whether the first argument begins with the content of an entry.
func (s *statement) namesWrite(e raftpb.Entry) bool {
	first, _, _ := strings.Cut(strings.TrimSuffix(s.text(0), "…"), " ")
	return strings.Contains(s.pane().f.Say(view.SayData(&e)), first)
}

func plainWordChecks() checks {
	means := func(isRejected bool, types ...raftpb.MessageType) check {
		return fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool { return m.Reject == isRejected }, types...)
		})
	}
	carries := func(kind raftpb.MessageType) check {
		return fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool { return slices.ContainsFunc(m.Entries, s.namesWrite) }, kind)
		})
	}
	return checks{
		"vote for me?": means(false, raftpb.MsgVote), "would you vote for me?": means(false, raftpb.MsgPreVote),
		"I lead": means(false, raftpb.MsgHeartbeat, raftpb.MsgApp), "something is missing": means(true, raftpb.MsgAppResp),
		"take my snapshot": means(false, raftpb.MsgSnap), "log update": means(false, raftpb.MsgApp),
		"please write %s": carries(raftpb.MsgProp),
		"save %s": fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool {
				isCounted := s.text(0) == fmt.Sprint(len(m.Entries), " entries")
				isNamed := len(m.Entries) == 1 && describes(s.text(0), &m.Entries[0])
				return isCounted || isNamed || slices.ContainsFunc(m.Entries, s.namesWrite)
			}, raftpb.MsgApp)
		}),
		"%s is final": fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool {
				e := s.v.Node(m.From).Log.Entry(m.Commit)
				return e != nil && s.namesWrite(*e) && s.wasCommitted(e.Term, e.Index)
			}, raftpb.MsgApp)
		}),
	}.and(wording("message\x04ok"))
}
