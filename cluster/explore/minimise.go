package explore

import (
	"cmp"
	"context"

	"raftviz/cluster/explore/internal/engine"
)

// The limits of Minimise count work, and not time, so that a finding always gets the same script: see engine.Player.Work. On one
// core, 150,000 take about a second.
const (
	// similarWork limits the search for one similar finding.
	similarWork = 25_000
	// After usualWork, Minimise takes a further finding only if its script has more than goodLines. After moreWork it
	// takes none.
	usualWork, moreWork = 30_000, 250_000
	goodLines           = 24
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
	m := &minimiser{Budget: engine.Budget{Ctx: ctx}, finding: f, tried: tried}
	m.blamesNodes, m.Err = needsMisbehaviour(f)
	if f.isTextbook {
		return m.describeWhole()
	}
	if f.trial != nil {
		m.trial = new(*f.trial)
		m.trial.wanted = m.Active
	}
	best := m.shrink(f)
	for count := 1; count < maxFindings && m.wantsMore(best); count++ {
		if other := m.shrink(m.similar()); other.isBetter(best) {
			best = other
		}
	}
	if best != nil && m.blamesNodes && !m.needsNodes(best.Best.Found) {
		m.isStrict, m.shortest = true, nil
		best = m.shrink(f)
	}
	if best == nil || m.Err != nil {
		return f, m.Err
	}
	if len(best.Best.Lines) > max(maxLines, len(m.shortest.Lines)) {
		return m.describe(m.shortest) // the work has ended too early
	}
	return m.describe(best.Best)
}

// minimiser has what the attempts for all findings share.
type minimiser struct {
	engine.Budget
	finding *Finding
	// blamesNodes is set if the finding needs a broken rule or a loop.
	blamesNodes bool
	// isStrict is set once a script has lost this need. Then isSame checks it for each attempt, which takes a replay.
	isStrict bool
	// trial makes similar findings. It is nil if that is not possible.
	trial *trial
	tried func(commands int)
	// shortest is the attempt with the fewest lines so far, nil for none. Its lines need not be single actions.
	shortest *engine.Attempt[Finding]
}

// wantsMore reports whether another finding is worth its work. best can be nil.
func (m *minimiser) wantsMore(best *shrinker) bool {
	if m.trial == nil || !m.Active() || m.Work >= moreWork {
		return false
	}
	return best == nil || m.Work < usualWork || len(best.Best.Lines) > goodLines
}

// similar returns another finding of the same kind, nil if it finds none soon.
func (m *minimiser) similar() *Finding {
	t := m.trial
	before := t.work
	defer func() { m.Work += t.work - before }()
	for {
		if t.aimedRuns%2 == 0 && !m.finding.afterSymptom {
			t.aim = nil // another aim can have a shorter way to the same finding
		}
		found, err := t.aimedRunsUntil(m.finding.goal(), before+similarWork)
		m.Err = cmp.Or(m.Err, err)
		if found == nil || m.isSame(found) {
			return found
		}
	}
}

// isSame reports whether f shows the problem of the finding. A bug of raft can violate the same property as a broken rule,
// often in fewer steps, but it is another problem.
func (m *minimiser) isSame(f *Finding) bool {
	isDueToRaft := f.hasKnownCause || !engine.AnyDoes(f.Lines, engine.Misbehaviour...)
	if !f.like(m.finding) || m.blamesNodes && isDueToRaft {
		return false
	}
	return !m.isStrict || m.needsNodes(f)
}

// needsNodes is needsMisbehaviour, and keeps its error.
func (m *minimiser) needsNodes(f *Finding) bool {
	needs, err := needsMisbehaviour(f)
	m.Err = cmp.Or(m.Err, err)
	return needs
}

func (m *minimiser) shrinkerFor(g goal) *engine.Shrinker[Finding] {
	return engine.NewShrinker(&m.Budget, sameProblem{m, g})
}

// sameProblem accepts the attempts that show the problem of the minimiser's finding.
type sameProblem struct {
	*minimiser
	goal goal
}

func (p sameProblem) NewJudge() engine.Judge[Finding] { return p.goal.inMemory() }

func (p sameProblem) Accepts(t *engine.Attempt[Finding]) bool {
	isSame := t.Err == nil && t.Found != nil && p.isSame(t.Found)
	isShortest := p.shortest == nil || len(t.Lines) < len(p.shortest.Lines)
	if isSame && isShortest && p.goal.patience != hastyTimeouts {
		p.shortest = t
	}
	if p.tried != nil && p.shortest != nil {
		p.tried(len(p.shortest.Lines))
	} else if p.tried != nil {
		p.tried(len(p.finding.Lines))
	}
	return isSame
}

// hastyTimeouts replaces recoveryTimeouts while a script is shrunk, because the wait takes most of an attempt's time.
const hastyTimeouts = 4

// shrink shrinks one finding. It returns nil if f is nil, or if its lines do not have the finding.
func (m *minimiser) shrink(f *Finding) *shrinker {
	if f == nil {
		return nil
	}
	actions, g := engine.ActionsOf(f.faults()), f.goal()
	if g.patience > 0 {
		hasty := g
		hasty.patience = hastyTimeouts
		if s := m.shrinkActions(actions, hasty); s != nil {
			if s.Best = m.shrinkerFor(g).Attempt(s.Best.Actions()); s.Best != nil {
				return s
			}
		}
	}
	return m.shrinkActions(actions, g)
}

// describeWhole is describe for the finding as it is.
func (m *minimiser) describeWhole() (*Finding, error) {
	t := m.shrinkerFor(m.finding.goal()).Attempt(engine.ActionsOf(m.finding.faults()))
	if t == nil {
		return m.finding, m.Err
	}
	return m.describe(t)
}

// describe returns the finding of an attempt, with its comments and its cause.
func (m *minimiser) describe(t *engine.Attempt[Finding]) (*Finding, error) {
	f := t.Found
	f.Seed, f.trial, f.comments = m.finding.Seed, m.finding.trial, commentsOf(toldRun{t})
	blame, err := blameOf(f)
	f.Blame = blame
	return f, cmp.Or(m.Err, err, confirm(f))
}
