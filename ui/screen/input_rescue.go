package screen

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/rescued"
)

// This file saves the user's work if the program ends without asking them: after ctrl-c, a signal or a panic. Later runs
// offer these sessions.

// rescueBranches saves the shown branch, unless it is only that of a lesson. Then it saves each other one that would be lost.
func (wk *Work) rescueBranches(m *Model, out io.Writer) {
	if shown := m.Viewer.State().Branch; !shown.ByLesson || wk.isLost(m, shown) {
		fmt.Fprintln(out, rescueBranch(m, "", shown))
	}
	for _, b := range m.Viewer.State().Branches {
		if !b.Current && wk.isLost(m, b) {
			fmt.Fprintf(out, "%s: %s\n", b.Name, rescueBranch(m, b.Name, b))
		}
	}
}

// rescueBranch writes the branch b to a new file, and says how the user gets it back. name is its name, or "" for the current
// branch, which a running command can have changed. If no file can be written, the result has the whole session.
func rescueBranch(m *Model, name string, b session.Branch) string {
	text, err := m.Engine.SavedBranch(name)
	if err != nil {
		return m.F("this cannot be saved: %v", err)
	}
	if header := m.mode.Header(m, b); header != nil {
		text = session.WithHeader(text, header.String())
	}
	text = session.WithBreakpoints(text, m.Viewer.State().Breakpoints)
	switch file, err := rescued.Write(text, m.Viewer.RunsProgram()); {
	case err != nil:
		return m.F("this cannot be saved: %v; copy these lines into a file:", err) + "\n" + text
	case m.Viewer.RunsProgram():
		return m.F("to get your unsaved session back, add --script %s to raftviz debug", command.Quote(file))
	default:
		return m.F("to get your unsaved session back, run raftviz --script %s", command.Quote(file))
	}
}

const (
	// RescuedMenu opens their list, and so does RescuedKey on a home screen that offers them.
	RescuedMenu = "unsaved"
	RescuedKey  = "u"
)

// seesRescued reports whether the rescued sessions of this machine are the user's own, and no class can see the screen.
func seesRescued(m *State) bool {
	user := m.role.Rights()
	return !InPage && user.Files && !user.InClass
}

// offerRescued lets the first screen mention the sessions that the user may not know of. scriptPath is Options.Script.
func offerRescued(m *Model, scriptPath string) {
	if !seesRescued(&m.State) || m.mode.Lesson() != nil { // the offer would distract from a lesson
		return
	}
	if opened := rescued.File(filepath.Base(scriptPath)); slices.Contains(rescued.List(), opened) {
		rescued.EndOffers(opened)
	}
	switch count := rescued.Offer(); {
	case count == 0:
	case m.Home != nil:
		m.Home.Rescued = count
	default:
		m.Status.Offer(subject.Sentences(SayRescued(&m.State, count), m.F("Type :%s for the list.", RescuedMenu)))
	}
}

// SayRescued returns the sentence about a number of rescued sessions.
func SayRescued(m *State, count int) string {
	return m.Plural(count, "An earlier session was not saved.", "%d earlier sessions were not saved.")
}

func rescuedWords(m *State) []PromptWord {
	if !seesRescued(m) {
		return nil
	}
	return []PromptWord{{Name: RescuedMenu, guessed: "rescue rescued autosave", About: "continue a session that ended without saving", Run: func(m *Model, _ []string) { m.tools.openMenu(m, RescuedMenu) }}}
}
