package cluster

import (
	"maps"
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/disk"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/internal/givenlogs"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/internal/testhook"
	"raftviz/cluster/processes"
	"raftviz/cluster/realtime"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
)

// Defaults returns the settings for a script without a cluster command.
func Defaults() setting.Settings { return setting.Defaults() }

// New starts a cluster in virtual time, with its files in the directory dir. If dir has files of an
// earlier run, the nodes restart from them. If dir is "", New creates a temporary directory, which
// Close removes. After an error, existing files are unchanged. If the files violate a safety property, the
// cluster starts, and step 0 has the violation.
func New(s setting.Settings, dir string) (*Lab, error) {
	return newTraced(s, dir, givenlogs.State{}, nil)
}

// newTraced is New for a lab that starts with a given state, and fills a trace, nil for none.
func newTraced(s setting.Settings, dir string, state givenlogs.State, t *raftcalls.Trace) (*Lab, error) {
	if err := s.Validate(); err != nil {
		return nil, err
	}
	d, err := openDirectory(dir, disk.Contents{Nodes: s.Nodes})
	if err != nil {
		return nil, err
	}
	s.HasThresholds = false
	c := sim.New(s, d)
	c.Starter.Given, c.Log.Calls.Trace = state, t
	return labOf(c, c.Starter.Start())
}

// labOf returns the Lab of a cluster. err is the error of its start.
func labOf(c *sim.Cluster, err error) (*Lab, error) {
	if err != nil {
		return nil, err
	}
	return &Lab{Monitor: new(realtime.Monitor), Sim: c, History: c.Log.History, Files: userfile.Local}, nil
}

// openDirectory is disk.Open, but a test can ask for temporary directories in memory.
func openDirectory(dir string, c disk.Contents) (*disk.Directory, error) {
	if dir == "" && testhook.LabsInMemory.Load() {
		return disk.InMemory(c), nil
	}
	return disk.Open(dir, c)
}

// NewInMemory is New for the many short runs of a search. The lab makes the same steps, but has no real files, and starts
// much faster. It knows only the newest files.
func NewInMemory(s setting.Settings) (*Lab, error) { return newInMemory(s, givenlogs.State{}) }

func newInMemory(s setting.Settings, state givenlogs.State) (*Lab, error) {
	if err := s.Validate(); err != nil {
		return nil, err
	}
	c := sim.New(s, disk.InMemory(disk.Contents{Nodes: s.Nodes}))
	c.Starter.Given, c.Log.SkipsPastFiles = state, true
	return labOf(c, c.Starter.Start())
}

// NewWithIDs is like New for members with any IDs and names. A member that has files in d restarts
// from them. The others are the first nodes of a new cluster. s.Nodes and s.Names are ignored. The Lab
// owns d, and NewWithIDs closes it after an error.
func NewWithIDs(s setting.Settings, d *disk.Directory, members view.Names) (*Lab, error) {
	s.Nodes, s.Names = len(members), nil
	c := sim.New(s, d)
	c.Log.Names, c.Starter.First, c.Starter.Resumed = members, slices.Sorted(maps.Keys(members)), true
	return labOf(c, c.Starter.Start())
}

// NewOfProgram starts a cluster in virtual time with a process of a program for each node. Only package debug has programs.
func NewOfProgram(s setting.Settings, p *debuggee.Program) (*Lab, error) {
	return startWith(func(*raftcalls.Trace) (*sim.Cluster, error) { return processes.Start(s, p) }, nil)
}

// Restore starts a cluster in virtual time from copies of data directories: see fromcopies.Start.
func Restore(s setting.Settings, copies []fromcopies.Copy) (*Lab, error) {
	return startWith(func(t *raftcalls.Trace) (*sim.Cluster, error) { return fromcopies.Start(s, copies, t) }, nil)
}

func startWith(start func(*raftcalls.Trace) (*sim.Cluster, error), t *raftcalls.Trace) (*Lab, error) {
	l, err := labOf(start(t))
	if err == nil {
		l.startAgain = start
	}
	return l, err
}

// Live is a Lab that runs by the wall clock and over a real network.
type Live struct {
	*Lab
	*realtime.Driver
}

// NewLive starts the local nodes of a cluster: see realtime.Start.
func NewLive(s setting.Settings, d *disk.Directory, o *realtime.Outside) (*Live, error) {
	locks := new(realtime.Monitor)
	l, err := labOf(realtime.Start(s, d, o, locks))
	if err != nil {
		return nil, err
	}
	l.Monitor = locks
	return &Live{l, l.Live()}, nil
}
