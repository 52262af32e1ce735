package truth

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/summary"
)

// run is a lab and the commands that have made it.
type run struct {
	// isGenerated is false for a script.
	isGenerated bool
	// name is "seed 7", or the name of a script.
	name    string
	session *session.Session
	lab     *cluster.Lab
	lines   []line
	past    *summary.Summary
	// open returns a new session with the same kind of nodes.
	open func() *session.Session
}

// line is a command of a run. end is the number of the last step after it.
type line struct {
	text string
	end  int
}

func newRun(name string) *run {
	open := func() *session.Session { return session.New("") }
	return &run{name: name, session: open(), open: open, past: &summary.Summary{}}
}

// do runs a command. If the command is not possible and makes no step, it is not a part of the run.
func (r *run) do(text string) error {
	_, err := r.answer(text)
	return err
}

// answer is do, and also returns the output.
func (r *run) answer(text string) (say.Sayer, error) {
	output, err := doLine(r.session, text)
	isNew := r.lab != r.session.Lab() // after "cluster" and "given"
	r.lab = r.session.Lab()
	if r.lab != nil && (isNew || r.lines[len(r.lines)-1].end < r.lab.Len()-1) {
		r.lines = append(r.lines, line{text, r.lab.Len() - 1})
	}
	return output, err
}

// script returns the commands that lead to a step, and end there.
func (r *run) script(step int) (lines []string) {
	made := 0
	for _, l := range r.lines {
		switch {
		case l.end <= step:
			lines = append(lines, l.text)
		case made < step:
			count, rest := 0, l.text
			if _, err := fmt.Sscanf(l.text, "first %d", &count); err == nil {
				rest = strings.SplitN(l.text, " ", 3)[2]
			}
			lines = append(lines, fmt.Sprintf("first %d %s", step-made, rest))
		}
		made = l.end
	}
	return lines
}

// someSteps draws steps of the run. Half of them are ends of commands, where a user would ask.
func (r *run) someSteps(random *rand.Rand, count int) (steps []int) {
	for len(steps) < count {
		i := random.IntN(len(r.lines))
		step := r.lines[i].end
		if len(steps)%2 == 1 && step > 0 {
			step -= random.IntN(step - r.lines[i-1].end)
		}
		steps = append(steps, step)
	}
	return steps
}

// moment is a step of a run, about which the speakers are asked.
type moment struct {
	*run
	at int
	v  *view.View
	// heard gets the statements of each answer.
	heard func([]*statement)
	// branches are closed when the moment has been judged. results has those of remember.
	branches []*branch
	results  map[string]any
}

func (r *run) moment(step int) *moment {
	v := &r.lab.Step(step).View
	if r.isOfProgram() {
		v = withoutUnknown(v)
	}
	return &moment{run: r, at: step, v: v, results: map[string]any{}}
}

// step returns a recorded step.
func (m *moment) step(i int) *view.Step { return m.lab.Step(i) }

// lastEvent returns the newest matching event up to the moment, and its step. It returns nil if there is none.
func (m *moment) lastEvent(matches func(e *view.Event) bool) (*view.Event, int) {
	for step := m.at; step >= 0; step-- {
		events := m.step(step).Events
		for i := len(events) - 1; i >= 0; i-- {
			if matches(&events[i]) {
				return &events[i], step
			}
		}
	}
	return nil, 0
}

// listen judges the texts that are printed during a call of print.
func (m *moment) listen(about topic, print func()) {
	var all []*statement
	say.Printed = func(format string, args []any) {
		all = append(all, &statement{moment: m, topic: about, format: format, args: splitPlaces(args), printed: slices.Clone(args)})
	}
	print()
	say.Printed = nil
	for i, s := range all {
		s.earlier, s.later = all[:i], all[i+1:]
	}
	m.heard(all)
}

// ask judges the output of a command that only looks. It ignores a command that is refused.
func (m *moment) ask(about topic) {
	if output, err := m.still().Do(about.asked); err == nil {
		m.listen(about, func() { say.English(output) })
	}
}

// still returns a session that has ended in the moment. The caller must not run commands that make steps.
func (m *moment) still() *session.Session {
	return remember(m, "still", func() *session.Session { return m.replay().session })
}

