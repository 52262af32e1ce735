package ui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/grid"
	"raftviz/walkthrough"
)

func TestAPresentationHidesKeysAndSavesItsPosition(t *testing.T) {
	l, p := smallLesson(t)
	file := filepath.Join(t.TempDir(), "presented.toml")
	s := openWalk(t, 80, 24, Walk{Lesson: l, Progress: p, Presents: walkthrough.Present(file)})
	if strings.Contains(s.m.View(), "P play") {
		t.Error("the bottom line shows P, which a presentation does not need")
	}
	s.press("pgdown")
	s.at(1, true)
	s.press("pgup")
	s.at(1, false)
	s.press("pgdown")
	got, ok, err := walkthrough.ReadPresented(file)
	if !ok || err != nil || got.Step != 0 || !got.Ran {
		t.Errorf("the saved position is %+v, %v, %v; want step 0 after its commands", got, ok, err)
	}
}

func TestNotesFollowThePresentation(t *testing.T) {
	dir := t.TempDir()
	file, lesson := filepath.Join(dir, "presented.toml"), filepath.Join(dir, "small.md")
	source := strings.Replace(small, "It leads term 2.", "It leads term 2.\n\n<!-- Ask the class\nwhy. -->", 1)
	if err := os.WriteFile(lesson, []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	l, err := walkthrough.Open(lesson, nil)
	if err != nil {
		t.Fatal(err)
	}
	n := &notes{file: file, palette: grid.Plain()}
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	shows := func(texts ...string) {
		t.Helper()
		n.Update(time.Now())
		for _, text := range texts {
			if !strings.Contains(n.View(), text) {
				t.Errorf("the notes have no %q:\n%s", text, n.View())
			}
		}
	}
	shows("Nothing is presented")
	p := walkthrough.Present(file)
	position := l.Presented()
	present := func() {
		t.Helper()
		p.Set(position)
		if err := p.Save(); err != nil {
			t.Fatal(err)
		}
	}
	present()
	shows("Small · 1 of 4 · its commands have not run yet", "Ask the class why.", "? Who wins?", "2 n3 (leader == 3)", "It was the first.", "next: In between")
	n.Update(findAnswers(n.lesson)())
	shows("its commands have not run yet", "✓ 2 n3")
	position.Ran = true
	present()
	shows("its commands have run", "✓ 2 n3")
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 8})
	shows("Small · 1 of 4", "↑ ↓ scroll")
	for range 20 {
		n.Update(config.Press("down"))
	}
	shows("next: In between", "It was the first.")
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	position.Step = 4 // the end
	present()
	shows("Small: the end, after 0:0")
	if err := p.End(); err != nil {
		t.Fatal(err)
	}
	shows("Nothing is presented")
	if _, cmd := n.Update(config.Press("q")); cmd == nil {
		t.Error("q does not quit")
	}
}
