package screen

import (
	"fmt"
	"runtime"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// Steps share the parts of the view that they do not change. A complete view for each step would
// need some kilobytes.
func TestAStepNeedsLittleMemory(t *testing.T) {
	labtest.OnlyLong(t)
	const steps, limitBytes = 100_000, 600
	s := elected(t, 120, 40)
	before := heap()
	s.Do("step 100000")
	_ = s.M.View()
	if grown := (heap() - before) / steps; grown > limitBytes {
		t.Errorf("a step needs %d bytes, want at most %d", grown, limitBytes)
	}
	if s.M.Viewer.Len() < steps {
		t.Fatalf("only %d steps were made", s.M.Viewer.Len())
	}
	if got := s.M.Viewer.View().Step; got != s.M.Viewer.Newest() {
		t.Errorf("step %d is shown, the newest is %d", got, s.M.Viewer.Newest())
	}
}

// heap returns the size of the heap after a garbage collection, in bytes.
func heap() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}

// The selected node has taken its last Ready long ago. No view may search all steps for it.
func TestAViewReadsFewSteps(t *testing.T) {
	s := elected(t, 200, 60)
	s.Do("crash 1", "step 20000")
	s.Press("alt+1")
	for p := range frame.Pages {
		s.Press(fmt.Sprint(int(p) + 1))
		f, read := s.M.Frame(), map[int]bool{}
		limit := frame.LookBack + 1
		if p <= frame.ReadyPage { // beside the search of the loop, the events list steps from before the idle time
			limit += s.M.Layout().Panes[frame.EventsPane].H
		}
		f.Step = func(i int) *view.Step {
			read[i] = true
			if len(read) > limit {
				t.Fatalf("the view %v reads more than %d steps", p, limit)
			}
			return s.M.Viewer.Step(i)
		}
		drawInto(f, s.M.Width, s.M.Height)
	}
}
