package screen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explain/moment"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
)

// narrator is the mode of each lab outside a lesson. It says what happens in the cluster.
type narrator struct {
	labMode
	// example is nil if the user steps by hand. script has its lines.
	example *example
	script  []string
	// guides is set for a lab from the home screen. It plays quickly up to the first election, and pauses at the end of each part
	// of the story. Other labs play on, because their clients may wait.
	guides bool
	// hints has the general hints, and proposals those that belong to the present news.
	hints, proposals shownHints
	// paused is set if the example waits until the user plays it.
	paused bool
	// byTicks is Options.byTicks.
	byTicks bool
	// question is the command "can" or "seeds" that the example offers, "" for none.
	question string
	// ends has the last step of each paragraph of the script. lab has these steps.
	ends []int
	lab  *cluster.Lab
	// said is the last sentence, and saidAt the step at which it was new.
	said   string
	saidAt int
	// news is the last line of the story, and newsAt the step at which it was new. At other steps, the narrator may tell
	// about heartbeats instead.
	news   string
	newsAt int
}

func (n *narrator) Traits() Traits {
	t := n.labMode.Traits()
	t.narrated, t.Reopens, t.byHand = true, n.example != nil, n.example == nil && n.guides
	if n.example != nil && n.example != &examples[0] { // after the election, users go on with its cluster
		t.Back = say.Word("Back to the example")
	}
	return t
}

func (n *narrator) Start(m *Model, lines []string) {
	switch {
	case n.example == nil && len(lines) == 1 && lines[0] != "": // a new cluster
		m.Begin(lines[0], func(out Outcome) {
			m.markAllSaved()
			m.report(out, 0)
			if !m.hasResult(out) && m.home == nil {
				n.welcome(m)
			}
		})
	case n.example == nil:
		n.labMode.Start(m, lines)
	default:
		n.run(m, n.example.scriptOn(m.raft).Lines)
	}
}

// run runs the lines of the example. Then it goes to the end of the first paragraph, and plays from there.
func (n *narrator) run(m *Model, lines []script.Line) {
	if len(lines) == 1 && lines[0].Command.Spec.Does(command.SearchesFuture, command.TriesSeeds) {
		n.question, n.paused, lines = lines[0].Command.String(), true, nil
		m.checkHistory(m.history.Add(n.question))
	}
	if len(lines) == 0 {
		m.Begin(fmt.Sprintf("goto %d", n.ends[0]), func(Outcome) {
			e := n.example
			n.lab, m.play.Speed = m.trace.lab, e.playSpeed()
			m.setView(e.view)
			n.paused = n.paused || e.speed == byTicks
			m.ShowTicks(e.speed == byTicks)
			m.markAllSaved()
			if n.paused {
				m.status = frame.Status{}
			} else {
				m.selected = m.situation().BeforePlaying()
				m.startPlaying()
			}
			n.tell(m, m.at)
			m.scheduleSteps()
		})
		return
	}
	m.Begin(lines[0].Command.String(), func(out Outcome) {
		if out.Err != nil && !errors.As(out.Err, new(*cluster.Violated)) { // the script expects a violation
			m.Fail(out, len(lines)-1)
			return
		}
		if len(lines) == 1 || lines[1].Number > lines[0].Number+1 {
			n.ends = append(n.ends, m.at)
		}
		n.run(m, lines[1:])
	}, session.WithoutOutput)
}

// caption returns the example's own text for a step, "" for none.
func (n *narrator) caption(lab *cluster.Lab, at int) say.Word {
	i, ends := slices.BinarySearch(n.ends, at)
	if lab != n.lab || i == len(n.ends) || at < n.ends[0] {
		return ""
	}
	if ends && i == len(n.ends)-1 {
		i++
	}
	if i >= len(n.example.captions) {
		return ""
	}
	return n.example.captions[i]
}

// columnTime is the time for reading one column of text, at the speed with which an example begins.
const columnTime = 30 * time.Millisecond

// Stay gives time to read each new sentence of an example. It hurries through the steps that set the scene, and through
// those before the first node asks for votes.
func (n *narrator) Stay(m *Model) time.Duration {
	switch {
	case m.at < n.Beginning(m):
		return player.Frame
	case n.example != nil && m.at == n.saidAt:
		return max(n.readingTime(m), m.play.Interval())
	case n.guides && m.trace.step(m.at).Term() <= 1:
		return player.Frame
	}
	return n.labMode.Stay(m)
}

