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
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	go g.hangUpIfFrozen(ctx)
	s.program.Send(screen.Restart(func(a screen.Appearance) screen.Options {
		g.stage.set(nil)
		g.offered, g.isLossNew = taskState{}, true
		return s.beginAccount(a)
	}))
	s.program.Send(func() {}) // it returns when the update before it has ended
}

// frozenTime is how long one write to a terminal may take while the guest's clusters are freed.
const frozenTime = 5 * time.Second

// hangUpIfFrozen ends a connection whose terminal reads nothing, because that blocks all updates. It watches until ctx ends.
// It times the writes and not the updates, which can wait long for a step on a busy server.
func (g *guest) hangUpIfFrozen(ctx context.Context) {
	ticker := time.NewTicker(frozenTime / 10)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if l := g.line.Load(); l != nil && l.isFrozen() {
			l.cut()
		}
	}
}

func (l *line) isFrozen() bool {
	since := l.writingSince.Load()
	return since != nil && time.Since(*since) > frozenTime
}

// readingTime is how long a guest's keys are dropped after the loss. They were meant for the closed screens, and would hide
// the reason.
const readingTime = 2 * time.Second

// showLoss keeps the reason for the new screen in the status row, until the guest presses a key.
func (g *guest) showLoss(m *screen.Model) {
	if g.isLossNew {
		g.isLossNew, g.lostAt = false, time.Now()
	}
	if !g.lostAt.IsZero() {
		m.ShowError(m.T("the server is out of memory, and has closed your clusters; use smaller ones"))
	}
}
