package explore

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"

	"raftviz/cluster"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/random"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ProgramFaults are the kinds of faults that a user's program can get.
const ProgramFaults = AllFaults &^ (Power | Disk)

// ProgramWorkers limits the default number of workers for a user's program. Each runs a process for each node.
const ProgramWorkers = 4

// ProgramOptions has the settings of a search in a user's program.
type ProgramOptions struct {
	// Options gives Nodes, Steps, Faults, Safety, Seed, Seeds and Workers. Each seed is one run.
	Options
	// Requests are the user's own ones, as METHOD PATH [BODY]: see CheckRequest.
	Requests []string
	// Enough ends the search when it is closed, but lets it finish the bugs that it has. It can be nil.
	Enough <-chan struct{}
	// OnlyFirst ends the search at its first bug.
	OnlyFirst bool

	// The calls of the following functions do not overlap. An error ends the search.

	// Learnt gets sentences about the program, before the runs with faults.
	Learnt func([]*say.Text) error
	// Found gets each bug as soon as its script is short.
	Found func(*Bug) error
	// Worked is called after each run, and after each attempt to shorten one.
	Worked func(ProgramResult) error
}

// ProgramResult says what a search in a user's program has done.
type ProgramResult struct {
	// Runs is the number of seeds that have ended, and Steps that of their steps. Shortening is the number of findings that are
	// not yet reported.
	Runs, Shortening int
	Steps            int64
	// Tried says what the runs had, and Unseen what they cannot show. Only the final result has them.
	Tried, Unseen *say.Text
}

// Bug is a finding in a user's program, as its user gets it.
type Bug struct {
	Seed uint64
	// Kind is the name of a property or an obligation, or another name of docs/explore.md.
	Kind string
	// Node is the node with the harm, 0 for none.
	Node view.NodeID
	// Title names the harm. Story has whole sentences.
	Title say.Word
	Story []*say.Text
	// Lines are the commands of a script that fails. They are nil if only the plain build has the harm.
	Lines []string
	// Repeated is the number of the Replays that have had the harm again. An interrupt leaves both at 0.
	Repeated, Replays int
}

