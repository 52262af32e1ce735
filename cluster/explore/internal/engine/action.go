package engine

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Action is one thing that happens in a run: a command, the work of a node on one Ready, or something that happens to one
// message. Unlike `step 263` or `deliver #41`, an action keeps its meaning if earlier actions are removed.
type Action struct {
	// ID is the same in all attempts to shorten a run. It is 0 before the first one.
	ID int
	// Node is the node on which the action has happened, 0 for the network.
	Node view.NodeID

	// Line is the command. It is zero for work and for messages.
	Line Line
	// Renew returns the line for the present state of the cluster, if the line has an index of a log. It is nil otherwise.
	Renew func(*view.View) Line
	// Campaigns is set for a tick at which the election timeout has ended.
	Campaigns bool

	// The node works until it has run the stage `through` a number of times, or until the Ready ends. NoStage means the whole
	// Ready. A loop in Go can run a stage twice. If takeOnly is set, the node takes its Ready and runs no stage.
	through  view.Stage
	times    int
	takeOnly bool

	// Verb is deliver, drop, duplicate or delay, and ticks is 0 except for a delay. message is the message in the last attempt,
	// and sender is the id of the action that has sent it.
	Verb    *command.Spec
	ticks   int
	Message *view.Message
	Sender  int
}

// LineAction returns the action for a command.
func LineAction(format string, args ...any) Action { return Action{Line: Parsef(format, args...)} }

// IsWork reports whether a node works on a Ready.
func (a Action) IsWork() bool { return a.Line.Text == "" && a.Message == nil }

// IsSettle reports whether the action settles the cluster.
func (a Action) IsSettle() bool { return a.Line.Does(command.Settles) }

// IsRoutine reports whether the cluster would do the action by itself, without a tick.
func (a Action) IsRoutine() bool {
	isWholeReady := a.IsWork() && a.through == view.NoStage && !a.takeOnly
	return isWholeReady || a.Verb.Does(command.Delivers) || a.Line.Does(command.Delivers) || a.IsSettle()
}

// similarity rates a message of the action's link and type as a replacement for its message. sender is the id of the action
// that has sent it. Each criterion outweighs all later ones.
func (a Action) similarity(m *view.Message, sender int) (score int) {
	was := a.Message
	for _, same := range []bool{
		sender == a.Sender,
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
func canSplit(l Line) bool {
	return l.Whole().Spec.OnlyRunsSchedule() && !l.choosesLane() || l.Does(command.DropsMessages, command.DefersMessages)
}

// isPlan reports whether a step only decides which steps the schedule makes later. Single actions need no such step.
// The stall of a thread is none, because it also decides what a node does with a Ready.
func isPlan(l Line, s *view.Step) bool {
	return l.Does(command.SetsLink) || s.Events[0].Kind == view.Armed || s.Events[0].Kind == view.Stalled
}

// split returns the single actions of some steps. power has the nodes whose planned crash is a loss of power.
func split(steps []*view.Step, power map[view.NodeID]bool) (actions []Action) {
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
func endsWork(s *view.Step) bool { return !IsBusy(s.View.Node(s.Node)) }

// verbs has the command for each event of the network.
var verbs = map[view.EventKind]string{view.Dropped: "drop", view.Duplicated: "duplicate", view.Delayed: "delay"}

// actionOf returns the action for one step, or for the steps of one Ready. ok is false if they need none.
func actionOf(steps []*view.Step, power map[view.NodeID]bool) (a Action, ok bool) {
	s := steps[len(steps)-1]
	e := &s.Events[0]
	switch {
	case isWork(s):
		return workOf(steps), true
	case s.Kind == view.KindDeliver:
		return Action{Verb: command.Find("deliver"), Message: s.Message}, true
	case s.Kind == view.KindNetwork:
		a = Action{Verb: command.Find(verbs[e.Kind]), Message: s.Message}
		if e.Kind == view.Delayed {
			a.ticks = max(1, e.DueTick()-s.Tick)
		}
		return a, a.Verb != nil
	case s.Kind == view.KindTick:
		a = LineAction("tick %d", s.Node)
		n := s.View.Node(s.Node)
		a.Campaigns = n.Role != view.Follower && n.ElectionElapsed == 0 && e.IsTickOf(view.ElectionTimer)
		return a, !e.IsTickOf(view.StallTimer) && !s.MissesTick()
	case e.Kind == view.Crashed && power[s.Node]:
		return LineAction("crash %d power", s.Node), true
	}
	return LineAction("crash %d", s.Node), e.Kind == view.Crashed
}

// workOf returns the action for steps in which a node works on one Ready.
func workOf(steps []*view.Step) Action {
	last := steps[len(steps)-1]
	a := Action{Node: last.Node}
	if endsWork(last) {
		return a
	}
	if last.Kind == view.KindResponses { // this step has no stage
		isTake := func(s *view.Step) bool { return s.Kind == view.KindTake }
		return LineAction("stage %d %d", last.Node, len(slices.DeleteFunc(slices.Clone(steps), isTake)))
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
func losses(s *view.Step) (drops []Action) {
	for _, e := range s.Events {
		if e.Kind != view.Lost || s.Kind != view.KindStage {
			continue
		}
		m := e.Message()
		if to := s.View.Node(m.To); to != nil && to.Up && s.Links.Between(e.Node, m.To) == nil {
			drops = append(drops, Action{Verb: command.Find("drop"), Message: m})
		}
	}
	return drops
}

// SetupOf returns the number of actions at the beginning that start the cluster and change its behaviour.
func SetupOf(actions []Action) int {
	isSetup := func(a Action) bool { return a.IsSettle() || a.Line.Whole().Spec.SetsBehaviour() }
	if i := slices.IndexFunc(actions[1:], func(a Action) bool { return !isSetup(a) }); i >= 0 {
		return i + 1
	}
	return len(actions)
}

// ActionsOf returns one action for each line of a run.
func ActionsOf(lines []string) []Action {
	return say.Each(ParseAll(lines), func(l Line) Action { return Action{Line: l} })
}
