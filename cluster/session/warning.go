package session

import (
	"cmp"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/internal/input/condspelling"
	"raftviz/cluster/say"
)

// withWarning adds the warning about a command's condition to its output, which can be nil.
func withWarning(c command.Command, output say.Sayer) say.Sayer {
	warning := warningOf(c)
	switch way, isWay := output.(*Way); {
	case warning == nil:
		return output
	case output == nil:
		return say.Line("%s", warning)
	case isWay:
		way.Linef("%s", warning)
		return way
	}
	return say.Join([]say.Sayer{say.Line("%s", warning), output}, "")
}

// warningOf returns the warning about the condition or the expression of a command, nil for none.
func warningOf(c command.Command) *say.Text {
	if c.Spec.Does(command.SearchesFuture) {
		wanted, before := command.Question(c.Args)
		return cmp.Or(warningOfCondition(wanted), warningOfCondition(before))
	}
	for _, arg := range c.Args { // no other command has two
		switch arg := arg.(type) {
		case *condition.Condition:
			return warningOfCondition(arg)
		case command.Stop:
			return warningOfCondition(arg.Condition)
		case *condition.Expression:
			return arg.Warning()
		}
	}
	return nil
}

func warningOfCondition(c *condition.Condition) *say.Text {
	if c == nil {
		return nil
	}
	return cmp.Or(c.Warning(), condspelling.Doubt(c.String()))
}
