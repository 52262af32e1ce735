// Package fromcopies runs a cluster from copies of the data directories of a real one. It owns what etcd's server adds to
// raft: the databases, the rules for members, and the notes for the plan of a repair. It calls sim, act and repair.
package fromcopies

import (
	"cmp"
	"errors"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/repair"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Copy is the content of the data directory of a real cluster's member. It is immutable.
type Copy struct {
	ID view.NodeID
	// Name is the member's name, "" for none.
	Name string
	// Dir is the directory as the user wrote it. It is "" for a member without files. Such a member was
	// never started, or its files are lost. The fields below are empty then.
	Dir string
	// Snapshot is the snapshot from which a restart begins, nil for none. Its Data is the content of the
	// store, or empty if Etcd has the content.
	Snapshot *view.Snapshot
	// Hard is the last HardState. Its Commit is the highest index that the member knew to be committed. It
	// can be higher than in the files, because etcd saves it late.
	Hard raftpb.HardState
	// Log can begin before the snapshot.
	Log *view.Log
	// Damaged is set if no member can start from the files. The fields above have what could be read.
	Damaged bool
	// Outdated is set if the directory was restored from an old copy while the other members kept running.
	// They remember what the member had acknowledged before.
	Outdated bool
	// Ended is set if the process of the member had ended. The member is down, with its files.
	Ended bool
	// Leads is set if the member was the leader of a cluster that kept running.
	Leads bool
	// Damage says why the files are Damaged, and Config is the committed configuration. Both can be nil.
	Damage *say.Text
	Config *view.Config
	// Etcd has the database and the members' addresses. It is nil for the files of other programs.
	Etcd *repair.Files
	// First is the configuration before index 1. It is nil or empty if the first entries add the members.
	First *view.Config
}

// committed returns the log up to the commit index.
func (c *Copy) committed() *view.Log {
	return repair.Source{Log: c.Log, Committed: c.Hard.Commit}.Forced()
}

// restarts returns the entries that a restart reads: those after the snapshot.
func (c *Copy) restarts() []raftpb.Entry {
	first := c.Log.First()
	if c.Snapshot != nil {
		first = c.Snapshot.Index + 1
	}
	if first > c.Log.Last() {
		return nil
	}
	return c.Log.Slice(first, int(c.Log.Last()+1-first))
}

// usable reports whether a member can start from the copy.
func (c *Copy) usable() bool { return c.Dir != "" && !c.Damaged }

// notGiven stands for the damage of a copy that is only incomplete.
var notGiven = say.New("some of its files were not given")

// damage says why the files are damaged, nil if they are not.
func (c *Copy) damage() *say.Text {
	if !c.Damaged {
		return nil
	}
	if c.Etcd.LacksPart() {
		return notGiven
	}
	return cmp.Or(c.Damage, say.New("its files are damaged"))
}

func errDamaged(command string, id view.NodeID, why *say.Text) error {
	if why == notGiven {
		return say.Errorf("%s: %s", command, downWithDamage(id, why))
	}
	return say.Errorf("%s: %v cannot start from its damaged files: %s", command, id, why)
}

func downWithDamage(id view.NodeID, why *say.Text) *say.Text {
	if why == notGiven {
		return say.New("%v is down in the lab: %s", id, why)
	}
	return say.New("%v is down, because it cannot start from its damaged files", id)
}

// write writes the files of a member that has none. If the copy is not usable, they have no entries.
func write(dir *disk.Directory, id view.NodeID, c *Copy) error {
	f, err := dir.Create(id)
	if err != nil {
		return err
	}
	if !c.usable() {
		return f.Close()
	}
	if c.Snapshot != nil {
		// A snapshot is valid only if the WAL has a commit index that covers it.
		_, err = f.Save(raftpb.HardState{Term: c.Snapshot.Term, Commit: c.Snapshot.Index}, nil)
		if err == nil {
			err = f.SaveSnapshot(node.ToSnapshot(c.Snapshot))
		}
	}
	if err == nil {
		_, err = f.Save(c.Hard, c.restarts())
	}
	return errors.Join(err, f.Close())
}

// replaceFiles replaces the files of a member that is down.
func replaceFiles(c *sim.Cluster, m *sim.Member, from *Copy) error {
	if err := c.Dir.Remove(m.ID); err != nil {
		return err
	}
	if err := write(c.Dir, m.ID, from); err != nil {
		return err
	}
	if sv, ok := c.Server.(interface{ gotFiles(view.NodeID, *Copy) }); ok {
		sv.gotFiles(m.ID, from)
	}
	m.Wiped, m.Now.Applied = false, 0
	c.Host.Down(m, from.damage())
	return nil
}

// RestartFrom replaces the files of node id by a copy, and starts the node. The node must be down.
func RestartFrom(c *sim.Cluster, id view.NodeID, from *Copy) error {
	m, err := act.Local(c, "restore", id)
	switch {
	case err != nil:
		return err
	case m.Process() != nil:
		return say.Errorf("restore: %v is up; use \"crash %d\" first", id, id)
	case from.ID != id:
		return say.Errorf("restore: %s is a data directory of %v, and etcd would start it as %[2]v, not as %v", from.Dir, from.ID, id)
	case from.Damaged:
		return errDamaged("restore", id, from.damage())
	}
	if err := replaceFiles(c, m, from); err != nil {
		return say.Errorf("restore: %w", err)
	}
	c.Log.Emit(view.Event{Kind: view.Noted, Node: id, Reason: say.New("%v got a copy of the files in %s", id, from.Dir)})
	return act.Restart(c, id)
}

// findLoss returns what the log kept lacks of a log whose entries are all committed.
func findLoss(committed, kept *view.Log) safety.Loss {
	loss := repair.Lost([]repair.Source{{Log: committed, Committed: committed.Last()}}, kept)
	return safety.Loss{Entries: loss.Entries, Writes: loss.Writes, AtLeast: loss.AtLeast()}
}
