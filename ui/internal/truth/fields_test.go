package truth

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/glossary"
)

// This file compares what the glossary says about the fields of a Ready that come together with the Readies of runs.

// fields says which fields a Ready has, and from which node it comes.
type fields struct {
	*view.Ready
	soft, hard, snapshot, entries, committed, reads, messages bool
	node                                                      *view.Node
}

func fieldsOf(rd *view.Ready, n *view.Node) fields {
	return fields{
		Ready: rd, node: n, soft: rd.Soft != nil, hard: !raft.IsEmptyHardState(rd.Hard), snapshot: rd.Snapshot != nil, entries: len(rd.Entries) > 0,
		committed: len(rd.CommittedEntries) > 0, reads: len(rd.ReadStates) > 0, messages: len(rd.Messages) > 0,
	}
}

func (f fields) hasOneField() bool {
	return count([]bool{f.soft, f.hard, f.snapshot, f.entries, f.committed, f.reads, f.messages}, func(has bool) bool { return has }) == 1
}

func (f fields) commitsNewEntry() bool {
	return f.entries && f.committed && f.CommittedEntries[len(f.CommittedEntries)-1].Index >= f.Entries[0].Index
}

func (f fields) readsAhead() bool {
	return f.reads && f.ReadStates[0].Index > f.node.Commit
}

// fieldClaims has the words of terms. Some Ready must be of the kind `some`, and none of the kind `never`, which can be nil.
var fieldClaims = []struct {
	terms, words string
	some, never  func(fields) bool
}{
	{"Snapshot,Ready Snapshot", "it always comes with a HardState", func(f fields) bool { return f.snapshot }, func(f fields) bool { return f.snapshot && !f.hard }},
	{"Snapshot,Ready Snapshot", "can add Entries", func(f fields) bool { return f.snapshot && f.entries }, nil},
	{
		"Snapshot,Ready Snapshot", "Only raft 3.5 can also add CommittedEntries",
		func(f fields) bool { return f.snapshot && f.committed }, func(f fields) bool { return f.snapshot && f.committed && f.node.Raft != view.Raft35 },
	},
	{"Entries,Ready Entries", "always come with MustSync", func(f fields) bool { return f.entries }, func(f fields) bool { return f.entries && !f.MustSync }},
	{"Entries,Ready Entries", "can come without a HardState", func(f fields) bool { return f.entries && !f.hard }, nil},
	{"HardState", "can come without Entries", func(f fields) bool { return f.hard && !f.entries }, nil},
	{"CommittedEntries", "can come without a HardState", func(f fields) bool { return f.committed && !f.hard }, nil},
	{
		"CommittedEntries", "in Entries and in CommittedEntries of one Ready, except with AsyncStorageWrites",
		fields.commitsNewEntry, func(f fields) bool { return f.commitsNewEntry() && f.Async },
	},
	{"SoftState", "can be the only field", func(f fields) bool { return f.soft && f.hasOneField() }, nil},
	{"ReadStates", "can be the only field", func(f fields) bool { return f.reads && f.hasOneField() }, nil},
	{"ReadStates", "can also come with CommittedEntries", func(f fields) bool { return f.reads && f.committed }, nil},
	{"ReadStates", "before the Ready that has their index", fields.readsAhead, nil},
	{"Messages", "can be the only field", func(f fields) bool { return f.messages && f.hasOneField() }, nil},
	{"MustSync", "always comes with Entries or a HardState", func(f fields) bool { return f.MustSync }, func(f fields) bool { return f.MustSync && !f.entries && !f.hard }},
	{"MustSync", "A Snapshot does not set it", func(f fields) bool { return f.snapshot && !f.MustSync }, nil},
}

// rareReadies has the scripts of the Readies that few seeded runs have.
var rareReadies = func() []string {
	const (
		led       = "; settle; campaign 1; settle; "
		overtaken = led + "put a 1; ready 1; drop 1->2; settle 1,3; snapshot 1; put b 2; ready 1; deliver #16; ready 2; deliver 2->1; ready 1; " +
			"deliver 1->2 MsgSnap; deliver 1->2 MsgApp; ready 2"
		followed = led + "put a 1; settle 1,3; drop 1->2; send-snapshot 1->2; put b 2; settle 1,3; deliver 1->2; ready 2"
	)
	return []string{
		"cluster catchup=0" + overtaken,
		"cluster" + followed,
		"cluster raft=3.7" + followed,
		"cluster catchup=0" + led + "isolate 2; put a 1; settle; snapshot 1; heal; run 2",
		"cluster checkquorum=true" + led + "isolate 1; run 25",
		"cluster" + led + "read x; settle; put x 1; ready 1; drop 1->2; settle 1,3; read x via 2; ready 2; settle 1,3; drop 1->2 MsgApp; deliver 1->2 MsgReadIndexResp; ready 2",
		"cluster nodes=1" + led + "put x 1; read x; settle; stop 1; restart 1; settle",
	}
}()

func TestTheHelpOfEachFieldSaysWithWhichOthersItComes(t *testing.T) {
	var runs []*run
	for _, script := range rareReadies {
		r := newRun(script)
		for _, line := range labtest.Lines(script) {
			if err := r.do(line); err != nil {
				t.Fatalf("%s: %v", script, err)
			}
		}
		runs = append(runs, r)
	}
	for seed := range labtest.Size(10, 400) {
		runs = append(runs, generate(seed+1))
	}
	isSeen := make([]bool, len(fieldClaims))
	for _, r := range runs {
		for _, take := range findTakes(r) {
			judgeFields(t, r, take, isSeen)
		}
		r.session.Close()
	}
	for i, c := range fieldClaims {
		for name := range strings.SplitSeq(c.terms, ",") {
			if term, _ := glossary.Of(name); !strings.Contains(say.English(term.InFull()), c.words) || !isSeen[i] {
				t.Errorf("%s does not say %q, or no Ready shows it (seen: %t)", name, c.words, isSeen[i])
			}
		}
	}
}

// judgeFields compares a Ready with each claim, and notes in isSeen which ones it shows.
func judgeFields(t *testing.T, r *run, taken take, isSeen []bool) {
	step := taken.step
	if !step.RunsRaft() {
		return
	}
	f := fieldsOf(readyTakenIn(step), step.View.Node(step.Node))
	for i, c := range fieldClaims {
		isSeen[i] = isSeen[i] || c.some(f)
		if c.never != nil && c.never(f) {
			t.Errorf("%s, step %d: the Ready with %v contradicts %q", r.name, step.Step, f.Ready, c.words)
		}
	}
}
