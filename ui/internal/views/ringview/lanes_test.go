package ringview

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// This file has the laws of the picture. They follow the lanes in the drawn cells, as an eye does.

// N and M stand for two nodes.
var randomCommands = []string{
	"put x N", "put a-long-key a-long-value via M", "run 1", "run 3", "run 1 settled", "run 1 settled", "first 9 run 2", "first 17 run 2",
	"first 30 run 2", "campaign N", "crash N", "restart N", "isolate N", "partition N,M", "heal", "transfer N", "stall N 3",
}

// lawSizes are the pictures of 80×24, 120×35 and 170×45.
var lawSizes = [][2]int{{78, 12}, {118, 15}, {168, 18}}

// drawing is a picture with its plan. All places count from the corner of the picture.
type drawing struct {
	f    *frame.Frame
	rows [][]rune
	plan ringlayout.Plan
	// setting has all that may decide a place.
	setting string
}

// eachDrawing calls a function for the pictures of random runs. It returns "" or what is wrong.
func eachDrawing(t *testing.T, seeds int, check func(d drawing) string) {
	for seed := range uint64(seeds) {
		random, nodes := rand.New(rand.NewPCG(seed, 0)), []int{3, 5, 3, 4, 3, 7, 2, 9}[seed%8]
		s := session.New("")
		lines := []string{fmt.Sprintf("cluster seed=%d nodes=%d delay=%d prevote=%t", seed, nodes, seed%3, seed%5 == 0), "until leader != 0"}
		for range 15 {
			choose := strings.NewReplacer("N", fmt.Sprint(1+random.IntN(nodes)), "M", fmt.Sprint(1+random.IntN(nodes)))
			lines = append(lines, choose.Replace(randomCommands[random.IntN(len(randomCommands))]))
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
			checkSizes(t, f, lines[:i+1], check)
		}
		_ = s.Close()
	}
}

func checkSizes(t *testing.T, f *frame.Frame, script []string, check func(d drawing) string) {
	f.HasFrames = true
	for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
		for _, size := range lawSizes {
			spec := Spec(f)
			spec.W, spec.H = size[0], size[1]
			text := draw(f, spec.W, spec.H).Render(grid.Plain())
			d := drawing{f: f, setting: fmt.Sprint(spec)}
			d.plan, _ = ringlayout.Fit(spec)
			for row := range strings.SplitSeq(text+strings.Repeat("\n", spec.H), "\n") {
				d.rows = append(d.rows, []rune(row+strings.Repeat(" ", spec.W)))
			}
			if fault := check(d); fault != "" {
				t.Fatalf("%s, after %s:\n%s", fault, strings.Join(script, "; "), text)
			}
		}
	}
}

func (d drawing) text(r grid.Rect) string { return string(d.rows[r.Y][r.X:r.Right()]) }

// inRing returns the text of a place in the ring.
func (d drawing) inRing(r grid.Rect) string {
	return d.text(grid.Rect{X: r.X + d.plan.Origin.X, Y: r.Y + d.plan.Origin.Y, W: r.W, H: 1})
}

// arrows returns the groups of arrows and their labels, as the picture has made them.
func (d drawing) arrows() (groups [][]arrow, labels []label) {
	s, ring := newSource(d.f), d.plan.Ring
	wall, _ := ring.Divide(s.sides)
	r := newRouter(s, ring, wall)
	labels = r.route(tripFinder{s}.find()).labels
	return r.groups, labels
}

func TestEachLaneLeadsFromBoxToBox(t *testing.T) {
	count := 0
	eachDrawing(t, labtest.Size(8, 80), func(d drawing) string {
		groups, labels := d.arrows()
		for _, a := range slices.Concat(groups...) {
			count++
			for i, cell := range a.Cells {
				isInLabel := slices.ContainsFunc(labels, func(l label) bool { return l.place.Contains(cell.X, cell.Y) })
				signs := "─│╭╮╰╯┬┴├┤┼╌╎▶◀▲▼▷◁△▽↑↓●✓✗╳≈═║╔╗╚╝╠╣╦╩╬"
				if i == len(a.Cells)-1 && !a.isLost() {
					signs, isInLabel = "▶◀▲▼▷◁△▽", false
				}
				if !isInLabel && !strings.Contains(signs, d.inRing(cell.Rect())) {
					return fmt.Sprintf("the lane of %v has %q at %v", a.Message, d.inRing(cell.Rect()), cell)
				}
			}
		}
		return ""
	})
	if count < 500 {
		t.Errorf("only %d lanes were drawn", count)
	}
}

