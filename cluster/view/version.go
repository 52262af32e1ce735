package view

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// RaftVersion is a version of etcd's raft that a node can run.
type RaftVersion uint8

const (
	Raft35 RaftVersion = iota // go.etcd.io/etcd/raft/v3, the default
	Raft37                    // go.etcd.io/raft/v3
	Raft36                    // only a user's program can run it
)

var raftVersionNames = []string{Raft35: "3.5", Raft37: "3.7"}

// String returns "3.5", "3.6" or "3.7".
func (v RaftVersion) String() string {
	if v == Raft36 {
		return "3.6"
	}
	return raftVersionNames[v]
}

// AllVersions returns each version once, the oldest first.
func AllVersions() (all Versions) {
	for v := range raftVersionNames {
		all = append(all, RaftVersion(v))
	}
	return all
}

// Versions has the version of nodes 1, 2 and so on. The last one also holds for all further nodes. If it is empty, all
// nodes run Raft35.
type Versions []RaftVersion

// ParseVersions reads one version, or several with commas between them: "3.7", "3.5,3.7,3.7".
func ParseVersions(text string) (list Versions, err error) {
	for name := range strings.SplitSeq(say.Narrow(text), ",") {
		v := slices.Index(raftVersionNames, name)
		if v < 0 || len(list) == MaxNodes {
			return nil, say.Errorf("is unknown; allowed are %s", VersionsAllowed())
		}
		list = append(list, RaftVersion(v))
	}
	return list, nil
}

// VersionsAllowed says which texts ParseVersions reads.
func VersionsAllowed() *say.Text {
	return say.New("%s, or one for each node, such as 3.5,3.7,3.7", strings.Join(raftVersionNames, ", "))
}

// String returns the text that ParseVersions reads.
func (list Versions) String() string { return strings.Join(say.Each(list, RaftVersion.String), ",") }

// Of returns the version of a node.
func (list Versions) Of(id NodeID) RaftVersion {
	if len(list) == 0 {
		return Raft35
	}
	return list[min(id, NodeID(len(list)))-1]
}

// RaftVersion returns the version that all nodes run, as far as the view knows it. If they differ, mixed is set.
func (v *View) RaftVersion() (version RaftVersion, mixed bool) {
	known := false
	for _, n := range v.Nodes {
		if n.Unobserved() {
			continue
		}
		if known && n.Raft != version {
			return Raft35, true
		}
		version, known = n.Raft, true
	}
	return version, false
}
