package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
)

// This file knows which branches have steps that are in no file, and asks before the user loses them.

// Work knows which steps of a screen are in no file.
type Work struct {
	// unsaved is set if the cluster has made steps since the start script ended, and the user has not saved all of them.
	unsaved bool
	inFiles savedSteps
	// hasMovedAfterGoal is set if the user has solved their last task, and has given further commands there.
	hasMovedAfterGoal bool
}

// savedSteps has the newest step up to which a file has each branch, by the branch's name.
type savedSteps map[string]int

// lacks reports whether a branch has steps of its own that no file has.
func (s savedSteps) lacks(b session.Branch) bool { return b.Newest > max(s[b.Name], b.Fork) }

// WouldBeLost reports whether the user loses something when the screen closes. Each way out of a screen asks it.
func (wk *Work) WouldBeLost(m *Model) bool { return wk.Exists(m) || wk.HasUnsavedMoves(&m.State) }

// anyWouldBeLost is WouldBeLost for the end of the program, which also closes the screens below this one.
func (wk *Work) anyWouldBeLost(m *Model) bool {
	return wk.WouldBeLost(m) || m.Below != nil && m.Below.Work.anyWouldBeLost(m.Below)
}

// Exists reports whether the user has given commands outside a task, and no file has them.
func (wk *Work) Exists(m *Model) bool {
	if m.HasLesson() {
		return wk.unsaved && slices.ContainsFunc(m.Viewer.State().Branches, wk.lacksOwn)
	}
	isTemporary := m.mode.Traits().saves || m.outsideDataDir()
	return isTemporary && (wk.unsaved || m.running != nil) // the running command makes steps
}

// hasWorked reports whether a line that has just made steps is work. Watching a lesson's cluster is none.
func hasWorked(m *State, line command.Line) bool {
	if m.HasLesson() {
		return !m.Viewer.State().Branch.ByLesson && !isOfPlayer(line)
	}
	return m.mode.isWork(m.Viewer.State())
}

// lacksOwn reports whether a branch is the user's own, and has steps that no file has.
func (wk *Work) lacksOwn(b session.Branch) bool { return !b.ByLesson && wk.inFiles.lacks(b) }

// isLost reports whether a branch is a reason for WouldBeLost.
func (wk *Work) isLost(m *Model, b session.Branch) bool {
	return wk.Exists(m) && wk.lacksOwn(b) || wk.lacksMoves(&m.State, b)
}

// MarkAllSaved notes that the user needs no file for the steps so far, because a script has made them.
func (wk *Work) MarkAllSaved(m *Model) {
	wk.unsaved, wk.inFiles = false, savedSteps{}
	for _, b := range m.Viewer.State().Branches {
		wk.inFiles[b.Name] = b.Newest
	}
}

// MarkSaved notes that a file has the current branch, and so the beginning of each branch that it comes from.
func (wk *Work) MarkSaved(m *Model) {
	if wk.inFiles == nil {
		wk.inFiles = savedSteps{}
	}
	name, upTo := m.Viewer.State().Branch.Name, m.Viewer.State().Branch.Newest
	for _, b := range slices.Backward(m.Viewer.State().Branches) { // a parent is older than its child
		if b.Name == name {
			wk.inFiles[name] = max(wk.inFiles[name], upTo)
			name, upTo = b.Parent, min(upTo, b.Fork)
		}
	}
	wk.unsaved = slices.ContainsFunc(m.Viewer.State().Branches, wk.lacksOwn)
}

// HasUnsavedMoves reports whether the last task has moves that the user still needs, and has neither saved nor handed in.
func (wk *Work) HasUnsavedMoves(m *State) bool {
	return slices.ContainsFunc(m.Viewer.State().Branches, func(b session.Branch) bool { return wk.lacksMoves(m, b) })
}

// lacksMoves is HasUnsavedMoves for one branch.
func (wk *Work) lacksMoves(m *State, b session.Branch) bool {
	w := m.mode.Lesson()
	if w == nil || m.mode.Traits().ReadOnly || b.Name != w.Attempt.Branch {
		return false
	}
	standing := w.Attempt.Standing
	if b.Current { // the lesson learns of a move only at the end of the update
		standing = m.Viewer.State().Task
	}
	isNeeded := !standing.Reached || wk.hasMovedAfterGoal || m.MayBeHomework()
	return standing.Moves > 0 && wk.inFiles.lacks(b) && isNeeded
}

