package engine

import (
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// BeginTask starts an attempt at the shown step. From then on, State.Task says how far it has come. The driver must be
// a *session.Session.
func (e *Engine) BeginTask(t *grade.Task) Outcome {
	e.using.Lock()
	defer e.using.Unlock()
	return e.work("fork", func() (_ say.Sayer, err error) {
		e.attempt, err = t.Begin(e.driver.(*session.Session))
		return nil, err
	})
}

// NextMove searches for a move of the attempt that BeginTask has started. The move is "" if it finds none.
func (e *Engine) NextMove() (move string, out Outcome) {
	e.using.Lock()
	defer e.using.Unlock()
	out = e.work("can", func() (_ say.Sayer, err error) {
		move, err = e.attempt.NextMove()
		return nil, err
	})
	return move, out
}
