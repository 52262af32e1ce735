package screen

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen/keyaction"
)

// home is the home screen. It says what the program is, and has a menu of what to do next. It covers a
// screen, which stays as it is. If the user opens another screen, they return to the home screen later.
type home struct {
	Menu
	// atStart is set if the program has begun with the home screen, so that there is nothing to return to.
	atStart bool
	// status is the status row of the screen that the home screen covers.
	status frame.Status
	// lessons describes the course and the reader's position in it. It is "" until the course was read.
	lessons string
	// hidden is set if the program does not begin with the home screen.
	hidden bool
	// rescued is the number of rescued sessions that it mentions.
	rescued int
}

// openHome opens the home screen above this screen, and pauses a lab that plays.
func openHome(m *Model) {
	if m.home != nil {
		return
	}
	m.pauseLab()
	m.home = &home{Menu: Menu{Items: homeItems}, status: m.Status.Current()}
	m.home.At = len(homeItems(m)) - len(curlItems(m)) - len(raftexampleItems(m)) - 1
	m.home.refresh(m)
	m.overlay = m.home
	m.Status.Clear()
}

// AtHome reports whether the home screen covers this screen.
func (s *stacked) AtHome() bool { return s.home != nil }

// ShowAnswer is ShowNote for the answer to a line of the prompt, which the home screen shows too.
func (m *Model) ShowAnswer(note string) {
	m.Status.Show(frame.Status{Note: note, Explains: m.AtHome()})
}

// refresh reads the files on which the content depends. The reader's progress changes while a lesson
// covers the home screen. Drawing the picture and reading the course take longer than a frame, so both run in the
// background. They run in this order, because in a browser they share one thread, and the course takes seconds.
func (h *home) refresh(m *Model) {
	h.hidden, h.lessons = hidesHome(m.role), ""
	in, role, course, canPresent := m.Language, m.role, m.lessons, m.canPresent()
	readCourse := func() tea.Msg {
		progress, _ := role.OpenProgress() // the menu of the lessons shows an error
		lessons := course.Summary(in, progress, canPresent)
		return func() { h.lessons = lessons }
	}
	m.Async(func() tea.Msg {
		drawHomePictures(in.Code())
		return func() { m.Async(readCourse) }
	})
}

// closeHome returns to the screen that the home screen covers.
func closeHome(m *Model) {
	h := m.home
	m.home, m.overlay = nil, nil
	m.Status.Show(h.status)
	if h.atStart {
		m.mode.welcome(m)
	}
}

// homeItems returns the menu, which has at most eight items. The first five keep their rows. The sixth is the last of
// otherHomeItems, and the rest of those follows the examples in their menu. The last two lead to curl and to raftexample.
func homeItems(m *Model) []Item {
	byHand := Item{Does: m.T("Step by hand"), Line: m.T("debug it Ready by Ready, or stage by stage"), Act: func(m *Model) { m.Open(Options{told: true}) }}
	switch own := ownCluster(m); {
	case own == nil, own.Viewer.State().Settings.Delay > 0 && own.Viewer.Newest() == 0:
	case own.Viewer.Newest() == 0:
		byHand.Act = returnTo(own)
	default:
		byHand.Line = m.T("a new cluster; your old one stays open")
	}
	others := otherHomeItems(m)
	hidden := max(len(others)-1, 0)
	more := Item{Does: m.T("Examples"), Line: m.T("a put, a snapshot, a crash, raftexample and more"), Act: func(m *Model) { openExamples(m, others[:hidden]...) }}
	if m.Viewer.RunsExample() {
		more.Line = m.T("six tours of raftexample, and more")
	}
	if hidden > 0 {
		more.Does = m.T("Examples and more")
	}
	return slices.Concat([]Item{
		{Does: m.T("Explore a cluster"), Line: m.T("see an election, then put keys and crash nodes"), Act: showExample("election")},
		{Does: m.T("Classroom walkthrough"), Line: cmp.Or(m.home.lessons, m.T("lessons, with questions and tasks")), Act: (*Model).OpenCourse},
		byHand,
		{Does: m.T("Tick by tick"), Line: m.T("debug it with messages that take one tick"), Act: func(m *Model) { m.Open(Options{told: true, byTicks: true}) }},
		more,
	}, others[hidden:], curlItems(m), raftexampleItems(m))
}

// otherHomeItems returns the items that are not always possible.
func otherHomeItems(m *Model) (items []Item) {
	if whyNoFiles(m) == "" {
		items = append(items, Item{Does: m.T("Open your own cluster"), Line: m.T("log files or data directories of etcd"), Act: chooseFiles})
	}
	if b := m.below; b != nil && b.Viewer.Newest() > 0 {
		items = append(items, Item{Does: m.T("Back to the one before"), Line: m.F("it is still at step %d; closes this one", b.Viewer.At()), Act: leaveForBelow})
	}
	if !m.home.atStart {
		items = append(items, backItem(m))
	}
	return items
}

// backItem returns the item that closes the home screen.
func backItem(m *Model) Item {
	back := Item{Does: m.Say(m.mode.Traits().Back), Line: m.F("it is still at step %d", m.Viewer.At()), Act: closeHome}
	if m.Viewer.ClusterRuns() {
		back.Line = m.T("it is still running")
	}
	if own := ownCluster(m); m.mode.Traits().narrated && own != nil && own != m && own.Viewer.Newest() > 0 {
		back.Does = m.T("Back to the example") // the user has a cluster of their own
	}
	return back
}

