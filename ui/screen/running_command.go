package screen

import (
	"cmp"
	"context"
	"errors"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
)

// This file runs command lines.
//
// An update of the screen waits for its command for at most maxWait, so that the next key acts on
// the result. A command that takes longer continues in the background, and the screen shows its
// progress.

// runner has the work of a screen: the commands of the session, and those of Bubble Tea.
type runner struct {
	Engine *cmdrunner.Engine
	// script has the lines that run at the start.
	script []string
	// saved is set if these lines are a saved session.
	saved *savedSession
	// dataDir is the directory that the user has named for a lab, "" for none.
	dataDir string
	// continuesKey is set while a key begins a further command. One "undo" takes back all commands of the key.
	continuesKey bool
	// ahead has the lines that run after the running command.
	ahead typedAhead
	// An update waits for the end of its commands until deadline, which is maxWait after its
	// beginning.
	maxWait  time.Duration
	deadline time.Time
	// cmds are the commands that Bubble Tea runs after this update.
	cmds []tea.Cmd
	// Crash handles panics. It is nil without a terminal.
	Crash *cmdrunner.Crash
}

// TakeCmds returns the arguments of Async since its last call. Update returns them itself, but only the visible screen
// gets updates.
func (r *runner) TakeCmds() tea.Cmd {
	cmds := r.cmds
	r.cmds = nil
	return r.Crash.Wrap(tea.Batch(cmds...))
}

// WaitLonger lets this update wait longer for its commands, so that keys which are typed ahead are not lost.
func (r *runner) WaitLonger() { r.deadline = time.Now().Add(8 * r.maxWait) }

// Saved returns the current branch as the script of a session.
func (r *runner) Saved() (string, error) { return r.Engine.Saved() }

// Outcome is the result of a command, and what it has changed on the screen.
type Outcome struct {
	cmdrunner.Outcome
	// BranchesBefore are the branches before the command.
	BranchesBefore []session.Branch
	// Forked is set if the command has started a branch. Moved is set if it has made no steps, but the session looks at
	// another one.
	Forked, Moved bool
	// addedBranch is set if there is a new branch, with or without steps.
	addedBranch bool
	// addedBreakpoint is set if there is a new breakpoint or watch.
	addedBreakpoint bool
	// stepped is set if the command has made steps, or has gone to another one.
	stepped bool
}

// IsBreak reports whether a breakpoint has stopped the command.
func (o Outcome) IsBreak() bool { return errors.As(o.Err, new(*session.Break)) }

// hasOpenEnd reports whether the command has gone on until something happened, so that the user cannot know how far.
func (o Outcome) hasOpenEnd() bool {
	return o.RunsOn() || o.IsBreak() && !o.GoesByTick()
}

// isIdle reports whether the command has stopped the clock of an idle cluster.
func (o Outcome) isIdle() bool {
	output := o.Output
	if forked, ok := output.(session.Forked); ok {
		output = forked.Output
	}
	_, idle := output.(session.Idle)
	return idle
}

// running is the command that runs now.
type running struct {
	line  command.Line
	began time.Time
	// stopping is set when the user has asked it to stop.
	stopping bool
	// then shows the outcome, and may run the next command.
	then func(Outcome)
	// cancel ends the reading of files. It is nil for a command.
	cancel context.CancelFunc
}

// maxWait is how long an update waits for the end of its commands. It is also the time between two
// frames that show the progress of a longer command.
const maxWait = 120 * time.Millisecond

// Run runs the command line of a key or a menu. If another command is running, it shows an error instead.
func (m *Model) Run(line string) { m.runLine(command.Read(line), false, session.ByKey) }

// runLine is Run for a line that the user may have typed. Only such a line stays on the screen.
func (m *Model) runLine(line command.Line, typed bool, options ...session.Option) {
	if m.Status.Refuse(WhyBusy(&m.State)) {
		return
	}
	again := func(m *Model) { m.runLine(line, typed, options...) }
	if m.tools.take(m, Input{Way: ByLine, Lines: []command.Line{line}, Again: again}) {
		return
	}
	before := m.Viewer.At()
	m.BeginLine(line, func(out Outcome) { m.ShowOutcome(out, before, typed) }, append(options, session.UntilFlood)...)
}

