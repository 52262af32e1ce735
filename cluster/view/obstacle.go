package view

import "raftviz/cluster/say"

// Obstacle says why the messages from one node to another have no effect. The zero value means that they arrive, and
// that the receiver's raft accepts them.
type Obstacle struct {
	Kind ObstacleKind
	// From and To are the direction that has the obstacle.
	From, To NodeID
	// Node is the one of the two that causes it, 0 if the link does.
	Node NodeID
	// v is the view that has the obstacle.
	v *View
}

// ObstacleKind is a kind of Obstacle. If several apply, the first one in this list counts.
type ObstacleKind uint8

const (
	NoObstacle       ObstacleKind = iota
	NodeNeverStarted              // Node is a member, but has no process and no files
	NodeDown                      // Node is down, or is still starting
	LinkCut                       // the link is cut, or the nodes are partitioned
	LinkLosesAll                  // the link has a loss of 100 %
	NodeSilent                    // Node runs in another process, and does not answer
	NodeMute                      // the sender's Ready loop does not have the stage send
	TermTooLow                    // the receiver has a higher term, so its raft ignores the message
	NodeStalled                   // Node is stalled, so the message waits
	AppendStalled                 // the append thread of Node is stalled, so its votes and acknowledgements wait
)

// Obstacle returns the reason why a message that node `from` sends now has no effect on node `to`.
func (v *View) Obstacle(from, to NodeID) Obstacle {
	o := Obstacle{From: from, To: to, v: v}
	if o.Kind, o.Node = v.obstacle(from, to); o.Kind == NoObstacle {
		return Obstacle{}
	}
	return o
}

func (v *View) obstacle(from, to NodeID) (ObstacleKind, NodeID) {
	sender, receiver := v.Node(from), v.Node(to)
	switch {
	case receiver == nil:
		return NodeNeverStarted, to
	case sender == nil:
		return NodeNeverStarted, from
	case receiver.Down():
		return NodeDown, to
	case sender.Down():
		return NodeDown, from
	case from != to && v.Links.separates(from, to):
		return LinkCut, 0
	case from != to && v.Links.losesAll(from, to):
		return LinkLosesAll, 0
	case receiver.Unobserved() && receiver.Silent:
		return NodeSilent, to
	case from != to && sender.Loop.Own && !sender.Loop.Has(Send):
		return NodeMute, from
	case receiver.Term > sender.Term && !sender.Unobserved():
		return TermTooLow, to
	case receiver.StalledTicks > 0:
		return NodeStalled, to
	case sender.StalledTicks > 0:
		return NodeStalled, from
	}
	return NoObstacle, 0
}

// Exchange returns the reason why node `from` gets no answer to a request to node `to`. The obstacle can be in either
// direction.
func (v *View) Exchange(from, to NodeID) Obstacle {
	request := v.Obstacle(from, to)
	if request.Lasting() {
		return request
	}
	// The request arrives. Its answer cannot have too low a term, so only a lasting obstacle on the way back counts.
	if answer := v.Obstacle(to, from); answer.Lasting() {
		return answer
	}
	return request
}

// Promise is Exchange for a request whose answer is a vote or an acknowledgement. With AsyncStorageWrites, such an answer
// also needs the append thread, even that of a node to itself. The answer to a heartbeat does not.
func (v *View) Promise(from, to NodeID) Obstacle {
	o := v.Exchange(from, to)
	if !o.Exists() && v.Node(to).StalledIn(AppendLane) > 0 {
		return Obstacle{Kind: AppendStalled, From: to, To: from, Node: to, v: v}
	}
	return o
}

// Exists reports whether there is an obstacle.
func (o Obstacle) Exists() bool { return o.Kind != NoObstacle }

// Lasting reports whether no message arrives until somebody repairs a node or a link. A stall ends by itself, and a node
// can reach a higher term.
func (o Obstacle) Lasting() bool { return o.Exists() && o.Kind < TermTooLow }

// Text returns the obstacle as a sentence: "link n2->n1 is cut". It returns nil for the zero Obstacle.
func (o Obstacle) Text() *say.Text {
	switch o.Kind {
	case NodeNeverStarted:
		return say.New("%v was never started", o.Node)
	case NodeDown:
		switch n := o.v.Node(o.Node); {
		case n.Starting():
			return say.New("%v is still starting", o.Node)
		case n.Removed:
			return say.New("%v was removed and has stopped", o.Node)
		}
		return SayDown(o.Node)
	case LinkCut:
		return o.v.Links.Between(o.From, o.To)
	case LinkLosesAll:
		return say.New("link %v->%v loses all messages", o.From, o.To)
	case NodeSilent:
		return say.New("%v does not answer", o.Node)
	case NodeMute:
		return say.New("the Ready loop of %v does not send", o.Node)
	case TermTooLow:
		return say.New("%v is at term %d, and ignores messages of term %d", o.To, o.v.Node(o.To).Term, o.v.Node(o.From).Term)
	case NodeStalled:
		return o.v.Node(o.Node).SayStall(RaftLane)
	case AppendStalled:
		return o.v.Node(o.Node).SayStall(AppendLane)
	}
	return nil
}

// StalledLane returns the first lane of the node that is stalled, NoLane for none.
func (n *Node) StalledLane() Lane {
	for lane := RaftLane; lane <= ApplyLane; lane++ {
		if n.StalledIn(lane) > 0 {
			return lane
		}
	}
	return NoLane
}

// SayStall says for how long a lane of the node is stalled. It returns nil if the lane is not stalled.
func (n *Node) SayStall(lane Lane) *say.Text {
	switch ticks := n.StalledIn(lane); {
	case ticks == 0:
		return nil
	case lane == AppendLane && n.Threads != nil && n.Threads.Append.InFsync:
		return n.SayDisk()
	case lane == AppendLane:
		return say.New("the append thread of %v is stalled for %d more ticks", n.ID, ticks)
	case lane == ApplyLane:
		return say.New("the apply thread of %v is stalled for %d more ticks", n.ID, ticks)
	}
	return say.New("%v is stalled for %d more ticks", n.ID, n.StalledTicks)
}

// separates reports whether a link is cut, or leads from one group of a partition to another.
func (l *Links) separates(from, to NodeID) bool {
	return l != nil && (l.Severed(from, to) || l.group(from) != l.group(to))
}

func (l *Links) losesAll(from, to NodeID) bool {
	rule := l.Rule(Link{from, to})
	return rule != nil && rule.LossPercent == 100
}
