package forecast_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explain/forecast"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// The flag -rewrite writes the present answers into the files.
func TestATrialAdvisesWhatAReplayHasReached(t *testing.T) {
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

// ask completes an empty answer about the shown step. The words are "cluster", "node ID" or "entry ID INDEX".
func (a *asker) ask(q casetest.Question) {
	h, at, id := a.Session.Lab().Kept(), a.Session.View().Step, q.Node(1)
	var goal *forecast.Goal
	switch q.Word(0) {
	case "cluster":
		goal = forecast.OfCluster(h, at)
	case "node":
		goal = forecast.OfNode(h, at, id)
	default:
		goal = forecast.OfEntry(h, at, id, q.Index(2))
	}
	if goal == nil {
		a.Println("nothing waits")
		return
	}
	var rows whycause.Answer
	if err := trialOf(a.Session.Lab(), goal, id).Complete(&rows); err != nil {
		a.T.Fatal(err)
	}
	a.Println(strings.TrimSpace(rows.String()))
}

// trialOf returns a trial at the last step of a lab. It waits for 40 ticks, and a goal must last for 20.
func trialOf(lab *cluster.Lab, goal *forecast.Goal, subject view.NodeID) forecast.Trial {
	replay := func() (*cluster.Lab, error) {
		again, err := lab.StartInMemory()
		for _, line := range lab.Commands() {
			if err == nil {
				err = do(again, line)
			}
		}
		return again, err
	}
	return forecast.Trial{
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
	lab, err := cluster.NewInMemory(setting.Defaults())
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	failure := errors.New("failure")
	cancelled := trialOf(lab, forecast.Leadership(), 0)
	unstarted := cancelled
	cancelled.Check = func() error { return failure }
	unstarted.Replay = func() (*cluster.Lab, error) { return nil, failure }
	for _, tr := range []forecast.Trial{cancelled, unstarted} {
		var rows whycause.Answer
		if err := tr.Complete(&rows); err != failure || rows.Next != nil || rows.Try != nil {
			t.Errorf("Complete returns %v, and the answer is %q", err, rows.String())
		}
		if _, err := tr.Forecast(); err != failure {
			t.Errorf("Forecast returns %v", err)
		}
	}
}
