package screen

import (
	"errors"
	"slices"
	"strings"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/explain/stack"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
)

// This file shows the result of a command: in the status row, or in a dialog if the text is long.

// answered reports whether the output of a command says more than the header and the caption do.
func (out Outcome) answered(m *Model) bool {
	if out.Spec.Does(command.RunsToReady) && m.Viewer.Step(m.Viewer.Kept().BeforeArrivals(m.Viewer.At())).Kind != view.KindTake || out.isIdle() {
		return !m.Viewer.Situation().EndedIdle(m.captions.arrival(&m.State)) // the caption says it
	}
	_, isPosition := out.Output.(session.Position)
	return !isPosition && m.Say(out.Output) != ""
}

// hasResult reports whether the status row has the result of a command that report has shown.
func (out Outcome) hasResult(m *Model) bool {
	failed := out.Err != nil || m.Status.Current().Error
	return failed || out.answered(m) || out.ReadValue(&m.State) != "" || out.dataDirNote(m) != ""
}

// ReadValue returns the last answer that a get or a read has received during a command, or the result of its comparison.
// A caveat of the command takes its place. It returns "" for none.
func (out Outcome) ReadValue(m *State) string {
	if out.Spec.Does(command.RunsToReady) { // the caption of the Ready is its result
		return ""
	}
	if out.Made() > 0 && out.First >= m.Viewer.Oldest() {
		if caveat := command.Caveat(m.Viewer.Lab(), out.First); caveat != nil {
			return m.Say(caveat)
		}
	}
	for step := out.Steps - 1; step >= max(out.First, m.Viewer.Oldest()); step-- {
		for _, e := range slices.Backward(m.Viewer.Step(step).Events) {
			if e.Kind == view.Got || e.Kind == view.Compared || e.Kind == view.Acknowledged && e.Request().Kind == view.ReadRequest {
				return m.Say(say.Cut(m.Say(e), subject.MaxReadValue))
			}
		}
	}
	return ""
}

// problem says that raft has refused a command, or which nodes have failed in it. It returns "" for neither.
func (out Outcome) problem(m *State) string {
	if out.Made() == 0 {
		return ""
	}
	if refused := m.Viewer.Step(out.First).Refusal(); refused != nil {
		text := m.Say(*refused)
		switch s := m.Viewer.Step(out.First); {
		case proposesPut(s) && blocksPropose(s):
			text = m.F("%s: RawNode returns ErrProposalDropped, but raft.Node's Propose would wait", text)
		case proposesPut(s):
			text = m.F("%s (ErrProposalDropped)", text)
		}
		return m.Status.Join(text, out.remedy(m))
	}
	problem, before := "", m.Viewer.Step(max(out.First-1, 0))
	for _, n := range m.Viewer.Step(out.Steps - 1).Nodes {
		was := before.View.Node(n.ID)
		if isNew := out.First == 0 || was == nil || was.Failure != n.Failure; isNew && n.Failure != nil {
			problem = m.Status.Join(problem, status.OneLine(m.F("%v stopped: %s", n.ID, n.FailureText())))
		}
	}
	return problem
}

// proposesPut reports whether a step gives a put to raft. A user's program, or a node that does not serve, can refuse one itself.
func proposesPut(s *view.Step) bool {
	r := s.Events[0].Request()
	n := s.View.Node(s.Node)
	return r != nil && r.Kind == view.PutRequest && n.Kind == view.OwnNode && !n.WaitsForNil
}

// blocksPropose reports whether a raft.Node would not take the proposal of a step: see propc in raft's node.go. The lab's
// nodes call a RawNode, but the code on the screen calls a raft.Node.
func blocksPropose(s *view.Step) bool {
	denial := s.View.Node(s.Node).DeniesProposal(s.Timing, 0)
	return denial == view.DeniedLeaderless || denial == view.DeniedAsOutsider
}

// noticeTime is the time in which a user notices a new text.
const noticeTime = 3 * time.Second

// HoldResult gives the user time to read the status row while a cluster plays. The next key ends that time.
func (m *Model) HoldResult() {
	if m.Player.On() && strings.TrimSpace(m.Status.Current().Note) != "" {
		m.Status.Hold(noticeTime + columnTime*time.Duration(grid.Width(m.Status.Current().Note)))
	}
}

// warnOfGivenTerms says in the status row if Raft cannot reach the given state of the cluster.
func (m *Model) warnOfGivenTerms() {
	if m.Viewer.Lab() != nil {
		m.Status.Prepend(m.Say(m.Viewer.Lab().Given().Warning()))
	}
}

// warnAfterScript is warnOfGivenTerms for the last line of a script. If that line is "given", its report has the warning
// already.
func (last Outcome) warnAfterScript(m *Model) {
	if !last.Spec.Does(command.GivesState) {
		m.warnOfGivenTerms()
	}
}

// On a screen below this size, a stack and its source need the whole view.
const minStackWidth, minStackHeight = 120, 36

