package class

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// namePrompt asks a student for their name. It covers no question, and lets a vote pass until the name begins.
type namePrompt struct {
	*screen.PromptLine
	// problem says why the last name was refused, "" if none was.
	problem string
}

// askName asks for the user's name, and calls set with it unless they skip that. If set fails, the prompt stays open. askName
// does nothing and reports false while the screen starts, is busy, or has another box.
func askName(m *screen.Model, set func(name string) error) bool {
	if m.Viewer.Len() == 0 || m.Busy() || m.Overlay != nil && m.Overlay != screen.Overlay(m.Home) {
		return false
	}
	p := &namePrompt{}
	p.PromptLine = screen.NewPrompt(m.T("your name, for the teacher:")+" ", func(text string, ok bool) {
		if name := strings.Join(strings.Fields(text), " "); ok && name != "" {
			if err := set(name); err != nil {
				m.Overlay, p.problem = p, m.Say(err)
			}
		}
	})
	m.Overlay = p
	return true
}

func (p *namePrompt) isBlank() bool { return strings.TrimSpace(p.Input.Value()) == "" }

func (p *namePrompt) Press(m *screen.Model, k tea.KeyMsg) {
	if p.isBlank() && m.Keys.IsAnswerKey(k, walkthrough.MaxOptions) {
		m.MainKey(k)
		return
	}
	if strings.HasPrefix(k.String(), ":") && p.isBlank() { // the user wants a command instead
		m.OpenPrompt(k.String()[1:])
		return
	}
	p.PromptLine.Press(m, k)
}

func (p *namePrompt) Show(m *screen.Model, f *frame.Frame) {
	p.PromptLine.Show(m, f)
	f.Prompt.KeepsKeys, f.Prompt.Problem = true, p.problem
	f.Keys = []frame.Hint{m.Keys.HintFor(keyaction.PromptRun, m.Within("key", "done")), m.Keys.HintFor(keyaction.PromptClose, m.Within("key", "skip"))}
	if m.AwaitsVote() && p.isBlank() {
		last := keyaction.Answer(len(m.Mode().Lesson().Question().Options))
		f.Keys = append(f.Keys, frame.Hint{Key: m.Keys.Of(keyaction.Answer(1)) + " … " + m.Keys.Of(last), Does: m.Within("key", "answer")})
	}
}

func (*namePrompt) TakesLinks() bool { return false }
