package class

import (
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
	"weak"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/heapguard"
	"raftviz/ui/screen/screentest"
)

// The tests of this file measure the heap, so they are not parallel.

const (
	lossLine = "the server is out of memory, and has closed your clusters"
	// roomBytes is what the guests of a guarded hall can keep together.
	roomBytes = 48 << 20
)

func liveBytes() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// guard starts the guard of a hall, and returns its limit.
func guard(t *testing.T, h *Hall) (limitBytes int64) {
	limitBytes = liveBytes() + roomBytes
	go h.GuardMemory(t.Context(), limitBytes)
	return limitBytes
}

// student is a guest with a seat and a terminal of 80 columns. They have no quota, so only the guard limits their memory.
type student struct {
	*Seat
	t *testing.T
	// told is closed when the terminal has shown lossLine for the first time.
	told chan error
}

// seatStudent returns a student who has a lab of their own.
func seatStudent(t *testing.T, h *Hall) *student {
	s := &student{newTestSeat(t, h), t, make(chan error)}
	keys, keyboard := io.Pipe()
	t.Cleanup(func() { keyboard.Close() })
	told := s.told
	tell := sync.OnceFunc(func() { close(told) })
	terminal := writerFunc(func(text string) {
		if strings.Contains(ansi.Strip(text), lossLine) {
			tell()
		}
	})
	go func() { _ = s.Show(t.Context(), Terminal{Keys: keys, Screen: terminal, Width: 80, Height: 24}) }()
	s.waitUntil(func(m *screen.Model) bool { return m.View() != "" && !m.Busy() })
	s.openLab()
	return s
}

// answer presses a key in the offer to restore.
func (s *student) answer(key string) {
	s.waitUntil(func(*screen.Model) bool {
		s.guest.lostAt = s.guest.lostAt.Add(-readingTime)
		return true
	})
	s.program.Send(screentest.Runes(key))
	s.told = make(chan error)
}

// beginAgain puts off the offer, and opens a new lab.
func (s *student) beginAgain() {
	s.answer("l")
	s.openLab()
}

func (s *student) openLab() {
	s.waitUntil(func(m *screen.Model) bool {
		s.guest.files = nil
		m.Open(screen.Options{Commands: []string{"cluster"}})
		return true
	})
	s.waitUntil(func(m *screen.Model) bool { return m.View() != "" && !m.Busy() })
}

// waitUntil checks a condition in updates of the visible screen, until it holds.
func (s *student) waitUntil(holds func(m *screen.Model) bool) {
	s.t.Helper()
	for deadline, result := time.Now().Add(6*screentest.WaitLimit), make(chan bool, 1); time.Now().Before(deadline); {
		s.program.Send(func() { result <- holds(s.screens.Top()) })
		select {
		case <-s.Ended():
			s.t.Fatal("the screens have ended:", s.err)
		case held := <-result:
			if held {
				return
			}
		}
	}
	s.t.Fatal("timeout")
}

// run runs lines, and reports whether the guard has stopped one. Any other error fails the test.
func (s *student) run(lines ...string) (isStopped bool) {
	s.t.Helper()
	for _, line := range lines {
		ended := make(chan error, 1)
		var wasStopped func() bool
		s.waitUntil(func(m *screen.Model) bool {
			wasStopped = s.guest.account.Stopped
			if isStopped = s.guest.isLossNew || !s.guest.lostAt.IsZero(); !isStopped {
				m.Begin(line, func(out screen.Outcome) { ended <- out.Err })
			}
			return true
		})
		if isStopped {
			return true
		}
		select {
		case <-s.told:
			return true
		case err := <-ended:
			if wasStopped() {
				return true
			} else if err != nil {
				s.t.Fatalf("%.40s: %v", line, err)
			}
		}
	}
	return false
}

// pauseWatcher is a holder that keeps nothing. The guard calls it during each pause.
type pauseWatcher struct{ paused func() }

func (w *pauseWatcher) AwaitPause(time.Time)            { w.paused() }
func (*pauseWatcher) CancelSearch() bool                { return false }
func (*pauseWatcher) Measure(time.Time) heapguard.Usage { return heapguard.Usage{} }

// runThroughPause starts a line that reaches the engine in the guard's next pause, however fast the machine is. The channel
// gets its error.
func (s *student) runThroughPause(line string) <-chan error {
	ended, start := make(chan error, 1), make(chan struct{})
	s.waitUntil(func(m *screen.Model) bool {
		s.guest.account.Add(&pauseWatcher{sync.OnceFunc(func() { start <- struct{}{} })})
		m.BeginWork(command.Read(line), func(e *cmdrunner.Engine) cmdrunner.Outcome {
			<-start
			return e.Run(command.Read(line))
		}, func(out screen.Outcome) { ended <- out.Err })
		return true
	})
	return ended
}

// awaitGuard waits until the heap is within the limit.
func (s *student) awaitGuard(limitBytes int64) {
	s.waitUntil(func(*screen.Model) bool { return liveBytes() <= limitBytes })
}

