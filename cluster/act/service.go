package act

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Service is the part of a command that depends on what runs the nodes. A sim.Runner that is no Service runs raftviz's own
// nodes. Each member is in this process.
type Service interface {
	// Put, Read, Get and HTTP send a request to a member that is up and not stalled, and record a step.
	Put(m *sim.Member, r *view.Request, noWait bool) error
	Read(m *sim.Member, key string) error
	Get(m *sim.Member, key string) error
	HTTP(m *sim.Member, r wire.Request, p pin.Pin) error
	// Fill and ProposeChange record no step. Their results are as in RecordRequests.
	Fill(m *sim.Member, count int) (dropped, failure error)
	ProposeChange(m *sim.Member, cc raftpb.ConfChangeI) (dropped, failure error)
	// BeforeCrash is called before a command kills the process of m.
	BeforeCrash(m *sim.Member)

	// The other methods implement the functions of this package with such names.
	Compare(as pin.Release) (*Comparison, error)
	CheckLinearizable(at int) []*view.Violation
	Unjudged(at int) *say.Text
	TakeFiles(m *sim.Member, step int) (*disk.Taken, error)
	HasCodeFailed(n *view.Node) bool
}

func serviceOf(c *sim.Cluster) Service {
	if s, ok := c.Runner.(Service); ok {
		return s
	}
	return ownService{c}
}

func hasOwnVirtualNodes(c *sim.Cluster) bool {
	return c.Mode.IsVirtual() && serviceOf(c) == ownService{c}
}

// Rules has what a sim.Server can add to commands. A script cannot know which members start from their files. So it is no
// mistake to stop a member that could not start, or to start one that could: the step has a refusal.
type Rules interface {
	// CannotStart returns an error if the files of a member are known to be damaged. StaysDown says that it is down because
	// of this, nil if it is not.
	CannotStart(id view.NodeID) error
	StaysDown(id view.NodeID) *say.Text
	// HasStartedByItself reports whether a member runs although a script cannot know that.
	HasStartedByItself(id view.NodeID) bool
	// RefusesChange says why a change that m is asked for is refused before raft gets it, nil if it is not.
	RefusesChange(m *sim.Member, command string, change raftpb.ConfChangeI) *say.Text
	// Wiped is called when the files of a member were removed.
	Wiped(id view.NodeID)
}

func rulesOf(c *sim.Cluster) Rules {
	if r, ok := c.Server.(Rules); ok {
		return r
	}
	return NoRules{}
}

// NoRules adds nothing.
type NoRules struct{}

func (NoRules) CannotStart(view.NodeID) error                                   { return nil }
func (NoRules) StaysDown(view.NodeID) *say.Text                                 { return nil }
func (NoRules) HasStartedByItself(view.NodeID) bool                             { return false }
func (NoRules) RefusesChange(*sim.Member, string, raftpb.ConfChangeI) *say.Text { return nil }
func (NoRules) Wiped(view.NodeID)                                               {}
