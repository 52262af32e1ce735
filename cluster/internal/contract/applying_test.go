package contract

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func publishing(first, last uint64) view.Step {
	return stepOf(view.Event{Kind: view.Published, Count: int32(last + 1 - first), Term: 2, Index: last})
}

func about(kind view.EventKind, e *raftpb.Entry) view.Step {
	return stepOf(view.Event{Kind: kind}.About(e))
}

func snapshotAt(index uint64) view.Step {
	return stepOf(view.Event{Kind: view.TriggeredSnapshot, Index: index})
}

var (
	addsN4     = &raftpb.Entry{Term: 2, Index: 5, Type: raftpb.EntryConfChange, Data: encoded(raftpb.ConfChange{NodeID: 4})}
	withChange = &view.Ready{Number: 1, CommittedEntries: []raftpb.Entry{*addsN4}, Code: &view.Code{File: "raft.go"}}
)

func encoded(cc raftpb.ConfChange) []byte {
	data, _ := cc.Marshal()
	return data
}

func TestEachCommittedEntryIsAppliedOnceAndInOrder(t *testing.T) {
	twoAnswers := &view.Ready{Messages: []*view.Message{{Type: raftpb.MsgAppResp, To: 2}, {Type: raftpb.MsgAppResp, To: 3}}}
	leader := func(term uint64) view.Node { return view.Node{Role: view.Leader, Term: term, Commit: 6} }
	userSnapshot := failIn(view.NoStage)
	userSnapshot.Kind = view.KindControl
	checkRows(t, view.Node{Term: 2, Commit: 6, Applied: 4}, map[string]row{
		"too far":    breach("apply-in-order: it applied index 7, which is not committed", take(onlyApplies), publishing(5, 7)),
		"a gap":      breach("apply-in-order: it applied index 6 before index 5", take(onlyApplies), publishing(6, 6)),
		"an old one": breach("apply-in-order: it applied index 4 again", take(onlyApplies), publishing(4, 6)),
		"backwards": breach("apply-in-order: it applied index 6 before index 5",
			take(onlyApplies), about(view.Applied, &entries[1]), about(view.Applied, &entries[0])),
		"unsaved on a follower":       breach("", take(withCommit), publish()),
		"unsaved on a leader":         breach("save-before-apply: it applied entry 2/5 before any node had saved it", take(withCommit), as(leader(2), publish())),
		"unsaved, of an earlier term": breach("", take(withCommit), as(leader(3), publish())),
		"after a snapshot": breach("", as(view.Node{}, take(withSnapshot)),
			stepOf(view.Event{Kind: view.AppliedSnapshot, Index: 4}), appendLast(2), publish()),
		"a snapshot in time":   breach("", take(onlyApplies), publish(), snapshotAt(6)),
		"an early snapshot":    breach("snapshot-applied: it took a snapshot at index 5, but had applied only index 4", take(onlyApplies), snapshotAt(5)),
		"a user's snapshot":    breach("snapshot-applied: it took a snapshot before it appended entry 2/5", take(withCommit), publishing(5, 5), userSnapshot),
		"no Advance":           breach("advance-each: it did not call Advance", take(onlyApplies), publish(), finish),
		"no ApplyConfChange":   breach("apply-confchanges: it did not call ApplyConfChange for 2/5 add n4", take(withChange), publishing(5, 5), advance, finish),
		"a rejected change":    breach("", take(withChange), publishing(5, 5), about(view.ConfigRejected, addsN4), advance, finish),
		"an applied change":    breach("", as(view.Node{Applied: 5}, take(withChange)), advance, finish),
		"only the last answer": breach("", take(twoAnswers), send(&view.Ready{Messages: twoAnswers.Messages[1:]}), advance, finish),
		"only the first one":   breach("send-all: it did not send the MsgAppResp to n3", take(twoAnswers), send(&view.Ready{Messages: twoAnswers.Messages[:1]}), advance, finish),
	})
}

func TestAnEarlyAdvanceIsABreachIfRaftActsOnTheOldConfiguration(t *testing.T) {
	leader := func(pending uint64, autoLeave bool) view.Node {
		log := view.NewLog(5, 2).Append(raftpb.Entry{Term: 2, Index: 6, Type: raftpb.EntryConfChangeV2})
		return view.Node{Role: view.Leader, PendingConfIndex: pending, Log: log, Config: &view.Config{AutoLeave: autoLeave}}
	}
	early := func(want string, then, now view.Node, s view.Step) row {
		if want != "" {
			want = "apply-before-advance: it called Advance before it applied 2/5 add n4, " + want
		}
		return breach(want, take(withChange), as(then, advance), as(now, s))
	}
	applies := about(view.ConfigChanged, addsN4)
	commits := func(index uint64) view.Step { return stepOf(view.Event{Kind: view.CommitAdvanced, Index: index}) }
	checkRows(t, view.Node{Applied: 4}, map[string]row{
		"a simple change":     early("", leader(5, false), leader(5, false), applies),
		"entering":            early("so raft did not propose to leave the joint configuration", leader(5, false), leader(5, true), applies),
		"entering, not due":   early("", leader(6, false), leader(6, true), applies),
		"on a follower":       early("", view.Node{}, leader(5, true), applies),
		"leaving":             early("so raft proposed to leave the joint configuration a second time", leader(6, true), leader(6, false), applies),
		"leaving, only once":  early("", leader(5, true), leader(5, false), applies),
		"an election":         early("and was elected with the old configuration", view.Node{}, leader(0, false), isElected),
		"the next change":     early("and committed the next change with the old configuration", leader(5, false), leader(7, false), commits(7)),
		"an entry before it":  early("", leader(5, false), leader(7, false), commits(6)),
		"an earlier proposal": early("", leader(6, false), leader(6, false), commits(6)),
		"applied in time":     breach("", take(withChange), applies, advance, isElected),
	})
}