// ShowOutcome shows the result of a line, or else the caption. before is the step that was shown before the line or the key.
func (m *Model) ShowOutcome(out Outcome, before int, typed bool) {
	if typed {
		m.Status.SetEcho(out.Text)
	} else {
		m.captions.cameFrom = before
	}
	m.Report(out, 0)
	switch {
	case out.Spec.Does(command.Explores) && out.Moved && out.Err == nil:
		m.Finding.play(m, out)
	case out.hasResult(m):
		if !typed && out.hasOpenEnd() {
			m.Status.Append(m.Say(m.Viewer.Situation().Passed(before)))
		}
		if out.IsBreak() && m.mode.Traits().Narrated {
			m.Status.Append(m.Say(m.Viewer.Situation().Subject().ReasonOfStop()))
		}
		if out.Err == nil && out.Spec != nil && out.Spec.OnlyPauses && !m.mode.Traits().RealTime {
			m.Status.Append(m.F("%s plays or pauses", m.Keys.Of(keyaction.Play)))
		}
		m.HoldResult()
	case m.Viewer.At() != before || out.Spec.Does(command.RunsToReady) || out.GoesByTick():
		m.Tell(before)
	}
}

// ReadWithNames reads a line that can have the names of the shown members.
func (m *State) ReadWithNames(text string) command.Line {
	return command.Parser{View: m.Viewer.View()}.Read(text)
}

// Begin starts a command, and waits for its end until the deadline of the update. After the end, in
// this update or a later one, it calls the function then. No other command may be running.
func (m *Model) Begin(line string, then func(Outcome), options ...session.Option) {
	m.BeginLine(command.Read(line), then, options...)
}

// BeginLine is Begin for a line that was read already.
func (m *Model) BeginLine(line command.Line, then func(Outcome), options ...session.Option) {
	if line.Spec.Does(command.Saves) {
		then = m.beforeSave(then)
	}
	if m.continuesKey {
		options = append(options, session.Continued)
	}
	m.BeginWork(line, func(e *cmdrunner.Engine) cmdrunner.Outcome { return e.Run(line, options...) }, then)
}

// BeginWork is Begin for any work of the engine. The status row shows line meanwhile.
func (m *Model) BeginWork(line command.Line, work func(*cmdrunner.Engine) cmdrunner.Outcome, then func(Outcome)) {
	run := &running{line: line, began: time.Now(), then: then}
	m.running = run
	m.Status.Show(frame.Status{Line: line.Text})
	ended := make(chan cmdrunner.Outcome, 1)
	go func() {
		defer m.Crash.Guard()
		ended <- work(m.Engine)
	}()
	if out, ok := m.awaitOutcome(ended); ok {
		m.ran(out)
		return
	}
	m.Async(func() tea.Msg {
		out := <-ended
		return func() {
			if m.running == run { // else a Restart has closed the screen
				m.ran(out)
			}
		}
	})
	m.stillRunning(run)
}

// awaitOutcome waits until the command has ended, or the deadline of the update has passed. If the deadline has passed
// already, it does not read the channel, because a select would choose at random between the outcome and the timer.
func (r *runner) awaitOutcome(ended <-chan cmdrunner.Outcome) (out cmdrunner.Outcome, ok bool) {
	left := time.Until(r.deadline)
	if left <= 0 {
		return out, false
	}
	select {
	case out = <-ended:
		return out, true
	case <-time.After(left):
		return out, false
	}
}

// Stop ends the running command after its current step. The commands after it, and the lines that wait, do not run.
func (m *Model) Stop() {
	m.ahead.waiting = nil
	m.running.stopping = true
	if m.running.cancel != nil {
		m.running.cancel()
	}
	m.Engine.Cancel()
}

// stillRunning shows the progress of a command, again after each maxWait until the command ends.
func (m *Model) stillRunning(run *running) {
	if m.running != run {
		return // it has ended
	}
	if lab := m.Engine.RunningLab(); lab != nil && run.cancel == nil {
		m.Viewer.Grow(lab, lab.Len())
		m.Viewer.GoTo(m.Viewer.Newest())
		m.Viewer.Adapt()
		m.deselectSpaceTime()
	}
	nextFrame := After(maxWait, func() { m.stillRunning(run) })
	m.Async(func() tea.Msg {
		defer m.Engine.AwaitGuard() // a paused command makes no progress, and its frames would slow the guard down
		return nextFrame()
	})
}

