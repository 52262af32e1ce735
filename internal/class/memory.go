package class

import (
	"context"

	"raftviz/ui/screen"
)

// This file frees the clusters of a guest whom the guard of the heap has stopped.

// GuardMemory keeps the live heap of the process below a limit, until ctx ends. If the heap passes it, the guests who have
// allocated most lose their clusters.
func (h *Hall) GuardMemory(ctx context.Context, limitBytes int64) {
	h.memory.SetLimit(limitBytes)
	h.memory.Run(ctx)
}

// freeClusters replaces the guest's screens by a first one. Their name, progress, votes, solutions and commands stay.
func (s *Seat) freeClusters() {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	go s.guest.hangUpIfFrozen(ctx)
	s.program.Send(screen.Restart(s.beginAgain))
	s.program.Send(func() {}) // it returns when the update before it has ended
}

// beginAgain notes the loss of the guest's screens, and returns the options for a new one.
func (s *Seat) beginAgain(a screen.Appearance, closed []*screen.Shelved) screen.Options {
	s.guest.stage.set(nil)
	s.guest.noteLoss(closed)
	return s.beginAccount(a)
}

// beginAccount gives the guest a new account, and returns the options for their first screen.
func (s *Seat) beginAccount(a screen.Appearance) screen.Options {
	s.guest.account = s.guest.hall.memory.NewAccount(s.freeClusters)
	return s.guest.firstScreen(a)
}
