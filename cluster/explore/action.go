package explore

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// action is one thing that happens in a run: a command, the work of a node on one Ready, or something that happens to one
// message. Unlike `step 263` or `deliver #41`, an action keeps its meaning if earlier actions are removed.
type action struct {
	// id is the same in all attempts to shorten a run. It is 0 before the first one.
	id int
	// node is the node on which the action has happened, 0 for the network.
	node view.NodeID

	// line is the command. It is zero for work and for messages.
	line line
	// renew returns the line for the present state of the cluster, if the line has an index of a log. It is nil otherwise.
	renew func(*view.View) line
	// campaigns is set for a tick at which the election timeout has ended.
	campaigns bool

	// The node works until it has run the stage `through` a number of times, or until the Ready ends. NoStage means the whole
	// Ready. A loop in Go can run a stage twice. If takeOnly is set, the node takes its Ready and runs no stage.
	through  view.Stage
	times    int
	takeOnly bool

	// verb is deliver, drop, duplicate or delay, and ticks is 0 except for a delay. message is the message in the last attempt,
	// and sender is the id of the action that has sent it.
	verb    *command.Spec
	ticks   int
	message *view.Message
	sender  int
}

func lineAction(format string, args ...any) action { return action{line: parsef(format, args...)} }

func (a action) isWork() bool { return a.line.text == "" && a.message == nil }

func (a action) isSettle() bool { return a.line.does(command.Settles) }

// isRoutine reports whether the cluster would do the action by itself, without a tick.
func (a action) isRoutine() bool {
	isWholeReady := a.isWork() && a.through == view.NoStage && !a.takeOnly
	return isWholeReady || a.verb.Does(command.Delivers) || a.line.does(command.Delivers) || a.isSettle()
}

// similarity rates a message of the action's link and type as a replacement for its message. sender is the id of the action
// that has sent it. Each criterion outweighs all later ones.
func (a action) similarity(m *view.Message, sender int) (score int) {
	was := a.message
	for _, same := range []bool{
		sender == a.sender,
		m.Reject == was.Reject,
		(len(m.Entries) > 0) == (len(was.Entries) > 0),
		(m.Context != "") == (was.Context != ""),
		m.Term == was.Term && m.Index == was.Index,
		m.ID == was.ID,
	} {
		if score *= 2; same {
			score++
		}
	}
	return score
}

// canSplit reports whether single actions can replace a line. They run the lanes in the usual order.
func canSplit(l line) bool {
	return l.Whole().Spec.OnlyRunsSchedule() && !l.choosesLane() || l.does(command.DropsMessages, command.DefersMessages)
}

// isPlan reports whether a step only decides which steps the schedule makes later. Single actions need no such step.
// The stall of a thread is none, because it also decides what a node does with a Ready.
func isPlan(l line, s *view.Step) bool {
	return l.does(command.SetsLink) || s.Events[0].Kind == view.Armed || s.Events[0].Kind == view.Stalled
}

// split returns the single actions of some steps. power has the nodes whose planned crash is a loss of power.
func split(steps []*view.Step, power map[view.NodeID]bool) (actions []action) {
	for len(steps) > 0 {
		count := max(1, workSteps(steps))
		if a, ok := actionOf(steps[:count], power); ok {
			actions = append(actions, a)
		}
		for _, s := range steps[:count] {
			actions = append(actions, losses(s)...)
		}
		steps = steps[count:]
	}
	return actions
}

// workSteps returns the number of steps at the beginning in which one node works on one Ready.
func workSteps(steps []*view.Step) int {
	for i, s := range steps {
		if s.Node != steps[0].Node || !isWork(s) {
			return i
		}
		if endsWork(s) {
			return i + 1
		}
	}
	return len(steps)
}

func isWork(s *view.Step) bool {
	return s.Kind == view.KindTake || s.Kind == view.KindStage || s.Kind == view.KindResponses
}

// endsWork reports whether the command `ready` ends with a step: the node is down, or each of its lanes is idle or stalled.
func endsWork(s *view.Step) bool { return !isBusy(s.View.Node(s.Node)) }

// verbs has the command for each event of the network.
var verbs = map[view.EventKind]string{view.Dropped: "drop", view.Duplicated: "duplicate", view.Delayed: "delay"}

// actionOf returns the action for one step, or for the steps of one Ready. ok is false if they need none.
func actionOf(steps []*view.Step, power map[view.NodeID]bool) (a action, ok bool) {
	s := steps[len(steps)-1]
	e := &s.Events[0]
	switch {
	case isWork(s):
		return workOf(steps), true
	case s.Kind == view.KindDeliver:
		return action{verb: command.Find("deliver"), message: s.Message}, true
	case s.Kind == view.KindNetwork:
		a = action{verb: command.Find(verbs[e.Kind]), message: s.Message}
		if e.Kind == view.Delayed {
			a.ticks = max(1, int(e.Count)-s.Tick)
		}
		return a, a.verb != nil
	case s.Kind == view.KindTick:
		a = lineAction("tick %d", s.Node)
		n := s.View.Node(s.Node)
		a.campaigns = n.Role != view.Follower && n.ElectionElapsed == 0 && e.Subject == view.ElectionTimer
		return a, e.Subject != view.StallTimer
	case e.Kind == view.Crashed && power[s.Node]:
		return lineAction("crash %d power", s.Node), true
	}
	return lineAction("crash %d", s.Node), e.Kind == view.Crashed
}

// workOf returns the action for steps in which a node works on one Ready.
func workOf(steps []*view.Step) action {
	last := steps[len(steps)-1]
	a := action{node: last.Node}
	if endsWork(last) {
		return a
	}
	if last.Kind == view.KindResponses { // this step has no stage
		isTake := func(s *view.Step) bool { return s.Kind == view.KindTake }
		return lineAction("stage %d %d", last.Node, len(slices.DeleteFunc(slices.Clone(steps), isTake)))
	}
	a.through, a.takeOnly = last.Stage, last.Kind == view.KindTake
	for _, s := range steps {
		if s.Stage == a.through {
			a.times++
		}
	}
	return a
}

// losses returns an action that drops each message which a link has lost by chance. The chance depends on the number of the
// message, which changes if earlier actions are removed.
func losses(s *view.Step) (drops []action) {
	for _, e := range s.Events {
		if e.Kind != view.Lost || s.Kind != view.KindStage {
			continue
		}
		m := e.Subject.(*view.Message)
		if to := s.View.Node(m.To); to != nil && to.Up && s.Links.Between(e.Node, m.To) == nil {
			drops = append(drops, action{verb: command.Find("drop"), message: m})
		}
	}
	return drops
}

// setupOf returns the number of actions at the beginning that start the cluster and change its behaviour.
func setupOf(actions []action) int {
	isSetup := func(a action) bool { return a.isSettle() || a.line.Whole().Spec.SetsBehaviour() }
	if i := slices.IndexFunc(actions[1:], func(a action) bool { return !isSetup(a) }); i >= 0 {
		return i + 1
	}
	return len(actions)
}

// actionsOf returns one action for each line of a run.
func actionsOf(lines []string) []action {
	return say.Each(parseAll(lines), func(l line) action { return action{line: l} })
}
