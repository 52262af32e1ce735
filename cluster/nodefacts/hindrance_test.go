package nodefacts

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func hindrance(s scene) any { return Hindrance(s.v, s.n1) }

func TestAHindranceKeepsALeaderFromCommitting(t *testing.T) {
	t.Parallel()
	want := asking(t, hindrance)
	want("")
	want("", down(3))
	want("n1 is stalled for 1 more tick", stall(1, 1))
	want("n1 has applied its own removal, and still leads", on(1, func(n *view.Node) { n.Removed = true }), down(2), down(3))
	want("n1 leads, but its voters are not known", config(1, view.Config{}))
	want("n1 leads, but reaches 1 of 3 voters and needs 2 (link n2->n1 is cut)", cut(2, 1), down(3))
	want("n1 refuses proposals while it transfers its leadership to n3", on(1, func(n *view.Node) { n.Transferee = 3 }))
	want("", threads(1, 0, 0), threads(2, 5, 0))
	want("n1 leads, but no quorum can save new entries: the append thread of n3 is stalled for 4 more ticks", threads(1, 0, 0), threads(2, 5, 0), threads(3, 4, 0))
	want("n1 leads, but no quorum can save new entries: the append thread of n3 is stalled for 4 more ticks", threads(1, 0, 0), down(2), threads(3, 4, 0))
	want("n1 is not a member any more, and still leads; it drops all proposals", config(1, view.Config{Voters: ids{2, 3}}))
	want("n1 is being removed by 2/6 remove n1", addsN4, removesN1)
}

func TestAVoterThatAcknowledgesNothingHindersIfItIsNeeded(t *testing.T) {
	t.Parallel()
	want := asking(t, hindrance)
	newer, noAdvance := on(1, func(n *view.Node) { n.Raft = view.Raft37 }), loop(1, view.Send)
	want("", logEnds(2, 3))
	want("n1 needs n3 for a quorum, but cannot repair its log", down(2), logEnds(3, 3))
	want("n1 sends n2 no entries, because it still waits for the report about its snapshot", down(3), getsSnapshot, breaks(rule.NoReportSnapshot))
	want("n1 does not call Advance, so raft 3.7 does not count it in its own quorum", down(3), newer, noAdvance)
	want("", down(3), noAdvance)
	want("", down(3), newer, loop(1, view.Send, view.Advance))
	want("n2 has not called Advance for its last Ready, so raft gives it no new one", down(3), program(2), outline(2, view.Waiting{}))
}

func TestAProgramHaltsIfItGetsNoReady(t *testing.T) {
	t.Parallel()
	want, line := asking(t, hindrance), &view.Source{File: "raft.go", Line: 7}
	want("", outline(1, view.Waiting{}))
	want("", program(1), outline(1, view.Waiting{}), waiting(1))
	want("n1 has called Stop at raft.go:7, so raft gives it no Ready and takes no message", program(1), outline(1, view.Waiting{StoppedAt: line}))
	want("the Ready loop of n1 waits in Propose at raft.go:7, so it takes no Ready until raft knows a leader", program(1), outline(1, view.Waiting{BlockedAt: line}))

	want = asking(t, func(s scene) any { return OwesAdvance(s.n1) })
	want(false)
	want(false, outline(1, view.Waiting{}))
	want(true, outline(1, view.Waiting{Unadvanced: 1}))
}

func TestALeaderHasNoRoomIfTheSmallestPutExceedsTheLimit(t *testing.T) {
	t.Parallel()
	want := asking(t, hindrance)
	spare := func(bytes int) change {
		return func(s scene) {
			s.v.Timing.UncommittedBytes = uint64(100 + len(kv.Put{Key: "k", Val: "v", ID: 1}.Encode()) + bytes)
		}
	}
	put := appended(raftpb.Entry{Data: make([]byte, 100)})
	committed := on(1, func(n *view.Node) { n.Commit = 5 })
	const full = "n1 refuses puts, because its unapplied entries fill MaxUncommittedEntriesSize: "
	want("", put)
	want("", put, spare(0))
	want("n1 refuses puts, because its uncommitted entries fill MaxUncommittedEntriesSize", put, spare(-1))
	want("", put, spare(-1), term(1, 3)) // raft counts only the entries of its term
	want("", put, spare(-1), committed)
	want("n1 refuses puts: it does not call Advance, so its entries fill MaxUncommittedEntriesSize", put, spare(-1), committed, loop(1, view.Send))
	want(full+"the apply thread of n1 is stalled for 1 more tick", put, spare(-1), committed, threads(1, 0, 1))
	want(full+"the append thread of n1 is stalled for 1 more tick", put, spare(-1), committed, threads(1, 1, 0))
	want("", put, spare(-1), committed, threads(1, 1, 0), on(1, func(n *view.Node) { n.Disk.Last = 5 }))
}
