package screen

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/tickbox"
	"raftviz/ui/screen/keyaction"
)

// This file shows the output of the commands "rerun" and "seeds".

// extendWhatIf adds the charts or the key for the worst run to the dialog with the output of a command.
func (m *Model) extendWhatIf(out Outcome) {
	p, isOpen := m.overlay.(*pager)
	if !isOpen {
		return
	}
	switch output := out.Output.(type) {
	case *session.Rerun:
		m.Pause()
		m.addCharts(p, tickbox.Compare(output.Runs[:]...))
	case *session.Seeds:
		m.Pause() // further steps would be a part of the opened run
		m.overlay = &seedsPager{p, output.OpenWorst}
	}
}

// addCharts puts charts below the text of a pager. It draws them once for each width.
func (m *Model) addCharts(p *pager, charts *tickbox.Comparison) {
	var lines []frame.Line
	text, drawnWidth := p.Lines, 0
	p.Text, p.Lines = "", func(width int) []frame.Line {
		if width != drawnWidth {
			lines, drawnWidth = slices.Concat(text(width), []frame.Line{nil}, charts.Lines(m.Language, width)), width
		}
		return lines
	}
}

// seedsPager shows the totals of many seeds. enter runs the command that opens the worst one.
type seedsPager struct {
	*pager
	openWorst string
}

func (p *seedsPager) key(m *Model, k tea.KeyMsg) {
	if p.Searching() || m.Keys.actionIn(onMain, k) != keyaction.Inspect {
		p.pager.key(m, k)
		return
	}
	m.overlay = nil
	m.Run(p.openWorst)
}

func (p *seedsPager) show(m *Model, f *frame.Frame) {
	if p.pager.show(m, f); p.Searching() {
		return
	}
	open := m.hintFor(keyaction.Inspect, m.Within("key", "open the worst run"))
	f.Dialog.Keys = slices.Insert(f.Dialog.Keys, 0, open)
}
