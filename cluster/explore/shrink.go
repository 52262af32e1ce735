package explore

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// shrinker has the passes that shorten a run of raftviz's own nodes.
type shrinker struct {
	*reducer[Finding]
	// mayRemoveNodes is Options.FewerNodes.
	mayRemoveNodes bool
	// isSplit is set once `settle` was split into single actions.
	isSplit bool
}

// shrinkActions shrinks a run. It returns nil if the actions do not have the finding.
//
// It first works with `settle` in place of routine actions. That command adapts to what is left, so whole scenes can go.
// Then it removes single Readies and messages.
func (m *minimiser) shrinkActions(actions []action, g goal) *shrinker {
	s := &shrinker{reducer: m.shrinkerFor(g), mayRemoveNodes: m.trial != nil && m.trial.FewerNodes}
	if s.best = s.attempt(actions); s.best == nil {
		return nil
	}
	s.findsAfterActions = s.best.found.faultLines > 0
	if slices.ContainsFunc(actions, func(a action) bool { return a.line.does(command.RunsSteps) }) {
		s.removeSettings()
		s.removeParts(func(action) bool { return true }, plainParts)
	}
	s.try(s.best.singleActions(false))
	s.replaceTimeouts()
	s.skipToLeader()
	s.joinRoutine(0)
	s.removeParts(beginsScene, 0)
	s.removeNodes()
	s.removeSettings()
	s.untilStable(func() {
		s.removeEach(func(at int) bool { return !s.best.done[at].isRoutine() })
		s.skipToLeader()
	})
	if s.best.done[len(s.best.done)-1].end > maxSplitSteps || !s.splitAndShrink() {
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
	coarse := s.best
	s.isSplit = s.try(s.best.singleActions(true))
	s.removeBystanders()
	s.untilStable(func() {
		// If work has sent a message that is needed, it is needed too.
		s.removeEach(func(at int) bool { return !s.best.done[at].isWork() || !s.best.isHeard(at) })
	})
	s.removeNodes()
	s.simplify()
	s.joinRoutine(readableLines)
	s.makePlainer(len(s.best.done) - 1)
	if len(s.best.lines) > max(readableLines, len(coarse.lines)) {
		s.best = coarse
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
	return len(s.best.lines)*stepsPerLine + s.best.done[len(s.best.done)-1].end
}

// removeBystanders tries to remove all actions from which no chain of messages leads to a later command or to the finding.
func (s *shrinker) removeBystanders() {
	needsNode, needsSender := map[view.NodeID]bool{}, map[int]bool{}
	var kept []action
	for at, d := range slices.Backward(s.best.done) {
		isNeededLater := needsNode[d.node] || needsSender[d.id]
		if d.line.text != "" || at >= s.removable() || isNeededLater || d.node == 0 {
			kept = append(kept, d.action)
			needsNode[d.node], needsSender[d.sender] = true, true
		}
	}
	slices.Reverse(kept)
	if len(kept) < len(s.best.done) {
		s.try(kept)
	}
}

// replaceTimeouts replaces the ticks that lead to an election by `campaign`. It first tries to remove the heartbeats too.
func (s *shrinker) replaceTimeouts() {
	var withHeartbeats, without []action
	for _, d := range s.best.done {
		switch {
		case d.campaigns:
			d.action = lineAction("campaign %d", d.node)
			fallthrough
		case !d.line.does(command.TicksNodes):
			withHeartbeats, without = append(withHeartbeats, d.action), append(without, d.action)
		case isLeader(s.best.lab.Step(d.begin).View.Node(d.node)):
			withHeartbeats = append(withHeartbeats, d.action)
		}
	}
	if len(without) < len(s.best.done) && !s.try(without) {
		s.try(withHeartbeats)
	}
}

// maxSkips is the number of scenes to which skipToLeader tries to skip. The scenes that matter are near the end.
const maxSkips = 6

// skipToLeader replaces all actions before a scene by the election of the node that leads there.
func (s *shrinker) skipToLeader() {
	bounds := s.parts(beginsScene)
	setup, last := bounds[0], len(bounds)-2
	for scene := last; scene > max(1, last-maxSkips); scene-- {
		var election []action
		if id := s.best.lab.Step(s.best.done[bounds[scene]].begin - 1).Leader(); id != 0 {
			election = []action{lineAction("campaign %d", id), lineAction("settle")}
		}
		if bounds[scene]-setup > len(election) && s.replace(setup, bounds[scene], election...) {
			return
		}
	}
}

// minJoined is the number of routine actions from which `settle` replaces them.
const minJoined = 3

// joinRoutine replaces consecutive routine actions by one command, until the script has at most a number of lines. It never
// includes the action of the finding. It first tries to include ticks.
func (s *shrinker) joinRoutine(lines int) {
	isRoutineOrTick := func(a action) bool { return a.isRoutine() || a.line.does(command.TicksNodes) }
	for _, joins := range []func(action) bool{isRoutineOrTick, action.isRoutine} {
		for from := setupOf(s.best.actions()); from < s.removable() && len(s.best.lines) > lines; from++ {
			to := from
			for to < s.removable() && joins(s.best.done[to].action) {
				to++
			}
			replaces := func(others []action) bool { return s.replace(from, to, others...) }
			if to-from >= minJoined && !slices.ContainsFunc(s.summaries(from, to), replaces) {
				from = to
			}
		}
	}
}

// summaries returns the commands that may do the same as some routine actions and ticks, the plainest first.
func (s *shrinker) summaries(from, to int) [][]action {
	var nodes []view.NodeID
	ticks, mostTicks := map[view.NodeID]int{}, 0
	for _, d := range s.best.done[from:to] {
		nodes = append(nodes, d.node)
		if d.line.does(command.TicksNodes) {
			ticks[d.node]++
			mostTicks = max(mostTicks, ticks[d.node])
		}
	}
	slices.Sort(nodes)
	nodes = slices.Compact(nodes)
	before, after := s.best.lab.Step(s.best.done[from].begin-1), s.best.lab.Step(s.best.done[to-1].end-1)
	settle := lineAction("settle")
	summaries := [][]action{{settle}}
	switch {
	case mostTicks == 0 && len(nodes) < len(after.Nodes):
		return append(summaries, []action{lineAction("settle %s", listOf(nodes))})
	case mostTicks == 0 && len(nodes) == len(after.Nodes) && s.isSplit:
		for i := range nodes { // a node that must stay behind can have given a vote, which another node can give too
			summaries = append(summaries, []action{lineAction("settle %s", listOf(slices.Delete(slices.Clone(nodes), i, i+1)))})
		}
		return summaries
	case mostTicks == 0:
		return summaries
	case after.Leader() != before.Leader() && after.Leader() != 0:
		summaries = append(summaries, []action{lineAction("campaign %d", after.Leader()), settle})
	}
	if to-from > minJoined*mostTicks { // else the ticks are those of one node, and no time passes
		summaries = append(summaries, []action{lineAction("run %d", mostTicks)})
	}
	return summaries
}
