package trouble_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestEachFaultHasItsCause runs each case in testdata on a new cluster. A line has commands, or else "?" and a question: see asker.ask.
// The flag -rewrite writes the present answers into the files.
func TestEachFaultHasItsCause(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			a := &asker{t: t, s: session.New("")}
			defer a.s.Close()
			for line := range strings.SplitSeq(d.Input, "\n") {
				if question, ok := strings.CutPrefix(line, "? "); ok {
					a.println(line)
					a.ask(append(strings.Fields(question), "", "", ""))
					continue
				}
				for command := range strings.SplitSeq(line, "; ") {
					if _, err := a.s.Do(command); err != nil {
						d.Fatalf(t, "%s: %v", command, err)
					}
				}
			}
			return a.out.String()
		})
	})
}

func (a *asker) println(values ...any) { fmt.Fprintln(&a.out, values...) }

// number returns 0 for a word that is no number.
func number(word string) int {
	n, _ := strconv.Atoi(word)
	return n
}

// asker answers the questions of one case.
type asker struct {
	t   *testing.T
	s   *session.Session
	out strings.Builder
}

// ask answers a question about the shown step. Its first word is a method of the Finder, and the others are its arguments.
// OfStory takes a key.
func (a *asker) ask(words []string) {
	lab, v, id := a.s.Lab(), a.s.View(), view.NodeID(number(words[1]))
	f, n := trouble.At(lab.Kept(), v.Step), v.Node(id)
	methods := map[string]func(){
		"OfNode":             func() { a.causes(f.OfNode(id)) },
		"OfEntry":            func() { a.causes(f.OfEntry(n, uint64(number(words[2])))) },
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
		"IsUnwanted":         func() { a.println(f.IsUnwanted(n)) },
		"OfStory": func() {
			story, err := lab.Trace(words[1], 0, v.Step)
			if err != nil {
				a.t.Fatal(err)
			}
			a.causes(f.OfStory(story))
		},
	}
	methods[words[0]]()
}

// causes prints a line for each cause that is known: its text, its faults, and its repair.
func (a *asker) causes(all ...trouble.Cause) {
	for _, c := range all {
		if c.Text != nil {
			a.println(strings.TrimSpace(fmt.Sprint(c.Text, " ", faultsOf(c), " ", c.Repair)))
		}
	}
}

var kindNames = strings.Fields(`None Down Link Partition Message Stall AppendStall ApplyStall Loop Planned HigherTerm NewerLog Lease
	Removal LostFiles LostEntries Snapshot Change Joint Transfer Disruptor NoLeader Election`)

func faultsOf(c trouble.Cause) (faults []string) {
	if f := c.Fault; f.Kind != 0 {
		faults = append(faults, fmt.Sprintf("%s(%d,%d)", kindNames[f.Kind], uint64(f.Node), uint64(f.Peer)))
	}
	for _, part := range c.Parts() {
		faults = append(faults, faultsOf(part)...)
	}
	return faults
}
