package walkpane

import (
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/screen/keyaction"
)

// Caption returns the sentences about the line of a walk: how the node has come there, what was left out on the way, and what passes
// through a channel. Each can be "".
func Caption(f *frame.Frame) []string {
	sender, send := f.Walk.Transfer(f.Lines(f.Walk.Node).Send)
	all := []string{tellStep(f), tellArrival(f), tellLeftOut(f), tellSend(f, sender, send)}
	if send != nil && send.Receiver == f.Walk.Line() {
		all[1] = "" // the send tells why the goroutine goes on
	}
	return all
}

// tellStep names the event of a step at its first line. The code shows that of a statement or of a Ready.
func tellStep(f *frame.Frame) string {
	s := f.Step(f.At)
	isFirstLine := f.Walk.First(f.At) == f.Walk.Index
	switch {
	case !isFirstLine:
		return ""
	case s.Kind == view.KindStart:
		return f.F("The process of %v starts.", f.Walk.Node)
	case s.Kind == view.KindStage || len(s.Events) == 0:
		return ""
	}
	return f.F("Step %d: %s.", f.At, s.Events[0])
}

func tellArrival(f *frame.Frame) string {
	w, now := f.Walk, f.Walk.Line()
	name := linewalk.ShortName(now.Function)
	stack := w.Stack()
	if now.IsEntry && len(stack) > 1 {
		return f.F("%s calls %s.", linewalk.ShortName(stack[len(stack)-2].Function), name)
	}
	if w.Index == 0 {
		return ""
	}
	switch before := w.Lines[w.Index-1]; {
	case now.IsEntry && w.First(f.At) == w.Index:
		return ""
	case now.IsEntry && now.Goroutine != before.Goroutine:
		return f.F("%s begins, in another goroutine.", name)
	case now.IsEntry:
		return f.F("%s begins.", name)
	case now.Goroutine != before.Goroutine:
		return f.F("The goroutine in %s goes on.", name)
	case now.Depth < before.Depth:
		return f.F("%s has returned.", linewalk.ShortName(before.Function))
	}
	return ""
}

func tellLeftOut(f *frame.Frame) string {
	if count := f.Walk.Line().LeftOut; count > 0 {
		return f.Plural(count, "1 line before this one was not recorded, because it had run too often in this step.",
			"%d lines before this one were not recorded, because they had run too often in this step.")
	}
	return ""
}

func tellSend(f *frame.Frame, sender *linelog.Line, send *linelog.Send) string {
	if send == nil {
		return ""
	}
	const maxWidth = 40 // the variables have the rest
	sent, key := send.Channel, f.Key(keyaction.FollowSend.Name(), "Y")
	if send.Value != "" {
		sent += ": " + grid.Clip(send.Value, maxWidth)
	}
	switch now := f.Walk.Line(); {
	case send.Receiver == now:
		return f.F("%s has arrived from %s. %s goes back there.", sent, linewalk.ShortName(sender.Function), key)
	case send.Receiver == nil:
		return f.F("%s → no receiver so far.", sent)
	case sender != now:
		return f.F("Line %d has sent %s → %s. %s follows it.", sender.Line, sent, linewalk.ShortName(send.Receiver.Function), key)
	}
	return f.F("%s → %s. %s follows it.", sent, linewalk.ShortName(send.Receiver.Function), key)
}
