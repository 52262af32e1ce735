package ui

import (
	"regexp"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/paint"
	"raftviz/ui/scene"
)

// pager shows a text that may be longer than the screen.
type pager struct {
	// Dialog has the title, the position in the text, and the search. Found is -1 if no line has
	// the searched text.
	frame.Dialog
	// lines returns the text for a width in columns.
	lines func(width int) []frame.Line
	// words has more words that the search finds in a line, by the number of the line. It may be nil.
	words map[int]string
	// text is the text for the clipboard. "" stands for the lines.
	text string
	// copied is the note that the text was copied, "" before.
	copied string
	// from is the first line that was visible before the search.
	from int
	// rest is the text that follows this one, nil for none. It replaces this one when the user scrolls beyond the end,
	// or searches.
	rest *pager
}

func textPager(title, text string) *pager {
	return &pager{Dialog: frame.Dialog{Title: title}, lines: textLines(text)}
}

// textLines returns the lines of a plain text, for a pager. It wraps long lines, but not the rows
// of a table, which it recognizes by two blanks between the columns.
func textLines(text string) func(int) []frame.Line {
	text = strings.ReplaceAll(text, "\t", "    ")
	return func(width int) []frame.Line {
		var lines []frame.Line
		for line := range strings.SplitSeq(text, "\n") {
			parts := []string{line}
			if grid.Width(line) > width && !strings.Contains(strings.TrimSpace(line), "  ") {
				parts = grid.Wrap(line, width)
			}
			for _, part := range parts {
				lines = append(lines, frame.Words(paint.Text, part))
			}
		}
		return lines
	}
}

// sideways is the number of columns that a key scrolls the text.
const sideways = 8

func (p *pager) key(m *Model, k tea.KeyMsg) {
	if p.Search != nil {
		p.typed(m, k)
		return
	}
	width, rows := scene.DialogText(m.width, m.height)
	action := m.actionIn(inPager, k)
	if p.rest != nil && (action == "search" || action == "to-the-end") {
		m.overlay = p.rest
		p.rest.key(m, k)
		return
	}
	switch action {
	case "close":
		m.overlay = nil
	case "copy":
		m.copy(p.plain())
	case "search":
		input := prompt.NewInput("")
		p.Search, p.Match, p.from = &input, nil, p.clamp(m)
	case "next-place":
		p.next(m, 1)
	case "place-before":
		p.next(m, -1)
	case "down":
		p.wheel(m, 1)
	case "up":
		p.wheel(m, -1)
	case "page-down":
		p.wheel(m, rows-1)
	case "page-up":
		p.wheel(m, 1-rows)
	case "right":
		p.Left = max(min(p.Left+sideways, frame.Widest(p.lines(width))-width), 0)
	case "left":
		p.Left = max(p.Left-sideways, 0)
	case "to-the-top":
		p.Scroll = 0
	case "to-the-end":
		p.Scroll = len(p.lines(width))
	default:
		if m.actionIn(onMain, k) == "command" { // the user may have typed on before the dialog opened
			m.openPrompt("")
		}
	}
}

func (p *pager) click(*Model, int) {}

func (p *pager) wheel(m *Model, by int) {
	before := p.clamp(m)
	p.Scroll = before + by
	p.Scroll = p.clamp(m)
	if p.rest != nil && by > 0 && p.Scroll == before {
		m.overlay = p.rest
	}
}

// clamp returns Scroll, limited to the text and the size of the screen.
func (p *pager) clamp(m *Model) int {
	width, rows := scene.DialogText(m.width, m.height)
	return max(min(p.Scroll, len(p.lines(width))-rows), 0)
}

func (p *pager) show(m *Model, f *frame.Frame) {
	width, _ := scene.DialogText(m.width, m.height)
	keys := m.placeHints(inPager)
	for i := range keys {
		if keys[i].Does == m.keyText("copy") && p.copied != "" {
			keys[i].Does = p.copied
		}
	}
	if p.Search != nil {
		keys = m.placeHints(inSearch)
	}
	switch {
	case p.Match != nil && p.Found < 0:
		keys = append([]frame.Hint{{Key: "✗", Does: m.Within("key", "no match")}}, keys...)
	case p.Match != nil && p.Search == nil:
		keys = append([]frame.Hint{{Key: m.keyOf("dialog-next-place"), Does: m.Within("key", "next match")}}, keys...)
	}
	d := p.Dialog
	d.Lines, d.Scroll, d.Keys = p.lines(width), p.clamp(m), keys
	f.Dialog = &d
}

// typed handles a key while the user types the text to search for. After each key it shows the
// first match.
func (p *pager) typed(m *Model, k tea.KeyMsg) {
	switch m.actionIn(inSearch, k) {
	case "keep":
		p.Search = nil
	case "cancel":
		p.Scroll, p.Search, p.Match = p.from, nil, nil
	default:
		*p.Search = prompt.Edited(*p.Search, k)
		p.Match = nil
		if text := p.Search.Value(); text != "" {
			p.Match = regexp.MustCompile("(?i)" + regexp.QuoteMeta(text))
		}
		p.Scroll, p.Found = p.from, p.from-1
		p.next(m, 1)
	}
}

// next shows the next line that has the searched text, or the previous one if by is -1. After the
// last line it continues at the first.
func (p *pager) next(m *Model, by int) {
	if p.Match == nil {
		return
	}
	width, rows := scene.DialogText(m.width, m.height)
	lines := p.lines(width)
	for range lines {
		p.Found = (p.Found + by + len(lines)) % len(lines)
		if lines[p.Found].Has(p.Match) || p.Match.MatchString(p.words[p.Found]) {
			if top := p.clamp(m); p.Found < top || p.Found >= top+rows {
				p.Scroll = p.Found - rows/3
				p.Scroll = p.clamp(m)
			}
			return
		}
	}
	p.Found = -1
}

// copiedWidth is the width of the lines in the clipboard, in columns.
const copiedWidth = 100

// plain returns the text for the clipboard.
func (p *pager) plain() string {
	if p.text != "" {
		return p.text
	}
	var b strings.Builder
	for _, l := range p.lines(copiedWidth) {
		column := 0
		for _, part := range l {
			b.WriteString(strings.Repeat(" ", max(part.At-column, 0)))
			b.WriteString(part.Text)
			column = part.At + grid.Width(part.Text)
		}
		b.WriteByte('\n')
	}
	return b.String()
}
