package cmdrunner

import (
	"raftviz/cluster"
	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
)

// Outcome is the result of a command.
type Outcome struct {
	command.Line
	Output say.Sayer
	Err    error
	// Lab has the steps 0..Steps-1. The command has made those from First on. Lab is nil if the
	// cluster could not be started.
	Lab          *cluster.Lab
	First, Steps int
	State        State
}

// Made returns the number of steps that the command has made.
func (o *Outcome) Made() int { return o.Steps - o.First }

// State is what the screen shows of a session besides its steps.
type State struct {
	Settings setting.Settings
	Upcoming *say.Text
	Commands []string
	Branches []session.Branch
	// Branch is the current one of the branches.
	Branch      session.Branch
	Breakpoints []breakpoint.Breakpoint
	// CanUndo is set if "undo" has a command to take back.
	CanUndo bool
	// Task is the standing of the last attempt, zero for none: see Engine.BeginTask.
	Task grade.Standing
	// Held has the parts of its goal that hold at the shown step.
	Held grade.Held
	// Paused is set while the cluster makes no steps by itself. Halt is the reason if the cluster
	// has paused itself, else nil.
	Paused bool
	Halt   error
}

// At returns the number of the step that the session looks at. A live cluster may have made and
// dropped steps since, so the result is limited to oldest..newest.
func (s State) At(oldest, newest int) int {
	if s.Branch.At >= s.Branch.Newest {
		return newest
	}
	return max(oldest, min(s.Branch.At, newest))
}

// Command returns the text of command number i, counted from 1. It returns "" if there is none.
func (s State) Command(i int) string {
	if i < 1 || i > len(s.Commands) {
		return ""
	}
	return s.Commands[i-1]
}

// ChosenSettings returns those of a lab's settings that the command "cluster" can have. A user's program decides the others.
func ChosenSettings(lab *cluster.Lab, all setting.Settings) setting.Settings {
	if lab.Program() == nil {
		return all
	}
	chosen := setting.Defaults()
	chosen.Nodes, chosen.Seed, chosen.Delay, chosen.Names = all.Nodes, all.Seed, all.Delay, all.Names
	return chosen
}

// Line is Command as a line that was read.
func (s State) Line(i int) command.Line { return command.Read(s.Command(i)) }
