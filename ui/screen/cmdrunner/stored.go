package cmdrunner

import (
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// Pin prepares the lines of a saved session for RunLine. The driver must be a *session.Session.
func (e *Engine) Pin(stored *session.Stored) error {
	e.using.Lock()
	defer e.using.Unlock()
	return stored.Pin(e.driver.(*session.Session))
}

// RestoreBreakpoints sets the breakpoints of a saved session, and adds them to the outcome of its last line. It returns a
// note, nil for none. The driver must be a *session.Session.
func (e *Engine) RestoreBreakpoints(saved *script.Script, last *Outcome) *say.Text {
	e.using.Lock()
	defer e.using.Unlock()
	note := e.driver.(*session.Session).RestoreBreakpoints(saved.Text())
	last.State.Breakpoints = e.driver.Breakpoints()
	return note
}

// RunLine is Run for a line of a script. The driver must be a *session.Session.
func (e *Engine) RunLine(l script.Line, options ...session.Option) Outcome {
	e.using.Lock()
	defer e.using.Unlock()
	return e.work(l.Command.Line(), func() (say.Sayer, error) {
		return e.driver.(*session.Session).Run(l.Command, options...)
	})
}
