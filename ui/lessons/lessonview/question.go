package lessonview

import (
	"fmt"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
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
	p.options()
	if !p.Ran {
		p.asked = [2]int{first, len(p.rows)}
	}
}

// options adds a row for each option, or the boxes of a question with several marks.
func (p *page) options() {
	if p.asksForSeveral() {
		p.boxes()
		return
	}
	for i, o := range p.Step.Question.Options {
		from := len(p.rows)
		label, style := p.labelOption(i)
		p.wrap(label, p.pieces(o.Text, style)...)
		for r := from; r < len(p.rows) && !p.Ran; r++ {
			p.rows[r].item = answerItem(i)
		}
		p.enlarge(from)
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
	return p.formatBar(option)
}

// formatBar returns the bar of an option with its count.
func (p *page) formatBar(option int) string {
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

// countVotes returns the number of students who have answered.
func (p *page) countVotes() (sum int) {
	if p.Votes != nil && p.asksForSeveral() {
		return p.Tally.Answered
	}
	for _, n := range p.Votes {
		sum += n
	}
	return sum
}

// voters adds how many students have answered an open question. The counts of several marks do not tell how many whole
// answers are right, so it adds that number afterwards.
func (p *page) voters() {
	if p.Ran && p.asksForSeveral() && p.countVotes() > 0 {
		p.wrap("", paint.Label(p.F("%d of %d have all boxes right", p.Tally.Right, p.Tally.Answered)))
	}
	if p.Votes == nil || p.Ran || p.hasVotersInHeading() {
		return
	}
	row := []paint.Piece{p.formatVoters()}
	if p.VotesKey != "" && !p.IsVoteClosed {
		row = append(row, paint.Label(" · "), paint.In(paint.Key, p.VotesKey), paint.Label(" "+p.T("show the votes, or vote again")))
	}
	p.wrap("", row...)
}

func (p *page) formatVoters() paint.Piece {
	if p.IsVoteClosed {
		return paint.Label(p.T("the vote is closed"))
	}
	if p.EarlierVotes != nil {
		return paint.Label(p.F("%d of %d have voted again", p.VotedAgain, p.Voters))
	}
	return paint.Label(p.F("%d of %d have answered", p.countVotes(), p.Voters))
}

// hasVotersInHeading reports whether a slide has an open vote with so many options that its picture cannot spare another row.
func (p *page) hasVotersInHeading() bool {
	if !isSlide(p.Lesson) || p.Votes == nil || p.Ran {
		return false
	}
	q := p.Step.Question
	return q != nil && !q.Several && len(q.Options) >= slideRows
}

// votes adds a row with a bar for each option, after the commands have run. If the page is not loose, the row also has the
// option's text, because the question is not visible there.
func (p *page) votes() {
	if !p.Ran || p.countVotes() == 0 || p.asksForSeveral() {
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
			row = append(row, paint.In(style, grid.ClipWords(text, p.width-paint.Width(row))))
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
	switch {
	case q.Several:
		p.judgeBoxes()
	case p.Chosen == p.Right:
		p.wrap("✓ ", append([]paint.Piece{paint.In(paint.Good, spaced(p.T("right:")))}, p.nameRight(paint.Strong)...)...)
	default:
		p.mistakes()
		p.wrap("→ ", p.nameRight(paint.Strong)...)
	}
	p.blocks(q.Explanation, paint.Text)
	p.gap()
}

// nameRight returns the texts of the right options.
func (p *page) nameRight(style grid.Style) (text []paint.Piece) {
	q := p.Step.Question
	for i, option := range q.OptionsOf(p.Right) {
		if i > 0 {
			text = append(text, paint.Label(" · "))
		}
		text = append(text, p.pieces(q.Options[option].Text, style)...)
	}
	return text
}

// mistakes adds the reader's wrong option or wrong boxes, each with the reason.
func (p *page) mistakes() {
	q := p.Step.Question
	for _, option := range q.Mistakes(p.Chosen, p.Right) {
		o := &q.Options[option]
		text := p.pieces(o.Text, paint.Warn)
		if len(o.WhyNot) > 0 {
			text = append(append(text, paint.Label(" · ")), p.pieces(o.WhyNot, paint.Text)...)
		}
		p.wrap("✗ ", text...)
	}
}
