// Package speakernotes shows the speaker's notes on a second terminal, while a lesson is presented on another one.
package speakernotes

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/display"
	"raftviz/walkthrough"
)

// Look says how the notes are drawn. They write the terminal's replies into Display.
type Look struct {
	Display   *display.Display
	Theme     string
	UsesASCII func() bool
}

// notes is the model of the program.
type notes struct {
	lang.Language
	look          Look
	palette       *grid.Palette
	width, height int
	limit         func(width, height int) (int, int)
	// file has the position of the presentation. now is the position that was read last.
	file string
	now  walkthrough.Presented
	// lesson is the presented lesson, nil for none. err is why it cannot be read.
	lesson *walkthrough.Lesson
	err    error
	// right has the right choices of the lesson: see walkthrough.Lesson.RightChoices. It is nil until they
	// are known.
	right []int
	// began is the time when the presentation began, stepBegan the time when its step began.
	began, stepBegan time.Time
	// top is the first visible row of the notes.
	top int
}

// notesEvery is the interval at which the file is read.
const notesEvery = 250 * time.Millisecond

// New returns the notes for the presentation that writes its position to file. limit returns the size to draw for the
// size of a terminal.
func New(file string, in lang.Language, look Look, limit func(width, height int) (int, int)) tea.Model {
	return &notes{Language: in, file: file, look: look, palette: look.Display.Palette(look.Theme), limit: limit}
}

func (n *notes) Init() tea.Cmd { return func() tea.Msg { return time.Now() } }

// Update handles a message. A time.Time is the message of a timer to read the file again.
func (n *notes) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if n.look.Display.Learn(msg) {
		n.palette = n.look.Display.Palette(n.look.Theme)
		if n.lacksUTF8() {
			n.Language = lang.English
		}
		return n, tea.ClearScreen
	}
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		n.width, n.height = n.limit(msg.Width, msg.Height)
	case tea.KeyMsg:
		switch msg.String() {
		case "q", "ctrl+c", "esc":
			return n, tea.Quit
		case "down", "j", "J":
			n.top = max(min(n.top+1, len(n.lines())-n.room()), 0)
		case "up", "k", "K":
			n.top = max(n.top-1, 0)
		}
	case time.Time:
		shown := n.lesson
		n.read()
		again := tea.Tick(notesEvery, func(now time.Time) tea.Msg { return now })
		if n.lesson != nil && n.lesson != shown {
			return n, tea.Batch(again, findAnswers(n.lesson))
		}
		return n, again
	case answers:
		if msg.lesson == n.lesson {
			n.right = msg.right
		}
	}
	return n, nil
}

// answers are the right options of a lesson.
type answers struct {
	lesson *walkthrough.Lesson
	right  []int
}

// findAnswers runs the lesson without a screen, because the speaker needs the answers before the audience sees
// them.
func findAnswers(l *walkthrough.Lesson) tea.Cmd {
	return func() tea.Msg {
		right, _ := l.RightChoices(context.Background()) // the presentation shows the error
		return answers{l, right}
	}
}

// read reads the position of the presentation, and the lesson if it is another one.
func (n *notes) read() {
	now, ok, err := walkthrough.ReadPresented(n.file)
	if n.lacksUTF8() {
		now.Language = lang.English.Code()
	}
	lesson := n.lesson
	if err != nil || !ok {
		lesson = nil
	} else if lesson == nil || now.Lesson != n.now.Lesson || now.Language != n.now.Language {
		lesson, err = now.Open()
	}
	if lesson != n.lesson {
		n.began, n.right = time.Now(), nil
	}
	if lesson != n.lesson || now.Step != n.now.Step {
		n.stepBegan, n.top = time.Now(), 0
	}
	n.now, n.lesson, n.err = now, lesson, err
}

func (n *notes) View() string {
	if n.width == 0 {
		return ""
	}
	g := grid.New(n.width, n.height)
	c, signs := g.Canvas(), frame.Signs{ASCII: n.look.UsesASCII()}
	lines := n.lines()
	for y := range min(n.room(), len(lines)-n.top) {
		c.Text(1, y, lines[n.top+y][0].Style, lines[n.top+y][0].Text)
	}
	if len(lines) > n.room() {
		paint.WriteRight(c, c.W()-1, c.H()-1, paint.In(paint.Key, signs.Keys("↑ ↓")), paint.Label(" "+n.T("scroll")))
	}
	c.Text(1, c.H()-1, paint.Key, "q")
	c.Text(3, c.H()-1, paint.Dim, n.T("quit"))
	if signs.ASCII {
		g.ASCII()
	}
	if n.lacksUTF8() {
		c.Text(len(" q quit  "), c.H()-1, paint.Dim, n.T("This terminal lacks UTF-8."))
		return display.MaskNonASCII(g.Render(n.palette))
	}
	return g.Render(n.palette)
}

