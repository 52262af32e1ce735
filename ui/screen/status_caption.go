package screen

import (
	"cmp"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/scene"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/screen/keyaction"
)

// This file shows the caption of the subject in the status row. The modes add their story, and advice about keys.

// shownCaption is the last caption that was shown, and the node that it is about.
type shownCaption struct {
	text  string
	node  view.NodeID
	topic subject.Topic
	// body and advice are the text without the count of what a key has passed. advice names the keys that go on.
	body, advice string
	// unsaid has the reasons that have not fitted.
	unsaid string
}

func (m *Model) arrival() subject.Arrival {
	return subject.Arrival{Line: m.status.Line, ByKey: m.status.Line != "" && m.echo == "", StoodStill: m.stoodStill, From: m.cameFrom}
}

// caption returns the caption of the subject. v has what the mode adds.
func (m *Model) caption(v subject.Voice) subject.Caption {
	v.Language, v.Arrival, v.UnpinKey = m.Language, m.arrival(), m.KeyOf(keyaction.FollowNode)
	v.Room = captionRoom(m.width)
	return m.situation().Subject().Caption(v)
}

// captionRoom returns the columns of a caption on a screen of that width. It has two rows, which lose some to their margins
// and to the break between them.
func captionRoom(width int) int {
	const rows, lostColumns = 2, 15
	return rows*width - lostColumns
}

// showCaption shows a caption, and then an advice, which can be "".
func (m *Model) showCaption(c subject.Caption, advice string) {
	if c.Topic == subject.Nothing || m.showsPlainRing() {
		m.dropExplanation()
		return
	}
	if c.Topic == subject.Idle && advice == "" {
		advice = whatIdleCanDo(m)
	}
	if c.Topic == subject.Story {
		advice = cmp.Or(adviseRestart(m), advice)
	}
	if c.Topic == subject.Timers {
		advice = tickAdvice(m)
	}
	if advice == howToStep(m) && c.Unsaid(advice) != "" { // the bottom line has these keys too
		advice = ""
	}
	prelude := m.prelude
	m.told, m.prelude = shownCaption{}, ""
	m.explain(subject.Sentences(prelude, c.Text(advice)))
	if advice == howToStep(m) && m.cutsStatus() { // the bottom line has these keys too, so they need not cover the Ready
		advice = ""
	}
	m.showWithWay(shownCaption{node: m.situation().Node(), topic: c.Topic, body: subject.Sentences(prelude, c.Body(advice)), advice: advice, unsaid: c.Unsaid(advice)}, c.Way)
}

// showWithWay shows a caption with the count of what the last key has passed, which can be "". The count comes first if the
// end of the caption is cut.
func (m *Model) showWithWay(c shownCaption, way string) {
	m.explain(subject.Sentences(c.body, way, c.advice))
	if way != "" && m.cutsStatus() {
		m.explain(subject.Sentences(way, c.body, c.advice))
	}
	c.text = m.status.Note
	m.told = c
}

// openCaption shows the whole text of the status in a dialog, and the reasons for which it has had no room.
func openCaption(m *Model) {
	text := scene.Caption(m.Frame())
	if text == m.told.text {
		text = subject.Sentences(text, m.told.unsaid)
	}
	m.OpenText(m.T("caption"), cmp.Or(text, m.T("this step has no caption")))
}

// replaceStaleCaption names the selected node instead of a caption whose node the frame has left.
func (m *Model) replaceStaleCaption() {
	isShown := m.status.Explains && m.status.Note == m.told.text
	isAtRest := !m.playing() && !m.Busy()
	if isShown && isAtRest && m.told.node != m.selected && m.told.node != m.situation().Node() {
		m.announceNode()
	}
}

// tell gives a screen without a narrator the caption of the Ready or the step to which the user has gone. A note of the
// command comes before that of a step, unless it is the position, which the header of a recording has.
func (labMode) tell(m *Model, _ int) {
	c := m.caption(subject.Voice{})
	hasNote := m.status.Note != "" && !(m.mode.Traits().ReadOnly && m.situation().WentByStep(m.arrival()))
	if c.Topic >= subject.Ready || !hasNote {
		m.showCaption(c, "")
	}
}

// adviseRestart names the key that restarts the node which has crashed in the shown step. It returns "" for none, and if the
// story has ended, because the narrator then names that key itself.
func adviseRestart(m *Model) string {
	down, isClear := m.nodeToRestart()
	was := m.trace.step(max(m.at-1, m.trace.oldest)).View.Node(down) // nil if this step has added it
	hasJustCrashed := down != 0 && (was == nil || was.Up)
	if canRestart := isClear && !m.playing() && !m.Past(); !hasJustCrashed || !canRestart {
		return ""
	}
	if m.storyAt(m.at).Ended && !faultrow.HasCut(m.view()) {
		return ""
	}
	return m.F("Press %s to restart it.", m.KeyOf(keyaction.Restart))
}

// whatIdleCanDo names the keys that change an idle cluster.
func whatIdleCanDo(m *Model) string {
	canChoose := m.offersKey(keyaction.Put) && m.Allows(keyaction.Put.Name()) && tickAdvice(m) != ""
	if canChoose && m.situation().ShowsIdleHeartbeats(m.arrival()) {
		return m.F("To get past them, press %s for a put, or %s for a whole tick.", m.KeyOf(keyaction.Put), m.KeyOf(keyaction.NextTick))
	}
	if canChoose {
		return m.F("Press %s to write a key, or %s for a whole tick.", m.KeyOf(keyaction.Put), m.KeyOf(keyaction.NextTick))
	}
	return cmp.Or(tickAdvice(m), m.F("Press %s to watch the heartbeats.", m.KeyOf(keyaction.Play)))
}

// showNews names the events of the mode's news in the status row, unless that row has another text. So a reader sees
// a vote or a fault also in a view that has no place for it. The text never takes a second row from the picture. A
// still picture with a Ready has no news of another node.
func showNews(m *Model, f *frame.Frame) {
	step := m.mode.News(m)
	if step == 0 || f.Status != (frame.Status{}) || m.showsPlainRing() {
		return
	}
	in := m.situation()
	hasReady := f.Page == frame.ClusterPage && (!m.hasLesson() || m.mode.Lesson().Detail().HasReady()) || f.Page == frame.ReadyPage
	if hasReady && !in.Plays && !in.Passes && in.IsOfOther(m.trace.step(step)) {
		return
	}
	const margins = 4
	news := grid.FirstClause(in.News(m.Language, m.trace.step(step)), m.width-margins)
	f.Status = frame.Status{Explains: true, Note: grid.ClipWords(news, m.width-margins)}
}

// showsPlainRing reports whether a lesson has the ring for beginners. Its messages speak for themselves, and a caption would
// have words that the lesson has not explained.
func (m *Model) showsPlainRing() bool {
	return m.hasLesson() && m.showsRing() && !m.mode.Lesson().Detail().HasReady()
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
