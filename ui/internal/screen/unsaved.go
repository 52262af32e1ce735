package screen

import (
	"slices"

	"raftviz/cluster/session"
)

// This file knows which branches have steps that are in no file.

// savedSteps has the newest step up to which a file has each branch, by the branch's name.
type savedSteps map[string]int

// lacks reports whether a branch has steps of its own that no file has.
func (s savedSteps) lacks(b session.Branch) bool { return b.Newest > max(s[b.Name], b.Fork) }

// markAllSaved notes that the user needs no file for the steps so far, because a script has made them.
func (m *Model) markAllSaved() {
	m.unsaved, m.inFiles = false, savedSteps{}
	for _, b := range m.state.Branches {
		m.inFiles[b.Name] = b.Newest
	}
}

// MarkSaved notes that a file has the current branch, and so the beginning of each branch that it comes from.
func (m *Model) MarkSaved() {
	if m.inFiles == nil {
		m.inFiles = savedSteps{}
	}
	name, upTo := m.state.Branch.Name, m.state.Branch.Newest
	for _, b := range slices.Backward(m.state.Branches) { // a parent is older than its child
		if b.Name == name {
			m.inFiles[name] = max(m.inFiles[name], upTo)
			name, upTo = b.Parent, min(upTo, b.Fork)
		}
	}
	m.unsaved = slices.ContainsFunc(m.state.Branches, m.inFiles.lacks)
}

// HasUnsavedMoves reports whether the open task has moves that the user still needs, and has neither saved nor handed in.
func (m *Model) HasUnsavedMoves() bool {
	if !m.mode.AwaitsMove(m) || m.state.Task.Moves == 0 {
		return false
	}
	return m.inFiles.lacks(m.state.Branch) && (!m.state.Task.Reached || m.MayBeHomework())
}

// MayBeHomework reports whether the screen has a teacher's lesson, whose solutions the user must save themselves.
func (m *Model) MayBeHomework() bool {
	user, w := m.role.Rights(), m.mode.Lesson()
	return user.Files && !user.InClass && w != nil && !w.Lesson.Presented().Own
}

// otherUnsavedBranches names the branches with unsaved steps if the current one has none. Otherwise it returns nil.
func (m *Model) otherUnsavedBranches() (names []string) {
	isCurrentSaved := m.inFiles[m.state.Branch.Name] >= m.state.Branch.Newest
	for _, b := range m.state.Branches {
		if isCurrentSaved && m.hasWork() && m.inFiles.lacks(b) {
			names = append(names, b.Name)
		}
	}
	return names
}

// beforeSave gives the engine the header of the file. It returns then, with a warning if a student could take the file
// for their solution.
func (m *Model) beforeSave(then func(Outcome)) func(Outcome) {
	header := m.mode.Header(m)
	m.engine.SetHeader(header)
	var warning string
	switch {
	case header == nil:
	case header.Task.Number == 0 && header.SawSolution:
		warning = m.T("saved, but with the lesson's solution; to keep your own, save in the task as soon as you have solved it")
	case header.Task.Number > 0 && m.mode.Lesson().IsAttempt(m.state.Branch) && !m.state.Task.Reached:
		warning = m.F("saved, but these moves do not solve task %d", header.Task.Number)
	}
	return func(out Outcome) {
		then(out)
		if warning != "" && out.Err == nil {
			m.ShowError(warning)
		}
	}
}
