package cluster

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// mode has the methods that differ between the kinds of cluster. They are called with the Lab locked.
type mode interface {
	server

	// local reports whether a member runs in this process.
	local(id view.NodeID) bool
	// address returns the Context of a change that adds a member. It says where the member is.
	address(id view.NodeID) (context []byte, err error)
	// configure adds to the configuration of a node that is about to start.
	configure(c *node.Config)
	// connect connects a new node to its peers. After an error the node does not start.
	connect(id view.NodeID, n *node.Node) error
	// disconnect ends the connections of a node that is down.
	disconnect(id view.NodeID)

	// sent is called after node by has sent a message. It is the newest one in flight.
	sent(by view.NodeID)
	// deliver delivers the i-th message in flight and records a step.
	deliver(i int) error
	// waitForWire waits a moment if messages are on a real network. It returns false if there are
	// none.
	waitForWire() bool

	// beginTick is called after the clock has moved, before the first node ticks.
	beginTick()
	// beforeStep is called before a step is recorded. It can add to the step.
	beforeStep()
	// afterStep is called after a step. err ends the current command, nil does not. The result
	// replaces err.
	afterStep(err error) error

	// runsByItself reports whether the cluster makes steps without a command.
	runsByItself() bool
	// run and until implement Lab.Run and Lab.Until.
	run(ticks int) error
	until(holds func(*view.View) (bool, error), within int) error
}

// server has what the program around raft adds to raft's rules. Only a lab from copies has such additions.
type server interface {
	// sources returns the copies from which the cluster was started, nil for none.
	sources() []Copy
	// recall adds what the database of m knows to what was recovered from its files. m can be nil.
	recall(m *member, r *disk.Recovered)
	// restored is called when the files of a member were replaced by a copy.
	restored(c *Copy)
	// startedByItself reports whether a member runs although a script cannot know that.
	startedByItself(id view.NodeID) bool
	// cannotJoin returns an error if a member cannot start because r is empty.
	cannotJoin(id view.NodeID, r *disk.Recovered) error
	// cannotForce returns an error if --force-new-cluster fails. The entries of r must end at the commit index.
	cannotForce(id view.NodeID, r *disk.Recovered) error
	// refusesChange says why a change that m is asked for is refused before raft gets it, nil if it is not.
	refusesChange(m *member, command string, change raftpb.ConfChangeI) *say.Text
	// applied is called when a node has applied a change of the members, with the resulting configuration.
	applied(cc raftpb.ConfChangeV2, config *view.Config)
	// afterTick is called after m has ticked. An error stops m.
	afterTick(m *member) error
}

// plainRaft is the server that adds nothing.
type plainRaft struct{}

func (plainRaft) sources() []Copy                                             { return nil }
func (plainRaft) recall(*member, *disk.Recovered)                             {}
func (plainRaft) restored(*Copy)                                              {}
func (plainRaft) startedByItself(view.NodeID) bool                            { return false }
func (plainRaft) cannotJoin(view.NodeID, *disk.Recovered) error               { return nil }
func (plainRaft) cannotForce(view.NodeID, *disk.Recovered) error              { return nil }
func (plainRaft) refusesChange(*member, string, raftpb.ConfChangeI) *say.Text { return nil }
func (plainRaft) applied(raftpb.ConfChangeV2, *view.Config)                   {}
func (plainRaft) afterTick(*member) error                                     { return nil }

// virtualTime is the mode of a Lab whose clock and network are simulated. It does not embed the Lab, because Go would
// compile a wrapper of each of the Lab's methods for each mode.
type virtualTime struct {
	lab *Lab
	plainRaft
}

func (virtualTime) local(view.NodeID) bool                { return true }
func (virtualTime) address(view.NodeID) ([]byte, error)   { return nil, nil }
func (virtualTime) connect(view.NodeID, *node.Node) error { return nil }
func (virtualTime) configure(*node.Config)                {}
func (virtualTime) beforeStep()                           {}
func (virtualTime) afterStep(err error) error             { return err }
func (virtualTime) disconnect(view.NodeID)                {}
func (virtualTime) waitForWire() bool                     { return false }
func (virtualTime) beginTick()                            {}
func (virtualTime) runsByItself() bool                    { return false }

// recorded is the mode of a Recording. Its Lab has no members, so there is nothing that could run.
type recorded struct{ virtualTime }

func (recorded) local(view.NodeID) bool { return false }

func (l virtualTime) sent(view.NodeID) {
	i := len(l.lab.net.InFlight()) - 1
	if m := l.lab.net.InFlight()[i].Message; l.lab.memberUp(m.To) == nil {
		l.lab.net.Remove(i)
		l.lab.lost(m, l.lab.absence(m.To), true)
	}
}

func (l virtualTime) deliver(i int) error {
	return l.lab.giveToRaft(i, node.ToMessage(l.lab.net.InFlight()[i].Message))
}

func (l virtualTime) run(ticks int) error {
	if err := l.lab.finishRound(); err != nil {
		return err
	}
	for range ticks {
		if err := l.lab.tickRound(); err != nil {
			return err
		}
		if err := l.lab.Settle(); err != nil {
			return err
		}
	}
	return nil
}

func (l virtualTime) until(holds func(*view.View) (bool, error), within int) error {
	for begin := l.lab.tick; ; {
		if ok, err := holds(l.lab.View()); ok || err != nil {
			return err
		}
		idle := l.lab.round == 0 && l.lab.pendingNode(nil) == nil && l.lab.pendingMessage(nil) < 0
		over := l.lab.allDown() && len(l.lab.net.InFlight()) == 0
		if l.lab.tick >= begin+within && idle || over {
			l.lab.tick = max(begin, l.lab.View().Tick) // without nodes, ticks make no steps, so a replay would not repeat them
			return timeout(within)
		}
		if err := l.lab.next(); err != nil {
			return err
		}
	}
}
