package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Way is the output of the command "can" if it has found a script.
type Way struct {
	say.Lines
	// Condition holds after the commands in Script have run at step From.
	From      int
	Condition string
	Script    []string
}

// can runs the command "can" at the shown step of the current branch b.
func (s *Session) can(b *branch, a command.Args) (say.Sayer, error) {
	if err := cmp.Or(b.checkReplayable("can"), b.lab.CheckGiven()); err != nil {
		return nil, err
	}
	var q can.Question
	q.Wanted, q.Before = command.Question(a)
	if no := b.refute(q.Wanted, q.Before); no != nil {
		return no, nil
	}
	q.Admits = func(c command.Command, faults int) bool { return command.Admit(a, c, faults) == nil }
	from := &b.lab.Step(b.at()).View
	answer, err := s.Ask(q)
	switch {
	case err != nil:
		return nil, say.Errorf("%s: %w", "can", err)
	case answer.Tries == 0 && answer.Found:
		return say.Line("yes: the condition holds at this step"), nil
	case answer.Tries == 0:
		return say.Line(`not found: the condition after "before" holds at this step already`), nil
	case !answer.Found:
		return notFound(answer, from, b.lab), nil
	}
	way := &Way{From: b.at(), Condition: q.Wanted.String(), Script: answer.Script}
	way.Linef("yes, with this script from step %d:", b.at())
	for _, line := range answer.Script {
		way.Append(say.Line("  %s", line))
	}
	if names := namesComment(from); names != "" {
		way.Append(say.Line("  %s", names))
	}
	way.Append(answer.Story)
	if answer.EndsFault {
		way.Paragraph(say.Word("This script ends a crash, a stall or a fault of the network that the lab has now. The tries that kept all of them found nothing."))
	}
	return way, nil
}

// notFound returns the output of a search that has given up.
func notFound(answer can.Answer, from *view.View, lab *cluster.Lab) say.Sayer {
	givenTerm, present := lab.Given().LastTerm(), strings.Fields(command.Setup(lab.Settings()).Full())
	isMissing := func(setting string) bool { return !slices.Contains(present, setting) }
	var l say.Lines
	l.Linef("not found in %d tries; this is no proof that it is impossible", answer.Tries)
	l.Paragraph(say.New("Not tried: other settings, further broken rules, and the commands %s.", strings.Join(answer.Untried, ", ")))
	if slices.ContainsFunc(from.Nodes, func(n *view.Node) bool { return n.Term < givenTerm }) {
		l.Linef("No try has elected a leader up to term %d, because the given entries prove that these elections are over.", givenTerm)
	}
	var broken rule.Set
	for _, n := range from.Nodes {
		broken |= n.Broken
	}
	for _, r := range broken.Rules() {
		if slices.ContainsFunc(strings.Fields(r.Settings()), isMissing) {
			l.Linef("The effect of %v needs: cluster %s", r, r.Settings())
		}
	}
	return &l
}

// Ask searches from the shown step. It sets q.Start, q.StartTry and q.Progress. The function that Progress has set gets
// the number of the try.
func (s *Session) Ask(q can.Question) (can.Answer, error) {
	current := 1
	q.Progress = func(try int) error {
		current = try
		return cmp.Or(s.limits.checkFiles(), s.reportProgress(try, 0))
	}
	check := func() error { return q.Progress(current) }
	q.Start = func() (*cluster.Lab, error) { return s.scratchLab(s.Lab().StartAgain, check) }
	q.StartTry = func() (*cluster.Lab, error) { return s.scratchLab(s.Lab().StartInMemory, check) }
	return can.Ask(q, s.View())
}

// namesComment returns a comment with the name for each number in a script, "" if the nodes have no names.
func namesComment(v *view.View) string {
	var names []string
	for _, n := range v.Nodes {
		if name := v.Names[n.ID]; name != "" {
			names = append(names, fmt.Sprintf("%d=%s", n.ID, name))
		}
	}
	if names == nil {
		return ""
	}
	return "# " + strings.Join(names, " ")
}

// scratchLab returns a new cluster from start, at the shown step. The caller must close it. An error of check, which is
// called after each step, ends the replay.
func (s *Session) scratchLab(start func() (*cluster.Lab, error), check func() error) (*cluster.Lab, error) {
	return s.scratchLabAt(s.At(), start, check)
}

// scratchLabAt is scratchLab for any step of the current branch.
func (s *Session) scratchLabAt(step int, start func() (*cluster.Lab, error), check func() error) (*cluster.Lab, error) {
	from, b := s.current, &branch{shown: -1}
	if err := s.build(b, start, 0, func() error {
		b.lab.Keep(keptOfRevisit)
		b.lab.SkipPastFiles()
		b.lab.Watch(func(int) error { return check() })
		return b.repeatAll(from, step+1)
	}); err != nil {
		return nil, err
	}
	return b.lab, nil
}
