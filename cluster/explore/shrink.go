package explore

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// shrinker has the passes that shorten a run of raftviz's own nodes.
type shrinker struct {
	*engine.Shrinker[Finding]
	// mayRemoveNodes is Options.FewerNodes.
	mayRemoveNodes bool
	// isSplit is set once `settle` was split into single actions.
	isSplit bool
}

// shrinkActions shrinks a run. It returns nil if the actions do not have the finding.
//
// It first works with `settle` in place of routine actions. That command adapts to what is left, so whole scenes can go.
// Then it removes single Readies and messages.
func (m *minimiser) shrinkActions(actions []engine.Action, g goal) *shrinker {
	s := &shrinker{Shrinker: m.shrinkerFor(g), mayRemoveNodes: m.trial != nil && m.trial.FewerNodes}
	if s.Best = s.Attempt(actions); s.Best == nil {
		return nil
	}
	s.FindsAfterActions = s.Best.Found.faultLines > 0
	if slices.ContainsFunc(actions, func(a engine.Action) bool { return a.Line.Does(command.RunsSteps) }) {
		s.removeSettings()
		s.RemoveParts(func(engine.Action) bool { return true }, plainParts)
	}
	s.Try(s.Best.SingleActions(false))
	s.replaceTimeouts()
	s.skipToLeader()
	s.joinRoutine(0)
	s.RemoveParts(engine.BeginsScene, 0)
	s.removeNodes()
	s.removeSettings()
	s.UntilStable(func() {
		s.RemoveEach(func(at int) bool { return !s.Best.Done[at].IsRoutine() })
		s.skipToLeader()
	})
	if s.Best.Done[len(s.Best.Done)-1].End > maxSplitSteps || !s.splitAndShrink() {
		s.removeNodes()
		s.simplify()
	}
	return s
}

// maxSplitSteps is the size of the largest run whose `settle` is split. The single actions of a larger one would not be readable.
const maxSplitSteps = 250

// splitAndShrink removes single Readies and messages. If the result is long, `settle` replaces its first scenes again. It
// returns false and changes nothing if the script is then longer than it was, and than is readable.
func (s *shrinker) splitAndShrink() bool {
	coarse := s.Best
	s.isSplit = s.Try(s.Best.SingleActions(true))
	s.removeBystanders()
	s.UntilStable(func() {
		// If work has sent a message that is needed, it is needed too.
		s.RemoveEach(func(at int) bool { return !s.Best.Done[at].IsWork() || !s.Best.IsHeard(at) })
	})
	s.removeNodes()
	s.simplify()
	s.joinRoutine(readableLines)
	s.makePlainer(len(s.Best.Done) - 1)
	if len(s.Best.Lines) > max(readableLines, len(coarse.Lines)) {
		s.Best = coarse
		return false
	}
	return true
}

// plainParts is the number of parts into which the lines of a plain run are divided at most. After the removal of a line,
// `step N` makes other steps. So smaller parts can go more easily as single actions.
const plainParts = 16

// isBetter reports whether s has a shorter script than other. Both can be nil.
func (s *shrinker) isBetter(other *shrinker) bool {
	if s == nil || other == nil {
		return s != nil
	}
	return s.length() < other.length()
}

// stepsPerLine is the number of steps that take a reader as long as one line. `settle` is one line, but can hide many steps.
const stepsPerLine = 4

// length measures the best script, without the steps that only wait for a recovery.
func (s *shrinker) length() int {
	return len(s.Best.Lines)*stepsPerLine + s.Best.Done[len(s.Best.Done)-1].End
}

// removeBystanders tries to remove all actions from which no chain of messages leads to a later command or to the finding.
func (s *shrinker) removeBystanders() {
	needsNode, needsSender := map[view.NodeID]bool{}, map[int]bool{}
	var kept []engine.Action
	for at, d := range slices.Backward(s.Best.Done) {
		isNeededLater := needsNode[d.Node] || needsSender[d.ID]
		if d.Line.Text != "" || at >= s.Removable() || isNeededLater || d.Node == 0 {
			kept = append(kept, d.Action)
			needsNode[d.Node], needsSender[d.Sender] = true, true
		}
	}
	slices.Reverse(kept)
	if len(kept) < len(s.Best.Done) {
		s.Try(kept)
	}
}

