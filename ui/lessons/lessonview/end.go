package lessonview

import (
	"fmt"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file has the last page of a lesson.

// end adds the text after the last step.
func (p *page) end() {
	p.line(paint.In(paint.Strong, p.Title))
	for result := range strings.Lines(p.Result) {
		p.wrap("", paint.Plain(strings.TrimSpace(result)))
	}
	if p.Solved != "" {
		p.line(paint.Plain(p.Solved))
	}
	p.tallies()
	p.offerRetry()
	for _, row := range p.Recommended {
		p.wrap("", paint.Plain(row))
	}
	p.gap()
	switch {
	case p.Next != "":
		p.wrap("", paint.Label(p.T("next lesson")+" "), paint.In(paint.Strong, p.Next))
	case p.EndedGroup != "":
		p.wrap("", paint.Plain(p.F("This was the last lesson of the group “%s”.", p.EndedGroup)))
	default:
		p.wrap("", paint.Plain(p.T("This was the last lesson.")))
	}
}

// tallies adds the share of right answers for each question on which the class has voted.
func (p *page) tallies() {
	if p.Tallies == nil {
		return
	}
	p.line(paint.Label(p.T("right answers of the class")))
	cells := say.Each(p.Tallies, func(t frame.Tally) row {
		style := paint.Text
		if isMinority := 2*t.Right < t.Answered; isMinority {
			style = paint.Warn
		}
		share := fmt.Sprintf(" %3d%%", 100*t.Right/t.Answered)
		return row{pieces: []paint.Piece{paint.Label(p.F("step %2d", t.Step)), paint.In(style, share), paint.Label(" " + p.F("(%d of %d)", t.Right, t.Answered))}}
	})
	if !p.addColumns(cells) {
		p.addRows(cells)
	}
}

// offerRetry adds the key that asks the missed questions again. A click on the row presses it.
func (p *page) offerRetry() {
	if p.Missed == 0 {
		return
	}
	first := len(p.rows)
	does := p.Plural(p.Missed, "asks the missed question again", "asks the %d missed questions again")
	p.wrap("", paint.In(paint.Key, p.RetryKey), paint.Plain(" "+does))
	p.enlarge(first)
	for r := first; r < len(p.rows); r++ {
		p.rows[r].item = frame.Item{Kind: frame.Press, Name: keyaction.LessonAgain.Name()}
	}
}
