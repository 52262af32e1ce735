package command

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/internal/linetext"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the commands that read what a user's program has recorded.

// runsProgram reports whether a line can name the functions and variables of a program. v can be nil.
func runsProgram(v *view.View) bool {
	return v != nil && slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Kind == view.SteppedProgram })
}

// showLines prints what a node has run for the command that has made a step, up to that step.
func showLines(l *cluster.Lab, at int, id view.NodeID) (say.Sayer, error) {
	if err := linetext.CheckRecording(l.Program()); err != nil {
		return nil, say.Errorf("%s: %w", "show", err)
	}
	log, command := l.Processes().Lines(id), l.Step(at).Command
	first := at
	for first > l.Oldest() && l.Step(first-1).Command == command {
		first--
	}
	var lines []*linelog.Line
	for step := first; step <= at; step++ {
		lines = append(lines, log.In(step)...)
	}
	if lines == nil {
		return say.Line("%v has run no line of the program in the steps %d to %d", id, first, at), nil
	}
	return linetext.Lines(log, lines, l.Program().Files), nil
}

// showVariables prints the variables of a node after a step.
func showVariables(l *cluster.Lab, at int, id view.NodeID) (say.Sayer, error) {
	if err := linetext.CheckRecording(l.Program()); err != nil {
		return nil, say.Errorf("%s: %w", "show", err)
	}
	if l.Processes().Lines(id).After(at) == nil {
		return say.Line("%v is down, so it has no variables", id), nil
	}
	return linetext.Variables(l.Processes().Lines(id), at), nil
}

// printVariable runs the command "print" for a variable of a program.
func printVariable(l *cluster.Lab, at int, wanted *stoppoint.Variable) (say.Sayer, error) {
	if err := linetext.CheckName(l.Program(), wanted.Name); err != nil {
		return nil, say.Errorf("%s: %w", "print", err)
	}
	var t say.Table
	isFound := false
	for _, n := range l.Step(at).Nodes {
		if wanted.Node != 0 && wanted.Node != n.ID {
			continue
		}
		found, where := findVariable(l.Processes().Lines(n.ID), at, wanted.Name)
		for _, v := range found {
			t.Row(n.ID, v.Name, linetext.Value(v), where)
			isFound = true
		}
	}
	if !isFound {
		return nil, cmp.Or(CheckReadable("print", l, wanted.Name),
			say.Errorf(`print: %s has no value in this step; "watch %[1]s" stops where a line sets it`, wanted.String()))
	}
	return &t, nil
}

// CheckReadable returns the error of a command if a program that records its lines has shown only the type of a variable.
func CheckReadable(command string, l *cluster.Lab, name string) error {
	logs := say.Each(l.View().Nodes, func(n *view.Node) *linelog.Log { return l.Processes().Lines(n.ID) })
	if typeName := linelog.TypeOnly(logs, name); typeName != "" {
		return say.Errorf(`%s: raftviz records only the type of %s %s; "breakpoint FILE:LINE" stops at a line that uses it`, command, name, typeName)
	}
	return nil
}

// findVariable looks after a step, and else at the last line of that step that has the variable. where names that line.
func findVariable(log *linelog.Log, step int, name string) (found []linelog.Variable, where any) {
	if found := linelog.Named(name, log.Variables(step)); len(found) > 0 {
		return found, ""
	}
	for _, l := range slices.Backward(log.In(step)) {
		if found := linelog.Named(name, l.Variables()); len(found) > 0 {
			return found, say.New("before line %s", linetext.Place(l))
		}
	}
	return nil, ""
}
