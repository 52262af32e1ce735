package session

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Rerun is the output of the command "rerun".
type Rerun struct {
	say.Lines
	// Runs are the old run and the new one.
	Runs [2]history.Steps
}

func (b *branch) stepsUpTo(last int) history.Steps {
	return history.Steps{Branch: b.name, Kept: b.lab.Kept(), Last: last}
}

// rerun runs the command "rerun". After an error the session is unchanged.
func (s *Session) rerun(a command.Args) (say.Sayer, error) {
	from, variation := s.current, command.VariationOf(a)
	b := &branch{name: s.fresh(command.BranchName(cmp.Or(variation.Changes, "rerun"))), shown: -1}
	settings, err := from.vary("rerun", variation)
	if err := cmp.Or(err, s.checkNewBranch("rerun", b.name)); err != nil {
		return nil, err
	}
	var end earlyEnd
	e := from.experiment()
	start, check := func() (*cluster.Lab, error) { return cluster.New(settings, "") }, s.replayCheck()
	if err := s.build(b, start, 0, func() (err error) {
		end, err = s.runAgain(b, e, func(int) error { return check() })
		return err
	}); err != nil {
		return nil, say.Errorf("%s: %w", "rerun", err)
	}
	s.add(b)
	out := &Rerun{Runs: [2]history.Steps{from.stepsUpTo(from.endOfRun()), b.stepsUpTo(b.newest())}}
	if end.text != nil {
		out.Paragraph(end.text)
	}
	e.addCaveats(&out.Lines, settings)
	out.compareSafety(from, b)
	out.Append(compareTotals(out.Runs[0], out.Runs[1]))
	return out, nil
}

// compareSafety adds a line for each run, if one of them has violated a property.
func (out *Rerun) compareSafety(runs ...*branch) {
	violated := say.Each(runs, func(b *branch) []view.Property { return act.CheckedView(b.lab.Sim, b.endOfRun()).Violated() })
	if len(slices.Concat(violated...)) == 0 {
		return
	}
	for i, b := range runs {
		verdict := say.New("no property is violated")
		if len(violated[i]) > 0 {
			verdict = say.New("violated: %s", say.Join(violated[i], ", "))
		}
		out.Linef("%s: %s", b.name, verdict)
	}
}

// vary returns the settings for another run of the branch. The error begins with name.
func (b *branch) vary(name string, v command.Variation) (setting.Settings, error) {
	settings, err := v.Apply(b.lab.Settings())
	if b.lab.Copied() {
		err = say.Errorf("%s: a lab from data directories has only its own settings", name)
	}
	return settings, cmp.Or(b.checkReplayable(name), b.lab.CheckGiven(), err)
}

// endOfRun returns the last step that another run repeats. The branch of a lesson can have later pages than the shown one.
func (b *branch) endOfRun() int {
	i := slices.IndexFunc(b.done, func(d doneCommand) bool { return d.end > b.at() })
	switch {
	case !b.ofLesson || i < 0:
		return b.newest()
	case b.at() == 0:
		return 0
	}
	return b.done[i].end - 1
}

// firstLine is a text without its further lines, such as the values in a condition that has failed.
type firstLine struct{ text *say.Text }

func (l firstLine) In(p say.Printer) string {
	line, _, _ := strings.Cut(p.Say(l.text), "\n")
	return line
}

func (l firstLine) String() string { return l.In(say.Printer{}) }