// SearchProgram searches a user's program for bugs, and goes on after each. It first runs the plain build, and learns what the
// program can do. It ends after o.Seeds runs, or when ctx ends, which is no error.
func SearchProgram(ctx context.Context, p *debuggee.Program, o ProgramOptions) (ProgramResult, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	s := &programSearch{ProgramOptions: o, ctx: ctx, cancel: cancel, profile: &profile{forms: p.Requests()}, known: map[string]bool{}}
	s.hasty, s.patient = p.ForSearch(ctx)
	for _, text := range o.Requests {
		request, err := parseRequest(text)
		if err != nil {
			return ProgramResult{}, err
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

// programSearch is the state that the workers share.
type programSearch struct {
	ProgramOptions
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
	result ProgramResult
	tally  tally
	err    error
}

// locked calls do with the lock, and ends the search after its error. Errors after the end are its consequences.
func (s *programSearch) locked(do func() error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := do(); err != nil && s.ctx.Err() == nil {
		s.err = err
		s.cancel()
	}
}

func (s *programSearch) fail(err error) { s.locked(func() error { return err }) }

func (s *programSearch) worked() { s.locked(func() error { return s.Worked(s.result) }) }

func (s *programSearch) goal() (g goal) {
	s.locked(func() error {
		g.program = s.hasty
		return nil
	})
	return g
}

// prepare runs the plain build, and fills the profile. It returns false if the program does not work even without faults.
func (s *programSearch) prepare(p *debuggee.Program) bool {
	plainFailure, err := p.RunPlain(s.ctx, s.Nodes)
	if s.fail(err); s.ctx.Err() != nil {
		return false
	}
	if basic := s.learn((*programRun).learnRequests); basic != nil && basic.harm.kind != onlyBreach {
		s.pursue(basic, nil)
		return false
	}
	findings := []*Finding{s.learn((*programRun).learnThreshold), s.learn((*programRun).learnMembers), s.learn((*programRun).learnOwnRequests)}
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
		if f != nil && f.harm.kind != onlyBreach { // the runs meet a breach again, and know its aim
			s.pursue(f, nil)
		}
	}
	return true
}

func plainBug(seed uint64, failure *say.Text) *Bug {
	return &Bug{Seed: seed, Kind: "plain-build", Title: say.Word("The program commits no put by itself"), Story: []*say.Text{
		say.New("Its plain build was started on loopback, but %s.", failure),
		say.New("Under raftviz it commits, but there raftviz ticks raft and carries the messages. Look at its calls of Tick, and at the URLs and the server of its transport."),
	}}
}

// learn runs one part of the profile on a new cluster, and returns its finding.
func (s *programSearch) learn(part func(*programRun)) *Finding {
	o := s.Options
	o.Steps = MaxSteps
	r := newProgramRun(o, s.goal(), s.profile, s.Seed)
	if r.lab != nil {
		if r.recover(); r.goesOn() {
			part(r)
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
func (s *programSearch) work() {
	for seed, isWanted := s.nextSeed(); isWanted; seed, isWanted = s.nextSeed() {
		r := s.run(seed, nil)
		if s.ctx.Err() != nil {
			return
		}
		s.locked(func() error {
			s.result.Runs++
			s.result.Steps += int64(r.player.steps())
			s.tally.add(r.lab)
			return s.Worked(s.result)
		})
		if r.found != nil {
			s.pursue(r.found, r.breachedIn)
		}
	}
}

func (s *programSearch) nextSeed() (seed uint64, isWanted bool) {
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
func (s *programSearch) run(seed uint64, focus *programAim) *programRun {
	r := newProgramRun(s.Options, s.goal(), s.profile, seed)
	if r.lab != nil {
		r.play(focus)
	}
	f, err := r.end()
	if s.fail(err); f != nil {
		f.Seed = seed
	}
	return r
}

// claim marks keys as known. It returns false, and marks nothing, if one of them is known already.
func (s *programSearch) claim(keys ...string) (areNew bool) {
	s.locked(func() error {
		areNew = !slices.ContainsFunc(keys, func(key string) bool { return s.known[key] })
		for _, key := range keys {
			s.known[key] = s.known[key] || areNew
		}
		return nil
	})
	return areNew
}

// pursue reports a finding, unless its bug is known. breachedIn is the aim with its first breach, or nil.
func (s *programSearch) pursue(f *Finding, breachedIn *programAim) {
	key := f.bugKey()
	if s.Safety && f.Property == view.NoProperty || !s.claim(key, key+f.signature()) {
		return
	}
	s.countShortening(+1)
	if f.breachBefore() != nil {
		f = s.gravest(f, breachedIn)
	}
	short, err := shrinkProgram(s.ctx, f, s.goal(), s.worked)
	s.fail(err)
	isNew := short.bugKey() == key || s.claim(short.bugKey())
	var bug *Bug
	if isNew {
		bug = s.replayed(short, f.Seed)
	}
	s.countShortening(-1)
	if short.bugKey() != key || bug == nil { // so the first key stands for no reported bug
		s.locked(func() error {
			delete(s.known, key)
			return nil
		})
	}
	if bug != nil {
		s.report(bug)
	}
}

func (s *programSearch) countShortening(change int) {
	s.locked(func() error {
		s.result.Shortening += change
		return nil
	})
}

func (s *programSearch) report(bug *Bug) {
	s.locked(func() error {
		if s.err != nil || s.OnlyFirst && s.ctx.Err() != nil {
			return nil
		}
		if s.err = s.Found(bug); s.err != nil || s.OnlyFirst {
			s.cancel()
		}
		return nil
	})
}

// The limit of the search for the harm of a breach, in steps. An empty entry counts as a part of a step.
const breachWork, entriesPerStep = 40_000, 4

// gravest makes more runs to find a graver harm that the breach of a finding does.
func (s *programSearch) gravest(f *Finding, focus *programAim) *Finding {
	seed := f.Seed
	for run, work := uint64(1), 0; work < breachWork && f.harm.kind != violatedProperty && s.ctx.Err() == nil; run++ {
		r := s.run(uint64(random.Below(math.MaxInt32, seed, run)), cmp.Or(focus, crashAim))
		if s.worked(); r.lab == nil || s.ctx.Err() != nil {
			break
		}
		work += r.player.steps() + int(r.lab.View().Committed.Index)/entriesPerStep
		if other := r.found; other != nil && other.bugKey() == f.bugKey() && other.gravity() > f.gravity() {
			f, other.Seed = other, seed
		}
	}
	return f
}

// replays is the number of times that a script is run before it is reported.
const replays = 3

// replayed returns the bug of a finding, after it has replayed its lines as a script runs them. It returns nil if only the
// haste of the search can have caused the finding. The search is patient from then on.
func (s *programSearch) replayed(f *Finding, seed uint64) *Bug {
	b := &Bug{Seed: seed, Kind: cmp.Or(harmNames[f.harm.kind], f.Kind()), Node: f.Node, Title: f.title(), Story: f.story(), Lines: f.script()}
	var repeated [replays]bool
	var players sync.WaitGroup
	for i := range replays { // at the same time, because they mostly wait if a loop hangs
		players.Go(func() {
			again, err := (&player{goal: goal{program: s.patient, contract: f.harm.kind == onlyBreach}}).play(f.Lines)
			s.fail(err)
			repeated[i] = again != nil && again.like(f)
		})
	}
	players.Wait()
	if s.ctx.Err() != nil {
		return b
	}
	b.Replays, b.Repeated = replays, len(slices.DeleteFunc(repeated[:], func(is bool) bool { return !is }))
	needsPatience := f.harm.kind == stuckLoop || f.harm.kind == wrongStore
	if b.Repeated == 0 && needsPatience && f.harm.lab.Program() != s.patient {
		s.locked(func() error {
			s.hasty = s.patient
			delete(s.known, f.bugKey()+f.signature())
			return nil
		})
		return nil
	}
	return b
}

// script returns the commands of a finding, with the check that fails. A script starts the usual cluster by itself.
func (f *Finding) script() []string {
	lines := slices.Clone(f.Lines)
	if len(f.harm.lab.Step(0).Nodes) == cluster.Defaults().Nodes {
		lines = lines[1:]
	}
	if f.harm.check != "" {
		lines = append(lines, f.harm.check)
	}
	return lines
}
