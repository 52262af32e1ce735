package speakernotes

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

const source = `+++
title = "Small"
lang = "en"
minutes = 1
cluster = "nodes=3 seed=1"
+++

## Who leads

The one whose timeout is shortest.

` + "```question\nWho wins?\n- n1 :: leader == 1\n  Its timeout is longer.\n- n3 :: leader == 3\n> It was the first.\n```" + `

` + "```raft\nsettle\nuntil leader != 0\n```" + `

It leads term 2.

<!-- Ask the class
why. -->

## In between

Nothing runs here.
`

func TestNotesFollowThePresentation(t *testing.T) {
	dir := t.TempDir()
	file, lesson := filepath.Join(dir, "presented.toml"), filepath.Join(dir, "small.md")
	if err := os.WriteFile(lesson, []byte(source), 0o644); err != nil {
		t.Fatal(err)
	}
	l, err := walkthrough.Open(lesson, nil)
	if err != nil {
		t.Fatal(err)
	}
	n := newNotes(file)
	n.palette = grid.Plain()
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
	shows("Small · 1 of 2 · its commands have not run yet", "Ask the class why.", "? Who wins?", "2 n3 (leader == 3)", "It was the first.", "next: In between")
	n.Update(findAnswers(n.lesson)())
	shows("its commands have not run yet", "✓ 2 n3")
	position.Ran = true
	present()
	shows("its commands have run", "✓ 2 n3")
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 8})
	shows("Small · 1 of 2", "↑ ↓ scroll")
	for range 20 {
		n.Update(config.Press("down"))
	}
	shows("next: In between", "It was the first.")
	n.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	position.Step = 2 // the end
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
