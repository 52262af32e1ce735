package examplestate

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/paint"
)

// variable is a box, a field or a channel.
type variable struct {
	// from is the stage of the start that sets it. It is view.NoStage if it exists as soon as the process runs.
	from view.Stage
	// onDisk is set if it outlasts the process.
	onDisk bool
	value  func(*Process) string
}

var variables = map[string]variable{
	"httpKVAPI": {value: (*Process).api},
	"kvstore":   {from: view.LoadStore, value: func(p *Process) string { return p.keys() }},
	"store":     {from: view.LoadStore, value: func(p *Process) string { return p.keys() }},
	"kvStore":   {from: view.LoadStore, value: func(p *Process) string { return p.Store(maxStoreText) }},
	"mu":        {from: view.LoadStore, value: (*Process).lock},

	"raftNode":      {onDisk: true, value: (*Process).role},
	"node":          {from: view.LoadStore, value: (*Process).raftState},
	"node.Ready":    {from: view.LoadStore, value: (*Process).ready},
	"appliedIndex":  {from: view.LoadStore, value: func(p *Process) string { return number(p.Applied) }},
	"snapshotIndex": {from: view.LoadStore, value: func(p *Process) string { return number(p.snapshotIndex()) }},
	"confState":     {from: view.LoadStore, value: (*Process).members},
	"lastIndex":     {from: view.FillStorage, value: (*Process).lastIndexText},
	"snapCount":     {value: (*Process).snapCount},
	"id":            {value: func(p *Process) string { return number(uint64(p.ID)) }},
	"peers":         {value: inLab(func(p *Process) string { return p.f.Plural(p.urls(), "1 URL", "%d URLs") })},
	"join":          {value: inLab(func(p *Process) string { return strconv.FormatBool(int(p.ID) > p.f.Settings.Nodes) })},
	"waldir":        {value: inLab(func(p *Process) string { return "raftexample-" + number(uint64(p.ID)) })},
	"snapdir":       {value: inLab(func(p *Process) string { return "raftexample-" + number(uint64(p.ID)) + "-snap" })},
	"getSnapshot":   {value: func(*Process) string { return "func" }},

	"wal":         {onDisk: true, value: func(p *Process) string { return p.f.T("last ") + number(p.Disk.Last) }},
	"snapshotter": {onDisk: true, value: (*Process).snapshotFile},
	"raftStorage": {from: view.FillStorage, value: (*Process).stored},
	"transport":   {from: view.StartNode, value: (*Process).transport},
}

// channels has the names of raftexample's channels.
var channels = []string{"proposeC", "confChangeC", "commitC", "applyDoneC", "errorC", "snapshotterReady", "stopc", "httpstopc", "httpdonec"}

// Unset is shown for a field that has no value, because the process is down or has not initialised the field yet.
const Unset = "–"

// Value returns the value of a box, a field or a channel after the step, as one short line. For a function, it says where
// its goroutine is, or what it has done in the step. It returns "" for the other identifiers.
func (p *Process) Value(name string) string {
	v, isVariable := variables[name]
	switch {
	case !p.Has(name):
		return Unset
	case isVariable && p.exists(v):
		return v.value(p)
	case isVariable:
		return Unset
	case slices.Contains(channels, name):
		return p.channel(name)
	}
	for g := range Goroutines {
		if place := p.Place(g); g.Name() == name {
			prefix, status := p.Status(place)
			return place.Stack + " " + prefix + status
		}
	}
	if i := slices.IndexFunc(p.Calls, func(c Call) bool { return c.Function == name }); i >= 0 {
		return p.f.T(string(p.Calls[i].Does))
	}
	return ""
}

func (p *Process) exists(v variable) bool {
	return v.onDisk || p.Up || p.Starting() && p.Stage > v.from
}

// channel says what went through a channel in the step. Between steps, all channels are empty.
func (p *Process) channel(name string) string {
	var cargo []string
	for i := range p.Calls {
		if c := &p.Calls[i]; c.Way == name {
			cargo = append(cargo, p.Cargo(c))
		}
	}
	switch {
	case slices.Equal(cargo, []string{Closing}):
		return p.f.T("closed in this step")
	case len(cargo) > 0:
		return p.f.F("carries %s in this step", strings.Join(cargo, ", "))
	case !p.Up && !p.Starting():
		return Unset
	}
	for g := range Goroutines {
		switch place := p.Place(g); {
		case !slices.Contains(strings.Fields(place.WaitsOn), name):
		case g == Proposals:
			return p.f.T("empty; the proposal loop waits on it")
		default:
			return p.f.F("empty; %s waits on it", strings.TrimPrefix(place.Stack, "serveChannels › "))
		}
	}
	return p.f.T("carries nothing in this step")
}

