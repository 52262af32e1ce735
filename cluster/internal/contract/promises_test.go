package contract

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// row is a sequence of steps, and its only breach.
type row struct {
	want  string
	steps []view.Step
}

func breach(want string, steps ...view.Step) row { return row{want, steps} }

// checkRows checks each row with a new checker, on the node n1.
func checkRows(t *testing.T, n view.Node, rows map[string]row) {
	t.Parallel()
	n.ID, n.Up = 1, true
	for name, r := range rows {
		t.Run(name, func(t *testing.T) { requireBreach(t, &Checker{}, &n, r.want, r.steps...) })
	}
}

// as returns a step after which n1 has a state of its own.
func as(n view.Node, s view.Step) view.Step {
	n.ID, n.Up = 1, true
	s.Nodes = []*view.Node{&n}
	return s
}

// logUpTo returns a log with entries of term 2 from index 5 on.
func logUpTo(last uint64) *view.Log { return view.NewLog(4, 2).AppendAll(entries).UpTo(last) }

func restart(n view.Node, last uint64) view.Step {
	e := view.Event{Kind: view.Started}
	e.SetLastIndex(last, true)
	return as(n, stepOf(e))
}

func sending(m view.Message, rd view.Ready) *view.Ready {
	m.To, rd.Messages = 2, []*view.Message{&m}
	return &rd
}

var (
	newVote   = view.Ready{Number: 1, Hard: raftpb.HardState{Term: 2, Vote: 2}, MustSync: true}
	withVote  = sending(view.Message{Type: raftpb.MsgVoteResp, Term: 2}, newVote)
	isElected = stepOf(view.Event{Kind: view.RoleChanged, Term: 2}.About(view.Leader))
)

func TestANodeRestartsWithWhatItHasPromised(t *testing.T) {
	after := func(rd *view.Ready, more ...view.Step) []view.Step {
		return append([]view.Step{take(rd), save(rd), send(rd)}, more...)
	}
	const lostVote = "keep-promises: it voted for n2 in term 2, and restarted without this vote"
	const lostEntry = "keep-promises: it acknowledged index 6, and restarted with a log that ends at 5"
	term2 := view.Node{Term: 2}
	checkRows(t, term2, map[string]row{
		"the vote":                 {"", after(withVote, restart(view.Node{Term: 2, Vote: 2}, 0))},
		"a later term":             {"", after(withVote, restart(view.Node{Term: 3}, 0))},
		"an earlier term":          {lostVote, after(withVote, restart(view.Node{Term: 1, Vote: 2}, 0))},
		"no vote":                  {lostVote, after(withVote, restart(term2, 0))},
		"an unknown term":          {"", after(withVote, restart(view.Node{Unknown: view.FactTerm}, 0))},
		"the entry":                {"", after(withAnswer, restart(term2, 6))},
		"no entry, told once":      {lostEntry, after(withAnswer, restart(term2, 5), restart(term2, 4))},
		"a replaced entry":         {"", after(withAnswer, take(&view.Ready{Entries: entries[1:]}), restart(term2, 5))},
		"an entry before that":     {"keep-promises: it acknowledged index 5, and restarted with a log that ends at 4", after(withAnswer, take(&view.Ready{Entries: entries[1:]}), restart(term2, 4))},
		"a snapshot":               {"", after(withAnswer, take(&view.Ready{Snapshot: &view.Snapshot{Index: 5}}), restart(term2, 5))},
		"a wipe":                   {"", after(withAnswer, stepOf(view.Event{Kind: view.Wiped}), restart(term2, 0))},
		"a new member":             {"", after(withVote, as(view.Node{}, stepOf(view.Event{Kind: view.Started}.About(view.StartToJoin))))},
		"a rejection":              {"", after(sending(view.Message{Type: raftpb.MsgAppResp, Term: 2, Index: 6, Reject: true}, view.Ready{}), restart(term2, 0))},
		"an answer of an old term": {"", after(sending(view.Message{Type: raftpb.MsgAppResp, Term: 1, Index: 6}, newVote), restart(term2, 0))},
	})
}

