package explore

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
)

// Result is the result of a search.
type Result struct {
	// Seeds is the number of runs and Steps the number of their steps. If there is a finding,
	// later seeds are not counted.
	Seeds int
	Steps int64
	// Finding is the finding of the lowest seed that has one, or nil.
	Finding *Finding
}

// Search makes runs with the seeds o.Seed, o.Seed+1 and so on. Up to o.Workers runs happen at the same
// time. Search stops at a finding, after o.Seeds runs, or when ctx ends, which is no error. After
// each run it calls ended with the number of the run's steps. The calls do not overlap. ended may
// be nil. The options must be valid.
func Search(ctx context.Context, o Options, ended func(steps int)) (Result, error) {
	s := &search{Options: o, ctx: ctx, ended: ended, steps: map[int]int{}}
	var workers sync.WaitGroup
	for range o.Workers - 1 {
		workers.Go(s.work)
	}
	s.work() // so that a caller with one worker can recover from a panic
	workers.Wait()
	r := Result{Finding: s.finding}
	for run, steps := range s.steps {
		if s.finding == nil || run <= s.found {
			r.Seeds++
			r.Steps += int64(steps)
		}
	}
	return r, s.err
}

// search is the state that the workers share. Runs are numbered from 0.
type search struct {
	Options
	ctx   context.Context
	ended func(steps int)
	// started is the number of runs that were started.
	started atomic.Int64

	mu sync.Mutex
	// steps has the number of steps of each run that has ended.
	steps map[int]int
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
		steps, finding, err := try(s.Options, s.Seed+uint64(run), func() bool { return s.wanted(run) })
		s.end(run, steps, finding, err)
	}
}

// wanted reports whether the search still needs the result of a run.
func (s *search) wanted(run int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.ctx.Err() == nil && s.err == nil && (s.finding == nil || run < s.found)
}

// end records the result of a run.
func (s *search) end(run, steps int, finding *Finding, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.steps[run] = steps
	if finding != nil && (s.finding == nil || run < s.found) {
		s.finding, s.found = finding, run
	}
	s.err = cmp.Or(s.err, err)
	if s.ended != nil {
		s.ended(steps)
	}
}

// try runs one seed until there is a finding, the run has enough steps, or it is no longer wanted.
func try(o Options, seed uint64, wanted func() bool) (steps int, found *Finding, err error) {
	p := player{safety: o.Safety, contract: o.Contract}
	defer func() { err = errors.Join(err, p.close()) }()
	s := newSchedule(o, seed)
	for found == nil && err == nil && p.steps() < o.Steps && wanted() {
		found, err = p.do(s.next(p.lab))
	}
	if found == nil && err == nil && wanted() {
		found, err = p.do("check") // checks whether the clients' requests are linearizable
	}
	if found != nil {
		found.Seed = seed
	}
	return p.steps(), found, err
}
