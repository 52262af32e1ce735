package class

import (
	"context"
	"time"

	"raftviz/ui/internal/screen"
)

// This file frees the clusters of a guest whom the guard of the heap has stopped.

// GuardMemory keeps the live heap of the process below a limit, until ctx ends.
func (h *Hall) GuardMemory(ctx context.Context, limitBytes int64) { h.memory.Run(ctx, limitBytes) }

// beginAccount gives the guest a new account, and returns the options for their first screen.
func (s *Seat) beginAccount(a screen.Appearance) screen.Options {
	s.guest.account = s.guest.hall.memory.NewAccount(s.freeClusters)
	return s.guest.firstScreen(a)
}

// freeClusters replaces the guest's screens by a first one. Their name, progress, votes and solutions stay.
func (s *Seat) freeClusters() {
	g := s.guest
	frozen := time.AfterFunc(frozenTime, g.hangUp)
	defer frozen.Stop()
	paused := make(chan struct{})
	s.program.Send(screen.Restart(func(a screen.Appearance) screen.Options {
		<-paused
		frozen.Reset(frozenTime) // the old screens are closed
		g.stage.set(nil)
		g.offered, g.lostAt = taskState{}, time.Now()
		return s.beginAccount(a)
	}))
	frozen.Stop() // closing them waits for the running step, which can take long on a busy server
	close(paused)
	s.program.Send(func() {}) // it returns when the update before it has ended
}

// frozenTime is how long freeClusters waits before it ends the connection. A terminal that reads nothing blocks all updates.
const frozenTime = 5 * time.Second

// readingTime is how long a guest's keys are dropped after the loss. They were meant for the closed screens, and would hide
// the reason.
const readingTime = 2 * time.Second

// showLoss keeps the reason for the new screen in the status row, until the guest presses a key.
func (g *guest) showLoss(m *screen.Model) {
	if !g.lostAt.IsZero() {
		m.ShowError(m.T("the server is out of memory, and has closed your clusters; use smaller ones"))
	}
}
