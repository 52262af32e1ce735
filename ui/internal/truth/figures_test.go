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
)

// This file checks the numbers and signs that belong to no text of the catalogue. It draws whole screens, and reads each
// item where a click would select it. So it does not depend on the layout.

// figure is a number or a sign in the items of one kind in a pane.
type figure struct {
	pane frame.Pane
	kind frame.Kind
	// pattern finds the figure in the text of an item.
	pattern string
	// want returns the right text of the pattern's groups, joined by spaces. It returns nil if the match is not the figure.
	want func(s *sighting) any
}

// sighting is a match of a figure's pattern.
type sighting struct {
	*moment
	item frame.Item
	// n is the node of the item, nil for none.
	n      *view.Node
	groups []string
	f      *frame.Frame
	area   frame.HitArea
	text   string
}

// number returns group i, from 0, which has a number or the name of a node.
func (s *sighting) number(i int) (n uint64) {
	_, _ = fmt.Sscan(strings.TrimPrefix(s.groups[i], "n"), &n)
	return n
}

// spaced joins values by spaces.
func spaced(values ...any) string { return strings.TrimSpace(fmt.Sprintln(values...)) }

func TestEachFigureIsTrue(t *testing.T) {
	labtest.OnlyLong(t)
	figures := slices.Concat(cardFigures(), logFigures(), readyFigures(), messageFigures(), tableFigures(), fileFigures())
	j := figureJudge{t: t, figures: figures, judged: make([]int, len(figures)), wrong: make([]bool, len(figures))}
	for _, f := range figures {
		j.patterns = append(j.patterns, regexp.MustCompile(f.pattern))
	}
	for seed := 1; seed <= labtest.Size(1, 100); seed++ {
		r, random := generate(seed), rand.New(rand.NewPCG(uint64(seed), 0))
		for _, size := range [][2]int{{50, 60}, {80, 24}, {120, 40}, {200, 60}} {
			at := random.IntN(r.lab.Len())
			if _, err := r.session.Do(fmt.Sprint("goto ", at)); err != nil {
				t.Fatal(err)
			}
			m := &moment{run: r, at: at, v: &r.lab.Step(at).View, results: map[string]any{}}
			for page := range frame.Pages {
				j.screen(m, shownFrame(r.session, page, m.nodesOfPanes()[0]), size)
			}
			list := shownFrame(r.session, frame.ClusterPage, 1)
			list.Zoom = frame.MessagesPane // without the nodes, the messages are a list
			j.screen(m, list, size)
			fields := shownFrame(r.session, frame.ReadyPage, m.nodesOfPanes()[0])
			fields.Zoom = frame.FieldsPane // it has the entries and the messages
			j.screen(m, fields, size)
			arrows := shownFrame(r.session, frame.SpaceTimePage, 1)
			arrows.Unfolded = true // it has all labels
			j.screen(m, arrows, size)
			m.close()
		}
		_ = r.session.Close()
	}
	for i, f := range figures {
		if j.judged[i] == 0 && labtest.Whole() {
			t.Errorf("no screen has %q in the pane %v", f.pattern, f.pane)
		}
	}
}

// figureJudge has the state of each figure, by its index. It reports a wrong figure once.
type figureJudge struct {
	t        *testing.T
	figures  []figure
	patterns []*regexp.Regexp
	judged   []int
	wrong    []bool
}

func (j *figureJudge) screen(m *moment, f *frame.Frame, size [2]int) {
	p := &panePicture{f: f, read: map[grid.Rect]string{}, rows: rowsOf(drawInto(f, size[0], size[1]))}
	for _, a := range f.HitAreas {
		for i, fig := range j.figures {
			if fig.pane != a.Pane || fig.kind != a.Item.Kind || a.Rect.Empty() {
				continue
			}
			text := strings.TrimPrefix(p.words(a.Rect), "▸ ")
			for _, match := range j.patterns[i].FindAllStringSubmatch(text, -1) {
				j.judge(i, &sighting{moment: m, item: a.Item, n: m.v.Node(a.Item.Node), groups: match[1:], f: f, area: a, text: text})
			}
		}
	}
}

func (j *figureJudge) judge(i int, s *sighting) {
	want := j.figures[i].want(s)
	if want == nil {
		return
	}
	j.judged[i]++
	if got := strings.Join(strings.Fields(strings.Join(s.groups, " ")), " "); got != fmt.Sprint(want) && !j.wrong[i] {
		j.wrong[i] = true
		j.t.Errorf("%s, step %d, view %v, pane %v: %q finds %q, want %q, in\n%s", s.name, s.at, s.f.Page, s.area.Pane, j.figures[i].pattern, got, want, s.text)
	}
}
