package screen

import (
	"cmp"
	"io"
	"slices"
	"strings"
	"syscall/js"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/muesli/termenv"

	"raftviz/cluster/say"
	"raftviz/ui/internal/link"
)

// This file shows the screens in a browser. cmd/raftviz/internal/web has the other side.
//
// In the page, the program has one thread, and gets the browser's events only while all goroutines wait. So long commands
// yield, and timers wait after each frame.

// webPage is the program in a page.
type webPage struct {
	*Screens
	// waiting is done as soon as no command runs. It is nil if nothing waits.
	waiting Action
	// place, spoken and buttons are what the page has got last.
	place   visiblePlace
	spoken  spoken
	buttons []Button
	// visited is set if the browser has gone to an address, which the next place replaces. stayed is set if the screen has
	// not followed, so that the place needs a new entry in the browser's history.
	visited, stayed bool
	// hasAddress is set once the page has sent its address. Until then it gets no frames, and shows its picture.
	hasAddress bool
	// restUntil is the earliest time for a frame that a timer asks for.
	restUntil time.Time
}

// RunPage shows the screens in the page until the user quits.
func RunPage(o Options) error {
	lipgloss.SetColorProfile(termenv.TrueColor)
	m, err := o.Open()
	if err != nil {
		return err
	}
	input, keys := io.Pipe()
	p := &webPage{Screens: NewScreens(m)}
	p.place = placeOf(m) // so that the address keeps its link until the page has sent it
	program := tea.NewProgram(p, tea.WithInput(input), tea.WithoutRenderer(), tea.WithoutSignalHandler())
	p.runIn(program)
	m.maxWait = time.Minute // the first update starts a cluster, which must run before the user types
	go func() {
		for {
			e := await(jsInputs.Call("read")).Get("value")
			if yielded = time.Now(); e.Get("kind").String() == "keys" {
				_, _ = io.WriteString(keys, e.Get("text").String())
			} else {
				program.Send(e)
			}
		}
	}()
	_, err = program.Run()
	return cmp.Or(p.Err(), err)
}

// Init starts no work, which would delay the first frame.
func (*webPage) Init() tea.Cmd { return nil }

func (p *webPage) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch e := msg.(type) {
	case js.Value:
		msg = p.message(e)
	case Timer:
		time.Sleep(time.Until(p.restUntil))
	}
	_, cmd := p.Screens.Update(msg)
	p.open[0].maxWait = maxWait
	if m, do := p.Top(), p.waiting; do != nil && m.running == nil {
		m.Overlay, p.waiting = nil, nil
		_, more := p.Screens.Update(func() { do(m) })
		cmd = tea.Batch(cmd, more)
	}
	p.showPlace()
	return p, cmd
}

// showPlace gives the page the address and the title of what is open, if they have changed.
func (p *webPage) showPlace() {
	if p.waiting != nil || !isSettled(p.Top()) {
		return
	}
	place := placeOf(p.Top())
	if place == p.place && !p.visited {
		return
	}
	fragment := ""
	if place.link != (link.Link{}) {
		fragment = place.link.String()
	}
	isNew := place.placeID != p.place.placeID && !p.visited || p.stayed
	jsPage.Call("showPlace", map[string]any{"screen": place.screen, "atHome": place.atHome}, fragment, place.title, isNew)
	p.place, p.visited, p.stayed = place, false, false
}

// View gives the frame to the page at once. Bubble Tea's renderer would wait for a timer, and measure each row again.
func (p *webPage) View() string {
	m := p.Top()
	defer m.Crash.Guard()
	if m.Width == 0 || m.Viewer.Len() == 0 {
		return ""
	}
	defer p.planRest(time.Now())
	f := m.Frame()
	if p.hasAddress {
		jsPage.Call("draw", m.drawFrame(f).Render(m.palette), m.Work.anyWouldBeLost(m), m.display().Look(m.appearance.Theme).Paper, m.appearance.Theme)
	}
	if s := spokenOf(m, f); s != p.spoken {
		jsPage.Call("speak", map[string]any{"lesson": s.lesson, "status": s.status, "dialog": s.dialog, "choice": s.choice})
		p.spoken = s
	}
	if all := touchButtons(m, f); !slices.Equal(all, p.buttons) {
		jsPage.Call("showButtons", say.Each(all, func(b Button) any { return map[string]any{"name": b.Name, "label": b.Label} }))
		p.buttons = all
	}
	return ""
}

// planRest holds the timers back for as long as a frame has taken, up to maxWait. Keys, and a command that has yielded, only
// get the thread when all goroutines wait. On a slow device, the next timer would always be due before that.
func (p *webPage) planRest(frameBegan time.Time) {
	p.restUntil = time.Now().Add(min(time.Since(frameBegan), maxWait))
}

// message returns the message for an Input of worker.ts.
func (p *webPage) message(e js.Value) tea.Msg {
	switch text := e.Get("text").String(); e.Get("kind").String() {
	case "button":
		return buttonPress(text)
	case "open":
		return p.whenIdle(func(m *Model) { openFiles(m, strings.Split(text, "\x00")) })
	case "start": // the address has no link
		return func() { p.visited, p.hasAddress = true, true }
	case "visit":
		p.hasAddress = true
		return p.whenIdle(func(m *Model) { p.visited, p.stayed = true, !visit(m, placeIn(e.Get("place")), text) })
	case "doubtful-download":
		return p.whenIdle(func(m *Model) { m.Status.ShowNote(m.F("this frame may not allow the download of %s", text)) })
	}
	p.Top().display().Light = e.Get("theme").String() != "dark"
	restyle(p.Top())
	for _, m := range p.open {
		m.appearance.NoMotion = !e.Get("motion").Bool()
		if e.Get("touch").Bool() {
			useTouch(m)
		}
	}
	return tea.WindowSizeMsg{Width: e.Get("cols").Int(), Height: e.Get("rows").Int()}
}

// whenIdle returns the message for an action that waits for the end of the running command.
func (p *webPage) whenIdle(do Action) tea.Msg { return func() { p.waiting = do } }

// placeIn returns the place that showPlace has given to the page, nil for undefined.
func placeIn(v js.Value) *placeID {
	if !v.Truthy() {
		return nil
	}
	return &placeID{v.Get("screen").Int(), v.Get("atHome").Bool()}
}
