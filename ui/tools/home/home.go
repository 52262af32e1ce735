// Package home has the home screen and the menu of the examples. It owns these overlays. It calls package screen, and rest
// and debugger for their items.
package home

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"sync"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
	"raftviz/ui/screen"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/tools/debugger"
	"raftviz/ui/tools/rest"
)

// Tool opens the home screen and the menu of the examples.
type Tool struct{ screen.NoHooks }

// Equip binds the key of the home screen.
func (Tool) Equip(m *screen.Model, _ screen.Options) error {
	m.Keys.Bind(keyaction.HomeScreen, open)
	return nil
}

// Takes opens the menus of the examples and of the rescued sessions.
func (Tool) Takes(m *screen.Model, in screen.Input) bool {
	switch in.Menu {
	case screen.ExamplesMenu:
		openExamples(m)
	case screen.RescuedMenu:
		openRescued(m)
	default:
		return false
	}
	return true
}

// homeScreen is the overlay. It says what the program is, and has a menu of what to do next.
type homeScreen struct {
	screen.Menu
	// courseSummary describes the course and the reader's position in it. It is "" until the course was read.
	courseSummary string
	// isHidden is set if the program does not begin with the home screen.
	isHidden bool
}

// IsLoaded reports whether the course was read.
func (h *homeScreen) IsLoaded() bool { return h.courseSummary != "" }

// open opens the home screen above this screen, and pauses a lab that plays.
func open(m *screen.Model) {
	if m.Home != nil {
		return
	}
	m.Player.PauseLab(m)
	h := &homeScreen{}
	h.Items = h.items
	m.Home = &screen.Cover{Home: h, Menu: &h.Menu, Status: m.Status.Current()}
	h.Refresh(m)
	m.Overlay = m.Home
	m.Status.Clear()
}

// Refresh reads the files on which the content depends. The reader's progress changes while a lesson
// covers the home screen. Drawing the picture and reading the course take longer than a frame, so both run in the
// background. They run in this order, because in a browser they share one thread, and the picture is seen first.
func (h *homeScreen) Refresh(m *screen.Model) {
	h.isHidden, h.courseSummary = screen.HidesHome(m.Role()), ""
	in, role, course, canPresent := m.Language, m.Role(), m.Lessons, m.CanPresent()
	readCourse := func() tea.Msg {
		progress, _ := role.OpenProgress() // the menu of the lessons shows an error
		lessons := course.Summary(in, progress, canPresent)
		return func() { h.courseSummary = lessons }
	}
	m.Async(func() tea.Msg {
		drawHomePictures(in.Code())
		return func() { m.Async(readCourse) }
	})
}

// items returns the menu. Each item keeps the row that it has at the start of the program, so the ways back come last.
func (h *homeScreen) items(m *screen.Model) []screen.Item {
	byHand := screen.Item{Does: m.T("Step by hand"), Line: m.T("debug it Ready by Ready, or stage by stage"), Act: func(m *screen.Model) { m.Open(screen.Options{Guided: true}) }}
	switch own := ownCluster(m); {
	case own == nil, own.Viewer.State().Settings.Delay > 0 && own.Viewer.Newest() == 0:
	case own.Viewer.Newest() == 0:
		byHand.Act = screen.ReturnTo(own)
	default:
		byHand.Line = m.T("a new cluster; your old one stays open")
	}
	more := screen.Item{Does: m.T("Examples"), Line: m.T("a put, a snapshot, a crash, raftexample and more"), Act: openExamples}
	if m.Viewer.RunsExample() {
		more.Line = m.T("six tours of raftexample, and more")
	}
	var files []screen.Item
	if screen.WhyNoFiles(m) == "" {
		files = []screen.Item{{Does: m.T("Open your own cluster"), Line: m.T("log files or data directories of etcd"), Act: screen.ChooseFiles}}
	}
	return slices.Concat([]screen.Item{
		{Does: m.T("Explore a cluster"), Line: m.T("see an election, then put keys and crash nodes"), Act: screen.ShowExample("election")},
		{Does: m.T("Classroom walkthrough"), Line: cmp.Or(h.courseSummary, m.T("lessons, with questions and tasks")), Act: (*screen.Model).OpenCourse},
		byHand,
		{Does: m.T("Tick by tick"), Line: m.T("debug it with messages that take one tick"), Act: func(m *screen.Model) { m.Open(screen.Options{Guided: true, ByTicks: true}) }},
		more,
	}, files, rest.HomeItems(m), screen.ToolOf[*debugger.Tool](m).HomeItems(m), waysBack(m))
}

