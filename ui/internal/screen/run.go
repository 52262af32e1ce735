package screen

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/term"
	"github.com/muesli/termenv"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/engine"
	"raftviz/ui/internal/player"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// Options say how the screen starts.
type Options struct {
	// DataDir is the directory for the files of the nodes, "" for a temporary one.
	DataDir string
	// Script is the path of a script to run first, "" for none.
	Script string
	// Seed is the seed of the cluster if SeedSet is set.
	Seed    uint64
	SeedSet bool
	// Nodes is the number of nodes, 0 for the default of the command cluster. If the script begins
	// with a cluster command, Seed and Nodes are ignored.
	Nodes int
	// Raft has the versions of raft for the first cluster, for examples and for typed commands, unless they name others.
	Raft view.Versions
	// HTTP is the address of the REST API of node 1: HOST:PORT. If it is "", no node has a REST
	// API. The other nodes have the same host and the ports of raftexample.
	HTTP string
	// Walk is a lesson, instead of Script, Seed and Nodes; nil for none.
	Walk *Walk
	// Session has a lab that runs already, instead of all of the above; nil for none.
	Session *session.Session
	// linked is the mode of a Session that comes from a link, else nil.
	linked *linkedMode
	// Live is a live cluster, instead of all of the above; nil for a lab.
	Live *Live
	// Recording is the recording of a real cluster, instead of all of the above; nil for none.
	Recording *Recording
	// Home is set if the program begins with the home screen, unless the user has hidden that.
	Home bool
	// example is an example, instead of Script, Seed and Nodes; nil for none.
	example *example
	// paused is set if the example does not play by itself.
	paused bool
	// told is set for a newcomer's lab: see narrator.guides.
	told bool
	// Hall has the class to which the user presents the lesson, nil for none.
	Hall *Hall
	// Commands are the lines that run first, instead of Script, Seed and Nodes. The first one is a cluster command.
	Commands []string
	// Untrusted is set if the commands come from a link.
	Untrusted bool
	// follow is the mode of a screen that follows another one, else nil.
	follow *follows
	// Role is the user's role. It is nil for the first screen of the user who has started the process.
	Role Role
	Appearance
	// Course is set if the program begins with the list of lessons, above the home screen.
	Course bool
}

// Appearance has the settings of the screen. The zero value has the defaults.
type Appearance struct {
	// Language is the language of the screen. The zero value is English.
	lang.Language
	// Theme is the name of a theme, "" for auto.
	Theme string
	// ASCII is set if the screen may have only ASCII characters.
	ASCII bool
	// NoMouse is set if the terminal keeps the mouse for itself.
	NoMouse bool
	// NoMotion is set if the screen shows only still pictures.
	NoMotion bool
	// View is the name of the view at the start, "" for the first one.
	View string
	// Speed is the speed of playing, as a multiple of four steps a second. 0 stands for 1.
	Speed float64
	// Keys has the keys of actions that do not have their default keys, by the name of the action.
	// The values must come from package config, which checks them.
	Keys map[string][]string
	// PageURL is the address of raftviz's page for links, "" for none.
	PageURL string
	// touch is set for the page on a touch screen.
	touch bool
}

// Check returns an error if the theme, the view or the speed does not exist.
func (a Appearance) Check() error {
	if _, ok := paint.Named(cmp.Or(a.Theme, paint.Auto)); !ok {
		return say.Errorf("theme %q is unknown; allowed are %s", a.Theme, paint.Allowed())
	}
	if _, ok := frame.ParsePage(a.View); !ok && a.View != "" {
		return say.Errorf("view %q is unknown; allowed are %s", a.View, strings.Join(frame.PageNames(), ", "))
	}
	if _, ok := player.ParseSpeed(a.Speed); !ok {
		names := say.Each(config.Speeds, func(s float64) string { return fmt.Sprint(s) })
		return say.Errorf("speed %v is unknown; allowed are %s", a.Speed, strings.Join(names, ", "))
	}
	return nil
}

func (m *Model) applyAppearance(a Appearance) error {
	if err := a.Check(); err != nil {
		return usageError(err)
	}
	m.appearance, m.Language = a, a.Language
	if a.touch {
		useTouch(m)
	}
	if a.View != "" {
		m.page, _ = frame.ParsePage(a.View)
	}
	if why := whyNoReport(m); m.page == frame.ReportPage && why != "" {
		return usageError(say.Errorf("view %q: %s", a.View, why))
	}
	m.play.Speed, _ = player.ParseSpeed(a.Speed)
	m.remap(a.Keys)
	return nil
}

