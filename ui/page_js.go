package ui

import (
	"cmp"
	"io"
	"os"
	"strings"
	"syscall/js"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/muesli/termenv"

	"raftviz/ui/internal/link"
)

// This file shows the screens in a browser. cmd/raftviz/internal/web has the other side.

const (
	inPage         = true
	clipboardLimit = time.Hour // the browser may ask the user
)

// A page has no HTTP clients.
type httpPorts struct{}

func (Options) listen(string) (*httpPorts, error) { return nil, nil }
func (*Model) serve(func(tea.Msg)) func() error   { return func() error { return nil } }

// jsPage has the actions of page.ts, and jsInputs the queue of the inputs in worker.ts.
var jsPage, jsInputs = js.Global().Get("page"), js.Global().Get("inputs")

// await returns the value of a promise, which must not be rejected.
func await(promise js.Value) js.Value {
	result := make(chan js.Value, 1)
	callback := js.FuncOf(func(_ js.Value, args []js.Value) any { result <- args[0]; return nil })
	defer callback.Release()
	promise.Call("then", callback)
	return <-result
}

// yielded is when the program last got a message of the page.
var yielded time.Time

// yield lets the screen handle keys during long work, because WebAssembly does not preempt goroutines.
func yield() {
	if time.Since(yielded) > 20*time.Millisecond {
		await(js.Global().Call("pause"))
		yielded = time.Now()
	}
}

func chooseFiles(*Model) { jsPage.Call("show", "choose") }

// setAddress sets the link that a reload opens.
func setAddress(l link.Link) { jsPage.Call("setAddress", l.String()) }

func systemClipboard() func(text string) error {
	return func(text string) error {
		if !await(jsPage.Call("copy", text)).Bool() {
			return os.ErrPermission
		}
		return nil
	}
}

// webPage is the program in a page.
type webPage struct {
	*screens
	// waiting has a link, or paths, to open as soon as no command runs.
	waiting []string
}

// RunPage shows the screens in the page until the user quits. It exists only for GOOS=js.
func RunPage(a Appearance) error {
	lipgloss.SetColorProfile(termenv.TrueColor)
	m, err := Options{Home: true, Appearance: a}.open()
	if err != nil {
		return err
	}
	input, keys := io.Pipe()
	p := &webPage{screens: &screens{open: []*Model{m}}}
	program := tea.NewProgram(p, tea.WithInput(input), tea.WithoutRenderer(), tea.WithoutSignalHandler())
	p.quit, m.crash = program.Quit, &crash{engine: m.engine, quit: program.Quit}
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
	return cmp.Or(p.crashed(), m.failure, err)
}

// Init starts no work, which would delay the first frame.
func (*webPage) Init() tea.Cmd { return nil }

func (p *webPage) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if e, ok := msg.(js.Value); ok {
		msg = p.message(e)
	}
	_, cmd := p.screens.Update(msg)
	p.open[0].maxWait = maxWait
	if m := p.top(); p.waiting != nil && m.running == nil {
		m.overlay = nil
		_, more := p.screens.Update(func() { openFiles(m, p.waiting) })
		p.waiting, cmd = nil, tea.Batch(cmd, more)
	}
	return p, cmd
}

// View gives the frame to the page at once. Bubble Tea's renderer would wait for a timer, and measure each row again.
func (p *webPage) View() string {
	jsPage.Call("draw", p.screens.View(), p.top().anyWork())
	return ""
}

// message returns the message for an Input of worker.ts.
func (p *webPage) message(e js.Value) tea.Msg {
	switch text := e.Get("text").String(); e.Get("kind").String() {
	case "button":
		return func() { pressButton(p.top(), text) }
	case "open":
		return func() { p.waiting = strings.Split(text, "\x00") }
	}
	lipgloss.SetHasDarkBackground(e.Get("theme").String() == "dark")
	for _, m := range p.open {
		m.palette = onTerminal(m.appearance.Theme)
	}
	return tea.WindowSizeMsg{Width: e.Get("cols").Int(), Height: e.Get("rows").Int()}
}

// pressButton does what a button below the screen says. If the cluster is covered, the button acts as esc.
func pressButton(m *Model, name string) {
	switch inLesson := map[string]string{"step": "lesson-next", "back": "lesson-back"}[name]; {
	case name == "home-screen":
		m.overlay = nil
		m.named(name).perform(m)
	case m.overlay != nil:
		m.overlay.key(m, tea.KeyMsg{Type: tea.KeyEsc})
	case name == "share":
		share(m)
	case inLesson != "" && m.walk != nil && !m.away():
		m.named(inLesson).perform(m)
	default:
		m.named(name).perform(m)
	}
}
