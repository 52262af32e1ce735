//go:build linux

package class

import (
	"fmt"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/ui/frame"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/screen/screentest"
)

// studentMB is half of the default of --memory. The garbage collector can double it.
const studentMB = 1000

// BenchmarkStudentAtAllLimits uses all counted limits of a student at once. Its peak is that of the process, so run it alone.
func BenchmarkStudentAtAllLimits(b *testing.B) {
	defer func(size int64) { wal.SegmentSizeBytes = size }(wal.SegmentSizeBytes)
	wal.SegmentSizeBytes = 64 << 10 // as in raftviz serve
	g := newGuest(NewHall(1), GuestKey{}, Terminal{}, Return{})
	g.hall.enter(&Seat{guest: g})
	var all []*program
	for range g.Rights().Screens {
		all = append(all, fullScreen(b, g))
	}
	all[0].exhaust("put %d ", "the files of your clusters", "settle")
	for _, s := range all {
		s.watchLargeValues()
	}
	var heap runtime.MemStats
	var usage syscall.Rusage
	runtime.GC()
	runtime.ReadMemStats(&heap)
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage)
	b.ReportMetric(float64(heap.HeapAlloc)/1e6, "kept-MB")
	b.ReportMetric(float64(usage.Maxrss<<10)/1e6, "peak-MB")
	if heap.HeapAlloc > studentMB*1e6 || usage.Maxrss<<10 > 2*studentMB*1e6 {
		b.Errorf("the student keeps %d MB with a peak of %d MB, want at most %d and twice that", heap.HeapAlloc/1e6, usage.Maxrss<<10/1e6, studentMB)
	}
	runtime.KeepAlive(all)
}

// fullScreen returns the largest screen of a guest, with all branches. Each has nine nodes, and all but the last have all
// steps. These are large, because many messages are in flight.
func fullScreen(b *testing.B, g *guest) *program {
	const slow = "cluster nodes=9 seed=1 delay=30 election=200"
	s := &program{screentest.Open(b, maxGuestWidth, maxGuestHeight, screen.Options{Role: g, Commands: []string{slow}}.Probe)}
	s.SetMaxWait(time.Hour)
	for left := screen.GuestLimits.Branches - 1; left > 0; left-- {
		s.Enter("run 100000")
		s.Status("run 100000", "no more are allowed")
		if left > 1 {
			s.Enter(slow)
		}
	}
	s.Enter("cluster nodes=9 seed=1")
	s.Enter("until leader != 0")
	return s
}

// exhaust runs lines of the largest size, each followed by the other lines, until a limit refuses one.
func (s *program) exhaust(format, limit string, others ...string) {
	for i := 0; ; i++ {
		long := (fmt.Sprintf(format, i) + strings.Repeat("x", screen.GuestLimits.Line))[:screen.GuestLimits.Line]
		for _, line := range append([]string{long}, others...) {
			if s.Enter(line); s.M.Status().Error {
				s.Status(line, limit)
				return
			}
		}
	}
}

// watchLargeValues sets all watches, evaluates them with almost their whole budget, and draws each view.
func (s *program) watchLargeValues() {
	for i := range 10 {
		line := fmt.Sprintf(`watch map(1..11, repeat("\x00", 1000000 - step - %d))`, i)
		s.Enter(line)
		s.Status(line, `= ["\x00`)
	}
	if s.Enter("rewind"); !strings.Contains(s.M.Status().Note, "has changed") {
		s.T.Fatal("no watch has stopped:", s.M.Status().Note)
	}
	s.Enter("") // closes any dialog
	for page := range frame.Pages {
		s.Press(fmt.Sprint(int(page) + 1))
		_ = s.M.View()
	}
}
