package viewer

import (
	"raftviz/cluster"
	"raftviz/cluster/explain/stack"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready/codepane"
)

// This file has the panes that open in the place of others: the code, a call, a stack, and the exact Ready.

// ShowCode shows view 2 with the code in the place of the table, and with no line selected. The exact Ready keeps its focus.
func (v *Viewer) ShowCode() {
	v.UncoverCode()
	v.page, v.showsCode, v.cursors[frame.SourcePane] = frame.ReadyPage, true, frame.Item{}
	if !v.IsInExact() {
		v.focus[v.page] = frame.SourcePane
	}
}

// PreferCode lets view 2 give the room of the table of Readies to the code.
func (s *selection) PreferCode() { s.showsCode = true }

// PrefersCode reports whether view 2 gives that room to the code.
func (s *selection) PrefersCode() bool { return s.showsCode }

// ShowTable closes all that needs the code pane of view 2.
func (v *Viewer) ShowTable() {
	v.UncoverCode()
	v.showsCode = false
	v.cursors[frame.SourcePane], v.cursors[frame.StagesPane] = frame.Item{}, frame.Item{}
	v.focus[frame.ReadyPage], v.zoom = frame.NoPane, false
}

// SelectsCode reports whether a line of a lab's loop is selected, while the cluster stands still.
func (v *Viewer) SelectsCode() bool {
	isSelected := v.Pane() == frame.SourcePane && v.cursors[frame.SourcePane].Kind == frame.Code
	return isSelected && !v.IsCodeCovered() && v.HasOwnLoop() && !v.player.On()
}

// IsCodeCovered reports whether the code pane has an opened call or a stack in the place of the loop or the walk.
func (v *Viewer) IsCodeCovered() bool { return v.opensCall || v.shownStack() != nil }

// UncoverCode closes the opened call and the stack.
func (v *Viewer) UncoverCode() {
	v.opensCall = false
	v.stack = askedStack{}
}

// OpenCall shows the function that the selected or the marked line calls. That line stays chosen while the cursor moves.
func (s *selection) OpenCall() {
	s.opensCall, s.cursors[frame.StagesPane] = true, s.cursors[frame.SourcePane]
}

// CloseCall returns to the loop, and selects the call again.
func (s *selection) CloseCall() {
	s.opensCall = false
	s.cursors[frame.SourcePane], s.cursors[frame.StagesPane] = s.cursors[frame.StagesPane], frame.Item{}
}

// OpensCall reports whether a call is open.
func (s *selection) OpensCall() bool { return s.opensCall }

// askedStack is the last stack that the user has asked for, and its step.
type askedStack struct {
	tree *stack.Tree
	lab  *cluster.Lab
	at   int
	// zooms is set if the code pane fills the view while it has the stack and the focus.
	zooms bool
}

// ShowStack gives the code pane a stack of the shown step. If zooms is set, it fills the view while it has the focus.
func (v *Viewer) ShowStack(tree *stack.Tree, zooms bool) {
	v.stack = askedStack{tree, v.trace.lab, v.at, zooms}
	v.cursors[frame.SourcePane] = codepane.StackItem(tree, tree.Selected, v.at)
}

// shownStack returns the stack for the code pane, nil if the user has not asked for one at the shown step.
func (v *Viewer) shownStack() *stack.Tree {
	if v.stack.lab != v.trace.lab || v.stack.at != v.at {
		return nil
	}
	return v.stack.tree
}

// exactPane is the state of the exact Ready. Only CloseExact closes it.
type exactPane struct {
	isOpen bool
	// unfolded is frame.Exact.Unfolded.
	unfolded string
	// focusBefore gets the focus back when the pane closes.
	focusBefore frame.Pane
}

// OpenExact opens the exact Ready, and gives it the focus. path is the row to select, "" for none.
func (s *selection) OpenExact(path string) {
	if !s.IsInExact() {
		s.exact.focusBefore = s.focus[s.page]
	}
	s.exact.isOpen, s.exact.unfolded = true, ""
	s.focus[s.page], s.zoom = frame.FieldsPane, false
	if s.cursors[frame.FieldsPane] = (frame.Item{}); path != "" {
		s.cursors[frame.FieldsPane] = frame.Item{Kind: frame.ReadyField, Name: path}
	}
}

// ShowExact opens the exact Ready without the focus.
func (s *selection) ShowExact() { s.exact.isOpen = true }

// UnfoldExact unfolds a row of the exact Ready.
func (s *selection) UnfoldExact(path string) { s.exact.unfolded = path }

// CarryExact gives the exact Ready the focus in another view too, if it has it in this one.
func (s *selection) CarryExact(to frame.Page) {
	if s.IsInExact() {
		s.focus[to], s.exact.focusBefore = frame.FieldsPane, frame.NoPane
	}
}

// CloseExact closes the exact Ready, and gives the focus back.
func (s *selection) CloseExact() {
	if !s.exact.isOpen {
		return
	}
	hadFocus := s.IsInExact()
	for page, focus := range s.focus {
		if focus == frame.FieldsPane {
			s.focus[page] = frame.NoPane
		}
	}
	if hadFocus {
		s.focus[s.page], s.zoom = s.exact.focusBefore, false
	}
	s.exact.isOpen, s.exact.unfolded, s.cursors[frame.FieldsPane] = false, "", frame.Item{}
}

// HasExact reports whether the exact Ready is open.
func (s *selection) HasExact() bool { return s.exact.isOpen }

// IsInExact reports whether the exact Ready has the focus.
func (s *selection) IsInExact() bool { return s.exact.isOpen && s.focus[s.page] == frame.FieldsPane }
