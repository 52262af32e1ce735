package dialog

import (
	"regexp"
	"sort"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// Pager shows a text that may be longer than the screen.
type Pager struct {
	// YieldsToKeys is set for a refusal, which can name keys of the main screen. Such a key closes the dialog, and acts.
	YieldsToKeys bool
	Title        string
	// Lines returns the text for a width in columns.
	Lines func(width int) []frame.Line
	// Links returns the places of the lines that lead to another text, from top to bottom. It may be nil.
	Links func(width int) []grid.Rect
	// Open shows the text of a link. It must be set if Links is.
	Open func(link int)
	// Back is the text from which a link has led here, nil for none.
	Back *Pager
	// Words has more words that the search finds in a line, by the number of the line. It may be nil.
	Words map[int]string
	// Definitions has the line that defines a word, by the word in lower case. A search for that word begins there.
	Definitions map[string]int
	// Text is the text for the clipboard. "" stands for the lines.
	Text string
	// Whole replaces Text, unless it is nil. It is called only when the user copies.
	Whole func() string
	// Rest is the text that follows this one, nil for none. It replaces this one when the user scrolls beyond the end,
	// or searches.
	Rest *Pager
	// Copied is the note that the text was copied, "" before.
	Copied string
	// Cause is the step that has caused the subject of the text, nil for none.
	Cause *int
	// Advice has the commands that the text advises, "" for none. IsShort is set if Rest has the text with further facts.
	Advice  string
	IsShort bool
	// Bare is set for a text without a frame: see frame.Dialog.
	Bare bool

	// shown has the position in the text, and the search. Its Found is -1 if no line has the searched text.
	shown frame.Dialog
	// from is the first line that was visible before the search.
	from int
}

// TextLines returns the lines of a plain text, for a pager. It wraps long lines, but not the rows
// of a table, which it recognizes by two blanks between the columns.
func TextLines(text string) func(int) []frame.Line {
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

// Searching reports whether the user types a text to search for. Key then takes the actions of a search.
func (p *Pager) Searching() bool { return p.shown.Search != nil }

// Shown returns the dialog to draw, without its keys.
func (p *Pager) Shown(size Size) *frame.Dialog {
	d := p.shown
	d.Bare = p.Bare
	d.Title, d.Lines, d.Scroll = p.Title, p.Lines(size.Width), p.clamp(size)
	d.Links, d.Chosen = p.links(size), p.Chosen(size)
	return &d
}

// Key handles a key press.
func (p *Pager) Key(size Size, action keyaction.ID, k tea.KeyMsg) Result {
	if p.shown.Search != nil {
		p.typed(size, action, k)
		return Handled
	}
	if p.Rest != nil && (action == keyaction.DialogSearch || action == keyaction.DialogToTheEnd) {
		*p = *p.Rest
	}
	switch action {
	case keyaction.DialogClose:
		return Closed
	case keyaction.DialogCopy:
		return Copy
	case keyaction.DialogSearch:
		p.shown.Search, p.shown.Match, p.from = new(prompt.NewInput("")), nil, p.clamp(size)
	case keyaction.DialogNextPlace:
		p.next(size, 1)
	case keyaction.DialogPlaceBefore:
		p.next(size, -1)
	case keyaction.DialogDown:
		p.step(size, 1)
	case keyaction.DialogUp:
		p.step(size, -1)
	case keyaction.DialogPageDown:
		p.Move(size, size.Rows-1)
	case keyaction.DialogPageUp:
		p.Move(size, 1-size.Rows)
	case keyaction.DialogRight:
		p.shown.Left = max(min(p.shown.Left+sideways, frame.Widest(p.Lines(size.Width))-size.Width), 0)
	case keyaction.DialogLeft:
		p.shown.Left = max(p.shown.Left-sideways, 0)
	case keyaction.DialogToTheTop:
		p.shown.Scroll = 0
	case keyaction.DialogToTheEnd:
		p.shown.Scroll = len(p.Lines(size.Width))
	default:
		return Ignored
	}
	return Handled
}

func (p *Pager) links(size Size) []grid.Rect {
	if p.Links == nil {
		return nil
	}
	return p.Links(size.Width)
}

// Chosen returns the link that has the cursor, -1 if none is visible. If the text has scrolled away from the cursor, that is the
// nearest visible one.
func (p *Pager) Chosen(size Size) int {
	links, top := p.links(size), p.clamp(size)
	first := sort.Search(len(links), func(i int) bool { return links[i].Y >= top })
	end := sort.Search(len(links), func(i int) bool { return links[i].Y >= top+size.Rows })
	if first == end {
		return -1
	}
	return min(max(p.shown.Chosen, first), end-1)
}

// step moves the cursor to the next link, or to the previous one if by is -1. If that link is not visible, it scrolls by one row.
func (p *Pager) step(size Size, by int) {
	wanted := p.Chosen(size) + by
	if p.shown.Chosen = wanted; wanted < 0 || p.Chosen(size) != wanted {
		p.Move(size, by)
	}
}

// Move scrolls down by so many rows, or up if by is negative.
func (p *Pager) Move(size Size, by int) {
	before := p.clamp(size)
	p.shown.Scroll = before + by
	p.shown.Scroll = p.clamp(size)
	if p.Rest != nil && by > 0 && p.shown.Scroll == before {
		*p = *p.Rest
	}
}

// ShowsEnd reports whether the last line is visible.
func (p *Pager) ShowsEnd(size Size) bool { return p.clamp(size)+size.Rows >= len(p.Lines(size.Width)) }

// clamp returns Scroll, limited to the text and the size of the screen.
func (p *Pager) clamp(size Size) int {
	return max(min(p.shown.Scroll, len(p.Lines(size.Width))-size.Rows), 0)
}

// typed handles a key while the user types the text to search for. After each key it shows the
// first match.
func (p *Pager) typed(size Size, action keyaction.ID, k tea.KeyMsg) {
	switch action {
	case keyaction.SearchKeep:
		p.shown.Search = nil
	case keyaction.SearchCancel:
		p.shown.Scroll, p.shown.Search, p.shown.Match = p.from, nil, nil
	default:
		*p.shown.Search = prompt.Edited(*p.shown.Search, k)
		p.shown.Match = nil
		if text := p.shown.Search.Value(); text != "" {
			p.shown.Match = regexp.MustCompile("(?i)" + regexp.QuoteMeta(text))
		}
		p.shown.Scroll, p.shown.Found = p.from, p.from-1
		if line, isDefined := p.Definitions[strings.ToLower(p.shown.Search.Value())]; isDefined {
			p.shown.Found = line - 1
		}
		p.next(size, 1)
	}
}

// next shows the next line that has the searched text, or the previous one if by is -1. After the
// last line it continues at the first.
func (p *Pager) next(size Size, by int) {
	if p.shown.Match == nil {
		return
	}
	lines := p.Lines(size.Width)
	for range lines {
		p.shown.Found = (p.shown.Found + by + len(lines)) % len(lines)
		if lines[p.shown.Found].Has(p.shown.Match) || p.shown.Match.MatchString(p.Words[p.shown.Found]) {
			if top := p.clamp(size); p.shown.Found < top || p.shown.Found >= top+size.Rows {
				p.shown.Scroll = p.shown.Found - size.Rows/3
				p.shown.Scroll = p.clamp(size)
			}
			return
		}
	}
	p.shown.Found = -1
}

// copiedWidth is the width of the lines in the clipboard, in columns.
const copiedWidth = 100

// Plain returns the text for the clipboard.
func (p *Pager) Plain() string {
	if p.Whole != nil {
		return p.Whole()
	}
	if p.Text != "" {
		return p.Text
	}
	var b strings.Builder
	for _, l := range p.Lines(copiedWidth) {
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