// onTerminal returns the colours of a theme for this terminal, none if Colourless reports true.
func onTerminal(theme string) *grid.Palette {
	if Colourless() {
		theme = paint.NoColor
	}
	return grid.NewPalette(LookOf(theme, lipgloss.HasDarkBackground()), lipgloss.ColorProfile())
}

// keptSteps is the number of steps that a branch of the screen keeps in memory.
const keptSteps = 1_000_000

// Colourless reports whether the terminal has no colours, or NO_COLOR is set.
func Colourless() bool { return lipgloss.ColorProfile() == termenv.Ascii }

// LookOf returns the look of a theme. An unknown name stands for auto.
func LookOf(theme string, onDark bool) *grid.Look {
	t, ok := paint.Named(theme)
	if !ok {
		t, _ = paint.Named(paint.Auto)
	}
	return t.Look(onDark)
}

// Exit codes.
const (
	exitUsage  = 2
	exitCrash  = 70
	exitSignal = 128 // plus the number of the signal
)

// ExitError is an error with the exit status of the program.
type ExitError struct {
	Code int
	// Err is nil if there is nothing to print.
	Err error
}

func usageError(err error) error { return &ExitError{Code: exitUsage, Err: err} }

func (e *ExitError) Error() string { return e.In(say.Printer{}) }

// In returns the error in the language of the printer.
func (e *ExitError) In(p say.Printer) string {
	if e.Err == nil {
		return fmt.Sprintf("exit status %d", e.Code)
	}
	return p.Say(e.Err)
}

func (e *ExitError) Unwrap() error { return e.Err }

// What to do without a terminal that can show the screen.
const (
	InsteadOfLab       say.Word = "; `raftviz run` runs a script without a screen"
	InsteadOfServe     say.Word = "; `raftviz serve` without a lesson needs none"
	InsteadOfLive      say.Word = "; --headless runs without a screen"
	InsteadOfRecording say.Word = "; --report prints what went wrong without a screen"
)

// CheckTerminal returns an *ExitError if the program has no terminal that can show the screen. The
// error ends with a way to work without a screen: one of the constants below.
func CheckTerminal(instead say.Word) error {
	switch name := os.Getenv("TERM"); {
	case !term.IsTerminal(os.Stdout.Fd()):
		return usageError(say.Errorf("the screen needs a terminal, but standard output is not one%s", instead))
	case !term.IsTerminal(os.Stdin.Fd()):
		return usageError(say.Errorf("the screen needs a terminal, but standard input is not one%s", instead))
	case name == "dumb", name == "" && runtime.GOOS != "windows": // Windows does not set TERM
		return usageError(say.Errorf("the screen cannot be drawn on a terminal with TERM=%q%s", name, instead))
	}
	return nil
}

// Run shows the screen until the user quits. It always restores the terminal. The error can be an
// *ExitError: with status 2 for wrong options or without a terminal, 70 after a bug, and 128+n
// after signal n.
func Run(ctx context.Context, o Options) error {
	instead := InsteadOfLab
	switch {
	case o.Live != nil:
		instead = InsteadOfLive
	case o.Recording != nil:
		instead = InsteadOfRecording
	}
	if err := CheckTerminal(instead); err != nil {
		return err
	}
	m, err := o.Open()
	if err != nil {
		return err
	}
	return cmp.Or(m.loop(ctx), m.Close())
}

// Open returns the screen for the options. The caller must close it.
func (o Options) Open() (*Model, error) {
	o.Role = o.chooseRole()
	m, err := o.model()
	if err != nil {
		return nil, err
	}
	m.role, m.raft = o.Role, o.Raft
	m.role.Equip(m)
	if err := m.applyAppearance(o.Appearance); err != nil {
		return nil, cmp.Or(err, m.Close())
	}
	if o.Course || o.Home && !m.hidesHome() {
		if n, ok := m.mode.(*narrator); ok {
			n.guides = true
		}
		openHome(m)
		m.home.atStart, m.home.At = true, 0
	}
	if o.Course {
		openCourse(m)
	}
	return m, nil
}

func (o Options) chooseRole() Role {
	switch {
	case o.Role != nil:
		return o.Role
	case o.Hall != nil:
		return &presenter{hall: o.Hall}
	}
	return localUser{}
}

func (o Options) palette() *grid.Palette { return o.Role.Palette(o.Theme) }

