package show_test

import (
	"strings"
	"testing"

	. "raftviz/cluster/command/show"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestARoleSaysWhatIsKnownOfTheNode(t *testing.T) {
	t.Parallel()
	for want, n := range map[string]view.Node{
		"leader":                {Up: true, Removed: true, Role: view.Leader},
		"leader, as others say": {Unknown: view.FactUp, Role: view.Leader},
		"leader, elsewhere":     {Remote: true, Role: view.Leader},
		"elsewhere":             {Remote: true},
		"?":                     {Up: true, Unknown: view.FactRole},
		"stopped: full":         {Failure: say.New("%s", "full"), Disk: &view.Disk{}},
	} {
		n.ID, n.Log, n.Config, n.Disk = 1, view.NewLog(0, 0), &view.Config{}, &view.Disk{}
		if got, _, _ := strings.Cut(say.English(Node(&n)), "\n"); got != "n1: "+want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnUnknownValueIsNoZero(t *testing.T) {
	t.Parallel()
	v, mixed := withPuts(0), withPuts(1)
	n := v.Nodes[0]
	n.Unknown = view.FactLog | view.FactStore | view.FactDisk | view.FactReady | view.FactTerm | view.FactProgress
	other := *n
	other.ID = 2
	mixed.Nodes = append(mixed.Nodes, &other)
	for want, text := range map[string]say.Sayer{
		"the entries of all logs are unknown":                        Log(v),
		"no key is known; the stores of these nodes are unknown: n1": KV(v),
		"the messages in flight are unknown":                         Messages(v),
		"the Ready of n1 is unknown":                                 Ready(n),
		"the files of n1 are unknown":                                Disk(n),
		"n1 has no files":                                            Disk(&view.Node{ID: 1}),
		"key n1 n2 | k01 v ?":                                        KV(mixed),
		"1 ○ 1 put k01=v ?":                                          Log(mixed),
		"n1 follower ? ? - 0 0 ? election 0 of 0 ?":                  Cluster(v, nil),
		"n1: term - | ?":                                             Diff(withPuts(0), v),
		"disk, progress":                                             Node(n),
	} {
		if got := squeezed(text); !strings.Contains(got, want) {
			t.Errorf("the text lacks %q:\n%s", want, got)
		}
	}
}

func TestTheTraceOfAProgramHasNoColumnForApplying(t *testing.T) {
	t.Parallel()
	got := squeezed(Trace(&trace.Story{OfProgram: true, Fate: trace.Gone, Request: &view.Request{Key: "x", Value: "1", ID: 1}, Outcome: say.New("%s", "end"),
		Entries: []*trace.Entry{{Term: 2, Index: 5, Copies: []*trace.Copy{
			{Node: 1, Saved: 3, Synced: true, Appended: 4, Committed: 5, Snapshot: 8}, {Node: 2}, {Node: 3, Snapshot: 9},
		}}},
	}))
	if want := "put x=1 (request 1) | 2/5 saved appended committed | n1 3 4 5 | n3 - 9, in a snapshot - | end"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
