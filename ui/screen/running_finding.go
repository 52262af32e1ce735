package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/viewer"
)

// Finding plays the runs that searches find.
type Finding struct {
	// run is the last one, nil for none.
	run *FoundRun
}

// FoundRun is a run that the command "explore" or "can" has found. A narrator tells its steps, in every mode.
type FoundRun struct {
	Lab *cluster.Lab
	// The narrator says opening at the step begin, and result at the step end.
	Begin, End      int
	Opening, Result string
	// story has the sentences between these. If it is nil, the narrator tells each step.
	story []toldAt
	// skipsWait is set if ticks at the end only wait for a recovery.
	skipsWait bool
	// ofProgram is set for a run of the user's program. It has a step for each statement, so it plays fast.
	ofProgram bool
	// askedAt is set if the run answers the question "what breaks?".
	askedAt *LoopPlace
	// said is the last sentence, and saidAt the step at which it was new.
	said   string
	saidAt int
}

// toldAt is a sentence of a story, and the step whose picture shows it.
type toldAt struct {
	step int
	text string
}

// play plays the run that "explore" has just found, from its beginning.
func (fi *Finding) play(m *Model, out Outcome) {
	if found, _ := out.Output.(explore.Explored); found.Story != nil {
		fi.PlayStory(m, found, nil)
		return
	}
	fi.PlayRun(m, &FoundRun{
		Lab: out.Lab, End: m.Viewer.At(), skipsWait: true, Result: strings.TrimSpace(m.Say(out.Output)),
		Opening: m.F("raftviz has found a problem, and plays its %s from the beginning.", m.Status.Steps(m.Viewer.At())),
	})
}

// PlayRun goes to the beginning of a run, and plays it.
func (fi *Finding) PlayRun(m *Model, found *FoundRun) {
	playFrom(m, found.Begin, func() { fi.run = found })
}

// tell shows the sentence for the shown step in the status row.
func (f *FoundRun) tell(m *Model) {
	if m.Player.On() && f.skipsWait && f.waitsInVain(&m.State) {
		m.Pause()
		m.Begin(fmt.Sprintf("goto %d", f.End), func(Outcome) { f.tell(m) })
		return
	}
	text := f.sentence(m)
	if text != f.said {
		f.said, f.saidAt = text, m.Viewer.At()
	}
	if m.Viewer.At() == f.End && !m.Finding.ShowsHarm(&m.State) { // at a harm, the bottom line has the key, and the harm needs the rows
		text += " " + m.F("This is the end: %s and then %s play it from the start.", m.Keys.Of(keyaction.FirstStep), m.Keys.Of(keyaction.Play))
	}
	m.Status.Explain(text)
}

// sentence returns what the narrator says at the shown step. A mistake of a node comes before the usual story.
func (f *FoundRun) sentence(m *Model) string {
	events := m.Viewer.Step(m.Viewer.At()).Events
	isMistake := func(e view.Event) bool {
		return slices.Contains([]view.EventKind{view.RuleBroken, view.LoopChanged, view.Breached, view.Omitted, view.Deviated, view.Violated}, e.Kind)
	}
	switch i := slices.IndexFunc(events, isMistake); {
	case m.Viewer.At() == f.End && f.story != nil:
		return f.Result
	case m.Viewer.At() == f.End:
		return AsSentence(m.Language, f.Result)
	case m.Viewer.At() == f.Begin:
		return f.Opening
	case f.story != nil && m.Player.On():
		return f.toldSoFar(m.Viewer.At())
	case i >= 0:
		return m.F("%s.", m.Say(events[i]))
	}
	return cmp.Or(m.Say(storyAt(&m.Viewer, m.Viewer.At()).Text), m.F("%s.", m.Say(events[0])))
}

// toldSoFar returns the newest sentence of the story at a step, or the opening.
func (f *FoundRun) toldSoFar(step int) string {
	text := f.Opening
	for _, sentence := range f.story {
		if sentence.step <= step {
			text = sentence.text
		}
	}
	return text
}

// AsSentence ends a text with a full stop, unless it ends with a question of raft.
func AsSentence(in lang.Language, text string) string {
	if strings.HasSuffix(text, "?") {
		return text
	}
	return in.F("%s.", text)
}

// waitTicks is the number of ticks that the narrator plays of a cluster that does not recover. The others look the same.
const waitTicks = 2

// waitsInVain reports whether the rest of the run only waits for a recovery that does not come.
func (f *FoundRun) waitsInVain(m *State) bool {
	now, end := m.Viewer.Step(m.Viewer.At()), m.Viewer.Step(f.End)
	running := m.Viewer.State().Line(int(now.Command)).Spec
	waits := running.Does(command.RunsTicks) || f.ofProgram && end.Tick-now.Tick > waitTicks
	if now.Command != end.Command || m.Viewer.At() == f.End || !waits {
		return false
	}
	begin := m.Viewer.At()
	for begin > m.Viewer.Oldest() && m.Viewer.Step(begin).Command == now.Command {
		begin--
	}
	return now.Tick-m.Viewer.Step(begin).Tick > waitTicks
}

// stay returns how long the player shows a step, 0 for the usual time. It gives time to read each new sentence.
func (f *FoundRun) stay(m *Model) time.Duration {
	if m.Viewer.At() != f.saidAt && f.ofProgram {
		return player.Frame
	}
	if m.Viewer.At() != f.saidAt {
		return 0
	}
	columns := grid.Width(f.said)
	if f.story != nil { // the reader also looks for it in the picture
		columns *= 2
	}
	if f.ofProgram { // the end has the whole story again
		columns = min(columns, int(programReading/columnTime)/f.pauses())
	}
	return max(columnTime*time.Duration(columns*int(player.Normal)/int(m.Player.Speed)), m.Player.Interval())
}

