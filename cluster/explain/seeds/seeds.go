// Package seeds runs one script with many seeds, and reports how the totals of the runs vary.
package seeds

import (
	"cmp"
	"sync"
	"sync/atomic"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Run is the result of one seed.
type Run struct {
	Seed   int
	Totals Totals
	// Stopped says why the run has stopped early, nil if it has not.
	Stopped *say.Text
	// TimedOut is set if it has stopped because a condition or a leader did not come in time.
	TimedOut bool
	Violated []view.Property
}

func (r Run) endsLeaderless() bool { return r.Totals[EndsLeaderless] > 0 }

func (r Run) hadLeader() bool {
	_, has := r.Totals[LeaderlessLater]
	return has
}

// counts reports whether the table includes the run. Without the runs that lack a leader, it would hide the longest outages.
func (r Run) counts() bool { return r.Stopped == nil || r.TimedOut && r.endsLeaderless() }

// Player makes the run of a seed on a cluster of its own. It must call check regularly, and end with its error.
type Player func(seed int, check func() error) (Run, error)

// Play returns the runs of the seeds from 1 to count. One of the workers is the calling goroutine. They call progress one
// at a time, with the number of finished runs. The first error ends all runs.
func Play(count, workers int, play Player, progress func(done int) error) ([]Run, error) {
	p := &pool{runs: make([]Run, count), progress: progress}
	var others sync.WaitGroup
	for range min(workers, count) - 1 {
		others.Go(func() { p.work(play) })
	}
	p.work(play)
	others.Wait()
	return p.runs, p.err
}

// pool is what the workers share.
type pool struct {
	lastSeed atomic.Int64
	// mu guards the other fields.
	mu       sync.Mutex
	runs     []Run
	done     int
	err      error
	progress func(done int) error
}

func (p *pool) work(play Player) {
	for p.check() == nil {
		seed := int(p.lastSeed.Add(1))
		if seed > len(p.runs) {
			return
		}
		run, err := play(seed, p.check)
		p.mu.Lock()
		p.runs[seed-1], p.done, p.err = run, p.done+1, cmp.Or(p.err, err)
		p.mu.Unlock()
	}
}

func (p *pool) check() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.err == nil {
		p.err = p.progress(p.done)
	}
	return p.err
}
