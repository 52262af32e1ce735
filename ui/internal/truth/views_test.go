package truth

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
)

// This file has the laws of views 3 to 9.

var detailPages = []frame.Page{
	frame.LogsPage, frame.SpaceTimePage, frame.ProgressPage, frame.KeyValuePage, frame.DiskPage, frame.EventsPage, frame.InsidePage,
}

// drawnView is a screen with one of these views.
type drawnView struct {
	*frame.Frame
	grid   *grid.Grid
	layout frame.Layout
	lines  []string
}

var viewLaws = []func(drawnView) error{findCutWithoutSign, findCutBesideRoom, findUnannouncedRows, findUnmarkedArrow, findWrongOtherNode}

func TestViewsThreeToNineHideNothingSilently(t *testing.T) {
	first, last := chosenSeeds(t, labtest.Size(2, 60))
	for seed := first; seed <= last; seed++ {
		r := generate(seed)
		r.past.Grow(r.lab, r.lab.Len())
		for _, step := range r.someSteps(rand.New(rand.NewPCG(uint64(seed), 0)), 3) {
			m := r.moment(step)
			for _, page := range detailPages {
				checkView(t, fmt.Sprintf("seed %d, step %d", seed, step), m.frame(page, m.v.Nodes[step%len(m.v.Nodes)].ID))
			}
			m.close()
		}
		_ = r.session.Close()
	}
}

func checkView(t *testing.T, name string, f *frame.Frame) {
	f.Ring = true
	for _, in := range []lang.Language{f.Language, lang.Chinese.Naming(f.View()).ForEntriesOf(f.View()).Brief(true)} {
		f.Language, f.Texts, f.Memo = in, nil, nil
		for _, size := range [][2]int{{80, 24}, {120, 35}, {200, 50}} {
			g := drawInto(f, size[0], size[1])
			text := g.Render(grid.Plain())
			d := drawnView{f, g, scene.Layout(f, size[0], size[1]), strings.Split(text, "\n")}
			for _, law := range viewLaws {
				if err := law(d); err != nil {
					t.Errorf("%s, view %v at %v: %v\n%s", name, f.Page, size, err, text)
				}
			}
		}
	}
}

// textIn returns the first row of a rectangle.
func (d drawnView) textIn(r grid.Rect) string {
	var b strings.Builder
	for x, line := 0, d.lines[r.Y]; line != "" && x < r.Right(); {
		sign, width := grid.First(line)
		if x >= r.X {
			b.WriteString(sign)
		}
		x, line = x+width, line[len(sign):]
	}
	return b.String()
}

func findCutWithoutSign(d drawnView) error {
	at := d.grid.Overflow()
	isAnnounced := at.W > 1 && strings.Contains(d.textIn(d.layout.Panes[d.layout.At(at.X, at.Y)]), "↓")
	if at.Empty() || isAnnounced {
		return nil
	}
	return fmt.Errorf("a text is cut after %v", at)
}

// cutBesideRoom matches a cut word with more blanks after it than a column of numbers has.
var cutBesideRoom = regexp.MustCompile(`[\pL=]… {12}`)

func findCutBesideRoom(d drawnView) error {
	for _, r := range d.layout.Panes[:frame.TimelinePane] {
		for y := r.Y; y < r.Bottom(); y++ {
			if text := d.textIn(grid.Rect{X: r.X, Y: y, W: r.W}); cutBesideRoom.MatchString(text) {
				return fmt.Errorf("%q is cut beside blank room", text)
			}
		}
	}
	return nil
}

var namesHiddenRows = regexp.MustCompile(`[↑↓]|\d…\d`)

// findUnannouncedRows looks for a list with items that only the arrow keys reach. Time has no end, so the events and the
// diagram are left out, and so are the identifiers of view 9.
func findUnannouncedRows(d drawnView) error {
	endless := []frame.Pane{frame.EventsPane, frame.SpaceTimePane, frame.InsidePane, frame.TimelinePane, frame.NoPane}
	for _, a := range d.HitAreas {
		isHidden := a.Rect.Empty() && !a.ClickOnly && !slices.Contains(endless, a.Pane)
		if isHidden && !namesHiddenRows.MatchString(d.textIn(d.layout.Panes[a.Pane])) {
			return fmt.Errorf("the title of the pane %v does not say that it has more rows", a.Pane)
		}
	}
	return nil
}

// findUnmarkedArrow looks for a refusal or a snapshot that has arrived, and whose row of the diagram does not say so.
func findUnmarkedArrow(d drawnView) error {
	for _, a := range d.HitAreas {
		if a.Pane != frame.SpaceTimePane || a.Item.Kind != frame.Message || a.Rect.H != 1 || !strings.ContainsAny(d.textIn(a.Rect), "◀▶") {
			continue
		}
		m, row := d.findDelivered(int(a.Item.Number)), d.lines[a.Rect.Y]
		switch {
		case m == nil:
		case m.Reject && !strings.Contains(row, "✗"), m.Snapshot != nil && !strings.Contains(row, "Snap"):
			return fmt.Errorf("the arrow of %v in row %d has no label", m, a.Rect.Y)
		}
	}
	return nil
}

func (d drawnView) findDelivered(id int) *view.Message {
	for at := d.Newest; at >= d.Oldest; at-- {
		if s := d.Step(at); s.Kind == view.KindDeliver && s.Message.ID == id {
			return s.Message
		}
	}
	return nil
}

// otherNodeRow matches a row of the table of the other nodes in view 7.
var otherNodeRow = regexp.MustCompile(`^   n(\d) +(\d+) +(\S+) +(\d+) +(\d+) +(\d+) `)

func findWrongOtherNode(d drawnView) error {
	for _, line := range d.lines {
		if row := otherNodeRow.FindStringSubmatch(line); row != nil && d.Page == frame.DiskPage {
			saved := d.View().Node(view.NodeID(row[1][0] - '0')).Disk
			if got, want := strings.Join(row[2:], " "), fmt.Sprint(saved.Term, " ", d.Node(saved.Vote), " ", saved.Commit, saved.Last, saved.Snapshot); got != want {
				return fmt.Errorf("n%s has saved %s, and not %s", row[1], want, got)
			}
		}
	}
	return nil
}
