package screentest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/paint"
)

// Places remembers where the screens of one run have their panes, titles, rows and columns. All screens must have the same
// size, view, level and source. The zero value has seen no screen.
type Places struct {
	first map[mode]*arrangement
}

// mode has what may change the places during a run.
type mode struct {
	nodes   int
	byTicks bool
}

// arrangement describes the places of a screen.
type arrangement struct {
	picture string
	// fixed has a line for each pane and title.
	fixed []string
	// items has the position of each node and each field of a Ready. A pane that scrolls need not show all of them.
	items map[string]itemPlace
}

type itemPlace struct {
	x, y    int
	picture string
}

// Compare draws a frame, and returns an error if one of its places differs from an earlier screen in its mode.
func (p *Places) Compare(f *frame.Frame, w, h int) error {
	now, key := arrange(f, w, h), mode{len(f.Nodes()), f.Tick != nil}
	first := p.first[key]
	if first == nil {
		if p.first == nil {
			p.first = map[mode]*arrangement{}
		}
		p.first[key] = now
		return nil
	}
	if !slices.Equal(first.fixed, now.fixed) {
		return fmt.Errorf("only in the first screen: %s\n%s\nonly in step %d: %s\n%s",
			without(first.fixed, now.fixed), first.picture, f.At, without(now.fixed, first.fixed), now.picture)
	}
	for _, name := range slices.Sorted(maps.Keys(now.items)) {
		place := now.items[name]
		old, isKnown := first.items[name]
		if isKnown && (old.x != place.x || old.y != place.y) {
			return fmt.Errorf("%s is at %d,%d in\n%s\nand at %d,%d in step %d\n%s", name, old.x, old.y, old.picture, place.x, place.y, f.At, now.picture)
		}
		first.items[name] = place
	}
	return nil
}

func without(lines, others []string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) }), "; ")
}

func arrange(f *frame.Frame, w, h int) *arrangement {
	drawn, l := scene.Draw(f, w, h), scene.Layout(f, w, h)
	a := &arrangement{picture: drawn.Render(grid.Plain()), items: map[string]itemPlace{}}
	for p, r := range l.Panes {
		a.fixed = append(a.fixed, fmt.Sprintf("the pane %q at %v", frame.Pane(p), r))
	}
	for _, panel := range l.Panels() {
		a.fixed = append(a.fixed, fmt.Sprintf("a frame at %v", panel.Rect))
		unlight(drawn.Canvas().Sub(grid.Rect{X: panel.X + len("+-- "), Y: panel.Y, W: panel.W, H: 1}))
	}
	a.fixed = append(a.fixed, fmt.Sprintf("the caption at %v", l.Status), fmt.Sprintf("the text at %v", l.Lesson))
	for y := range h {
		a.fixed = append(a.fixed, findTitles(drawn.Canvas().Row(y), y)...)
	}
	for _, area := range slices.Backward(drawn.HitAreas) { // so that the first area of an item counts
		if name := nameOfFixedItem(area); name != "" && !area.Rect.Empty() {
			a.items[name] = itemPlace{area.Rect.X, area.Rect.Y, a.picture}
		}
	}
	return a
}

// unlight gives the title at the beginning of a row its usual style. The frame with the focus has another one.
func unlight(row grid.Canvas) {
	width := 0
	for sign := range row.Cells {
		if grid.IsLine(sign) {
			break
		}
		width++
	}
	row.Sub(grid.Rect{W: width, H: 1}).Restyle(paint.Replacing(paint.AccentStrong, paint.Title))
}

// nameOfFixedItem names an item that has a row or a column of its own. It returns "" for the items of lists.
func nameOfFixedItem(area frame.HitArea) string {
	switch item := area.Item; {
	case item.Kind == frame.Node:
		return fmt.Sprintf("%v in the pane %q", item.Node, area.Pane)
	case item.Kind == frame.ReadyField && !strings.ContainsAny(item.Name, "[."):
		return fmt.Sprintf("the field %q in the pane %q", item.Name, area.Pane)
	}
	return ""
}

// firstWord matches the first word of a title. Numbers and the names of nodes are values.
var firstWord = regexp.MustCompile(`[A-Za-z]{2,}`)

// findTitles returns the column and the first word of each title in a row.
func findTitles(row grid.Canvas, y int) (titles []string) {
	var text []rune
	x := 0
	end := func() {
		if word := firstWord.FindString(string(text)); word != "" {
			titles = append(titles, fmt.Sprintf("the title %q at %d,%d", word, x-len(text), y))
		}
		text = nil
	}
	for sign, style := range row.Cells {
		if style&^grid.Highlight == paint.Title {
			text = append(text, sign)
		} else {
			end()
		}
		x++
	}
	end()
	return titles
}
