package screen

import (
	"fmt"
	"io"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/screen/rescued"
)

// This file saves the user's work if the program ends without asking them: after ctrl-c, a signal or a panic.

// hasPanicked reports whether a bug has ended the program.
func (s *Screens) hasPanicked() bool {
	return slices.ContainsFunc(s.open, func(m *Model) bool { return m.crash.Err() != nil })
}

// rescue saves the unsaved branches of each screen, and writes a line about each to out. The program must have ended.
func (s *Screens) rescue(out io.Writer) {
	if inPage {
		return
	}
	for _, m := range s.open {
		if m.LosesWork() {
			m.rescueBranches(out)
		}
	}
}

// rescueBranches saves the shown branch, unless it is only that of a lesson. Then it saves each other one that would be lost.
func (m *Model) rescueBranches(out io.Writer) {
	if shown := m.state.Branch; !shown.ByLesson || m.isLost(shown) {
		fmt.Fprintln(out, m.rescue("", shown))
	}
	for _, b := range m.state.Branches {
		if !b.Current && m.isLost(b) {
			fmt.Fprintf(out, "%s: %s\n", b.Name, m.rescue(b.Name, b))
		}
	}
}

// rescue writes the branch b to a new file, and says how the user gets it back. name is its name, or "" for the current
// branch, which a running command can have changed. If no file can be written, the result has the whole session.
func (m *Model) rescue(name string, b session.Branch) string {
	text, err := m.engine.SavedBranch(name)
	if err != nil {
		return m.F("this cannot be saved: %v", err)
	}
	if header := m.mode.Header(m, b); header != nil {
		text = session.WithHeader(text, header.String())
	}
	text = session.WithBreakpoints(text, m.state.Breakpoints)
	switch file, err := rescued.Write(text, m.runsProgram()); {
	case err != nil:
		return m.F("this cannot be saved: %v; copy these lines into a file:", err) + "\n" + text
	case m.runsProgram():
		return m.F("to get your unsaved session back, add --script %s to raftviz debug", command.Quote(file))
	default:
		return m.F("to get your unsaved session back, run raftviz --script %s", command.Quote(file))
	}
}
