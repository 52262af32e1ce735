package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// withCause adds the call into raft that has filled the Ready to its title, in the longest form that has room.
func (v *readyView) withCause(title []paint.Piece, room int) []paint.Piece {
	if v.rd != nil && v.rd.IsStart() {
		return title
	}
	hasCrashed := v.rd != nil && v.isUnfinished() && !v.node.Up
	if hasCrashed && v.formatShortCause().Text != "" { // it would seem to be the cause of the crash, which the right end tells
		title = v.formatName()
		if v.rd.Foreign { // the right end has no stages
			title = append(title, v.formatUnfinished(true))
		}
	}
	if withValues := v.addCauseWithValues(title, room); withValues != nil {
		return withValues
	}
	causes := v.Causes.At(max(v.ReadyAt(), v.Oldest))
	forms := causes.Line
	canBeSelected := v.rd != nil
	isLookedAt := v.Focus == frame.FieldsPane || !canBeSelected && v.Lesson == nil
	if v.isOverview() || !isLookedAt {
		forms = causes.BriefLine
	}
	for _, form := range forms(v.ReadyNode(), v.rd, frame.LookBack) {
		if text := " · " + v.Say(form); paint.Width(title)+grid.Width(text) <= room {
			return append(title, paint.Label(text))
		}
	}
	cause := v.formatShortCause()
	for _, shorter := range [...][]paint.Piece{v.shortenTitle(title), v.formatName()} {
		if cause.Text != "" && paint.Width(shorter)+grid.Width(cause.Text) <= room {
			return append(slices.Clip(shorter), cause)
		}
		if v.rd == nil { // the title says why there is none
			break
		}
	}
	return title
}

// formatName returns the title without its remarks.
func (v *readyView) formatName() []paint.Piece {
	const nameAndNode = 2
	return v.title(notate.Whole)[:nameAndNode:nameAndNode]
}

// formatShortCause returns the shortest form of the cause. Its text is "" if no call is known.
func (v *readyView) formatShortCause() paint.Piece {
	causes := v.Causes.At(max(v.ReadyAt(), v.Oldest))
	call, _ := causes.LastCall(v.ReadyNode(), v.rd, frame.LookBack)
	if m := call.Message; m != nil && m.From != v.ReadyNode() {
		arrow := " ← … "
		if call.IsOnly {
			arrow = " ← "
		}
		return paint.Label(arrow + v.F("%v from %v", m.Type, m.From))
	}
	if forms := causes.BriefLine(v.ReadyNode(), v.rd, frame.LookBack); len(forms) > 0 {
		return paint.Label(" · " + v.Say(forms[0]))
	}
	return paint.Piece{}
}

// readyKey names a Ready at a step. Each cached value declares its own key with these fields.
type readyKey struct {
	step *view.Step
	node view.NodeID
	rd   *view.Ready
}

// formatShortTitle returns the least that the title of a Ready says.
func (v *readyView) formatShortTitle() []paint.Piece {
	type key readyKey
	return memo.Get(v.Memo, key{v.Step(v.At), v.ReadyNode(), v.rd}, func() []paint.Piece { return append(v.formatName(), v.formatShortCause()) })
}

// causeMessage returns the message whose values the title has, nil for none. isOnly is set if no other call has added to the Ready.
func (v *readyView) causeMessage() (m *view.Message, isOnly bool) {
	if v.Level != ringlayout.WithNumbers || v.rd != nil && v.rd.IsStart() {
		return nil, false
	}
	type key readyKey
	type cause struct {
		message *view.Message
		isOnly  bool
	}
	found := memo.Get(v.Memo, key{v.Step(v.At), v.ReadyNode(), v.rd}, func() cause {
		call, _ := v.Causes.At(max(v.ReadyAt(), v.Oldest)).LastCall(v.ReadyNode(), v.rd, frame.LookBack)
		if call.Message == nil || call.Message.From == v.ReadyNode() || !v.isFirstReadyAfter(call.Step) {
			return cause{}
		}
		return cause{call.Message, call.IsOnly}
	})
	return found.message, found.isOnly
}

