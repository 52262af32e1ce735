package screen

import (
	"cmp"
	"io"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/terminput"
	"raftviz/walkthrough"
)

// This file changes the colours and the signs while the program runs.

// lookWords returns the words of the prompt that change the look.
func lookWords() []PromptWord {
	return []PromptWord{
		{Name: "theme", guessed: "themes colour colours color colors light dark background", Usage: "[NAME]",
			About: "change the colours, such as :theme light", Run: setTheme, complete: func(*Model) []string { return paint.ThemeNames() }},
		{Name: "ascii", guessed: "unicode utf8 utf-8", Usage: "[on|off]",
			About: "use only ASCII signs, if the screen looks broken", Run: setASCII, complete: func(*Model) []string { return []string{"on", "off"} }},
	}
}

func setTheme(m *Model, args []string) {
	if len(args) > 0 {
		name := strings.ToLower(strings.Join(args, " "))
		if err := (Appearance{Theme: name}).Check(); err != nil {
			m.ShowFailure(err)
			return
		}
		m.appearance.Theme = name
		restyle(m)
		if d := m.display(); d.Replies && d.NeedsBackground(name) {
			_, _ = io.WriteString(m.terminal, terminput.AskBackground) // without a reply, the guess stays
		}
	}
	m.dropResult()
	showNotice(m, m.F("the theme is %s; :theme takes %s", cmp.Or(m.appearance.Theme, paint.Auto), paint.Allowed()))
}

func setASCII(m *Model, args []string) {
	on, ok := map[string]bool{"on": true, "off": false, "": !m.charset.ASCII}[strings.Join(args, " ")]
	if !ok {
		m.ShowError(m.T("ascii: allowed are on and off"))
		return
	}
	m.appearance.ASCII, m.appearance.Unicode = on, !on
	m.dropResult()
	restyle(m)
}

// display returns what is known about the user's terminal.
func (u *user) display() *display.Display {
	if u.appearance.display == nil {
		u.appearance.display = new(u.role.Display())
	}
	return u.appearance.display
}

// useDisplay adapts the screens to another terminal, or to a new fact about it.
func useDisplay(m *Model, d display.Display) {
	before := *m.display()
	*m.display() = d
	isGuest := !m.role.Rights().Files
	if isGuest && m.home == nil && themeHint(m) != "" { // the home screen has the hint itself
		showNotice(m, themeHint(m))
	}
	before.Replies, before.KnowsBackground = d.Replies, d.KnowsBackground // they do not change the look
	if before != d {
		restyle(m)
		explainASCII(m)
	}
}

// themeHint names the light theme if the terminal has not told its background. Otherwise it returns "".
func themeHint(m *Model) string {
	if d := m.appearance.display; d == nil || !d.GuessesDark(m.appearance.Theme) {
		return ""
	}
	return m.T("If your background is white, type :theme light.")
}

// restyle gives the visible screen, and those below it, the look for its appearance.
func restyle(m *Model) {
	palette, a := m.display().Palette(m.appearance.Theme), &m.appearance
	if a.usesASCII() != m.charset.ASCII {
		m.notice = heldResult{}
		m.Async(tea.ClearScreen) // wide signs have wrapped and scrolled the rows
	}
	for s := m; s != nil; s = s.below {
		s.appearance.Theme, s.appearance.ASCII, s.appearance.Unicode = a.Theme, a.ASCII, a.Unicode
		s.palette, s.charset.ASCII = palette, a.usesASCII()
	}
	if m.Code() != a.shownLanguage().Code() {
		for s := m; s != nil; s = s.below {
			useLanguage(s, a.shownLanguage())
		}
		translateLesson(m)
	}
}

// useLanguage changes the language of a screen, and replaces the texts that it has translated before.
func useLanguage(m *Model, in lang.Language) {
	m.Language, m.texts, m.held, m.offer = in, frame.Texts{}, heldResult{}, ""
	m.ClearNote()
	switch {
	case m.home != nil:
		m.home.status = frame.Status{}
		m.home.refresh(m)
	case m.isIdle():
		m.tell(m.at)
	}
}

// translateLesson opens a lesson of the program's own course again, in the language of the screen.
func translateLesson(m *Model) {
	if w := m.mode.Lesson(); w != nil && m.mode.Traits().Resumes && w.Lesson.Whole() == walkthrough.OwnLesson(w.Lesson.Language, w.Lesson.Name) {
		m.lessons.Open(m, w.Lesson.Name, 0, false)
	}
}

// explainASCII says why the screen uses ASCII or English, unless the user has chosen that.
func explainASCII(m *Model) {
	switch {
	case m.appearance.shownLanguage().Code() != m.appearance.Code():
		showNotice(m, m.T("This terminal lacks UTF-8, so the screen is in English and ASCII."))
	case !m.charset.ASCII || m.appearance.ASCII:
	case display.CutsRows():
		showNotice(m, m.T("The signs are ASCII, because RUNEWIDTH_EASTASIAN is set."))
	default:
		showNotice(m, m.T("This terminal draws signs too wide or lacks UTF-8, so :ascii is on."))
	}
}

// lookNoticeTime ends a notice for a user who only watches.
const lookNoticeTime = time.Minute

// showNotice covers the status until the next key or click. A note would be replaced by the next step.
func showNotice(m *Model, text string) {
	m.notice = heldResult{frame.Status{Note: text, Explains: true}, time.Now().Add(lookNoticeTime)}
}
