package explore

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Options has the settings of a search.
type Options struct {
	// Nodes is the number of nodes with which each cluster starts, 1..9.
	Nodes int
	// Steps is the number of steps after which a run ends, 1..1,000,000. The last command of a run
	// can make more steps. A finding ends the run earlier.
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
	// Seed is the seed of the first run. The next runs have the next seeds.
	Seed uint64
	// Seeds is the number of runs, 0 for no limit.
	Seeds int
	// Workers is the number of clusters that run at the same time, 1..1000.
	Workers int
	// Contract makes a breach of the Ready contract a finding, also without harm.
	Contract bool
	// Raft has the versions of raft with which the nodes start. If they differ, a node can restart with any of them.
	Raft view.Versions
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

	AllFaults = Members<<1 - 1
)

// faultNames has the name of each kind, in the order of the constants.
var faultNames = []string{"crash", "power", "disk", "partition", "loss", "delay", "messages", "elections", "members"}

// ParseFaults reads names that are separated by commas, or "none".
func ParseFaults(text string) (set Faults, err error) {
	if text == "none" {
		return 0, nil
	}
	for word := range strings.SplitSeq(text, ",") {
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

// any reports whether the set has at least one of the kinds.
func (f Faults) any(kinds Faults) bool { return f&kinds != 0 }
