package lessonview

import (
	"slices"
	"sync/atomic"

	"raftviz/cluster/script"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file chooses the height of a text above a view. It depends only on the page, so an answer, a move or a hint moves nothing.

// usualRows is enough for most pages of a reader. The others get roomAbove.
const usualRows = 8

// Rows returns the least number of rows for the step above a view on a screen of that width, with its heading. The reader
// may have to scroll after a wrong answer or a hint.
func Rows(in lang.Language, l *frame.Lesson, width int) int {
	return 1 + findHeights(in, l, width).least
}

// MostRows is Rows with room for each wrong answer and each hint.
func MostRows(in lang.Language, l *frame.Lesson, width int) int {
	return 1 + findHeights(in, l, width).most
}

// RoomyRows is MostRows for a picture that can spare rows. It rounds the height up, so that most pages have the same one.
func RoomyRows(in lang.Language, l *frame.Lesson, width int, isHigh bool) int {
	most, choices := findHeights(in, l, width).most, []int{usualRows, roomAbove}
	switch {
	case l.HidesText:
		choices = nil
	case l.Presented && !isHigh:
		choices = []int{rowsOfSlide(l.HasClass, width), usualRows, roomAbove}
	case isHigh && !l.Presented:
		choices = []int{roomAbove}
	}
	if i := slices.IndexFunc(choices, func(rows int) bool { return rows >= most }); i >= 0 {
		return 1 + choices[i]
	}
	return 1 + most
}

// rowsOfSlide returns the usual height of a slide's text. A class needs a row for the number of its votes.
func rowsOfSlide(hasClass bool, width int) int {
	rows := slideRows * frame.FullWidth / min(max(width, frame.MinWidth), frame.FullWidth)
	if hasClass {
		rows++
	}
	return rows
}

// heights has the rows of a page's text: least for its longest usual state, and most also for wrong answers and hints.
type heights struct{ least, most int }

// pageKey has all that the heights of a page depend on.
type pageKey struct {
	language                                lang.Language
	step                                    *walkthrough.Step
	width, optionRows, terms                int
	presented, hidesText, hasClass, follows bool
	hasRoomForQuestion, showsVotes          bool
}

type measuredPage struct {
	key pageKey
	heights
}

// lastPages keeps the results of measure, because each frame needs them.
var lastPages [61]atomic.Pointer[measuredPage]

func findHeights(in lang.Language, l *frame.Lesson, width int) heights {
	if l.Step == nil {
		rows := len(text(in, l, width, false).rows)
		if l.Presented {
			rows = max(rows, rowsOfSlide(l.HasClass, width))
		}
		return heights{rows, rows}
	}
	key := pageKey{
		language: in, step: l.Step, width: width, optionRows: l.OptionRows, terms: len(l.Terms.Before) + len(l.Terms.After),
		presented: l.Presented, hidesText: l.HidesText, hasClass: l.HasClass, follows: l.Follows,
		hasRoomForQuestion: l.HasRoomForQuestion, showsVotes: l.ShowsVotes && !l.Ran,
	}
	slot := &lastPages[(l.Step.Line+width)%len(lastPages)]
	last := slot.Load()
	if last == nil || last.key != key {
		last = &measuredPage{key, measure(key, l.Terms)}
		slot.Store(last)
	}
	return last.heights
}

// measure tries the states of a page.
func measure(key pageKey, terms walkthrough.Terms) heights {
	open := openPage(key, terms)
	longest := func(states []frame.Lesson) (rows int) {
		for _, l := range states {
			for click := range Clicks(key.language, &l) {
				l.Click = click
				rows = max(rows, len(text(key.language, &l, key.width, false).rows))
			}
		}
		return rows
	}
	least := longest(append(listResults(open), open))
	if key.presented && !key.hidesText {
		least = max(least, rowsOfSlide(key.hasClass, key.width))
	}
	return heights{least, max(least, longest(listDetours(open)))}
}

// openPage returns a page before its commands have run.
func openPage(key pageKey, terms walkthrough.Terms) frame.Lesson {
	l := frame.Lesson{
		Step: key.step, Terms: terms, Chosen: -1, Right: -1, OptionRows: key.optionRows, Presented: key.presented, HidesText: key.hidesText,
		HasClass: key.hasClass, Follows: key.follows, HasRoomForQuestion: key.hasRoomForQuestion, ShowsVotes: key.showsVotes,
	}
	l.Task.Buttons = []frame.Hint{{}} // they take one row
	if q := key.step.Question; q != nil && key.hasClass {
		l.Votes = make([]int, len(q.Options))
	}
	if key.hasClass {
		l.Task.Students = 1
	}
	return l
}

// listResults returns the states of a page after its commands have run: one for each answer that can be right.
func listResults(open frame.Lesson) (states []frame.Lesson) {
	ran, q := open, open.Step.Question
	ran.Ran, ran.Solves = true, open.Step.Task != nil
	if slices.ContainsFunc(open.Step.Lines, onlyPrints) && !open.Presented {
		ran.Outputs = []string{"-\n-"} // a longer output scrolls
	}
	switch {
	case q == nil:
		return []frame.Lesson{ran}
	case q.Several: // the height does not depend on the marks
		ran.Right = 1
		return []frame.Lesson{ran}
	}
	for option := range q.Options {
		ran.Right = option
		states = append(states, ran)
	}
	return states
}

func onlyPrints(l script.Line) bool {
	spec := l.Command.Spec
	return spec != nil && spec.Look != nil && spec.Run == nil && !spec.Checks
}

// listDetours returns the states of a page after each wrong answer, and with each hint.
func listDetours(open frame.Lesson) (states []frame.Lesson) {
	if q := open.Step.Question; q != nil && !q.Several {
		for _, wrong := range listResults(open) {
			wrong.Chosen = (wrong.Right + 1) % len(q.Options)
			states = append(states, wrong)
		}
	}
	if task := open.Step.Task; task != nil {
		for i := range task.Hints {
			open.Task.Moves, open.Task.Hints = 1, i+1
			states = append(states, open)
		}
	}
	return states
}