// At normal speed, the run of a program takes at most these times for its steps, and for its sentences before the harm.
const programPlaying, programReading = 5 * time.Second, 10 * time.Second

// pauses returns the number of sentences before the harm, with the opening.
func (f *FoundRun) pauses() int {
	count := 1
	for _, sentence := range f.story {
		if sentence.step < f.End {
			count++
		}
	}
	return count
}

// stride returns the number of steps for one frame of a program's run. It stops at each sentence. usual is that of the player.
func (f *FoundRun) stride(at, usual int) int {
	const frames = int(programPlaying / player.Frame)
	next := min(at+max(usual, (f.End-f.Begin)/frames+1), f.End)
	for _, sentence := range f.story {
		if sentence.step > at {
			next = min(next, sentence.step)
		}
	}
	return max(next-at, 1)
}

// WhatBreaksLine has as many runs as one processor makes in two seconds. Each harm of the 120 orders of the five main
// calls occurs in the first half of them.
const WhatBreaksLine = "explore runs=100"

// LoopPlace is where the user has asked the question "what breaks?".
type LoopPlace struct {
	branch    string
	selection viewer.Selection
	nodes     int
	// found is the branch of the answer.
	found string
}

// PlaceOfQuestion returns the place to which the user returns after the answer.
func PlaceOfQuestion(m *State) *LoopPlace {
	return &LoopPlace{branch: m.Viewer.State().Branch.Name, selection: m.Viewer.Selection(), nodes: m.Viewer.Lab().Settings().Nodes}
}

func whyNothingToSearch(m *State) string { return Unless(m.Viewer.RunsProgram(), whyNoOwnLoop(m)) }

// AfterMistake returns a text after a sentence that names the calls of a mistake, as the code pane has them.
func AfterMistake(in lang.Language, answer explore.Explored, text string) string {
	switch mistake := answer.Mistake; {
	case mistake.Needed == view.NoStage:
		return text
	case mistake.Early == view.NoStage:
		return in.F("The loop lacks %s. %s", nodecode.CallOf(mistake.Needed), text)
	default:
		return in.F("The loop calls %s before %s. %s", nodecode.CallOf(mistake.Early), nodecode.CallOf(mistake.Needed), text)
	}
}

// PlayStory plays the run that the search has found, and tells its story. from is nil unless the key has asked about a loop.
func (fi *Finding) PlayStory(m *Model, answer explore.Explored, from *LoopPlace) {
	run := &FoundRun{Lab: m.Viewer.Lab(), End: m.Viewer.At(), skipsWait: true, askedAt: from, ofProgram: answer.Title != ""}
	all := say.Sayer(answer.Harm)
	if answer.Story != nil { // a broken rule has none, so the narrator tells its steps
		sentences := answer.Story.Sentences
		all, run.Begin = sentences[0], beforeCommandOf(&m.Viewer, sentences[0].From)
		for i, sentence := range sentences {
			run.story = append(run.story, toldAt{sentence.Step, status.OneLine(m.Say(sentence))})
			if i > 0 {
				all = say.New("%s %s", all, sentence)
			}
		}
	}
	run.Opening, run.Result = m.opening(answer, from), AfterMistake(m.Language, answer, status.OneLine(m.Say(all)))
	if from != nil {
		from.found = m.Viewer.State().Branch.Name
		for p := range frame.Panes {
			m.Viewer.Deselect(p)
		}
		m.Viewer.ShowPage(frame.ClusterPage, false)
	}
	fi.PlayRun(m, run)
}

// opening returns the sentences before a story. They say if the run has another cluster than the user.
func (m *Model) opening(answer explore.Explored, from *LoopPlace) string {
	switch nodes := m.Viewer.Lab().Settings().Nodes; {
	case answer.Title != "":
		return m.F("Found: %s. raftviz plays the run.", answer.Title)
	case from != nil && from.nodes != nodes:
		return AfterMistake(m.Language, answer, m.Plural(nodes, "This does harm in a cluster of only 1 node:", "This does harm in a cluster of %d nodes:"))
	}
	return AfterMistake(m.Language, answer, m.T("Watch what this can lead to:"))
}

// beforeCommandOf returns the step before the command that has made a step.
func beforeCommandOf(v *viewer.Viewer, step int) int {
	step = min(step, v.At()) // the replay of a program can be shorter than its run
	for command := v.Step(step).Command; step > v.Oldest() && v.Step(step).Command == command; {
		step--
	}
	return step
}

// returnToLoop goes back to where the user has asked. It deletes the branch of the answer, unless they have worked on it.
// Otherwise a few questions would use up the branches of a guest.
func returnToLoop(m *Model) {
	if m.Status.Refuse(WhyBusy(&m.State)) {
		return
	}
	run, found := m.Finding.run, m.Viewer.State().Branch.Name
	lines := []string{"branch " + run.askedAt.branch}
	hasChild := slices.ContainsFunc(m.Viewer.State().Branches, func(b session.Branch) bool { return b.Parent == found })
	isUnchanged := m.Viewer.Lab() == run.Lab && m.Viewer.Newest() == run.End
	if isUnchanged && !hasChild {
		lines = append(lines, "delete-branch "+found)
	}
	m.Pause()
	m.Finding.run = nil
	m.WaitLonger()
	m.RunThrough(lines, func() {
		m.Viewer.Restore(run.askedAt.selection)
		m.Status.ShowNote(run.Result)
		MakeRoomForLoop(m) // the screen can have become smaller
	})
}
