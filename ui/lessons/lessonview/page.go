package lessonview

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// row is a row of text.
type row struct {
	pieces []paint.Piece
	// item is selected by a click on the row. It is zero if a click does nothing.
	item    frame.Item
	buttons []button
}

// page is the text of a step in rows.
type page struct {
	lang.Language
	*frame.Lesson
	width int
	rows  []row
	// afterRow is the row where the text after the commands begins, on a page that also has the
	// text before them. It is 0 for other pages.
	afterRow int
	// asked has the first row of an open question, and the row after its last option. Both are 0 if there is
	// none. A task counts as a question.
	asked [2]int
	// loose is set if blank rows separate the parts.
	loose bool
}

// text returns the page for a place with that many columns. Beside a view, the page has the whole
// step. Above one, it has only the text that the reader needs now: before or after the commands
// run.
func text(in lang.Language, l *frame.Lesson, columns int, beside bool) *page {
	p := &page{Language: in, Lesson: l, width: columns - 2*margin, loose: beside || l.Step == nil && !l.Presented}
	switch {
	case l.Step == nil:
		p.end()
	case isSlide(l):
		p.slide()
	case l.Step.Task != nil:
		p.task()
	case l.HidesText:
		p.question()
		p.voters()
	case beside:
		p.whole()
	case l.Ran:
		p.afterRun()
		p.keepQuestion()
	default:
		p.beforeRun()
	}
	if n := len(p.rows); n > 0 && len(p.rows[n-1].pieces) == 0 {
		p.rows = p.rows[:n-1] // a blank row at the end
	}
	return p
}

// start returns the first visible row while the reader has not scrolled. It is afterRow, or an
// earlier row if there is room for more. On a small screen, an open question is more important than the
// text before it.
func (p *page) start(rows int) int {
	if first, end := p.asked[0], p.asked[1]; end > rows {
		return min(first, end-rows)
	}
	return max(min(p.afterRow, len(p.rows)-rows), 0)
}

// top returns the first visible row if there is room for the given number of rows. by is the number
// of rows by which the reader scrolls now: 0 for none, negative for up.
func (p *page) top(rows, by int) int {
	return max(min(p.start(rows)+p.Scroll+by, len(p.rows)-rows), 0)
}

// beforeRun adds the text that is read before the commands run.
func (p *page) beforeRun() {
	p.blocks(p.Step.Before, paint.Text)
	p.question()
	p.voters()
	p.commands("▶ ")
	p.terms(p.Terms.Before)
}

// afterRun adds the text that is read after the commands have run.
func (p *page) afterRun() {
	if p.Step.Question == nil && len(p.Step.After) == 0 {
		p.blocks(p.Step.Before, paint.Text)
	}
	if p.asksForSeveral() {
		p.boxes()
	}
	p.answer()
	p.blocks(p.Step.After, paint.Text)
	p.outputs()
	p.terms(p.Terms.After)
	p.voters()
	p.votes()
}

// keepQuestion puts a question and then its premise above the answer, as far as they take no row from the picture. The
// sentences about a reader's boxes take the place of the question.
func (p *page) keepQuestion() {
	if p.Step.Question == nil || p.asksForSeveral() && p.Chosen >= 0 {
		return
	}
	open := page{Language: p.Language, Lesson: p.Lesson, width: p.width}
	question, premise := open, open
	open.beforeRun()
	question.wrap("? ", p.pieces(p.Step.Question.Text, paint.Text)...)
	premise.blocks(p.Step.Before, paint.Dim)
	fits := func(part page) bool { return len(part.rows)+len(p.rows) <= len(open.rows) }
	isPhone := p.width+2*margin < frame.FullWidth
	if hasRoom := p.HasRoomForQuestion && !isPhone; !fits(question) && !hasRoom {
		return
	}
	p.rows = append(question.rows, p.rows...)
	if fits(premise) {
		p.rows = append(premise.rows, p.rows...)
	}
}

// whole adds the whole step.
func (p *page) whole() {
	before := paint.Text
	if p.Ran && len(p.Step.After) > 0 {
		before = paint.Dim
	}
	p.blocks(p.Step.Before, before)
	p.gap()
	p.question()
	p.voters()
	p.votes()
	p.gap()
	sign := "▶ "
	if p.Ran {
		sign = "✓ "
	}
	p.commands(sign)
	if p.Ran && p.Step.HasResult() {
		p.afterRow = len(p.rows)
		p.gap()
		p.answer()
		p.blocks(p.Step.After, paint.Text)
		p.outputs()
	}
	p.gap()
	p.terms(p.Terms.Before)
	if p.Ran {
		p.terms(p.Terms.After)
	}
}