// noteMoveAfterGoal notes whether a line that has just made steps goes on from a solved task. The progress keeps only that it is solved.
func (wk *Work) noteMoveAfterGoal(m *Model, line command.Line) {
	if w := m.mode.Lesson(); w != nil && w.IsAttempt(m.Viewer.State().Branch) {
		wk.hasMovedAfterGoal = w.Attempt.Reached && (wk.hasMovedAfterGoal || !isOfPlayer(line))
	}
}

// MayBeHomework reports whether the screen has a teacher's lesson, whose solutions the user must save themselves.
func (m *State) MayBeHomework() bool {
	user, w := m.role.Rights(), m.mode.Lesson()
	return user.Files && !user.InClass && w != nil && !w.Lesson.Presented().Own
}

// otherUnsavedBranches names the branches with unsaved steps if the current one has none. Otherwise it returns nil.
func (wk *Work) otherUnsavedBranches(m *Model) (names []string) {
	current := m.Viewer.State().Branch
	isCurrentSaved := wk.inFiles[current.Name] >= current.Newest || m.HasLesson() && !wk.isLost(m, current)
	for _, b := range m.Viewer.State().Branches {
		if isCurrentSaved && wk.isLost(m, b) {
			names = append(names, b.Name)
		}
	}
	return names
}

// beforeSave gives the engine the header of the file. It returns then, with a warning if a student could take the file
// for their solution.
func (m *Model) beforeSave(then func(Outcome)) func(Outcome) {
	header := m.mode.Header(m, m.Viewer.State().Branch)
	m.Engine.SetHeader(header)
	var warning string
	switch {
	case header == nil:
	case header.Task.Number == 0 && header.SawSolution:
		warning = m.T("saved, but with the lesson's solution; to keep your own, save in the task as soon as you have solved it")
	case header.Task.Number > 0 && m.mode.Lesson().IsAttempt(m.Viewer.State().Branch) && !m.Viewer.State().Task.Reached:
		warning = m.F("saved, but these moves do not solve task %d", header.Task.Number)
	}
	return func(out Outcome) {
		then(out)
		if warning != "" && out.Err == nil {
			m.Status.ShowError(warning)
		}
	}
}

// Quit leaves the screen, or ends the program: see quits.
func Quit(m *Model) {
	if m.quits() {
		m.role.Quit(m)
	} else {
		leaveOrAsk(m)
	}
}

// leaveOrAsk leaves the screen or ends the program. If the user would lose their work, it asks first.
func leaveOrAsk(m *Model) {
	switch {
	case m.quits() && m.Work.anyWouldBeLost(m):
		askToQuit(m)
	case m.quits():
		m.End()
	case m.Work.WouldBeLost(m):
		m.AskToLeave(m.T("leave without saving?"), m.T("leave: the session is lost"), (*Model).leave)
	default:
		m.leave()
	}
}

func askToQuit(m *Model) {
	m.AskToLeave(m.T("quit without saving?"), m.T("quit: the session is lost"), (*Model).End)
}

// AskToLeave asks before an action that loses work, and offers to save that first. does describes the action.
func (m *Model) AskToLeave(title, does string, leave Action) {
	m.Player.PauseLab(m)
	m.AskBeforeLoss(title, func(m *Model) []Item {
		if names := m.Work.otherUnsavedBranches(m); names != nil {
			loss := m.F("leave: the branch %s is lost", names[0])
			if len(names) > 1 {
				loss = m.F("leave: the branch %s and %d more are lost", names[0], len(names)-1)
			}
			return []Item{
				{Key: "y", Does: loss, Act: leave},
				{Key: "b", Does: m.T("go to that branch, to save it too"), Line: "branch " + names[0], Disabled: WhyBusy(&m.State)},
			}
		}
		if user := m.role.Rights(); user.InClass && !user.Files {
			return []Item{{Key: "y", Does: does, Act: leave}}
		}
		showsWork := m.Work.Exists(m) || m.Work.HasUnsavedMoves(&m.State) && m.Home == nil
		return []Item{
			{Key: "y", Does: does, Act: leave},
			{Key: "s", Does: m.T("save it as a script first"), Line: "save ", Complete: true, Disabled: cmp.Or(WhyBusy(&m.State), WhyNoFiles(m), Unless(showsWork, m.T("first go back to your cluster")))},
		}
	})
}
