package screen

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"strings"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/term"

	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/terminput"
	"raftviz/walkthrough"
)

// Appearance has the settings of the screen. The zero value has the defaults.
type Appearance struct {
	// Language is the language of the screen. The zero value is English.
	lang.Language
	// Theme is the name of a theme, "" for auto.
	Theme string
	// ASCII is set if the screen may have only ASCII characters.
	ASCII bool
	// Unicode keeps the other signs even in a terminal that draws them wrongly.
	Unicode bool
	// NoMouse is set if the terminal keeps the mouse for itself.
	NoMouse bool
	// NoMotion is set if the screen shows only still pictures.
	NoMotion bool
	// View is the name of the view at the start, "" for the first one.
	View string
	// StartsWithRing is set if view 1 has the ring, unless View names the row. A picture has the row.
	StartsWithRing bool
	// Speed is the speed of playing, as a multiple of four steps a second. 0 stands for 1.
	Speed float64
	// Keys has the keys of actions that do not have their default keys, by the name of the action.
	// The values must come from package config, which checks them.
	Keys map[string][]string
	// PageURL is the address of raftviz's page for links, "" for none.
	PageURL string
	// Numbers and NoNumbers fix the level with which each ring begins. Without them, the kind of screen decides.
	Numbers, NoNumbers bool
	// touch is set for the page on a touch screen.
	touch bool
	// display is the terminal, which all screens of a user share. It is nil for a picture, and until the first screen opens.
	display *display.Display
}

// Check returns an error if the theme, the view or the speed does not exist.
func (a Appearance) Check() error {
	if _, ok := paint.Named(cmp.Or(a.Theme, paint.Auto)); !ok {
		return say.Errorf("theme %q is unknown; allowed are %s", a.Theme, paint.Allowed())
	}
	if _, ok := frame.ParsePage(a.View); !ok && a.View != "" {
		return say.Errorf("view %q is unknown; allowed are %s", a.View, strings.Join(frame.ViewNames(), ", "))
	}
	if _, ok := player.ParseSpeed(a.Speed); !ok {
		names := say.Each(config.Speeds, func(s float64) string { return fmt.Sprint(s) })
		return say.Errorf("speed %v is unknown; allowed are %s", a.Speed, strings.Join(names, ", "))
	}
	return nil
}

// usesASCII reports whether the user has chosen ASCII, or the terminal needs it.
func (a Appearance) usesASCII() bool {
	return a.ASCII || !a.Unicode && a.display != nil && a.display.NeedsASCII()
}

// lacksUTF8 reports whether the terminal can show only ASCII, unless the user has overruled its measurement.
func (a Appearance) lacksUTF8() bool { return !a.Unicode && a.display != nil && a.display.LacksUTF8 }

// shownLanguage returns the user's language, or English if the terminal cannot show that.
func (a Appearance) shownLanguage() lang.Language {
	if a.lacksUTF8() {
		return lang.English
	}
	return a.Language
}

// LocalDisplay returns the guess about the terminal of this process.
func LocalDisplay() display.Display {
	d := display.Display{Name: os.Getenv("TERM"), Colours: lipgloss.ColorProfile(), Light: !lipgloss.HasDarkBackground()}
	if term.IsTerminal(os.Stdout.Fd()) {
		d.Colours = display.Colours(d.Colours, os.Getenv)
	}
	return d
}

// LookWords returns the words of the prompt that change the look.
func LookWords() []PromptWord {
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
			m.Status.ShowFailure(err)
			return
		}
		m.appearance.Theme = name
		restyle(m)
		if d := m.display(); d.Replies && d.NeedsBackground(name) {
			_, _ = io.WriteString(m.terminal, terminput.AskBackground) // without a reply, the guess stays
		}
	}
	m.Status.DropResult()
	m.Status.ShowNotice(m.F("the theme is %s; :theme takes %s", cmp.Or(m.appearance.Theme, paint.Auto), paint.Allowed()))
}

func setASCII(m *Model, args []string) {
	on, ok := map[string]bool{"on": true, "off": false, "": !m.Keys.Charset.ASCII}[strings.Join(args, " ")]
	if !ok {
		m.Status.ShowError(m.T("ascii: allowed are on and off"))
		return
	}
	m.appearance.ASCII, m.appearance.Unicode = on, !on
	m.Status.DropResult()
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
	if isGuest && m.Home == nil && ThemeHint(&m.State) != "" { // the home screen has the hint itself
		m.Status.ShowNotice(ThemeHint(&m.State))
	}
	before.Replies, before.KnowsBackground = d.Replies, d.KnowsBackground // they do not change the look
	if before != d {
		restyle(m)
		explainASCII(m)
	}
}

// ThemeHint names the light theme if the terminal has not told its background. Otherwise it returns "".
func ThemeHint(m *State) string {
	if d := m.appearance.display; d == nil || !d.GuessesDark(m.appearance.Theme) {
		return ""
	}
	return m.T("If your background is white, type :theme light.")
}

// restyle gives the visible screen, and those below it, the look for its appearance.
func restyle(m *Model) {
	palette, a := m.display().Palette(m.appearance.Theme), &m.appearance
	if a.usesASCII() != m.Keys.Charset.ASCII {
		m.Status.DropNotice()
		m.Async(tea.ClearScreen) // wide signs have wrapped and scrolled the rows
	}
	for s := m; s != nil; s = s.Below {
		s.appearance.Theme, s.appearance.ASCII, s.appearance.Unicode = a.Theme, a.ASCII, a.Unicode
		s.palette, s.Keys.Charset.ASCII = palette, a.usesASCII()
	}
	if m.Code() != a.shownLanguage().Code() {
		for s := m; s != nil; s = s.Below {
			useLanguage(s, a.shownLanguage())
		}
		translateLesson(m)
	}
}

// useLanguage changes the language of a screen, and replaces the texts that it has translated before.
func useLanguage(m *Model, in lang.Language) {
	m.Language = in
	m.Viewer.DropTexts()
	m.Status.DropTranslated()
	switch {
	case m.Home != nil:
		m.Home.Status = frame.Status{}
		m.Home.Refresh(m)
	case m.isIdle():
		m.Tell(m.Viewer.At())
	}
}

// translateLesson opens a lesson of the program's own course again, in the language of the screen.
func translateLesson(m *Model) {
	if w := m.mode.Lesson(); w != nil && m.mode.Traits().Resumes && w.Lesson.Whole() == walkthrough.OwnLesson(w.Lesson.Language, w.Lesson.Name) {
		m.Lessons.Open(m, fmt.Sprint(walkthrough.Own(w.Lesson.Language).Number(w.Lesson.Whole())), 0, false) // a teacher's lesson can have its name
	}
}

// explainASCII says why the screen uses ASCII or English, unless the user has chosen that.
func explainASCII(m *Model) {
	switch {
	case m.appearance.shownLanguage().Code() != m.appearance.Code():
		m.Status.ShowNotice(m.T("This terminal lacks UTF-8, so the screen is in English and ASCII."))
	case !m.Keys.Charset.ASCII || m.appearance.ASCII:
	case display.CutsRows():
		m.Status.ShowNotice(m.T("The signs are ASCII, because RUNEWIDTH_EASTASIAN is set."))
	default:
		m.Status.ShowNotice(m.T("This terminal draws signs too wide or lacks UTF-8, so :ascii is on."))
	}
}
