// Package loopedit has the changes that a user can make to a Ready loop in the code pane, and finds the calls that are
// to blame for a breach.
package loopedit

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// Rows returns all stages in the order of the code pane. Those that the loop lacks come last. They are sorted by name,
// so that a lesson does not give the usual order away.
func Rows(loop view.Loop) []view.Stage {
	missing := slices.DeleteFunc(view.Stages(), loop.Has)
	slices.SortFunc(missing, func(a, b view.Stage) int { return cmp.Compare(a.String(), b.String()) })
	return append(loop.Stages(), missing...)
}

// Switch returns the loop without a stage that it has, or with a missing stage at its end.
func Switch(loop view.Loop, s view.Stage) view.Loop {
	if loop.Has(s) {
		return view.LoopOf(without(loop, s))
	}
	return view.LoopOf(append(loop.Stages(), s))
}

// Place returns the loop with a stage at a position, which counts from 0. It uses the nearest position that exists.
func Place(loop view.Loop, s view.Stage, position int) view.Loop {
	others := without(loop, s)
	return view.LoopOf(slices.Insert(others, min(max(position, 0), len(others)), s))
}

func without(loop view.Loop, s view.Stage) []view.Stage {
	return slices.DeleteFunc(loop.Stages(), func(other view.Stage) bool { return other == s })
}

// Given returns the loop that the commands of a cluster have given to a node. isGoFile is set if the node runs a user's
// file instead. A view cannot tell these apart, and its loop also has the effects of broken rules.
func Given(commands []string, v *view.View, id view.NodeID) (loop view.Loop, isGoFile bool) {
	const headBytes = 64 // enough for "first COUNT loop"
	for _, line := range slices.Backward(commands) {
		head := line[:min(len(line), headBytes)]
		if !strings.Contains(head, "loop ") { // a frame has no time to parse each line, or to read long values
			continue
		}
		c, err := (&command.Parser{View: v}).Parse(line)
		if err != nil {
			continue
		}
		if c = c.Whole(); !c.Spec.Does(command.SetsLoop) {
			continue
		}
		if on := c.Args.Node("N|all"); on == 0 || on == id {
			loop, hasStages := c.Args["STAGE..."].(view.Loop)
			return loop, !hasStages
		}
	}
	return view.Loop{}, false
}
