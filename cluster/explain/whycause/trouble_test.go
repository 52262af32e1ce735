package whycause_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// The flag -rewrite writes the present answers into the files.
func TestEachFaultHasItsCause(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var a asker
			return a.Run(t, d.Input, a.ask)
		})
	})
}

// asker answers the questions of one case.
type asker struct {
	casetest.Case
}

// ask answers a question about the shown step. Its first word is a method of the Finder, and the others are its arguments.
// OfStory takes a key.
func (a *asker) ask(q casetest.Question) {
	lab, v, id := a.Session.Lab(), a.Session.View(), q.Node(1)
	f, n := whycause.At(lab.Kept(), v.Step), v.Node(id)
	methods := map[string]func(){
		"OfNode":             func() { a.causes(f.OfNode(id)) },
		"OfEntry":            func() { a.causes(f.OfEntry(n, q.Index(2))) },
		"OfLeader":           func() { a.causes(f.OfLeader()) },
		"OfNoLeader":         func() { a.causes(f.OfNoLeader(id)) },
		"OfMembers":          func() { a.causes(f.OfMembers()...) },
		"OfSnapshot":         func() { a.causes(f.OfSnapshot(n)) },
		"Risks":              func() { a.causes(f.Risks()...) },
		"Refusals":           func() { a.causes(f.Refusals(id)...) },
		"Conditions":         func() { a.causes(f.Conditions(n)...) },
		"ConditionsOfVoters": func() { a.causes(f.ConditionsOfVoters()...) },
		"EndOfLead":          func() { a.causes(f.EndOfLead(id)) },
		"ChangeOf":           func() { a.causes(f.ChangeOf(id)) },
		"IsUnwanted":         func() { a.Println(f.IsUnwanted(n)) },
		"OfStory": func() {
			story, err := trace.Of(lab.History, q.Word(1), 0, v.Step)
			if err != nil {
				a.T.Fatal(err)
			}
			a.causes(f.OfStory(story))
		},
	}
	methods[q.Word(0)]()
}

// causes prints a line for each cause that is known: its text, its faults, and its repair.
func (a *asker) causes(all ...whycause.Cause) {
	for _, c := range all {
		if c.Text != nil {
			a.Println(strings.TrimSpace(fmt.Sprint(c.Text, " ", faultsOf(c), " ", strings.Join(c.Repair, ", "))))
		}
	}
}

var kindNames = strings.Fields(`None Down Link Partition Message Stall AppendStall ApplyStall Loop Planned HigherTerm NewerLog Lease
	Removal LostFiles LostEntries Snapshot Change Joint Transfer Disruptor NoLeader Election Quorum NoCampaign Rules Alone`)

func faultsOf(c whycause.Cause) (faults []string) {
	if f := c.Fault; f.Kind != 0 {
		faults = append(faults, fmt.Sprintf("%s(%d,%d)", kindNames[f.Kind], uint64(f.Node), uint64(f.Peer)))
	}
	for _, part := range c.Parts() {
		faults = append(faults, faultsOf(part)...)
	}
	return faults
}
