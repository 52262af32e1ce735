package screen

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/exit"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/player"
	"raftviz/ui/screen/recording"
)

// Options say what a new screen shows, and to whom. Without other fields, it has a new lab.
type Options struct {
	// DataDir is the directory for the files of the nodes, "" for a temporary one.
	DataDir string
	// Script is the path of a script to run first, "" for none.
	Script string
	// KeepsRaft is set if Raft does not apply to the script.
	KeepsRaft bool
	// Seed is the seed of the cluster if SeedSet is set. Nodes is the number of nodes, 0 for the default. A script that
	// begins with a cluster command ignores them.
	Seed    uint64
	SeedSet bool
	Nodes   int
	// HTTP is the address of the REST API of node 1, "" for none. UsualHTTP is the one that the home screen prefers, and
	// the example in the error for a wrong one.
	HTTP, UsualHTTP string
	// AvoidsBusyPorts is set if a node gets any free port instead of a busy one.
	AvoidsBusyPorts bool
	// ElectsFirst is set if a new cluster runs until it has a leader.
	ElectsFirst bool
	// Commands are the lines that run first, instead of Script, Seed and Nodes. The first one is a cluster command.
	Commands []string
	// Untrusted is set if the commands come from a link.
	Untrusted bool
	// example is an example, instead of Script, Seed and Nodes; nil for none.
	example *examples.Example
	// paused is set if the example does not play by itself.
	paused bool
	// Guided is set for a newcomer's lab: see narrator.guides.
	Guided bool
	// ByTicks is set for a new lab in which a message takes one tick, instead of Seed and Nodes.
	ByTicks bool

	// Session, Live or Recording is shown instead of a new lab. A later one of them replaces an earlier one.
	Session   *session.Session
	Live      *Live
	Recording *recording.Recording
	// StartsProgram is set if Session is that of a program, and has no cluster yet.
	StartsProgram bool
	// Mode is the mode for a new lab or a Session, nil for that of a lab.
	Mode Mode

	// Home is set if the program begins with the home screen, unless the user has hidden that.
	Home bool
	// Course is set if the program begins with the list of lessons, above the home screen.
	// Presents is set if a lesson that the user chooses in that list is presented.
	Course, Presents bool

	// Role is the user's role, nil for LocalUser.
	Role     Role
	Lessons  Lessons
	Features Features
	// Tools returns new tools for each screen. Without it, the screen refuses their keys.
	Tools func() []Tool
	// Raftexample is nil if the home screen does not offer etcd's raftexample.
	Raftexample *Raftexample
	// Raft has the versions of raft for the first cluster, for examples and for typed commands, unless they name others.
	Raft view.Versions
	Appearance
}

// seedForTicks has only one candidate in the first election, and in the one after the crash of its winner.
const seedForTicks = 11

// KeptSteps is the number of steps that a branch of the screen keeps in memory.
const KeptSteps = 1_000_000

// Open returns the screen for the options. The caller must close it.
func (o Options) Open() (*Model, error) {
	o.Role = cmp.Or(o.Role, LocalUser())
	if o.display == nil {
		o.display = new(o.Role.Display())
	}
	beginsAtHome := o.Course || o.Home && !HidesHome(o.Role)
	o.Guided = o.Guided || beginsAtHome
	m, err := o.model()
	if err != nil {
		return nil, err
	}
	if err := m.tools.equip(m, o); err != nil {
		return nil, exit.Usage(cmp.Or(err, m.Close()))
	}
	m.role, m.Lessons, m.raft, m.usualHTTP = o.Role, o.Lessons, o.Raft, o.UsualHTTP
	m.raftexample, m.features = o.Raftexample, o.Features
	m.palette = o.display.Palette(o.Theme)
	m.role.Equip(m)
	if err := m.applyAppearance(o.Appearance); err != nil {
		return nil, cmp.Or(err, m.Close())
	}
	m.Viewer.BeginRing(o.startsWithNumbers())
	if beginsAtHome {
		openHome(m)
	}
	if m.Home != nil {
		m.Home.AtStart, m.Home.Menu.At = true, 0
	}
	m.presentsChoice = o.Presents
	if o.Course {
		m.OpenCourse()
	}
	return m, nil
}

// model returns the screen for the options, without colours. It sets o.HTTP and o.Nodes as Tool.Equip needs them.
func (o *Options) model() (*Model, error) {
	switch {
	case o.Recording != nil:
		o.HTTP = ""
		return modelOfRecording(o.Recording), nil
	case o.Live != nil:
		m := newModel(o.Live.Session, grid.Plain(), "") // an empty line does nothing
		m.mode, m.APIAddress, o.HTTP = &liveMode{Live: o.Live}, o.Live.APIAddress, ""
		return m, nil
	case o.Session != nil:
		return o.ofSession(), nil
	}
	return o.lab()
}

