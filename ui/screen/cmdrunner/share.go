package cmdrunner

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"weak"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/ui/screen/heapguard"
)

// errNoMemory ends a search that the guard has cancelled.
var errNoMemory = say.Errorf("cancelled, because the server is short of memory; nothing has changed")

// pollInterval is the time after which a paused command and the guard look at each other again.
const pollInterval = 5 * time.Millisecond

// share is an engine's part of a server. It lets the commands take turns, and is the guard's heapguard.Holder.
type share struct {
	engine  *Engine
	turn    turn
	account *heapguard.Account
	// labs has each cluster at which a command has ended. A screen can keep one that the session has dropped.
	labs []weak.Pointer[cluster.Lab]
	// searches is set while the running command has only replayed or searched. isCancelled asks it to end.
	searches, isCancelled atomic.Bool
	// mu protects isPaused, so that a command does not go on during a measurement.
	mu       sync.Mutex
	isPaused bool
	// usage is the last result of Measure. Only the guard uses it.
	usage heapguard.Usage
}

// Share makes the commands share the processor and the memory with those of other engines. Once the account is stopped,
// each command ends with ErrStopped. Call Share before the first command.
func (e *Engine) Share(t *Turns, a *heapguard.Account) {
	e.share = &share{engine: e, turn: turn{Turns: t}, account: a}
	a.Add(e.share)
}

// AwaitGuard waits while the guard pauses the engine's commands. Any goroutine may call it.
func (e *Engine) AwaitGuard() {
	for e.share != nil && e.share.mustPause() {
		time.Sleep(pollInterval)
	}
}

// begin waits until a command may start. The caller must call end, also after an error.
func (s *share) begin() error {
	s.isCancelled.Store(false)
	s.turn.begin()
	return s.obeyGuard()
}

// next is called after each step. Its error must end the command.
func (s *share) next() error {
	s.searches.Store(s.engine.first < 0)
	s.turn.next()
	return s.obeyGuard()
}

func (s *share) end() {
	s.turn.end()
	s.searches.Store(false)
	s.noteLab()
}

func (s *share) noteLab() {
	lab := s.engine.driver.Lab()
	if lab == nil || lab.Recorded() || slices.Contains(s.labs, weak.Make(lab)) {
		return
	}
	s.labs = slices.DeleteFunc(s.labs, func(l weak.Pointer[cluster.Lab]) bool { return l.Value() == nil })
	s.labs = append(s.labs, weak.Make(lab))
}

// obeyGuard waits while the guard measures. It returns an error if the guard has ended the command.
func (s *share) obeyGuard() error {
	if s.mustPause() && !s.onlyReads() {
		s.turn.end() // the other commands need a turn to reach their pause
		s.setPaused(true)
		s.engine.AwaitGuard()
		s.setPaused(false)
		s.turn.begin()
	}
	switch {
	case s.account.Stopped():
		return ErrStopped
	case s.isCancelled.Load() && s.searches.Load():
		return errNoMemory
	}
	return nil
}

func (s *share) mustPause() bool {
	isSearchOver := s.isCancelled.Load() && s.searches.Load()
	mustEnd := isSearchOver || s.account.Stopped() || s.engine.stop.Load()
	return s.account.Paused() && !mustEnd
}

// onlyReads reports whether the session shows the cluster of somebody else.
func (s *share) onlyReads() bool {
	lab := s.engine.driver.Lab()
	return lab != nil && lab.Recorded()
}

func (s *share) setPaused(isPaused bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isPaused = isPaused
}

// tryAtRest calls look if no command runs, or if the command has paused. It reports whether it has done so.
func (s *share) tryAtRest(look func()) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.isPaused {
		if !s.engine.using.TryLock() {
			return false
		}
		defer s.engine.using.Unlock()
	}
	look()
	return true
}

func (s *share) AwaitPause(deadline time.Time) { s.awaitRest(deadline, func() {}) }

func (s *share) awaitRest(deadline time.Time, look func()) {
	for !s.tryAtRest(look) && time.Now().Before(deadline) {
		time.Sleep(pollInterval)
	}
}

func (s *share) CancelSearch() bool {
	if !s.searches.Load() {
		return false
	}
	s.isCancelled.Store(true)
	s.setPaused(false) // so that AwaitPause waits for its end
	return true
}

func (s *share) Measure(deadline time.Time) heapguard.Usage {
	s.awaitRest(deadline, func() {
		if s.onlyReads() {
			return
		}
		s.noteLab()
		labs := say.Each(s.labs, weak.Pointer[cluster.Lab].Value)
		s.usage = heapguard.Usage{Bytes: heapguard.Size(s.engine.driver, labs), Labs: slices.Clone(s.labs)}
	})
	return s.usage
}
