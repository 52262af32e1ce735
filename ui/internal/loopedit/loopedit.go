// Package loopedit has the changes that a user can make to a Ready loop in the code pane.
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

// Switches remembers the places of the stages that a user has switched off. The zero value remembers none.
type Switches struct {
	// order has the stages of the last loop that lost one, and between them all that are off.
	order []view.Stage
}

// Switch returns the loop without a stage that it has, or with a missing stage. That stage returns to the place where it was
// switched off, or else comes last.
func (sw *Switches) Switch(loop view.Loop, s view.Stage) view.Loop {
	order := sw.around(loop)
	if loop.Has(s) {
		sw.order = order
		return view.LoopOf(without(loop, s))
	}
	if !slices.Contains(order, s) {
		order = append(order, s)
	}
	staysOff := func(other view.Stage) bool { return other != s && !loop.Has(other) }
	return view.LoopOf(slices.DeleteFunc(order, staysOff))
}

// around returns the stages of a loop, and each remembered one that it lacks after the stage that came before it.
func (sw *Switches) around(loop view.Loop) []view.Stage {
	order, after := loop.Stages(), 0
	for _, s := range sw.order {
		if !loop.Has(s) {
			order = slices.Insert(order, after, s)
		}
		after = slices.Index(order, s) + 1
	}
	return order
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
