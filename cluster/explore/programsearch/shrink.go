package programsearch

import (
	"context"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// An attempt with a user's program starts processes, and takes a thousand times as long as one in memory. So its shrinker only
// removes whole lines, in an order that needs few attempts.

// firstAttempts is the number of times that a finding is repeated before it counts as not repeatable.
const firstAttempts = 3

// shrink returns the shortest finding like f that it finds before ctx ends. tried is called after each attempt.
func shrink(ctx context.Context, f *finding, c criteria, tried func()) (*finding, error) {
	if f.needsAllLines {
		return f, nil
	}
	c.contract = f.kind == onlyBreach
	actions := engine.ActionsOf(f.Lines)
	s := lineShrinker{engine.NewShrinker(&engine.Budget{Ctx: ctx}, sameHarm{c, f, tried})}
	for range firstAttempts {
		if s.Best == nil && s.Active() {
			s.Best = s.Attempt(slices.Clone(actions))
		}
	}
	if s.Best == nil {
		return f, s.Err
	}
	s.removeEpisodes()
	s.removeRequests()
	s.removeLines(func(engine.Line) bool { return true })
	s.removeLines(func(l engine.Line) bool { return l.Whole().Spec.OnlyRunsSchedule() || len(l.Args) == 0 }) // they can have lost their purpose
	s.simplifyLines()
	return s.Best.Found, s.Err
}

// lineShrinker has the passes that shorten the run of a program.
type lineShrinker struct{ *engine.Shrinker[finding] }

// sameHarm accepts the attempts that have a finding like the wanted one.
type sameHarm struct {
	criteria
	wanted *finding
	tried  func()
}

func (h sameHarm) NewJudge() engine.Judge[finding] { return h.newJudge() }

func (h sameHarm) Accepts(t *engine.Attempt[finding]) bool {
	h.tried()
	return t.Err == nil && h.wanted.like(t.Found)
}

// firstRemovable is the index of the first line that can go. The lines before it start the cluster, and wait for a leader.
const firstRemovable = 2

// removeEpisodes tries to remove all episodes but the last, and then each alone. A comparison ends an episode.
func (s lineShrinker) removeEpisodes() {
	bounds := []int{firstRemovable}
	for at, d := range s.Best.Done[:len(s.Best.Done)-1] {
		if at >= firstRemovable && d.Line.Does(command.ComparesStores) {
			bounds = append(bounds, at+1)
		}
	}
	last := len(bounds) - 1
	if last > 1 && s.Replace(firstRemovable, bounds[last]) {
		return
	}
	for episode := last; episode > 0; episode-- {
		if bounds[episode] < len(s.Best.Done) {
			s.Replace(bounds[episode-1], bounds[episode])
		}
	}
}

// removeRequests tries to remove all lines of one command at once. Most harms need no read, or no put.
func (s lineShrinker) removeRequests() {
	tried := map[*command.Spec]bool{}
	for _, d := range slices.Clone(s.Best.Done) {
		spec, last := d.Line.Spec, len(s.Best.Done)-1
		if _, isRequest := d.Line.Args["via"]; tried[spec] || !isRequest && !spec.Does(command.Fills, command.ComparesStores) {
			continue
		}
		tried[spec] = true
		actions := s.Best.Actions()
		kept := slices.DeleteFunc(slices.Clone(actions[:last]), func(a engine.Action) bool { return a.Line.Spec == spec })
		if len(kept) < last {
			s.Try(append(kept, actions[last]))
		}
	}
}

// removeLines tries to remove each chosen line, from the last one on. A line that is left with nothing to do goes by itself.
func (s lineShrinker) removeLines(chosen func(engine.Line) bool) {
	for at := len(s.Best.Done) - 2; at >= firstRemovable; at = min(at, len(s.Best.Done)-1) - 1 {
		if chosen(s.Best.Done[at].Line) {
			s.Replace(at, at+1)
		}
	}
}

// simplifyLines replaces lines by those that a reader would prefer.
func (s lineShrinker) simplifyLines() {
	for at := firstRemovable; at < len(s.Best.Done); at++ {
		switch d, isLast := s.Best.Done[at], at == len(s.Best.Done)-1; {
		case engine.Arg[view.NodeID](d.Line, "via") != 0 && d.Line.Spec == d.Line.Whole().Spec:
			s.Replace(at, at+1, engine.Action{Line: d.Line.With("via", view.NodeID(0))})
		case d.Line.Does(command.RunsUntil) && !waitsFor(d.Line, caughtUp) && !isLast:
			s.simplifyWait(at)
		case isLast && s.Best.Found.kind == stoppedNode && d.Line.Does(command.RunsUntil):
			s.Replace(at, at+1, engine.LineAction(caughtUpLine))
		case engine.Arg[int](d.Line, "later") > 0:
			s.Replace(at, at+1, engine.LineAction("restart %d", d.Node))
		case d.Line.Does(command.RunsStages):
			s.replaceCountOfStatements(at)
		}
	}
	s.NumberValuesInOrder()
}

// simplifyWait tries simpler lines for an "until". If it counts steps, a count of ticks is better too.
func (s lineShrinker) simplifyWait(at int) {
	d := s.Best.Done[at]
	simpler := []engine.Action{engine.LineAction("settle"), engine.LineAction(caughtUpLine)}
	if countsSteps := d.Line.Spec != d.Line.Whole().Spec; countsSteps {
		ticks := s.Best.Lab.Step(d.End-1).Tick - s.Best.Lab.Step(s.Best.Done[at-1].End-1).Tick
		simpler = append(simpler, engine.LineAction("run %d", max(ticks, 1)))
	}
	for _, a := range simpler {
		if s.Replace(at, at+1, a) {
			return
		}
	}
}

// replaceCountOfStatements tries a line that names the end of a line "stage": the end of the Ready, or a message that its
// last statement has sent. Each edit of the program can change the number of statements.
func (s lineShrinker) replaceCountOfStatements(at int) {
	d := s.Best.Done[at]
	last := s.Best.Lab.Step(d.End - 1)
	if last.View.Node(d.Node).Ready == nil || at == len(s.Best.Done)-1 {
		s.Replace(at, at+1, engine.LineAction("ready %d", d.Node))
		return
	}
	if earlier := len(s.Best.Lab.Step(d.End - 2).Messages); len(last.Messages) > earlier {
		m := last.Messages[earlier]
		s.Replace(at, at+1, engine.LineAction(`until any(messages, .from == %d && .type == "%v") within 1`, m.From, m.Type))
	}
}
