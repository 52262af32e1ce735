package exit

import (
	"testing"

	tea "github.com/charmbracelet/bubbletea"
)

// quitter ends at once.
type quitter struct{}

func (quitter) Init() tea.Cmd                         { return tea.Quit }
func (q quitter) Update(tea.Msg) (tea.Model, tea.Cmd) { return q, nil }
func (quitter) View() string                          { return "" }

func TestAProgramThatEndsWithoutASignalHasNoError(t *testing.T) {
	if err := RunProgram(tea.NewProgram(quitter{}, tea.WithInput(nil), tea.WithoutRenderer(), tea.WithoutSignalHandler())); err != nil {
		t.Error(err)
	}
}
