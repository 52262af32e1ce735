package spacetime

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/messages"
	"raftviz/ui/paint"
)

// describe draws the details of the selected message or step. If nothing is selected, it describes the current step.
func (p *picture) describe(c grid.Canvas) {
	if c.W() == 0 || c.H() == 0 {
		return
	}
	selected, step := p.f.Cursors[frame.SpaceTimePane], p.f.At
	if a := p.selectedArrow(selected); a != nil {
		p.describeMessage(c, a)
		return
	}
	if selected.Kind == frame.Moment && selected.Step <= p.f.Newest {
		step = selected.Step
	}
	p.describeStep(c, p.f.Step(step), selected.Node)
}

// describeMessage describes a message and what became of it.
func (p *picture) describeMessage(c grid.Canvas, a *arrow) {
	f, m, kind := p.f, a.Message, paint.MessageStyle(a.Message)
	body := paint.Heading(c, []paint.Piece{
		paint.Label("#" + number(uint64(m.ID)) + " "), paint.In(paint.Strong, f.Node(m.From)),
		paint.In(kind, " → "), paint.In(paint.Strong, f.Node(m.To)), paint.In(kind, " "+m.Type.String()),
	})
	status, style := "", paint.Warn
	if a.sentStep >= 0 {
		status = f.F("sent at step %d", a.sentStep) + "  "
	}
	switch a.outcome {
	case delivered:
		style, status = paint.Good, status+f.F("arrived at step %d", a.endStep)
	case leftProcess:
		status += f.T("to another process")
	case inFlight:
		if p.to < f.At { // the diagram ends before the present
			status += f.F("in flight at step %d", p.to)
		} else {
			status += f.T("in flight")
		}
	default:
		style, status = paint.Bad, status+f.F("╳ lost at step %d", a.endStep)
	}
	body.Within(1, 0, body.W()-2, style, status)
	y := p.drawParagraph(body, 1, f.Say(messages.ExplainIn(f.View(), m)))
	if a.outcome == delivered {
		for _, e := range f.Step(a.endStep).Events {
			if e.Kind == view.Ignored || e.Kind == view.VoteIgnored {
				y = p.drawParagraph(body, y, f.Say(e))
			}
		}
	}
	if len(m.LogEntries()) > 0 {
		y = p.drawParagraph(body, y, notate.Of(f).Entries(m.Entries, nil, notate.Whole).String())
	}
	if a.followers > 0 {
		p.drawParagraph(body, y, f.F("The arrow also stands for %d later messages of this type on the same way.", a.followers))
	}
}

// describeStep lists the events of a step: those of one node, or of all if node is 0.
func (p *picture) describeStep(c grid.Canvas, s *view.Step, node view.NodeID) {
	title := []paint.Piece{paint.Label(p.f.T("step ")), paint.In(paint.Strong, number(uint64(s.View.Step)))}
	if p.f.Recorded() {
		title = append(title, paint.In(paint.Strong, "  "+p.f.Clock(s.View.Step)))
	} else {
		title = append(title, paint.Label(p.f.T("  tick ")), paint.In(paint.Strong, number(uint64(s.Tick))))
	}
	body, y := paint.Heading(c, title), 0
	for i := range s.Events {
		if e := &s.Events[i]; (e.Kind != view.Raft || p.f.Raft) && (node == 0 || e.Node == node) {
			y = p.drawParagraph(body, y, p.f.EventText(s, i))
		}
	}
	if s.Source() != nil {
		p.drawParagraph(body, y, s.Source().String())
	}
}

// drawParagraph writes a text from row y on, and returns the row below.
func (p *picture) drawParagraph(c grid.Canvas, y int, text string) int {
	for _, line := range grid.Wrap(text, c.W()-4) {
		if y >= c.H() {
			c.Text(c.W()-2, c.H()-1, paint.Text, "…")
			break
		}
		c.Text(1, y, paint.Accent, p.f.Signs.Bar())
		c.Text(3, y, paint.Text, line)
		y++
	}
	return y
}

