package cluster

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fromCopies is the mode of a Lab that Restore has started. Its members have a database, and treat a removed member
// as etcd does.
type fromCopies struct {
	virtualTime
	copies []Copy
}

func (l fromCopies) sources() []Copy { return l.copies }

func (l fromCopies) configure(c *node.Config) {
	c.Empty = cmp.Or(l.lab.members.get(c.ID).keys, c.Empty)
	// The node can outlive this mode, because a rehearsal begins when the nodes run.
	c.Configured = func(cc raftpb.ConfChangeV2, config *view.Config) { l.lab.mode.applied(cc, config) }
}

// recall raises the commit index to what the database has applied. raft saves the commit index late, and the
// database knows more.
func (fromCopies) recall(m *member, r *disk.Recovered) {
	if n := len(r.Entries); m != nil && n > 0 {
		r.Hard.Commit = max(r.Hard.Commit, min(m.database, r.Entries[n-1].Index))
	}
}

func (l fromCopies) deliver(i int) error {
	if l.rejects(l.lab.net.InFlight()[i].Message) {
		return l.reject(i)
	}
	return l.virtualTime.deliver(i)
}

// applied marks a member as removed as soon as any node has applied its removal.
func (l fromCopies) applied(cc raftpb.ConfChangeV2, _ *view.Config) {
	for _, c := range cc.Changes {
		m := l.lab.members.get(view.NodeID(c.NodeID))
		if m == nil || c.Type != raftpb.ConfChangeRemoveNode {
			continue
		}
		m.removed = true
		if m.node == nil {
			m.now.Removed = true
			l.lab.recorder.Change(&m.now)
		}
	}
}

// rejects reports whether etcd rejects a message, because the receiver has removed the sender.
func (l fromCopies) rejects(msg *view.Message) bool {
	from, to := l.lab.members.get(msg.From), l.lab.memberUp(msg.To)
	return from != nil && from.removed && to != nil && !to.now.Config.Has(msg.From)
}

// reject records that the receiver has rejected message number i in flight. A removed member of etcd stops
// when it hears that it was removed.
func (l fromCopies) reject(i int) error {
	msg := l.lab.net.Remove(i).Message
	l.lab.lost(msg, say.New("%v rejects the messages of removed members", msg.To), false)
	if err := l.lab.record(view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg}); err != nil {
		return err
	}
	if from := l.lab.memberUp(msg.From); from != nil {
		return l.lab.stop(from)
	}
	return nil
}
