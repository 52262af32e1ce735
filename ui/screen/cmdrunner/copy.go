package cmdrunner

import (
	"encoding/json"

	"raftviz/cluster/grade"
	"raftviz/cluster/session"
)

// This file gives a server the commands of a guest's session for a file, and shelves them again after a restart.

// Copy has the commands of a guest's session. It is immutable.
type Copy struct {
	Shelf json.Marshaler
	// Task is that of the session's attempt, nil for none.
	Task *grade.Task
}

// Copy returns the guest's work after their last finished command, nil for none. It does not wait for a running command.
func (e *Engine) Copy() *Copy { return e.copied.Load() }

// copyWork is called after each command, because the next one can begin at once and run for a long time.
func (e *Engine) copyWork() {
	if on, ok := e.driver.(*session.Session); ok && on.Lab() != nil && !on.Lab().Recorded() {
		e.copied.Store(&Copy{on.CopyShelf(maxShelvedBytes), e.task})
	}
}

// Copy returns the shelved work.
func (s *Shelved) Copy() *Copy { return &Copy{s.shelf, s.task} }

// NewShelved is the reverse of Copy. on is a new session of the guest, and shelf comes from its ReadShelf.
func NewShelved(on *session.Session, shelf *session.Shelf, task *grade.Task) *Shelved {
	s := &Shelved{session: on, shelf: shelf, task: task}
	if task != nil {
		s.attempt = task.Resume(on, shelf)
	}
	return s
}
