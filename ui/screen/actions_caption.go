package screen

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/scene"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/lessons/lessonview"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
)

// This file shows the caption of the subject in the status row. The modes add their story, and advice about keys.

// captions knows how the user has come to the shown step.
type captions struct {
	// stoodStill is set if the last command has found the cluster idle.
	stoodStill bool
	// cameFrom is the step that was shown before the last command, -1 unless a key has given that command.
	cameFrom int
}

// caption returns the caption of the subject. v has what the mode adds.
func (cs *captions) caption(m *State, v subject.Voice) subject.Caption {
	v.Language, v.Arrival, v.UnpinKey = m.Language, cs.arrival(m), m.Keys.Of(keyaction.FollowNode)
	const rows, lostColumns = 2, 15 // the rows lose some columns to their margins, and to the break between them
	v.Room = rows*m.Width - lostColumns
	return m.Viewer.Situation().Subject().Caption(v)
}

// showCaption shows a caption, and then an advice, which can be "".
func showCaption(m *Model, c subject.Caption, advice string) {
	if c.Topic == subject.Nothing || m.showsPlainRing() {
		m.Status.DropExplanation()
		return
	}
	switch {
	case c.Topic == subject.Idle && advice == "":
		advice = whatIdleCanDo(m)
	case c.Topic == subject.Story:
		advice = cmp.Or(adviseRestart(&m.State), advice)
	case c.Topic == subject.Timers:
		advice = tickAdvice(&m.State)
	}
	advice = cmp.Or(adviseElection(&m.State), advice)
	if advice == HowToStep(&m.State) && c.Unsaid(advice) != "" { // the bottom line has these keys too
		advice = ""
	}
	prelude := m.Status.BeginCaption()
	m.Status.Explain(subject.Sentences(prelude, c.Text(advice)))
	if advice == HowToStep(&m.State) && m.CutsStatus() { // the bottom line has these keys too, so they need not cover the Ready
		advice = ""
	}
	showWithWay(m, status.Caption{Node: m.Viewer.Situation().Node(), Topic: c.Topic, Body: subject.Sentences(prelude, c.Body(advice)), Advice: advice, Unsaid: c.Unsaid(advice)}, c.Way)
}

// showWithWay shows a caption with the count of what the last key has passed, which can be "". The count comes first if the
// end of the caption is cut.
func showWithWay(m *Model, c status.Caption, way string) {
	m.Status.Explain(subject.Sentences(c.Body, way, c.Advice))
	if way != "" && m.CutsStatus() {
		m.Status.Explain(subject.Sentences(way, c.Body, c.Advice))
	}
	c.Text = m.Status.Current().Note
	m.Status.SetCaption(c)
}

// openCaption shows the whole text of the status in a dialog, and the reasons for which it has had no room.
func openCaption(m *Model) {
	text := scene.Caption(m.Frame())
	if text == m.Status.Caption().Text {
		text = subject.Sentences(text, m.Status.Caption().Unsaid)
	}
	m.OpenText(m.T("caption"), cmp.Or(text, m.T("this step has no caption")))
}

// replaceStaleCaption names the selected node instead of a caption whose node the frame has left.
func replaceStaleCaption(m *Model) {
	isShown := m.Status.Current().Explains && m.Status.Current().Note == m.Status.Caption().Text
	isAtRest := !m.Viewer.Playing() && !m.Busy()
	if isShown && isAtRest && m.Status.Caption().Node != m.Viewer.Selected() && m.Status.Caption().Node != m.Viewer.Situation().Node() {
		m.announceNode()
	}
}

// Tell gives a screen without a narrator the caption of the Ready or the step to which the user has gone. A note of the
// command comes before that of a step, unless it is the position, which the header of a recording has.
func (labMode) Tell(m *Model, _ int) {
	c := m.captions.caption(&m.State, subject.Voice{})
	hasNote := m.Status.Current().Note != "" && !(m.mode.Traits().ReadOnly && m.Viewer.Situation().WentByStep(m.captions.arrival(&m.State)))
	if c.Topic >= subject.Ready || !hasNote {
		showCaption(m, c, "")
	}
}

// adviseRestart names the key that restarts the node which has crashed in the shown step. It returns "" for none, and if the
// story has ended, because the narrator then names that key itself.
func adviseRestart(m *State) string {
	down, isClear := NodeToRestart(&m.Viewer)
	was := m.Viewer.Step(max(m.Viewer.At()-1, m.Viewer.Oldest())).View.Node(down) // nil if this step has added it
	hasJustCrashed := down != 0 && (was == nil || was.Up)
	if canRestart := isClear && !m.Viewer.Playing() && !m.Viewer.Past(); !hasJustCrashed || !canRestart {
		return ""
	}
	if storyAt(&m.Viewer, m.Viewer.At()).Ended && !faultrow.HasCut(m.Viewer.View()) {
		return ""
	}
	return m.F("Press %s to restart it.", m.Keys.Of(keyaction.Restart))
}

// adviseElection names the key that shows the election, if the leader has crashed in the shown step and the others can elect one.
func adviseElection(m *State) string {
	v, before := m.Viewer.View(), m.Viewer.Step(max(m.Viewer.At()-1, m.Viewer.Oldest())).View
	old := v.Node(before.Leader())
	hasJustCrashed := old != nil && old.Down() && !old.Removed && v.Leader() == 0
	canGoOn := !m.Viewer.Playing() && !m.Viewer.Past() && !m.HasLesson() && whyFixed(m) == ""
	if !hasJustCrashed || !canGoOn || m.needsRestart() || offer.NeedsHealing(v) {
		return ""
	}
	if m.Viewer.GoesByTicks() {
		return m.F("Press %s until the election; %s.", m.Keys.Of(keyaction.NextTick), m.HowToRestart())
	}
	return m.F("Press %s to see the election; %s.", m.Keys.Of(keyaction.Play), m.HowToRestart())
}