// legend has the meaning of the signs, the most important first. "┊" must be the last one: see legendOf.
var legend = []legendSign{
	{"✓", "accepted", paint.Good}, {"✗", "failed", paint.Bad}, {"╳", "lost", paint.Bad},
	{"▼", "goes down", paint.Dim},
	{"★", "leads", paint.Leader}, {"┃", "while it leads", paint.Text},
	{"◆", "candidate", paint.Candidate}, {"◇", "pre-candidate", paint.Candidate},
	{"░", "snapshot", paint.Snapshot}, {"±", "configuration", paint.Accent},
	{"◎", "commit advances", paint.Good}, {"•", "votes, new term", paint.Vote},
	{"›", "client request", paint.Command},
	{"●", "sends", paint.Append},
	{"▲", "start", paint.Good}, {"┬", "answer follows", paint.Append},
	{"║", "partition", paint.Warn}, {"↓", "still in flight", paint.Append},
	{"┊", "only ticks", paint.Dim},
}

// legendOf returns the legend for a frame. Recordings have signs of their own.
func legendOf(f *frame.Frame) []legendSign {
	if !f.Recorded() {
		return legend
	}
	last := len(legend) - 1
	return append(slices.Clone(legend[:last]),
		legendSign{"┊", "nothing logged", paint.Dim}, legendSign{"!", "warning", paint.Warn}, legendSign{"?", "its log ends", paint.Bad})
}

// signs returns the signs of the legend that the sheet has.
func (u *usage) signs(f *frame.Frame) (signs []legendSign) {
	for _, s := range legendOf(f) {
		if s.style == paint.Bad && !u.hasRed { // a refusal after a removal is no fault
			s.style = paint.Dim
		}
		if u.runes[[]rune(s.sign)[0]] {
			signs = append(signs, s)
		}
	}
	return signs
}

// colours explains the colours of the arrows that the sheet has.
func (u *usage) colours(f *frame.Frame) []paint.Piece {
	all := []paint.Piece{paint.In(paint.Append, f.T("─▶ append ")), paint.In(paint.Vote, f.T("─▶ vote ")),
		paint.In(paint.Heartbeat, f.T("─▶ heartbeat ")), paint.In(paint.Snapshot, f.T("─▶ snapshot"))}
	drawn := slices.DeleteFunc(all, func(colour paint.Piece) bool { return !u.lineStyles[colour.Style] })
	if n := len(drawn); n > 0 {
		drawn[n-1].Text = strings.TrimSpace(drawn[n-1].Text)
	}
	return drawn
}

type legendSign struct {
	sign  string
	means say.Word
	style grid.Style
}

// drawLegend draws the signs below a heading. They stand in columns if all of them fit in that way.
func drawLegend(f *frame.Frame, c grid.Canvas, signs []legendSign) {
	const columnWidth = len("* commit advances  ")
	body := paint.Heading(c, paint.CellOf(paint.Title, f.T("signs")))
	columns := body.W() / columnWidth
	if len(signs) > columns*body.H() {
		drawKey(f, body, signs)
		return
	}
	for i, s := range signs {
		x := 1 + i%columns*columnWidth
		paint.Write(body, x, i/columns, x+columnWidth-1, paint.In(s.style, s.sign), paint.Label(" "+f.Say(s.means)))
	}
}

// drawKey draws the signs one after another, as many as fit.
func drawKey(f *frame.Frame, c grid.Canvas, signs []legendSign) {
	x, y := 1, 0
	for _, s := range signs {
		meaning := " " + f.Say(s.means)
		width := grid.Width(s.sign + meaning)
		if x+width >= c.W() && y < c.H()-1 {
			x, y = 1, y+1
		}
		if x+width+len("  ~") >= c.W() && y >= c.H()-1 {
			c.Text(x, y, paint.Dim, "…")
			return
		}
		x = c.Text(c.Text(x, y, s.style, s.sign), y, paint.Dim, meaning) + 2
	}
}
