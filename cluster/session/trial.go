package session

import (
	"cmp"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explain/forecast"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// withReplays adds to the output of "why" or "check" what the real nodes do after the shown step. A replay that fails is no
// error of the command. If mayReplay is false, the output only says that.
func (s *Session) withReplays(c command.Command, output say.Sayer, mayReplay bool) say.Sayer {
	if a, hasRows := output.(*whycause.Answer); hasRows && a.Subject != nil {
		if err := s.complete(a, mayReplay); err != nil {
			a.Next, a.IsWhole = []*say.Text{say.New("unknown: %s", err)}, true
		}
		return a
	}
	if !c.HasForecast() || !mayReplay || s.current.checkReplayable("") != nil || !isInTrouble(s.View()) {
		return output
	}
	var text say.Lines
	text.Append(output)
	next, err := s.forecast()
	if err != nil {
		text.Linef("there is no forecast: %s", err)
	} else if next != nil {
		text.Linef("in a replay, %s", say.Join(next, "; "))
	}
	return &text
}

// forecast returns whether a leader commits entries on a replay.
func (s *Session) forecast() ([]*say.Text, error) {
	if err := s.whyNoReplay(); err != nil {
		return nil, err
	}
	return s.trialOf(forecast.Leadership(), 0).Forecast()
}

// complete adds the rows from replays to the answer about a subject, if that waits for something.
func (s *Session) complete(a *whycause.Answer, mayReplay bool) error {
	b, about := s.current, *a.Subject
	if b.checkReplayable("") != nil || b.lab.Recorded() {
		return say.Errorf("only a new lab can be replayed")
	}
	goal := b.goalOf(about)
	isAboutLeader := about == whycause.Subject{} || about == whycause.Subject{Node: s.View().Leader()}
	if goal == nil && isAboutLeader && isInTrouble(s.View()) {
		goal = forecast.Leadership()
	}
	switch err := s.whyNoReplay(); {
	case goal == nil:
		return nil
	case err != nil:
		return err
	case !mayReplay:
		return say.Errorf("replays are switched off now")
	}
	t := s.trialOf(goal, about.Node)
	t.Request, t.Resend = about.Request, about.Resend
	return t.Complete(a)
}

// whyNoReplay returns why the shown step of a lab that began without files has no replay, nil if it has one.
func (s *Session) whyNoReplay() error {
	switch b := s.current; {
	case b.lab.Program() != nil:
		return say.Errorf("a program is not replayed")
	case b.at() > maxForecastSteps:
		return say.Errorf("there is no replay after step %d", maxForecastSteps)
	}
	return nil
}

func (s *Session) trialOf(goal *forecast.Goal, subject view.NodeID) forecast.Trial {
	b, r := s.current, &replayer{session: s, checkSession: s.replayCheck()}
	return forecast.Trial{
		Goal: goal, Subject: subject, History: b.lab.Kept(), At: b.at(),
		Ticks: forecastTicks(s.View(), b.lab.Settings()), Lasting: min(lastingTimeouts*b.lab.Settings().Election, maxForecastTicks),
		Replay: r.start, Do: doOn, Check: r.check,
	}
}

// goalOf returns what a subject waits for at the shown step, nil for nothing.
func (b *branch) goalOf(s whycause.Subject) *forecast.Goal {
	switch {
	case s.Index != 0:
		return forecast.OfEntry(b.lab.Kept(), b.at(), s.Node, s.Index)
	case s.Request != nil:
		return forecast.OfRequest(b.lab, b.at(), s.Request)
	case s.Node != 0:
		return forecast.OfNode(b.lab.Kept(), b.at(), s.Node)
	}
	return forecast.OfCluster(b.lab.Kept(), b.at())
}

// doOn runs a command that acts on a replay.
func doOn(lab *cluster.Lab, line string) error {
	c, err := (&command.Parser{View: lab.View()}).Parse(line)
	if err = cmp.Or(err, lab.CheckGiven()); err != nil {
		return err
	}
	lab.Begin(line)
	return c.Spec.Run(lab, c.Args)
}