// replaceTimeouts replaces the ticks that lead to an election by `campaign`. It first tries to remove the heartbeats too.
func (s *shrinker) replaceTimeouts() {
	var withHeartbeats, without []engine.Action
	for _, d := range s.Best.Done {
		switch {
		case d.Campaigns:
			d.Action = engine.LineAction("campaign %d", d.Node)
			fallthrough
		case !d.Line.Does(command.TicksNodes):
			withHeartbeats, without = append(withHeartbeats, d.Action), append(without, d.Action)
		case engine.IsLeader(s.Best.Lab.Step(d.Begin).View.Node(d.Node)):
			withHeartbeats = append(withHeartbeats, d.Action)
		}
	}
	if len(without) < len(s.Best.Done) && !s.Try(without) {
		s.Try(withHeartbeats)
	}
}

// maxSkips is the number of scenes to which skipToLeader tries to skip. The scenes that matter are near the end.
const maxSkips = 6

// skipToLeader replaces all actions before a scene by the election of the node that leads there.
func (s *shrinker) skipToLeader() {
	bounds := s.Parts(engine.BeginsScene)
	setup, last := bounds[0], len(bounds)-2
	for scene := last; scene > max(1, last-maxSkips); scene-- {
		var election []engine.Action
		if id := s.Best.Lab.Step(s.Best.Done[bounds[scene]].Begin - 1).Leader(); id != 0 {
			election = []engine.Action{engine.LineAction("campaign %d", id), engine.LineAction("settle")}
		}
		if bounds[scene]-setup > len(election) && s.Replace(setup, bounds[scene], election...) {
			return
		}
	}
}

// minJoined is the number of routine actions from which `settle` replaces them.
const minJoined = 3

// joinRoutine replaces consecutive routine actions by one command, until the script has at most a number of lines. It never
// includes the action of the finding. It first tries to include ticks.
func (s *shrinker) joinRoutine(lines int) {
	isRoutineOrTick := func(a engine.Action) bool { return a.IsRoutine() || a.Line.Does(command.TicksNodes) }
	for _, joins := range []func(engine.Action) bool{isRoutineOrTick, engine.Action.IsRoutine} {
		for from := engine.SetupOf(s.Best.Actions()); from < s.Removable() && len(s.Best.Lines) > lines; from++ {
			to := from
			for to < s.Removable() && joins(s.Best.Done[to].Action) {
				to++
			}
			replaces := func(others []engine.Action) bool { return s.Replace(from, to, others...) }
			if to-from >= minJoined && !slices.ContainsFunc(s.summaries(from, to), replaces) {
				from = to
			}
		}
	}
}

// summaries returns the commands that may do the same as some routine actions and ticks, the plainest first.
func (s *shrinker) summaries(from, to int) [][]engine.Action {
	var nodes []view.NodeID
	ticks, mostTicks := map[view.NodeID]int{}, 0
	for _, d := range s.Best.Done[from:to] {
		nodes = append(nodes, d.Node)
		if d.Line.Does(command.TicksNodes) {
			ticks[d.Node]++
			mostTicks = max(mostTicks, ticks[d.Node])
		}
	}
	slices.Sort(nodes)
	nodes = slices.Compact(nodes)
	before, after := s.Best.Lab.Step(s.Best.Done[from].Begin-1), s.Best.Lab.Step(s.Best.Done[to-1].End-1)
	settle := engine.LineAction("settle")
	summaries := [][]engine.Action{{settle}}
	switch {
	case mostTicks == 0 && len(nodes) < len(after.Nodes):
		return append(summaries, []engine.Action{engine.LineAction("settle %s", engine.ListOf(nodes))})
	case mostTicks == 0 && len(nodes) == len(after.Nodes) && s.isSplit:
		for i := range nodes { // a node that must stay behind can have given a vote, which another node can give too
			summaries = append(summaries, []engine.Action{engine.LineAction("settle %s", engine.ListOf(slices.Delete(slices.Clone(nodes), i, i+1)))})
		}
		return summaries
	case mostTicks == 0:
		return summaries
	case after.Leader() != before.Leader() && after.Leader() != 0:
		summaries = append(summaries, []engine.Action{engine.LineAction("campaign %d", after.Leader()), settle})
	}
	if to-from > minJoined*mostTicks { // else the ticks are those of one node, and no time passes
		summaries = append(summaries, []engine.Action{engine.LineAction("run %d", mostTicks)})
	}
	return summaries
}
