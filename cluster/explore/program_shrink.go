package explore

import (
	"context"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// An attempt with a user's program starts processes, and takes a thousand times as long as one in memory. So its shrinker only
// removes whole lines, in an order that needs few attempts.

// firstAttempts is the number of times that a finding is repeated before it counts as not repeatable.
const firstAttempts = 3

// shrinkProgram returns the shortest finding like f that it finds before ctx ends. tried is called after each attempt.
func shrinkProgram(ctx context.Context, f *finding, c criteria, tried func()) (*finding, error) {
	c.contract = f.kind == onlyBreach
	actions := actionsOf(f.Lines)
	s := lineShrinker{newShrinker(&budget{ctx: ctx}, sameHarm{c, f, tried})}
	for range firstAttempts {
		if s.best == nil && s.active() {
			s.best = s.attempt(slices.Clone(actions))
		}
	}
	if s.best == nil {
		return f, s.err
	}
	s.removeEpisodes()
	s.removeRequests()
	s.removeLines(func(line) bool { return true })
	s.removeLines(func(l line) bool { return l.Whole().Spec.OnlyRunsSchedule() || len(l.Args) == 0 }) // they can have lost their purpose
	s.simplifyLines()
	return s.best.found, s.err
}

// lineShrinker has the passes that shorten the run of a program.
type lineShrinker struct{ *reducer[finding] }

// sameHarm accepts the attempts that have a finding like the wanted one.
type sameHarm struct {
	criteria
	wanted *finding
	tried  func()
}

func (h sameHarm) NewJudge() runJudge[finding] { return h.newJudge() }

func (h sameHarm) Accepts(t *attempt[finding]) bool {
	h.tried()
	return t.err == nil && h.wanted.like(t.found)
}

// firstRemovable is the index of the first line that can go. The lines before it start the cluster, and wait for a leader.
const firstRemovable = 2

// removeEpisodes tries to remove all episodes but the last, and then each alone. A comparison ends an episode.
func (s lineShrinker) removeEpisodes() {
	bounds := []int{firstRemovable}
	for at, d := range s.best.done[:len(s.best.done)-1] {
		if at >= firstRemovable && d.line.does(command.ComparesStores) {
			bounds = append(bounds, at+1)
		}
	}
	last := len(bounds) - 1
	if last > 1 && s.replace(firstRemovable, bounds[last]) {
		return
	}
	for episode := last; episode > 0; episode-- {
		if bounds[episode] < len(s.best.done) {
			s.replace(bounds[episode-1], bounds[episode])
		}
	}
}

// removeRequests tries to remove all lines of one command at once. Most harms need no read, or no put.
func (s lineShrinker) removeRequests() {
	tried := map[*command.Spec]bool{}
	for _, d := range slices.Clone(s.best.done) {
		spec, last := d.line.Spec, len(s.best.done)-1
		if _, isRequest := d.line.Args["via"]; tried[spec] || !isRequest && !spec.Does(command.Fills, command.ComparesStores) {
			continue
		}
		tried[spec] = true
		actions := s.best.actions()
		kept := slices.DeleteFunc(slices.Clone(actions[:last]), func(a action) bool { return a.line.Spec == spec })
		if len(kept) < last {
			s.try(append(kept, actions[last]))
		}
	}
}

// removeLines tries to remove each chosen line, from the last one on. A line that is left with nothing to do goes by itself.
func (s lineShrinker) removeLines(chosen func(line) bool) {
	for at := len(s.best.done) - 2; at >= firstRemovable; at = min(at, len(s.best.done)-1) - 1 {
		if chosen(s.best.done[at].line) {
			s.replace(at, at+1)
		}
	}
}

// simplifyLines replaces lines by those that a reader would prefer.
func (s lineShrinker) simplifyLines() {
	for at := firstRemovable; at < len(s.best.done); at++ {
		switch d := s.best.done[at]; {
		case arg[view.NodeID](d.line, "via") != 0 && d.line.Spec == d.line.Whole().Spec:
			s.replace(at, at+1, action{line: d.line.with("via", view.NodeID(0))})
		case d.line.does(command.RunsUntil) && !waitsFor(d.line, "caughtUp") && at < len(s.best.done)-1:
			if !s.replace(at, at+1, lineAction("settle")) {
				s.replace(at, at+1, lineAction(caughtUpLine))
			}
		case d.line.does(command.RunsStages) && s.best.lab.Step(d.end-1).View.Node(d.node).Ready == nil:
			s.replace(at, at+1, lineAction("ready %d", d.node)) // a fix can change the number of statements
		}
	}
	s.numberValuesInOrder()
}