// PlayNext makes one step at a time, so that a lab which pauses by itself does so at the same step at each speed.
func (n *narrator) PlayNext(m *Model) {
	if !n.guides || m.Past() {
		n.labMode.PlayNext(m)
		return
	}
	for left := m.play.Steps(); left > 0 && m.play.On() && !m.Busy(); left-- {
		m.playOn(1)
	}
}

// readingTime returns how long the player waits at a new sentence. Until the first example has its leader, it goes on
// while the user reads the second half: those sentences stay for several steps.
func (n *narrator) readingTime(m *Model) time.Duration {
	whole := columnTime * time.Duration(grid.Width(m.status.Note)*int(n.example.playSpeed())/int(m.play.Speed))
	if n.example == &examples[0] && m.view().Leader() == 0 {
		return whole / 2
	}
	return whole
}

// Beginning leaves out the steps that set the scene of an example.
func (n *narrator) Beginning(m *Model) int {
	if m.trace.lab != n.lab {
		return 0
	}
	return n.ends[0]
}

// isWork reports whether there are other commands than the script of an example and the steps of the player.
func (n *narrator) isWork(commands []string) bool {
	return n.example == nil || slices.ContainsFunc(commands, func(line string) bool {
		return !slices.Contains(n.script, line) && !isOfPlayer(line)
	})
}

// isOfPlayer reports whether a line only lets the cluster go on, as the keys of the player do.
func isOfPlayer(line string) bool {
	return command.SpecOf(line).Does(command.RunsSteps, command.RunsToReady) || subject.GoesByTick(line)
}

// narrates reports whether the status row tells the story of the cluster.
func (m *Model) narrates() bool {
	return m.showsFinding() || m.mode.Traits().narrated || m.mode.Traits().realTime && m.state.Paused
}

// tell shows in the status row what happens at the shown step, and what the user can do next. before is the step
// that was shown before. If the cluster plays, tell pauses it at the end of each part of the story.
func (m *Model) tell(before int) {
	if m.showsFinding() {
		m.explored.tell(m)
		return
	}
	m.mode.tell(m, before)
}

// sentence returns the text of a line of the story at the shown step. The user first gets the news, also if a command has run
// far beyond them, and then the heartbeats that follow.
func (n *narrator) sentence(m *Model, l story.Line) (text string, routine bool) {
	if text = m.Say(l.Text); text != n.news {
		n.news, n.newsAt, n.proposals = text, m.at, nil
	}
	if l.Heartbeats != nil && m.at != n.newsAt {
		return m.Say(l.Heartbeats), true
	}
	return text, false
}

func (n *narrator) tell(m *Model, before int) {
	now := m.storyAt(m.at)
	if n.guides && m.play.On() && !m.Past() && now.Ended && !m.storyAt(before).Ended {
		m.pauseAtStep()
	}
	own := m.Say(n.caption(m.trace.lab, m.at))
	sentence, routine := n.sentence(m, now)
	c, advice := m.caption(subject.Voice{Narrates: true, Story: sentence, News: n.news, Example: own}), ""
	switch c.Topic {
	case subject.Tick:
		advice = n.adviseAfterTick(m, now.Ended)
		if own != "" && n.example.speed == byTicks {
			m.explain(subject.Sentences(own, tickAdvice(m)))
			return
		}
	case subject.Idle:
		if !m.situation().ShowsIdleHeartbeats(m.arrival()) || m.hasFault() {
			advice = n.whatNext(m, true)
		}
	case subject.Example, subject.Story:
		n.noteSaid(cmp.Or(own, sentence), m.at)
		advice = n.advice(m, now.Ended, routine)
	}
	if c.Topic == subject.Story && needsWordOnReady(m) && c.HasRoom(advice, m.Say(wordOnReady)) {
		advice = subject.Sentences(n.hints.once(m.at, m.Say(wordOnReady)), advice)
	}
	m.showCaption(c, cmp.Or(adviseFirstRequest(m), advice))
}

// adviseAfterTick names the keys that help if ticks alone lead nowhere, and else returns "". ended is set if the line of the
// story has ended.
func (n *narrator) adviseAfterTick(m *Model, ended bool) string {
	switch {
	case n.Traits().byHand && m.shownTick().HasWholeElection():
		return m.F("Press %s for its Readies.", m.KeyOf(keyaction.PreviousReady))
	case m.Past():
	case m.needsRestart() || m.needsHealing():
		return m.F("There is no majority: %s.", m.howToGoOn(offer.Wait))
	case ended && !m.hasFault():
		return n.proposals.once(m.at, adviseAfterOwnSnapshot(m))
	}
	return ""
}

