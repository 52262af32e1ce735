package events

import (
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/filter"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// drawFound lists the events that the filter matches, up to the current step.
func drawFound(f *frame.Frame, c grid.Canvas) {
	n := f.Found.UpTo(f.At)
	list := frame.List{
		Pane: frame.EventsPane, Len: n, Chosen: selectedFound(f, n), Tail: true,
		Item: func(i int) frame.Item { return foundItem(f, i) },
	}
	matching := []paint.Piece{
		paint.In(paint.AccentStrong, " / "), paint.In(paint.Accent, f.Found.Filter.Text), paint.Label(" · " + f.Plural(n, "1 match", "%d matches")),
	}
	body := paint.Heading(c, append(title(f.Language), matching...), searchState(f, n))
	if n == 0 {
		drawNothingFound(f, body)
		return
	}
	t := newTable(f, c.W())
	body = drawHead(f, t, body)
	top := f.Top(&list, body.H())
	list.Draw = func(c grid.Canvas, i int) {
		ref := f.Found.Events[i]
		r := row{step: f.Step(ref.Step), number: ref.Number}
		r.draw(f, t, c, f.Step(f.Found.Events[max(i-1, 0)].Step), i == top)
	}
	f.List(body, list)
}

// selectedFound returns the index of the selected event among the first n that were found. If it is
// not among them, selectedFound returns the last one if the pane has the focus, and else -1.
func selectedFound(f *frame.Frame, n int) int {
	if t := f.Cursors[frame.EventsPane]; t.Kind == frame.Event {
		if i := f.Found.Index(t.Step, int(t.Number)); i < n && i >= 0 {
			return i
		}
	}
	if f.Focus != frame.EventsPane {
		return -1
	}
	return n - 1
}

func foundItem(f *frame.Frame, i int) frame.Item {
	ref := f.Found.Events[i]
	return frame.Item{Kind: frame.Event, Step: ref.Step, Number: uint64(ref.Number)}
}

// searchState returns the progress of the search. After the search it returns the number of later
// matches, or the keys that go to a match.
func searchState(f *frame.Frame, n int) paint.Piece {
	if searching(f) {
		return paint.In(paint.Warn, f.F("searching… %d %%", f.Found.Done(f.Newest+1)))
	}
	if later := len(f.Found.Events) - n; later > 0 {
		return paint.Label(f.F("%d after this step (%s)", later, f.Key(keyaction.NextMatch.Name(), "n")))
	}
	return paint.Label(f.F("%s and %s go to a match", f.Key(keyaction.NextMatch.Name(), "n"), f.Key(keyaction.MatchBefore.Name(), "N")))
}

// searching reports whether the filter still has steps to read.
func searching(f *frame.Frame) bool { return f.Found.To-f.Found.From <= f.Newest-f.Oldest }

// drawNothingFound says that no event up to the current step matches, and which keys help.
func drawNothingFound(f *frame.Frame, c grid.Canvas) {
	if searching(f) {
		return
	}
	text := f.F("no event up to this step matches; %s changes the filter, %s clears it", f.Key(keyaction.Filter.Name(), "/"), f.Key(keyaction.Leave.Name(), "esc"))
	if len(f.Found.Events) > 0 {
		text = f.F("no event up to this step matches; %s goes to the first match", f.Key(keyaction.NextMatch.Name(), "n"))
	}
	c.Within(3, 0, c.W()-4, paint.Faint, text)
	if c.H() > 2 {
		c.Text(3, 2, paint.Faint, grid.ClipWords(f.Say(filter.Help), c.W()-4))
	}
}

// highlight returns a text in which the words of a filter stand out. The words are in lower case,
// and match upper case too. A text whose length changes in lower case is not highlighted.
func highlight(text string, style grid.Style, words []string) (ps []paint.Piece) {
	lower := strings.ToLower(text)
	for len(lower) == len(text) {
		from, to := len(text), len(text)
		for _, w := range words {
			if i := strings.Index(lower, w); i >= 0 && i < from {
				from, to = i, i+len(w)
			}
		}
		if from == to {
			break
		}
		if from > 0 {
			ps = append(ps, paint.In(style, text[:from]))
		}
		ps = append(ps, paint.In(paint.AccentStrong, text[from:to]))
		text, lower = text[to:], lower[to:]
	}
	if text == "" {
		return ps
	}
	return append(ps, paint.In(style, text))
}
