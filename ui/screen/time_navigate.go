package screen

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/viewer"
)

// This file has the actions that go to another step, without changing the cluster.

// look returns the action that runs a line to go to another step. It pauses a lab that plays.
func look(line string) Action {
	return func(m *Model) {
		m.Pause()
		m.Viewer.NoteSeen()
		m.Run(line)
	}
}

// Forward shows the next step. At the newest one, it makes a step.
func Forward(m *Model) {
	if m.Viewer.Past() {
		m.noteDeparture(byStep)
		look("forward")(m)
	} else {
		step(m)
	}
}

// stepBack shows the previous step.
func stepBack(m *Model) {
	if !m.retrace(byStep) {
		look("back")(m)
	}
}

func (m *Model) lookAt(step int) { look(fmt.Sprintf("goto %d", step))(m) }

// ToNewest is the command that goes to the newest step. The screen then also shows the steps that follow.
const ToNewest = "goto newest"

func lookAtNewest(m *Model) {
	m.Viewer.Deselect(frame.SpaceTimePane) // else a live cluster's screen stays there: see staysAtStep
	look(ToNewest)(m)
}

// Undo takes back the last command, and then calls a function, unless it fails.
// If the lab plays, it pauses first, because it would make the same steps again.
func Undo(m *Model, then func()) {
	m.Pause()
	m.Begin("undo", func(out Outcome) {
		m.Report(out, 0)
		if out.Err != nil {
			return
		}
		m.Status.Show(frame.Status{Line: out.Text, Note: m.Status.Join(strings.TrimSpace(m.Say(out.Output)), m.F("%s runs it again", m.Keys.Of(keyaction.Redo)))})
		then()
	})
}

// redo runs the command again that undo has taken back.
func redo(m *Model) {
	before := m.Viewer.At()
	m.Begin("redo", func(out Outcome) {
		m.Report(out, 0)
		if m.mode.Traits().Narrated && !m.hasResult(out) {
			m.Tell(before)
		}
	})
}

func lookAtOldest(m *Model) { m.lookAt(m.Viewer.Oldest()) }

// lookAtConflict goes to the step in which the violation was found, or from there to the earlier
// step that it contradicts. It says which property is violated, and names both steps.
func lookAtConflict(m *Model) {
	v := violation(&m.Viewer)
	step := v.Steps[1]
	if m.Viewer.At() == step {
		step = v.Steps[0]
	}
	m.Pause()
	m.Begin(fmt.Sprintf("goto %d", step), func(out Outcome) {
		m.Report(out, 0)
		if out.Err != nil {
			return
		}
		m.Status.SetNote(m.Say(v))
		if m.CutsStatus() {
			m.OpenText(out.Text, m.Status.Current().Note)
		}
	})
}

// stepKind is a kind of step that a key goes back over.
type stepKind struct {
	is func(v *viewer.Viewer, i int) bool
	// none says that there is no such step, and line is the command that makes one. noneNear says that there is none in the last
	// frame.LookBack steps.
	none, noneNear say.Word
}

var (
	stages     = stepKind{ofKind(view.KindStage), "no stage ran before this step", "no stage ran in the last %s steps"}
	readies    = stepKind{ofKind(view.KindTake), "no Ready was taken before this step", "no Ready was taken in the last %s steps"}
	deliveries = stepKind{ofKind(view.KindDeliver), "no message was delivered before this step", "no message was delivered in the last %s steps"}
	rounds     = stepKind{beginsRound, "no node ticked before this step", "no node ticked in the last %s steps"}
)

func ofKind(k view.Kind) func(*viewer.Viewer, int) bool {
	return func(v *viewer.Viewer, i int) bool { return v.Step(i).Kind == k }
}

// beginsRound reports whether a step is the first tick of a round. The nodes tick one after
// another, in the order of their numbers.
func beginsRound(v *viewer.Viewer, i int) bool {
	s, before := v.Step(i), v.Step(max(i-1, 0))
	return s.Kind == view.KindTick && (before.Kind != view.KindTick || before.Node >= s.Node)
}