func TestAMessagePromisesOnlyWhatIsSaved(t *testing.T) {
	early := func(want string, rd *view.Ready) row { return breach(want, take(rd), send(rd)) }
	answer := func(index uint64, rd view.Ready) *view.Ready {
		return sending(view.Message{Type: raftpb.MsgAppResp, Term: 2, Index: index}, rd)
	}
	commit := func(index uint64) *view.Ready {
		return sending(view.Message{Type: raftpb.MsgApp, Commit: index}, *withEntries)
	}
	buffered := func(rd *view.Ready) view.Step { s := save(rd); s.Events[0].Synced = false; return s }
	onlyCommit := &view.Ready{Hard: raftpb.HardState{Term: 2, Commit: 4}}
	const noSync = "save-before-advance: it did not call fsync, although MustSync is true"
	checkRows(t, view.Node{Term: 2, Disk: &view.Disk{Last: 4}}, map[string]row{
		"a vote":             early("save-before-send: it sent its vote for n2 before it saved the HardState", withVote),
		"an older index":     early("", answer(4, *withCommit)),
		"the first index":    early("save-before-send: it sent n2 an acknowledgement of index 5 before it saved entry 2/5", answer(5, *withEntries)),
		"a new term":         early("save-before-send: it sent n2 an acknowledgement of index 4 before it saved the HardState", answer(4, newVote)),
		"a snapshot":         early("save-before-send: it sent n2 an acknowledgement of index 4 before it saved snapshot 2/4", answer(4, *withSnapshot)),
		"new entries":        early("", commit(4)),
		"their commit":       early("save-before-send: it sent n2 the commit index 5 before any node had saved entry 2/5", commit(5)),
		"repeated entries":   breach("", take(commit(5)), as(view.Node{Disk: &view.Disk{Last: 5}}, send(commit(5)))),
		"buffered entries":   breach(noSync, take(withEntries), buffered(withEntries)),
		"a buffered vote":    breach(noSync, take(withVote), buffered(withVote)),
		"a buffered commit":  breach("", take(onlyCommit), buffered(onlyCommit)),
		"no HardState saved": breach("save-before-advance: it called Advance, but had not saved the HardState", take(onlyCommit), advance),
	})
}

func TestAnUnsavedCandidacyIsABreachOnlyIfItWins(t *testing.T) {
	asks := sending(view.Message{Type: raftpb.MsgVote, Term: 2, LogTerm: 2, Index: 6}, newVote)
	checkRows(t, view.Node{Term: 2, Log: logUpTo(6)}, map[string]row{
		"it loses":          breach("", take(asks), send(asks), restart(view.Node{Term: 1}, 6)),
		"it keeps its vote": breach("", take(asks), send(asks), isElected, restart(view.Node{Term: 2}, 6)),
		"it saves first":    breach("", take(asks), save(asks), send(asks), isElected, restart(view.Node{Term: 1}, 6)),
		"it forgets its vote": breach("keep-promises: it was elected in term 2 with its own vote, and restarted without this vote",
			take(asks), send(asks), isElected, restart(view.Node{Term: 1}, 6)),
		"it forgets its entry": breach("keep-promises: it asked for votes with entry 2/6, restarted without this entry, and was elected in the same term",
			take(asks), send(asks), as(view.Node{Log: logUpTo(5)}, isElected)),
		"it compacts its entry": breach("", take(asks), send(asks), as(view.Node{Log: view.NewLog(7, 2)}, isElected)),
		"it wins a later term": breach("", take(asks), send(asks),
			stepOf(view.Event{Kind: view.RoleChanged, Term: 3}.About(view.Leader)), restart(view.Node{Term: 1}, 6)),
	})
}
