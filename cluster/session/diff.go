package session

import (
	"reflect"
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/command/show"
	"raftviz/cluster/explain/seeds"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// diff runs the command "diff".
func (s *Session) diff(a command.Args) (say.Sayer, error) {
	left, at, err := s.place(a["A"].(*command.Place))
	if err != nil {
		return nil, err
	}
	right, with, err := s.place(a["B"].(*command.Place))
	if err != nil {
		return nil, err
	}
	var figures, parting say.Sayer
	if left != right && max(at, with) > shared(left, right) {
		figures = say.Join([]say.Sayer{compareTotals(left.stepsUpTo(at), right.stepsUpTo(with)), say.Line("")}, "")
		if parting, err = s.parting(left, right); err != nil {
			return nil, err
		}
	}
	head := say.Line("step %d of %s | step %d of %s", at, left.name, with, right.name)
	return say.Join([]say.Sayer{figures, parting, head, show.Diff(act.CheckedView(left.lab.Sim, at), act.CheckedView(right.lab.Sim, with))}, ""), nil
}

// compareTotals returns the table with the totals of two runs.
func compareTotals(a, b history.Steps) say.Sayer {
	var l say.Lines
	left, right := seeds.TotalsOf(a.Kept, a.Last), seeds.TotalsOf(b.Kept, b.Last)
	if left[seeds.EndsLeaderless]+right[seeds.EndsLeaderless] > 0 {
		l.Linef("≥ means at least: that run ends without a leader")
	}
	l.Append(seeds.Compare(a.Branch, left, b.Branch, right))
	for _, run := range []history.Steps{a, b} {
		if oldest := run.Kept.Oldest(); oldest > 0 {
			l.Linef("the totals of %s begin at step %d; older steps are no longer kept", run.Branch, oldest)
		}
	}
	return &l
}

// place returns the branch and the number of the step that p, an argument of diff, means. If p is nil, this is the
// shown step. If p names only a branch, it is the newest step of the branch.
func (s *Session) place(p *command.Place) (b *branch, step int, err error) {
	b = s.current
	if p == nil {
		return b, b.at(), nil
	}
	if p.Branch != "" {
		if b, err = s.named("diff", p.Branch); err != nil {
			return nil, 0, err
		}
	}
	if p.Step < 0 {
		return b, b.newest(), nil
	}
	return b, p.Step, b.checkStep("diff", p.Step)
}

// parting describes the first step in which two branches differ.
func (s *Session) parting(a, b *branch) (say.Sayer, error) {
	if !reflect.DeepEqual(a.lab.Settings(), b.lab.Settings()) {
		return say.Line("the branches part at step 0: their clusters have different settings"), nil
	}
	step, last := shared(a, b)+1, min(a.newest(), b.newest())
	if step < max(a.lab.Oldest(), b.lab.Oldest()) {
		return say.Line("the branches part at step %d or later; that step is no longer kept", step), nil
	}
	for ; step <= last && sameEvents(a.lab.Step(step), b.lab.Step(step)); step++ {
		if err := s.reportProgress(step, last); err != nil {
			return nil, err
		}
	}
	if step > max(a.newest(), b.newest()) {
		return say.Line("the steps of both branches have the same events"), nil
	}
	var text say.Lines
	text.Linef("the branches part at step %d", step)
	text.Linef("  %s: %s", a.name, a.describe(step))
	text.Linef("  %s: %s", b.name, b.describe(step))
	text.Linef("")
	return &text, nil
}

// sameEvents reports whether two steps have the same events. Subjects can have functions and caches, so it compares
// the events as a reader sees them, and the whole values of requests.
func sameEvents(x, y *view.Step) bool {
	return sameAction(x, y) && slices.EqualFunc(x.Events, y.Events, func(e, f view.Event) bool {
		p := e.Request()
		q := f.Request()
		sameRequest := p == nil || q == nil || p.Key == q.Key && p.Value == q.Value
		return sameRequest && e.String() == f.String()
	})
}

// describe says what happened in a step, and which command made it.
func (b *branch) describe(step int) *say.Text {
	if step > b.newest() {
		return say.New("it ends at step %d", b.newest())
	}
	s := b.lab.Step(step)
	events := say.Join(s.Events, "; ")
	if s.Command == 0 {
		return say.New("%s", events)
	}
	return say.New("%s (%s)", events, b.lab.CommandText(int(s.Command)))
}
