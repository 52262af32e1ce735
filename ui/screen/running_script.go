package screen

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// This file runs scripts, and other lists of commands.

// start runs the lines that the program was started with. It waits until the size of the terminal
// is known, because an error may open a dialog.
func (m *Model) start() {
	if len(m.script) == 0 || m.Width == 0 {
		return
	}
	lines := m.script
	m.script = nil
	if m.saved != nil {
		m.saved.runFrom(m, 0)
		return
	}
	m.mode.Start(m, lines)
}

// runScript runs lines one after another, up to the first error. No other command may be running. atStart is
// set for the script that the program was started with, which the user need not save.
func (m *Model) runScript(lines []string, atStart bool) {
	m.RunLines(ReadLines(lines...), atStart, m.tellAfterScript)
}

// ReadLines reads some command lines.
func ReadLines(texts ...string) []command.Line { return say.Each(texts, command.Read) }

// FormatLines returns the command of each line as text.
func FormatLines(lines []script.Line) []string {
	return say.Each(lines, func(l script.Line) string { return l.Command.String() })
}

// RunTyped runs the commands of one typed line. Unless a caption or a result follows, the status has the whole line.
func (m *Model) RunTyped(line string, commands []command.Line) {
	again := func(m *Model) { m.RunTyped(line, commands) }
	if m.tools.take(m, Input{Way: ByList, Lines: commands, Again: again}) {
		return
	}
	m.RunLines(commands, false, func(last Outcome) {
		if m.tellAfterScript(last); !last.hasResult(m) && !m.Status.Current().Explains {
			m.Status.Show(frame.Status{Line: line})
			m.Status.SetEcho(line)
		}
	}, session.UntilFlood)
}

// RunLines is like runScript for parsed lines. If none fails, it calls tell with the outcome of the last one.
func (m *Model) RunLines(lines []command.Line, atStart bool, tell func(last Outcome), options ...session.Option) {
	if len(lines) == 1 && m.tools.take(m, Input{Way: ByLastLine, Lines: lines}) {
		return
	}
	m.BeginLine(lines[0], func(out Outcome) {
		if atStart {
			m.Work.MarkAllSaved(m)
		}
		left := len(lines) - 1
		if violated, ok := errors.AsType[*cluster.Violated](out.Err); ok && left > 1 && expects(lines[1], violated) {
			out.Err = nil // the script expects it, and goes on to its harm
		}
		m.Status.SetEcho(out.Text)
		m.Report(out, left)
		if left > 0 && out.Err == nil {
			m.RunLines(lines[1:], atStart, tell, options...)
		} else if out.Err == nil {
			tell(out)
			out.warnAfterScript(m)
		}
	}, append(optionsInScript(lines), options...)...)
}

// tellAfterScript replaces the last line of a script by a caption, unless that line has a result.
func (m *Model) tellAfterScript(last Outcome) {
	if last.hasResult(m) {
		return
	}
	m.Status.SetEcho("")
	if m.Viewer.At() > 0 && !m.Status.Current().Explains {
		m.Tell(m.Viewer.At())
	}
}

// expects reports whether a line of a script expects a violation.
func expects(line command.Line, v *cluster.Violated) bool {
	c, _ := line.Command()
	return c.Spec.Does(command.ExpectsViolation) && c.Args["PROPERTY"] == v.Property
}

// optionsInScript returns the options for the first of a script's remaining lines. The screen shows only the output of
// the last line. But a stack stays in the code pane until the cluster changes.
func optionsInScript(lines []command.Line) []session.Option {
	replacesStack := func(line command.Line) bool {
		s := line.Spec
		return s.Does(command.TracesStep) || s != nil && s.Run != nil && s.Look == nil
	}
	if len(lines) == 1 || lines[0].Spec.Does(command.TracesStep) && !slices.ContainsFunc(lines[1:], replacesStack) {
		return nil
	}
	return []session.Option{session.WithoutOutput}
}

// RunPlan runs the lines that are left, up to an error or a breakpoint. After the last one, it calls show.
func RunPlan(m *Model, lines []string, show Action, options ...session.Option) {
	m.Begin(lines[0], func(out Outcome) {
		switch left := lines[1:]; {
		case out.Err != nil || out.problem(&m.State) != "":
			m.Report(out, 0)
			m.Status.Append(Unless(len(left) == 0, m.F("the rest of the scenario is cancelled; %s takes it all back", m.Keys.Of(keyaction.Undo))))
		case len(left) > 0:
			RunPlan(m, left, show, session.Continued)
		case out.Made() == 0: // another snapshot is still in flight
			m.Tell(m.Viewer.At())
		default:
			show(m)
		}
	}, append(options, session.ByKey, session.UntilFlood)...)
}

// RunThrough runs lines, and calls then unless one of them fails.
func (m *Model) RunThrough(lines []string, then func()) {
	if len(lines) == 0 {
		then()
		return
	}
	m.Begin(lines[0], func(out Outcome) {
		if out.Err != nil && !errors.As(out.Err, new(*cluster.Violated)) { // the script expects its violations
			m.Fail(out, len(lines)-1)
			return
		}
		m.RunThrough(lines[1:], then)
	})
}

// savedSession is a session that a screen opens at its start. Unlike a script, it goes on after a violation or a
// refused loop, as its user did.
type savedSession struct {
	script *script.Script
	stored *session.Stored
}

// savedSessionOf returns nil for other scripts, and for nil.
func savedSessionOf(s *script.Script) *savedSession {
	if s == nil || len(s.Lines) == 0 || !s.Lines[0].Command.StartsCluster() {
		return nil
	}
	if stored := session.StoredIn(s); stored.IsSession() {
		return &savedSession{s, stored}
	}
	return nil
}

// runFrom runs line i and the lines after it. At the end, it says if the replay differs from the file.
func (s *savedSession) runFrom(m *Model, i int) {
	line, left := s.script.Lines[i], len(s.script.Lines)-1-i
	var options []session.Option
	if left > 0 {
		options = append(options, session.WithoutOutput)
	}
	var restored *say.Text
	run := func(e *cmdrunner.Engine) cmdrunner.Outcome {
		out := e.RunLine(line, options...)
		if i == 0 && out.Err == nil { // now the screen has a cluster, and can show the progress
			out.Err = e.Pin(s.stored)
		}
		if left == 0 {
			restored = e.RestoreBreakpoints(s.script, &out)
		}
		return out
	}
	m.BeginWork(line.Command.Line(), run, func(out Outcome) {
		m.Work.MarkAllSaved(m)
		m.Status.SetEcho(out.Text)
		switch {
		case s.stored.Ran(line, out.Lab, out.Err) != nil:
			m.Fail(out, left)
		case left > 0:
			s.runFrom(m, i+1)
		default:
			m.Report(out, 0)
			m.tellAfterScript(out)
			out.warnAfterScript(m)
			m.Status.Prepend(m.Say(restored))
			m.Status.Prepend(m.Say(s.stored.Warning(m.Viewer.Lab())))
		}
	})
}
