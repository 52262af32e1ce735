package speakernotes

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"raftviz/ui/lang"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/terminput"
	"raftviz/walkthrough"
)

func newNotes(file string) *notes {
	d := &display.Display{}
	look := Look{Display: d, UsesASCII: func() bool { return d.NeedsASCII() }}
	return New(file, lang.English, look, func(w, h int) (int, int) { return w, h }).(*notes)
}

func TestTheNotesAdaptToTheTerminal(t *testing.T) {
	n := newNotes("")
	n.err = errors.New(strings.Repeat("a · b ", 20))
	n.Update(tea.WindowSizeMsg{Width: 40, Height: 3})
	onDark := n.View()
	if n.Update(terminput.Background{IsLight: true}); n.View() == onDark {
		t.Error("the colours are those for a dark background")
	}
	n.Update(terminput.Widths{AreWrong: true})
	if got := ansi.Strip(n.View()); !strings.Contains(got, "a . b") || !strings.Contains(got, "up down scroll") {
		t.Errorf("the notes are not ASCII:\n%s", got)
	}
}

func TestWithoutUTF8TheNotesAreInEnglish(t *testing.T) {
	file := filepath.Join(t.TempDir(), "presented")
	p := walkthrough.Present(file)
	p.Set(walkthrough.OwnLesson("zh", "election").Presented())
	if err := p.Save(); err != nil {
		t.Fatal(err)
	}
	n := newNotes(file)
	n.Language = lang.Chinese
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	n.Update(terminput.Widths{AreWrong: true, LacksUTF8: true})
	n.read()
	got := ansi.Strip(n.View())
	if !strings.Contains(got, walkthrough.OwnLesson("en", "election").Title) || !strings.Contains(got, "q quit  This terminal lacks UTF-8.") {
		t.Errorf("the notes are\n%s", got)
	}
}
