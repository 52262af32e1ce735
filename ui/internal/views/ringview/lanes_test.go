package ringview

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file follows the lanes in the drawn cells, as an eye does.

type spot struct{ x, y int }

var (
	west, east, north, south = spot{-1, 0}, spot{1, 0}, spot{0, -1}, spot{0, 1}
	headFor                  = map[spot]rune{west: '◁', east: '▷'}
	// armsOf has the sides that a sign of a line connects.
	armsOf = map[rune][]spot{
		'─': {west, east}, '│': {north, south}, '╭': {east, south}, '╮': {west, south}, '╰': {east, north}, '╯': {west, north},
	}
)

func (s spot) plus(step spot) spot { return spot{s.x + step.x, s.y + step.y} }

// drawing is the ring of a screen.
type drawing struct {
	signs  map[spot]rune
	styles map[spot]grid.Style
	boxes  []grid.Rect
	// isFollowed has the cells that belong to a lane.
	isFollowed map[spot]bool
}

// readDrawing reads the cells outside the boxes. A blank with a style is the margin of a word, and the others are left out.
func readDrawing(g *grid.Grid, ring ringlayout.Ring) drawing {
	d := drawing{signs: map[spot]rune{}, styles: map[spot]grid.Style{}, boxes: ring.Boxes, isFollowed: map[spot]bool{}}
	var noStyle grid.Style
	for i := range ring.Area.W * ring.Area.H {
		at := spot{i % ring.Area.W, i / ring.Area.W}
		for sign, style := range g.Canvas().Sub(grid.Rect{X: at.x, Y: at.y, W: 1, H: 1}).Cells {
			if (sign != ' ' || style != noStyle) && d.boxAt(at) < 0 {
				d.signs[at], d.styles[at] = sign, style
			}
		}
	}
	d.addMargins()
	return d
}

// addMargins makes a blank a part of a word if it joins that to the rest of its label, to a level line or to a head.
func (d drawing) addMargins() {
	var margins []spot
	for at := range d.signs {
		for _, step := range []spot{west, east} {
			blank := at.plus(step)
			beyond := blank.plus(step)
			isOfSameWord := d.isText(beyond) && d.styles[at] == d.styles[beyond] && d.signs[at] != ' ' && d.signs[beyond] != ' '
			joins := isOfSameWord || slices.Contains(armsOf[d.signs[beyond]], spot{-step.x, 0}) || d.signs[beyond] == headFor[step]
			if d.isText(at) && d.signs[blank] == 0 && d.boxAt(blank) < 0 && (joins || d.boxAt(beyond) >= 0) {
				margins = append(margins, blank)
			}
		}
	}
	for _, at := range margins {
		d.signs[at] = ' '
	}
}

func (d drawing) boxAt(at spot) int {
	return slices.IndexFunc(d.boxes, func(box grid.Rect) bool { return box.Contains(at.x, at.y) })
}

func isHead(sign rune) bool { return strings.ContainsRune("▶▼◀▲▷▽◁△", sign) }

func (d drawing) isText(at spot) bool {
	sign := d.signs[at]
	return sign != 0 && armsOf[sign] == nil && !isHead(sign) && !strings.ContainsRune("╳═║╝╚╩╗╔╦╣╠╬╌╎", sign)
}

// wordAt returns the cells of the text in a cell.
func (d drawing) wordAt(at spot) (word []spot) {
	for d.isText(at.plus(west)) {
		at = at.plus(west)
	}
	for ; d.isText(at); at = at.plus(east) {
		word = append(word, at)
	}
	return word
}

// linesInto returns the new cells whose line leads into one of some cells.
func (d drawing) linesInto(cells []spot) (found []spot) {
	for _, cell := range cells {
		for _, step := range []spot{west, east, north, south} {
			if next := cell.plus(step); !d.isFollowed[next] && slices.Contains(armsOf[d.signs[next]], spot{-step.x, -step.y}) {
				found = append(found, next)
			}
		}
	}
	return found
}

// follow goes back from the end of a lane. It returns its number of words, and whether it leads to another box without a fork.
func (d drawing) follow(end spot) (words int, isWhole bool) {
	cells := []spot{end}
	for {
		for _, cell := range cells {
			d.isFollowed[cell] = true
		}
		steps := armsOf[d.signs[cells[0]]]
		lines := d.linesInto(cells)
		if steps != nil {
			lines = slices.DeleteFunc(lines, func(line spot) bool { return !slices.Contains(steps, spot{line.x - cells[0].x, line.y - cells[0].y}) })
		} else {
			steps = []spot{west, east, north, south}
		}
		around := neighbours(cells, steps)
		text := slices.IndexFunc(around, func(at spot) bool { return d.isText(at) && !d.isFollowed[at] })
		switch {
		case len(lines) > 0:
			if cells = lines[:1]; len(lines) > 1 {
				return words, false
			}
		case text >= 0 && !d.isText(cells[0]):
			cells = d.wordAt(around[text])
			words++
		default:
			return words, cells[0] != end && slices.ContainsFunc(around, func(at spot) bool { return d.boxAt(at) >= 0 })
		}
	}
}

func neighbours(cells, steps []spot) (all []spot) {
	for _, step := range steps {
		for _, cell := range cells {
			all = append(all, cell.plus(step))
		}
	}
	return all
}

