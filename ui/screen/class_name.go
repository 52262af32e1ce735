package screen

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// namePrompt asks a student for their name. It covers no question, and lets a vote pass until the name begins.
type namePrompt struct{ promptLine }

// AskName asks for the user's name, and calls set with it unless they skip that. If set fails, the prompt stays open. AskName
// does nothing and reports false while the screen starts, is busy, or has another box.
func (m *Model) AskName(set func(name string) error) bool {
	if m.Viewer.Len() == 0 || m.Busy() || m.Overlay != nil && m.Overlay != Overlay(m.Home) {
		return false
	}
	p := &namePrompt{promptLine{place: inPrompt, changed: func(string) string { return "" }}}
	p.Line = prompt.New(m.T("your name, for the teacher:")+" ", "", func(_, _ string) []frame.Choice { return nil }, &prompt.History{})
	p.done = func(text string, ok bool) {
		if name := strings.Join(strings.Fields(text), " "); ok && name != "" {
			if err := set(name); err != nil {
				m.Overlay = p
				m.Status.ShowError(m.Say(err))
			}
		}
	}
	m.Overlay = p
	return true
}

func (p *namePrompt) isBlank() bool { return strings.TrimSpace(p.Input.Value()) == "" }

func (p *namePrompt) Press(m *Model, k tea.KeyMsg) {
	if p.isBlank() && m.isAnswerKey(k, walkthrough.MaxOptions) {
		m.mainKey(k)
		return
	}
	if strings.HasPrefix(k.String(), ":") && p.isBlank() { // the user wants a command instead
		m.OpenPrompt(k.String()[1:])
		return
	}
	p.promptLine.Press(m, k)
}

func (p *namePrompt) Show(m *Model, f *frame.Frame) {
	p.promptLine.Show(m, f)
	f.Prompt.KeepsKeys = true
	f.Keys = []frame.Hint{m.Keys.HintFor(keyaction.PromptRun, m.Within("key", "done")), m.Keys.HintFor(keyaction.PromptClose, m.Within("key", "skip"))}
	if m.AwaitsVote() && p.isBlank() {
		last := keyaction.Answer(len(m.mode.Lesson().Question().Options))
		f.Keys = append(f.Keys, frame.Hint{Key: m.Keys.Of(keyaction.Answer(1)) + " … " + m.Keys.Of(last), Does: m.Within("key", "answer")})
	}
}
