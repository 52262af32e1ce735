package command

import (
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/processes"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the arguments with which "crash" names a line of a user's program.

// aStageOrLine has a view.Stage or a view.Source as its value.
var aStageOrLine = func() *Type {
	t := *aStage
	t.allowed = say.New("%s, or a line of a program", aStage.allowed)
	t.read = func(words []string) (any, int, error) {
		if !strings.Contains(words[0], ".go") {
			return aStage.read(words)
		}
		file, digits, _ := strings.CutLast(words[0], ":")
		line, err := readNumber(digits, 1, maxPartSteps)
		if err != nil {
			return nil, 1, isNot("a line", say.Word("write it as raft.go:131"))
		}
		return view.Source{File: file, Line: line}, 1, nil
	}
	t.write = func(value any) string {
		if at, isLine := value.(view.Source); isLine {
			return Quote(at.String())
		}
		return aStage.write(value)
	}
	return &t
}()

var aStepOfCrash = func() *Type {
	t := number(0, maxPartSteps)
	t.zero = debuggee.AnyStep
	return t
}()

func checkCrash(_ *Spec, a Args) error {
	_, isAtLine := lineCrash(a)
	switch {
	case !isAtLine && (a.Int("count") > 0 || a.Int("step") != debuggee.AnyStep):
		return say.Errorf(`"count" and "step" need "at FILE:LINE"`)
	case a.Bool("cancel") && (a["at"] != view.NoStage || a.Bool("power")):
		return say.Errorf(`"cancel" takes only the node`)
	}
	return nil
}

func lineCrash(a Args) (c processes.LineCrash, isAtLine bool) {
	if c.At, isAtLine = a["at"].(view.Source); isAtLine {
		c.Node, c.Step, c.Count = a.Node("N"), a.Int("step"), max(a.Int("count"), 1)
	}
	return c, isAtLine
}

// CrashInStep returns the plan of a command "crash" that names its step. ok is false for other commands.
func (c Command) CrashInStep() (plan processes.LineCrash, ok bool) {
	plan, ok = lineCrash(c.Args)
	return plan, ok && plan.Step != debuggee.AnyStep
}
