// Example runs three raft nodes in one process and records them. With -bug, the node beta breaks the Ready contract:
//
//	go run . -bug send-first DIR && raftviz open DIR
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

var (
	bugs  = []string{"none", "send-first", "lose-entry", "lose-vote", "hang", "skip-entry", "apply-twice", "no-confchange", "no-tick"}
	bug   = flag.String("bug", "none", fmt.Sprint("the bug of beta, one of ", bugs))
	async = flag.Bool("async", false, "use AsyncStorageWrites")
	calls = flag.Bool("calls", true, "call record.Saved, record.Sent and record.Applied")
)

func main() {
	if flag.Parse(); flag.NArg() != 1 || !slices.Contains(bugs, *bug) {
		log.Fatalf("usage: example [-async] [-calls=false] [-bug BUG] DIR; the bugs are %v", bugs)
	}
	must(os.MkdirAll(flag.Arg(0), 0o755))
	alpha, beta, gamma := newMember(1, "alpha", "none"), newMember(2, "beta", *bug), newMember(3, "gamma", "none")
	for _, m := range members {
		m.start(raft.Peer{ID: 1}, raft.Peer{ID: 2}, raft.Peer{ID: 3})
		m.waitFor(3)
	}
	ctx := context.Background()
	must(alpha.node.Campaign(ctx))
	must(alpha.node.Propose(ctx, []byte("first")))
	gamma.waitFor(5)

	// gamma misses entries, and gets a snapshot.
	gamma.stop()
	must(alpha.node.Propose(ctx, []byte("second")))
	alpha.waitFor(6)
	_, err := alpha.storage.CreateSnapshot(6, &raftpb.ConfState{Voters: []uint64{1, 2, 3}}, nil)
	must(err)
	must(alpha.storage.Compact(6))
	gamma.start()
	gamma.waitFor(6)

	must(alpha.node.ProposeConfChange(ctx, &raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode.Enum(), NodeId: new(uint64(4))}))
	must(alpha.node.Propose(ctx, []byte("trigger")))
	must(alpha.node.Propose(ctx, []byte("last")))
	if *bug != "hang" {
		beta.waitFor(9)
	}
	time.Sleep(4 * time.Second) // raftviz must be able to tell "never" from "not yet"
	for _, m := range members {
		m.stop()
	}
	beta.loseData()
	beta.start()
	beta.stop()
}

// waitFor waits until the member has applied an index.
func (m *member) waitFor(index uint64) {
	for m.node.Status().Applied < index {
		time.Sleep(time.Millisecond)
	}
}

// loseData does what a power loss does to a program that forgets an fsync.
func (m *member) loseData() {
	hard, _, _ := m.storage.InitialState()
	switch m.bug {
	case "lose-vote":
		hard.Vote = nil
	case "lose-entry":
		kept, err := m.storage.Entries(8, 9, 1<<20)
		must(err)
		must(m.storage.Append(kept)) // removes the later entries
		hard.Commit = new(uint64(8))
	}
	must(m.storage.SetHardState(hard))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