// last returns the last step of this kind up to number `at`. It searches frame.LookBack steps, and
// returns 0 if none is of this kind. Step 0 itself never is.
func (k stepKind) last(v *viewer.Viewer, at int) int {
	for i := at; i > max(at-frame.LookBack, v.Oldest()); i-- {
		if k.is(v, i) {
			return i
		}
	}
	return 0
}

// backOver returns the action that goes to the step before the last one of this kind.
func backOver(k stepKind) Action {
	return func(m *Model) { m.lookAt(k.last(&m.Viewer, m.Viewer.At()) - 1) }
}

// whyNone returns a function that says why backOver(k) can do nothing.
func whyNone(k stepKind) Reason {
	return func(m *Model) string {
		switch {
		case k.last(&m.Viewer, m.Viewer.At()) > 0:
			return ""
		case m.Viewer.At()-m.Viewer.Oldest() < frame.LookBack:
			return m.Say(k.none)
		}
		return m.F(string(k.noneNear), status.Thousands(frame.LookBack))
	}
}

// toNext returns the action that goes to the next recorded step of the selected node for which is reports true. none
// says that there is no such step, and line is the command that makes one.
func toNext(is func(*view.Step) bool, none say.Word, line string) Action {
	return func(m *Model) {
		for i := m.Viewer.At() + 1; i <= m.Viewer.Newest(); i++ {
			if s := m.Viewer.Step(i); s.Node == m.Viewer.Selected() && is(s) {
				m.lookAt(i)
				return
			}
		}
		problem := m.F(string(none), m.Viewer.Selected())
		if WhyNoChange(m) == "" {
			problem = m.Status.Join(problem, m.F("the command :%s starts a branch here", LineFor(&m.Viewer, line)))
		}
		m.Status.ShowError(problem)
	}
}

func runsStage(s *view.Step) bool { return s.Kind == view.KindStage }

// endsReady reports whether a step has told raft that work is done: with Advance, or with the responses of a storage thread.
func endsReady(s *view.Step) bool {
	if len(s.Events) > 0 && s.Events[0].Kind == view.RanStatement { // a program can do more before and after Advance
		return s.View.Node(s.Node).Ready == nil
	}
	return runsStage(s) && s.Stage == view.Advance || s.Kind == view.KindResponses
}

func isTick(s *view.Step) bool { return s.Kind == view.KindTick }

func lookAtSelected(m *Model) {
	step, _ := selectedStep(&m.Viewer)
	m.lookAt(step)
}

func whyNoSelectedStep(m *Model) string {
	switch step, ok := selectedStep(&m.Viewer); {
	case !ok:
		return m.F("the selected item has no step; %s and %s select another one", m.Keys.Of(keyaction.Down), m.Keys.Of(keyaction.Up))
	case step == m.Viewer.At():
		return m.F("this is step %d already", step)
	}
	return ""
}

// sentIn returns the step that sent a message that is in flight at step `at`. If none of the last
// frame.LookBack steps did, it returns at.
func sentIn(v *viewer.Viewer, message, at int) int {
	for i := min(at, v.Newest()); i >= v.Oldest() && i > at-frame.LookBack; i-- {
		if sends(v.Step(i), message) {
			return i
		}
	}
	return at
}

// sends reports whether a step has sent a message, or has created it as a duplicate of another one.
func sends(s *view.Step, message int) bool {
	return slices.ContainsFunc(s.Events, func(e view.Event) bool {
		return e.Kind == view.Duplicated && int(e.Count) == message ||
			slices.ContainsFunc(e.SentMessages(), func(msg *view.Message) bool { return msg.ID == message })
	})
}

// deselectSpaceTime deselects the item of the space-time view if it is not visible any more. The
// view shows only the steps around the current one.
func (m *Model) deselectSpaceTime() {
	const p = frame.SpaceTimePane
	m.Viewer.Scroll(p, 0)
	if m.Viewer.Item(p) != (frame.Item{}) && (m.Viewer.Page() != frame.SpaceTimePage || m.Width == 0 || m.Drawn().Tops[p] != 0) {
		m.Viewer.Deselect(p)
	}
}
