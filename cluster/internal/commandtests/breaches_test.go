package commandtests

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/userloop"
	"raftviz/cluster/view"
)

// The loop sends requests for votes first, and all other messages after it has saved.
const asksFirstLoop = `func readyLoop(n Node) {
	for rd := range n.Ready() {
		var now, later []raftpb.Message
		for _, m := range rd.Messages {
			if m.Type == raftpb.MsgVote { now = append(now, m) } else { later = append(later, m) }
		}
		n.Send(now); n.SaveWAL(rd.HardState, rd.Entries); n.AppendStorage(rd.Entries)
		n.Send(later); n.Publish(rd.CommittedEntries); n.Advance()
	}
}`

func TestVotesForALostEntryAreABreach(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "loop.go")
	do(t, userloop.WriteTemplate("en", file, view.Raft35))
	template, err := os.ReadFile(file)
	do(t, err)
	head, _, _ := strings.Cut(string(template), "func readyLoop")
	do(t, os.WriteFile(file, []byte(head+asksFirstLoop), 0o600))
	l := playLines(t, "cluster index=5; campaign 2; settle; loop 1 "+command.LoopText(file)+"; put x 1; settle 2,3; deliver 2->1; campaign 1; stage 1; "+
		"settle 3; crash 1; restart 1; campaign 1; deliver 3->1; violated leader-completeness")
	want := "it asked for votes with entry 1/7, restarted without this entry, and was elected in the same term"
	if found := l.History.Breaches(l.Len()); len(found) != 1 || found[0].Text.String() != want {
		t.Errorf("the breaches are %v, want %q", found, want)
	}
}

func TestOrdersThatAreWrongOnlyInSomeClusters(t *testing.T) {
	t.Parallel()
	const (
		elect        = "campaign 1; settle; "
		sendFirst    = "loop 1 send save-snapshot save-wal apply-snapshot append-storage publish trigger-snapshot advance; "
		advanceFirst = "loop 1 save-snapshot save-wal apply-snapshot append-storage send advance publish trigger-snapshot; "
		asksFirst    = "cluster index=5; " + sendFirst + "cut 1->3; campaign 1; stage 1; settle 2; deliver 2->1; "
	)
	for name, test := range map[string]struct{ commands, want string }{
		"the only voter sends first": {
			"cluster nodes=2 index=5 voters=1 learners=2; " + elect + sendFirst + "put x 1; stage 1; crash 1; settle; restart 1; " + elect + "violated leader-completeness",
			"n1 breached save-before-send in Ready #2: it sent n2 the commit index 7 before any node had saved entry 1/7",
		},
		"the only voter sends heartbeats first": {"cluster nodes=2 index=5 voters=1 learners=2; " + elect + sendFirst + "run 3", ""},
		"one of two voters sends first":         {"cluster nodes=2 index=5; " + elect + sendFirst + "put x 1; put x 2; run 3", ""},
		"Advance before the joint configuration begins": {
			"cluster index=5; " + elect + advanceFirst + "change +4 +5; run 20; expect node(1).autoLeave",
			"it called Advance before it applied 1/7 change +n4 +n5, so raft did not propose to leave the joint configuration",
		},
		"Advance before the joint configuration ends": {
			"cluster index=5; " + elect + "change +4 +5; until node(1).autoLeave; " + advanceFirst + "run 5; expect node(1).last == 9",
			"it called Advance before it applied 1/8 leave-joint, so raft proposed to leave the joint configuration a second time",
		},
		"Advance before other changes": {"cluster index=5; " + advanceFirst + elect + "add 4; run 3; change +5 -2 explicit; run 3; leave-joint; run 3; expect node(1).voters == [1, 3, 4, 5]", ""},
		"Advance first on a follower":  {"cluster index=5; " + advanceFirst + "campaign 2; settle; change +4 +5; run 5; expect !node(1).autoLeave", ""},
		"an election between Advance and the changes": {
			"cluster nodes=1 index=5; " + elect + "add 2; settle; add 3; run 3; crash 1; campaign 2; settle; isolate 1; restart 1; " + advanceFirst + "stage 1; campaign 1; violated election-safety",
			"it called Advance before it applied 1/7 add n2, and was elected with the old configuration",
		},
		"the next change between Advance and a change": {
			"cluster nodes=1 index=5; " + elect + advanceFirst + "add 2; stage 1 3; add 3; expect node(1).commit == 8",
			"it called Advance before it applied 1/7 add n2, and committed the next change with the old configuration",
		},
		"a leader loses its own vote": {
			asksFirst + "crash 1; loop 1 default; restart 1; heal; campaign 3; settle; violated election-safety",
			"n1 breached keep-promises in Ready #1: it was elected in term 1 with its own vote, and restarted without this vote",
		},
		"a leader saves its own vote late": {asksFirst + "settle; crash 1; restart 1; settle", ""},
		"a snapshot between publish and append-storage": {
			"cluster nodes=1 index=5; " + elect + "loop 1 save-wal publish append-storage advance; put x 1; stage 1 2; snapshot 1; expect !node(1).up",
			"n1 breached snapshot-applied in Ready #2: it took a snapshot before it appended entry 1/7",
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := playLines(t, test.commands)
			got := strings.Join(say.Each(l.History.Breaches(l.Len()), (*view.Breach).String), "\n")
			if !strings.HasSuffix(got, test.want) || test.want == "" && got != "" {
				t.Errorf("the breaches are %q, want %q", got, test.want)
			}
		})
	}
}
