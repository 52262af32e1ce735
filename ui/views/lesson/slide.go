package lesson

import (
	"math"
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// This file adds one click of a slide to a page.

// rowsOfSlide returns the height of a slide's text. It is fixed, unless the step has a question, or a click does not fit and
// cannot be split.
func rowsOfSlide(in lang.Language, l *frame.Lesson, width int) int {
	rows := slideRows * frame.FullWidth / min(max(width, frame.MinWidth), frame.FullWidth)
	if l.HasClass {
		rows++ // for the number of votes
	}
	if l.Step != nil && l.Step.Question != nil { // the picture keeps its place when the answer comes
		open := *l
		open.Ran, open.Away, open.Click = false, false, lastClick
		rows = max(rows, len(text(in, &open, width, false).rows))
	}
	return max(rows, len(text(in, l, width, false).rows))
}

// lastClick is beyond the clicks of any text.
const lastClick = math.MaxInt

func (p *page) slide() {
	if p.Away { // the text may no longer be true
		return
	}
	if p.width < unwrapped-2*margin {
		p.width = min(p.width, frame.FullWidth-2*margin)
	}
	c := shownClick(p.Language, p.Lesson)
	if p.Ran && !c.answers {
		p.repeatAnswer(p.Right)
	}
	p.click(c)
}

func (p *page) click(c click) {
	if c.answers {
		p.blocks(c.premise, paint.Dim)
		p.slideQuestion()
	}
	p.blocks(c.blocks, paint.Text)
	switch {
	case !c.asks:
	case p.Step.Task != nil:
		p.task()
	default:
		p.slideQuestion()
		p.voters()
		p.commands("▶ ")
	}
}

// repeatAnswer adds the question with its right option, unless that is -1.
func (p *page) repeatAnswer(right int) {
	if q := p.Step.Question; q != nil && right >= 0 {
		arrow := []paint.Piece{paint.In(paint.Good, " → ")}
		p.wrap("", slices.Concat(p.pieces(q.Text, paint.Dim), arrow, p.pieces(q.Options[right].Text, paint.Good))...)
	}
}

// slideQuestion adds the question. Its options stand side by side if one row has room for all, or if they are too many for
// a row each. The bars of a class are easier to compare below one another.
func (p *page) slideQuestion() {
	q, first := p.Step.Question, len(p.rows)
	if q == nil {
		return
	}
	listed := *p
	listed.rows = slices.Clone(p.rows)
	listed.question()
	p.wrap("? ", p.pieces(q.Text, paint.Strong)...)
	firstOption := len(p.rows)
	fits := p.flowOptions()
	rest := page{Language: p.Language, Lesson: &frame.Lesson{Step: p.Step, Presented: true}, width: p.width}
	rest.commands("▶ ") // also after they have run, so that the options keep their places
	isOneRow := len(p.rows) == firstOption+1 && !p.HasClass
	if isBetter := isOneRow || len(listed.rows)-first+len(rest.rows) > slideRows; !fits || !isBetter || p.OptionRows > 1 {
		*p = listed
	}
}

// flowOptions adds the options side by side, and reports whether each one fits in a row.
func (p *page) flowOptions() bool {
	const gap = "  "
	x := p.width
	for i, o := range p.Step.Question.Options {
		label, style := p.labelOption(i)
		pieces := append([]paint.Piece{paint.In(paint.Accent, label)}, p.pieces(o.Text, style)...)
		width := paint.Width(pieces)
		switch {
		case width > p.width:
			return false
		case x+width > p.width:
			p.line()
			x = 0
		default:
			pieces = slices.Insert(pieces, 0, paint.Plain(gap))
		}
		r := &p.rows[len(p.rows)-1]
		r.pieces = append(r.pieces, pieces...)
		if !p.Ran {
			r.buttons = append(r.buttons, button{x, width, answerItem(i)})
		}
		x += width + len(gap)
	}
	return true
}