// commands adds the commands after the setup: each in a row of its own if the page is loose. It adds nothing if they are folded.
func (p *page) commands(sign string) {
	lines := p.Step.ActsAfterSetup()
	switch {
	case len(lines) == 0, !p.Step.ShowsCommands():
	case p.loose:
		for _, line := range lines {
			p.wrap(sign, paint.In(paint.Command, line))
		}
	default:
		p.wrap(sign, paint.In(paint.Command, strings.Join(lines, "; ")))
	}
}

// line adds a row.
func (p *page) line(ps ...paint.Piece) { p.rows = append(p.rows, row{pieces: ps}) }

// enlarge adds blank rows to the option that begins in a row, until it has OptionRows.
func (p *page) enlarge(from int) {
	for len(p.rows) > from && len(p.rows) < from+p.OptionRows {
		p.rows = append(p.rows, row{pieces: []paint.Piece{paint.Plain("")}, item: p.rows[from].item, buttons: p.rows[from].buttons})
	}
}

// gap adds a blank row between two parts, if the page is loose. A second call in a row adds
// nothing.
func (p *page) gap() {
	if n := len(p.rows); p.loose && n > 0 && len(p.rows[n-1].pieces) > 0 {
		p.line()
	}
}

// wrap adds a sign and the pieces after it, in as many rows as they need. All rows have the same
// indent.
func (p *page) wrap(sign string, ps ...paint.Piece) {
	p.wrapBehind([]paint.Piece{paint.In(paint.Accent, sign)}, ps...)
}

// wrapBehind is wrap for a sign of several pieces.
func (p *page) wrapBehind(sign []paint.Piece, ps ...paint.Piece) {
	indent := paint.Width(sign)
	for i, line := range breakLines(p.width-indent, ps) {
		if i > 0 {
			sign = []paint.Piece{paint.In(paint.Accent, strings.Repeat(" ", indent))}
		}
		p.line(slices.Concat(sign, line)...)
	}
}

// blocks adds blocks of text. plain is the style of text without a style of its own.
func (p *page) blocks(bs []walkthrough.Block, plain grid.Style) {
	if p.HidesText {
		return
	}
	if p.Presented {
		bs = dropAsides(bs)
	}
	for i, b := range bs {
		if i > 0 && b.Kind != walkthrough.Item {
			p.gap()
		}
		switch b.Kind {
		case walkthrough.Code:
			for line := range strings.SplitSeq(b.String(), "\n") {
				p.code("  " + strings.ReplaceAll(line, "\t", "    "))
			}
		case walkthrough.Item:
			p.wrap(b.Marker+" ", p.pieces(b.Spans, plain)...)
		case walkthrough.Table:
			p.table(b.Rows, plain)
		case walkthrough.Quote:
			p.wrap("│ ", p.pieces(b.Spans, plain)...)
		default:
			p.wrap("", p.pieces(b.Spans, plain)...)
		}
	}
}

// code adds a line of code. Beside the view, the text is narrow and has spare rows, so a long line is broken there.
func (p *page) code(line string) {
	if !p.loose || grid.Width(line) <= p.width {
		p.line(paint.In(paint.Command, grid.Clip(line, p.width)))
		return
	}
	for _, part := range grid.Wrap(line, p.width) {
		p.line(paint.In(paint.Command, part))
	}
}

var styles = map[walkthrough.Style]grid.Style{
	walkthrough.Strong: paint.Strong, walkthrough.Term: paint.Accent, walkthrough.Literal: paint.Command,
}

func (p *page) pieces(spans []walkthrough.Span, plain grid.Style) []paint.Piece {
	return say.Each(spans, func(s walkthrough.Span) paint.Piece {
		style := cmp.Or(styles[s.Style], plain)
		if s.Mark != (walkthrough.Mark{}) && plain != paint.Dim { // a dim text is about an earlier picture
			style = paint.Mark(style)
		}
		if p.Words != nil {
			s.Text = p.Words(s)
		}
		return paint.In(style, s.Text)
	})
}

// spaced adds a blank to a text, unless it ends in a full-width colon.
func spaced(s string) string {
	if strings.HasSuffix(s, "：") {
		return s
	}
	return s + " "
}

// outputs adds the output of the commands.
func (p *page) outputs() {
	if p.Step.HidesOutput {
		return
	}
	for _, out := range p.Outputs {
		p.gap()
		for line := range strings.SplitSeq(strings.TrimRight(out, "\n"), "\n") {
			p.line(paint.In(paint.Dim, grid.Clip(line, p.width)))
		}
	}
}

// terms adds an explanation of each term.
func (p *page) terms(names []string) {
	for _, name := range names {
		if t, ok := glossary.Of(name); ok && !p.HidesText && !p.Presented {
			p.wrap("", paint.In(paint.Accent, t.Name), paint.Label(" · "+p.Say(t.Says)))
		}
	}
}
