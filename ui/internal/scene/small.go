package scene

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// smallHeader draws the first row of a small screen: who leads, the term and the step. At the right it
// has what is wrong, if anything is, and whether the schedule plays.
func smallHeader(f *frame.Frame, c grid.Canvas, hasBoxes bool) {
	forms, _ := facts(f, hasBoxes)
	facts := forms[0]
	if f.Past() && !f.Recorded() {
		facts = [][]paint.Piece{facts[1], facts[2], facts[0][:3], facts[3]} // in the order of the present, without the newest step
	}
	play := playingWithoutQuorum(playing(f), 0)
	choices := safety(f)
	wrong := choices[len(choices)-1]
	if wrong[0].Style != paint.Bad {
		wrong = nil
	}
	if style, texts := trouble(f); wrong == nil && texts != nil {
		wrong = []paint.Piece{paint.In(style, texts[len(texts)-1])}
	}
	right := slices.Concat(wrong, []paint.Piece{paint.Plain(" ")}, play)
	end := paint.WriteRight(c, c.W()-1, 0, right...)
	facts = slices.DeleteFunc(facts, func(fact []paint.Piece) bool { return fact == nil })
	if f.WayBack != "" {
		facts = slices.Insert(facts, 0, []paint.Piece{paint.Label(f.WayBack)})
	}
	for i := range facts[1:] {
		facts[i+1] = slices.Concat([]paint.Piece{paint.Plain("  ")}, facts[i+1])
	}
	paint.Write(c, 1, 0, end-1, paint.Fitting(end-2, facts...)...)
}

// tooSmall draws the text for a screen that is too small for everything else.
func tooSmall(f *frame.Frame, c grid.Canvas) {
	text := f.F("raftviz needs a window of at least %d×%d characters.", frame.MinWidth, frame.MinHeight)
	lines := grid.Wrap(text, c.W())
	for i, line := range lines {
		c.Text((c.W()-grid.Width(line))/2, max((c.H()-len(lines))/2, 0)+i, paint.Text, line)
	}
}
