//go:build unix

package differences

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/programsearch"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
	"raftviz/ui/internal/code/nodecode"
)

var searchRuns = flag.Int("runs", 0, "the number of runs in which explore searches each edit of the small node that has no harm in the lab")

// editedLoops returns the usual loop with each call moved to each other place, or switched off.
func editedLoops() (loops []view.Loop) {
	usual := view.Stages()
	for i, stage := range usual {
		others := slices.Delete(slices.Clone(usual), i, i+1)
		loops = append(loops, view.LoopOf(others))
		for place := range usual {
			if loop := view.LoopOf(slices.Insert(slices.Clone(others), place, stage)); loop.Own && !slices.Contains(loops, loop) {
				loops = append(loops, loop)
			}
		}
	}
	return loops
}

// editableFolder returns the small node with a loop that has a statement for each place. It runs the call that the edit has there.
func editableFolder(t *testing.T) string {
	var usual, cases, places string
	for i, stage := range view.Stages() {
		cases += fmt.Sprintf("case isAt(place, %q):\n", nodecode.CallOf(stage))
		for line, last := nodecode.Find().Of(stage); line <= last; line++ {
			usual += line.Text() + "\n"
			cases += line.Text() + "\n"
		}
		places += fmt.Sprintf("callAt(%d, rd)\n", i)
	}
	dir := smallNodeFolder(t)
	source := strings.Replace(read(dir+"/raft.go"), usual, places, 1)
	write(t, dir+"/raft.go", source+"func callAt(place int, rd raft.Ready) {\nswitch {\n"+cases+"}\n}\n")
	write(t, dir+"/zedits.go", read("testdata/edits.go.txt")) // its init must be the last
	return dir
}

func writeEdit(t *testing.T, file string, loop view.Loop, s setting.Settings) {
	edit := map[string]any{"Calls": say.Each(loop.Stages(), nodecode.CallOf), "Snapshot": s.Snapshot, "CatchUp": s.CatchUp}
	write(t, file, string(must(json.Marshal(edit))))
}

func TestAnEditedLoopDoesTheSameHarmInTheSmallNode(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	file := t.TempDir() + "/edit.json"
	built := must(debug.BuildWith(t.Context(), editableFolder(t), debug.Options{Arguments: []string{"--edit", file}, Patience: time.Minute}))
	built.RunPlain = func(context.Context, int) (*say.Text, error) { return nil, nil } // its result would depend on timing
	question, counts := "explore runs=1 as-code", map[string]int{}                     // the fixed situations have all harms
	if *searchRuns > 0 {
		question = "explore runs=100 as-code"
	}
	for _, loop := range labtest.Sample(editedLoops(), 8) {
		t.Run(loop.String(), func(t *testing.T) {
			lab := session.New("")
			defer lab.Close()
			do(t, lab, "cluster", "settle", "loop all "+loop.String())
			answer := must(lab.Do(question)).(explore.Explored)
			if answer.Harm != nil {
				counts["harm"]++
				t.Log(say.English(say.Join(answer.Story.Sentences, " ")))
				repeatHarm(t, lab, session.OfProgram(built), file)
				return
			}
			counts[fmt.Sprint("no harm; breach: ", answer.Breach != nil)]++
			if *searchRuns > 0 {
				writeEdit(t, file, loop, setting.Defaults())
				must(programsearch.Search(t.Context(), built, searchOptions(t, answer.Breach)))
			}
		})
	}
	logCounts(t, counts)
}

// searchOptions returns a search that fails the test if it finds more than the breach that the lab has named, which can be nil.
func searchOptions(t *testing.T, named *view.Breach) programsearch.Options {
	return programsearch.Options{
		Nodes: 3, Steps: 3000, Faults: programsearch.Faults, Seed: 1, Seeds: *searchRuns, Workers: 1,
		Learnt: func([]*say.Text) error { return nil },
		Worked: func(programsearch.Result) error { return nil },
		Found: func(b *programsearch.Bug) error {
			if named == nil || b.Kind != named.Obligation.String() {
				t.Errorf("the lab has no harm, but the small node has %s:\n%s", b.Kind, b.Script("", ""))
			}
			return nil
		},
	}
}

