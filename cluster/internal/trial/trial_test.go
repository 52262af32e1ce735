package trial_test

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/internal/answer"
	"raftviz/cluster/internal/trial"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestATrialAdvisesWhatAReplayHasReached runs each case in testdata on a new cluster. A line has commands, or else "?" and a question: see asker.ask.
// The flag -rewrite writes the present answers into the files.
func TestATrialAdvisesWhatAReplayHasReached(t *testing.T) {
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

// ask completes an empty answer about the shown step. The words are "cluster", "node ID" or "entry ID INDEX".
func (a *asker) ask(words []string) {
	h, at, id := a.s.Lab().Kept(), a.s.View().Step, view.NodeID(number(words[1]))
	var goal *trial.Goal
	switch words[0] {
	case "cluster":
		goal = trial.OfCluster(h, at)
	case "node":
		goal = trial.OfNode(h, at, id)
	default:
		goal = trial.OfEntry(h, at, id, uint64(number(words[2])))
	}
	if goal == nil {
		a.println("nothing waits")
		return
	}
	var rows answer.Answer
	if err := trialOf(a.s.Lab(), goal, id).Complete(&rows); err != nil {
		a.t.Fatal(err)
	}
	a.println(strings.TrimSpace(rows.String()))
}

// trialOf returns a trial at the last step of a lab. It waits for 40 ticks, and a goal must last for 20.
func trialOf(lab *cluster.Lab, goal *trial.Goal, subject view.NodeID) trial.Trial {
	replay := func() (*cluster.Lab, error) {
		again, err := lab.StartInMemory()
		for _, line := range lab.Commands() {
			if err == nil {
				err = do(again, line)
			}
		}
		return again, err
	}
	return trial.Trial{
		Goal: goal, Subject: subject, History: lab.Kept(), At: lab.View().Step, Ticks: 40, Lasting: 20,
		Replay: replay, Do: do, Check: func() error { return nil },
	}
}

func do(lab *cluster.Lab, line string) error {
	c, err := (&command.Parser{View: lab.View()}).Parse(line)
	if err != nil {
		return err
	}
	lab.Begin(line)
	return c.Spec.Run(lab, c.Args)
}

func TestATrialThatFailsChangesNoAnswer(t *testing.T) {
	t.Parallel()
	lab, err := cluster.NewInMemory(cluster.Defaults())
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	failure := errors.New("failure")
	cancelled := trialOf(lab, trial.Leadership(), 0)
	unstarted := cancelled
	cancelled.Check = func() error { return failure }
	unstarted.Replay = func() (*cluster.Lab, error) { return nil, failure }
	for _, tr := range []trial.Trial{cancelled, unstarted} {
		var rows answer.Answer
		if err := tr.Complete(&rows); err != failure || rows.Next != nil || rows.Try != nil {
			t.Errorf("Complete returns %v, and the answer is %q", err, rows.String())
		}
		if _, err := tr.Forecast(); err != failure {
			t.Errorf("Forecast returns %v", err)
		}
	}
}
