package programsearch

import (
	"context"
	"sync"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
)

// Faults are the kinds of faults that a user's program can get.
const Faults = explore.AllFaults &^ (explore.Power | explore.Disk)

// DefaultWorkers limits the default number of workers. Each runs a process for each node.
const DefaultWorkers = 4

// Options has the settings of a search.
type Options struct {
	// These fields mean the same as in [explore.Options]. Each seed is one run.
	Nodes, Steps, Seeds, Workers int
	Seed                         uint64
	Faults                       explore.Faults
	Safety                       bool

	// Requests are the user's own ones, as METHOD PATH [BODY]: see CheckRequest.
	Requests []string
	// Enough ends the search when it is closed, but lets it finish the bugs that it has. It can be nil.
	Enough <-chan struct{}
	// OnlyFirst ends the search at its first bug.
	OnlyFirst bool

	// The calls of the following functions do not overlap. An error ends the search. None can be nil.

	// Learnt gets sentences about the program, before the runs with faults.
	Learnt func([]*say.Text) error
	// Found gets each bug as soon as its script is short.
	Found func(*Bug) error
	// Worked is called after each run, and after each attempt to shorten one.
	Worked func(Result) error
}

// Result says what a search in a user's program has done.
type Result struct {
	// Runs is the number of seeds that have ended, and Steps that of their steps. Shortening is the number of findings that are
	// not yet reported.
	Runs, Shortening int
	Steps            int64
	// Tried says what the runs had, and Unseen what they cannot show. Only the final result has them.
	Tried, Unseen *say.Text
	// Notes is nil before the final result.
	Notes *Notes
}

// Search searches a user's program for bugs, and goes on after each. It first learns what the program can do, and runs
// its plain build. It ends after o.Seeds runs, or when ctx ends, which is no error. A program that it cannot test is an error.
func Search(ctx context.Context, p *debuggee.Program, o Options) (Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s := &search{Options: o, ctx: ctx, cancel: cancel, known: map[string]bool{}}
	s.profile = &profile{forms: p.Requests(), readsClock: p.ReadsClock, atLeader: map[ownRequest]outcome{}}
	s.tally.warnings = map[string]*say.Text{}
	s.hasty, s.patient = p.ForSearch(ctx)
	for _, text := range o.Requests {
		request, err := parseRequest(text)
		if err != nil {
			return Result{}, err
		}
		s.profile.requests = append(s.profile.requests, request)
	}
	if s.prepare(p) {
		var workers sync.WaitGroup
		for range o.Workers {
			workers.Go(s.work)
		}
		workers.Wait()
	}
	s.result.Tried, s.result.Unseen = s.tally.say(), say.New("%s", say.Join(s.profile.unseen(), "; "))
	s.result.Notes = s.tally.notes()
	return s.result, s.err
}

// search is the state that the workers share.
type search struct {
	Options
	ctx     context.Context
	cancel  func()
	profile *profile
	// patient is the program as a script runs it.
	patient *debuggee.Program

	mu sync.Mutex
	// hasty is the program in the runs. It gives up early on a statement, until that has caused a false finding.
	hasty *debuggee.Program
	// started is the number of runs that were started.
	started int
	// known has the keys of the bugs that are reported or being shortened, and of the findings that have led to them.
	known  map[string]bool
	result Result
	tally  tally
	err    error
}

// locked calls do with the lock, and ends the search after its error. Errors after the end are its consequences.
func (s *search) locked(do func() error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := do(); err != nil && s.ctx.Err() == nil {
		s.err = err
		s.cancel()
	}
}

func (s *search) fail(err error) { s.locked(func() error { return err }) }

func (s *search) worked() { s.locked(func() error { return s.Worked(s.result) }) }

func (s *search) criteria() criteria {
	s.mu.Lock()
	defer s.mu.Unlock()
	return criteria{program: s.hasty, safety: s.Safety}
}

// work makes runs until the search needs no more.
func (s *search) work() {
	for seed, isWanted := s.nextSeed(); isWanted; seed, isWanted = s.nextSeed() {
		r := s.run(seed, nil)
		if s.ctx.Err() != nil {
			return
		}
		s.locked(func() error {
			s.result.Runs++
			s.result.Steps += int64(r.judge.Steps())
			s.tally.add(r)
			return s.Worked(s.result)
		})
		if r.Finding != nil {
			s.pursue(r.Finding, func(f *finding) *finding { return s.gravest(f, r.breachedIn) })
			s.pursueHiddenBreach(r.Finding)
		}
	}
}

func (s *search) nextSeed() (seed uint64, isWanted bool) {
	select {
	case <-s.Enough:
		return 0, false
	default:
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	seed, isWanted = s.Seed+uint64(s.started), s.ctx.Err() == nil && (s.Seeds == 0 || s.started < s.Seeds)
	s.started++
	return seed, isWanted
}

// run makes the run of a seed. If focus is not nil, most of its episodes have that aim.
func (s *search) run(seed uint64, focus *aim) *programRun {
	r := newRun(s.Options, s.criteria(), s.profile, seed)
	if r.lab != nil {
		r.play(focus)
	}
	f, err := r.end()
	if s.fail(err); f != nil {
		f.Seed = seed
	}
	return r
}
