package class

import (
	"context"
	"time"
)

// saveDelay collects changes before they are saved. An event of the journal does not wait: unlike a command, nobody can repeat
// a vote after its result.
type saveDelay chan struct{}

func newSaveDelay() saveDelay { return make(saveDelay, 1) }

// skip ends the present wait, or else the next one.
func (d saveDelay) skip() {
	select {
	case d <- struct{}{}:
	default:
	}
}

// wait returns after the interval, after skip, or when ctx ends.
func (d saveDelay) wait(ctx context.Context, interval time.Duration) {
	select {
	case <-time.After(interval):
	case <-d:
	case <-ctx.Done():
	}
}
