package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/differences"
)

// These checks say whether a remark fits the steps. The tests of its own package run the code that it speaks of. The speaker has
// no source, because the table also has the texts of the manual.
func init() {
	speakers = append(speakers, &speaker{name: "differences", steps: 4, speak: speakOfDifferences, checks: requestDifferences().and(readyDifferences())})
}

func speakOfDifferences(m *moment) {
	for _, id := range m.nodesOfPanes() {
		f := m.frameWithoutFiles(frame.ClusterPage, id)
		for _, p := range []differences.Program{differences.SmallNode, differences.Raftexample} {
			m.listen(topic{asked: fmt.Sprint("the code of ", id), id: id}, func() { say.English(differences.Remark(f, p, id)) })
		}
	}
}

// afterEvent checks a remark about a function. The subject must have a fitting event in this step, or since it took its last Ready.
func afterEvent(function string, fits func(e *view.Event, was, now *view.Node) bool, kinds ...view.EventKind) check {
	return general(function, func(s *statement) bool {
		for at := s.at; at > 0; at-- {
			was, now := s.step(at-1).View.Node(s.id), s.step(at).View.Node(s.id)
			if hasEvent(s.step(at), func(e *view.Event) bool { return e.Node == s.id && slices.Contains(kinds, e.Kind) && fits(e, was, now) }) {
				return true
			}
			if s.rewound(at).inStep(view.Took, s.id) != nil {
				break
			}
		}
		return false
	})
}

func requestDifferences() checks {
	ofRead := func(e *view.Event, _, _ *view.Node) bool { return e.Request().Kind == view.ReadRequest }
	return checks{
		"This code would wait for a leader.": afterEvent("node.run: propc",
			func(_ *view.Event, _, n *view.Node) bool { return n.Up && n.Lead == 0 }, view.Refused),
		"This code would let the read time out.": afterEvent("await", func(e *view.Event, was, n *view.Node) bool {
			return n.Up && ofRead(e, was, n) && (e.Kind == view.Abandoned || n.Lead == 0)
		}, view.Proposed, view.Abandoned),
		"This code would answer 409: a change is pending.": afterEvent("proposeChange",
			func(_ *view.Event, was, _ *view.Node) bool { return was.Log.NextConfChange(was.Applied+1) != 0 }, view.ConfigProposed),
		"This code would answer 400: the ID was removed.": general("serveAdd", func(s *statement) bool {
			id := view.NodeID(s.inStep(view.ConfigProposed, s.id).ProposedChange().AsV2().Changes[0].NodeID)
			return s.former(id) != nil && !s.subject().Config.Has(id)
		}),
		"This code would have answered 503 after 50 ticks.": general("requestTimeout", func(s *statement) bool {
			asked, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Kind == view.Proposed && e.Node == s.id && s.step(e.Request().Step).Tick+50 <= s.v.Tick
			})
			return asked != nil
		}),
	}
}

// lacksFsyncOfChange reports whether the subject has lost a commit index in a crash, or has had a change to apply while its last
// save of a new commit index had no fsync. Both count since it took its last Ready.
func (s *statement) lacksFsyncOfChange() bool {
	for at := s.at; at > 0 && s.rewound(at).inStep(view.Took, s.id) == nil; at-- {
		was, now, then := s.step(at-1).View.Node(s.id), s.step(at).View.Node(s.id), s.rewound(at)
		if then.inStep(view.Crashed, s.id) != nil && now.Commit < was.Commit {
			return true
		}
		save, _ := then.lastEvent(func(e *view.Event) bool { return e.Node == s.id && (e.Synced || e.Kind == view.SavedWAL) })
		if save != nil && !save.Synced && now.Up && now.Log.NextConfChange(was.Applied+1) != 0 {
			return true
		}
	}
	return false
}

func readyDifferences() checks {
	sends := func(test func(*view.Node, *view.Message) bool) func(*view.Event, *view.Node, *view.Node) bool {
		return func(e *view.Event, _, n *view.Node) bool {
			return slices.ContainsFunc(e.Ready().Messages, func(m *view.Message) bool { return test(n, m) })
		}
	}
	return checks{
		"This code would run until a member rejects it.": afterEvent("untilStopped",
			func(_ *view.Event, _, n *view.Node) bool { return n.Removed && n.Failure == nil }, view.Stopped),
		"raftexample would end here, at its own removal.": afterEvent("publishEntries",
			func(e *view.Event, _, n *view.Node) bool { return n.Up && !n.Removed }, view.ConfigChanged),
		"This code would reject the removed member.": afterEvent("IsIDRemoved",
			func(e *view.Event, _, n *view.Node) bool { return !n.Config.Has(e.Message().From) }, view.Delivered),
		"This code would not reach a removed member.": afterEvent("RemovePeer",
			sends(func(n *view.Node, m *view.Message) bool { return !n.Config.Has(m.To) }), view.Sent),
		"This code would fsync the commit index in send.": general("send", (*statement).lacksFsyncOfChange),
		"This code would rebuild its store from the log.": afterEvent("replayWAL",
			func(_ *view.Event, _, n *view.Node) bool { return n.Up }, view.KeptStore, view.SkippedApplied),
		"The MsgSnap has a new snapshot. raftexample would send the saved one.": afterEvent("processMessages",
			sends(func(n *view.Node, m *view.Message) bool {
				return m.Snapshot != nil && m.Snapshot.Index != n.Disk.Snapshot
			}), view.Took),
		"raftexample would only buffer this commit index.": afterEvent("wal.Save",
			func(e *view.Event, was, _ *view.Node) bool {
				return e.Synced && e.Count == 0 && was.Ready.Snapshot != nil
			}, view.SavedWAL),
		"raftexample would compact more entries.": afterEvent("maybeTriggerSnapshot",
			func(e *view.Event, _, n *view.Node) bool { return n.RaftApplied() < e.Index }, view.TriggeredSnapshot),
		"This code would get no further Ready.": afterEvent("node.run: advancec",
			func(_ *view.Event, _, n *view.Node) bool { return !n.Loop.Has(view.Advance) }, view.Took),
		"This code would not check the storage in Advance.": afterEvent("node.Advance",
			func(_ *view.Event, was, _ *view.Node) bool { return was.Stage == view.Advance }, view.Stopped),
		"This code would snapshot only what is applied.": afterEvent("triggerSnapshot",
			func(e *view.Event, was, _ *view.Node) bool { return was.Applied < e.Index }, view.TriggeredSnapshot),
	}
}