// inLab returns the value of a field that only the lab knows. There, raftviz stands for raftexample with its usual flags.
func inLab(value func(*Process) string) func(*Process) string {
	return func(p *Process) string {
		if !p.knowsFlags() {
			return p.f.T("unknown")
		}
		return value(p)
	}
}

func (p *Process) knowsFlags() bool { return !p.f.Live && !p.f.Copied }

func (p *Process) snapCount() string {
	if p.Remote {
		return p.f.T("unknown")
	}
	return number(p.f.Settings.Snapshot)
}

func (p *Process) lastIndexText() string {
	if index, known := p.lastIndex(); known {
		return number(index)
	}
	return p.f.T("unknown")
}

func (p *Process) api() string {
	if !p.Up || p.WaitsForNil {
		return p.f.T("✗ closed")
	}
	return p.f.T("serves")
}

func (p *Process) lock() string {
	for _, c := range p.Calls {
		switch {
		case c.Function == "kvstore.Lookup", c.Function == "kvstore.getSnapshot":
			return p.f.T("locked for reading in this step")
		case c.Way == "kvStore" && p.Cargo(&c) != "":
			return p.f.T("locked for writing in this step")
		}
	}
	return p.f.T("not locked")
}

func (p *Process) role() string {
	state := paint.StateOf(p.Node)
	if o := (occasion{step: p.Step, node: p.Node}); !p.Up && !p.Starting() && !p.Removed && !o.has(view.Crashed) {
		return "✗ " + p.f.T("not running")
	}
	words := state.Words(p.f.Language)
	return state.Glyph + " " + words[len(words)-1]
}

func (p *Process) raftState() string {
	return p.f.F("%s, term %d, commit %d", p.Role, p.Term, p.Commit)
}

func (p *Process) ready() string {
	switch {
	case p.Ready != nil:
		return strings.TrimSpace("#" + strconv.Itoa(p.Ready.Number) + " " + readyText(p.f, p.Ready))
	case p.ReadyWaiting:
		return p.f.T("○ waits")
	}
	return p.f.T("none")
}

// ReadyFields has the fields of a Ready that the event loop passes on.
var ReadyFields = [...]string{"HardState", "Snapshot", "Entries", "Messages", "CommittedEntries"}

// ReadyValues returns the values of ReadyFields in the current Ready. An empty field has "". A HardState is printed
// as Go prints it: {Term Vote Commit}.
func (p *Process) ReadyValues() (values [len(ReadyFields)]string) {
	rd := p.Ready
	if rd == nil || !p.Up {
		return values
	}
	hard, snapshot := "", ""
	if !raft.IsEmptyHardState(rd.Hard) {
		hard = "{" + number(rd.Hard.Term) + " " + number(rd.Hard.Vote) + " " + number(rd.Hard.Commit) + "}"
	}
	if rd.Snapshot != nil {
		snapshot = number(rd.Snapshot.Index)
	}
	return [...]string{hard, snapshot, entriesText(p.f, rd.Entries), messagesText(rd.Messages), entriesText(p.f, rd.CommittedEntries)}
}

// members lists the members. If all of them are plain voters, it has only their names.
func (p *Process) members() string {
	c := p.publishedConfig()
	if c == nil {
		return p.f.T("unknown")
	}
	if len(c.Voters) == 0 || p.Applied == 0 { // raft knows the members of a new cluster before their entries are published
		return p.f.T("empty")
	}
	if !c.Joint() && len(c.Learners) == 0 {
		return p.f.NodeList(c.Voters, " ")
	}
	return notation.Writer{Say: p.f.Say}.Config(c, true).String()
}

func (p *Process) snapshotFile() string {
	if p.Disk.Snapshot == 0 {
		return p.f.T("none")
	}
	return p.f.T("at ") + number(p.Disk.Snapshot)
}

func (p *Process) stored() string {
	if first, last := p.storedRange(); first <= last {
		return span(first, last)
	}
	return p.f.T("empty")
}

// maxStoreText is the number of columns for the content of the map in the inspector.
const maxStoreText = 400

// Store returns the keys and values in the map, or their number if they need more columns than width.
func (p *Process) Store(width int) string {
	const leastPair = len("k=v ")
	switch count := p.KV.Len(); {
	case !p.Up:
		return Unset
	case count == 0 || count*leastPair > width+1:
		return p.keys()
	}
	var pairs []string
	for key, value := range p.KV.All {
		pairs = append(pairs, pair(key, value))
	}
	if text := strings.Join(pairs, " "); len(pairs) == 1 || len(text) <= width {
		return text
	}
	return p.keys()
}

func (p *Process) keys() string {
	if p.KV.Len() == 0 {
		return p.f.T("empty")
	}
	return p.f.Plural(p.KV.Len(), "1 key", "%d keys")
}
