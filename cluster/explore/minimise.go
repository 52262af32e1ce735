package explore

import (
	"cmp"
	"context"
	"errors"

	"raftviz/cluster/program"
)

// The limits of Minimise count work, and not time, so that a finding always gets the same script: see player.work. On one
// core, 150,000 take about a second.
const (
	// similarWork limits the search for one similar finding.
	similarWork = 25_000
	// After usualWork, Minimise takes a further finding only if its script has more than goodLines. After moreWork it
	// takes none. maxWork ends it; only a long plain run needs so much.
	usualWork, moreWork, maxWork = 30_000, 250_000, 1_500_000
	goodLines                    = 24
	// maxFindings is the number of findings that Minimise shrinks at most.
	maxFindings = 4
	// readableLines is the length of a script that fits on a small screen.
	readableLines = 22
	// A script with more than maxLines is worse than a shorter one whose lines are no single actions.
	maxLines = 38
)

// Minimise searches for a short script with a finding of the same kind. Each line names one action, and comments divide the
// script into scenes. If ctx ends, it returns the shortest script that it has found. After each attempt it
// calls tried with the number of commands in the shortest script. tried may be nil. The work of Minimise is limited. It
// usually takes less than a second, and at most ten for loops that are not written in Go.
//
// A run can depend on a needless detour, such as an election, in a way that no removal finds. So for a finding of Search,
// Minimise also shrinks similar findings of the same seed. A finding of Textbook only gets the comments.
func Minimise(ctx context.Context, f *Finding, tried func(commands int)) (*Finding, error) {
	if ctx.Err() != nil {
		return f, nil
	}
	m := &minimiser{ctx: ctx, finding: f, tried: tried}
	m.blamesNodes, m.err = needsMisbehaviour(f)
	if f.isTextbook {
		return m.describeWhole()
	}
	if f.trial != nil {
		m.trial = new(*f.trial)
		m.trial.wanted = m.active
	}
	best := m.shrink(f)
	for count := 1; count < maxFindings && m.wantsMore(best); count++ {
		if other := m.shrink(m.similar()); other.isBetter(best) {
			best = other
		}
	}
	if best != nil && m.blamesNodes && !m.needsNodes(best.best.found) {
		m.isStrict, m.shortest = true, nil
		best = m.shrink(f)
	}
	if best == nil || m.err != nil {
		return f, m.err
	}
	if len(best.best.lines) > max(maxLines, len(m.shortest.lines)) {
		return m.describe(m.shortest) // the work has ended too early
	}
	return m.describe(best.best)
}

// minimiser has what the attempts for all findings share.
type minimiser struct {
	ctx     context.Context
	finding *Finding
	// blamesNodes is set if the finding needs a broken rule or a loop.
	blamesNodes bool
	// isStrict is set once a script has lost this need. Then isSame checks it for each attempt, which takes a replay.
	isStrict bool
	// trial makes similar findings. It is nil if that is not possible.
	trial *trial
	tried func(commands int)
	// shortest is the attempt with the fewest lines so far, nil for none. Its lines need not be single actions.
	shortest *attempt
	work     int
	// lastID is the id of the newest action.
	lastID int
	err    error
}

// active reports whether the search continues: ctx has not ended, there was no error, and work is left.
func (m *minimiser) active() bool { return m.err == nil && m.ctx.Err() == nil && m.work < maxWork }

// wantsMore reports whether another finding is worth its work. best can be nil.
func (m *minimiser) wantsMore(best *shrinker) bool {
	if m.trial == nil || !m.active() || m.work >= moreWork {
		return false
	}
	return best == nil || m.work < usualWork || len(best.best.lines) > goodLines
}

// similar returns another finding of the same kind, nil if it finds none soon.
func (m *minimiser) similar() *Finding {
	t := m.trial
	before := t.work
	defer func() { m.work += t.work - before }()
	for {
		if t.aimedRuns%2 == 0 && !m.finding.afterSymptom {
			t.aim = nil // another aim can have a shorter way to the same finding
		}
		found, err := t.aimedRunsUntil(m.finding.goal(), before+similarWork)
		m.err = cmp.Or(m.err, err)
		if found == nil || m.isSame(found) {
			return found
		}
	}
}

// isSame reports whether f shows the problem of the finding. A bug of raft can violate the same property as a broken rule,
// often in fewer steps, but it is another problem.
func (m *minimiser) isSame(f *Finding) bool {
	isDueToRaft := f.hasKnownCause || !anyDoes(f.Lines, misbehaviour...)
	if !f.like(m.finding) || m.blamesNodes && isDueToRaft {
		return false
	}
	return !m.isStrict || m.needsNodes(f)
}

// needsNodes is needsMisbehaviour, and keeps its error.
func (m *minimiser) needsNodes(f *Finding) bool {
	needs, err := needsMisbehaviour(f)
	m.err = cmp.Or(m.err, err)
	return needs
}

// attempt runs actions, and returns the attempt if it has the same problem as the finding, else nil.
func (m *minimiser) attempt(actions []action, g goal) *attempt {
	for i := range actions {
		if actions[i].id == 0 {
			m.lastID++
			actions[i].id = m.lastID
		}
	}
	t := perform(actions, g)
	m.work += t.player.work()
	if !errors.Is(t.err, program.ErrUnsupported) { // other actions can lead a loop in Go to a line that cannot run
		m.err = cmp.Or(m.err, t.err)
	}
	switch {
	case t.err != nil || t.found == nil || !m.isSame(t.found):
		t = nil
	case g.patience != hastyTimeouts && (m.shortest == nil || len(t.lines) < len(m.shortest.lines)):
		m.shortest = t
	}
	if m.tried != nil && m.shortest != nil {
		m.tried(len(m.shortest.lines))
	} else if m.tried != nil {
		m.tried(len(m.finding.Lines))
	}
	return t
}

// hastyTimeouts replaces recoveryTimeouts while a script is shrunk, because the wait takes most of an attempt's time.
const hastyTimeouts = 4

// shrink shrinks one finding. It returns nil if f is nil, or if its lines do not have the finding.
func (m *minimiser) shrink(f *Finding) *shrinker {
	if f == nil {
		return nil
	}
	actions, g := f.actions(), f.goal()
	if g.patience > 0 {
		hasty := g
		hasty.patience = hastyTimeouts
		if s := m.shrinkActions(actions, hasty); s != nil {
			if s.best = m.attempt(s.best.actions(), g); s.best != nil {
				return s
			}
		}
	}
	return m.shrinkActions(actions, g)
}

// actions returns one action for each line that leads to the finding.
func (f *Finding) actions() (actions []action) {
	for _, l := range parseAll(f.faults()) {
		actions = append(actions, action{line: l})
	}
	return actions
}

// describeWhole is describe for the finding as it is.
func (m *minimiser) describeWhole() (*Finding, error) {
	t := m.attempt(m.finding.actions(), m.finding.goal())
	if t == nil {
		return m.finding, m.err
	}
	return m.describe(t)
}

// describe returns the finding of an attempt, with its comments and its cause.
func (m *minimiser) describe(t *attempt) (*Finding, error) {
	f := t.found
	f.Seed, f.trial, f.comments = m.finding.Seed, m.finding.trial, commentsOf(t)
	blame, err := blameOf(f)
	f.Blame = blame
	return f, cmp.Or(m.err, err, confirm(f))
}
