package view

import (
	"math/rand/v2"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// entriesFrom returns an entry for each letter: p is a put, e is empty, and E is empty and begins the next term.
func entriesFrom(index, term uint64, letters string) (es []raftpb.Entry) {
	for i, letter := range letters {
		if letter == 'E' {
			term++
		}
		es = append(es, raftpb.Entry{Term: term, Index: index + uint64(i)})
		if letter == 'p' {
			es[i].Data = []byte("p")
		}
	}
	return es
}

func TestAListOfEntriesFoldsItsRunsOnlyOnRequest(t *testing.T) {
	list := SayEntries(entriesFrom(5, 2, "eeeEeE"))
	for folds, want := range map[bool]string{
		true:  "2/5…2/7 (3 empty entries), 3/8…3/9 (2 empty entries), 4/10 empty",
		false: "2/5 empty, 2/6 empty, 2/7 empty, 3/8 empty, 3/9 empty, 4/10 empty",
	} {
		if got := (say.Printer{Folds: folds}).Sprintf("%s", list); got != want {
			t.Errorf("folds %v: got %s, want %s", folds, got, want)
		}
	}
	if got := SayRow(make([]raftpb.Entry, 7)).String(); got != "7 empty entries" {
		t.Errorf("a proposal is %q", got)
	}
}

func TestFoldsMapEachPositionToItsRow(t *testing.T) {
	folds := Folds{{3, 5}, {6, 9}, {12, 13}}
	for row, want := range []Span{{0, 0}, {1, 1}, {2, 2}, {3, 5}, {6, 9}, {10, 10}, {11, 11}, {12, 13}, {14, 14}} {
		if got := folds.In(uint64(row)); got != want {
			t.Errorf("row %d has %v, want %v", row, got, want)
		}
		for at := want.First; at <= want.Last; at++ {
			if folds.Row(at) != uint64(row) || folds.Around(at) != want {
				t.Errorf("%d is in row %d with %v, want %d with %v", at, folds.Row(at), folds.Around(at), row, want)
			}
		}
	}
}

func TestLogsFoldWhereNothingChangesInAnyOfThem(t *testing.T) {
	log := func(letters string) *Log { return NewLog(0, 0).AppendAll(entriesFrom(1, 0, letters)) }
	long := log("Epeeeeeeeep")
	for _, test := range []struct {
		name  string
		nodes []*Node
		ends  []uint64
		want  Folds
	}{
		{"between two puts", []*Node{{Log: long}}, nil, Folds{{3, 10}}},
		{"after the leader's own entry", []*Node{{Log: log("Eeee")}}, nil, Folds{{2, 4}}},
		{"a commit index", []*Node{{Log: long, Commit: 5}}, nil, Folds{{3, 5}, {6, 10}}},
		{"a mark", []*Node{{Log: long}}, []uint64{9}, Folds{{3, 9}}},
		{"a shorter log", []*Node{{Log: long}, {Log: long.UpTo(6)}}, nil, Folds{{3, 6}, {7, 10}}},
		{"a compacted log", []*Node{{Log: long}, {Log: long.Compact(4, 1)}}, nil, Folds{{3, 4}, {5, 10}}},
		{"only compacted logs", []*Node{{Log: long.Compact(6, 1)}}, nil, Folds{{7, 10}}},
		{"puts in another log", []*Node{{Log: long}, {Log: log("EpEpp")}}, nil, Folds{{6, 10}}},
		{"a gap between two logs", []*Node{{Log: long.Compact(10, 1)}, {Log: long.UpTo(2)}}, nil, Folds{{3, 10}}},
	} {
		if got := (&View{Timing: &Timing{Filled: true}}).FoldLogs(test.nodes, test.ends...); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", test.name, got, test.want)
		}
		if got := (&View{Timing: &Timing{}}).FoldLogs(test.nodes, test.ends...); got != nil {
			t.Errorf("%s, without a fill: got %v", test.name, got)
		}
	}
}

func TestTheSearchForAChangeSkipsOnlyTheRun(t *testing.T) {
	es := entriesFrom(1, 0, "Eeeeeee")
	es[4].Type = raftpb.EntryConfChangeV2 // it has no data, like the one that leaves a joint configuration
	l := NewLog(0, 0).AppendAll(es)
	if got := [...]uint64{l.ConfChangeIn(1, 7), l.ConfChangeIn(3, 4), l.ConfChangeIn(6, 7)}; got != [...]uint64{5, 0, 0} {
		t.Errorf("got %v", got)
	}
}

func TestEachVersionOfALogKnowsItsRuns(t *testing.T) {
	random, logs := rand.New(rand.NewPCG(1, 2)), []*Log{NewLog(0, 0)}
	for range 500 {
		l := logs[len(logs)-1-random.IntN(min(len(logs), 3))]
		at := l.Last() - random.Uint64N(min(l.Last()-l.Compacted, 4)+1)
		es := entriesFrom(at+1, max(l.Term(at), 1), []string{"eeee", "pee", "eep", "Eee", "e"}[random.IntN(5)])
		switch random.IntN(8) {
		case 0:
			l = l.UpTo(at)
		case 1:
			l = l.Compact(at, l.Term(at))
		case 2:
			l = l.Append(es[0])
		default:
			l = l.AppendAll(es)
		}
		logs = append(logs, l)
	}
	for version, l := range logs {
		for i := l.First(); i <= l.Last()+1; i++ {
			e := l.Entry(i)
			if want := e != nil && len(e.Data) == 0 && e.Term == l.Term(i-1); l.isInRun(i) != want {
				t.Fatalf("version %d, index %d: in a run is %v", version, i, !want)
			}
		}
	}
}