// repeatHarm makes each step of a lab on the program. Both must have the same Readies, messages, answers, stops and stores.
func repeatHarm(t *testing.T, of, on *session.Session, editFile string) {
	defer on.Close()
	lab := of.Lab()
	writeEdit(t, editFile, view.Loop{}, lab.Settings())
	do(t, on, fmt.Sprintf("cluster nodes=%d seed=%d", lab.Settings().Nodes, lab.Settings().Seed))
	for at := 1; at < lab.Len(); at++ {
		switch s := lab.Step(at); {
		case s.Events[0].Kind == view.LoopChanged:
			writeEdit(t, editFile, s.Nodes[0].Loop, lab.Settings())
		case s.Kind == view.KindTake || s.Kind == view.KindStage:
			repeatWork(t, s, on)
		default:
			do(t, on, commandFor(lab, s))
		}
	}
	if a, b, differs := firstDifference(factsSince(lab, 0), factsSince(on.Lab(), 0)); differs {
		t.Fatalf("step %d of %q differs:\nlab:     %s\nprogram: %s", a.step, lab.Commands(), a.text, b.text)
	}
	ofCode := answersSince(on.Lab(), 0)
	maps.DeleteFunc(ofCode, func(_ uint64, answer string) bool { return answer == timedOut })
	if ofLab := answersSince(lab, 0); !maps.Equal(ofLab, ofCode) {
		t.Errorf("the answers are %v in the lab, and %v in the program", ofLab, ofCode)
	}
	for _, n := range lab.View().Nodes {
		compareEnd(t, n, on)
	}
}

// compareEnd compares raft's panic on a node, or its store.
func compareEnd(t *testing.T, n *view.Node, on *session.Session) {
	got := on.View().Node(n.ID).Failure.String()
	if want, hasPanicked := strings.CutPrefix(n.Failure.String(), "raft: "); hasPanicked && !strings.Contains(got, want) {
		t.Errorf("%v stops with %q, and in the lab with %q", n.ID, got, want)
	}
	if !n.Up {
		return
	}
	for _, key := range []string{"x", "y", "z"} {
		do(t, on, fmt.Sprintf("get %s via %d", key, n.ID))
		value, found := n.KV.Get(key)
		if got, want := answersSince(on.Lab(), on.Lab().Len()-1)[0], fmt.Sprintf("%s=%s found=%v", key, value, found); got != want {
			t.Errorf("%v has %s, and in the lab %s", n.ID, got, want)
		}
	}
}

// repeatWork takes a Ready, or runs a stage. The program also runs the calls after it that the lab skips.
func repeatWork(t *testing.T, s *view.Step, on *session.Session) {
	n, oneStep := s.View.Node(s.Node), fmt.Sprintf("first 1 stage %d", s.Node)
	do(t, on, oneStep)
	next := slices.Index(n.Loop.Stages(), n.Stage)
	for rd := on.View().Node(n.ID).Ready; n.Up && rd != nil && len(rd.Code.Calls)-1 != next; rd = on.View().Node(n.ID).Ready {
		do(t, on, oneStep)
	}
}

// commandFor returns the command that makes one step of a lab on a program, "" if it needs none.
func commandFor(lab *cluster.Lab, s *view.Step) string {
	line := lab.Commands()[s.Command-1]
	switch {
	case s.Kind == view.KindTick:
		return fmt.Sprintf("tick %d", s.Node)
	case s.Kind == view.KindDeliver:
		return fmt.Sprintf("deliver #%d", s.Message.ID)
	case s.Events[0].Kind == view.Crashed:
		return fmt.Sprintf("crash %d", s.Node)
	case s.Events[0].Kind == view.Armed, s.Events[0].Kind == view.Held:
		return ""
	case strings.HasPrefix(line, "snapshot"):
		return fmt.Sprintf("http PATCH / via %d", s.Node)
	}
	return line
}
