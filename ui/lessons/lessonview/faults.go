package lessonview

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// roomAbove is the number of rows that a text above a view has on the smallest screen, without its
// heading.
const roomAbove = 10

// Faults returns an error for each step whose text does not fit on the smallest screen without
// scrolling, and for each term that the glossary does not have.
func Faults(l *walkthrough.Lesson) []error {
	all := slices.Clone(l.Warnings)
	terms := l.FirstTerms()
	for i := range l.Steps {
		s := &l.Steps[i]
		fault := func(err error) { all = append(all, &script.Error{Name: l.File, Line: s.Line, Err: err}) }
		shown := &frame.Lesson{Step: s, Chosen: -1, Right: -1} // without explanations of terms
		shown.Task.Buttons = []frame.Hint{{}}                  // they take one row
		shown.HasRoomForQuestion = lessonstate.IsOfCourse(l)
		if rows := rowsAbove(l, shown); rows > roomAbove {
			fault(say.Errorf("the step has %d rows on a screen of %dx%d; %d fit", rows, frame.FullWidth, frame.FullHeight, roomAbove))
		}
		shown.Ran = true
		rows := rowsAbove(l, shown)
		switch {
		case s.Question == nil:
		case s.Question.Several: // its height does not depend on the marks
			shown.Right = 1
			rows = max(rows, rowsAbove(l, shown))
		default: // the text is longest after a wrong answer
			for chosen := range s.Question.Options {
				shown.Chosen, shown.Right = chosen, (chosen+1)%len(s.Question.Options)
				rows = max(rows, rowsAbove(l, shown))
			}
		}
		if rows > roomAbove {
			fault(say.Errorf("the step has %d rows when its commands have run, on a screen of %dx%d; %d fit", rows, frame.FullWidth, frame.FullHeight, roomAbove))
		}
		for _, name := range slices.Concat(terms[i].Before, terms[i].After) {
			if _, ok := glossary.Of(name); !ok {
				fault(say.Errorf("the glossary has no %q; a word in *asterisks* must be a term of the glossary", name))
			}
		}
	}
	return all
}

// rowsAbove returns the number of rows that a step needs above a view on the smallest screen.
func rowsAbove(l *walkthrough.Lesson, shown *frame.Lesson) int {
	return len(text(lang.Of(l.Language), shown, frame.FullWidth, false).rows)
}