// showStack gives the code pane the output of a command if that is a stack. It reports whether the pane shows it now.
func (out Outcome) showStack(m *Model) bool {
	tree, ok := out.Output.(*stack.Tree)
	if !ok {
		return false
	}
	m.Viewer.ShowStack(tree, m.Width < minStackWidth || m.Height < minStackHeight)
	if m.Viewer.Page() != frame.ReadyPage {
		return false
	}
	m.Viewer.Focus(frame.SourcePane)
	m.Status.Show(frame.Status{Line: out.Text, Note: m.F("%s and %s select a frame", m.Keys.Of(keyaction.Down), m.Keys.Of(keyaction.Up))})
	return true
}

// hasMore reports whether an output has facts that it does not show.
func hasMore(output say.Sayer) bool {
	a, isAnswer := output.(*whycause.Answer)
	return isAnswer && a.Whole() != nil
}

// outputPager returns the pager for the output of a line. After a short answer, it goes on with the further facts.
func (m *Model) outputPager(line string, output say.Sayer) *dialog.Pager {
	text := strings.TrimRight(m.Say(output), "\n")
	p := &dialog.Pager{Title: line, Lines: dialog.TextLines(text), Text: say.Printable(text) + "\n"}
	if a, isAnswer := output.(*whycause.Answer); isAnswer {
		p.Advice = a.Advice()
		if whole := a.Whole(); whole != nil {
			p.Rest, p.IsShort = m.outputPager(line, whole), true
		}
	}
	return p
}

// withAnswerKeys adds the keys for an advice and for the further facts to those of a pager.
func (p *Pager) withAnswerKeys(m *Model, keys []frame.Hint) []frame.Hint {
	if p.IsShort {
		more := m.Keys.HintFor(keyaction.DialogDown, m.Within("key", "more"))
		keys = slices.Insert(slices.DeleteFunc(keys, func(h frame.Hint) bool { return h.Action == more.Action }), 0, more)
	}
	if p.Advice != "" {
		keys = slices.Insert(keys, 0, m.Keys.HintFor(keyaction.Inspect, m.Within("key", "try it")))
	}
	return keys
}

// outsideDataDir reports whether the user has named a data directory, and the shown branch has its files elsewhere.
func (m *Model) outsideDataDir() bool {
	return m.dataDir != "" && m.Viewer.Lab() != nil && m.Viewer.Lab().DataDir() == ""
}

// dataDirNote returns what the data directory means for a branch that a command has started, "" for nothing.
func (out Outcome) dataDirNote(m *Model) string {
	switch {
	case !out.addedBranch || m.dataDir == "":
		return ""
	case m.outsideDataDir():
		return m.F("%s does not keep this branch", m.dataDir)
	case m.Viewer.Lab().Resumed():
		return m.F("the nodes have restarted from %s, so undo, fork and save do not work", m.dataDir)
	}
	return ""
}

// Report shows the outcome of a command. If the command is part of a script, left is the number of commands after it.
// Long output opens a dialog, unless more commands follow.
func (m *Model) Report(out Outcome, left int) {
	if out.Err != nil {
		m.Fail(out, left)
		return
	}
	if out.showStack(m) {
		return
	}
	if out.Spec.Does(command.ChecksSafety) {
		m.Lookups.NoteCheck(m.Viewer.At())
	}
	fork, answer := "", out.Output
	if forked, ok := answer.(session.Forked); ok {
		fork, answer = m.Say(forked.Began), forked.Output
		if !m.mode.Traits().HidesBranches {
			fork = m.Status.Join(fork, m.F("%s shows all branches", m.Keys.Of(keyaction.Branches)))
		}
	}
	fork = m.Status.Join(fork, out.dataDirNote(m))
	output := strings.TrimRight(m.Say(answer), "\n")
	switch {
	case out.Spec.Does(command.GivesState) && out.Lab.Given().Warning() != nil:
		m.Status.Show(frame.Status{Line: out.Text})
		m.warnOfGivenTerms()
	case out.First == 0:
		m.Status.Show(frame.Status{Line: out.Text, Note: m.Status.Join(out.dataDirNote(m), out.newClusterNote(&m.State))})
	case strings.Contains(output, "\n"), hasMore(answer):
		m.Status.Show(frame.Status{Line: out.Text, Note: fork})
		if left == 0 {
			p := &Pager{Pager: *m.outputPager(out.Text, answer)}
			m.Overlay = p
			for _, t := range m.tools {
				t.Reported(m, out, p)
			}
		}
	default:
		m.Status.Show(frame.Status{Line: out.Text, Note: output})
		if problem := out.problem(&m.State); problem != "" {
			output = m.Status.Join(problem, output)
			m.Status.Show(frame.Status{Line: out.Text, Note: output, Error: true})
		} else if value := out.ReadValue(&m.State); value != "" {
			m.Status.SetNote(m.Status.Join(value, output))
		} else if output == "" || !out.answered(m) {
			described := m.Status.Current()
			m.mode.Describe(m, out, &described)
			m.Status.Show(described)
		}
		m.Status.Prepend(fork)
		m.Status.Append(out.wayToBreakpoint(&m.State))
		m.Status.Append(out.wayToExact(&m.State))
		if output != "" && left == 0 && out.hasResult(m) && m.CutsStatus() {
			p := textPager(out.Text, output)
			p.YieldsToKeys = m.Status.Current().Error
			m.Overlay = p
			m.Status.SetNote(fork)
		}
	}
}

