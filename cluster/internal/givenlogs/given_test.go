package givenlogs

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

type (
	log  = []uint64
	logs = [][]uint64
)

// give returns the state of three members after some commands, or the first error.
func give(nodes ...Node) (s State, err error) {
	for i, n := range nodes {
		if s, err = s.With(fmt.Sprint("command ", i), n, []view.NodeID{1, 2, 3}); err != nil {
			break
		}
	}
	return s, err
}

func TestALaterCommandKeepsTheDefaultsOfAllLogs(t *testing.T) {
	t.Parallel()
	all := Node{Logs: logs{{1, 2}, {1}, nil}}
	// want has the log, the term, the vote and the commit index of each node.
	for want, nodes := range map[string][]Node{
		"[] 0 0 0, [] 0 0 0, [] 0 0 0, last term 0":        nil,
		"[] 0 0 0, [1 3] 3 0 0, [] 0 0 0, last term 3":     {{ID: 2, Log: log{1}, Term: 9}, {ID: 2, Log: log{1, 3}}},
		"[1 2] 2 0 0, [1] 2 0 0, [] 2 0 0, last term 2":    {{ID: 3, Log: log{7}}, all},
		"[1 2] 5 0 0, [1] 5 0 0, [] 5 0 0, last term 2":    {{Logs: all.Logs, Term: 5}},
		"[1 2] 2 0 0, [1] 2 3 1, [] 2 0 0, last term 2":    {all, {ID: 2, Vote: 3, Commit: 1}},
		"[1 2] 2 0 0, [1] 1 0 0, [1 4] 4 0 0, last term 4": {all, {ID: 2, Term: 1}, {ID: 3, Log: log{1, 4}}},
	} {
		s, err := give(nodes...)
		var got string
		for _, id := range []view.NodeID{1, 2, 3} {
			hard := s.Of(id).HardState()
			got += fmt.Sprintf("%v %d %d %d, ", s.Of(id).Log, hard.Term, hard.Vote, hard.Commit)
		}
		if got += fmt.Sprint("last term ", s.LastTerm()); got != want || err != nil || s.Exists() != (nodes != nil) || len(s.Commands) != len(nodes) {
			t.Errorf("got %s with the commands %q and the error %v, want %s", got, s.Commands, err, want)
		}
	}
}

