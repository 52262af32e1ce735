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
	"raftviz/ui/internal/link"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
)

// narrator is the mode of each lab outside a lesson. It says what happens in the cluster.
type narrator struct {
	labMode
	// example is nil if the user steps by hand. script has its lines.
	example *examples.Example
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
	t.Narrated, t.Reopens, t.ByHand = true, n.example != nil, n.example == nil && n.guides
	if n.example != nil && n.example != &examples.All[0] { // after the election, users go on with its cluster
		t.Back = say.Word("Back to the example")
	}
	return t
}

func (n *narrator) Start(m *Model, lines []string) {
	switch {
	case n.example == nil && len(lines) == 1 && lines[0] != "": // a new cluster
		m.Begin(lines[0], func(out Outcome) {
			m.Work.MarkAllSaved(m)
			m.Report(out, 0)
			if !out.hasResult(m) && m.Home == nil {
				n.Welcome(m)
			}
		})
	case n.example == nil:
		n.labMode.Start(m, lines)
	default:
		n.run(m, n.example.ScriptOn(m.raft).Lines)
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
			n.lab, m.Player.Speed = m.Viewer.Lab(), e.PlaySpeed()
			m.Viewer.SetView(e.View)
			n.paused = n.paused || e.GoesByTicks()
			m.Viewer.ShowTicks(e.GoesByTicks())
			m.Work.MarkAllSaved(m)
			if n.paused {
				m.Status.Clear()
			} else {
				m.Viewer.MoveFrame(m.Viewer.Situation().BeforePlaying())
				m.Player.startPlaying(m)
			}
			n.Tell(m, m.Viewer.At())
			m.Player.scheduleSteps(m)
		})
		return
	}
	m.Begin(lines[0].Command.String(), func(out Outcome) {
		if out.Err != nil && !errors.As(out.Err, new(*cluster.Violated)) { // the script expects a violation
			m.Fail(out, len(lines)-1)
			return
		}
		if len(lines) == 1 || lines[1].Number > lines[0].Number+1 {
			n.ends = append(n.ends, m.Viewer.At())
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
	if i >= len(n.example.Captions) {
		return ""
	}
	return n.example.Captions[i]
}

// columnTime is the time for reading one column of text, at the speed with which an example begins.
const columnTime = 30 * time.Millisecond

// Stay gives time to read each new sentence of an example. It hurries through the steps that set the scene, and through
// those before the first node asks for votes.
func (n *narrator) Stay(m *Model) time.Duration {
	switch {
	case m.Viewer.At() < n.Beginning(m):
		return player.Frame
	case n.example != nil && m.Viewer.At() == n.saidAt:
		return max(n.readingTime(m), m.Player.Interval())
	case n.guides && m.Viewer.Step(m.Viewer.At()).Term() <= 1:
		return player.Frame
	}
	return n.labMode.Stay(m)
}

// PlayNext makes one step at a time, so that a lab which pauses by itself does so at the same step at each speed.
func (n *narrator) PlayNext(m *Model) {
	if !n.guides || m.Viewer.Past() {
		n.labMode.PlayNext(m)
		return
	}
	for left := m.Player.Steps(); left > 0 && m.Player.On() && !m.Busy(); left-- {
		m.Player.PlayOn(m, 1)
	}
}

// readingTime returns how long the player waits at a new sentence. Until the first example has its leader, it goes on
// while the user reads the second half: those sentences stay for several steps.
func (n *narrator) readingTime(m *Model) time.Duration {
	whole := columnTime * time.Duration(grid.Width(m.Status.Current().Note)*int(n.example.PlaySpeed())/int(m.Player.Speed))
	if n.example == &examples.All[0] && m.Viewer.View().Leader() == 0 {
		return whole / 2
	}
	return whole
}

// Beginning leaves out the steps that set the scene of an example.
func (n *narrator) Beginning(m *Model) int {
	if m.Viewer.Lab() != n.lab {
		return 0
	}
	return n.ends[0]
}

// isWork reports whether there are other commands than the script of an example and the steps of the player.
func (n *narrator) isWork(s cmdrunner.State) bool {
	for i, text := range s.Commands {
		if n.example == nil || !slices.Contains(n.script, text) && !isOfPlayer(s.Line(i+1)) {
			return true
		}
	}
	return n.example == nil
}

// sentence returns the text of a line of the story at the shown step. The user first gets the news, also if a command has run
// far beyond them, and then the heartbeats that follow.
func (n *narrator) sentence(m *State, l story.Line) (text string, routine bool) {
	if text = m.Say(l.Text); text != n.news {
		n.news, n.newsAt, n.proposals = text, m.Viewer.At(), nil
	}
	if l.Heartbeats != nil && m.Viewer.At() != n.newsAt {
		return m.Say(l.Heartbeats), true
	}
	return text, false
}

func (n *narrator) Tell(m *Model, before int) {
	now := storyAt(&m.Viewer, m.Viewer.At())
	playsNewSteps := m.Player.On() && !m.Viewer.Past()
	if n.guides && playsNewSteps && now.Ended && !storyAt(&m.Viewer, before).Ended {
		m.pauseAtStep()
	}
	own := m.Say(n.caption(m.Viewer.Lab(), m.Viewer.At()))
	sentence, routine := n.sentence(&m.State, now)
	c, advice := m.captions.caption(&m.State, subject.Voice{Narrates: true, Story: sentence, News: n.news, Example: own}), ""
	switch c.Topic {
	case subject.Tick:
		advice = n.adviseAfterTick(&m.State, now.Ended)
		if own != "" && n.example.GoesByTicks() {
			m.Status.Explain(subject.Sentences(own, tickAdvice(&m.State)))
			return
		}
	case subject.Idle:
		if !m.Viewer.Situation().ShowsIdleHeartbeats(m.captions.arrival(&m.State)) || hasFault(&m.Viewer) {
			advice = n.whatNext(m, true)
		}
	case subject.Example, subject.Story:
		if said := cmp.Or(own, sentence); said != n.said {
			n.said, n.saidAt = said, m.Viewer.At()
		}
		advice = n.advice(m, now.Ended, routine)
	}
	if c.Topic == subject.Story && needsWordOnReady(&m.State) && c.HasRoom(advice, m.Say(wordOnReady)) {
		advice = subject.Sentences(n.hints.once(m.Viewer.At(), m.Say(wordOnReady)), advice)
	}
	showCaption(m, c, cmp.Or(adviseFirstRequest(m), advice))
}

const wordOnReady say.Word = "A Ready is raft's list of things to do: save, send, apply."

// Welcome says how to begin with a new cluster.
func (n *narrator) Welcome(m *Model) {
	if n.Traits().ByHand {
		m.openExactIfFree()
	}
	if text := welcomeClient(m); text != "" {
		m.Status.Explain(text)
		return
	}
	n.hints.once(m.Viewer.At(), HowToStep(&m.State))
	if n.byTicks {
		m.Viewer.ShowTicks(true)
		m.Status.Explain(m.F("Nobody leads yet. Press %s for one tick: each timer counts up, and messages arrive. A message takes one tick.", m.Keys.Of(keyaction.NextTick)))
		return
	}
	nodes := m.Viewer.View().Nodes
	hasPast := func(n *view.Node) bool {
		return !m.Viewer.View().IsBootstrapTerm(n.Term) || int(n.Log.Last()) != len(nodes)
	}
	what := m.Plural(len(nodes), "One node has started, and the entry in its log adds it as a member.",
		"%[1]d nodes have started without a leader, and the %[1]d entries in each log add the members.")
	if slices.ContainsFunc(nodes, hasPast) {
		what = m.Say(storyAt(&m.Viewer, m.Viewer.At()).Text)
	}
	n.hints.once(m.Viewer.At(), m.Say(wordOnReady))
	m.Status.Explain(subject.Sentences(what, m.F("Press %s for the first Ready: raft's list of things to do.", m.Keys.Of(keyaction.NextReady))))
}

// needsWordOnReady reports whether the narrator may say what a Ready is. It does so before the first election has ended,
// unless the pane of the Ready explains a Ready that waits.
func needsWordOnReady(m *State) bool {
	node := m.Viewer.Node()
	explained := node != nil && node.ReadyWaiting && node.Ready == nil
	_, elected := m.Viewer.Summary().Last(moment.Elected, m.Viewer.At())
	return !elected && !explained && !m.Viewer.Past()
}

// Narrator returns the mode of a lab outside a lesson.
func Narrator() Mode { return &narrator{} }

func (n *narrator) Place(m *Model) (string, link.Link) {
	if n.example == nil {
		return n.labMode.Place(m)
	}
	return m.Say(n.example.Title), n.example.Link()
}

// Share copies the link to the example, unless the user has given commands of their own.
func (n *narrator) Share(m *Model) (SharedLink, error) {
	s, err := n.labMode.Share(m)
	if err != nil || n.example == nil || m.choseNewerRaft() { // the link to an example has no version
		return s, err
	}
	whole := n.example.Link()
	if m.Work.Exists(m) {
		s.After = m.T("This link plays the example from its beginning:") + "\n" + m.addressOf(whole)
		return s, nil
	}
	return SharedLink{Link: whole, After: m.T("This link shows the present step instead:") + "\n" + m.addressOf(s.Link)}, nil
}

// ShowExample returns the action that opens an example above the current screen.
func ShowExample(name string) Action {
	return func(m *Model) { m.Open(Options{example: examples.Named(name)}) }
}

// tours reports whether the screen shows a step of a tour. esc then stays at this step and in the view inside.
func (n *narrator) tours(m *State) bool {
	hasRun := n.lab != nil && m.Viewer.Lab() == n.lab
	return hasRun && n.example.View == frame.InsidePage.String() && m.Viewer.At() <= n.ends[len(n.ends)-1]
}

func (n *narrator) WayBack(m *State) Action {
	if n.tours(m) {
		return nil
	}
	return n.labMode.WayBack(m)
}

func (n *narrator) Escape(m *Model) {
	if !n.tours(&m.State) {
		n.labMode.Escape(m)
		return
	}
	m.Viewer.SetPage(frame.InsidePage)
	focusMainPane(m)
}
