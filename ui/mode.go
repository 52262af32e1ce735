package ui

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/story"
)

// mode is what a screen shows: a lab, a lab with a narrator, a lesson, a live cluster, a recording, or the screen of
// somebody else in a class. Each mode embeds labMode, and replaces what differs.
type mode interface {
	traits() traits
	// start runs the first lines. There is at least one.
	start(m *Model, lines []string)
	// update is called after each message. It provides what the view needs besides the steps: see lookups.
	update(m *Model, msg tea.Msg)
	// show adds the mode's part to a frame.
	show(m *Model, f *frame.Frame)
	// describe changes the status row after a command that has ended without an error. Its note is the output.
	describe(m *Model, out outcome, s *frame.Status)
	// wayBack returns the action that returns to the step which the mode is about, nil if the screen shows it.
	wayBack(m *Model) action
	// whyFixed returns why no command can ever change the cluster, "" if one can.
	whyFixed(m *Model) string
	close() error
}

// traits are the facts about a mode that never change.
type traits struct {
	// realTime is set if the cluster makes steps by the wall clock, and readOnly if the user cannot make any.
	realTime, readOnly bool
	// recorded is set for the recording of a real cluster.
	recorded bool
	// narrated is set if the status row says what happens in the cluster.
	narrated bool
	// saves is set if the user loses their commands unless they save them.
	saves bool
	// reopens is set if the user can open the same screen again from the home screen.
	reopens bool
	// back is the item of the home screen that returns to the screen.
	back say.Word
	// past says what a user can do at an older step. newest is the note when the player has reached the last
	// step, "" if it can make new ones.
	past, newest say.Word
}

// labMode is a cluster in virtual time, which makes steps when the user asks for them.
type labMode struct {
	// keepsFiles is set if the nodes' files stay on the disk when the program ends.
	keepsFiles bool
}

func (l labMode) traits() traits {
	return traits{saves: !l.keepsFiles, back: "Back to your cluster", past: "A command at an older step starts a branch. The later steps are kept."}
}

func (labMode) start(m *Model, lines []string) {
	if !m.engine.Copied() {
		m.runScript(lines, true)
		return
	}
	m.begin(lines[0], func(outcome) {
		m.showNote(m.F("this lab has copies of your files; %s runs it, %s takes commands", m.keyOf("play"), m.keyOf("command")))
	})
}

func (labMode) update(m *Model, _ tea.Msg) { m.known.lookUp(m) }

func (labMode) show(*Model, *frame.Frame) {}

func (labMode) describe(m *Model, out outcome, s *frame.Status) {
	switch {
	case out.moved && m.past() && !m.mode.traits().readOnly:
		s.Note = m.F("%s plays the recorded steps; a new command here starts a branch", m.keyOf("play"))
	case s.Note != "":
	case out.Made() == 1 && strings.HasPrefix(out.Line, "snapshot"):
		s.Note = m.Say(story.Taken(m.trace.step(out.First)))
	case out.Made() == 0 && strings.HasPrefix(out.Line, "until"):
		s.Note = m.T("the condition holds already")
	case out.Made() == 0:
		s.Note = m.T("nothing to do")
	case out.Made() > 1:
		s.Note = m.steps(out.Made())
	}
}

func (labMode) wayBack(m *Model) action { return when(m.past(), lookAtNewest) }

func (labMode) whyFixed(*Model) string { return "" }

func (labMode) close() error { return nil }

// when returns the action if the condition holds, else nil.
func when(holds bool, do action) action {
	if holds {
		return do
	}
	return nil
}

func whyFixed(m *Model) string { return m.mode.whyFixed(m) }

// away reports whether the screen shows another state of the cluster than its mode is about.
func (m *Model) away() bool { return m.mode.wayBack(m) != nil }
