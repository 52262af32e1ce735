package lesson

import (
	"fmt"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/screen/keyaction"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// This file adds a question to a page, with its votes and its answer.

// question adds the step's question. Its options can be clicked until the commands have run.
func (p *page) question() {
	q := p.Step.Question
	if q == nil {
		return
	}
	first := len(p.rows)
	p.wrap("? ", p.pieces(q.Text, paint.Strong)...)
	for i, o := range q.Options {
		from := len(p.rows)
		label, style := p.labelOption(i)
		p.wrap(label, p.pieces(o.Text, style)...)
		for r := from; r < len(p.rows) && !p.Ran; r++ {
			p.rows[r].item = answerItem(i)
		}
		p.enlarge(from)
	}
	if !p.Ran {
		p.asked = [2]int{first, len(p.rows)}
	}
}

func answerItem(option int) frame.Item {
	return frame.Item{Kind: frame.Press, Name: keyaction.Answer(option + 1).Name()}
}

// labelOption returns what stands before an option, and the style of its text.
func (p *page) labelOption(option int) (label string, style grid.Style) {
	sign := "  "
	switch isJudged := p.Ran && p.Presented; {
	case p.Ran && option == p.Right:
		sign, style = "✓ ", paint.Good
	case isJudged && option == p.Chosen:
		sign, style = "✗ ", paint.Warn
	case isJudged:
		style = paint.Dim
	case option == p.Chosen:
		sign, style = "▸ ", paint.AccentStrong
	}
	return fmt.Sprint(sign, option+1, " ", p.barOfOption(option)), style
}

// barOfOption returns the bar and the count that stand before an option, "" if the votes are secret or have rows of their own.
func (p *page) barOfOption(option int) string {
	isWanted := p.ShowsVotes && !p.Ran || p.Ran && (p.HidesText || p.Presented && p.countVotes() > 0)
	if p.Votes == nil || !isWanted {
		return ""
	}
	room := p.width / 6
	return fmt.Sprintf("%-*s %2s  ", room, p.bar(p.Votes[option], room), p.formatVotes(option))
}

// formatVotes returns the number of votes for an option. After a second round it has both numbers: "3→8".
func (p *page) formatVotes(option int) string {
	if p.EarlierVotes != nil {
		return fmt.Sprintf("%d→%d", p.EarlierVotes[option], p.Votes[option])
	}
	return fmt.Sprint(p.Votes[option])
}

// bar returns the bar for so many votes. All votes together fill room columns.
func (p *page) bar(votes, room int) string {
	all := max(p.countVotes(), 1)
	return strings.Repeat("█", (votes*room+all-1)/all)
}

func (p *page) countVotes() (sum int) {
	for _, n := range p.Votes {
		sum += n
	}
	return sum
}

// voters adds how many students have answered an open question.
func (p *page) voters() {
	if p.Votes == nil || p.Ran {
		return
	}
	row := []paint.Piece{paint.Label(p.F("%d of %d have answered", p.countVotes(), p.Voters))}
	if p.VotesKey != "" {
		row = append(row, paint.Label(" · "), paint.In(paint.Key, p.VotesKey), paint.Label(" "+p.T("show the votes, or vote again")))
	}
	p.wrap("", row...)
}

// votes adds a row with a bar for each option, after the commands have run. If the page is not loose, the row also has the
// option's text, because the question is not visible there.
func (p *page) votes() {
	if !p.Ran || p.countVotes() == 0 {
		return
	}
	room := p.width - len("✓ 1  100")
	if !p.loose {
		room = p.width / 4
	}
	for i, n := range p.Votes {
		mark, style := "  ", paint.Dim
		if i == p.Right {
			mark, style = "✓ ", paint.Good
		}
		bar := p.bar(n, room)
		row := []paint.Piece{paint.In(style, mark), paint.In(paint.Key, fmt.Sprint(i+1)+" "), paint.In(style, bar), paint.Plain(" " + p.formatVotes(i))}
		if !p.loose {
			row[3].Text = fmt.Sprintf(" %*s  ", room-grid.Width(bar)+3, p.formatVotes(i))
			text := walkthrough.Block{Spans: p.Step.Question.Options[i].Text}.String()
			row = append(row, paint.In(style, grid.Clip(text, p.width-paint.Width(row))))
		}
		p.line(row...)
	}
}

// answer adds the right option of the question, and the explanation. If the reader chose another option, that
// one is first, with the reason why it is wrong.
func (p *page) answer() {
	q := p.Step.Question
	if q == nil || p.Right < 0 {
		return
	}
	right := p.pieces(q.Options[p.Right].Text, paint.Strong)
	if p.Chosen == p.Right {
		p.wrap("✓ ", append([]paint.Piece{paint.In(paint.Good, spaced(p.T("right:")))}, right...)...)
	} else {
		if p.Chosen >= 0 {
			p.wrongAnswer(&q.Options[p.Chosen])
		}
		p.wrap("→ ", right...)
	}
	p.blocks(q.Explanation, paint.Text)
	p.gap()
}

func (p *page) wrongAnswer(o *walkthrough.Option) {
	text := p.pieces(o.Text, paint.Warn)
	if len(o.WhyNot) > 0 {
		text = append(append(text, paint.Label(" · ")), p.pieces(o.WhyNot, paint.Text)...)
	}
	p.wrap("✗ ", text...)
}
