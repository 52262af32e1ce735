package fromcopies

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// server is the sim.Mode, the sim.Server and the act.Rules of a cluster that Start has started. Its members have a database,
// and treat a removed member as etcd does.
type server struct {
	sim.Mode
	sim.Server
	act.NoRules
	sim       *sim.Cluster
	copies    []Copy
	databases map[view.NodeID]database
}

// database is what a member has beside the files of its raft.
type database struct {
	// keys is etcd's database in its copy, nil for none.
	keys *kv.State
	// applied is the last index that the member had applied before it went down.
	applied uint64
	// damage says why it cannot start from the files of its copy, nil if it can.
	damage *say.Text
}

func (*server) HasCopies() bool { return true }

func (sv *server) FirstVoters() []view.NodeID {
	for _, c := range sv.copies {
		if c.First != nil && len(c.First.Voters) > 0 {
			return c.First.Voters
		}
	}
	return nil
}

// gotFiles is called when the files of a member were written from a copy.
func (sv *server) gotFiles(id view.NodeID, c *Copy) {
	db := database{damage: c.damage()}
	if c.usable() && c.Etcd != nil {
		db.keys = c.Etcd.Keys
	}
	sv.databases[id] = db
}

func (sv *server) Wiped(id view.NodeID) { delete(sv.databases, id) }

func (sv *server) CannotStart(id view.NodeID) error {
	if why := sv.databases[id].damage; why != nil {
		return errDamaged("restart", id, why)
	}
	return nil
}

func (sv *server) StaysDown(id view.NodeID) *say.Text {
	if why := sv.databases[id].damage; why != nil {
		return downWithDamage(id, why)
	}
	return nil
}

func (sv *server) Configure(c *node.Config) {
	c.Empty = cmp.Or(sv.databases[c.ID].keys, c.Empty)
	c.Configured = func(cc raftpb.ConfChangeV2, config *view.Config) {
		sv.markRemoved(cc)
		if rh, ok := sv.sim.Mode.(*rehearsal); ok { // it begins when the nodes run
			rh.noteChange(cc, config)
		}
	}
}

func (sv *server) Disconnect(id view.NodeID) {
	db := sv.databases[id]
	db.applied = max(db.applied, sv.sim.Members.Get(id).Now.Applied)
	sv.databases[id] = db
}

// Recall raises the commit index to what the database has applied. raft saves the commit index late, and the
// database knows more.
func (sv *server) Recall(id view.NodeID, r *disk.Recovered) {
	if n := len(r.Entries); n > 0 {
		r.Hard.Commit = max(r.Hard.Commit, min(sv.databases[id].applied, r.Entries[n-1].Index))
	}
}

func (sv *server) Deliver(i int) error {
	if sv.rejects(sv.sim.Net.InFlight()[i].Message) {
		return sv.reject(i)
	}
	return sv.Mode.Deliver(i)
}

// markRemoved marks a member as removed as soon as any node has applied its removal.
func (sv *server) markRemoved(cc raftpb.ConfChangeV2) {
	for _, c := range cc.Changes {
		m := sv.sim.Members.Get(view.NodeID(c.NodeID))
		if m == nil || c.Type != raftpb.ConfChangeRemoveNode {
			continue
		}
		m.Removed = true
		if m.Node == nil {
			m.Now.Removed = true
			sv.sim.Log.Change(&m.Now)
		}
	}
}

// rejects reports whether etcd rejects a message, because the receiver has removed the sender.
func (sv *server) rejects(msg *view.Message) bool {
	from, to := sv.sim.Members.Get(msg.From), sv.sim.Members.GetUp(msg.To)
	return from != nil && from.Removed && to != nil && !to.Now.Config.Has(msg.From)
}

// reject records that the receiver has rejected message number i in flight. A removed member of etcd stops
// when it hears that it was removed.
func (sv *server) reject(i int) error {
	msg := sv.sim.Net.Remove(i).Message
	sv.sim.Wire.Lose(msg, say.New("%v rejects the messages of removed members", msg.To), false)
	if err := sv.sim.Log.Record(view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg}); err != nil {
		return err
	}
	if from := sv.sim.Members.GetUp(msg.From); from != nil {
		return sv.sim.Host.Stop(from, view.StoppedByRemoval)
	}
	return nil
}
