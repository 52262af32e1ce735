package screen

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/viewer"
)

// This file answers the question "what breaks?" about a Ready loop: with a harm, with a breach, or with nothing found.

// whatBreaksLine has as many runs as one processor makes in two seconds. Each harm of the 120 orders of the five main
// calls occurs in the first half of them.
const whatBreaksLine = "explore runs=100"

// loopPlace is where the user has asked the question.
type loopPlace struct {
	branch    string
	selection viewer.Selection
	nodes     int
	// found is the branch of the answer.
	found string
}

// searchesProgram reports whether a key asks the question about the user's program. It then works in each view.
func (m *Model) searchesProgram(b *binding) bool {
	return b.id == keyaction.WhatBreaks && m.Viewer.RunsProgram()
}

func whyNothingToSearch(m *Model) string { return Unless(m.Viewer.RunsProgram(), whyNoOwnLoop(m)) }

func askWhatBreaks(m *Model) {
	if m.Viewer.RunsProgram() {
		m.Run(whatBreaksLine)
		return
	}
	from := &loopPlace{branch: m.Viewer.State().Branch.Name, selection: m.Viewer.Selection(), nodes: m.Viewer.Lab().Settings().Nodes}
	m.Begin(whatBreaksLine, func(out Outcome) {
		answer, _ := out.Output.(session.Explored)
		switch {
		case out.Err != nil:
			m.Fail(out, 0)
		case answer.Harm != nil:
			m.playStory(answer, from)
		case answer.IsPutOff:
			m.showAnswer(m.T("Nothing found that this task asks for. The loop has another mistake, which comes later."))
		case answer.Breach != nil:
			m.showAnswer(m.afterMistake(answer, m.breachText(answer)))
		default:
			m.showAnswer(m.F("Nothing found: %d runs with random faults had no harm, and no breach of the Ready contract. This is no proof.", answer.Runs))
		}
	})
}

// breachText tells a breach without a harm.
func (m *Model) breachText(answer session.Explored) string {
	text := m.F("No harm was found in %d runs, but %s.", answer.Runs, answer.Breach)
	if answer.Mistake.Early == view.Advance {
		return m.F("%s After node.Advance, raft runs beside the other calls. The lab cannot make a race within a call.", text)
	}
	return text
}

// showAnswer shows a text as the result of the search.
func (m *Model) showAnswer(text string) {
	m.Status.ShowNote(text)
	if m.cutsStatus() {
		m.OpenText(m.Within("key", "what breaks?"), text)
	}
}

// afterMistake returns a text after a sentence that names the calls of a mistake, as the code pane has them.
func (m *Model) afterMistake(answer session.Explored, text string) string {
	switch mistake := answer.Mistake; {
	case mistake.Needed == view.NoStage:
		return text
	case mistake.Early == view.NoStage:
		return m.F("The loop lacks %s. %s", nodecode.CallOf(mistake.Needed), text)
	default:
		return m.F("The loop calls %s before %s. %s", nodecode.CallOf(mistake.Early), nodecode.CallOf(mistake.Needed), text)
	}
}

// playStory plays the run that the search has found, and tells its story. from is nil unless the key has asked about a loop.
func (m *Model) playStory(answer session.Explored, from *loopPlace) {
	run := &exploredRun{lab: m.Viewer.Lab(), end: m.Viewer.At(), skipsWait: true, askedAt: from, ofProgram: answer.Title != ""}
	all := say.Sayer(answer.Harm)
	if answer.Story != nil { // a broken rule has none, so the narrator tells its steps
		sentences := answer.Story.Sentences
		all, run.begin = sentences[0], m.beforeCommandOf(sentences[0].From)
		for i, sentence := range sentences {
			run.story = append(run.story, toldAt{sentence.Step, status.OneLine(m.Say(sentence))})
			if i > 0 {
				all = say.New("%s %s", all, sentence)
			}
		}
	}
	run.opening, run.result = m.opening(answer, from), m.afterMistake(answer, status.OneLine(m.Say(all)))
	if from != nil {
		from.found = m.Viewer.State().Branch.Name
		for p := range frame.Panes {
			m.Viewer.Deselect(p)
		}
		m.Viewer.ShowPage(frame.ClusterPage, false)
	}
	m.playRun(run)
}

// opening returns the sentences before a story. They say if the run has another cluster than the user.
func (m *Model) opening(answer session.Explored, from *loopPlace) string {
	switch nodes := m.Viewer.Lab().Settings().Nodes; {
	case answer.Title != "":
		return m.F("Found: %s. raftviz plays the run.", answer.Title)
	case from != nil && from.nodes != nodes:
		return m.afterMistake(answer, m.Plural(nodes, "This does harm in a cluster of only 1 node:", "This does harm in a cluster of %d nodes:"))
	}
	return m.afterMistake(answer, m.T("Watch what this can lead to:"))
}

// beforeCommandOf returns the step before the command that has made a step.
func (m *Model) beforeCommandOf(step int) int {
	step = min(step, m.Viewer.At()) // the replay of a program can be shorter than its run
	for command := m.Viewer.Step(step).Command; step > m.Viewer.Oldest() && m.Viewer.Step(step).Command == command; {
		step--
	}
	return step
}

// ShowsHarm reports whether the screen shows the branch with which the question was answered.
func (m *Model) ShowsHarm() bool {
	return m.explored != nil && m.explored.askedAt != nil && m.Viewer.State().Branch.Name == m.explored.askedAt.found
}

// returnToLoop goes back to where the user has asked. It deletes the branch of the answer, unless they have worked on it.
// Otherwise a few questions would use up the branches of a guest.
func returnToLoop(m *Model) {
	if m.Status.Refuse(WhyBusy(m)) {
		return
	}
	run, found := m.explored, m.Viewer.State().Branch.Name
	lines := []string{"branch " + run.askedAt.branch}
	hasChild := slices.ContainsFunc(m.Viewer.State().Branches, func(b session.Branch) bool { return b.Parent == found })
	isUnchanged := m.Viewer.Lab() == run.lab && m.Viewer.Newest() == run.end
	if isUnchanged && !hasChild {
		lines = append(lines, "delete-branch "+found)
	}
	m.Pause()
	m.explored = nil
	m.WaitLonger()
	m.RunThrough(lines, func() {
		m.Viewer.Restore(run.askedAt.selection)
		m.Status.ShowNote(run.result)
		m.makeRoomForLoop() // the screen can have become smaller
	})
}

// afterRun says what the user can do at the end of a run that was found.
func (m *Model) afterRun() string {
	if m.ShowsHarm() {
		return "" // the bottom line has the key, and the harm needs the rows
	}
	return " " + m.F("This is the end: %s and then %s play it from the start.", m.Keys.Of(keyaction.FirstStep), m.Keys.Of(keyaction.Play))
}