func (s *student) lab() (lab weak.Pointer[cluster.Lab]) {
	s.waitUntil(func(m *screen.Model) bool {
		shown, ok := sceneOf(m)
		lab = weak.Make(shown.Lab)
		return ok
	})
	return lab
}

// exhaust repeats some lines until the guard stops the student. Then it waits until their cluster is freed.
func (s *student) exhaust(limitBytes int64, lines ...string) {
	s.t.Helper()
	lab := s.lab()
	for !s.run(lines...) {
		s.awaitGuard(limitBytes)
	}
	_ = received(s.t, s.told)
	s.waitUntil(func(*screen.Model) bool { runtime.GC(); return lab.Value() == nil })
}

var withLeader = []string{"settle", "campaign 1", "settle"}

func TestTheGuardStopsOnlyAGreedyGuest(t *testing.T) {
	cases := []struct{ name, once, repeated string }{
		{"waiting in a follower", "crash 1", "fill 110000"},
		{"in lost messages", "crash 1", "fill 110000; settle"},
		{"read from the WAL", "isolate 1; fill 30000; settle", "crash 1; restart 1"},
		{"in no message", "cluster nodes=1; given 1 log=1; until leader != 0", "fill 110000"},
	}
	for _, c := range cases[:labtest.Size(1, len(cases))] {
		t.Run(c.name, func(t *testing.T) {
			h := NewHall(1)
			greedy, ordinary := seatStudent(t, h), seatStudent(t, h)
			limit := guard(t, h)
			ordinary.run(slices.Concat(withLeader, []string{"put x 1", "run 30"})...)
			greedy.run(slices.Concat(withLeader, labtest.Lines(c.once))...)
			ended := ordinary.runThroughPause("run 100")
			greedy.exhaust(limit, labtest.Lines(c.repeated)...)
			if err := received(t, ended); err != nil {
				t.Error("the ordinary guest's command has ended with", err)
			}
			if ordinary.run(`expect tick == 130 && node(1).kv["x"] == "1"`) {
				t.Error("the ordinary guest is stopped")
			}
			greedy.beginAgain()
			if greedy.run(withLeader...) {
				t.Error("the greedy guest cannot begin again")
			}
		})
	}
}

func TestTheGuardLimitsTheSumOfAllGuests(t *testing.T) {
	h := NewHall(1)
	limit := guard(t, h)
	ordinary := seatStudent(t, h)
	ordinary.run(withLeader...)
	for range 6 { // each keeps about a quarter of the room
		seatStudent(t, h).run(slices.Concat(withLeader, []string{"crash 1", "fill 110000", "fill 110000"})...)
	}
	ordinary.awaitGuard(limit)
	if ordinary.run("expect leader == 1") {
		t.Error("the ordinary guest is stopped")
	}
}

func TestARestoredRunStaysBelowTheLimit(t *testing.T) {
	h := NewHall(1)
	s := seatStudent(t, h)
	limit := guard(t, h)
	s.run(slices.Concat(withLeader, []string{"fork large", "crash 1", "breakpoint leader == 2"})...)
	s.exhaust(limit, "fill 60000", "expect leader == 0") // each condition refers to a step
	s.answer("r")
	var text string
	s.waitUntil(func(m *screen.Model) bool {
		text = ansi.Strip(m.View())
		return strings.Contains(text, "work is restored")
	})
	if !strings.Contains(text, `"fill 60000"`) || strings.Contains(text, "The branch main") {
		t.Errorf("the student sees\n%s", text)
	}
	if free := limit - liveBytes(); free < roomBytes/2 || free > roomBytes*7/8 {
		t.Errorf("%d of %d MiB are free", free>>20, roomBytes>>20)
	}
	s.answer("q")
	if s.run("print node(2).kv", "branches", "undo") {
		t.Error("the restored work cannot be used")
	}
}

func TestOnlyWorkThatHasNotGrownIsHalvedAtTheNextRestore(t *testing.T) {
	student := joinInLab(t, NewHall(1), slices.Concat([]string{"crash 1"}, slices.Repeat([]string{"fill 3000"}, 12))...)
	restore := func() (fills int) {
		student.loseClusters()
		student.Press("r")
		script, _ := student.M.Saved()
		return strings.Count(script, "fill")
	}
	first := restore()
	student.Do("fill 3000")
	if grown, halved := restore(), restore(); first != 12 || grown != 13 || halved < 4 || halved > 7 {
		t.Errorf("the restores bring back %d, %d and %d commands", first, grown, halved)
	}
}

// Go does not collect by itself here, as with a heap that has not yet doubled. So the guard learns of the excess only if it
// forces a collection. The commands wait for that only far above the limit, because a busy machine can delay the guard.
func TestTheLiveHeapStaysBelowThreeTimesTheLimit(t *testing.T) {
	h := NewHall(1)
	s := seatStudent(t, h)
	limit := guard(t, h)
	defer debug.SetGCPercent(debug.SetGCPercent(-1))
	s.run(slices.Concat(withLeader, []string{"crash 1"})...)
	for {
		collections := readMetric("/gc/cycles/total:gc-cycles")
		if s.run("fill 110000") {
			break
		}
		if readMetric("/memory/classes/heap/objects:bytes") <= 2*limit {
			continue
		}
		for deadline := time.Now().Add(screentest.WaitLimit); readMetric("/gc/cycles/total:gc-cycles") == collections; time.Sleep(time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatal("the guard forces no collection")
			}
		}
		if live := liveBytes(); live > 3*limit {
			t.Fatalf("the heap has %d MiB, and the limit is %d", live>>20, limit>>20)
		}
	}
	_ = received(t, s.told)
}

