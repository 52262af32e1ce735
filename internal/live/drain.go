package live

import (
	"cmp"
	"context"
	"time"

	"raftviz/cluster/endpoint"
)

const (
	// drainTime is the maximum time that Close waits for the local nodes.
	drainTime = time.Second
	// drainPoll is the time between two checks whether they have finished.
	drainPoll = time.Millisecond
)

// drain lets the local nodes finish what they have, for at most drainTime: see realtime.Driver.Drain.
func (c *Cluster) drain() {
	ctx, cancel := context.WithTimeout(c.ended, cmp.Or(c.config.drainTime, drainTime))
	defer cancel()
	for range endpoint.Every(ctx, drainPoll) {
		if c.lab.Drain() {
			return
		}
	}
}
