package grade

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/session"
)

// NextMove searches for a way from the shown step to the goal, within the limits, as the command "can" does. It returns the
// first command of that way, "" if it has found none.
func (a *Attempt) NextMove() (string, error) {
	at := a.on.At()
	moves, ok := a.on.Moves()
	if !ok || at < a.standing.Start || a.progress.decidedAt <= at {
		return "", nil
	}
	used := faultsIn(slices.DeleteFunc(moves, func(m session.Move) bool { return m.First > at }))
	answer, err := a.on.Ask(can.Question{Rules: &can.Rules{
		Admits:   func(c command.Command, faults int) bool { return a.task.Limits.Admit(c, used+faults) == nil },
		NewJudge: a.progress.judgeOfTry,
		Known:    [][]command.Command{a.way, a.task.acts()},
	}})
	if err != nil || !answer.Found {
		return "", err
	}
	a.way = nil
	parser := command.Parser{View: a.on.View()}
	for _, line := range answer.Script {
		c, err := parser.Parse(line)
		if err != nil {
			return "", err
		}
		if c.Spec.Run != nil {
			a.way = append(a.way, c)
		}
	}
	return a.way[0].String(), nil
}

// judgeOfTry returns a judge that goes on from a copy of p.
func (p progress) judgeOfTry() can.Judge {
	copied := p.cloneAt(never)
	return func(lab *cluster.Lab, step int) (isReached, isMissed bool, err error) {
		err = copied.see(lab, step)
		return copied.reached(), copied.broken != "", err
	}
}