func readMetric(name string) int64 {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

func TestAStoppedGuestKeepsTheirHandInsAndDisturbsNoPresenter(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	h, folder := NewHall(1), t.TempDir()
	h.AcceptHandIns(folder)
	teacher := present(t, h, screen.Options{Commands: []string{"cluster", "run 20"}})
	greedy := seatStudent(t, h)
	limit := guard(t, h)
	handIn := func(words ...string) {
		greedy.waitUntil(func(m *screen.Model) bool { greedy.guest.handIn(m, words); return true })
	}
	greedy.run(withLeader...)
	handIn("Anna", "Li")
	greedy.run("crash 1")
	greedy.exhaust(limit, "fill 110000")
	if greedy.guest.stage.get() != nil {
		t.Error("the presenter is offered the closed cluster")
	}
	teacher.Do("expect tick == 20")
	if files, _ := os.ReadDir(folder); !strings.Contains(fmt.Sprint(files), "anna-li") {
		t.Errorf("the folder has %v", files)
	}
	greedy.beginAgain()
	greedy.run("run 3")
	handIn() // it asks before it replaces the file
	handIn()
	greedy.waitUntil(func(m *screen.Model) bool {
		if status := m.Status.Current(); status.Error || !strings.Contains(status.Note, "handed in as Anna") {
			t.Errorf("the next hand-in gives %q", status.Note)
		}
		return true
	})
}

func TestThePresenterKeepsTheClusterOfAStudentWhoHasLostIt(t *testing.T) {
	teacher, student := openClassOfOne(t, "election")
	student.Press("a", ":until leader != 0", "enter")
	g := student.M.Role().(*guest)
	seen := g.stage.get()
	g.stage.set(nil) // after the presenter has opened the list
	teacher.Send(func() { teacher.M.Open(teacher.M.Role().(*presenter).followStudent(g, seen)) })
	f := followedBy(teacher.M)
	f.await(teacher.M, 0)
	wait := teacher.M.TakeCmds()
	f.cancel()
	if msg := wait(); msg != nil {
		t.Error("the screen takes a stage without a cluster")
	}
	teacher.Shows("leader")
}

func TestKeysForTheClosedScreensDoNotHideTheReason(t *testing.T) {
	student := join(t, NewHall(1))
	g := student.M.Role().(*guest)
	g.lostAt = time.Now().Add(time.Hour) // as if no time passed
	student.Press("H", ":run 5", "enter")
	student.Shows(lossLine, "Explore a cluster")
	g.lostAt = time.Now().Add(-readingTime)
	student.Press("H")
	student.Lacks(lossLine, "Explore a cluster")
}

func TestTheReadingTimeBeginsWhenTheReasonIsShown(t *testing.T) {
	student := join(t, NewHall(1))
	g := student.M.Role().(*guest)
	g.isLossNew = true
	before := time.Now()
	student.Send(func() {})
	student.Shows(lossLine)
	if g.isLossNew || g.lostAt.Before(before) {
		t.Errorf("the time has begun at %v, before %v", g.lostAt, before)
	}
}

func TestAFrozenTerminalKeepsNoCluster(t *testing.T) {
	labtest.OnlyLong(t) // it takes frozenTime
	s := newTestSeat(t, NewHall(1))
	frozen := showSeat(t, s, func() { <-t.Context().Done() })
	go func() { // new frames fill the connection, until an update blocks
		for width := 0; t.Context().Err() == nil && s.Connected(); width++ {
			s.Resize(80+width%20, 24)
		}
	}()
	blocked := make(chan error, 1)
	go func() {
		for s.Connected() {
			s.freeClusters()
		}
		blocked <- nil
	}()
	_ = received(t, blocked)
	_ = received(t, frozen)
}

// slowToClose is a mode that stands for a slow step, for which Close has to wait.
type slowToClose struct{ screen.Mode }

func (m slowToClose) Close() error {
	time.Sleep(frozenTime + time.Second)
	return m.Mode.Close()
}

func TestASlowStepIsNoFrozenTerminal(t *testing.T) {
	labtest.OnlyLong(t) // it takes frozenTime
	for name, delay := range map[string]func(*screen.Model){
		"an update waits for it": func(*screen.Model) { time.Sleep(frozenTime + time.Second) },
		"closing waits for it":   func(m *screen.Model) { m.SwitchTo(slowToClose{m.Mode()}) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newTestSeat(t, NewHall(1))
			ended := showSeat(t, s, func() {})
			s.program.Send(func() { delay(s.screens.Top()) })
			s.freeClusters()
			if len(ended) > 0 || !s.Connected() {
				t.Error("the guest has lost the connection")
			}
		})
	}
}