// frame returns the frame of a view at the moment, with a selected node.
func (m *moment) frame(page frame.Page, selected view.NodeID) *frame.Frame {
	f := frametest.Showing(m.still(), page)
	frametest.Select(f, selected)
	if page == frame.DiskPage {
		f.Disk = &frame.Disk{Node: selected, Step: m.at}
		f.Disk.Listing, f.Disk.Err = act.ListFiles(m.still().Lab().Sim, selected, m.still().Lab().Len()-1)
	}
	return f
}

// remember calls try only once for each moment and key. Several statements can then share an experiment.
func remember[T any](m *moment, key string, try func() T) T {
	result, ok := m.results[key]
	if !ok {
		result = try()
		m.results[key] = result
	}
	return result.(T)
}

func (m *moment) close() {
	for _, b := range m.branches {
		_ = b.session.Close()
	}
}

// branch is a new lab that has the steps up to a moment.
type branch struct {
	session *session.Session
	lab     *cluster.Lab
	// from is the step of the moment.
	from int
}

// branch is replay for a check that reads no file.
func (m *moment) branch() (b *branch) {
	labtest.ReplayInMemory(func() { b = m.replay() })
	return b
}

// replay repeats the run up to the moment.
func (m *moment) replay() *branch {
	b := &branch{session: m.open(), from: m.at}
	for _, text := range m.script(m.at) {
		_, _ = doLine(b.session, text) // it can fail in the same way as in the run
	}
	b.lab = b.session.Lab()
	if b.lab.Len()-1 != m.at {
		panic(fmt.Sprintf("%s: the replay up to step %d has ended in step %d", m.name, m.at, b.lab.Len()-1))
	}
	b.session.Watch(b.checkSettles)
	m.branches = append(m.branches, b)
	return b
}

// checkSettles ends a command that stays in one tick. With broken rules, messages can cause each other for ever.
func (b *branch) checkSettles(step int) error {
	const maxStepsInTick = 20_000
	if before := step - maxStepsInTick; before >= b.from && b.lab.Step(before).Tick == b.lab.Step(step).Tick {
		return errors.New("the branch does not settle")
	}
	return nil
}

// view returns the cluster after the last step of the branch.
func (b *branch) view() *view.View { return b.lab.View() }

// do runs a command, and reports whether it was possible. A violation of safety ends it early, but is no failure.
func (b *branch) do(format string, args ...any) bool {
	_, err := b.session.Do(fmt.Sprintf(format, args...))
	return err == nil || isViolation(err)
}

func isViolation(err error) bool { return errors.As(err, new(*cluster.Violated)) }

// until runs the schedule until a condition holds, and reports whether it has held within a number of ticks.
func (b *branch) until(ticks int, holds func(v *view.View) bool) bool {
	b.lab.Watch(b.checkSettles)
	for end := b.view().Tick + ticks; ; {
		err := act.Until(b.lab.Sim, func(v *view.View) (bool, error) { return holds(v), nil }, end-b.view().Tick)
		if !isViolation(err) {
			return err == nil || holds(b.view())
		}
	}
}

// happened returns the first matching event of the branch's own steps, nil for none.
func (b *branch) happened(matches func(e *view.Event) bool) (found *view.Event) {
	b.lab.Kept().Walk(b.from+1, func(_ int, events []view.Event) bool {
		if i := slices.IndexFunc(events, func(e view.Event) bool { return matches(&e) }); i >= 0 {
			found = &events[i]
		}
		return found == nil
	})
	return found
}

// overtaken reports whether a node has gone down on the branch in a way that no prediction covers: by a crash or a
// failed write that the user has planned, or by a panic after a node has breached the Ready contract or lost its files.
func (b *branch) overtaken() bool {
	return b.happened(func(e *view.Event) bool {
		return e.Kind == view.Crashed || e.StopCause() == view.StoppedByFailure
	}) != nil
}

// doLine runs a line of a run. A loop without the word as-code runs as in a session of 0.16.0, where the lab checks its stages.
// So the runs have both kinds of loops.
func doLine(s *session.Session, text string) (say.Sayer, error) {
	c, err := command.Parse(text)
	if err != nil || !c.Spec.Does(command.SetsLoop) {
		return s.Do(text)
	}
	return s.Run(c.AsIn("0.16.0", false))
}
