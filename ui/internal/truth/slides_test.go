package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal/walpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/internal/views/ringview"
	"raftviz/walkthrough"
)

// This file judges what only a lesson draws: the row of the faults, and the plain words and marked notes in the ring.

func init() {
	ofLinks := linkFaultChecks()
	speakers = append(speakers, &speaker{
		name: "row of faults", source: []string{"ui/internal/views/faultrow/"}, steps: paneSteps,
		speak: func(m *moment) { m.drawPane(topic{asked: "faults"}, m.markedFrame("node"), 600, 1, faultrow.Draw) },
		checks: checks{
			"partition": fact(hasTrueWalls), "cut %v→%v": ofLinks["cut %v→%v"], "cut %v↔%v": ofLinks["cut %v↔%v"],
			"%v %s, commit %d on disk": fact(func(s *statement) bool {
				return s.node(0).Down() && s.node(0).Remains(false).Commit == s.number(2)
			}),
		},
	})
}

// markedFrame returns the frame of a lesson that points at an item of one node.
func (m *moment) markedFrame(kind string) *frame.Frame {
	f, n := m.ringFrame(false), m.v.Nodes[m.at%len(m.v.Nodes)]
	f.Lesson = &frame.Lesson{Marks: []walkthrough.Mark{{Kind: kind, Number: uint64(n.ID)}}}
	return f
}

// speakMarkedRing draws the ring of a lesson that points at a snapshot.
func speakMarkedRing(m *moment) {
	f := m.markedFrame("snapshot")
	spec := ringview.Spec(f)
	spec.W, spec.H = 120, 30
	m.drawPane(topic{asked: "marked ring"}, f, spec.W, spec.H, func(f *frame.Frame, c grid.Canvas) { ringview.Draw(f, c, spec) })
}

// hasVotersOfSnapshot compares the voters with those in the WAL's record of the snapshot.
func hasVotersOfSnapshot(s *statement) bool {
	return slices.ContainsFunc(s.frame(frame.DiskPage, s.nodeID(0)).Disk.Listing.Records, func(r disk.Record) bool {
		var saved walpb.Snapshot
		if r.Kind != disk.KindSnapshot || r.Index != s.number(1) || saved.Unmarshal(r.Data) != nil {
			return false
		}
		return slices.EqualFunc(saved.ConfState.Voters, parseRingNodes(s.text(2)), func(a uint64, b view.NodeID) bool { return a == uint64(b) })
	})
}

// isUnappliedOnNode checks a committed change that one node has not applied.
func isUnappliedOnNode(s *statement) bool { return s.hasPendingChange(s.node(1), s.text(0), true) }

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
	ended, _ := s.lastEvent(func(e *view.Event) bool { m := e.Message(); return m != nil && isIt(m) })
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
	isFinal := fact(func(s *statement) bool {
		return s.hasMessage(func(m *view.Message) bool {
			e := s.v.Node(m.From).Log.Entry(m.Commit)
			return e != nil && (namesEntry(s.text(0), e) || s.namesWrite(*e)) && s.wasCommitted(e.Term, e.Index)
		}, raftpb.MsgApp)
	})
	return checks{
		"vote for me?": means(false, raftpb.MsgVote), "would you vote?": means(false, raftpb.MsgPreVote),
		"I lead": means(false, raftpb.MsgHeartbeat, raftpb.MsgApp), "no match": means(true, raftpb.MsgAppResp),
		"take my snapshot": means(false, raftpb.MsgSnap), "log update": means(false, raftpb.MsgApp),
		"please write %s": fact(func(s *statement) bool {
			isNamed := func(m *view.Message) bool { return s.text(0) == "" || slices.ContainsFunc(m.Entries, s.namesWrite) }
			return s.hasMessage(isNamed, raftpb.MsgProp)
		}),
		"save %s": fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool {
				isCounted := s.text(0) == fmt.Sprint(len(m.Entries), " entries")
				isNamed := len(m.Entries) == 1 && describes(s.text(0), &m.Entries[0])
				return isCounted || isNamed || slices.ContainsFunc(m.Entries, s.namesWrite)
			}, raftpb.MsgApp)
		}),
		"%s is final": isFinal, "%s final": isFinal,
		"do you have %s?": fact(func(s *statement) bool {
			return s.hasMessage(func(m *view.Message) bool {
				return len(m.Entries) == 0 && s.text(0) == fmt.Sprint(m.LogTerm, "/", m.Index)
			}, raftpb.MsgApp)
		}),
	}.and(wording("message\x04ok"))
}

func namesEntry(text string, e *raftpb.Entry) bool {
	return text == fmt.Sprint(e.Term, "/", e.Index) || describes(text, e)
}