// ownCluster returns the screen on which the user steps by hand, nil for none.
func ownCluster(m *Model) *Model {
	return findScreen(m, func(m *Model) bool { return m.mode.Traits().byHand || m.home != nil && m.home.atStart })
}

// findScreen returns m, or the first screen below it that matches. It returns nil if there is none, or if the user would
// lose something with the screens above it.
func findScreen(m *Model, matches func(*Model) bool) *Model {
	for ; m != nil; m = m.below {
		if matches(m) {
			return m
		}
		if !m.isDisposable() {
			break
		}
	}
	return nil
}

// returnTo returns the action that shows the cluster of a screen, and closes the screens above it.
func returnTo(own *Model) Action {
	return func(m *Model) {
		leaveUpTo(m, own)
		if own.home != nil {
			closeHome(own)
		}
	}
}

// leaveUpTo closes a screen and those below it, down to one that stays.
func leaveUpTo(m, stays *Model) {
	for ; m != stays; m = m.below {
		m.leave()
	}
}

// leaveForBelow closes the screen that the home screen covers, and shows the one below it.
func leaveForBelow(m *Model) {
	closeHome(m)
	if m.below.home != nil {
		closeHome(m.below)
	}
	quit(m)
}

func (h *home) key(m *Model, k tea.KeyMsg) {
	switch m.Keys.actionIn(onMain, k) {
	case keyaction.Quit:
		quit(m)
	case keyaction.Help:
		openHelp(m)
	case keyaction.Command:
		m.openPrompt("")
	case keyaction.Leave, keyaction.HomeScreen:
		if m.running != nil {
			m.stop()
		} else {
			closeHome(m)
		}
	default:
		if k.String() == "x" && m.role.Rights().Files {
			h.toggle(m)
			return
		}
		if k.String() == rescuedKey && h.rescued > 0 {
			openRescued(m)
			return
		}
		h.Menu.key(m, k)
		m.Status.Refuse(h.refused)
	}
}

// show sets the keys of the home screen. Model.Frame also calls shown, because the home screen stays
// visible below other overlays.
func (h *home) show(m *Model, f *frame.Frame) {
	never := m.Within("key", "do not show this at the start")
	if h.hidden {
		never = m.Within("key", "show this at the start")
	}
	down := m.Keys.placeHint(m.Keys.row(keyaction.MenuDown))
	f.Keys = []frame.Hint{{Key: m.Keys.Of(keyaction.MenuChoose), Does: m.Within("key", "start")}, {Key: down.Key, Does: down.Does}}
	if !h.atStart {
		f.Keys = append(f.Keys, frame.Hint{Key: m.Keys.Of(keyaction.Leave), Does: m.Within("screen", "back")})
	}
	if h.rescued > 0 {
		f.Keys = append(f.Keys, frame.Hint{Key: rescuedKey, Does: m.T("unsaved sessions")})
	}
	if m.role.Rights().Files {
		f.Keys = append(f.Keys, frame.Hint{Key: "x", Does: never})
	}
	f.Last = []frame.Hint{{Key: m.Keys.Of(keyaction.Help), Does: m.Keys.keyText("help")}, {Key: m.Keys.Of(keyaction.Quit), Does: m.quitHint()}}
}

// shown returns the content of the home screen.
func (h *home) shown(m *Model) *frame.Home {
	s, items := m.shownStatus(), h.Items(m)
	about := m.T("Three real nodes of etcd's raft run in this terminal. Watch them elect a leader, save, replicate and commit. Then break them, and see what happens.")
	if inPage {
		about = m.T("Three real nodes of etcd's raft run in this page. Watch them elect a leader, save, replicate and commit. Then break them, and see what happens.")
	}
	if hint := themeHint(m); hint != "" {
		about += "\n" + hint
	}
	if h.rescued > 0 {
		about += "\n\n" + subject.Sentences(sayRescued(m, h.rescued), m.F("Press %s for the list.", rescuedKey))
	}
	shown := &frame.Home{
		About: about, Picture: homePicture(m),
		Last: m.F("%s or :%s opens this screen again at any time.", m.Keys.Of(keyaction.HomeScreen), homeWord), Chosen: h.selected(items),
	}
	if s.Error || s.Busy || s.Explains {
		shown.Note, shown.Error = s.Note, s.Error
	} else {
		shown.Note, _ = m.role.Reconnect(m)
	}
	for _, it := range items {
		shown.Menu = append(shown.Menu, frame.MenuItem{Does: it.Does, Line: it.Line})
	}
	return shown
}

// hiddenFile returns the file whose existence hides the home screen at the start, "" if the user has
// no directory for it.
func hiddenFile() string { return config.StateFile("home-hidden") }

// hidesHome reports whether the user has hidden the home screen at the start.
func hidesHome(user Role) bool {
	if !user.Rights().Files {
		return false
	}
	_, err := os.Stat(hiddenFile())
	return err == nil
}

// toggleHome hides the home screen at the start of the program, or shows it there again.
func (h *home) toggle(m *Model) {
	defer h.refresh(m)
	file := hiddenFile()
	var err error
	if h.hidden {
		err = os.Remove(file)
	} else {
		err = cmp.Or(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600))
	}
	switch {
	case err != nil:
		m.Status.ShowError(m.F("this cannot be saved: %v", err))
	case h.hidden:
		m.Status.Show(frame.Status{Note: m.T("raftviz will begin with this screen"), Explains: true})
	default:
		m.Status.Show(frame.Status{Note: m.F("raftviz will begin with a cluster; %s opens this screen", m.Keys.Of(keyaction.HomeScreen)), Explains: true})
	}
}
