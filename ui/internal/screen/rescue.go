package screen

import (
	"fmt"
	"io"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/internal/screen/rescued"
)

// This file saves the user's work if the program ends without asking them: after ctrl-c or a signal.

// rescue saves the unsaved branches of each screen, and writes a line about each to out. The program must have ended.
func (s *Screens) rescue(out io.Writer) {
	if inPage {
		return
	}
	for _, m := range s.open {
		if m.hasWork() || m.HasUnsavedMoves() {
			m.rescueBranches(out)
		}
	}
}

// rescueBranches saves the shown branch, and then each other one that no file has.
func (m *Model) rescueBranches(out io.Writer) {
	fmt.Fprintln(out, m.sayRescue(m.rescue("")))
	for _, b := range m.state.Branches {
		if m.hasWork() && !b.Current && m.inFiles.lacks(b) {
			fmt.Fprintf(out, "%s: %s\n", b.Name, m.sayRescue(m.rescue(b.Name)))
		}
	}
}

func (m *Model) sayRescue(file string, err error) string {
	switch {
	case err != nil:
		return m.F("this cannot be saved: %v", err)
	case m.runsProgram():
		return m.F("to get your unsaved session back, add --script %s to raftviz debug", command.Quote(file))
	}
	return m.F("to get your unsaved session back, run raftviz --script %s", command.Quote(file))
}

// rescue writes a branch to a new file, and returns its path. "" names the current branch.
func (m *Model) rescue(branch string) (path string, err error) {
	text, err := m.engine.SavedBranch(branch)
	if err != nil {
		return "", err
	}
	if header := m.mode.Header(m); header != nil {
		text = session.WithHeader(text, header.String())
	}
	for _, b := range m.state.Breakpoints {
		text += b.Comment()
	}
	return rescued.Write(text, m.runsProgram())
}
