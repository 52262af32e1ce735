package engine

import (
	"errors"
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Attempt runs actions on a new cluster, and writes a line for each. It skips the actions that are not possible.
type Attempt[F any] struct {
	*Player
	judge Judge[F]
	Found *F
	Err   error
	// Done has the actions that have made steps.
	Done []DoneAction
	// senders has the id of the action that has sent each message.
	senders map[int]int
}

// DoneAction is an action that has made the steps from `begin` up to, but not including, `end`.
type DoneAction struct {
	Action
	Begin, End int
}

// NewAttempt returns an attempt without actions. The caller must close it.
func NewAttempt[F any](j Judge[F]) *Attempt[F] {
	return &Attempt[F]{Player: j.Embedded(), judge: j, senders: map[int]int{}}
}

// perform runs actions until there is a finding. The lab of the result is closed, but has its steps.
func perform[F any](actions []Action, j Judge[F]) *Attempt[F] {
	t := NewAttempt(j)
	for _, a := range actions {
		if t.GoesOn() {
			t.Perform(a)
		}
	}
	if t.GoesOn() {
		t.Found, t.Err = j.Conclude()
	}
	t.Err = errors.Join(t.Err, t.Close())
	return t
}

// GoesOn reports whether the attempt has no result yet.
func (t *Attempt[F]) GoesOn() bool { return t.Found == nil && t.Err == nil }

// do runs a line, and reports whether it has made a step.
func (t *Attempt[F]) do(l Line) bool {
	before := t.Steps()
	t.Found, t.Err = t.judge.DoLine(l)
	return t.Steps() > before
}

// Perform runs an action, if it is possible.
func (t *Attempt[F]) Perform(a Action) {
	begin := t.Steps()
	if a.Renew != nil {
		a.Line = a.Renew(t.Lab.View())
	}
	switch {
	case a.Message != nil:
		t.carry(&a)
	case a.IsWork():
		t.work(a)
	default:
		t.resume(a.Line)
	}
	if t.Steps() == begin {
		return
	}
	a.Node = t.Lab.Step(begin).Node
	t.Done = append(t.Done, DoneAction{a, begin, t.Steps()})
	for _, m := range t.Lab.View().Messages {
		if _, known := t.senders[m.ID]; !known {
			t.senders[m.ID] = a.ID
		}
	}
}

// resume runs a line. If a symptom ends it early, it runs the line again for the rest.
func (t *Attempt[F]) resume(l Line) {
	for {
		passed := t.Passed
		if t.do(l); !t.GoesOn() || t.Passed == passed {
			return
		}
		last := t.Lab.Step(t.Steps() - 1)
		isInReady := l.Does(command.RunsReady) && !endsWork(last)
		if !isInReady && !l.Does(command.Settles) {
			return
		}
	}
}

// work lets a node work on its Ready.
func (t *Attempt[F]) work(a Action) {
	switch {
	case a.takeOnly:
		t.do(Parsef("first 1 ready %d", a.Node))
		return
	case a.through == view.NoStage:
		t.resume(Parsef("ready %d", a.Node))
		return
	}
	for left := a.times; left > 0 && t.GoesOn() && t.do(Parsef("stage %d", a.Node)); {
		last := t.Lab.Step(t.Steps() - 1)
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
func (t *Attempt[F]) carry(a *Action) {
	var alike []*view.Message
	for _, m := range t.Lab.View().Messages {
		if m.From == a.Message.From && m.To == a.Message.To && m.Type == a.Message.Type {
			alike = append(alike, m.Message)
		}
	}
	if len(alike) == 0 {
		return
	}
	m := slices.MaxFunc(alike, func(x, y *view.Message) int {
		return a.similarity(x, t.senders[x.ID]) - a.similarity(y, t.senders[y.ID])
	})
	a.Message, a.Sender = m, t.senders[m.ID]
	line := a.Verb.Name + " " + LinkAndType(m)
	switch {
	case m != alike[0] || m.From == m.To: // a proposal can come back to its sender, but no link leads there
		line = fmt.Sprintf("%s #%d", a.Verb.Name, m.ID)
	case len(alike) > 1:
		line = "first 1 " + line
	}
	if a.ticks > 0 {
		line += fmt.Sprintf(" %d", a.ticks)
	}
	t.do(Parse(line))
}

func LinkAndType(m *view.Message) string { return fmt.Sprintf("%d->%d %v", m.From, m.To, m.Type) }

// IsHeard reports whether a later action needs a message that the action at an index has sent.
func (t *Attempt[F]) IsHeard(at int) bool {
	return slices.ContainsFunc(t.Done[at:], func(d DoneAction) bool { return d.Message != nil && d.Sender == t.Done[at].ID })
}

// Actions returns the actions that have made steps.
func (t *Attempt[F]) Actions() []Action {
	return say.Each(t.Done, func(d DoneAction) Action { return d.Action })
}

// SingleActions returns actions that make the same steps, without the commands that run the schedule. `settle` and `run`
// stay unless all is set, and `settle` always stays in the setup.
func (t *Attempt[F]) SingleActions(all bool) (actions []Action) {
	power := map[view.NodeID]bool{}
	setup := SetupOf(t.Actions())
	// pending has the steps of the last commands that run the schedule. The work on one Ready can span several of them.
	var pending []*view.Step
	for i, d := range t.Done {
		adapts := d.Line.Does(command.Settles, command.RunsTicks) // to the actions that are left
		stays := i < setup || adapts && !all
		if canSplit(d.Line) && !stays {
			for step := d.Begin; step < d.End; step++ {
				pending = append(pending, t.Lab.Step(step))
			}
			continue
		}
		actions, pending = append(actions, split(pending, power)...), nil
		switch s := t.Lab.Step(d.Begin); {
		case s.Events[0].Kind == view.Armed && !s.Events[0].Stage().InStart():
			power[s.Node] = Arg[bool](d.Line, "power")
		case !isPlan(d.Line, s):
			actions = append(actions, d.Action)
		}
	}
	return append(actions, split(pending, power)...)
}