// model returns the screen for the options.
func (o Options) model() (*Model, error) {
	if o.follow != nil {
		return o.follow.model(o.palette()), nil
	}
	if o.Recording != nil {
		return o.Recording.model(o.palette()), nil
	}
	if o.Live != nil {
		m := newModel(o.Live.Session, o.palette(), "") // an empty line does nothing
		m.mode = &liveMode{Live: o.Live}
		return m, nil
	}
	if o.Session != nil {
		o.Session.Keep(keptSteps)
		m := newModel(o.Session, o.palette(), "")
		m.mode = labMode{keepsFiles: o.DataDir != ""}
		if o.linked != nil {
			m.mode = o.linked
		}
		return m, nil
	}
	if o.Walk != nil {
		return o.Walk.model(o)
	}
	return o.lab()
}

// lab returns a screen with a new lab.
func (o Options) lab() (*Model, error) {
	s, err := o.readScript()
	if err != nil {
		return nil, usageError(err)
	}
	lines, err := o.lines(s)
	if err != nil {
		return nil, usageError(err)
	}
	ports, err := o.listen(lines[0])
	if err != nil {
		return nil, usageError(err)
	}
	m := newModel(o.Role.NewSession(o), o.palette(), lines...)
	lab := labMode{keepsFiles: o.DataDir != ""}
	m.ports, m.mode = ports, lab
	m.saved, m.dataDir = savedSessionOf(s), o.DataDir
	if guides := o.told || o.example != nil; guides || o.Commands == nil {
		m.mode = &narrator{labMode: lab, guides: guides, example: o.example, script: lines, paused: o.paused}
	}
	return m, nil
}

// readScript returns the script that the user has named, nil for none.
func (o Options) readScript() (*script.Script, error) {
	if o.Script == "" || o.Commands != nil || o.example != nil {
		return nil, nil
	}
	s, err := script.Open(o.Script, os.Stdin)
	if err == nil && slices.ContainsFunc(s.Lines, func(l script.Line) bool { return l.Command.StartsCluster() }) {
		s.UseRaft(o.Raft)
	}
	return s, err
}

// lines returns the lines that run at the start. The first one is a cluster command. s is the result of readScript.
func (o Options) lines(s *script.Script) ([]string, error) {
	if o.Commands != nil {
		return o.Commands, nil
	}
	var lines []string
	if o.example != nil {
		return commandsOf(o.example.scriptOn(o.Raft).Lines), nil
	}
	if s != nil {
		lines = commandsOf(s.Lines)
		if len(lines) > 0 && s.Lines[0].Command.StartsCluster() {
			return lines, nil
		}
	}
	first := "cluster"
	if o.Nodes != 0 {
		first += fmt.Sprintf(" nodes=%d", o.Nodes)
	}
	if o.SeedSet {
		first += fmt.Sprintf(" seed=%d", o.Seed)
	}
	if len(o.Raft) > 0 {
		first += " raft=" + o.Raft.String()
	}
	_, err := command.Parse(first)
	return append([]string{first}, lines...), err
}

// loop runs the program with this screen until it ends. Meanwhile it serves the HTTP clients. It
// closes the screens that the user opens above this one.
func (m *Model) loop(ctx context.Context, options ...tea.ProgramOption) error {
	options = append(options, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx))
	if !m.appearance.NoMouse {
		options = append(options, tea.WithMouseCellMotion())
	}
	s := &Screens{open: []*Model{m}}
	background, stop := context.WithCancel(ctx)
	defer stop()
	p := m.role.Program(background, s, options...)
	s.quit = p.Quit
	m.crash = engine.NewCrash(m.engine, p.Quit)
	closePorts := m.serve(p.Send)
	err := runProgram(p)
	if closing := closePorts(); err == nil {
		err = closing
	}
	crashed := s.crashed()
	for _, other := range s.open {
		if other != m { // a lesson can have replaced the first screen
			err = cmp.Or(err, other.Close())
		}
	}
	switch {
	case crashed != nil:
		return crashed
	case m.failure != nil:
		return m.failure
	case errors.Is(err, tea.ErrProgramKilled) && ctx.Err() != nil:
		return ctx.Err()
	}
	return err
}

// runProgram runs a program until it ends. SIGINT, SIGTERM, SIGHUP and SIGQUIT end it with the
// terminal restored; the error is then an *ExitError.
func runProgram(p *tea.Program) error {
	signals := make(chan os.Signal, 1)
	const sighup = syscall.Signal(1) // GOOS=js has no name for it
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, sighup, syscall.SIGQUIT)
	var caught atomic.Int32
	go func() {
		if s, ok := <-signals; ok {
			caught.Store(int32(s.(syscall.Signal)))
			p.Kill()
		}
	}()
	_, err := p.Run()
	signal.Stop(signals)
	close(signals)
	if number := int(caught.Load()); number != 0 {
		return &ExitError{Code: exitSignal + number}
	}
	return err
}

// CrashDir returns the directory for the files that a crash leaves.
func CrashDir() string { return engine.CrashDir }