func (n *narrator) noteSaid(text string, at int) {
	if text != n.said {
		n.said, n.saidAt = text, at
	}
}

const wordOnReady say.Word = "A Ready is raft's list of things to do: save, send, apply."

// welcome says how to begin with a new cluster.
func (n *narrator) welcome(m *Model) {
	if n.Traits().byHand {
		m.openExactIfFree()
	}
	if text := welcomeClient(m); text != "" {
		m.explain(text)
		return
	}
	n.hints.once(m.at, howToStep(m))
	if n.byTicks {
		m.ShowTicks(true)
		m.explain(m.F("Nobody leads yet. Press %s for one tick: each timer counts up, and messages arrive. A message takes one tick.", m.KeyOf(keyaction.NextTick)))
		return
	}
	nodes := m.view().Nodes
	hasPast := func(n *view.Node) bool { return !m.view().IsBootstrapTerm(n.Term) || int(n.Log.Last()) != len(nodes) }
	what := m.Plural(len(nodes), "One node has started, and the entry in its log adds it as a member.",
		"%[1]d nodes have started without a leader, and the %[1]d entries in each log add the members.")
	if slices.ContainsFunc(nodes, hasPast) {
		what = m.Say(m.storyAt(m.at).Text)
	}
	n.hints.once(m.at, m.Say(wordOnReady))
	m.explain(subject.Sentences(what, m.F("Press %s for the first Ready: raft's list of things to do.", m.KeyOf(keyaction.NextReady))))
}

// keyToGoOn names the key that goes on in the user's size of step.
func keyToGoOn(m *Model) string {
	if m.byTicks || m.goesByTicks() && m.state.Settings.Delay > 0 {
		return tickAdvice(m)
	}
	return m.F("Press %s for the next Ready.", m.KeyOf(keyaction.NextReady))
}

func howToStep(m *Model) string {
	return m.F("Press %s for the next Ready, %s for one step, or %s to play on.", m.KeyOf(keyaction.NextReady), m.KeyOf(keyaction.Step), m.KeyOf(keyaction.Play))
}

// needsWordOnReady reports whether the narrator may say what a Ready is. It does so before the first election has ended,
// unless the pane of the Ready explains a Ready that waits.
func needsWordOnReady(m *Model) bool {
	node := m.node()
	explained := node != nil && node.ReadyWaiting && node.Ready == nil
	_, elected := m.summary.Last(moment.Elected, m.at)
	return !elected && !explained && !m.Past()
}

// advice says which keys the user can press now, "" if that is not needed. ended is set if the line of the story has ended.
func (n *narrator) advice(m *Model, ended, routine bool) string {
	scriptEnds := len(n.ends) > 1 && m.trace.lab == n.lab && m.at == n.ends[len(n.ends)-1]
	switch {
	case n.question != "" && m.trace.lab == n.lab && m.at == n.ends[0]:
		return m.F("Ask the nodes (%s and then %s): %s", m.KeyOf(keyaction.Command), m.KeyOf(keyaction.PromptOlderLine), n.question)
	case scriptEnds && !m.Past():
		return m.F("This is the end: %s and then %s play it from the start.", m.KeyOf(keyaction.FirstStep), m.KeyOf(keyaction.Play))
	case m.play.On():
		return ""
	case m.byTicks && !m.Past() && !ended:
		return keyToGoOn(m)
	case ended && !m.Past():
		return n.proposals.once(m.at, n.whatNext(m, routine))
	case hasStepped(m): // somebody who steps knows these keys
		return ""
	case n.example != nil && !m.Past(): // its user expects that it plays by itself
		return n.proposals.once(m.at, howToStep(m))
	case !m.Past() && showsRequest(m):
		return keyAfterRequest(m)
	}
	return n.hints.once(m.at, howToStep(m))
}

// showsRequest reports whether the shown step has a request that now waits, or the start of a program whose lines the user can read.
func showsRequest(m *Model) bool {
	kind := m.trace.step(m.at).Kind
	return kind == view.KindRequest || kind == view.KindMember || kind == view.KindStart && m.recordsLines()
}

// hasStepped reports whether the last command has gone by a step or by a Ready.
func hasStepped(m *Model) bool {
	line := m.status.Line
	ranOneStep := m.situation().WentByStep(m.arrival()) && command.SpecOf(line).OnlyRunsSchedule()
	return line == m.nextStep(1) || subject.GoesByReady(line) || ranOneStep
}

// hasFault reports whether a node waits for its restart, or a link for its repair.
func (m *Model) hasFault() bool {
	down, _ := m.nodeToRestart()
	return down != 0 || faultrow.HasCut(m.view())
}

