package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// cause returns the call into raft that has filled the Ready, in the longest form that has room. It returns nil for none.
func (v titleMaker) cause(room int) []paint.Piece {
	if v.Value != nil && v.Value.IsStart() {
		return paint.CellOf(paint.Dim, grid.FirstClause(v.T("a start has stages, but no fields"), room))
	}
	if m, isOnly := v.causeMessage(); m != nil {
		return v.causeWithValues(m, isOnly, room)
	}
	causes := v.Causes.At(max(v.ReadyAt(), v.Oldest))
	canBeSelected := v.Value != nil
	isLookedAt := v.Focus == frame.FieldsPane || !canBeSelected && v.Lesson == nil
	for _, text := range v.causeForms(causes, v.IsOverview() || !isLookedAt) {
		if grid.Width(text) <= room {
			return paint.CellOf(paint.Dim, text)
		}
	}
	if call := readycause.SayLastCall(causes, v.ReadyNode(), v.Value, frame.LookBack); call != nil && room >= minCauseWidth {
		return paint.CellOf(paint.Dim, grid.ClipWords("← "+v.Say(call), room))
	}
	return nil
}

// causeForms names the last call that has filled the Ready, from the longest form on. A brief one has no numbers of steps.
func (v titleMaker) causeForms(causes readycause.Finder, isBrief bool) []string {
	type key struct {
		readyKey
		isBrief bool
	}
	return memo.Get(v.Memo, key{readyKey{v.Step(v.At), v.ReadyNode(), v.Value}, isBrief}, func() []string {
		forms := causes.Line
		if isBrief {
			forms = causes.BriefLine
		}
		return say.Each(forms(v.ReadyNode(), v.Value, frame.LookBack), func(form say.Sayer) string { return v.Say(form) })
	})
}

// minCauseWidth has room for the name of a message.
const minCauseWidth = len("< MsgAppResp.")

// readyKey names a Ready at a step. Each cached value declares its own key with these fields.
type readyKey struct {
	step *view.Step
	node view.NodeID
	rd   *view.Ready
}

// causeWithValues is cause for a message and its values. An arrow replaces the word "cause" before a value goes.
func (v titleMaker) causeWithValues(m *view.Message, isOnly bool, room int) []paint.Piece {
	name, details := v.F("%v from %v", m.Type, m.From), v.listValues(m)
	if v.HasPlainNames() { // its words have the values
		name, details = v.F("%v from %v", v.Notation.NamedLabels(m)[0], m.From), nil
	}
	forms := [...]string{v.F("cause: %s", name), "← " + name}
	if !isOnly {
		forms = [...]string{v.F("last cause: %s", name), "← … " + name}
	}
	separator, style := v.T(": "), paint.Text
	if v.Notation.Sign(m) != "" {
		separator = " "
	}
	if m.Reject {
		style = paint.Bad
	}
	for _, values := range details {
		for _, form := range forms {
			if grid.Width(form+separator+values) <= room {
				return []paint.Piece{paint.Label(form), paint.In(style, separator+values)}
			}
		}
	}
	if room < minCauseWidth {
		return nil
	}
	return paint.CellOf(paint.Dim, grid.ClipWords(grid.Fit(room, forms[:]...), room))
}

// causeMessage returns the message whose values the title has, nil for none. isOnly is set if no other call has added to the Ready.
func (v titleMaker) causeMessage() (m *view.Message, isOnly bool) {
	if v.Level != ringlayout.WithNumbers && !v.HasPlainNames() {
		return nil, false
	}
	type key readyKey
	type cause struct {
		message *view.Message
		isOnly  bool
	}
	found := memo.Get(v.Memo, key{v.Step(v.At), v.ReadyNode(), v.Value}, func() cause {
		call, _ := v.Causes.At(max(v.ReadyAt(), v.Oldest)).LastCall(v.ReadyNode(), v.Value, frame.LookBack)
		if call.Message == nil || call.Message.From == v.ReadyNode() || !v.isFirstReadyAfter(call.Step) {
			return cause{}
		}
		return cause{call.Message, call.IsOnly}
	})
	return found.message, found.isOnly
}

// isFirstReadyAfter reports whether the node has taken no other Ready between a step and the shown one. Otherwise the values
// of that step's message belong to the earlier Ready.
func (v titleMaker) isFirstReadyAfter(step int) bool {
	for at := max(step+1, v.Oldest); at <= v.At; at++ {
		if s := v.Step(at); s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			return v.Value != nil && len(v.Ready) > 0 && v.Ready[0].Step == at
		}
	}
	return true
}

// listValues returns the values of a message, the longest form first. That one has the term, if the others lack it.
func (v titleMaker) listValues(m *view.Message) []string {
	values := notate.Values(v.Frame, m)
	term := v.F("term %d", m.Term)
	switch {
	case m.Term == 0, len(values) > 0 && strings.Contains(values[0], term):
		return values
	case len(values) == 0:
		return []string{term}
	}
	return slices.Insert(values, 0, values[0]+v.T(", ")+term)
}
