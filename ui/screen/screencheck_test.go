package screen

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
)

// This file has the conditions that every screen must meet.

// checkScreen returns an error if the current screen is wrong: if its text does not fill the
// terminal exactly, if panes overlap, or if two drawings of it differ.
func checkScreen(m *Model) error {
	text := m.View()
	if m.Width == 0 || m.Viewer.Len() == 0 {
		if text != "" {
			return fmt.Errorf("the screen shows %q before its size and the first step are known", text)
		}
		return nil
	}
	f := m.Frame()
	drawn := m.drawFrame(f).Render(grid.Plain())
	err := errors.Join(checkText(drawn, m.Width, m.Height), checkLayout(scene.Layout(f, m.Width, m.Height), f))
	// While a command runs, its progress can change between the two drawings.
	// The blanks beside an emoji can be in other places: see grid.Render.
	signs := func(text string) string { return strings.ReplaceAll(text, " ", "") }
	if first := ansi.Strip(text); m.running == nil && first != drawn && signs(first) != signs(drawn) {
		err = errors.Join(err, fmt.Errorf("two drawings of the same screen differ:\n%s\n\n%s", first, drawn))
	}
	return err
}

// checkText returns an error unless the text fills w by h cells, and has only printable characters.
func checkText(text string, w, h int) error {
	if !utf8.ValidString(text) {
		return errors.New("the screen is not valid UTF-8")
	}
	lines := strings.Split(text, "\n")
	if len(lines) != h && h > 0 {
		return fmt.Errorf("the screen has %d lines, want %d", len(lines), h)
	}
	for y, l := range lines {
		if i := strings.IndexFunc(l, unprintable); i >= 0 {
			return fmt.Errorf("line %d has an unprintable character: %q", y, l[i:min(i+8, len(l))])
		}
		if n := ansi.StringWidth(l); n != w && h > 0 {
			return fmt.Errorf("line %d is %d columns wide, want %d: %q", y, n, w, l)
		}
	}
	return nil
}

// unprintable reports whether a rune has another effect in a terminal than to fill cells.
func unprintable(r rune) bool {
	return unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r)
}

// checkLayout returns an error if panes overlap, or if a pane or a hit area is not where it
// belongs.
func checkLayout(l frame.Layout, f *frame.Frame) error {
	if l.TooSmall {
		if len(f.HitAreas) > 0 {
			return fmt.Errorf("a screen that is too small has %d hit areas, want none", len(f.HitAreas))
		}
		return nil
	}
	parts := l.Panes
	if l.Ring.Nodes > 0 { // both panes are the ring
		parts[frame.MessagesPane] = grid.Rect{}
	}
	if l.Status == l.Foot { // the status of a lesson covers the foot
		l.Status = grid.Rect{}
	}
	if parts[frame.TimelinePane].Y == l.Header.Y { // it gets what the header leaves
		parts[frame.TimelinePane] = grid.Rect{}
	}
	rects := append([]grid.Rect{l.Header, l.Tabs, l.Status, l.Keys, l.Aside, l.Remarks, l.Curl}, parts[:]...)
	for i, r := range rects {
		if r.Intersect(l.Screen) != r && !r.Empty() {
			return fmt.Errorf("the part %v is not within the screen, %v", r, l.Screen)
		}
		for _, other := range rects[:i] {
			if !r.Intersect(other).Empty() {
				return fmt.Errorf("the parts %v and %v of the screen overlap", r, other)
			}
		}
	}
	for _, a := range f.HitAreas {
		pane := l.Screen
		if a.Pane != frame.NoPane {
			pane = l.Panes[a.Pane]
		}
		if a.ClickOnly && l.Aside.Contains(a.Rect.X, a.Rect.Y) {
			pane = l.Aside
		}
		if !a.Rect.Empty() && a.Rect.Intersect(pane) != a.Rect {
			return fmt.Errorf("the hit area of %+v is at %v, not within its pane %v at %v", a.Item, a.Rect, a.Pane, pane)
		}
	}
	return nil
}
