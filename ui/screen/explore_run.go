package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/screen/player"
)

// exploredRun is a run that the command "explore" or "can" has found. A narrator tells its steps, in every mode.
type exploredRun struct {
	lab *cluster.Lab
	// The narrator says opening at the step begin, and result at the step end.
	begin, end      int
	opening, result string
	// story has the sentences between these. If it is nil, the narrator tells each step.
	story []toldAt
	// skipsWait is set if ticks at the end only wait for a recovery.
	skipsWait bool
	// ofProgram is set for a run of the user's program. It has a step for each statement, so it plays fast.
	ofProgram bool
	// askedAt is set if the run answers the question "what breaks?".
	askedAt *loopPlace
	// said is the last sentence, and saidAt the step at which it was new.
	said   string
	saidAt int
}

// toldAt is a sentence of a story, and the step whose picture shows it.
type toldAt struct {
	step int
	text string
}

// playFinding plays the run that "explore" has just found, from its beginning.
func (m *Model) playFinding(out Outcome) {
	if found, _ := out.Output.(session.Explored); found.Story != nil {
		m.playStory(found, nil)
		return
	}
	m.playRun(&exploredRun{
		lab: out.Lab, end: m.Viewer.At(), skipsWait: true, result: strings.TrimSpace(m.Say(out.Output)),
		opening: m.F("raftviz has found a problem, and plays its %s from the beginning.", m.Status.Steps(m.Viewer.At())),
	})
}

// playRun goes to the beginning of a run, and plays it.
func (m *Model) playRun(found *exploredRun) {
	m.Begin(fmt.Sprintf("goto %d", found.begin), func(out Outcome) {
		if out.Err != nil {
			m.Fail(out, 0)
			return
		}
		m.explored = found
		m.startPlaying()
		m.tell(m.Viewer.At())
		m.scheduleSteps()
	})
}

// showsFinding reports whether the shown step belongs to the last run that "explore" has found.
func (m *Model) showsFinding() bool {
	return m.explored != nil && m.Viewer.Lab() == m.explored.lab && m.Viewer.At() <= m.explored.end
}

// tell shows the sentence for the shown step in the status row.
func (f *exploredRun) tell(m *Model) {
	if m.Player.On() && f.skipsWait && f.waitsInVain(m) {
		m.Pause()
		m.Begin(fmt.Sprintf("goto %d", f.end), func(Outcome) { f.tell(m) })
		return
	}
	text := f.sentence(m)
	if text != f.said {
		f.said, f.saidAt = text, m.Viewer.At()
	}
	if m.Viewer.At() == f.end {
		text += m.afterRun()
	}
	m.Status.Explain(text)
}

// sentence returns what the narrator says at the shown step. A mistake of a node comes before the usual story.
func (f *exploredRun) sentence(m *Model) string {
	events := m.Viewer.Step(m.Viewer.At()).Events
	isMistake := func(e view.Event) bool {
		return slices.Contains([]view.EventKind{view.RuleBroken, view.LoopChanged, view.Breached, view.Omitted, view.Deviated, view.Violated}, e.Kind)
	}
	switch i := slices.IndexFunc(events, isMistake); {
	case m.Viewer.At() == f.end && f.story != nil:
		return f.result
	case m.Viewer.At() == f.end:
		return m.asSentence(f.result)
	case m.Viewer.At() == f.begin:
		return f.opening
	case f.story != nil && m.Player.On():
		return f.toldSoFar(m.Viewer.At())
	case i >= 0:
		return m.F("%s.", m.Say(events[i]))
	}
	return cmp.Or(m.Say(storyAt(&m.Viewer, m.Viewer.At()).Text), m.F("%s.", m.Say(events[0])))
}

// toldSoFar returns the newest sentence of the story at a step, or the opening.
func (f *exploredRun) toldSoFar(step int) string {
	text := f.opening
	for _, sentence := range f.story {
		if sentence.step <= step {
			text = sentence.text
		}
	}
	return text
}

// asSentence ends a text with a full stop, unless it ends with a question of raft.
func (m *Model) asSentence(text string) string {
	if strings.HasSuffix(text, "?") {
		return text
	}
	return m.F("%s.", text)
}

// waitTicks is the number of ticks that the narrator plays of a cluster that does not recover. The others look the same.
const waitTicks = 2

// waitsInVain reports whether the rest of the run only waits for a recovery that does not come.
func (f *exploredRun) waitsInVain(m *Model) bool {
	now, end := m.Viewer.Step(m.Viewer.At()), m.Viewer.Step(f.end)
	running := m.Viewer.State().Line(int(now.Command)).Spec
	waits := running.Does(command.RunsTicks) || f.ofProgram && end.Tick-now.Tick > waitTicks
	if now.Command != end.Command || m.Viewer.At() == f.end || !waits {
		return false
	}
	begin := m.Viewer.At()
	for begin > m.Viewer.Oldest() && m.Viewer.Step(begin).Command == now.Command {
		begin--
	}
	return now.Tick-m.Viewer.Step(begin).Tick > waitTicks
}

// stay returns how long the player shows a step, 0 for the usual time. It gives time to read each new sentence.
func (f *exploredRun) stay(m *Model) time.Duration {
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
func (f *exploredRun) pauses() int {
	count := 1
	for _, sentence := range f.story {
		if sentence.step < f.end {
			count++
		}
	}
	return count
}

// stride returns the number of steps for one frame of a program's run. It stops at each sentence. usual is that of the player.
func (f *exploredRun) stride(at, usual int) int {
	const frames = int(programPlaying / player.Frame)
	next := min(at+max(usual, (f.end-f.begin)/frames+1), f.end)
	for _, sentence := range f.story {
		if sentence.step > at {
			next = min(next, sentence.step)
		}
	}
	return max(next-at, 1)
}
