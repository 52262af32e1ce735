// Package loopedit has the changes that a user can make to a Ready loop in the code pane.
package loopedit

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// Editor keeps the rows of the code pane still while the user changes the loop.
type Editor struct {
	// Rows has all stages in the order of the last change, also those that are off. If it is nil, these come last.
	Rows Rows
	// Top is the row of the screen in which the first call stays if all calls fit then. It is 0 for none.
	Top int
	// Held is set while the mouse holds a call. The first call then stays in the row Top, also if not all calls fit.
	Held bool
	// Target is the call to whose row the mouse has dragged the selected one, NoStage for none.
	Target view.Stage
}

// Rows has all stages in the order of the code pane, also those that are off.
type Rows []view.Stage

// Of returns the rows for a loop. The stages that are off keep their rows. Without earlier rows they come last, sorted by name,
// so that a lesson does not give the usual order away.
func (r Rows) Of(loop view.Loop) Rows {
	on := loop.Stages()
	if r == nil {
		off := slices.DeleteFunc(view.Stages(), loop.Has)
		slices.SortFunc(off, func(a, b view.Stage) int { return cmp.Compare(sortKey(a), sortKey(b)) })
		return append(on, off...)
	}
	rows := slices.Clone(r)
	for i, s := range rows {
		if loop.Has(s) {
			rows[i], on = on[0], on[1:]
		}
	}
	return rows
}

// sortKey returns the name of a stage. The two saves would be in the right order by their names, so save-wal goes first.
func sortKey(s view.Stage) string {
	if s == view.SaveWAL {
		return "save"
	}
	return s.String()
}

// Move returns the rows after a stage has moved to the row of another one.
func (r Rows) Move(s, to view.Stage) Rows {
	from := slices.Index(r, s)
	return slices.Insert(slices.Delete(slices.Clone(r), from, from+1), slices.Index(r, to), s)
}

// Loop returns the loop of the stages that are on.
func (r Rows) Loop(isOn func(view.Stage) bool) view.Loop {
	return view.LoopOf(slices.DeleteFunc(slices.Clone(r), func(s view.Stage) bool { return !isOn(s) }))
}

// Switch returns a loop with a stage switched off or on, in its row.
func (r Rows) Switch(loop view.Loop, s view.Stage) view.Loop {
	return r.Loop(func(other view.Stage) bool { return loop.Has(other) != (other == s) })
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
