// Package sim makes the steps of a cluster of real etcd raft nodes. It knows no command, and no kind of cluster but the
// lab's own. It calls node, network, disk and steplog.
//
// A Cluster has seven parts. Each calls only those that stand before it in the struct. A Mode, a Runner and a Server
// decide what differs between the kinds of cluster.
//
// The package takes no lock, reads no clock and no global random source, and no result depends on the order of a map.
package sim

import (
	"math"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pending"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/network"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Cluster has the parts of a cluster.
type Cluster struct {
	*Env
	Members  *Members
	Log      *Log
	Clients  *Clients
	Host     *Host
	Wire     *Wire
	Starter  *Starter
	Schedule *Schedule
}

// Env has what all parts share.
type Env struct {
	// Settings do not change after step 0, because replays and saved sessions start from them.
	Settings setting.Settings
	Mode     Mode
	Runner   Runner
	Server   Server
	// Dir is nil for a recording, which has no files.
	Dir *disk.Directory
	Net *network.Network
	// Requests are those of clients that wait for an answer.
	Requests pending.Requests
}

// New returns a cluster of raftviz's own nodes in virtual time. The caller can replace or wrap its Mode, its Runner and its
// Server, and then calls Starter.Start. If s names no version of raft, the nodes keep the versions of the last run in d.
func New(s setting.Settings, d *disk.Directory) *Cluster {
	if len(s.Raft) == 0 && d != nil {
		s.Raft = d.Versions()
	}
	c := &Cluster{}
	c.Env = &Env{s, virtualTime{c}, ownNodes{c}, plainRaft{}, d, network.New(s.Seed, s.Delay), pending.New(math.MaxInt)}
	c.Members = &Members{Env: c.Env, Versions: map[view.NodeID]view.RaftVersion{}}
	c.Log = &Log{Env: c.Env, members: c.Members, Recorder: steplog.New(steplog.NewChecker(s), s.Timing()), Names: s.NamesByID()}
	c.Clients = &Clients{Env: c.Env, members: c.Members, log: c.Log}
	c.Host = &Host{c.Env, c.Members, c.Log, c.Clients}
	c.Wire = &Wire{Env: c.Env, members: c.Members, log: c.Log, clients: c.Clients, host: c.Host}
	c.Starter = &Starter{
		Env: c.Env, members: c.Members, log: c.Log, clients: c.Clients, host: c.Host, wire: c.Wire,
		First: s.NodeIDs(), Empty: kv.NewState(nil),
	}
	c.Schedule = &Schedule{c.Env, c.Members, c.Log, c.Host, c.Wire}
	return c
}