// findTornLane returns what is wrong with the lanes, "" for nothing. It also counts the heads. Only a lane to a routine head
// may lack its word.
func (d drawing) findTornLane(area grid.Rect, routine map[spot]bool) (fault string, heads int) {
	for i := range area.W * area.H {
		if at := (spot{i % area.W, i / area.W}); isHead(d.signs[at]) {
			heads++
			beside := slices.DeleteFunc([]spot{at.plus(west), at.plus(east)}, func(s spot) bool { return !d.isText(s) || d.signs[s] == ' ' })
			isOfOther := slices.ContainsFunc(beside, func(s spot) bool { return d.isFollowed[s] })
			if words, isWhole := d.follow(at); !isWhole || words > 1 || words == 0 && !routine[at] {
				return fmt.Sprintf("the lane to %v has %d words; whole: %v", at, words, isWhole), heads
			}
			if isOfOther || slices.ContainsFunc(beside, func(s spot) bool { return !d.isFollowed[s] }) {
				return fmt.Sprintf("the head at %v touches the word of another lane", at), heads
			}
		}
	}
	for at, sign := range d.signs {
		isEquals := func(s spot) bool { return d.signs[s] == '=' }
		if sign == '…' && d.isFollowed[at] && unicode.IsLetter(d.signs[at.plus(west)]) && !slices.ContainsFunc(d.wordAt(at), isEquals) {
			return fmt.Sprintf("the word at %v is cut", at), heads
		}
		if armsOf[sign] != nil && !d.isFollowed[at] && !d.isOfLossOrLink(at) {
			return fmt.Sprintf("the line at %v leads to no head", at), heads
		}
	}
	return "", heads
}

// isOfLossOrLink reports whether a line reaches a cross or the dashes of an idle link, also through words.
func (d drawing) isOfLossOrLink(from spot) bool {
	seen, open := map[spot]bool{}, []spot{from}
	for ; len(open) > 0; open = open[1:] {
		at := open[0]
		steps := armsOf[d.signs[at]]
		if d.isText(at) {
			steps = []spot{west, east, north, south}
		}
		if strings.ContainsRune("╳╌╎", d.signs[at]) {
			return true
		}
		if !seen[at] {
			seen[at], open = true, append(open, neighbours([]spot{at}, steps)...)
		}
	}
	return false
}

// N and M stand for two nodes.
var commandsOfLanes = []string{
	"put x N", "put color N via M", "run 1", "run 3", "run 1 settled", "first 9 run 2", "first 17 run 2", "first 30 run 2", "campaign N",
	"crash N", "restart N", "isolate N", "partition N,M", "heal", "transfer N",
}

func TestEachLaneLeadsFromBoxToBoxWithOneWord(t *testing.T) {
	heads := 0
	for seed := range uint64(labtest.Size(12, 90)) {
		random, nodes := rand.New(rand.NewPCG(seed, 0)), 3+int(seed)%3
		s := session.New("")
		lines := []string{fmt.Sprintf("cluster seed=%d nodes=%d delay=%d", seed, nodes, seed/3%3), "until leader != 0"}
		for range 15 {
			choose := strings.NewReplacer("N", fmt.Sprint(1+random.IntN(nodes)), "M", fmt.Sprint(1+random.IntN(nodes)))
			lines = append(lines, choose.Replace(commandsOfLanes[random.IntN(len(commandsOfLanes))]))
		}
		for i, line := range lines {
			if _, err := s.Do(line); err != nil {
				continue
			}
			f := frametest.Showing(s, frame.ClusterPage)
			frametest.Select(f, max(frame.ActingNode(f.Step, 0, f.At), 1))
			if strings.HasSuffix(line, "settled") {
				f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
			}
			heads += checkLanes(t, f, lines[:i+1])
		}
		_ = s.Close()
	}
	if heads < 500 {
		t.Errorf("only %d lanes were drawn", heads)
	}
}

// placesOfRoutine returns the places of the heartbeats, their answers and the repeats that are in flight after a tick.
func placesOfRoutine(f *frame.Frame) map[spot]bool {
	places := map[spot]bool{}
	for i, m := range f.View().Messages {
		isTwin := func(o view.InFlight) bool {
			return o.From == m.From && o.To == m.To && o.Type == m.Type && o.Index == m.Index
		}
		isRoutine := m.IsPlainHeartbeat() || ticksummary.IsRepeat(f.View(), m.Message) || slices.ContainsFunc(f.View().Messages[:i], isTwin)
		for _, a := range f.HitAreas {
			if f.Tick != nil && isRoutine && a.Item.Kind == frame.Message && a.Item.Number == uint64(m.ID) {
				places[spot{a.Rect.X, a.Rect.Y}] = true
			}
		}
	}
	return places
}

func checkLanes(t *testing.T, f *frame.Frame, script []string) (heads int) {
	t.Helper()
	for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
		for _, size := range [][2]int{{80, 12}, {120, 15}, {160, 20}} {
			spec := Spec(f)
			spec.W, spec.H = size[0], size[1]
			plan, _ := ringlayout.Fit(spec)
			f.HitAreas = nil
			g := draw(f, spec.W, spec.H)
			fault, count := readDrawing(g, plan.Ring).findTornLane(plan.Area, placesOfRoutine(f))
			if heads += count; fault != "" {
				t.Errorf("%s, after %s:\n%s", fault, strings.Join(script, "; "), g.Render(grid.Plain()))
			}
		}
	}
	return heads
}
