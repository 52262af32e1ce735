package screen

import (
	"errors"
	"strings"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// This file shows the progress and the outcome of a command: in the status row, or in a dialog if the text is long.

// report shows the outcome of a command. If the command is part of a script, left is the number of commands after it.
// Long output opens a dialog, unless more commands follow.
func (m *Model) report(out Outcome, left int) {
	if out.Err != nil {
		m.Fail(out, left)
		return
	}
	if m.takeStack(out) {
		return
	}
	if out.Spec.Does(command.ChecksSafety) {
		m.known.checked = m.at
	}
	fork, answer := "", out.Output
	if forked, ok := answer.(session.Forked); ok {
		fork, answer = m.Say(forked.Began), forked.Output
		if !m.mode.Traits().HidesBranches {
			fork = m.joined(fork, m.F("%s shows all branches", m.KeyOf(keyaction.Branches)))
		}
	}
	fork = m.joined(fork, m.dataDirNote(out))
	output := strings.TrimRight(m.Say(answer), "\n")
	switch {
	case out.Spec.Does(command.GivesState) && out.Lab.Given().Warning() != nil:
		m.status = frame.Status{Line: out.Line}
		m.warnOfGivenTerms()
	case out.First == 0:
		m.status = frame.Status{Line: out.Line, Note: m.joined(m.dataDirNote(out), m.newClusterNote(out))}
	case strings.Contains(output, "\n"), hasMore(answer):
		m.status = frame.Status{Line: out.Line, Note: fork}
		if left == 0 {
			m.overlay = &pager{Pager: *m.outputPager(out.Line, answer)}
			m.offerWay(out)
			m.extendWhatIf(out)
		}
	default:
		m.status = frame.Status{Line: out.Line, Note: output}
		if problem := m.problemOf(out); problem != "" {
			output = m.joined(problem, output)
			m.status.Note, m.status.Error = output, true
		} else if value := m.readValue(out); value != "" {
			m.status.Note = m.joined(value, output)
		} else if output == "" || !m.answered(out) {
			m.mode.Describe(m, out, &m.status)
		}
		m.status.Note = m.joined(m.joined(fork, m.status.Note), m.wayToBreakpoint(out))
		m.status.Note = m.joined(m.status.Note, m.wayToExact(out))
		if output != "" && left == 0 && m.hasResult(out) && m.cutsStatus() {
			p := textPager(out.Line, output)
			p.YieldsToKeys = m.status.Error
			m.overlay, m.status.Note = p, fork
		}
	}
}

// newClusterNote says how to go on after a command has started a cluster, and where the one before it is.
func (m *Model) newClusterNote(out Outcome) string {
	if out.Spec.StartsLab() && !out.Spec.Does(command.GivesState) && len(m.state.Branches) > 1 {
		return m.F("this is a new cluster; the old one is a branch, which %s lists", m.KeyOf(keyaction.Branches))
	}
	return m.F("%s goes to the next Ready", m.KeyOf(keyaction.NextReady))
}

// Fail shows the error of a command, and stops the player. If the error has ended a script, left is the number of
// commands that were skipped. An error that is too long for the status row opens a dialog.
func (m *Model) Fail(out Outcome, left int) {
	m.Pause()
	text := strings.TrimSpace(m.Say(out.Err))
	first, more, _ := strings.Cut(text, "\n")
	s := frame.Status{Line: out.Line, Note: oneLine(first), Error: true}
	switch {
	case errors.Is(out.Err, cmdrunner.ErrStopped) && out.Made() == 0:
		s.Note, s.Error = m.T("stopped; nothing has changed"), false
	case errors.Is(out.Err, cmdrunner.ErrStopped):
		s.Note, s.Error = m.F("stopped after %s", m.steps(out.Made())), false
		if m.mode.Traits().realTime && out.State.Paused {
			s.Note = m.joined(s.Note, m.pausedNote())
		}
	case out.isBreak():
		s.Error, s.Paused = false, true
	case left > 0:
		s.Note = m.joined(s.Note, m.Plural(left, "1 line of the script did not run", "%d lines of the script did not run"))
	case m.endsWithLastNode(out):
		s.Note, s.Error = m.sayLastNodeStopped(), false
	}
	m.status = s
	if left > 0 {
		m.echo = out.Line
	}
	violated, isViolation := errors.AsType[*cluster.Violated](out.Err)
	switch {
	case more == "" && !m.cutsStatus():
	case isViolation && m.mode.AwaitsMove(m): // a dialog would hide whether it has solved the task
		m.status.Note = m.F("%v is violated; the command check says how", violated.Property)
	default:
		m.OpenText(out.Line, text)
	}
}

// cutsStatus reports whether the status has more text than room.
func (m *Model) cutsStatus() bool { return m.width > 0 && scene.Clipped(m.Frame(), m.width, m.height) }

// shownStatus returns the status row. While a command runs, it shows the progress.
func (m *Model) shownStatus() frame.Status {
	if time.Now().Before(m.notice.until) && !m.status.Error {
		return m.notice.status
	}
	if m.holdsResult() {
		return m.held.status
	}
	if m.running == nil {
		return m.visibleStatus()
	}
	note := m.F("running… step %s, %s stops it", thousands(m.trace.newest()), m.KeyOf(keyaction.Leave))
	if m.mode.Traits().realTime { // the cluster has its own state
		note = m.F("waiting… step %s, %s stops it", thousands(m.trace.newest()), m.KeyOf(keyaction.Leave))
	}
	replay := m.engine.Replay()
	switch {
	case m.running.stopping:
		note = m.T("stopping…")
	case command.SpecOf(m.running.line) == command.SpecOf(rebuildLine):
		note = m.F("building and replaying… %d s, %s cancels", int(time.Since(m.running.began).Seconds()), m.KeyOf(keyaction.Leave))
	case m.running.line == startExampleLine:
		note = m.F("Go gets and builds raftexample… %d s, %s cancels", int(time.Since(m.running.began).Seconds()), m.KeyOf(keyaction.Leave))
	case m.running.cancel != nil && replay == nil && m.running.line == "":
		note = m.F("opening the link… %s stops it", m.KeyOf(keyaction.Leave))
	case m.running.cancel != nil && replay == nil:
		note = m.F("reading the files… %s stops it", m.KeyOf(keyaction.Leave))
	case replay != nil:
		note = m.describeReplay(replay)
	case m.status.Error:
		note += " ✗ " + m.status.Note
	}
	return frame.Status{Line: m.running.line, Note: m.joined(note, m.waitingNote()), Busy: true}
}

// describeReplay returns the progress of a command that replays or searches.
func (m *Model) describeReplay(replay *cmdrunner.Replay) string {
	switch spec := command.SpecOf(m.running.line); {
	case spec.Does(command.SearchesFuture):
		return m.F("searching: try %d, %s cancels", replay.Done, m.KeyOf(keyaction.Leave))
	case spec.Does(command.TriesSeeds):
		return m.F("trying seeds: %d of %d runs, %s cancels", replay.Done, replay.Total, m.KeyOf(keyaction.Leave))
	case spec.Does(command.Explores) && replay.Total > 0:
		return m.F("searching: %d of %d runs, %s cancels", replay.Done, replay.Total, m.KeyOf(keyaction.Leave))
	case spec.Does(command.Explores):
		return m.F("making the run shorter: attempt %d, %s cancels", replay.Done, m.KeyOf(keyaction.Leave))
	case replay.Total > 0:
		return m.F("replaying %s of %s, %s cancels", thousands(replay.Done), m.steps(replay.Total), m.KeyOf(keyaction.Leave))
	default:
		return m.F("replaying step %s, %s cancels", thousands(replay.Done), m.KeyOf(keyaction.Leave))
	}
}
