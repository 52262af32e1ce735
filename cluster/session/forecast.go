package session

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/why"
)

const (
	// maxForecastSteps is the last step that has a forecast, because a forecast replays all steps before it.
	maxForecastSteps = 20_000
	// forecastTimeouts is the length of a forecast in election timeouts. It leaves time for several split votes.
	forecastTimeouts = 10
	// maxForecastTicks limits that length if a timeout or a stall is long.
	maxForecastTicks = 1000
)

// errCommitted ends a run when the put of a forecast is committed.
var errCommitted = errors.New("the put is committed")

// withReplays adds to the answer of a command what the real nodes do after the shown step. After a forecast that was
// cancelled, no further replay starts.
func (s *Session) withReplays(c command.Command, answer say.Sayer) say.Sayer {
	if s.program != nil {
		return s.withoutReplays(c, answer)
	}
	if c.HasForecast() {
		var err error
		if answer, err = s.withForecast(answer); err != nil {
			return answer
		}
	}
	return s.withTrial(c, answer)
}

// withoutReplays is withReplays for a user's program. It says that a forecast is missing, if another lab would have one.
func (s *Session) withoutReplays(c command.Command, answer say.Sayer) say.Sayer {
	id, index, asksForWait := c.AsksForWait()
	waits := asksForWait && s.current.goalOf(id, index) != nil
	isInTrouble := c.HasForecast() && !isHealthy(s.View())
	if !waits && !isInTrouble {
		return answer
	}
	var text say.Lines
	text.Append(answer)
	text.Linef("there is no forecast for a program")
	return &text
}

// withForecast adds to an answer what the real nodes do after the shown step, if the cluster is in trouble. If the forecast
// fails, the answer names the error too.
func (s *Session) withForecast(answer say.Sayer) (say.Sayer, error) {
	b, v := s.current, s.View()
	if !b.canTry() || !slices.ContainsFunc(v.Nodes, runs) || isHealthy(v) {
		return answer, nil
	}
	var text say.Lines
	text.Append(answer)
	if b.at() > maxForecastSteps {
		text.Linef("there is no forecast after step %d", maxForecastSteps)
		return &text, nil
	}
	ticks := forecastTicks(v, b.lab.Settings())
	results, err := s.forecast(ticks)
	if err != nil {
		text.Linef("there is no forecast: %s", err)
	} else {
		text.Linef(`with "run %d", %s`, ticks, say.Join(results, ", "))
	}
	return &text, err
}

func runs(n *view.Node) bool { return n.Up || n.Starting() }

// isHealthy reports whether a leader can commit, each running node follows it, and no fault is planned or left to chance.
func isHealthy(v *view.View) bool {
	a := why.AvailabilityOf(v)
	if a.State != why.Available || len(v.Links.Rules) > 0 || !v.RunsRaft() {
		return false
	}
	return !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		hasFault := n.CrashAt != view.NoStage || n.FailDiskAt != view.NoStage || n.StalledLane() != view.NoLane
		return runs(n) && (hasFault || !why.Follows(v, v.Node(a.Node), n))
	})
}

// forecastTicks returns the length of a forecast. It includes the wait for stalled and removed nodes.
func forecastTicks(v *view.View, settings cluster.Settings) int {
	wait := 0
	for _, n := range v.Nodes {
		wait = max(wait, int(n.StalledTicks))
		if n.Threads != nil {
			wait = max(wait, int(n.StalledIn(view.AppendLane)), int(n.StalledIn(view.ApplyLane)))
		}
		if n.Up && n.Removed {
			wait = max(wait, settings.Linger)
		}
	}
	return min(wait+forecastTimeouts*settings.Election, maxForecastTicks)
}

// forecast runs a replay of the shown step, and returns what has happened. It tries a put only after the run, because a new
// entry changes who can be elected.
func (s *Session) forecast(ticks int) (results []*say.Text, err error) {
	r := s.newReplayer()
	e := experiment{ticks: ticks, check: r.check}
	if e.lab, err = r.start(); err != nil {
		return nil, err
	}
	if err = e.runUntouched(); err == nil {
		err = e.tryPut()
	}
	if errors.As(err, new(*cluster.Violated)) {
		e.note(say.New("and then a safety property is violated"))
		err = nil
	}
	return e.results, cmp.Or(err, e.lab.Close())
}

// replayCheck returns the function that replays call after each step. It fails if the user cancels, or at a guest's limit.
func (s *Session) replayCheck() func() error {
	steps := 0
	return func() error {
		if steps++; steps%progressEvery != 0 && s.limits == nil {
			return nil
		}
		return cmp.Or(s.limits.checkFiles(), s.reportProgress(steps, 0))
	}
}

// experiment is a forecast while it runs.
type experiment struct {
	lab   *cluster.Lab
	ticks int
	// check is called after each step. Its error ends the experiment.
	check   func() error
	results []*say.Text
}

func (e *experiment) note(result *say.Text) { e.results = append(e.results, result) }

// runUntouched runs the schedule, and notes which nodes go down and who is elected.
func (e *experiment) runUntouched() error {
	start, elections := e.lab.View().Tick, 0
	e.lab.Watch(func(number int) error {
		step := e.lab.Step(number)
		for _, event := range step.Events {
			switch {
			case event.Kind == view.Crashed || event.Kind == view.Stopped:
				e.note(say.New("%v goes down after %d ticks", event.Node, step.Tick-start))
			case event.Kind == view.RoleChanged && event.Subject == view.Leader:
				if elections++; elections == 1 {
					e.note(say.New("%v is elected after %d ticks", event.Node, step.Tick-start))
				}
			}
		}
		return e.check()
	})
	err := e.lab.Run(e.ticks)
	if elections == 0 {
		e.note(say.New("no new leader is elected"))
	} else if elections > 1 {
		e.note(say.New("%d elections are won in all", elections))
	}
	return err
}

// tryPut gives the leader a put, and notes whether a second run commits it.
func (e *experiment) tryPut() error {
	leader := e.lab.View().Node(e.lab.View().Leader())
	if leader == nil {
		e.note(say.New("and then no node leads"))
		return nil
	}
	index := leader.Log.Last() + 1
	isUnsaved := false // raft has committed the entry, but no quorum has it on disk
	e.lab.Watch(func(int) error {
		if v := e.lab.View(); v.Committed.Index >= index && v.CommittedTerm(index) == leader.Term {
			return errCommitted
		}
		if n := e.lab.Node(leader.ID); n.Commit >= index && n.Log.Term(index) == leader.Term {
			isUnsaved = true
		}
		return e.check()
	})
	err := e.lab.Put("k", "v", leader.ID)
	if e.lab.Node(leader.ID).Log.Last() < index {
		e.note(say.New("and then %v does not take a put", leader.ID))
		return nil
	}
	if err == nil {
		err = e.lab.Run(e.ticks)
	}
	switch {
	case errors.Is(err, errCommitted):
		e.note(say.New("and then a put commits"))
		return nil
	case isUnsaved: // neither result is certain
	case err == nil:
		e.note(say.New("and then a put does not commit in %d ticks", e.ticks))
	}
	return err
}