// newClusterNote says how to go on after a command has started a cluster, and where the one before it is.
func (out Outcome) newClusterNote(m *State) string {
	if out.Spec.StartsLab() && !out.Spec.Does(command.GivesState) && len(m.Viewer.State().Branches) > 1 {
		return m.F("this is a new cluster; the old one is a branch, which %s lists", m.Keys.Of(keyaction.Branches))
	}
	return m.F("%s goes to the next Ready", m.Keys.Of(keyaction.NextReady))
}

// Fail shows the error of a command, and stops the player. If the error has ended a script, left is the number of
// commands that were skipped. An error that is too long for the status row opens a dialog.
func (m *Model) Fail(out Outcome, left int) {
	m.Pause()
	text := strings.TrimSpace(m.Say(out.Err))
	first, more, _ := strings.Cut(text, "\n")
	s := frame.Status{Line: out.Text, Note: status.OneLine(first), Error: true}
	switch {
	case errors.Is(out.Err, cmdrunner.ErrStopped) && out.Made() == 0:
		s.Note, s.Error = m.T("stopped; nothing has changed"), false
	case errors.Is(out.Err, cmdrunner.ErrStopped):
		s.Note, s.Error = m.F("stopped after %s", m.Status.Steps(out.Made())), false
		if m.mode.Traits().RealTime && out.State.Paused {
			s.Note = m.Status.Join(s.Note, m.Keys.pausedNote())
		}
	case out.IsBreak():
		s.Error, s.Paused = false, true
	case left > 0:
		s.Note = m.Status.Join(s.Note, m.Plural(left, "1 line of the script did not run", "%d lines of the script did not run"))
	case out.endsWithLastNode(&m.State):
		s.Note, s.Error = m.sayLastNodeStopped(), false
	}
	m.Status.Show(s)
	if left > 0 {
		m.Status.SetEcho(out.Text)
	}
	violated, isViolation := errors.AsType[*cluster.Violated](out.Err)
	switch {
	case more == "" && !m.CutsStatus():
	case isViolation && m.mode.AwaitsMove(&m.State): // a dialog would hide whether it has solved the task
		m.Status.SetNote(m.F("%v is violated; the command check says how", violated.Property))
	default:
		m.OpenText(out.Text, text)
	}
}

// CutsStatus reports whether the status has more text than room.
func (m *Model) CutsStatus() bool { return m.Width > 0 && scene.Clipped(m.Frame(), m.Width, m.Height) }

// RefusedAppend is the stop at a follower that refuses entries.
const RefusedAppend = "refused MsgApp"

// RunForward runs to the next breakpoint, and RunBack to the previous one.
const (
	RunForward = "continue"
	RunBack    = "rewind"
)

// wayToBreakpoint names the keys that run to the breakpoint that a command has set, or that set the one that it has lacked.
// It returns "" after other commands.
func (out Outcome) wayToBreakpoint(m *State) string {
	if runsToStop := out.Text == RunForward || out.Text == RunBack; runsToStop && len(m.Viewer.State().Breakpoints) == 0 && !m.Viewer.Playing() {
		return m.F("%s e pauses at the next election", m.Keys.Of(keyaction.Breakpoint))
	}
	if !out.addedBreakpoint || out.addedBranch || m.Viewer.Playing() || m.appearance.touch {
		return ""
	}
	switch p := m.Viewer.State().Breakpoints[len(m.Viewer.State().Breakpoints)-1].Point; {
	case p == nil:
	case p.Node() != 0 && m.Viewer.View().Node(p.Node()) == nil:
		return m.F("there is no %v", p.Node())
	case p.String() == RefusedAppend && m.Keys.Row(keyaction.Members).isInBottomLine(m) && m.Keys.Allows(m, keyaction.Members.Name()):
		return m.F("%s f runs to it; to cause one, first add a member with %s", m.Keys.Of(keyaction.Breakpoint), m.Keys.Of(keyaction.Members))
	}
	return m.F("%s f runs to it", m.Keys.Of(keyaction.Breakpoint))
}

// wayToExact names the key after a "print" of a Ready that waits, of which expressions know nothing.
func (out Outcome) wayToExact(m *State) string {
	if !out.Is("print") {
		return ""
	}
	c, _ := out.Command() // the line has run
	expression, ok := c.Args["EXPR"].(*condition.Expression)
	if !ok { // it is a variable of a program
		return ""
	}
	waiting := slices.DeleteFunc(expression.ReadyArguments(m.Viewer.View()), func(id view.NodeID) bool { return !m.Viewer.View().Node(id).ReadyWaiting })
	if len(waiting) == 0 {
		return ""
	}
	key := m.Keys.Of(keyaction.ExactReady)
	if waiting[0] != m.Viewer.Situation().Node() {
		return m.F("the Ready of %v still waits; select that node, and %s shows it", waiting[0], key)
	}
	return m.F("the Ready of %v still waits; %s shows it", waiting[0], key)
}