// ran handles the end of the running command. If no cluster could be started, the program ends.
func (m *Model) ran(out cmdrunner.Outcome) {
	run := m.running
	m.running = nil
	if out.Lab == nil && out.Err != nil {
		m.failure = out.Err
		m.leave()
		return
	}
	if run.stopping && out.Err == nil {
		out.Err = cmdrunner.ErrStopped // it ended by itself, but the commands after it must not run
	}
	applied := m.applyOutcome(out)
	for _, t := range m.tools {
		t.Ran(&m.State, applied)
	}
	applied.follow(m)
	m.trail.extend(applied, m.Viewer.At())
	switch {
	case out.Spec.Does(command.Saves) && out.Err == nil:
		m.Work.MarkSaved(m)
	case out.Made() > 0:
		m.Work.unsaved = m.Work.unsaved || hasWorked(&m.State, out.Line)
		m.Work.noteMoveAfterGoal(m, out.Line)
		delete(m.Work.inFiles, m.Viewer.State().Branch.Name) // after an undo, the branch can be shorter than its file
	}
	run.then(applied)
}

// applyOutcome takes over the steps and the state after a command.
func (m *Model) applyOutcome(result cmdrunner.Outcome) Outcome {
	out := Outcome{Outcome: result}
	m.Status.SetEcho("")
	m.captions.stoodStill = out.isIdle()
	before, shown, past, ran := m.Viewer.State(), m.Viewer.State().Branch.At, m.Viewer.Past(), m.Viewer.ClusterRuns()
	if m.mode.Traits().RealTime {
		shown = m.Viewer.At() // the cluster may have made steps since
	}
	out.BranchesBefore = before.Branches
	out.addedBranch = len(before.Branches) < len(out.State.Branches)
	out.addedBreakpoint = len(before.Breakpoints) < len(out.State.Breakpoints)
	out.Forked = out.Made() > 0 && len(before.Branches) > 0 && out.addedBranch
	out.Moved = out.Made() == 0 && (before.Branch.Name != out.State.Branch.Name || before.Branch.At != out.State.Branch.At)
	m.Viewer.Grow(out.Lab, out.Steps)
	m.Viewer.SetState(out.State)
	m.Viewer.GoTo(m.Viewer.State().At(m.Viewer.Oldest(), m.Viewer.Newest()))
	movesInPast := m.Viewer.At() != shown && (past || m.Viewer.Past()) // a live cluster moves its newest step by itself
	if out.Moved && (!m.mode.Traits().RealTime || movesInPast) {
		m.Viewer.Deselect(frame.EventsPane)
	}
	m.captions.cameFrom = -1
	out.notePace(m, shown)
	isPause := out.Spec != nil && out.Spec.OnlyPauses // a live cluster makes steps until then
	out.stepped = (out.Made() > 0 || out.Moved || m.Viewer.At() != shown) && !isPause
	out.noteStepSize(m)
	m.noteLivePause(ran)
	m.Viewer.Adapt()
	if m.Viewer.At() != shown || out.Forked {
		m.deselectSpaceTime()
	}
	out.uncoverWaitingReady(m)
	return out
}

// CatchUp takes over the steps of commands that have run beside the screen. isWork is set if the user may want to save them.
// It does nothing and reports false on a closed screen, and while a command runs.
func (m *Model) CatchUp(isWork bool) bool {
	if m.running != nil || m.left {
		return false
	}
	applied := m.applyOutcome(*m.Engine.Last())
	if !m.choosesNode() { // the user is about to act on the selected node
		applied.follow(m)
	}
	m.Work.unsaved = m.Work.unsaved || isWork
	return true
}

// Perform does an action as if the user had pressed its key.
func (m *Model) Perform(id keyaction.ID) { m.Keys.Row(id).Perform(m) }

// Perform does the action of a key of the main screen, or says why it cannot.
func (b *Binding) Perform(m *Model) {
	in := Input{Way: ByKey, Key: b.ID, Lines: []command.Line{b.Command}, Again: when(b.recorded == KeyTexts{}, b.Perform)}
	if m.tools.take(m, in) {
		return
	}
	switch why := b.WhyNot(&m.State); {
	case why != "":
		m.Status.ShowError(m.F("%s %s: %s", cmp.Or(m.Keys.buttons[b.ID.Name()], m.Keys.Charset.Keys(b.Label)), m.Keys.KeyText(b.Does), why))
	case b.replay != nil && b.replays(&m.State):
		b.replay(m)
	case b.Do != nil:
		b.Do(m)
	default:
		m.Viewer.SelectNode(b.Node(&m.State))
		m.Run(LineFor(&m.Viewer, b.Line))
	}
}