// isFirstReadyAfter reports whether the node has taken no other Ready between a step and the shown one. Otherwise the values
// of that step's message belong to the earlier Ready.
func (v *readyView) isFirstReadyAfter(step int) bool {
	for at := max(step+1, v.Oldest); at <= v.At; at++ {
		if s := v.Step(at); s.Kind == view.KindTake && s.Node == v.ReadyNode() {
			return v.rd != nil && len(v.Ready) > 0 && v.Ready[0].Step == at
		}
	}
	return true
}

// addCauseWithValues is withCause for a message and its values. An arrow replaces the word "cause" before a value goes, and
// so does the remark of the title. It returns nil if the cause is no message, or has no room.
func (v *readyView) addCauseWithValues(title []paint.Piece, room int) []paint.Piece {
	m, isOnly := v.causeMessage()
	if m == nil {
		return nil
	}
	name := v.F("%v from %v", m.Type, m.From)
	long, short := " · "+v.F("cause: %s", name), " ← "+name
	if !isOnly {
		long, short = " · "+v.F("last cause: %s", name), " ← … "+name
	}
	brief, style := v.shortenTitle(title), paint.Text
	if m.Reject {
		style = paint.Bad
	}
	for _, values := range append(v.listValues(m), "") {
		switch {
		case values == "":
		case v.notation.Sign(m) != "":
			values = " " + values
		default:
			values = v.T(": ") + values
		}
		for _, form := range [...]struct {
			title []paint.Piece
			cause string
		}{{title, long}, {title, short}, {brief, long}, {brief, short}} {
			if paint.Width(form.title)+grid.Width(form.cause)+grid.Width(values) <= room {
				return append(slices.Clip(form.title), paint.Label(form.cause), paint.In(style, values))
			}
		}
	}
	return nil
}

// listValues returns the values of a message, the longest form first. That one has the term, if the others lack it.
func (v *readyView) listValues(m *view.Message) []string {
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

// shortenTitle leaves out the keys behind a Ready that waits. The title of any other Ready stays.
func (v *readyView) shortenTitle(title []paint.Piece) []paint.Piece {
	const nameAndNode = 2
	if v.rd == nil && v.node.ReadyWaiting && v.node.StalledTicks == 0 && !v.panicsAtReady() {
		return append(slices.Clone(title[:nameAndNode]), paint.Label(v.T(" waits")))
	}
	return title
}

// shortenProgress returns the right end of the title at the two levels, on a screen without the row of the stages. A Ready
// that a crash has cut short has all its stages there. Beside a cause with values, only the next stage has room.
func (v *readyView) shortenProgress(usual []paint.Piece, width int) []paint.Piece {
	hasOwnLoop := v.rd != nil && !v.rd.Foreign && !v.inLanes()
	if v.Level == ringlayout.NoRing || v.ShowsStages || !hasOwnLoop {
		return usual
	}
	if v.stoppedAt() != view.NoStage {
		return v.listStages(usual, paint.TitleRoom(width, usual)+paint.Width(usual)-paint.Width(v.formatShortTitle()))
	}
	if m, _ := v.causeMessage(); m != nil && v.InProgress() && v.current() != view.NoStage {
		return []paint.Piece{paint.In(paint.Accent, looks[next].glyph+" "+v.current().String())}
	}
	return usual
}

// listStages returns the stages with their states, or the fallback if they are wider than width. Stages in the same state share
// their sign if that helps, and then those after the crash are left out.
func (v *readyView) listStages(fallback []paint.Piece, width int) []paint.Piece {
	all := v.plan()
	for form, stages := range [...][]view.Stage{all, all, all[:slices.Index(all, v.stoppedAt())+1]} {
		var pieces []paint.Piece
		sharesSigns := form > 0
		for i, s := range stages {
			l := looks[v.stateAt(i)]
			if !sharesSigns || i == 0 || v.stateAt(i-1) != v.stateAt(i) {
				pieces = append(pieces, paint.In(l.mark, l.glyph+" "))
			}
			pieces = append(pieces, paint.In(l.name, s.String()), paint.Plain(" "))
		}
		if pieces = pieces[:max(len(pieces)-1, 0)]; len(pieces) > 0 && paint.Width(pieces) <= width {
			return pieces
		}
	}
	if first := []paint.Piece{paint.In(paint.Bad, looks[lost].glyph+" "+v.stoppedAt().String())}; paint.Width(first) <= width {
		return first
	}
	return fallback
}