// waysBack returns the items that lead to a screen that is open already.
func waysBack(m *screen.Model) (items []screen.Item) {
	if !m.Home.AtStart {
		items = append(items, backItem(m))
	}
	if b := m.Below; b != nil && b.Viewer.Newest() > 0 {
		items = append(items, screen.Item{Does: m.T("Back to the one before"), Line: m.F("it is still at step %d; closes this one", b.Viewer.At()), Act: screen.LeaveForBelow})
	}
	return items
}

// backItem returns the item that closes the home screen.
func backItem(m *screen.Model) screen.Item {
	back := screen.Item{Does: m.Say(m.Mode().Traits().Back), Line: m.F("it is still at step %d", m.Viewer.At()), Act: screen.CloseHome}
	if m.Viewer.ClusterRuns() {
		back.Line = m.T("it is still running")
	}
	if own := ownCluster(m); m.Mode().Traits().Narrated && own != nil && own != m && own.Viewer.Newest() > 0 {
		back.Does = m.T("Back to the example") // the user has a cluster of their own
	}
	return back
}

// ownCluster returns the screen on which the user steps by hand, nil for none.
func ownCluster(m *screen.Model) *screen.Model {
	return screen.FindScreen(m, func(m *screen.Model) bool { return m.Mode().Traits().ByHand || m.Home != nil && m.Home.AtStart })
}

func (h *homeScreen) Press(m *screen.Model, k tea.KeyMsg) {
	switch m.Keys.ActionIn(screen.OnMain, k) {
	case keyaction.Quit:
		screen.Quit(m)
	case keyaction.Help:
		m.Keys.Row(keyaction.Help).Do(m)
	case keyaction.Command:
		m.OpenPrompt("")
	case keyaction.Leave, keyaction.HomeScreen:
		if m.Busy() {
			m.Stop()
		} else {
			screen.CloseHome(m)
		}
	default:
		if k.String() == "x" && m.Role().Rights().Files {
			h.toggle(m)
			return
		}
		if k.String() == screen.RescuedKey && m.Home.Rescued > 0 {
			openRescued(m)
			return
		}
		h.Menu.Press(m, k)
		m.Status.Refuse(h.Refused)
	}
}

// Show sets the keys of the home screen. Model.Frame also calls Content, because the home screen stays
// visible below other overlays.
func (h *homeScreen) Show(m *screen.Model, f *frame.Frame) {
	never := m.Within("key", "do not show this at the start")
	if h.isHidden {
		never = m.Within("key", "show this at the start")
	}
	down := m.Keys.PlaceHint(m.Keys.Row(keyaction.MenuDown))
	f.Keys = []frame.Hint{{Key: m.Keys.Of(keyaction.MenuChoose), Does: m.Within("key", "start")}, {Key: down.Key, Does: down.Does}}
	if !m.Home.AtStart {
		f.Keys = append(f.Keys, frame.Hint{Key: m.Keys.Of(keyaction.Leave), Does: m.Within("screen", "back")})
	}
	if m.Home.Rescued > 0 {
		f.Keys = append(f.Keys, frame.Hint{Key: screen.RescuedKey, Does: m.T("unsaved sessions")})
	}
	if m.Role().Rights().Files {
		f.Keys = append(f.Keys, frame.Hint{Key: "x", Does: never})
	}
	f.Last = []frame.Hint{{Key: m.Keys.Of(keyaction.Help), Does: m.Keys.KeyText("help")}, {Key: m.Keys.Of(keyaction.Quit), Does: m.QuitHint()}}
}