// whatNext proposes what the user can do when nothing new happens by itself. routine is set if the user has read the
// news, and watches heartbeats.
func (n *narrator) whatNext(m *Model, routine bool) string {
	v := m.view()
	down, isClear := m.nodeToRestart()
	switch {
	case faultrow.HasCut(v):
		return m.F("Press %s and then h to heal every link, and %s to play on.", m.KeyOf(keyaction.Faults), m.KeyOf(keyaction.Play))
	case !isClear && m.mustSelect(down):
		return m.F("Select %v with %s. Then press %s to restart it, and %s to play on.", down, m.KeyOf(keyaction.NextNode), m.KeyOf(keyaction.Restart), m.KeyOf(keyaction.Play))
	case down != 0:
		return m.F("Press %s to restart %v, and %s to play on.", m.KeyOf(keyaction.Restart), down, m.KeyOf(keyaction.Play))
	}
	return cmp.Or(adviseAfterOwnSnapshot(m), n.proposeExperiment(m, routine))
}

// proposeExperiment is whatNext for a cluster without a fault.
func (n *narrator) proposeExperiment(m *Model, routine bool) string {
	hasRequest := len(m.summary.OperationsUpTo(m.at)) > 0
	switch {
	case n.example == nil && hasRequest:
		return afterFirstPut(m)
	case hasRequest && m.offersKey(keyaction.Crash):
		return m.F("Press %s and then %s to play it all again, %s to crash %v, or %s.",
			m.KeyOf(keyaction.FirstStep), m.KeyOf(keyaction.Play), m.KeyOf(keyaction.Crash), m.selected, nameExperiment(m))
	case m.hasHappened(moment.Configured) && m.offersKey(keyaction.Members):
		return m.F("Press %s to change the members, or %s.", m.KeyOf(keyaction.Members), nameExperiment(m))
	case !m.offersKey(keyaction.Put) && m.situation().EndedIdle(m.arrival()):
		return ""
	case !m.offersKey(keyaction.Put):
		return howToStep(m)
	case m.selected == m.view().Leader() && !routine:
		return m.F("Press %s to write a key, %s to crash the leader, or %s.", m.KeyOf(keyaction.Put), m.KeyOf(keyaction.Crash), nameExperiment(m))
	}
	return m.F("Press %s to write a key, or %s.", m.KeyOf(keyaction.Put), nameExperiment(m))
}

// nameExperiment names the keys for something that the user has not seen in this cluster. It follows a verb such as "press".
func nameExperiment(m *Model) string {
	switch {
	case proposesSnapshot(m):
		return m.F("%s and then %s for a snapshot", m.KeyOf(keyaction.Faults), needSnapshotKey)
	case m.offersKey(keyaction.Members) && !m.hasHappened(moment.Configured):
		return m.F("%s to add a member", m.KeyOf(keyaction.Members))
	}
	return m.F("%s for more examples", m.KeyOf(keyaction.HomeScreen))
}

func proposesSnapshot(m *Model) bool { return !m.hasHappened(moment.Snapshotted) && offersSnapshot(m) }

// hasHappened reports whether the steps up to the shown one have a moment of a kind.
func (m *Model) hasHappened(k moment.Kind) bool { return m.summary.Count(k, 0, m.at+1) > 0 }

// afterFirstPut proposes a change of the members, and then a snapshot. It returns "" if the user has seen both.
func afterFirstPut(m *Model) string {
	switch {
	case !m.offersKey(keyaction.Members):
	case !m.hasHappened(moment.Configured) && proposesSnapshot(m):
		return m.F("Press %s to change the members, or %s.", m.KeyOf(keyaction.Members), nameExperiment(m))
	case !m.hasHappened(moment.Configured):
		return m.F("Press %s to add or remove a member.", m.KeyOf(keyaction.Members))
	case !m.worksHere(m.row(keyaction.Snapshot).line):
	case !m.hasHappened(moment.Snapshotted) && m.mustSelect(m.view().Leader()):
		return m.F("For a snapshot on the leader, select %v with %s and press %s.", m.view().Leader(), m.KeyOf(keyaction.NextNode), m.KeyOf(keyaction.Snapshot))
	case !m.hasHappened(moment.Snapshotted) && m.offersKey(keyaction.Snapshot):
		return m.F("Press %s for the members, or %s for a snapshot.", m.KeyOf(keyaction.Members), m.KeyOf(keyaction.Snapshot))
	}
	return ""
}
