package ui

import (
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/internal/screen"
	"raftviz/ui/lang"
)

// Model is the state of a screen. No function returns one: Run makes its own.
type Model struct {
	// Language translates the texts of the screen: m.T and m.F.
	lang.Language
	screen screen.Model
}

// Init is the first update, without a message.
func (m *Model) Init() tea.Cmd { return m.screen.Init() }

// Update handles a message.
func (m *Model) Update(msg tea.Msg) (model tea.Model, cmd tea.Cmd) {
	_, cmd = m.screen.Update(msg)
	return m, cmd
}

// View returns the screen for the terminal, "" before the first step.
func (m *Model) View() string { return m.screen.View() }
