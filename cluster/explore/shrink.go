package explore

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// shrinker removes the actions of one run that its finding does not need. It removes large parts first, and then smaller
// ones. This is delta debugging (Zeller and Hildebrandt 2002, "Simplifying and isolating failure-inducing input").
type shrinker struct {
	*minimiser
	// best is the last attempt that had the finding.
	best *attempt
	// failed has a key for each list of actions that has not had the finding.
	failed map[string]bool
	// isSplit is set once `settle` was split into single actions.
	isSplit bool
}

// shrinkActions shrinks a run. It returns nil if the actions do not have the finding.
//
// It first works with `settle` in place of routine actions. That command adapts to what is left, so whole scenes can go.
// Then it removes single Readies and messages.
func (m *minimiser) shrinkActions(actions []action, g goal) *shrinker {
	s := &shrinker{minimiser: m, best: m.attempt(actions, g), failed: map[string]bool{}}
	if s.best == nil {
		return nil
	}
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

// try is adopt while the search is active.
func (s *shrinker) try(actions []action) bool { return s.active() && s.adopt(actions) }

// adopt runs actions. If they have the finding, they become the best ones, and adopt returns true.
func (s *shrinker) adopt(actions []action) bool {
	var key strings.Builder
	for _, a := range actions {
		fmt.Fprintln(&key, a.id, a.node, a.line.text, a.through, a.takeOnly)
	}
	if s.failed[key.String()] {
		return false
	}
	t := s.attempt(actions, s.best.goal)
	if t == nil {
		s.failed[key.String()] = true
		return false
	}
	s.best = t
	return true
}

// replace tries the best actions with others in place of those from index `from` up to, but not including, `to`.
func (s *shrinker) replace(from, to int, others ...action) bool {
	return s.active() && s.adopt(slices.Replace(s.best.actions(), from, to, others...))
}

// untilStable repeats a pass while it removes more than one action. Another round would seldom find more.
func (s *shrinker) untilStable(pass func()) {
	for before := math.MaxInt; len(s.best.done) < before-1; {
		before = len(s.best.done)
		pass()
	}
}

// beginsScene reports whether an action begins a part of the run that has a purpose of its own.
func beginsScene(a action) bool {
	return a.line.text != "" && !a.line.does(command.Settles, command.Restarts)
}

// parts returns the index of each action after the setup that begins a part, and the end of the last part.
func (s *shrinker) parts(begins func(action) bool) (bounds []int) {
	actions := s.best.actions()
	for i := setupOf(actions); i < len(actions); i++ {
		if len(bounds) == 0 || begins(actions[i]) {
			bounds = append(bounds, i)
		}
	}
	return append(bounds, s.removable())
}

// removable returns the number of actions before the one that has the finding.
func (s *shrinker) removable() int {
	if s.best.found.faultLines > 0 {
		return len(s.best.done) // the finding comes after all of them
	}
	return len(s.best.done) - 1
}

// removeParts tries to remove half of the parts, then quarters, and so on. It ends with single parts, or with a fraction
// 1/finest of them if finest is not 0.
func (s *shrinker) removeParts(begins func(action) bool, finest int) {
	count, smallest := len(s.parts(begins)), 1
	if finest > 0 {
		smallest = max(1, count/finest)
	}
	for size := max(1, count/2); size >= smallest; size /= 2 {
		for at := 0; s.active(); {
			bounds := s.parts(begins)
			if at >= len(bounds)-1 {
				break
			}
			from, to := bounds[at], bounds[min(at+size, len(bounds)-1)]
			if from >= to || !s.replace(from, to) {
				at += size
			}
		}
	}
}

// removeEach tries to remove each action alone whose index is chosen. It begins with the first one, because the actions that
// depend on a removed one are not possible any more, and go with it.
func (s *shrinker) removeEach(chosen func(at int) bool) {
	for at := 1; at < s.removable(); {
		if !chosen(at) || !s.replace(at, at+1) {
			at++
		}
	}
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

// listOf returns nodes as commands read them: "1,2".
func listOf(nodes []view.NodeID) string {
	var words []string
	for _, id := range nodes {
		words = append(words, fmt.Sprintf("%d", id))
	}
	return strings.Join(words, ",")
}
