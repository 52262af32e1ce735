package cmdrunner

import (
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/internal/teach/heapguard"
)

// maxShelvedBytes limits the commands that are kept for one screen.
const maxShelvedBytes = 1 << 20

// Shelved is a guest's session without its clusters.
type Shelved struct {
	session *session.Session
	shelf   *session.Shelf
	attempt *grade.Attempt
	// aborts counts the calls of AbortRestore. Each halves the room for the next Restore, so that one of them succeeds.
	aborts int
}

// Shelve ends the running command, closes the clusters, and gives the session away. The driver must be a *session.Session.
func (e *Engine) Shelve() *Shelved {
	e.Cancel()
	e.using.Lock()
	defer e.using.Unlock()
	on := e.driver.(*session.Session)
	s := &Shelved{session: on, shelf: on.Shelve(maxShelvedBytes), attempt: e.attempt}
	e.dropDriver()
	return s
}

// dropDriver makes sure that a late timer or lookup does not use a session which another engine has by then.
func (e *Engine) dropDriver() { e.driver, e.attempt = session.ForGuest(session.Limits{}), nil }

// Restore replaces the session by a shelved one, as far as that fits into the free memory. leftOut describes the rest. After
// an error, nothing has changed. Share must have been called.
func (e *Engine) Restore(s *Shelved) (leftOut []*say.Text, out Outcome) {
	e.using.Lock()
	defer e.using.Unlock()
	out = e.work("recover", func() (_ say.Sayer, err error) {
		budget := heapguard.NewBudget(e.share.account.MeasureRoom()>>s.aborts, func() int64 { return heapguard.Size(s.session) })
		before := e.driver
		e.setDriver(s.session)
		e.first = 0 // so the guard takes it for no search, and stops a larger guest first
		if leftOut, err = s.shelf.Restore(budget.Fits); err != nil {
			e.driver = before
			return nil, err
		}
		e.attempt = s.attempt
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
	s.aborts++
	e.dropDriver()
}
