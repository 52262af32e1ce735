package screen

import (
	"errors"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// wayPager shows the script that the command "can" has found. The key that plays a cluster plays the script.
type wayPager struct {
	*pager
	way *session.Way
}

// offerWay lets the dialog with the output of a command play its script, if it has one.
func (m *Model) offerWay(out Outcome) {
	way, isWay := out.Output.(*session.Way)
	if p, isOpen := m.overlay.(*pager); isWay && isOpen {
		m.Pause() // the script begins at the shown step
		m.overlay = &wayPager{p, way}
	}
}

func (p *wayPager) key(m *Model, k tea.KeyMsg) {
	if p.Searching() || m.Keys.actionIn(onMain, k) != keyaction.Play {
		p.pager.key(m, k)
		return
	}
	m.overlay = nil
	if !m.Status.Refuse(WhyBusy(m)) {
		p.play(m, slices.Concat([]string{fmt.Sprintf("goto %d", p.way.From), "fork"}, p.way.Script))
	}
}

func (p *wayPager) show(m *Model, f *frame.Frame) {
	if p.pager.show(m, f); p.Searching() {
		return
	}
	play := m.hintFor(keyaction.Play, m.Within("key", "play it on a branch"))
	f.Dialog.Keys = slices.Insert(f.Dialog.Keys, 0, play)
}

// play runs the lines, and then shows their steps one by one.
func (p *wayPager) play(m *Model, lines []string) {
	m.RunThrough(lines, func() {
		m.playRun(&exploredRun{
			lab: m.Viewer.Lab(), begin: p.way.From, end: m.Viewer.At(),
			opening: m.T("The script plays on a new branch."), result: m.F("Now %s holds", p.way.Condition),
		})
	})
}

// RunThrough runs lines, and calls then unless one of them fails.
func (m *Model) RunThrough(lines []string, then func()) {
	if len(lines) == 0 {
		then()
		return
	}
	m.Begin(lines[0], func(out Outcome) {
		if out.Err != nil && !errors.As(out.Err, new(*cluster.Violated)) { // the script expects its violations
			m.Fail(out, len(lines)-1)
			return
		}
		m.RunThrough(lines[1:], then)
	})
}
