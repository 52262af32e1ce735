package explore

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"raftviz/cluster/view"
)

// Result is the result of a search.
type Result struct {
	// Seeds is the number of seeds, and Steps the number of steps in their plain runs. If there is a finding,
	// later seeds are not counted.
	Seeds int
	Steps int64
	// Finding is the finding of the lowest seed that has one, or nil.
	Finding *Finding
	// MoreSteps is the number of steps in aimed runs and in checks of recovery.
	MoreSteps int64
	// Breach is the first breach of the Ready contract in the lowest seed that has one, or nil. It need not have done harm.
	Breach *view.Breach
}

// Search tries the seeds o.Seed, o.Seed+1 and so on, up to o.Workers at the same time. Each seed has a plain run and
// some aimed runs. Search stops at a finding, after o.Seeds seeds, or when ctx ends, which is no error. After
// each seed it calls ended with the number of steps in its plain run. The calls do not overlap. ended may
// be nil. The options must be valid.
func Search(ctx context.Context, o Options, ended func(steps int)) (Result, error) {
	s := &search{Options: o, ctx: ctx, ended: ended, trials: map[int]trialResult{}}
	var workers sync.WaitGroup
	for range o.Workers - 1 {
		workers.Go(s.work)
	}
	s.work() // so that a caller with one worker can recover from a panic
	workers.Wait()
	r := Result{Finding: s.finding}
	for _, run := range slices.Sorted(maps.Keys(s.trials)) {
		if t := s.trials[run]; s.finding == nil || run <= s.found {
			r.Seeds++
			r.Steps += int64(t.steps.plain)
			r.MoreSteps += int64(t.steps.more)
			r.Breach = cmp.Or(r.Breach, t.breach)
		}
	}
	return r, s.err
}

// search is the state that the workers share. A run here is all that a seed does, and runs are numbered from 0.
type search struct {
	Options
	ctx   context.Context
	ended func(steps int)
	// started is the number of runs that were started.
	started atomic.Int64

	mu sync.Mutex
	// trials has the result of each run that has ended.
	trials map[int]trialResult
	// finding is the finding of the lowest run that has one. found is the number of that run.
	finding *Finding
	found   int
	err     error
}

// work runs seeds until the search needs no more.
func (s *search) work() {
	for {
		run := int(s.started.Add(1)) - 1
		if s.Seeds > 0 && run >= s.Seeds || !s.wanted(run) {
			return
		}
		t := trial{Options: s.Options, seed: s.Seed + uint64(run), wanted: func() bool { return s.wanted(run) }}
		finding, err := t.search()
		s.end(run, t.trialResult, finding, err)
	}
}

// wanted reports whether the search still needs the result of a run.
func (s *search) wanted(run int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.ctx.Err() == nil && s.err == nil && (s.finding == nil || run < s.found)
}

// end records the result of a run.
func (s *search) end(run int, t trialResult, finding *Finding, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trials[run] = t
	if finding != nil && (s.finding == nil || run < s.found) {
		s.finding, s.found = finding, run
	}
	s.err = cmp.Or(s.err, err)
	if s.ended != nil {
		s.ended(t.steps.plain)
	}
}
