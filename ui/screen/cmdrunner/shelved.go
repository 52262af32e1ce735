package cmdrunner

import (
	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/screen/heapguard"
)

// maxShelvedBytes limits the commands that are kept for one screen.
const maxShelvedBytes = 1 << 20

// Shelved is a guest's session without its clusters.
type Shelved struct {
	session *session.Session
	shelf   *session.Shelf
	attempt *grade.Attempt
	task    *grade.Task
	// maxBytes limits the next Restore, 0 for no limit. It halves each time that the result was of no use, so that one fits.
	maxBytes int64
	// roomBytes is what the last Restore could use.
	roomBytes int64
}

// restoredSize is the size of a session right after Restore.
type restoredSize struct {
	bytes int64
	steps int
}

// countSteps returns the steps of all branches.
func countSteps(on *session.Session) (steps int) {
	for _, b := range on.Branches() {
		steps += b.Newest
	}
	return steps
}

// halve never returns 0, which stands for no limit.
func halve(bytes int64) int64 { return max(bytes/2, 1) }

// Shelve ends the running command, closes the clusters, and gives the session away. The driver must be a *session.Session.
func (e *Engine) Shelve() *Shelved {
	e.Cancel()
	e.using.Lock()
	defer e.using.Unlock()
	on := e.driver.(*session.Session)
	s := &Shelved{session: on, attempt: e.attempt, task: e.task}
	if e.restored != nil && countSteps(on) <= e.restored.steps {
		s.maxBytes = halve(e.restored.bytes)
	}
	s.shelf = on.Shelve(maxShelvedBytes)
	e.dropDriver()
	return s
}

// dropDriver makes sure that a late timer or lookup does not use a session which another engine has by then.
func (e *Engine) dropDriver() {
	e.driver, e.attempt, e.task = session.ForGuest(session.Limits{}), nil, nil
	e.copied.Store(nil)
}

// Restore replaces the session by a shelved one, as far as that fits into the free memory. leftOut describes the rest. After
// an error, nothing has changed. Share must have been called.
func (e *Engine) Restore(s *Shelved) (leftOut []*say.Text, out Outcome) {
	e.using.Lock()
	defer e.using.Unlock()
	out = e.work(command.Line{Text: "recover"}, func() (_ say.Sayer, err error) {
		s.roomBytes = e.share.account.MeasureRoom()
		if s.maxBytes > 0 {
			s.roomBytes = min(s.roomBytes, s.maxBytes)
		}
		budget := heapguard.NewBudget(s.roomBytes, func() int64 { return heapguard.Size(s.session) })
		before := e.driver
		e.setDriver(s.session)
		e.first = 0 // so the guard takes it for no search, and stops a larger guest first
		if leftOut, err = s.shelf.Restore(budget.Fits); err != nil {
			e.driver = before
			return nil, err
		}
		e.attempt, e.task = s.attempt, s.task
		e.restored = &restoredSize{heapguard.Size(s.session), countSteps(s.session)}
		_ = before.Close() // a guest cannot repair temporary files
		return nil, nil
	})
	return leftOut, out
}

// AbortRestore ends or undoes a Restore, because the guard has stopped the guest again.
func (e *Engine) AbortRestore(s *Shelved) {
	_ = e.Close() // a guest cannot repair temporary files
	e.using.Lock()
	defer e.using.Unlock()
	s.shelf.Release()
	if s.roomBytes > 0 { // else it has not begun
		s.maxBytes = halve(s.roomBytes)
	}
	e.dropDriver()
}
