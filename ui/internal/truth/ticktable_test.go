package truth

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/views/readytable"
)

// This file checks the table of a tick. Each row must be one Ready that raft has returned, and each Ready must have a row or be
// counted. The judge reads the state before each take, as in readytable_test.go.

// drawnTick is the table of a tick, with the takes of that tick.
type drawnTick struct {
	*run
	before, at int
	takes      []take
	lines      []string
	// rows has the take of each line that has a Ready of the tick.
	rows map[int]take
}

func TestEachRowOfATickIsOneReadyOfRaft(t *testing.T) {
	sizes := [][2]int{{78, 6}, {118, 8}, {168, 60}, {78, 60}}
	for seed := range labtest.Size(5, 80) {
		if runsAsCode(seed) { // raft can drop entries that the judge's logs still have
			continue
		}
		r := generate(seed)
		takes := findTakes(r)
		t.Run(r.name, func(t *testing.T) {
			f := frametest.Showing(r.session, frame.ClusterPage)
			for at := 1; at < r.lab.Len(); at++ {
				if isLastOfTick := at+1 == r.lab.Len() || r.lab.Step(at+1).Tick != r.lab.Step(at).Tick; isLastOfTick {
					size := sizes[r.lab.Step(at).Tick%len(sizes)]
					drawTick(t, r, f, takes, at, size).check(t)
				}
			}
		})
		r.session.Close()
	}
}

func drawTick(t *testing.T, r *run, f *frame.Frame, takes []take, at int, size [2]int) *drawnTick {
	f.At, f.Tick, f.HitAreas, f.Texts = at, ticksummary.At(r.lab.Kept(), at), nil, frame.Texts{}
	f.TickRow = f.Tick.Highlight(f.View().Nodes[at%len(f.View().Nodes)].ID)
	g := grid.New(size[0], size[1])
	readytable.DrawTick(f, frame.FieldsPane, g.Canvas())
	d := &drawnTick{run: r, before: f.Tick.Before.Step, at: at, rows: map[int]take{}}
	d.lines = say.Each(rowsOf(g), func(row []rune) string { return fmt.Sprintf("%-*s", size[0], string(row)) })
	d.takes = slices.DeleteFunc(slices.Clone(takes), func(k take) bool { return k.step.Step <= d.before || k.step.Step > at })
	for _, a := range f.HitAreas {
		if a.Item.Step <= d.before {
			continue
		}
		i := slices.IndexFunc(d.takes, func(k take) bool { return k.step.Step == a.Item.Step && k.step.Node == a.Item.Node })
		if i < 0 {
			t.Fatalf("row %d leads to step %d, which takes no Ready of the tick:\n%s", a.Rect.Y, a.Item.Step, d)
		}
		if !strings.Contains(d.lines[a.Rect.Y], "└") {
			d.rows[a.Rect.Y] = d.takes[i]
		}
	}
	return d
}

func (d *drawnTick) String() string {
	return fmt.Sprintf("step %d\n%s", d.at, strings.Join(d.lines, "\n"))
}

// column returns the column in which a title begins.
func (d *drawnTick) column(title string) int {
	return len([]rune(d.lines[1][:strings.Index(d.lines[1], " "+title)+1]))
}

var (
	hiddenRows       = regexp.MustCompile(` · (\d+) more`)
	foldedHeartbeats = regexp.MustCompile(`^ +(\d+) Read(?:y|ies) with only heartbeats(?: ·| *$)`)
	ticksInTitle     = regexp.MustCompile(`Tick (\d+)(?:–(\d+))?`)
	rolesInRemark    = regexp.MustCompile(`└ (timeout: )?([a-z-]+)→([a-z-]+)`)
	receivedInRow    = regexp.MustCompile(`^(?:… )?(Msg\w+)(?:.* ← (n\d))?`)
)

func (d *drawnTick) check(t *testing.T) {
	starts := append(say.Each([]string{"HardState", "Entries", "Messages", "Committed", "Snap"}, d.column), len([]rune(d.lines[1])))
	for y, k := range d.rows {
		if !strings.Contains(d.lines[y], k.step.Node.String()+" ") {
			t.Fatalf("row %d is not that of %s:\n%s", y, k.name(), d)
		}
		checkCells(t, d.lines[y], starts, k)
		got := strings.TrimSpace(string([]rune(d.lines[y])[d.column("got"):starts[0]]))
		if fault := d.findInputFault(k, got, y); fault != "" {
			t.Fatalf("%s: %s:\n%s", k.name(), fault, d)
		}
		if said := ticksInTitle.FindStringSubmatch(d.lines[0]); said != nil && !slices.Contains(said[1:], strconv.Itoa(k.step.Tick)) {
			t.Fatalf("%s is of tick %d:\n%s", k.name(), k.step.Tick, d)
		}
	}
	if fault := d.findCountFault(); fault != "" {
		t.Fatalf("%s:\n%s", fault, d)
	}
}

