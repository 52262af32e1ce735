package explore

import (
	"errors"
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// attempt runs actions on a new cluster, and writes a line for each. It skips the actions that are not possible.
type attempt[F any] struct {
	*player
	judge runJudge[F]
	found *F
	err   error
	// done has the actions that have made steps.
	done []doneAction
	// senders has the id of the action that has sent each message.
	senders map[int]int
}

// doneAction is an action that has made the steps from `begin` up to, but not including, `end`.
type doneAction struct {
	action
	begin, end int
}

// newAttempt returns an attempt without actions. The caller must close it.
func newAttempt[F any](j runJudge[F]) *attempt[F] {
	return &attempt[F]{player: j.embedded(), judge: j, senders: map[int]int{}}
}

// perform runs actions until there is a finding. The lab of the result is closed, but has its steps.
func perform[F any](actions []action, j runJudge[F]) *attempt[F] {
	t := newAttempt(j)
	for _, a := range actions {
		if t.goesOn() {
			t.perform(a)
		}
	}
	if t.goesOn() {
		t.found, t.err = j.Conclude()
	}
	t.err = errors.Join(t.err, t.close())
	return t
}

// goesOn reports whether the attempt has no result yet.
func (t *attempt[F]) goesOn() bool { return t.found == nil && t.err == nil }

// do runs a line, and reports whether it has made a step.
func (t *attempt[F]) do(l line) bool {
	before := t.steps()
	t.found, t.err = t.judge.DoLine(l)
	return t.steps() > before
}

// perform runs an action, if it is possible.
func (t *attempt[F]) perform(a action) {
	begin := t.steps()
	if a.renew != nil {
		a.line = a.renew(t.lab.View())
	}
	switch {
	case a.message != nil:
		t.carry(&a)
	case a.isWork():
		t.work(a)
	default:
		t.resume(a.line)
	}
	if t.steps() == begin {
		return
	}
	a.node = t.lab.Step(begin).Node
	t.done = append(t.done, doneAction{a, begin, t.steps()})
	for _, m := range t.lab.InFlight() {
		if _, known := t.senders[m.ID]; !known {
			t.senders[m.ID] = a.id
		}
	}
}

// resume runs a line. If a symptom ends it early, it runs the line again for the rest.
func (t *attempt[F]) resume(l line) {
	for {
		passed := t.passed
		if t.do(l); !t.goesOn() || t.passed == passed {
			return
		}
		last := t.lab.Step(t.steps() - 1)
		isInReady := l.does(command.RunsReady) && !endsWork(last)
		if !isInReady && !l.does(command.Settles) {
			return
		}
	}
}

// work lets a node work on its Ready.
func (t *attempt[F]) work(a action) {
	switch {
	case a.takeOnly:
		t.do(parsef("first 1 ready %d", a.node))
		return
	case a.through == view.NoStage:
		t.resume(parsef("ready %d", a.node))
		return
	}
	for left := a.times; left > 0 && t.goesOn() && t.do(parsef("stage %d", a.node)); {
		last := t.lab.Step(t.steps() - 1)
		if endsWork(last) {
			return
		}
		if last.Stage == a.through {
			left--
		}
	}
}

// carry applies the action to the most similar message in flight, which becomes the action's message. The line has the
// number of the message only if its link and type are not enough.
func (t *attempt[F]) carry(a *action) {
	var alike []*view.Message
	for _, m := range t.lab.InFlight() {
		if m.From == a.message.From && m.To == a.message.To && m.Type == a.message.Type {
			alike = append(alike, m.Message)
		}
	}
	if len(alike) == 0 {
		return
	}
	m := slices.MaxFunc(alike, func(x, y *view.Message) int {
		return a.similarity(x, t.senders[x.ID]) - a.similarity(y, t.senders[y.ID])
	})
	a.message, a.sender = m, t.senders[m.ID]
	line := a.verb.Name + " " + linkAndType(m)
	switch {
	case m != alike[0] || m.From == m.To: // a proposal can come back to its sender, but no link leads there
		line = fmt.Sprintf("%s #%d", a.verb.Name, m.ID)
	case len(alike) > 1:
		line = "first 1 " + line
	}
	if a.ticks > 0 {
		line += fmt.Sprintf(" %d", a.ticks)
	}
	t.do(parse(line))
}

func linkAndType(m *view.Message) string { return fmt.Sprintf("%d->%d %v", m.From, m.To, m.Type) }

// isHeard reports whether a later action needs a message that the action at an index has sent.
func (t *attempt[F]) isHeard(at int) bool {
	return slices.ContainsFunc(t.done[at:], func(d doneAction) bool { return d.message != nil && d.sender == t.done[at].id })
}

// actions returns the actions that have made steps.
func (t *attempt[F]) actions() []action {
	actions := make([]action, len(t.done))
	for i, d := range t.done {
		actions[i] = d.action
	}
	return actions
}

// singleActions returns actions that make the same steps, without the commands that run the schedule. `settle` and `run`
// stay unless all is set, and `settle` always stays in the setup.
func (t *attempt[F]) singleActions(all bool) (actions []action) {
	power := map[view.NodeID]bool{}
	setup := setupOf(t.actions())
	// pending has the steps of the last commands that run the schedule. The work on one Ready can span several of them.
	var pending []*view.Step
	for i, d := range t.done {
		adapts := d.line.does(command.Settles, command.RunsTicks) // to the actions that are left
		stays := i < setup || adapts && !all
		if canSplit(d.line) && !stays {
			for step := d.begin; step < d.end; step++ {
				pending = append(pending, t.lab.Step(step))
			}
			continue
		}
		actions, pending = append(actions, split(pending, power)...), nil
		switch s := t.lab.Step(d.begin); {
		case s.Events[0].Kind == view.Armed && !s.Events[0].Subject.(view.Stage).InStart():
			power[s.Node] = arg[bool](d.line, "power")
		case !isPlan(d.line, s):
			actions = append(actions, d.action)
		}
	}
	return append(actions, split(pending, power)...)
}
