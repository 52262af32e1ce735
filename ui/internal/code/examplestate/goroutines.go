package examplestate

import (
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	example "raftviz/ui/internal/code/raftexample"
)

// Goroutine identifies a goroutine that raftexample starts itself. The goroutines of raft and rafthttp are not shown.
type Goroutine uint8

// The goroutines.
const (
	Main Goroutine = iota
	// Clients stands for the listener of the REST API, and for the goroutine of each request.
	Clients
	Store
	Proposals
	// Loop runs startRaft, which ends when it has started the event loop.
	Loop
	// Peers stands for serveRaft, and for the goroutines of the transport.
	Peers
	// Goroutines is their number.
	Goroutines
)

// Name returns the identifier of the goroutine's function.
func (g Goroutine) Name() string {
	return [...]string{example.Main, example.ServeHTTP, example.ReadCommits, example.Proposals, example.EventLoop, example.ServeRaft}[g]
}

// Place says where a goroutine is.
type Place struct {
	// Stack has the functions that it is in, the outermost first: "main › newKVStore".
	Stack string
	// WaitsOn lists the channels on which it waits, and Next names the call that it makes next. If both are "", State says
	// what it does.
	WaitsOn, Next string
	State         say.Word
	// Line is the line at which it stands. Its Key is "" in a select, where the goroutine waits for all cases. Line is zero if
	// the goroutine does not run.
	Line Line
	// Caller is the line from which it has called that function. It is zero unless the caller waits for the call to end.
	Caller Line
}

// Runs reports whether the goroutine exists.
func (p Place) Runs() bool { return p.Line.Function != "" }

// usualPlaces has the places of a node that serves clients, and has nothing to do.
var usualPlaces = [Goroutines]Place{
	Main:      {Stack: "main › serveHTTPKVAPI", WaitsOn: "errorC", Line: Line{example.Main, "end"}},
	Clients:   {Stack: "ListenAndServe", State: "listens", Line: Line{Function: example.ServeHTTP}},
	Store:     {Stack: "readCommits", WaitsOn: "commitC", Line: Line{example.ReadCommits, "wait"}},
	Proposals: {WaitsOn: "proposeC confChangeC", Line: Line{Function: example.Proposals}},
	Loop:      {WaitsOn: "ticker Ready ErrorC stopc", Line: Line{Function: example.EventLoop}},
	Peers:     {Stack: "serveRaft", State: "listens", Line: Line{example.ServeRaft, "listen"}},
}

// usualPlace returns a row of usualPlaces, with the stacks that depend on the language or the version.
func (p *Process) usualPlace(g Goroutine) Place {
	place := usualPlaces[g]
	switch {
	case g == Proposals:
		place.Stack = p.f.T("serveChannels › proposals")
	case g == Loop:
		place.Stack = p.f.T("serveChannels › event loop")
	case g == Main && !p.Up:
		place.Stack = example.Main
	case g == Main && isOld(p.Node):
		place.Stack = "main › serveHttpKVAPI"
	}
	return place
}

// starter has the place of startRaft before each stage of the start.
var starter = map[view.Stage]Place{
	view.LoadSnapshot: inReplay("loadSnapshot", "snapshot"),
	view.OpenWAL:      inReplay("openWAL", "open"),
	view.ReadWAL:      inReplay("wal.ReadAll", "read"),
	view.FillStorage:  inReplay("raftStorage.Append", "fill"),
	view.StartNode:    {Stack: "startRaft", Next: "StartNode/RestartNode", Line: Line{example.StartRaft, "node"}},
}

func inReplay(next, key string) Place {
	return Place{Stack: "startRaft › replayWAL", Next: next, Line: Line{example.ReplayWAL, key}, Caller: Line{example.StartRaft, "replay"}}
}

// Place returns the place of a goroutine after the step.
func (p *Process) Place(g Goroutine) Place {
	place := p.usualPlace(g)
	startRaft, startsRaft := starter[p.Stage]
	hasNoStore := p.Starting() || p.WaitsForNil
	needsStore := g == Clients || g == Store
	switch {
	case !p.Up && !p.Starting():
		return Place{Stack: place.Stack, State: "not running"}
	case g == Main && hasNoStore:
		return p.placeOfStartingMain()
	case g == Loop && p.Stage == view.StartNode && !isOld(p.Node):
		return Place{Stack: startRaft.Stack, Next: "snapshotterReady", Line: Line{example.StartRaft, "ready"}}
	case g == Loop && startsRaft:
		return startRaft
	case startsRaft, needsStore && hasNoStore:
		return Place{Stack: place.Stack, State: "not started"}
	case g == Loop && p.Up && p.Stage != view.NoStage:
		return Place{Stack: place.Stack, Next: strings.TrimSpace(example.StageLine(p.Stage).Code), Line: StageLine(p.Stage)}
	case g == Loop && p.Loop == view.EmptyLoop:
		place.WaitsOn = "ticker ErrorC stopc"
	}
	return place
}

func (p *Process) placeOfStartingMain() Place {
	switch {
	case isOld(p.Node):
		return p.placeInFirstReadCommits()
	case p.Stage == view.LoadStore:
		return Place{Stack: "main", Next: example.NewKVStore, Line: Line{example.Main, "store"}}
	}
	return Place{Stack: "main", WaitsOn: "snapshotterReady", Line: Line{example.Main, "wait"}}
}

func (p *Process) placeInFirstReadCommits() Place {
	place := Place{Stack: "main › newKVStore › readCommits", Caller: Line{example.NewKVStore, "first"}}
	hasNil := p.Starting() && p.Stage > view.FillStorage && !hasEntriesToReplay(p.Node)
	switch {
	case !hasNil:
		place.WaitsOn, place.Line = "commitC", Line{example.ReadCommits, "wait"}
	case p.Disk.Snapshot > 0:
		place.Next, place.Line = "Load", Line{example.ReadCommits, "load"}
	default:
		place.Next, place.Line = "Load", Line{example.ReadCommits, "return"}
	}
	return place
}

// Status says what a goroutine does at a place: "← commitC" if it waits on that channel.
func (p *Process) Status(place Place) (prefix, text string) {
	switch {
	case place.WaitsOn != "":
		return "← ", place.WaitsOn
	case place.Next != "":
		return p.f.T("next: "), place.Next
	}
	return "", p.f.T(string(place.State))
}

// Runner returns the goroutine that makes a call. ok is false if raftexample does not have the call.
func (p *Process) Runner(c *Call) (g Goroutine, ok bool) {
	switch c.Line.Function {
	case "":
		return 0, false
	case example.Main, example.NewKVStore:
		return Main, true
	case example.ReadCommits:
		if p.isFirstReadCommits() {
			return Main, true
		}
		return Store, true
	case example.ServeHTTP:
		return Clients, true
	case example.Proposals:
		return Proposals, true
	case example.ServeRaft:
		return Peers, true
	}
	return Loop, true
}

// isFirstReadCommits reports whether newKVStore was in its own call of readCommits during the step.
func (p *Process) isFirstReadCommits() bool {
	o := occasion{step: p.Step, node: p.Node}
	return p.WaitsForNil || o.has(view.Started) || o.has(view.Recovered)
}