// ofSession returns a screen for o.Session. Only a program gets ports.
func (o *Options) ofSession() *Model {
	first := ""
	switch lab := o.Session.Lab(); {
	case o.StartsProgram:
		first, o.Nodes = "cluster", setting.Defaults().Nodes
	case lab != nil && lab.Program() != nil:
		o.Nodes = lab.Settings().Nodes
	default:
		o.HTTP = ""
	}
	m := newModel(o.Session, grid.Plain(), first)
	if o.Mode == nil {
		o.Session.Keep(KeptSteps)
	}
	m.SwitchTo(cmp.Or[Mode](o.Mode, &narrator{labMode: labMode{keepsFiles: o.DataDir != ""}}))
	return m
}

// lab returns a screen with a new lab.
func (o *Options) lab() (*Model, error) {
	s, err := o.readScript()
	if err != nil {
		return nil, exit.Usage(err)
	}
	lines := o.lines(s)
	first, err := command.Parse(lines[0])
	if err != nil && o.Commands == nil {
		return nil, exit.Usage(err)
	}
	m := newModel(o.Role.NewSession(*o), grid.Plain(), lines...)
	lab := labMode{keepsFiles: o.DataDir != ""}
	if o.HTTP != "" {
		o.Nodes = command.Settings(first.Args).Nodes
	}
	m.saved, m.dataDir = savedSessionOf(s), o.DataDir
	m.SwitchTo(cmp.Or[Mode](o.Mode, &narrator{labMode: lab, guides: o.Guided || o.example != nil, example: o.example, script: lines, paused: o.paused, byTicks: o.ByTicks}))
	return m, nil
}

// readScript returns the script that the user has named, nil for none.
func (o Options) readScript() (*script.Script, error) {
	if o.Script == "" || o.Commands != nil || o.example != nil {
		return nil, nil
	}
	s, err := script.Open(o.Script, os.Stdin)
	if err == nil && !o.KeepsRaft && slices.ContainsFunc(s.Lines, func(l script.Line) bool { return l.Command.StartsCluster() }) {
		s.UseRaft(o.Raft)
	}
	return s, err
}

// lines returns the lines that run at the start. The first one is a cluster command. s is the result of readScript.
func (o Options) lines(s *script.Script) []string {
	if o.Commands != nil {
		return o.Commands
	}
	var lines []string
	if o.example != nil {
		return FormatLines(o.example.ScriptOn(o.Raft).Lines)
	}
	if s != nil {
		lines = FormatLines(s.Lines)
		if len(lines) > 0 && s.Lines[0].Command.StartsCluster() {
			return lines
		}
	}
	first := "cluster"
	if o.ByTicks { // with heartbeat=1, a round trip takes longer than the interval, and repeats swamp each put
		first += fmt.Sprintf(" seed=%d heartbeat=3 delay=1", seedForTicks)
	}
	if o.Nodes != 0 {
		first += fmt.Sprintf(" nodes=%d", o.Nodes)
	}
	if o.SeedSet {
		first += fmt.Sprintf(" seed=%d", o.Seed)
	}
	if len(o.Raft) > 0 {
		first += " raft=" + o.Raft.String()
	}
	if o.ElectsFirst {
		lines = append(lines, "until leader != 0", "settle")
	}
	return append([]string{first}, lines...)
}

// Features are the optional parts that the command line gives to a screen. The screen refuses what needs a missing one.
type Features struct {
	// OpenFiles reads the files of a real cluster.
	OpenFiles func(ctx context.Context, paths []string) (*recording.Recording, error)
	// Listen opens the ports of the REST API.
	Listen func(host string, port func(view.NodeID) int, ids ...view.NodeID) (endpoint.Ports, error)
}

// Raftexample builds etcd's raftexample, when the user at this machine chooses it on the home screen.
type Raftexample struct {
	// NeedsDownload reports whether Build would download something. The screen then asks first.
	NeedsDownload func(context.Context) bool
	// Build returns a session without a cluster. Its processes and files end with the context.
	Build func(context.Context) (*session.Session, error)
}

// StartExampleLine stands in the status row during the build. It is no command.
const StartExampleLine = "debug raftexample"

// RebuildLine builds a user's program again.
const RebuildLine = "rebuild"

func (m *Model) applyAppearance(a Appearance) error {
	if err := a.Check(); err != nil {
		return exit.Usage(err)
	}
	m.appearance, m.Language = a, a.shownLanguage()
	if a.touch {
		useTouch(m)
	}
	m.Viewer.SetRing(a.StartsWithRing && !a.touch)
	m.Viewer.SetView(a.View)
	if why := whyNoReport(&m.State); m.Viewer.Page() == frame.ReportPage && why != "" {
		return exit.Usage(say.Errorf("view %q: %s", a.View, why))
	}
	m.Player.Speed, _ = player.ParseSpeed(a.Speed)
	m.Keys.remap(a.Keys)
	m.Keys.Charset.ASCII = a.usesASCII()
	return nil
}

// modelOfRecording returns the screen for a recording. It begins with the step of the first incident in the report.
func modelOfRecording(r *recording.Recording) *Model {
	first := ""
	if len(r.Report.Steps) > 0 {
		first = fmt.Sprintf("goto %d", r.Report.Steps[0])
	}
	m := newModel(r.Session, grid.Plain(), first)
	m.mode, m.Keys.hidden = recordedMode{Recording: r}, keyaction.View(frame.InsidePage)
	m.recording = r
	m.Viewer.ShowReport(r.Report)
	return m
}
