//go:build unix && go1.26

package agent

import (
	"context"
	"slices"
	"time"

	"raftviz/cluster/debuggee/wire"
)

// proposal is a call that waits until the node knows a leader.
type proposal struct {
	note   wire.Note
	call   func(*wire.Note) error
	result chan error
	// blockedAt is the stack of the call if the Ready loop has made it, else nil.
	blockedAt []wire.Frame
}

var (
	// held has the proposals that wait, oldest first.
	held []*proposal
	// blocks gets a value when the loop begins to wait for one of them.
	blocks = make(chan struct{}, 1)
	// reportedBlocker is the one of the last note Blocked, nil after Released. Only the goroutine of serve uses it.
	reportedBlocker *proposal
)

// Propose is Call for a proposal. Like raft.Node, it blocks while there is no leader.
func Propose(ctx context.Context, note wire.Note, call func(*wire.Note) error) error {
	if note.Kind == wire.Propose {
		note.Request = currentRequest()
	}
	p := &proposal{note: note, call: call, result: make(chan error, 1)}
	Inspect(func() {
		held = append(held, p)
		if releaseProposals(); len(p.result) == 0 && isLoopGoroutine() && !endsSoon(ctx) {
			p.blockLoop()
		}
	})
	var err error
	select {
	case err := <-p.result:
		return err
	case <-ctx.Done():
		err = ctx.Err()
	case <-stopped:
		err = ErrStopped
	}
	Inspect(func() { held = slices.DeleteFunc(held, func(other *proposal) bool { return other == p }) })
	if len(p.result) > 0 { // raft has got it, so each run gives the same result
		return <-p.result
	}
	return err
}

// endsSoon reports whether the real clock ends a context before an election usually would. raftviz waits for that, because
// the call would otherwise end in another step in each run.
func endsSoon(ctx context.Context) bool {
	const electionTimeout = 10 * tickDuration
	deadline, hasDeadline := ctx.Deadline()
	return hasDeadline && time.Until(deadline) <= electionTimeout && !countsTicks(ctx)
}

func (p *proposal) blockLoop() {
	p.blockedAt = callers()
	select {
	case blocks <- struct{}{}:
	default:
	}
}

func releaseProposals() {
	for node().TakesProposals() && len(held) > 0 {
		p := held[0]
		held = held[1:]
		p.result <- observe(p.note, p.call)
	}
}

// blocker returns the proposal for which the loop waits, nil for none.
func blocker() (found *proposal) {
	Inspect(func() {
		if i := slices.IndexFunc(held, func(p *proposal) bool { return p.blockedAt != nil }); i >= 0 {
			found = held[i]
		}
	})
	return found
}

func isLoopBlocked() bool { return blocker() != nil }

// reportBlocking reports that the loop has begun or ceased to wait in Propose.
func reportBlocking() {
	if len(blocks) > 0 { // no awaitPause has needed it
		<-blocks
	}
	now := blocker()
	switch {
	case now == reportedBlocker:
	case now == nil:
		write(wire.Note{Kind: wire.Released})
	default:
		write(wire.Note{Kind: wire.Blocked, Callers: now.blockedAt})
	}
	reportedBlocker = now
}