// findCountFault checks that no Ready is left out in silence, or beside an empty row.
func (d *drawnTick) findCountFault() string {
	left := slices.DeleteFunc(slices.Clone(d.takes), func(k take) bool {
		return slices.ContainsFunc(slices.Collect(maps.Values(d.rows)), func(shown take) bool { return shown.step == k.step })
	})
	folded, hidden := 0, 0
	if said := foldedHeartbeats.FindStringSubmatch(d.lines[len(d.lines)-1]); said != nil && len(left) > 0 {
		folded, _ = strconv.Atoi(said[1])
	}
	if said := hiddenRows.FindStringSubmatch(d.lines[0]); said != nil {
		hidden, _ = strconv.Atoi(said[1])
	}
	switch hasEmptyRow := strings.TrimSpace(d.lines[len(d.lines)-1]) == ""; {
	case hasEmptyRow && len(left)+hidden > 0:
		return "a row is left out beside an empty one"
	case hidden == 0 && (folded != len(left) || slices.ContainsFunc(left, hasMoreThanHeartbeats)):
		return fmt.Sprint(len(left), " Readies have no row")
	case hidden > 0 && hidden+folded < len(left):
		return fmt.Sprint(len(left), " Readies are hidden")
	case len(d.takes) > 0 && strings.Count(strings.Join(d.lines[2:], ""), "▸") != 1:
		return "not one row is highlighted"
	}
	return ""
}

// findInputFault compares what a row says that its node has got, and the remark below it, with the steps before the take.
func (d *drawnTick) findInputFault(k take, got string, y int) string {
	inputs := d.inputsOf(k)
	if said := receivedInRow.FindStringSubmatch(got); said != nil {
		isNamed := func(s *view.Step) bool {
			return s.Kind == view.KindDeliver && s.Message.Type.String() == said[1] && (said[2] == "" || s.Message.From.String() == said[2])
		}
		isQueued := k.node.Threads != nil // the append thread can release an earlier message
		if !slices.ContainsFunc(inputs, isNamed) && !isQueued {
			return "it has not got " + got
		}
	}
	if y+1 == len(d.lines) { // the title counts the remark
		return ""
	}
	inTick := slices.DeleteFunc(inputs, func(s *view.Step) bool { return s.Step <= d.before })
	return d.findRemarkFault(k, inTick, d.lines[y+1])
}

// inputsOf returns the steps of a node since its previous take, or since its start.
func (d *drawnTick) inputsOf(k take) (inputs []*view.Step) {
	for at := k.step.Step - 1; at > 0; at-- {
		s := d.lab.Step(at)
		if s.Node != k.step.Node {
			continue
		}
		if s.Kind == view.KindTake || !isUp(d.lab.Step(at-1).View.Node(s.Node)) {
			break
		}
		inputs = slices.Insert(inputs, 0, s)
	}
	return inputs
}

// findRemarkFault checks that the line after a row has the change of its node's role, and the reason of a rejection.
func (d *drawnTick) findRemarkFault(k take, inputs []*view.Step, remark string) string {
	said, role := rolesInRemark.FindStringSubmatch(remark), k.node.Role
	if len(inputs) > 0 {
		role = d.lab.Step(inputs[0].Step - 1).View.Node(k.node.ID).Role
	}
	rejects := slices.ContainsFunc(inputs, func(s *view.Step) bool {
		return hasEvent(s, func(e *view.Event) bool { return e.Kind == view.Rejected && e.Node == k.node.ID })
	})
	switch {
	case said == nil && role != k.node.Role:
		return "its change of role is missing"
	case said != nil && (said[2] != role.String() || said[3] != k.node.Role.String()):
		return fmt.Sprintf("it has gone from %v to %v", role, k.node.Role)
	case rejects != strings.Contains(remark, "refuses: ") && !strings.Contains(remark, "…"):
		return fmt.Sprint("that it refuses something is ", rejects)
	}
	return ""
}
