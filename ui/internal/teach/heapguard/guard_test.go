package heapguard

import (
	"runtime"
	"slices"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

const limit = 1000

// server is a guard of a heap that the test controls.
type server struct {
	*Guard
	t   *testing.T
	now heap
	// keptBytes is what a collection keeps.
	keptBytes int64
	// labs keeps the clusters alive.
	labs map[*Account]*cluster.Lab
}

func newServer(t *testing.T) *server {
	t.Parallel()
	s := &server{Guard: New(), t: t, labs: map[*Account]*cluster.Lab{}}
	s.read = func() heap { return s.now }
	s.collect = func() { s.now = heap{s.now.allocatedBytes, s.now.collections + 1, s.keptBytes, s.keptBytes} }
	return s
}

// join returns the account of a guest with a cluster.
func (s *server) join() *Account {
	lab, err := cluster.New(cluster.Defaults(), "")
	if err != nil || lab.Close() != nil {
		s.t.Fatal("no cluster:", err)
	}
	a := s.NewAccount(nil)
	s.labs[a] = lab
	return a
}

func (s *server) allocate(kept, garbage int64) {
	s.keptBytes += kept
	s.now.allocatedBytes += kept + garbage
	s.now.usedBytes += kept + garbage
}

// begin starts a command that allocates, and then waits for its next turn.
func (s *server) begin(a *Account, kept, garbage int64) *Meter {
	m := a.NewMeter()
	m.Resume()
	s.allocate(kept, garbage)
	m.Pause()
	return m
}

func (s *server) run(a *Account, kept, garbage int64) {
	s.begin(a, kept, garbage).End(s.labs[a], s.labs[a])
}

// stops collects the garbage, and fails unless the guard then stops exactly these guests.
func (s *server) stops(want ...*Account) {
	s.t.Helper()
	s.collect()
	if got := s.check(limit); !slices.Equal(got, want) {
		s.t.Fatalf("the guard stops %v, want %v", got, want)
	}
}

func TestTheGuestWithMostIsStoppedWhoeverPassesTheLimit(t *testing.T) {
	s := newServer(t)
	small, large := s.join(), s.join()
	s.run(large, 900, 0)
	s.run(small, 100, 0)
	s.stops()
	s.run(small, 1, 0)
	s.stops(large)
	if !large.Stopped() || small.Stopped() {
		t.Error("the wrong account is stopped")
	}
}

func TestTheLimitHoldsForTheSumOfTheGuests(t *testing.T) {
	s := newServer(t)
	var all []*Account
	for i := range int64(13) {
		all = append(all, s.join())
		s.run(all[i], 100-i, 0)
	}
	s.stops(all[:3]...) // they have 1222
}

func TestGarbageOfEarlierCommandsCountsAgainstNobody(t *testing.T) {
	s := newServer(t)
	busy, greedy := s.join(), s.join()
	s.run(busy, 10, 50*limit)
	running := s.begin(busy, 10, 50*limit)
	s.stops()
	s.run(greedy, limit, 0)
	s.stops(greedy)
	running.End(nil, nil)
}

func TestASearchCountsOnlyWhileItRunsAndLessThanAGreedyGuest(t *testing.T) {
	s := newServer(t)
	searching, greedy, second := s.join(), s.join(), s.join()
	s.run(greedy, 700, 0)
	s.run(second, 400, 0)
	search := s.begin(searching, 0, 50*limit)
	search.SetReplays(true)
	s.stops(greedy)
	search.End(s.labs[searching], s.labs[searching])
	if bytes := searching.bytes(); bytes != 0 {
		t.Errorf("after the search, %d bytes count", bytes)
	}
}

func TestAGreedySearchIsStopped(t *testing.T) {
	s := newServer(t)
	other, greedy := s.join(), s.join()
	s.run(other, 100, 100)
	s.begin(greedy, limit, 0).SetReplays(true)
	s.stops(greedy)
}

func TestAReplayCountsForItsNewCluster(t *testing.T) {
	s := newServer(t)
	a := s.join()
	fork := s.begin(a, limit+1, 0)
	fork.SetReplays(true)
	fork.End(nil, s.labs[a])
	s.stops(a)
}

func TestALookAtThePresentersClusterCountsNothing(t *testing.T) {
	s := newServer(t)
	a := s.join()
	s.labs[a] = s.labs[a].Reader().Lab
	s.run(a, 0, 500)
	if bytes := a.bytes(); bytes != 0 {
		t.Errorf("%d bytes count", bytes)
	}
}

func TestCommandsAtTheSameTimeShareTheBytes(t *testing.T) {
	s := newServer(t)
	first, second := s.join(), s.join()
	m := first.NewMeter()
	m.Resume()
	s.run(second, 100, 0)
	s.allocate(30, 0)
	m.Pause()
	s.allocate(500, 0)
	m.End(nil, s.labs[first])
	if first.bytes() != 80 || second.bytes() != 50 {
		t.Errorf("the guests have %d and %d bytes, want 80 and 50", first.bytes(), second.bytes())
	}
}

func TestNobodyIsStoppedForClustersThatAreAboutToBeFreed(t *testing.T) {
	s := newServer(t)
	greedy, other := s.join(), s.join()
	s.run(greedy, 800, 0)
	s.run(other, 300, 0)
	s.stops(greedy)
	reader := s.labs[greedy].Reader() // the presenter looks at it
	delete(s.labs, greedy)
	runtime.GC()
	s.stops()
	runtime.KeepAlive(reader)

	runtime.GC()
	s.keptBytes -= 800
	s.run(other, 701, 0)
	s.stops(other)
	if slices.Contains(s.accounts, greedy) {
		t.Error("the guard keeps the account without clusters")
	}
}

func TestNoGuestIsStoppedForThePresentersMemory(t *testing.T) {
	s := newServer(t)
	a := s.join()
	s.allocate(2*limit, 0)
	s.run(a, limit/4-1, 0)
	s.stops()
	s.run(a, 1, 0)
	s.stops(a)
}

func TestSmallGuestsStayIfThePresenterAloneIsAboveTheLimit(t *testing.T) {
	s := newServer(t)
	small, large := s.join(), s.join()
	s.allocate(2*limit, 0)
	s.run(small, 1, 0)
	s.run(large, limit/4, 0)
	s.stops(large)
}

func TestOnlyASecondCollectionDecides(t *testing.T) {
	s := newServer(t)
	s.run(s.join(), 900, 200)
	s.now.liveBytes = 1100 // as after a collection beside the command
	if stopped := s.check(limit); stopped != nil {
		t.Error("a guest is stopped for garbage")
	}
}

func TestTheGuardDoesNotWaitForGosNextCollection(t *testing.T) {
	s := newServer(t)
	s.run(s.join(), 1600, 0)
	if stopped := s.check(limit); stopped == nil {
		t.Error("nobody is stopped")
	}
}
