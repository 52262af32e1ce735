package screen

import (
	"cmp"
	"slices"
	"time"
	"unicode/utf8"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/scene"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/status"
	"raftviz/ui/screen/viewer"
	"raftviz/walkthrough"
)

// This file makes the frame from the state. It runs no command.

func (m *Model) draw() *grid.Grid { return m.drawFrame(m.Frame()) }

func (m *Model) drawFrame(f *frame.Frame) *grid.Grid {
	g := scene.Draw(f, m.Width, m.Height).Grid
	if m.Keys.Charset.ASCII {
		g.ASCII()
	}
	return g
}

// Drawn returns the frame with its Drawing, which has the hit areas and the scrolled lists.
func (m *Model) Drawn() *frame.Frame {
	f := m.Frame()
	f.Drawing = scene.Draw(f, m.Width, m.Height).Drawing
	return f
}

// Layout returns where the parts of the frame are.
func (m *Model) Layout() frame.Layout { return scene.Layout(m.Frame(), m.Width, m.Height) }

// layoutAfter returns the layout that the screen would have after a change of the selection.
func (m *Model) layoutAfter(change func(*viewer.Viewer)) frame.Layout {
	other := *m
	change(&other.Viewer)
	return other.Layout()
}

// Frame returns everything that is visible.
func (m *Model) Frame() *frame.Frame {
	f := m.transit.content(m)
	f.Remapped, f.NoKeys, f.Status = m.Keys.remapped, m.noKeys, m.Status.WithOffer(m.ShownStatus())
	f.Signs, f.Status.Line = m.Keys.Charset, frame.BriefLine(f.Status.Line)
	f.Touch = m.appearance.touch
	if f.Touch {
		f.Remapped = m.Keys.buttons // the page has no configuration
	}
	if !m.Viewer.Past() && m.running == nil && !f.InTransit {
		f.Upcoming = m.Say(m.Viewer.State().Upcoming)
	}
	worksOnLoop := HasLoopKeys(m) || m.Finding.ShowsHarm(&m.State)
	f.OffersLoop = !worksOnLoop && m.Viewer.HasOwnLoop() && whyFixed(&m.State) == "" && !m.HasLesson()
	f.ShowsCode = f.ShowsCode || m.HasLesson() // also in a picture without the text
	f.HasLongCaptions, f.Advice = m.Finding.IsShown(&m.State), m.Status.Advice()
	for _, t := range m.tools {
		t.Show(&m.State, f)
	}
	showNews(m, f)
	m.role.Show(m, f)
	if f.Lesson != nil {
		f.Lesson.Words = m.lessonWords
	}
	if m.Home != nil {
		f.Home = m.Home.Content(m)
	}
	if m.Overlay != nil {
		m.Overlay.Show(m, f)
	} else {
		f.Keys, f.Last = m.Keys.hints(m)
	}
	m.Keys.addExactKeys(m, f)
	return f
}

// Content returns the data of the panes of a viewer, which is that of the screen or a copy.
func (m *Model) Content(v *viewer.Viewer) *frame.Frame {
	f := v.Content()
	m.Lookups.Show(v, f)
	f.EditedLoop, f.Editor = chosenLoop(v, m.Player.On()), m.Editor.Editor
	return f
}

// ShownStatus returns the status row. While a command runs, it shows the progress.
func (m *Model) ShownStatus() frame.Status {
	if notice, covers := m.Status.Notice(); covers {
		return notice
	}
	if held, stays := m.Status.Held(); stays && m.Player.On() { // an error or a breakpoint pauses the player, and so comes first
		return held
	}
	if m.running == nil {
		return m.Status.Visible()
	}
	note := m.F("running… step %s, %s stops it", status.Thousands(m.Viewer.Newest()), m.Keys.Of(keyaction.Leave))
	if m.mode.Traits().RealTime { // the cluster has its own state
		note = m.F("waiting… step %s, %s stops it", status.Thousands(m.Viewer.Newest()), m.Keys.Of(keyaction.Leave))
	}
	replay := m.Engine.Replay()
	switch {
	case m.running.stopping:
		note = m.T("stopping…")
	case m.running.line.Is(RebuildLine):
		note = m.F("building and replaying… %d s, %s cancels", int(time.Since(m.running.began).Seconds()), m.Keys.Of(keyaction.Leave))
	case m.running.line.Text == StartExampleLine:
		note = m.F("Go gets and builds raftexample… %d s, %s cancels", int(time.Since(m.running.began).Seconds()), m.Keys.Of(keyaction.Leave))
	case m.running.cancel != nil && replay == nil && m.running.line.Text == "":
		note = m.F("opening the link… %s stops it", m.Keys.Of(keyaction.Leave))
	case m.running.cancel != nil && replay == nil:
		note = m.F("reading the files… %s stops it", m.Keys.Of(keyaction.Leave))
	case replay != nil:
		note = m.describeReplay(replay)
	case m.Status.Current().Error:
		note += " ✗ " + m.Status.Current().Note
	}
	return frame.Status{Line: m.running.line.Text, Note: m.Status.Join(note, m.ahead.waitingNote(&m.State)), Busy: true}
}

