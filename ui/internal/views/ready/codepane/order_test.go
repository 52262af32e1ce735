package codepane

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/program"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

func fileOfProgram(t *testing.T, name string) string {
	text, err := fs.ReadFile(program.SmallNodeFiles(), name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// readyStatements returns the first line of each statement with which the program processes a Ready.
func readyStatements(t *testing.T) (lines []nodecode.Line) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, nodecode.File, fileOfProgram(t, nodecode.File), 0)
	if err != nil {
		t.Fatal(err)
	}
	lineOf := func(n ast.Node) nodecode.Line { return nodecode.Line(set.Position(n.Pos()).Line) }
	for n := range ast.Preorder(file) {
		if c, ok := n.(*ast.CommClause); ok && lineOf(c) == nodecode.Find().Take {
			for _, statement := range c.Body {
				lines = append(lines, lineOf(statement))
			}
		}
	}
	return lines
}

// A learner needs no table between the stages and the program.
func TestEachFunctionOfAStageHasItsName(t *testing.T) {
	for stage, line := range nodecode.Find().Stages {
		if line == 0 {
			continue
		}
		name := strings.ReplaceAll(view.Stage(stage).String(), "-", "")
		if callee, isOwn := line.Callee(); isOwn && !strings.EqualFold(callee.Name, name) {
			t.Errorf("the stage %v calls %s", view.Stage(stage), callee.Name)
		}
	}
	if calls := len(readyStatements(t)); calls != len(view.Stages())+1 {
		t.Errorf("the loop has %d calls, want the stages and answerReads", calls)
	}
}

func TestTheProgramsCallsHaveTheOrderOfTheStages(t *testing.T) {
	sites := nodecode.Find()
	var stages []view.Stage
	for _, line := range readyStatements(t) {
		i := slices.IndexFunc(view.Stages(), func(s view.Stage) bool {
			first, last := sites.Of(s)
			return first <= line && line <= last
		})
		if i < 0 {
			t.Fatalf("no stage of the lab does what line %d does: %s", line, line.Text())
		}
		stages = append(stages, view.Stages()[i])
	}
	if stages = slices.Compact(stages); !slices.Equal(stages, view.Stages()) {
		t.Errorf("the program has the stages %v, want %v", stages, view.Stages())
	}
}

// linesRun returns the line of each stage that a node has run since a step.
func linesRun(f *frame.Frame, id view.NodeID, since int) (lines []nodecode.Line) {
	for at := since + 1; at <= f.At; at++ {
		if s := f.Step(at); s.Node == id && s.Stage != view.NoStage {
			lines = append(lines, nodecode.Find().Stages[s.Stage])
		}
	}
	return lines
}

func TestALabRunsTheLinesOfTheProgramFromTopToBottom(t *testing.T) {
	for name, tt := range map[string]struct {
		node   view.NodeID
		before []string
		then   []string
		stages int
	}{
		"a snapshot": {2, receiving, []string{"ready 2"}, 6},
		"a commit":   {1, []string{"cluster nodes=1 snapshot=1", "settle", "campaign 1", "settle", "put x 1", "put y 1"}, []string{"ready 1"}, 5},
		"a start":    {1, script(led, "crash 1"), []string{"restart 1 slowly", "ready 1"}, 6},
	} {
		since := frameOf(t, tt.node, tt.before...).At
		lines := linesRun(frameOf(t, tt.node, script(tt.before, tt.then...)...), tt.node, since)
		if len(lines) != tt.stages || !slices.IsSorted(lines) {
			t.Errorf("%s runs the lines %v, want %d from top to bottom", name, lines, tt.stages)
		}
	}
}

func TestTheLabSyncsAfterASnapshotAsTheProgramDoes(t *testing.T) {
	f := frameOf(t, 2, script(receiving, "stage 2 2")...)
	if saved := readystate.EventOf(f.Step(f.At), view.SavedWAL); f.ShownReady().MustSync || !saved.Synced {
		t.Errorf("MustSync is %v, and the lab has synced: %v; want a sync that only the snapshot needs", f.ShownReady().MustSync, saved.Synced)
	}
}
