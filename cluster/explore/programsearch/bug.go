package programsearch

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file turns the findings of a user's program into bugs: it leaves out known ones, shortens the others, and replays them.

// Bug is a finding in a user's program, as its user gets it.
type Bug struct {
	Seed uint64
	// Kind is the name of a property or an obligation, or another name of docs/explore.md.
	Kind string
	// Node is the node with the harm, 0 for none.
	Node view.NodeID
	// Title names the harm. Story has whole sentences.
	Title say.Word
	Story []harmstory.Sentence
	// Lines are the commands of a script that fails. They are nil if only the plain build has the harm.
	Lines []string
	// Repeated is the number of the Replays that have had the harm again. An interrupt leaves both at 0.
	Repeated, Replays int
}

// Script returns the script of a bug, "" if it has none. Its comments have the story, and the command lines that have found it
// and that run it.
func (b *Bug) Script(foundBy, runBy string) string {
	if b.Lines == nil {
		return ""
	}
	script := []string{"# " + b.Title.String()}
	for _, sentence := range b.Story {
		script = append(script, engine.Comment(say.OneLine(sentence.String()))...)
	}
	fails := "# It fails until the mistake is fixed: "
	if b.Repeated < b.Replays {
		fails = "# It fails only in some runs: "
	}
	script = append(script, "#", "# Found by: "+say.OneLine(foundBy), fails+say.OneLine(runBy), "")
	return strings.Join(append(script, b.Lines...), "\n") + "\n"
}

// claim marks keys as known. It returns false, and marks nothing, if one of them is known already.
func (s *search) claim(keys ...string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	areNew := !slices.ContainsFunc(keys, func(key string) bool { return s.known[key] })
	for _, key := range keys {
		s.known[key] = s.known[key] || areNew
	}
	return areNew
}

// pursue reports a finding, unless its bug is known. If a breach can have caused it, graver returns the finding to report.
func (s *search) pursue(f *finding, graver func(*finding) *finding) {
	key := f.bugKey()
	if s.Safety && f.Property == view.NoProperty || !s.claim(key, key+f.signature()) {
		return
	}
	s.countShortening(+1)
	defer s.countShortening(-1)
	if f.breachBefore() != nil {
		f = graver(f)
	}
	short := s.shrink(f)
	if short.bugKey() != key {
		s.release(key) // the short run shows that it stands for another bug
		if !s.claim(short.bugKey()) {
			return
		}
	}
	if bug := s.replayed(short); bug != nil {
		s.report(bug)
	} else {
		s.release(short.bugKey(), key+f.signature())
	}
}

// pursueHiddenBreach reports the first breach of a run in which a node has stopped or hung for another reason. If that follows
// each such breach, no other run shows it, and a search for its harm would only find that stop again.
func (s *search) pursueHiddenBreach(f *finding) {
	breaches := f.run().Breaches
	endsNode := slices.Contains([]harmKind{stoppedNode, removalPanic, stuckLoop}, f.kind)
	if !endsNode || len(breaches) == 0 || s.ctx.Err() != nil || s.knows(keyOf(cmp.Or(f.breachBefore(), breaches[0]))) {
		return
	}
	c := s.criteria()
	c.contract = true
	breach, err := engine.Play(c.newJudge(), f.Lines)
	if s.fail(err); breach != nil && breach.kind == onlyBreach {
		breach.Seed = f.Seed
		s.pursue(breach, func(f *finding) *finding { return f })
	}
}

// knows reports whether a key is claimed.
func (s *search) knows(key string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.known[key]
}

// release undoes claim.
func (s *search) release(keys ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, key := range keys {
		delete(s.known, key)
	}
}

func (s *search) countShortening(change int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.result.Shortening += change
}

func (s *search) shrink(f *finding) *finding {
	short, err := shrink(s.ctx, f, s.criteria(), s.worked)
	s.fail(err)
	short.Seed = f.Seed
	return short
}

func (s *search) report(bug *Bug) {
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
func (s *search) gravest(f *finding, focus *aim) *finding {
	seed := f.Seed
	for run, work := uint64(1), 0; work < breachWork && f.kind != violatedProperty && s.ctx.Err() == nil; run++ {
		r := s.run(uint64(random.Below(math.MaxInt32, seed, run)), cmp.Or(focus, crashAims[run%uint64(len(crashAims))]))
		if s.worked(); r.lab == nil || s.ctx.Err() != nil {
			break
		}
		work += r.judge.Steps() + int(r.lab.View().Committed.Index)/entriesPerStep
		if other := r.Finding; other != nil && other.bugKey() == f.bugKey() && other.gravity() > f.gravity() {
			f, other.Seed = other, seed
		}
	}
	return f
}

// replays is the number of times that a script is run before it is reported.
const replays = 3

// replayed returns the bug of a finding, after it has replayed its lines as a script runs them. It returns nil if only the
// haste of the search can have caused the finding. The search is patient from then on.
func (s *search) replayed(f *finding) *Bug {
	b := &Bug{Seed: f.Seed, Kind: f.name(), Node: f.Node, Title: f.title(), Story: f.story(), Lines: f.script()}
	var repeated [replays]bool
	var players sync.WaitGroup
	for i := range replays { // at the same time, because they mostly wait if a loop hangs
		players.Go(func() {
			again, err := engine.Play(criteria{program: s.patient, safety: s.Safety, contract: f.kind == onlyBreach}.newJudge(), f.Lines)
			s.fail(err)
			repeated[i] = f.like(again)
		})
	}
	players.Wait()
	if s.ctx.Err() != nil {
		return b
	}
	b.Replays, b.Repeated = replays, len(slices.DeleteFunc(repeated[:], func(is bool) bool { return !is }))
	needsPatience := f.kind == stuckLoop || f.kind == wrongStore
	if b.Repeated == 0 && needsPatience && f.lab.Program() != s.patient {
		s.mu.Lock()
		s.hasty = s.patient
		s.mu.Unlock()
		return nil
	}
	b.addDoubt(f.steps - 1)
	return b
}

// addDoubt ends the story with a warning if a replay has lacked the harm. step is the last one of the run.
func (b *Bug) addDoubt(step int) {
	if b.Repeated < b.Replays {
		doubt := say.New("The same commands do not always give this harm, as with the order of a map, a clock or a random number. So repeat the script before you trust a fix.")
		b.Story = append(b.Story, harmstory.Sentence{Text: doubt, From: step, Step: step})
	}
}

// script returns the commands of a finding, with the check that fails. A script starts the usual cluster by itself.
func (f *finding) script() []string {
	lines := slices.Clone(f.Lines)
	if len(f.lab.Step(0).Nodes) == setting.Defaults().Nodes {
		lines = lines[1:]
	}
	if f.check != "" {
		lines = append(lines, f.check)
	}
	return lines
}
