package class

import (
	"context"
	"time"
)

// This file ends the connection of a terminal that reads nothing.

// frozenTime is how long one write to a terminal may take while the guest's clusters are freed.
const frozenTime = 5 * time.Second

// hangUpIfFrozen ends a connection whose terminal reads nothing, because that blocks all updates. It watches until ctx ends.
// It times the writes and not the updates, which can wait long for a step on a busy server.
func (g *guest) hangUpIfFrozen(ctx context.Context) {
	for sleep(ctx, frozenTime/10) {
		if l := g.line.Load(); l != nil && l.isFrozen() {
			l.cut()
		}
	}
}

func (l *line) isFrozen() bool {
	since := l.writingSince.Load()
	return since != nil && time.Since(*since) > frozenTime
}
