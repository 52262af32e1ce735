package session

import (
	"cmp"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/internal/trial"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// lastingTimeouts is the time for which an advice must keep its goal, in election timeouts. A node that hears no leader starts
// an election within two.
const lastingTimeouts = 3

// withTrial adds to an answer of "why" how the wait ends on replays of the shown step. A trial that fails is no error of the
// command.
func (s *Session) withTrial(c command.Command, answer say.Sayer) say.Sayer {
	b := s.current
	id, index, ok := c.AsksForWait()
	if !ok || !b.canTry() || b.at() > maxForecastSteps {
		return answer
	}
	goal := b.goalOf(id, index)
	if goal == nil {
		return answer
	}
	r := s.newReplayer()
	result, err := trial.Trial{
		Goal: goal, History: b.lab.Kept(), At: b.at(), Ticks: forecastTicks(s.View(), b.lab.Settings()),
		Lasting: min(lastingTimeouts*b.lab.Settings().Election, maxForecastTicks),
		Replay:  r.start, Do: doOn, Check: r.check,
	}.Run()
	var text say.Lines
	text.Append(answer)
	if err != nil {
		text.Linef("there is no forecast: %s", err)
	} else {
		text.Append(result)
	}
	return &text
}

// goalOf returns what an entry, a node or the cluster waits for at the shown step, nil for nothing.
func (b *branch) goalOf(id view.NodeID, index uint64) *trial.Goal {
	switch {
	case id == 0:
		return trial.OfCluster(b.lab.Kept(), b.at())
	case index == 0:
		return trial.OfNode(b.lab.Kept(), b.at(), id)
	default:
		return trial.OfEntry(b.lab.Kept(), b.at(), id, index)
	}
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
