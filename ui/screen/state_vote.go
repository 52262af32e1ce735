package screen

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// This file has the screen of a student while their class votes, or at a question of their homework. It takes a vote through any box, and it refuses each key and
// line that is not known to give no hint. So a new key or command is refused too.

// IsIn reports whether the vote is on a question of this lesson, in any language.
func (v Vote) IsIn(l *walkthrough.Lesson) bool { return v.Lesson != nil && v.Lesson.Key() == l.Key() }

// IsHomework reports whether a lesson is one of Homework, in any language.
func (r Rights) IsHomework(l *walkthrough.Lesson) bool {
	return slices.ContainsFunc(r.Homework, func(homework *walkthrough.Lesson) bool { return homework.Key() == l.Key() })
}

// AwaitsVote reports whether the screen shows the question on which the user's class votes now, or an open one of their homework.
func (m *State) AwaitsVote() bool {
	w := m.mode.Lesson()
	if w == nil || w.OpenQuestion() == nil {
		return false
	}
	user := m.role.Rights()
	if user.IsHomework(w.Lesson) {
		return !w.Passed(w.Step)
	}
	return user.OpenVote.IsIn(w.Lesson) && user.OpenVote.Step == w.Step
}

// IsLockedByVote reports whether the screen may give no hint. That holds at each step of the lesson on which the class votes,
// because commands at an earlier step lead to the answer too.
func (m *State) IsLockedByVote() bool {
	w := m.mode.Lesson()
	return w != nil && m.role.Rights().OpenVote.IsIn(w.Lesson) || m.AwaitsVote()
}

// WhyVoting returns why the screen gives no details now, "" if it does.
func WhyVoting(m *State) string {
	switch {
	case !m.IsLockedByVote():
		return ""
	case m.role.Rights().OpenVote.Lesson == nil:
		return m.T("answer the question first; try it after its result")
	}
	return m.T("the class is voting; try it after the answer")
}

// hintlessActions only choose what the views draw, or leave the screen. The views hide their own conclusions.
var hintlessActions = func() []keyaction.ID {
	actions := []keyaction.ID{
		keyaction.NextView, keyaction.PreviousView, keyaction.Zoom, keyaction.NextPane, keyaction.PreviousPane,
		keyaction.NextNode, keyaction.PreviousNode, keyaction.Down, keyaction.Up, keyaction.PageDown, keyaction.PageUp,
		keyaction.Back, keyaction.Forward, keyaction.Back10, keyaction.Forward10, keyaction.FirstStep,
		keyaction.Command, keyaction.HomeScreen, keyaction.Help, keyaction.Leave, keyaction.Quit, keyaction.Redraw,
	}
	for p := range frame.Pages {
		actions = append(actions, keyaction.View(p))
	}
	return actions
}()

// whyHinting returns why a key does nothing during a vote, "" if it works.
func (b *Binding) whyHinting(m *State) string {
	if b.Place == OnLesson || !m.IsLockedByVote() {
		return ""
	}
	return Unless(slices.Contains(hintlessActions, b.ID), WhyVoting(m))
}

// isVote reports whether a key is a vote that the open box must not take.
func (m *State) isVote(k tea.KeyMsg) bool {
	return m.AwaitsVote() && m.mode.Traits().ReadOnly && !m.isTyping() && m.Keys.IsAnswerKey(k, len(m.mode.Lesson().Question().Options))
}

// IsAnswerKey reports whether a key chooses one of so many options.
func (km *Keymap) IsAnswerKey(k tea.KeyMsg, options int) bool {
	action := km.ActionIn(OnLesson, k)
	for option := range options {
		if action == keyaction.Answer(option+1) {
			return true
		}
	}
	return false
}

// isTyping reports whether the open box has text of the user, which their next key continues.
func (m *State) isTyping() bool {
	switch box := m.Overlay.(type) {
	case *PromptLine:
		return box.Input.Value() != ""
	case *Pager:
		return box.Searching()
	case TextBox:
		return true
	}
	return false
}

// CloseBoxes closes the dialog, the menu and the home screen, unless the user is typing in one.
func (m *Model) CloseBoxes() {
	if !m.isTyping() {
		m.Overlay, m.Home = nil, nil
	}
}
