package sim

import (
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Mode decides how time passes, and how messages are delivered.
type Mode interface {
	// IsVirtual reports whether the clock and the network are simulated.
	IsVirtual() bool
	// Local reports whether a member runs in this process.
	Local(id view.NodeID) bool
	// Address returns the Context of a change that adds a member. It says where the member is.
	Address(id view.NodeID) (context []byte, err error)
	// Configure adds to the configuration of a node that is about to start.
	Configure(c *node.Config)
	// Connect connects a new node to its peers. After an error the node does not start.
	Connect(id view.NodeID, n *node.Node) error
	// Disconnect ends the connections of a node that is down.
	Disconnect(id view.NodeID)

	// Sent is called after node by has sent a message. It is the newest one in flight.
	Sent(by view.NodeID)
	// Deliver delivers the i-th message in flight and records a step.
	Deliver(i int) error
	// WaitForWire waits a moment if messages are on a real network. It returns false if there are
	// none.
	WaitForWire() bool

	// BeginTick is called after the clock has moved, before the first node ticks.
	BeginTick()
	// BeforeStep is called before a step is recorded. It can add to the step.
	BeforeStep()
	// AfterStep is called after a step. err ends the current command, nil does not. The result
	// replaces err.
	AfterStep(err error) error

	// RunsByItself reports whether the cluster makes steps without a command.
	RunsByItself() bool
	// Run and Until implement act.Run and act.Until.
	Run(ticks int) error
	Until(holds func(*view.View) (bool, error), within int) error
}

// Runner runs the nodes: raftviz's own, or the processes of a user's program.
type Runner interface {
	// StartEmpty starts a new node with new files. peers are the members with which its log begins, nil for none.
	StartEmpty(id view.NodeID, how view.Start, peers []view.NodeID) error
	// Reopen starts a node from its files. kept is its store, nil unless that has survived.
	Reopen(id view.NodeID, kept *node.KeptStore) error
	// Take takes the next Ready of m, and RunStage runs the next stage of a start or of a Ready. Both record a step.
	Take(m *Member) error
	RunStage(m *Member, lane view.Lane) error
	// Update updates m, which is up, after a method of its node was called. A failure stops the node.
	Update(m *Member, failure error)
	// Recover sets m.Now from the files of a member that has gone down, and reports whether they are damaged. ran is its
	// node, nil if it was not up.
	Recover(m *Member, ran *node.Node, failure *say.Text) (damaged bool)
	// Close is called when all nodes have stopped.
	Close() error
}

// Server has what the program around raft adds to raft's rules. Only a cluster from copies of data directories has such
// additions.
type Server interface {
	// HasCopies reports whether the cluster was started from copies.
	HasCopies() bool
	// FirstVoters returns the voters before index 1, nil if the first entries add them.
	FirstVoters() []view.NodeID
	// Recall adds what the database of a member knows to what was recovered from its files.
	Recall(id view.NodeID, r *disk.Recovered)
	// CannotJoin returns an error if a member cannot start because r is empty.
	CannotJoin(id view.NodeID, r *disk.Recovered) error
	// CannotForce returns an error if --force-new-cluster fails. The entries of r must end at the commit index.
	CannotForce(id view.NodeID, r *disk.Recovered) error
	// RefusesWrites says why m proposes no put, nil if it does.
	RefusesWrites(m *Member) *say.Text
	// AfterTick is called after m has ticked. An error stops m.
	AfterTick(m *Member) error
}

// plainRaft is the Server that adds nothing.
type plainRaft struct{}

func (plainRaft) HasCopies() bool                                { return false }
func (plainRaft) FirstVoters() []view.NodeID                     { return nil }
func (plainRaft) Recall(view.NodeID, *disk.Recovered)            {}
func (plainRaft) CannotJoin(view.NodeID, *disk.Recovered) error  { return nil }
func (plainRaft) CannotForce(view.NodeID, *disk.Recovered) error { return nil }
func (plainRaft) RefusesWrites(*Member) *say.Text                { return nil }
func (plainRaft) AfterTick(*Member) error                        { return nil }
