package heapguard

import (
	"runtime"
	"slices"
	"testing"
	"time"
	"weak"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

const limit = 1000

// server is a guard of a heap that the test controls.
type server struct {
	*Guard
	t              *testing.T
	now            heap
	presenterBytes int64
	guests         []*guest
}

// guest is a Holder. Measure does not see its hiddenBytes and searchBytes.
type guest struct {
	*Account
	bytes, hiddenBytes, searchBytes int64
	// lingering keeps its memory after it was stopped.
	lingering *cluster.Lab
}

func (*guest) AwaitPause(time.Time) {}

func (g *guest) CancelSearch() (searched bool) {
	searched, g.searchBytes = g.searchBytes > 0, 0
	return searched
}

func (g *guest) Measure(time.Time) Usage {
	return Usage{g.bytes, []weak.Pointer[cluster.Lab]{weak.Make(g.lingering)}}
}

// newServer returns a server whose guests keep so many bytes.
func newServer(t *testing.T, bytes ...int64) *server {
	t.Parallel()
	s := &server{Guard: New(), t: t}
	s.SetLimit(limit)
	s.read = func() heap { return s.now }
	s.collect = func() {
		live := s.presenterBytes
		for _, g := range s.guests {
			if !g.Stopped() || g.lingering != nil {
				live += g.bytes + g.hiddenBytes + g.searchBytes
			}
		}
		s.now = heap{collections: s.now.collections + 1, liveBytes: live, usedBytes: live}
	}
	for _, kept := range bytes {
		g := &guest{Account: s.NewAccount(func() {}), bytes: kept}
		g.Add(g)
		s.guests = append(s.guests, g)
	}
	return s
}

// hasStopped collects the garbage, lets the guard check, and compares the indexes of all stopped guests.
func (s *server) hasStopped(want ...int) {
	s.t.Helper()
	s.collect()
	s.check()
	var got []int
	for i, g := range s.guests {
		if g.Stopped() {
			got = append(got, i)
		}
	}
	if !slices.Equal(got, want) {
		s.t.Fatalf("the guard has stopped %v, want %v", got, want)
	}
}

func TestTheGuestWithMostIsStoppedWhoeverPassesTheLimit(t *testing.T) {
	s := newServer(t, 100, 900)
	s.hasStopped()
	s.guests[0].bytes++
	s.hasStopped(1)
}

func TestTheLimitHoldsForTheSumOfTheGuests(t *testing.T) {
	newServer(t, 300, 320, 290, 310, 280).hasStopped(1, 3)
}

func TestTheHeapDecidesWhenEnoughIsFreed(t *testing.T) {
	s := newServer(t, 500, 400)
	s.guests[0].hiddenBytes = 2 * limit
	s.hasStopped(0)
}

func TestSearchesAreCancelledFirstAndOnlyAboveTheLimit(t *testing.T) {
	s := newServer(t, 10, 900)
	s.guests[0].searchBytes = 90
	if s.hasStopped(); s.guests[0].searchBytes == 0 {
		t.Error("the search is cancelled within the limit")
	}
	s.guests[1].bytes++
	if s.hasStopped(); s.guests[0].searchBytes != 0 {
		t.Error("the search goes on")
	}
}

func TestNobodyIsStoppedForClustersThatAreAboutToBeFreed(t *testing.T) {
	s := newServer(t, 800, 300)
	s.guests[0].lingering = new(cluster.Lab)
	s.hasStopped(0)
	s.hasStopped(0)
	s.guests[0].lingering = nil
	runtime.GC()
	s.guests[1].bytes = limit + 1
	s.hasStopped(0, 1)
}

func TestAClusterThatIsNeverFreedCountsAgain(t *testing.T) {
	s := newServer(t, 800, 300)
	s.guests[0].lingering = new(cluster.Lab)
	s.hasStopped(0)
	s.leaving[0].stoppedAt = time.Time{}
	s.hasStopped(0, 1)
}

func TestSmallGuestsWorkOnIfThePresenterAloneIsAboveTheLimit(t *testing.T) {
	s := newServer(t, 1, limit/4-2)
	s.presenterBytes = 2 * limit
	s.hasStopped()
	s.guests[0].searchBytes = 10
	if s.hasStopped(); s.guests[0].searchBytes == 0 {
		t.Error("the guard acts again, although the heap has hardly grown")
	}
	s.guests[1].bytes += limit / 4
	s.hasStopped(1)
}

func TestOnlyASecondCollectionDecides(t *testing.T) {
	s := newServer(t, 900)
	s.now.liveBytes = 1100 // as after a collection beside a command
	if s.check(); s.guests[0].Stopped() {
		t.Error("a guest is stopped for garbage")
	}
}

func TestTheGuardDoesNotWaitForGosNextCollection(t *testing.T) {
	s := newServer(t, 1300)
	s.now.usedBytes = 1300
	collect := s.collect
	s.collect = func() {
		if collect(); !s.guests[0].Paused() {
			t.Error("commands run during a collection")
		}
	}
	if s.check(); !s.guests[0].Stopped() {
		t.Error("nobody is stopped")
	}
}

func TestTheRoomIsBelowTheFreeMemoryButNeverNothing(t *testing.T) {
	s := newServer(t, 0)
	for used, want := range map[int64]int64{600: 133, 2 * limit: 31} {
		s.presenterBytes = used
		if got := s.guests[0].MeasureRoom(); got != want {
			t.Errorf("with %d bytes in use, the room is %d, want %d", used, got, want)
		}
	}
}

func TestASlowSweepDoesNotHoldUpTheGuard(t *testing.T) {
	t.Parallel()
	garbage := weak.Make(new(cluster.Lab))
	collectWith(func() {
		runtime.GC()
		<-t.Context().Done()
	})
	if garbage.Value() != nil {
		t.Error("no collection has run")
	}
}

func TestNobodyIsStoppedForGarbageThatArisesDuringACollection(t *testing.T) {
	s := newServer(t, 900)
	const frameBytes, frames = 200, 2
	collect := s.collect
	s.collect = func() {
		collect()
		s.now.allocatedBytes = frameBytes * min(s.now.collections, frames)
		if s.now.collections <= frames {
			s.now.liveBytes += frameBytes
		}
	}
	s.hasStopped()
}
