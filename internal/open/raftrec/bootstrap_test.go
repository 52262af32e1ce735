package raftrec

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// bootstrapped returns a member whose first Ready adds these peers.
func bootstrapped(t *testing.T, id view.NodeID, context string, peers ...uint64) Member {
	rd := &Ready{}
	for n, peer := range peers {
		data, err := (&raftpb.ConfChange{NodeID: peer, Context: []byte(context)}).Marshal()
		if err != nil {
			t.Fatal(err)
		}
		rd.Entries = append(rd.Entries, raftpb.Entry{Type: raftpb.EntryConfChange, Term: 1, Index: uint64(n + 1), Data: data})
	}
	return Member{ID: id, Records: []Record{{Kind: Took, Ready: rd}}}
}

func TestOnlyViolationsInTheFirstEntriesAreBlamedOnThePeers(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		other Member
		index uint64
		cause string
	}{
		"another order":   {bootstrapped(t, 2, "", 2, 1), 1, "different orders"},
		"one more peer":   {bootstrapped(t, 2, "", 1, 2, 3), 3, "different lists"},
		"another context": {bootstrapped(t, 2, "url", 1, 2), 1, "Peer.Context"},
		"a later entry":   {bootstrapped(t, 2, "", 2, 1), 9, ""},
		"the same peers":  {bootstrapped(t, 2, "", 1, 2), 1, ""},
	} {
		violation := evidence.Finding{Violation: &view.Violation{Index: c.index}}
		got := explainBootstraps([]Member{bootstrapped(t, 1, "", 1, 2), c.other}, []evidence.Finding{violation, violation})
		if c.cause == "" && (len(got) != 2 || got[0].Cause != nil) {
			t.Errorf("%s: %d findings, the first with the cause %v", name, len(got), got[0].Cause)
		}
		if c.cause != "" && (len(got) != 1 || got[0].Cause == nil || !strings.Contains(got[0].Cause.String(), c.cause)) {
			t.Errorf("%s: %d findings, the first with the cause %v; want one with %q", name, len(got), got[0].Cause, c.cause)
		}
	}
}