// describeReplay returns the progress of a command that replays or searches.
func (m *State) describeReplay(replay *cmdrunner.Replay) string {
	switch spec := m.running.line.Spec; {
	case spec.Does(command.SearchesFuture):
		return m.F("searching: try %d, %s cancels", replay.Done, m.Keys.Of(keyaction.Leave))
	case spec.Does(command.TriesSeeds):
		return m.F("trying seeds: %d of %d runs, %s cancels", replay.Done, replay.Total, m.Keys.Of(keyaction.Leave))
	case spec.Does(command.Explores) && replay.Total > 0:
		return m.F("searching: %d of %d runs, %s cancels", replay.Done, replay.Total, m.Keys.Of(keyaction.Leave))
	case spec.Does(command.Explores):
		return m.F("making the run shorter: attempt %d, %s cancels", replay.Done, m.Keys.Of(keyaction.Leave))
	case replay.Total > 0:
		return m.F("replaying %s of %s, %s cancels", status.Thousands(replay.Done), m.Status.Steps(replay.Total), m.Keys.Of(keyaction.Leave))
	default:
		return m.F("replaying step %s, %s cancels", status.Thousands(replay.Done), m.Keys.Of(keyaction.Leave))
	}
}

// waitingNote says how many lines wait, "" if there are none.
func (ta *typedAhead) waitingNote(m *State) string {
	return Unless(len(ta.waiting) == 0, m.Plural(len(ta.waiting), "1 line waits", "%d lines wait"))
}

// showNews names the events of the mode's news in the status row, unless that row has another text. So a reader sees
// a vote or a fault also in a view that has no place for it. The text never takes a second row from the picture. A
// still picture with a Ready has no news of another node.
func showNews(m *Model, f *frame.Frame) {
	step := m.mode.News(m)
	if step == 0 || f.Status != (frame.Status{}) || m.showsPlainRing() {
		return
	}
	in := m.Viewer.Situation()
	hasReady := f.Page == frame.ClusterPage && (!m.HasLesson() || m.mode.Lesson().Detail().HasReady()) || f.Page == frame.ReadyPage
	if hasReady && !in.Plays && !in.Passes && in.IsOfOther(m.Viewer.Step(step)) {
		return
	}
	const margins = 4
	news := grid.FirstClause(in.News(m.Language, m.Viewer.Step(step)), m.Width-margins)
	f.Status = frame.Status{Explains: true, Note: grid.ClipWords(news, m.Width-margins)}
}

// showsPlainRing reports whether a lesson has the ring for beginners. Its messages speak for themselves, and a caption would
// have words that the lesson has not explained.
func (m *State) showsPlainRing() bool {
	return m.HasLesson() && showsRing(m) && !m.mode.Lesson().Detail().HasReady()
}

// showsRing reports whether the user has asked for the ring. A small screen can still have the row.
func showsRing(m *State) bool { return m.Viewer.ViewName() == ringlayout.ViewName }

func (t *transit) on() bool { return len(t.pictures) > 0 }

// content returns the data of the panes for the visible picture.
func (t *transit) content(m *Model) *frame.Frame {
	if !t.on() {
		return m.Content(&m.Viewer)
	}
	f := m.Content(m.Viewer.Passing(t.pictures[0].Step))
	f.Newest, f.Motion, f.InTransit = min(f.Newest, max(t.newest, f.At)), t.pictures[0].Motion, true
	return f
}

// keysInLessons are the keys that are never a word of another kind in the text of a lesson, with their actions.
var keysInLessons = map[string]string{"space": keyaction.LessonNext.Name(), "backspace": keyaction.LessonBack.Name()}

// lessonWords returns the words of a span of a lesson for this screen.
func (m *Model) lessonWords(s walkthrough.Span) string {
	isSmall := m.Width < frame.FullWidth || m.Height < frame.FullHeight
	switch {
	case s.Other.OnTouch && m.appearance.touch, s.Other.OnSmall && isSmall:
		return s.Other.Text
	case s.Style == walkthrough.Literal && m.Keys.Charset.ASCII && utf8.RuneCountInString(s.Text) == 1 && !m.Touch():
		return m.Keys.Charset.Keys(s.Text)
	case s.Style == walkthrough.Literal:
		return cmp.Or(m.Keys.buttons[keysInLessons[s.Text]], s.Text)
	}
	return s.Text
}

// addExactKeys adds the keys of the pane to those at the end of the bottom line, if that has room.
func (km *Keymap) addExactKeys(m *Model, f *frame.Frame) {
	f.Exact.IsOffered = !m.HasLesson() && !m.Viewer.HasExact() && len(km.Row(keyaction.ExactReady).keys) > 0
	f.Exact.NamesKeys = m.Viewer.HasExact() && m.Width < exactKeysWidth
	if m.Viewer.HasExact() && !f.Exact.NamesKeys && m.Overlay == nil {
		f.Last = slices.Concat(ready.ExactKeys(f), f.Last)
	}
}

// IsShown reports whether the shown step belongs to the last run that "explore" has found.
func (fi *Finding) IsShown(m *State) bool {
	return fi.run != nil && m.Viewer.Lab() == fi.run.Lab && m.Viewer.At() <= fi.run.End
}

// ShowsHarm reports whether the screen shows the branch with which the question was answered.
func (fi *Finding) ShowsHarm(m *State) bool {
	return fi.run != nil && fi.run.askedAt != nil && m.Viewer.State().Branch.Name == fi.run.askedAt.found
}
