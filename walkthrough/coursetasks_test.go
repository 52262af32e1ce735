package walkthrough

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// reaches reports whether moves, with semicolons between them, reach the goal of a task that starts its own cluster.
func reaches(t *testing.T, step *Step, moves string) bool {
	t.Helper()
	on := session.New("")
	defer on.Close()
	setup, _ := step.Begins()
	for _, l := range setup {
		if _, err := on.Run(l.Command, session.WithoutForecast); err != nil {
			t.Fatal(err)
		}
	}
	attempt, err := step.Task.Begin(on)
	if err != nil {
		t.Fatal(err)
	}
	for _, move := range labtest.Lines(moves) {
		if _, err := on.Do(move); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", moves, err)
		}
	}
	return attempt.Standing().Reached
}

// Each task has a way that differs from its solution, and a near miss within its limits. Waiting solves none.
func TestTasksOfTheCourseJudgeTheIdeaAndNotTheCommands(t *testing.T) {
	ways := map[string]struct{ right, wrong string }{
		"tour 5":         {"transfer 2; settle", "campaign 2"},
		"shape 13":       {"run 40; put y 3; run 1", "put x 1; run 40"},
		"election 14":    {"campaign 1; campaign 2; settle 1,2; deliver 1->3; deliver 2->4", "campaign 1; campaign 2; campaign 3; campaign 4; settle"},
		"election 15":    {"run 60; campaign 3; settle", "campaign 3; settle; campaign 3; settle"},
		"ready 14":       {"crash 2; put y 2; ready 1; deliver 1->3; stage 3; crash 3", "crash 2; put y 2; ready 1; deliver 1->3; crash 3"},
		"replication 12": {"put x 1; ready 1; delay 1->3 5; settle", "put x 1; settle"},
		"save-before-send 13": {
			"cut 1->2; campaign 1; ready 1; deliver 1->3; stage 3; crash 3; settle; restart 3; settle; campaign 2; settle",
			"cut 1->2; campaign 1; settle; crash 3; restart 3; campaign 2; settle",
		},
		"crash 14":    {"ready 1; deliver 1->2; stage 2; crash 2; settle", "ready 1; settle 3; settle 2; crash 2; settle"},
		"snapshot 14": {"crash 3; put x 1; put x 2; settle; snapshot 1; restart 3; run 3", "isolate 3; put x 1; put x 2; settle; heal; run 3"},
		"loop 1":      {"loop all publish send append-storage advance", "loop all advance append-storage send publish"},
		"loop 2":      {"loop all default", "loop all append-storage send publish apply-snapshot advance"},
		"loop 3": {
			"loop all apply-snapshot append-storage send publish advance save-snapshot save-wal",
			"loop all save-wal save-snapshot apply-snapshot append-storage send publish advance",
		},
		"loop 4": {
			"loop all save-snapshot apply-snapshot append-storage save-wal publish advance send",
			"loop all save-snapshot apply-snapshot append-storage publish save-wal send advance",
		},
		"minority 14": {"partition 1,5 | 2,3,4; run 40", "isolate 1; campaign 3; settle"},
		"minority 15": {"campaign 3; ready 3; deliver MsgVote; settle", "crash 1; run 30; restart 1; run 5"},
		"figure8 15": {
			"isolate 3; campaign 1; until node(2).last == 2; ready 2; crash 1; heal; campaign 3; settle; campaign 3; settle",
			"isolate 3; campaign 1; until node(2).last == 2; crash 2; crash 1; restart 2; heal; campaign 3; campaign 3; settle",
		},
		"members 15": {"add 4 learner; run 2; promote 4; run 2; remove 3; run 2", "add 4; run 2; remove 3; run 2"},
		"prevote 15": {"run 8; transfer 3; run 8; stop 1", "crash 1; run 40"},
		"reads 12":   {"put x 3; until node(1).applied == 6; get x via 2", "put x 2; get x via 3; settle 1,2; read x via 3; settle"},
		"clients 9":  {"crash 1 at publish; run 40", "crash 1; campaign 2; settle"},
		"rules 2":    {"campaign 2; campaign 3; ready 2; ready 3; deliver all; settle", "campaign 1; settle; campaign 3; settle"},
		"rules 4":    {"crash 2; put x 1; settle; restart 2; settle; campaign 2; settle", "put x 1; settle; campaign 3; settle"},
		"rules 6":    {"transfer 3; settle; heal; run 3", "heal; run 3"},
		"rules 8": {
			"cut 1->3; campaign 1; until node(1).commit == 2; isolate 1; campaign 3; campaign 3; settle",
			"isolate 3; campaign 1; settle; crash 1; heal; campaign 3; campaign 3; settle",
		},
		"find-the-bug 13": {
			"crash 3; put x 1; settle; crash 2 power; crash 1; restart 2; restart 3; run 40",
			"crash 3; put x 1; settle; crash 2; crash 1; restart 2; restart 3; run 40",
		},
	}
	// Further ways, and whether each reaches the goal.
	further := map[string]map[string]bool{
		"members 15": {
			"change +4 -3; run 3":                               true,
			"change +4 -3 explicit; run 3":                      false,
			"change +4 -3 explicit; run 3; leave-joint; settle": true,
		},
		"find-the-bug 13": {"crash 3; put x 1; settle; crash 2 power": true},
		"loop 4":          {"loop 1 default": false},
	}
	for _, l := range labtest.Sample(Own("en").All(), 4) {
		for _, i := range l.Tasks() {
			name := fmt.Sprint(l.Name, " ", i+1)
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				way, ok := ways[name]
				if !ok {
					t.Fatal("the table has no row for this task")
				}
				all := map[string]bool{way.right: true, way.wrong: false, "run 40": false}
				maps.Copy(all, further[name])
				for moves, want := range all {
					if got := reaches(t, &l.Steps[i], moves); got != want {
						t.Errorf("%q reaches the goal: %t, want %t", moves, got, want)
					}
				}
			})
		}
	}
}

func TestEachCheckOfTheCourseHasWords(t *testing.T) {
	for _, l := range slices.Concat(Own("en").All(), Own("zh").All()) {
		for _, i := range l.Tasks() {
			if task := l.Steps[i].Task; slices.Contains(slices.Concat(task.CheckWords, task.AlwaysWords), "") {
				t.Errorf("%s:%d: a check has no comment above it", l.File, task.Line)
			}
		}
	}
}

// A node that starts a cluster of its own violates safety without the bug that a task is about.
func TestNoTaskTakesAViolationFromASecondCluster(t *testing.T) {
	alone, err := new(command.Parser).Parse("restart 3 alone")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range Own("en").All() {
		for _, i := range l.Tasks() {
			task := l.Steps[i].Task
			if task.Checks[0].Spec.Does(command.ExpectsViolation) && task.Limits.Admit(alone, 0) == nil {
				t.Errorf("%s %d allows %v", l.Name, i+1, alone)
			}
		}
	}
}