func TestEntriesBeginAtIndexOne(t *testing.T) {
	t.Parallel()
	want := []raftpb.Entry{{Term: 2, Index: 1}, {Term: 4, Index: 2}}
	if got := (Node{Log: log{2, 4}}).Entries(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAStateThatRaftCannotReachIsAnError(t *testing.T) {
	t.Parallel()
	// want is the error up to its first ";".
	for _, c := range []struct {
		nodes []Node
		want  string
	}{
		{[]Node{{ID: 4}}, "there is no n4"},
		{[]Node{{ID: 1, Term: 1, Vote: 5}}, "there is no n5"},
		{[]Node{{Logs: logs{{1}, {1}}}}, "the number of logs is 2, but the cluster has nodes=3"},
		{[]Node{{ID: 1, Log: log{2, 1}}}, "falling terms: n1 has term 2 at index 1, and term 1 at index 2"},
		{[]Node{{Logs: logs{{1}, {1, 3, 2}, {1}}}}, "falling terms: n2 has term 3 at index 2, and term 2 at index 3"},
		{[]Node{{ID: 1, Log: log{1, 3}, Term: 2}}, "falling terms: n1 has term 3 at index 2, but term=2"},
		{[]Node{{ID: 1, Vote: 2}}, "n1 has a vote in term 0, which has no election"},
		{[]Node{{ID: 1, Log: log{1, 1}, Commit: 2}}, ""}, // the other logs can still come
		{[]Node{{ID: 1, Log: log{1, 1}, Commit: 3}}, "n1 has commit=3, but its log ends at index 2"},
		{[]Node{{Logs: logs{{1, 3}, {2, 3}, nil}}}, "Log Matching: n1 and n2 both have term 3 at index 2, but terms 1 and 2 at index 1"},
		{[]Node{{Logs: logs{{1, 1, 3}, nil, {3}}}}, "two leaders in term 3: it begins at index 3 on n1, and at index 1 on n3"},
		{[]Node{{Logs: logs{{1, 2}, {1}, {1, 3}}}, {ID: 1, Commit: 2}},
			"a committed entry that no quorum has: n1 has committed term 2 at index 2, which is missing on n2, n3"},
		{[]Node{{Logs: logs{{1, 2}, {1, 2}, {1, 3}}}, {ID: 1, Commit: 2}}, "Leader Completeness: n1 has committed term 2 at index 2"},
		{[]Node{{Logs: logs{{1, 2, 4}, {1, 2}, {1, 3}}}, {ID: 1, Commit: 2}}, "Leader Completeness: n1 has committed term 2 at index 2"},
		{[]Node{{Logs: logs{{1, 2, 4}, {1, 2, 4}, {1, 3}}}, {ID: 1, Commit: 2}}, ""},
		{[]Node{{Logs: logs{{1, 1}, {1, 1}, {1}}}, {ID: 1, Commit: 2}}, ""},
	} {
		var got string
		if _, err := give(c.nodes...); err != nil {
			got, _, _ = strings.Cut(err.Error(), ";")
		}
		if got != c.want {
			t.Errorf("%v: got %q, want %q", c.nodes, got, c.want)
		}
	}
}

func TestTermsAndVotesThatAllowASecondLeaderGetAWarning(t *testing.T) {
	t.Parallel()
	first := Node{ID: 1, Log: log{2}, Vote: 1}
	for _, c := range []struct {
		others []Node
		winner string
	}{
		{nil, "n2"},
		{[]Node{{ID: 2, Term: 2}}, "n3"},
		{[]Node{{ID: 2, Term: 2, Vote: 3}}, "n3"},
		{[]Node{{ID: 2, Term: 2, Vote: 1}}, ""},
		{[]Node{{ID: 2, Term: 3}}, ""},
		{[]Node{{ID: 2, Term: 2, Log: log{1}}}, ""},
		{[]Node{{ID: 2, Term: 2}, {ID: 3, Term: 2}}, ""},
	} {
		want := ""
		if c.winner != "" {
			want = "warning: the given terms allow " + c.winner + ` to be a second leader of term 2; give each node at least term=2, as "given logs=" does`
		}
		if s, err := give(append(c.others, first)...); err != nil || s.Warning().String() != want || s.CanViolateSafety() != (want != "") {
			t.Errorf("%v: the warning is %q, and the error %v; want %q", c.others, s.Warning(), err, want)
		}
	}
}

func TestLogsThatNoRunProducesGetAWarning(t *testing.T) {
	t.Parallel()
	// The leader of term 3 has needed a vote, but both other logs were newer than its empty one.
	s, err := give(Node{Logs: logs{{1}, {2}, {3}}})
	if got := s.Warning().String(); err != nil || !strings.HasPrefix(got, "warning: no run of Raft can produce these logs. ") {
		t.Errorf("the warning is %q, and the error %v", got, err)
	}
	if s.Member(1) != 2 {
		t.Errorf("the member at position 1 is %v", s.Member(1))
	}
}

func TestACommitThatALaterLeaderCanOverwriteIsDoubtful(t *testing.T) {
	t.Parallel()
	// As in figure 8 of the Raft paper, n3 can be elected without the entry 2/2.
	for index, want := range map[uint64]string{1: "", 2: "n2 has commit=2, but a later leader may still overwrite that entry"} {
		s := State{members: []view.NodeID{1, 2, 3}, nodes: []Node{{ID: 1, Log: log{1, 2}, Term: 3}, {ID: 2, Log: log{1, 2}, Term: 3, Commit: index}, {ID: 3, Log: log{1, 3}}}}
		if got := s.DoubtfulCommit().String(); got != want || s.CanViolateSafety() != (want != "") || !strings.HasSuffix(s.Warning().String(), want) {
			t.Errorf("commit=%d: the doubt is %q, and the warning %q; want %q", index, got, s.Warning(), want)
		}
	}
}
