package explore

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Options has the settings of a search.
type Options struct {
	// Nodes is the number of nodes with which each cluster starts, 1..9.
	Nodes int
	// Steps is the number of steps after which the plain run of a seed ends, 1..1,000,000. Its last command
	// can make more steps, and a finding ends it earlier. The aimed runs of the seed take about as long again.
	Steps int
	// Faults are the kinds of faults in the schedules.
	Faults Faults
	// Violate are the rules that are broken in every run, on one node or on all. The seed
	// decides which.
	Violate []rule.Rule
	// Setup has commands that run at the start of every run, such as "loop all send advance".
	Setup []string
	// Safety makes the search ignore nodes that fail, and find only violated properties. This is
	// useful with Violate, because raft panics when some rules are broken.
	Safety bool
	// Seed is the first seed. The search goes on with the next numbers.
	Seed uint64
	// Seeds is the number of seeds, 0 for no limit.
	Seeds int
	// Workers is the number of clusters that run at the same time, 1..1000.
	Workers int
	// Contract makes a breach of the Ready contract a finding, also without harm.
	Contract bool
	// Raft has the versions of raft with which the nodes start. If they differ, a node can restart with any of them.
	Raft view.Versions
	// Recovery checks at the end of each run that the cluster recovers from its faults. Without Safety, the search
	// also does this if Violate or Setup changes the behaviour of the nodes.
	Recovery bool
	// FewerNodes allows aimed runs and shortened scripts with fewer than Nodes nodes.
	FewerNodes bool
	// Async runs the nodes with AsyncStorageWrites, and with raft 3.7 if Raft is empty. A rule in Violate that needs it implies it.
	Async bool
	// Sources has the texts that a session has loaded for the loops in Setup, by file. Other loops are read from their files.
	Sources map[string]*pin.Source
}

// isAsync reports whether the nodes use AsyncStorageWrites.
func (o *Options) isAsync() bool {
	return o.Async || slices.ContainsFunc(o.Violate, func(r rule.Rule) bool { return !r.Applies(false) })
}

// misbehaves reports whether the nodes break a rule, or have a loop of their own.
func (o *Options) misbehaves() bool {
	return len(o.Violate) > 0 || engine.AnyDoes(o.Setup, engine.Misbehaviour...)
}

// Validate returns an error if the rules, the loop and the versions of raft do not go together. It does not check the
// ranges of the numbers.
func (o *Options) Validate() error {
	if !o.isAsync() {
		return nil
	}
	if len(o.Raft) > 0 && slices.Min(o.Raft) < view.Raft37 {
		return say.Errorf("AsyncStorageWrites needs raft %s on all nodes", view.Raft37.String())
	}
	if engine.AnyDoes(o.Setup, command.SetsLoop) {
		return say.Errorf("with AsyncStorageWrites a node has three lanes, and cannot get a loop")
	}
	for _, r := range o.Violate {
		if !r.Applies(true) {
			return say.Errorf("%v is a mistake in the usual Ready loop, which AsyncStorageWrites does not have; try %v", r, rule.RespondBeforeSave)
		}
	}
	return nil
}

// goal returns what counts as a finding.
func (o *Options) goal() goal {
	g := goal{safety: o.Safety, contract: o.Contract, sources: o.Sources}
	if o.Recovery || o.misbehaves() && !o.Safety {
		g.patience = engine.RecoveryTimeouts
	}
	return g
}

// WithLoop returns the Setup that gives all nodes a Ready loop: the names of its stages, or the path of a Go file. Before the
// nodes get it, they process the first configuration with the usual loop, because no node can campaign earlier.
func WithLoop(loop string) []string { return []string{"settle", "loop all " + command.LoopText(loop)} }

// MaxSteps limits the steps of a run, because all of them are kept in memory.
const MaxSteps = 1_000_000

// Faults is a set of kinds of faults. With the zero value the network is reliable and no node
// stops.
type Faults uint16

// The kinds of faults.
const (
	// Crash kills processes, at once or before a stage, and restarts them.
	Crash Faults = 1 << iota
	// Power makes the machine of a node lose power, so data without fsync is lost.
	Power
	// Disk makes a write fail.
	Disk
	// Partition cuts links, isolates nodes and splits the cluster.
	Partition
	// Loss makes links lose messages.
	Loss
	// Delay delays links and messages.
	Delay
	// Messages drops, duplicates and reorders single messages.
	Messages
	// Elections makes nodes campaign, transfer leadership and time out early.
	Elections
	// Members adds, promotes and removes nodes.
	Members
	// Replay keeps copies of messages, and delivers them to a leader that was cut off and replaced. It is not one of
	// AllFaults, because raft 3.5 itself answers a stale read then.
	Replay

	AllFaults = Members<<1 - 1
)

// faultNames has the name of each kind, in the order of the constants.
var faultNames = []string{"crash", "power", "disk", "partition", "loss", "delay", "messages", "elections", "members", "replay"}

// ParseFaults reads names that are separated by commas, or "none".
func ParseFaults(text string) (set Faults, err error) {
	if text == "none" {
		return 0, nil
	}
	for word := range strings.SplitSeq(say.Narrow(text), ",") {
		i := slices.Index(faultNames, strings.TrimSpace(word))
		if i < 0 {
			return 0, say.Errorf("unknown fault %q; faults are %s, or none", word, strings.Join(faultNames, ", "))
		}
		set |= 1 << i
	}
	return set, nil
}

// String returns the names as ParseFaults reads them.
func (f Faults) String() string {
	var names []string
	for i, name := range faultNames {
		if f&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	if names == nil {
		return "none"
	}
	return strings.Join(names, ",")
}

// Any reports whether the set has at least one of the kinds.
func (f Faults) Any(kinds Faults) bool { return f&kinds != 0 }
