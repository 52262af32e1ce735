package explore

import (
	"cmp"
	"errors"
	"math"

	"raftviz/cluster/internal/random"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// The limits of a trial count work, and not time, so that a seed always has the same result: see engine.Player.Work.
const (
	// plainerFactor limits the search for a plainer finding, as a multiple of Options.Steps, and maxPlainerWork for long runs.
	plainerFactor, maxPlainerWork = 5, 15_000
	// replaceFactor multiplies this limit while the finding is that of a long plain run, whose shrinking takes seconds.
	replaceFactor, longRunSteps = 10, 500
	// harmWork limits the search for the harm that follows a symptom, or that a broken rule does. It is about three seconds.
	harmWork = 500_000
)

// trial makes the runs of one seed.
type trial struct {
	Options
	seed uint64
	// wanted reports whether the result is still needed.
	wanted func() bool
	// aimedRuns is the number of aimed runs so far, and work is their work.
	aimedRuns, work int
	// plainWork is the work of the plain run. The aimed runs get as much to find something.
	plainWork int
	// aim is the aim of all further runs. If it is nil, each run chooses one.
	aim *aim
	trialResult
}

// trialResult is what the runs of a seed have shown besides a finding.
type trialResult struct {
	steps stepCounts
	// breach is the first breach of the Ready contract, nil for none.
	breach *view.Breach
}

// stepCounts has the steps of a plain run, and the other steps of its seed.
type stepCounts struct{ plain, more int }

// search returns the finding of the seed, nil for none. If it has one, it looks for a plainer one, and for the harm that
// follows a symptom.
func (t *trial) search() (found *Finding, err error) {
	if found, err = t.plainRun(); err != nil {
		return nil, err
	}
	if found == nil && t.Faults != 0 {
		if found, err = t.aimedRunsUntil(t.goal(), t.plainWork); err != nil {
			return nil, err
		}
	}
	if found != nil && t.Faults != 0 {
		if found, err = t.plainest(found); err != nil {
			return nil, err
		}
	}
	if found != nil && t.misbehaves() {
		if found, err = t.dueToNodes(found, t.goal(), nil, t.work+harmWork); err != nil {
			return nil, err
		}
	}
	if aim := aimAtHarm(found); aim != nil && aim.isPossible(t.Faults) {
		t.aim = aim
		g, limit := goal{safety: true, passSymptoms: true, sources: t.Sources}, t.work+harmWork
		harm, err := t.aimedRunsUntil(g, limit)
		if harm != nil && err == nil {
			harm, err = t.dueToNodes(harm, g, aim, limit)
		}
		if err != nil {
			return nil, err
		}
		found = cmp.Or(harm, found)
	}
	if found == nil {
		return nil, nil
	}
	found.Seed, found.trial = t.seed, t
	return found, confirm(found)
}

// plainest makes more aimed runs, and returns the plainest of their findings and f. An aimed run is much shorter than a plain
// one, and a violated property says more than a node that stops. It ends as soon as it has both. Otherwise the problem stays
// the same.
func (t *trial) plainest(f *Finding) (*Finding, error) {
	before := t.work
	for f.symptom == rule.None && (f.aim == nil || !f.isAboutSafety()) {
		work := min(plainerFactor*t.Steps, maxPlainerWork)
		if f.aim == nil && t.steps.plain > longRunSteps {
			work *= replaceFactor
		}
		t.aim = nil
		other, err := t.aimedRunsUntil(t.goal(), before+work)
		if other == nil {
			t.aim = f.aim
			return f, err
		}
		if other.isAboutSafety() || other.like(f) && (f.aim == nil || other.steps < f.steps) {
			f = other
		}
	}
	return f, nil
}

// dueToNodes returns f if it needs the broken rules or the loop. Otherwise raft itself is its cause, which the user has not
// asked about. Then it looks for a finding that needs them, and returns f only if there is none.
// The further runs have a goal, an aim or nil, and a limit of their work.
func (t *trial) dueToNodes(f *Finding, g goal, at *aim, limit int) (*Finding, error) {
	for next := f; next != nil; {
		needs, err := needsMisbehaviour(next)
		if err != nil || needs {
			return next, err
		}
		t.aim = at
		if next, err = t.aimedRunsUntil(g, limit); err != nil {
			return nil, err
		}
	}
	return f, nil
}

// plainRun makes the plain run until there is a finding, the run has enough steps, or it is no longer wanted.
func (t *trial) plainRun() (found *Finding, err error) {
	p := t.goal().inMemory()
	defer func() { err = errors.Join(err, p.Close()) }()
	s := newSchedule(t.Options, t.seed)
	for found == nil && err == nil && p.Steps() < t.Steps && t.wanted() {
		found, err = p.do(s.next(p.Lab))
	}
	t.steps.plain, t.plainWork = p.Steps(), p.Work()
	if found == nil && err == nil && t.wanted() {
		found, err = p.finish()
	}
	t.steps.more += p.Steps() - t.steps.plain
	t.breach = p.FirstBreach()
	return found, err
}

// aimedRunsUntil makes aimed runs until there is a finding, or until the work of all aimed runs has reached a limit.
func (t *trial) aimedRunsUntil(g goal, limit int) (found *Finding, err error) {
	for found == nil && err == nil && t.work < limit && t.wanted() {
		t.aimedRuns++
		seed := random.Below(math.MaxInt32, t.seed, uint64(t.aimedRuns))
		r := newAimedRun(t.Options, g, uint64(seed), t.aim)
		found, err = r.play()
		t.steps.more += r.judge.Steps()
		t.work += r.judge.Work()
		t.breach = cmp.Or(t.breach, r.judge.FirstBreach())
		if found != nil {
			t.aim, found.aim = r.aim, r.aim
		}
	}
	return found, err
}