// whatIdleCanDo names the keys that change an idle cluster.
func whatIdleCanDo(m *Model) string {
	canChoose := m.Keys.offers(&m.State, keyaction.Put) && m.Keys.Allows(&m.State, keyaction.Put.Name()) && tickAdvice(&m.State) != ""
	if canChoose && m.Viewer.Situation().ShowsIdleHeartbeats(m.captions.arrival(&m.State)) {
		return m.F("To get past them, press %s for a put, or %s for a whole tick.", m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.NextTick))
	}
	if canChoose {
		return m.F("Press %s to write a key, or %s for a whole tick.", m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.NextTick))
	}
	return cmp.Or(tickAdvice(&m.State), m.F("Press %s to watch the heartbeats.", m.Keys.Of(keyaction.Play)))
}

// shownHints has the step at which each hint was shown first.
type shownHints map[string]int

// once returns a hint for the step `at`, "" if it was shown at another step.
func (h *shownHints) once(at int, hint string) string {
	if first, shown := (*h)[hint]; shown && first != at {
		return ""
	}
	if *h == nil {
		*h = shownHints{}
	}
	(*h)[hint] = at
	return hint
}

// spoken has the texts of a screen for a screen reader, which reads each one when it changes. Any of them can be "".
type spoken struct {
	// lesson is the step with its question, or its result.
	lesson string
	// status is the narrator's sentence, or the answer of a command.
	status string
	// dialog is the text of a dialog, and choice the selected item of a menu.
	dialog, choice string
}

// spokenOf returns the texts of a frame of the screen.
func spokenOf(m *Model, f *frame.Frame) (s spoken) {
	if f.Home != nil {
		s.dialog, s.choice, s.status = f.Home.About, spokenItem(f.Home.Menu[f.Home.Chosen]), f.Home.Note
	} else {
		s.status = spokenStatus(m, f)
		if f.Lesson != nil {
			s.lesson = lessonview.Spoken(m.Language, f.Lesson)
		}
	}
	if d := f.Dialog; d != nil {
		s.dialog, s.choice = spokenDialog(d)
	}
	return s
}

// spokenStatus leaves out what changes faster than it can be read.
func spokenStatus(m *Model, f *frame.Frame) string {
	switch events := f.Step(f.At).Events; {
	case f.Status.Busy, m.mode.PlaysStep(m):
		return ""
	case f.Status.Note != "":
		return f.Status.Note
	case m.Status.Current().Line != "" && !m.Player.On() && len(events) > 0:
		return m.Say(events[0])
	}
	return ""
}

func spokenDialog(d *frame.Dialog) (text, choice string) {
	lines := []string{d.Title}
	for _, l := range d.Lines {
		lines = append(lines, strings.Join(say.Each(l, func(p frame.Part) string { return p.Text }), " "))
	}
	switch {
	case len(d.Menu) > 0:
		choice = spokenItem(d.Menu[d.Chosen]) + " " + d.Note
	case len(d.Fields) > 0:
		choice = d.Fields[d.Field].Name + " " + d.Note
	}
	return strings.Join(lines, "\n"), choice
}

func spokenItem(it frame.MenuItem) string {
	return status.OneLine(it.Key + " " + it.Does + ", " + it.Line + " " + it.Disabled)
}

// ServesCurl reports whether a node has a REST API at the newest step.
func ServesCurl(m *State) bool {
	hasPort := func(n *view.Node) bool { return m.APIAddress(n.ID) != "" }
	return m.APIAddress != nil && m.Viewer.Len() > 0 && slices.ContainsFunc(m.Viewer.Step(m.Viewer.Newest()).Nodes, hasPort)
}

// inviteCurl says how to send the first request. It returns "" without a REST API.
func inviteCurl(m *Model) string {
	switch {
	case !ServesCurl(&m.State):
		return ""
	case m.Layout().Curl.Empty():
		return m.T("Type :help curl for the requests that another terminal can send.")
	}
	return m.T("Run the curl line below in another terminal. :help curl has three more.")
}

// adviseFirstRequest is inviteCurl for a paused lab that would accept a put, and has not had one.
func adviseFirstRequest(m *Model) string {
	if isPausedAtNewest := !m.Viewer.Playing() && !m.Viewer.Past(); m.APIAddress == nil || !isPausedAtNewest {
		return ""
	}
	if hasHadRequest := len(m.Viewer.Summary().OperationsUpTo(m.Viewer.At())) > 0; hasHadRequest || offer.Put(m.Viewer.View()).Exists() {
		return ""
	}
	return inviteCurl(m)
}

// welcomeClient returns the first caption of a new cluster with a REST API, "" without one.
func welcomeClient(m *Model) string {
	if !ServesCurl(&m.State) {
		return ""
	}
	return subject.Sentences(m.F("A put needs a leader, so press %s and wait for the election.", m.Keys.Of(keyaction.Play)), inviteCurl(m))
}

// HowToStep names the keys that let a cluster go on.
func HowToStep(m *State) string {
	return m.F("Press %s for the next Ready, %s for one step, or %s to play on.", m.Keys.Of(keyaction.NextReady), m.Keys.Of(keyaction.Step), m.Keys.Of(keyaction.Play))
}
