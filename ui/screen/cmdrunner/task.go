package cmdrunner

import (
	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// BeginTask starts an attempt at the shown step. From then on, State.Task says how far it has come. The driver must be
// a *session.Session.
func (e *Engine) BeginTask(t *grade.Task) Outcome {
	e.using.Lock()
	defer e.using.Unlock()
	return e.work(command.Line{Text: "fork", Spec: command.Find("fork")}, func() (_ say.Sayer, err error) {
		e.task = t
		e.attempt, err = t.Begin(e.driver.(*session.Session))
		return nil, err
	})
}

// NextMove searches for a move of the attempt that BeginTask has started. The move is "" if it finds none.
func (e *Engine) NextMove() (move string, out Outcome) {
	e.using.Lock()
	defer e.using.Unlock()
	out = e.work(command.Line{Text: "can", Spec: command.Find("can")}, func() (_ say.Sayer, err error) {
		move, err = e.attempt.NextMove()
		return nil, err
	})
	return move, out
}

// SetHeader sets the header of the files that "save" writes, nil for none. The engine adds the moves. It does not wait for
// a command.
func (e *Engine) SetHeader(h *grade.Header) { e.header.Store(h) }

// passHeader gives the header to the session if a line saves it.
func (e *Engine) passHeader(line command.Line) {
	on, isSession := e.driver.(*session.Session)
	if !isSession || e.header.Load() == nil || !line.Spec.Does(command.Saves) {
		return
	}
	h := *e.header.Load()
	if _, inAttempt := on.Moves(); inAttempt && e.attempt.Standing().Reached {
		h.Moves = e.attempt.Standing().Moves
	}
	on.SetHeader(h.String())
}