// Content returns the content of the home screen.
func (h *homeScreen) Content(m *screen.Model) *frame.Home {
	s, items := m.ShownStatus(), h.Items(m)
	about := m.T("Three real nodes of etcd's raft run in this terminal. Watch them elect a leader, save, replicate and commit. Then break them, and see what happens.")
	if screen.InPage {
		about = m.T("Three real nodes of etcd's raft run in this page. Watch them elect a leader, save, replicate and commit. Then break them, and see what happens.")
	}
	if hint := screen.ThemeHint(&m.State); hint != "" {
		about += "\n" + hint
	}
	if m.Home.Rescued > 0 {
		about += "\n\n" + subject.Sentences(screen.SayRescued(&m.State, m.Home.Rescued), m.F("Press %s for the list.", screen.RescuedKey))
	}
	shown := &frame.Home{
		About: about, Picture: homePicture(m),
		Last: m.F("%s or :%s opens this screen again at any time.", m.Keys.Of(keyaction.HomeScreen), screen.HomeWord), Chosen: h.Selected(items),
	}
	if s.Error || s.Busy || s.Explains {
		shown.Note, shown.Error = s.Note, s.Error
	} else {
		shown.Note, _ = m.Role().Reconnect(m)
	}
	for _, it := range items {
		shown.Menu = append(shown.Menu, frame.MenuItem{Does: it.Does, Line: it.Line})
	}
	return shown
}

// toggle hides the home screen at the start of the program, or shows it there again.
func (h *homeScreen) toggle(m *screen.Model) {
	defer h.Refresh(m)
	file := screen.HiddenFile()
	var err error
	if h.isHidden {
		err = os.Remove(file)
	} else {
		err = cmp.Or(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, nil, 0o600))
	}
	switch {
	case err != nil:
		m.Status.ShowError(m.F("this cannot be saved: %v", err))
	case h.isHidden:
		m.Status.Show(frame.Status{Note: m.T("raftviz will begin with this screen"), Explains: true})
	default:
		m.Status.Show(frame.Status{Note: m.F("raftviz will begin with a cluster; %s opens this screen", m.Keys.Of(keyaction.HomeScreen)), Explains: true})
	}
}

// homeScript ends while the leader's two MsgApp with x=1 are in flight.
var homeScript = []string{"settle", "campaign 1", "run 1 settled", "tick 2 6", "tick 3 3", "put x 1", "stage 1 4"}

// homePictures has a *grid.Grid for each homePictureKey. All users of a class share them.
var homePictures sync.Map

type homePictureKey struct {
	language string
	signs    frame.Signs
}

// homePicture returns the picture in the user's language, nil if the screen has no room for it. Until drawHomePictures has run,
// it returns an empty grid, so that the menu does not move when the picture appears.
func homePicture(m *screen.Model) *grid.Grid {
	if !scene.HasShowcase(m.Width, m.Height) {
		return nil
	}
	if picture, ok := homePictures.Load(homePictureKey{m.Language.Code(), m.Keys.Charset}); ok {
		return picture.(*grid.Grid)
	}
	return new(grid.Grid)
}

// drawHomePictures runs homeScript, and caches its last frame in Unicode and in ASCII. The lab is in memory, so that no
// temporary files stay if the user quits meanwhile.
func drawHomePictures(language string) {
	if _, ok := homePictures.Load(homePictureKey{language, frame.Signs{ASCII: true}}); ok {
		return
	}
	lab, err := cluster.NewInMemory(setting.Defaults())
	if err != nil {
		return
	}
	look := screen.Appearance{Language: lang.Of(language), StartsWithRing: true, NoNumbers: true, NoMotion: true}
	h, err := screen.NewHeadless(screen.Options{Session: session.With(lab), Commands: homeScript, Appearance: look}, frame.FullWidth, frame.FullHeight)
	if err != nil {
		return
	}
	defer h.Close()
	for _, signs := range []frame.Signs{{}, {ASCII: true}} {
		f := h.Frame()
		f.Signs = signs
		homePictures.Store(homePictureKey{language, signs}, scene.DrawShowcase(f))
	}
}

// openExamples opens the menu of the examples.
func openExamples(m *screen.Model) {
	m.OpenMenu(screen.Menu{Title: m.T("examples"), Items: func(m *screen.Model) []screen.Item {
		var items []screen.Item
		if m.Viewer.RunsExample() {
			items = slices.Concat([]screen.Item{{Does: m.Say(debugger.ToursTitle), IsHeading: true}}, screen.ToolOf[*debugger.Tool](m).TourItems(m), []screen.Item{{Does: m.T("on raftviz's own nodes"), IsHeading: true}})
		}
		for _, e := range examples.All {
			if isModel := e.View == "inside"; isModel && m.Viewer.RunsExample() { // the tours show the real program
				continue
			}
			items = append(items, screen.Item{Does: m.Say(e.Title), Line: screen.ExamplesMenu + " " + e.Name, Act: screen.ShowExample(e.Name)})
		}
		return items
	}})
}