func TestEachArrowWithNewsHasTheNameThatTheListGivesIt(t *testing.T) {
	eachDrawing(t, labtest.Size(8, 80), func(d drawing) string {
		groups, _ := d.arrows()
		for _, group := range groups {
			for _, a := range group {
				if a.isQuiet || a.isLost() {
					continue
				}
				row := listMaker{wording{newSource(d.f)}}.formatRow(wave{a.trip, nil}, 200)
				name := regexp.MustCompile(`^save|final$|^please write|^.*?$`).FindString(row.text[0].Text) // the content can be left out
				if strings.HasSuffix(name, "final") {
					name = "final"
				}
				if label := d.inRing(a.Label.Rect); !strings.Contains(label, name) {
					return fmt.Sprintf("%v has the label %q, and the name %q in the list", a.Message, label, name)
				}
			}
		}
		return ""
	})
}

func TestATriangleHasAnArrowForEachDirectionWithAMessage(t *testing.T) {
	eachDrawing(t, labtest.Size(8, 80), func(d drawing) string {
		groups, _ := d.arrows()
		for _, m := range d.f.View().Messages {
			isOnLink := func(a arrow) bool { return a.From == m.From && a.To == m.To }
			if !d.plan.HasHub() && !slices.ContainsFunc(slices.Concat(groups...), isOnLink) {
				return fmt.Sprint(m.Message, " has no arrow")
			}
		}
		return ""
	})
}

// columnTitle matches the titles at the end of a row. The quorum and the notes stand before them.
var columnTitle = regexp.MustCompile(` (kv|timer|vote|commit|match)([ ─]+[a-z]+)*[ ─]*$`)

func TestAStepMovesNoRowAndNoColumn(t *testing.T) {
	first := map[string]string{}
	eachDrawing(t, labtest.Size(8, 80), func(d drawing) string {
		var places []string
		for _, table := range []grid.Rect{d.plan.Logs, d.plan.Numbers} {
			places = append(places, columnTitle.FindString(d.text(table)))
			for y := table.Y + 1; y < table.Bottom(); y++ {
				places = append(places, d.text(grid.Rect{X: table.X, Y: y, W: len(" n1")}))
			}
		}
		places = append(places, d.text(grid.Rect{X: d.plan.List.X, Y: d.plan.List.Y, W: len("-- Network")}))
		now := strings.Join(places, "|")
		if first[d.setting] == "" {
			first[d.setting] = now
		}
		if now != first[d.setting] {
			return fmt.Sprintf("the places %q were %q", now, first[d.setting])
		}
		return ""
	})
}

func TestAClickOnAnyCellOfARowSelectsItsMessage(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; ready 1")
	draw(f, 120, 15)
	spec := Spec(f)
	spec.W, spec.H = 120, 15
	plan, _ := ringlayout.Fit(spec)
	for x := plan.List.X; x < plan.List.Right(); x++ {
		if area := f.HitAt(x, plan.List.Y+1); area == nil || area.Item.Kind != frame.Message {
			t.Fatalf("column %d has %v", x, area)
		}
	}
}

func TestNotesWithoutRoomAreCounted(t *testing.T) {
	all := []note{noteOf(paint.Text, "first"), noteOf(paint.Text, "second"), noteOf(paint.Text, "third")}
	for size, want := range map[grid.Rect]string{{W: 21, H: 1}: "first second third", {W: 17, H: 1}: "first second +1", {W: 7, H: 1}: "fi… +2"} {
		g := grid.New(size.W, size.H)
		fillRow(size, all, 1).draw(&frame.Frame{}, g.Canvas())
		if got := strings.Join(strings.Fields(g.Render(grid.Plain())), " "); got != want {
			t.Errorf("%v has %q, want %q", size, got, want)
		}
	}
}

func TestOnlyANoteThatIsTooLongIsWrapped(t *testing.T) {
	all := []note{noteOf(paint.Text, "committed, not applied")}
	for width, want := range map[int]int{21: 2, 22: 1} {
		if got := wrapFirst(all, width); len(got) != want {
			t.Errorf("%d columns have the notes %v", width, got)
		}
	}
}