// lacksUTF8 reports whether the terminal can show only ASCII, unless the user has overruled its measurement.
func (n *notes) lacksUTF8() bool { return n.look.Display.LacksUTF8 && n.look.UsesASCII() }

// room returns the number of rows for the notes, above the keys.
func (n *notes) room() int { return max(n.height-2, 1) }

// lines returns the notes for the shown step. They include the explanation of the question and
// the title of the next step, which the audience does not see yet.
func (n *notes) lines() (lines []frame.Line) {
	row := func(style grid.Style, text string) {
		for _, line := range grid.Wrap(text, n.width-2) {
			lines = append(lines, frame.Words(style, line))
		}
	}
	switch {
	case n.err != nil:
		row(paint.Warn, n.Say(n.err))
		return lines
	case n.lesson == nil:
		row(paint.Dim, n.T("Nothing is presented. In another terminal: raftviz walk --present NAME"))
		return lines
	case n.now.Step >= len(n.lesson.Steps):
		row(paint.Strong, n.F("%s: the end, after %s", n.lesson.Title, since(n.began)))
		return lines
	}
	s, state := &n.lesson.Steps[n.now.Step], n.T("its commands have not run yet")
	if n.now.Ran {
		state = n.T("its commands have run")
	}
	row(paint.Dim, fmt.Sprintf("%s · %s · %s · %s / %s", n.lesson.Title, fmt.Sprintf(n.Within("page", "%d of %d"), n.now.Step+1, len(n.lesson.Steps)), state, since(n.stepBegan), since(n.began)))
	row(paint.AccentStrong, s.Title)
	row(paint.Text, "")
	for paragraph := range strings.SplitSeq(s.Notes, "\n\n") {
		row(paint.Text, strings.ReplaceAll(paragraph, "\n", " "))
		row(paint.Text, "")
	}
	for _, aside := range findAsides(s) {
		row(paint.Dim, n.F("not on the slide: %s", aside))
		row(paint.Text, "")
	}
	if q := s.Question; q != nil {
		row(paint.Strong, "? "+walkthrough.Block{Spans: q.Text}.String())
		for i, o := range q.Options {
			style, mark := paint.Text, "  "
			if n.right != nil && q.Includes(n.right[n.now.Step], i) {
				style, mark = paint.Good, "✓ "
			}
			row(style, strings.TrimSuffix(fmt.Sprintf("%s%d %s  (%s)", mark, i+1, walkthrough.Block{Spans: o.Text}, o.Right), "  ()"))
			if len(o.WhyNot) > 0 {
				row(paint.Dim, "    "+walkthrough.Block{Spans: o.WhyNot}.String())
			}
		}
		for _, b := range q.Explanation {
			row(paint.Dim, b.String())
		}
		row(paint.Text, "")
	}
	if s.Task != nil {
		row(paint.Strong, "? "+walkthrough.Block{Spans: s.Task.Text}.String())
		row(paint.Good, "✓ "+strings.Join(s.ActsAfterSetup(), "; "))
		row(paint.Text, "")
	}
	if next := n.now.Step + 1; next < len(n.lesson.Steps) {
		row(paint.Dim, n.F("next: %s", n.lesson.Steps[next].Title))
	}
	return lines
}

// findAsides returns the asides in the text of a step.
func findAsides(s *walkthrough.Step) (asides []string) {
	var explanation []walkthrough.Block
	if s.Question != nil {
		explanation = s.Question.Explanation
	}
	for _, b := range slices.Concat(s.Before, explanation, s.After) {
		if i := slices.IndexFunc(b.Spans, func(s walkthrough.Span) bool { return s.IsAside }); i >= 0 {
			asides = append(asides, walkthrough.Block{Spans: b.Spans[i:]}.String())
		}
	}
	return asides
}

// since returns the time since then in minutes and seconds: "12:05".
func since(then time.Time) string {
	d := time.Since(then).Round(time.Second)
	return fmt.Sprintf("%d:%02d", int(d.Minutes()), int(d.Seconds())%60)
}
