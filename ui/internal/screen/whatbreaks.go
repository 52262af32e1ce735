package screen

import (
	"slices"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/loopedit"
	"raftviz/ui/internal/nodecode"
)

// This file answers the question "what breaks?" about a Ready loop: with a harm, with a breach, or with nothing found.

// whatBreaksLine has as many runs as one processor makes in two seconds. Each harm of the 120 orders of the five main
// calls occurs in the first half of them.
const whatBreaksLine = "explore runs=100"

// loopPlace is where the user has asked the question.
type loopPlace struct {
	branch    string
	selection selection
}

// searchesProgram reports whether a key asks the question about the user's program. It then works in each view.
func (m *Model) searchesProgram(b *binding) bool { return b.id == act.WhatBreaks && m.runsProgram() }

func whyNothingToSearch(m *Model) string { return Unless(m.runsProgram(), whyNoOwnLoop(m)) }

func askWhatBreaks(m *Model) {
	if m.runsProgram() {
		m.Run(whatBreaksLine)
		return
	}
	from := &loopPlace{m.state.Branch.Name, m.selection}
	m.Begin(whatBreaksLine, func(out Outcome) {
		answer, _ := out.Output.(session.Explored)
		switch {
		case out.Err != nil:
			m.Fail(out, 0)
		case answer.Harm != nil:
			m.playHarm(answer, from)
		case answer.Breach != nil:
			m.showAnswer(m.sayBreach(answer))
		default:
			m.showAnswer(m.sayNothingFound(answer))
		}
	})
}

// showAnswer shows a text as the result of the search.
func (m *Model) showAnswer(text string) {
	m.ShowNote(text)
	if m.cutsStatus() {
		m.OpenText(m.Within("key", "what breaks?"), text)
	}
}

// sayNothingFound returns the answer for a search without a finding. It names a mistake that needs a rare Ready.
func (m *Model) sayNothingFound(answer session.Explored) string {
	loop, _ := m.givenLoop()
	if rare := loopedit.RareMistakeOf(loop); rare.Early != view.NoStage {
		return m.F("Nothing found in %d runs. But the loop calls %s before %s, which is wrong if one Ready has a snapshot and entries.",
			answer.Runs, nodecode.CallOf(rare.Early), nodecode.CallOf(rare.Needed))
	}
	return m.F("Nothing found: %d runs with random faults had no harm, and no breach of the Ready contract. This is no proof.", answer.Runs)
}

// sayBreach returns the answer for a breach without a harm.
func (m *Model) sayBreach(answer session.Explored) string {
	loop, _ := loopedit.Given(m.commandsSoFar(), m.view(), answer.Breach.Node)
	text := m.F("No harm was found in %d runs, but %s.", answer.Runs, answer.Breach)
	return m.afterMistake(loopedit.MistakeOf(loop, answer.Breach), text)
}

// afterMistake returns a text after a sentence that names the calls of a mistake, as the code pane has them.
func (m *Model) afterMistake(mistake loopedit.Mistake, text string) string {
	switch {
	case mistake == loopedit.Mistake{}:
		return text
	case mistake.Early == view.NoStage:
		return m.F("The loop lacks %s. %s", nodecode.CallOf(mistake.Needed), text)
	}
	return m.F("The loop calls %s before %s. %s", nodecode.CallOf(mistake.Early), nodecode.CallOf(mistake.Needed), text)
}

// playHarm plays the run that the search has found, in the view of the cluster. It begins with the Ready that has the mistake.
func (m *Model) playHarm(answer session.Explored, from *loopPlace) {
	before := &m.trace.step(max(m.at-1, m.trace.oldest)).View
	mistake, breach := loopedit.Blame(before, m.view(), m.trace.lab.Breaches(m.at))
	if loop, isGoFile := m.givenLoop(); breach == nil && !isGoFile {
		mistake = loopedit.GapOf(loop)
	}
	text := m.afterMistake(mistake, m.F("The harm: %s", oneLine(m.Say(answer.Harm))))
	m.cursors = [frame.Panes]frame.Item{}
	m.ShowPage(frame.ClusterPage, false)
	m.playRun(&exploredRun{
		lab: m.trace.lab, begin: m.readyOf(breach), end: m.at, skipsWait: true, askedAt: from,
		opening: m.asSentence(text), result: text,
	})
}

// readyOf returns the step in which a node has taken the Ready of a breach. It returns the oldest step for nil.
func (m *Model) readyOf(b *view.Breach) int {
	if b != nil {
		for step := b.Step - 1; step > m.trace.oldest; step-- {
			if s := m.trace.step(step); s.Kind == view.KindTake && s.Node == b.Node {
				return step
			}
		}
	}
	return m.trace.oldest
}

// ShowsHarm reports whether the screen shows the branch with which the question was answered.
func (m *Model) ShowsHarm() bool {
	return m.explored != nil && m.explored.askedAt != nil && m.trace.lab == m.explored.lab
}

// returnToLoop goes back to where the user has asked. It deletes the branch of the answer, unless they have worked on it.
// Otherwise a few questions would use up the branches of a guest.
func returnToLoop(m *Model) {
	if m.Refuse(WhyBusy(m)) {
		return
	}
	run, found := m.explored, m.state.Branch.Name
	lines := []string{"branch " + run.askedAt.branch}
	hasChild := slices.ContainsFunc(m.state.Branches, func(b session.Branch) bool { return b.Parent == found })
	if m.trace.newest() == run.end && !hasChild {
		lines = append(lines, "delete-branch "+found)
	}
	m.Pause()
	m.explored = nil
	m.WaitLonger()
	m.RunThrough(lines, func() {
		m.selection = run.askedAt.selection
		m.ShowNote(run.opening)
		m.makeRoomForLoop() // the screen can have become smaller
	})
}

// afterRun says what the user can do at the end of a run that was found.
func (m *Model) afterRun() string {
	if m.ShowsHarm() {
		return "" // the bottom line has the key, and the harm needs the rows
	}
	return " " + m.F("This is the end: %s and then %s play it from the start.", m.KeyOf(act.FirstStep), m.KeyOf(act.Play))
}
