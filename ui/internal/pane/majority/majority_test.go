package majority

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/quorum"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"

	"raftviz/cluster/view"
)

// leader returns n1 as the leader of a term. Its log has entries of the given terms.
func leader(term, commit uint64, config *view.Config, matches map[view.NodeID]uint64, terms ...uint64) *view.Node {
	n := &view.Node{ID: 1, Up: true, Role: view.Leader, Term: term, Commit: commit, Config: config, Log: view.NewLog(0, 0)}
	for i, t := range terms {
		n.Log = n.Log.Append(raftpb.Entry{Term: t, Index: uint64(i + 1)})
	}
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if m, ok := matches[id]; ok {
			n.Progress = append(n.Progress, view.Progress{ID: id, Match: m, Next: m + 1, State: view.StateReplicate})
		}
	}
	return n
}

// list is a short form of []view.NodeID{…}.
func list(numbers ...view.NodeID) []view.NodeID { return numbers }

func TestTallyCountsEachHalf(t *testing.T) {
	for _, tt := range []struct {
		name string
		lead *view.Node
		// want has Index and Next. For each half it has the voters that have acknowledged Next, the
		// number of voters that are missing for a majority, and the other voters.
		want string
	}{
		{"one of three has acknowledged", leader(2, 2, &view.Config{Voters: list(1, 2, 3)},
			map[view.NodeID]uint64{1: 4, 2: 2, 3: 3}, 1, 2, 2, 2), "3 3 [has n1 n3, 0 of n2]"},
		{"all entries are committed", leader(2, 2, &view.Config{Voters: list(1, 2, 3)},
			map[view.NodeID]uint64{1: 2, 2: 2, 3: 0}, 1, 2), "2 0 []"},
		{"voters without progress have acknowledged nothing", leader(2, 1, &view.Config{Voters: list(1, 2, 3)},
			map[view.NodeID]uint64{1: 2}, 1, 2), "0 2 [has n1, 1 of n2 n3]"},
		{"an entry of an earlier term is not counted", leader(4, 1, &view.Config{Voters: list(1, 2, 3)},
			map[view.NodeID]uint64{1: 4, 2: 3, 3: 1}, 1, 2, 2, 4), "3 4 [has n1, 1 of n2 n3]"},
		{"a learner is not counted", leader(2, 1, &view.Config{Voters: list(1, 2, 3), Learners: list(4)},
			map[view.NodeID]uint64{1: 2, 2: 1, 3: 1, 4: 2}, 1, 2), "1 2 [has n1, 1 of n2 n3]"},
		{"both halves must have it", leader(2, 1, &view.Config{Voters: list(1, 2, 3), Outgoing: list(1, 4, 5)},
			map[view.NodeID]uint64{1: 2, 2: 2, 3: 1, 4: 1, 5: 1}, 1, 2), "1 2 [has n1 n2, 0 of n3] [has n1, 1 of n4 n5]"},
		{"there is no voter", leader(2, 0, &view.Config{}, nil, 2), "0 1 []"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			c := Of(tt.lead)
			got := fmt.Sprint(c.Index, " ", c.Next)
			halves := c.Halves
			if c.Next == 0 || len(halves) == 0 {
				got += " []"
				halves = nil
			}
			for i := range halves {
				h := &halves[i]
				has, lacks := h.Split(c.Next)
				got += fmt.Sprintf(" [has %s, %d of %s]", names(has), max(h.Need-len(has), 0), names(lacks))
			}
			if got != tt.want {
				t.Errorf("the tally is %s, want %s", got, tt.want)
			}
		})
	}
}

// names returns the nodes as one text: "n1 n2".
func names(ids []view.NodeID) string {
	s := ""
	for i, id := range ids {
		if i > 0 {
			s += " "
		}
		s += id.String()
	}
	return s
}

func TestEntriesOfEarlierTermsAreHeldBack(t *testing.T) {
	// Figure 8 (c): a majority has the entries of term 2, the leader is at term 4.
	lead := leader(4, 1, &view.Config{Voters: list(1, 2, 3, 4, 5)},
		map[view.NodeID]uint64{1: 4, 2: 3, 3: 3, 4: 1, 5: 1}, 1, 2, 2, 4)
	tally := Of(lead)
	if got := tally.HeldBack(lead); got != 3 {
		t.Errorf("entries up to %d are held back, want 3", got)
	}
	lead.Commit = 3
	if got := tally.HeldBack(lead); got != 0 {
		t.Errorf("entries up to %d are held back, but all of them are committed", got)
	}
}

// TestTallyIsTheSameAsInRaft compares the index with etcd's package quorum.
func TestTallyIsTheSameAsInRaft(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		some := rapid.SliceOfNDistinct(rapid.Custom(func(t *rapid.T) view.NodeID {
			return view.NodeID(rapid.IntRange(1, view.MaxNodes).Draw(t, "node"))
		}), 1, view.MaxNodes, rapid.ID[view.NodeID])
		config := &view.Config{Voters: some.Draw(t, "voters")}
		if rapid.Bool().Draw(t, "joint") {
			config.Outgoing = some.Draw(t, "outgoing")
		}
		matches := map[view.NodeID]uint64{}
		for _, id := range some.Draw(t, "known") {
			matches[id] = rapid.Uint64Range(0, 9).Draw(t, "match")
		}
		lead := leader(1, 0, config, matches, 1, 1, 1, 1, 1, 1, 1, 1, 1)
		c := Of(lead)
		var joint quorum.JointConfig
		for i, voters := range [][]view.NodeID{config.Voters, config.Outgoing} {
			joint[i] = quorum.MajorityConfig{}
			for _, id := range voters {
				joint[i][uint64(id)] = struct{}{}
			}
		}
		if want := uint64(joint.CommittedIndex(acks(matches))); c.Index != want {
			t.Fatalf("a majority has acknowledged index %d, want %d as in raft", c.Index, want)
		}
		for _, h := range c.Halves {
			for index := range uint64(10) {
				if has, lacks := h.Split(index); (len(has) >= h.Need) != (index <= h.Index()) || len(has)+len(lacks) != len(h.Acks) {
					t.Fatalf("index %d is acknowledged by %v and not by %v, but a majority has acknowledged index %d", index, has, lacks, h.Index())
				}
			}
		}
	})
}

// acks implements quorum.AckedIndexer.
type acks map[view.NodeID]uint64

func (a acks) AckedIndex(id uint64) (quorum.Index, bool) {
	match, ok := a[view.NodeID(id)]
	return quorum.Index(match), ok
}
