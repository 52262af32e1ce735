package scene

import (
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
)

var (
	// setField matches the verb, the name and the value of one of the five parts, if it is set.
	setField      = regexp.MustCompile(`(?m)^( +(?:save|send|apply|save\+apply) +(?:HardState|\w*Entries|Messages|Snapshot) +)([^ –].*)`)
	letterOrDigit = regexp.MustCompile(`\w`)
)

// measureReady returns the box of the Ready, and the number of letters and digits in its values. It fails unless the values
// stand in one column, and the destinations in another.
func measureReady(t *testing.T, f *frame.Frame, w, h int) (box string, amount int) {
	t.Helper()
	box = strings.Join(rowsOf(drawInto(f, w, h), Layout(f, w, h).Panes[frame.FieldsPane]), "\n")
	values, destinations := map[int]bool{}, map[int]bool{}
	for _, field := range setField.FindAllStringSubmatch(box, -1) {
		values[len(field[1])] = true
		if head := strings.IndexAny(field[0], "▷▶"); head >= 0 {
			destinations[grid.Width(field[0][:head])] = true
		}
		amount += len(letterOrDigit.FindAllString(field[2], -1))
	}
	if !strings.Contains(box, "apply") || len(values) > 1 || len(destinations) > 1 {
		t.Fatalf("at %dx%d, values begin in the columns %v, and arrows end in %v:\n%s", w, h, values, destinations, box)
	}
	return box, amount
}

func TestALargerScreenNeverShowsLessOfAReady(t *testing.T) {
	for seed := range labtest.Size(3, 45) {
		d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 1)).IntN)
		f := randomRun(t, d, 1+(2+2*seed)%9)
		f.Timers = func() *ticksummary.Summary { return &ticksummary.Summary{After: f.View()} }
		for at := 1; at <= f.Newest; at++ {
			if s := f.Step(at); s.Kind != view.KindTake || s.NewReady() == nil || d(3) > 0 {
				continue
			}
			showStep(f, at)
			f.Page, f.Ring = frame.Page(d(2)), d(2) == 0
			between := [2]int{80 + d(120), 24 + d(30)}
			for _, sizes := range [][][2]int{{{80, 24}, {120, 35}, {160, 45}, {200, 60}}, {{80, 24}, between}} {
				smaller, least := "", 0
				for _, size := range sizes {
					box, amount := measureReady(t, f, size[0], size[1])
					if amount < least {
						t.Fatalf("%v at %v has\n%s\nbut a smaller screen has\n%s", f.Page, size, box, smaller)
					}
					smaller, least = box, amount
				}
			}
		}
	}
}
