package programsearch

import (
	"context"
	"slices"
	"sync"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/internal/harmstory"
	"raftviz/cluster/say"
)

// Options is explore.ProgramOptions, which documents the fields. The three functions must not be nil.
type Options struct {
	Nodes, Steps, Seeds, Workers int
	Seed                         uint64
	Faults                       engine.Faults
	Safety, OnlyFirst            bool
	Requests                     []string
	Enough                       <-chan struct{}

	Learnt func([]*say.Text) error
	Found  func(*Bug) error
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
}

// Search searches a user's program for bugs, and goes on after each. It first runs the plain build, and learns what the
// program can do. It ends after o.Seeds runs, or when ctx ends, which is no error.
func Search(ctx context.Context, p *debuggee.Program, o Options) (Result, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s := &search{Options: o, ctx: ctx, cancel: cancel, profile: &profile{forms: p.Requests()}, known: map[string]bool{}}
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

func (s *search) criteria() (c criteria) {
	s.locked(func() error {
		c.program = s.hasty
		return nil
	})
	return c
}

// prepare runs the plain build, and fills the profile. It returns false if the program does not work even without faults.
func (s *search) prepare(p *debuggee.Program) bool {
	plainFailure, err := p.RunPlain(s.ctx, s.Nodes)
	if s.fail(err); s.ctx.Err() != nil {
		return false
	}
	basic := s.learn((*programRun).learnRequests)
	for basic != nil && basic.kind != onlyBreach {
		if bug := s.replayed(s.shrink(basic)); bug != nil {
			s.report(bug)
			return false
		}
		basic = s.learn((*programRun).learnRequests) // now with patience
	}
	findings := []*finding{s.learn((*programRun).learnThreshold), s.learn((*programRun).learnMembers), s.learn((*programRun).learnOwnRequests)}
	if s.ctx.Err() != nil {
		return false
	}
	learnt := s.profile.learnt()
	if plainFailure == nil {
		learnt = slices.Insert(learnt, 0, say.New("the plain build commits a put on loopback, with its real transport"))
	}
	s.locked(func() error { return s.Learnt(learnt) })
	if plainFailure != nil {
		s.report(plainBug(s.Seed, plainFailure))
	}
	for _, f := range findings {
		if f != nil && f.kind != onlyBreach { // the runs meet a breach again, and know its aim
			s.pursue(f, nil)
		}
	}
	return true
}

func plainBug(seed uint64, failure *say.Text) *Bug {
	return &Bug{Seed: seed, Kind: "plain-build", Title: say.Word("The program commits no put by itself"), Story: []harmstory.Sentence{
		{Text: say.New("Its plain build was started on loopback, but %s.", failure)},
		{Text: say.New("Under raftviz it commits, but there raftviz ticks raft and carries the messages. Look at its calls of Tick, and at the URLs and the server of its transport.")},
	}}
}

// learn runs one part of the profile on a new cluster, and returns its finding.
func (s *search) learn(part func(*programRun)) *finding {
	o := s.Options
	o.Steps = maxRunSteps
	r := newRun(o, s.criteria(), s.profile, s.Seed)
	if r.lab != nil {
		if r.recover(); r.isReady() {
			part(r)
		} else if r.goesOn() {
			r.err = say.Errorf("the nodes do not come to rest, even without faults; raftviz debug shows what they do")
		}
	}
	f, err := r.end()
	if s.fail(err); s.ctx.Err() != nil || f == nil {
		return nil
	}
	s.worked()
	f.Seed = s.Seed
	return f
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
			s.tally.add(r.lab)
			return s.Worked(s.result)
		})
		if r.found != nil {
			s.pursue(r.found, r.breachedIn)
		}
	}
}

func (s *search) nextSeed() (seed uint64, isWanted bool) {
	select {
	case <-s.Enough:
		return 0, false
	default:
	}
	s.locked(func() error {
		seed, isWanted = s.Seed+uint64(s.started), s.ctx.Err() == nil && (s.Seeds == 0 || s.started < s.Seeds)
		s.started++
		return nil
	})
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
