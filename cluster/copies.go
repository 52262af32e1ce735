package cluster

import (
	"cmp"
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/repair"
	"raftviz/cluster/node"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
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
	// Damage says why the files are Damaged, and Config is the committed configuration. Both can be nil.
	Damage *say.Text
	Config *view.Config
	// Etcd has the database and the members' addresses. It is nil for the files of other programs.
	Etcd *repair.Files
}

// EtcdSettings returns the settings of etcd 3.5 for a cluster. A tick is 100 ms there.
func EtcdSettings() Settings {
	s := Defaults()
	s.PreVote, s.CheckQuorum = true, true
	s.Snapshot, s.CatchUp = 100_000, 5_000
	s.Inflight, s.Uncommitted, s.Linger = 512, 0, 10
	return s
}

// Restore starts a cluster in virtual time from copies of data directories. Its nodes have files of their
// own, in a temporary directory, and restart from them as after any crash. Members without files are down.
// s.Nodes and s.Names are ignored.
//
// In step 0, each member has applied all entries that it knew to be committed. Members whose process had ended are
// down. If copies are outdated, the other members have a leader, and the outdated members are down.
func Restore(s Settings, copies []Copy) (*Lab, error) {
	d, err := disk.Open("", disk.Contents{Nodes: len(copies)})
	if err != nil {
		return nil, err
	}
	s.Nodes, s.Names = len(copies), nil
	l := newLab(s, d)
	l.mode, l.copies, l.first, l.named = virtualTime{l}, copies, nil, view.Names{}
	l.recorder.safety = nil // it begins with step 0, when the members have their last state
	ofEtcd := !slices.ContainsFunc(copies, func(c Copy) bool { return c.Dir != "" && c.Etcd == nil })
	if ofEtcd {
		l.empty = kv.Database{}.State(nil, nil)
	}
	for _, c := range copies {
		if c.Name != "" {
			l.named[c.ID] = c.Name
		}
	}
	for i := range copies {
		if c := l.before(&copies[i]); err == nil && c.usable() {
			err = l.write(copies[i].ID, c)
		}
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	if err := l.start(); err != nil {
		return nil, err
	}
	err = l.Settle()
	for i := range copies {
		if c := &copies[i]; err == nil && c.Ended && l.memberUp(c.ID) != nil {
			err = l.Crash(c.ID, false)
		}
	}
	if err == nil {
		err = l.restoreOutdated()
	}
	if err == nil {
		err = l.beginHere()
	}
	if err != nil {
		return nil, errors.Join(err, l.Close())
	}
	if ofEtcd {
		l.beginRehearsal()
	}
	return l, nil
}

// before returns the files that a member had before an old copy replaced them. They are not known, but the
// member had acknowledged what was committed. So it gets the committed entries of the member that is
// furthest ahead. Other members have their own files.
func (l *Lab) before(c *Copy) *Copy {
	if !c.Outdated {
		return c
	}
	ahead := l.furthestAhead()
	if ahead == nil {
		return c
	}
	then := *ahead
	then.Hard.Vote = 0
	then.Log = ahead.committed()
	return &then
}

// furthestAhead returns the copy that would win an election against all others that run and are not outdated, nil
// if there is none.
func (l *Lab) furthestAhead() (best *Copy) {
	var term, index uint64
	for i := range l.copies {
		c := &l.copies[i]
		if !c.usable() || c.Outdated || c.Ended {
			continue
		}
		last := c.Log.Last()
		if t := c.Log.Term(last); best == nil || t > term || t == term && last > index {
			best, term, index = c, t, last
		}
	}
	return best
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

// damage says why the files are damaged, nil if they are not.
func (c *Copy) damage() *say.Text {
	if !c.Damaged {
		return nil
	}
	return cmp.Or(c.Damage, say.New("its files are damaged"))
}

func errDamaged(command string, id view.NodeID, why *say.Text) error {
	return say.Errorf("%s: %v cannot start from its damaged files: %s", command, id, why)
}

func (l *Lab) isDamaged(id view.NodeID) bool {
	m := l.members.get(id)
	return m != nil && m.damage != nil
}

func downWithDamage(id view.NodeID) *say.Text {
	return say.New("%v is down, because it cannot start from its damaged files", id)
}

// needless answers a command that stops a member that could not start, or starts one that could. It is no mistake,
// because a script cannot know which members start from their files.
func (l *Lab) needless(id view.NodeID, why *say.Text) error {
	l.recorder.emit(view.Event{Kind: view.Refused, Node: id, Reason: why})
	return l.record(view.Step{Kind: view.KindControl, Node: id})
}

// write writes the files of a member that has none. If the copy is not usable, they have no entries.
func (l *Lab) write(id view.NodeID, c *Copy) error {
	f, err := l.dir.Create(id)
	if err != nil {
		return err
	}
	if !c.usable() {
		return f.Close()
	}
	if c.Etcd != nil {
		l.ensureMember(id).keys = c.Etcd.Keys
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

// restoreOutdated lets a leader learn what the outdated members have acknowledged. Then it stops them and
// gives them their old files.
func (l *Lab) restoreOutdated() error {
	if !slices.ContainsFunc(l.copies, func(c Copy) bool { return c.Outdated }) {
		return nil
	}
	ahead := l.furthestAhead()
	if ahead == nil {
		return say.Errorf("the other members cannot keep running, because none of them has files")
	}
	err := l.Campaign(ahead.ID)
	if err == nil {
		err = l.Settle()
	}
	if err == nil && l.View().Leader() == 0 {
		err = say.Errorf("the other members cannot keep running: they are no quorum of %v", l.Node(ahead.ID).Config)
	}
	for i := range l.copies {
		if c := &l.copies[i]; err == nil && c.Outdated {
			if err = l.Crash(c.ID, false); err == nil {
				err = l.replaceFiles(l.members.get(c.ID), c)
			}
		}
	}
	if err == nil {
		err = l.Settle()
	}
	return err
}

// replaceFiles replaces the files of a member that is down.
func (l *Lab) replaceFiles(m *member, c *Copy) error {
	if err := l.dir.Remove(m.id); err != nil {
		return err
	}
	m.keys, m.now.Applied = nil, 0
	if err := l.write(m.id, c); err != nil {
		return err
	}
	m.wiped, m.database, m.damage = false, 0, c.damage()
	l.down(m, m.damage)
	return nil
}

// recall raises the commit index that was recovered for a member to what etcd's database has applied. raft
// saves the commit index late, and the database knows more. Other labs have no database. m can be nil.
func (l *Lab) recall(m *member, r *disk.Recovered) {
	if n := len(r.Entries); l.copies != nil && m != nil && n > 0 {
		r.Hard.Commit = max(r.Hard.Commit, min(m.database, r.Entries[n-1].Index))
	}
}

// beginHere makes the current state of the cluster step 0.
func (l *Lab) beginHere() error {
	l.recorder = recorder{history: history.New(), safety: safety.New()}
	l.tick, l.round, l.lastMessage, l.resumed = 0, 0, 0, false
	var newest *Copy // the one that knows the highest committed index
	for i := range l.copies {
		c := &l.copies[i]
		if c.Dir != "" && (newest == nil || c.Hard.Commit > newest.Hard.Commit) {
			newest = c
		}
		if l.members.get(c.ID) == nil {
			if err := l.replaceFiles(l.ensureMember(c.ID), c); err != nil {
				return err
			}
		}
	}
	for _, c := range l.copies {
		switch {
		case c.Damaged:
			l.recorder.emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: downWithDamage(c.ID)})
		case c.Outdated:
			l.recorder.emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down and has its old files; the others remember the newer entries that it had acknowledged", c.ID)})
		case c.Ended:
			l.recorder.emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down, because its process had ended", c.ID)})
		case c.Dir == "":
			l.recorder.emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down and has no files", c.ID)})
		}
	}
	l.recorder.safety.SetCommittedBefore(newest.ID, newest.committed())
	for _, m := range l.members {
		l.recorder.change(&m.now)
		if m.node == nil {
			continue
		}
		l.recorder.emit(view.Event{Kind: view.Started, Node: m.id, Index: m.now.Log.Last(), Subject: view.StartFromFiles})
		if m.now.Role == view.Leader {
			l.recorder.emit(view.Event{Kind: view.RoleChanged, Node: m.id, Term: m.now.Term, Subject: view.Leader})
		}
	}
	err := l.record(view.Step{Kind: view.KindStart})
	var violated *Violated
	if errors.As(err, &violated) {
		return nil // the copies contradict each other, and the step says how
	}
	return err
}

// StartAgain starts a new Lab as this one was started, with its files in a temporary directory.
func (l *Lab) StartAgain() (*Lab, error) {
	if l.copies != nil {
		return Restore(l.settings, l.copies)
	}
	return New(l.settings, "")
}

// Copied reports whether the cluster was started by Restore.
func (l *Lab) Copied() bool { return l.copies != nil }

// RestartFrom replaces the files of node id by a copy, and starts the node. The node must be down.
func (l *Lab) RestartFrom(id view.NodeID, c *Copy) error {
	m, err := l.member("restore", id)
	switch {
	case err != nil:
		return err
	case m.process() != nil:
		return say.Errorf("restore: %v is up; use \"crash %d\" first", id, id)
	case c.ID != id:
		return say.Errorf("restore: %s is a data directory of %v, and etcd would start it as %[2]v, not as %v", c.Dir, c.ID, id)
	case c.Damaged:
		return errDamaged("restore", id, c.damage())
	}
	if err := l.replaceFiles(m, c); err != nil {
		return say.Errorf("restore: %w", err)
	}
	l.recorder.emit(view.Event{Kind: view.Noted, Node: id, Reason: say.New("%v got a copy of the files in %s", id, c.Dir)})
	l.rehearse(repair.Action{Kind: repair.Restore, Member: id, Dir: c.Dir, Files: c.Etcd})
	return l.Restart(id)
}

// RestartAlone starts node id as the only member of a new cluster, as etcd's flag --force-new-cluster does:
// it drops the entries that the node does not know to be committed, and removes all other members (etcd's
// restartAsStandaloneNode).
func (l *Lab) RestartAlone(id view.NodeID) error { return l.restart(id, l.reopenAlone) }

func (l *Lab) reopenAlone(id view.NodeID) error {
	files, r, err := l.dir.Reopen(id)
	if err != nil {
		return err
	}
	l.recall(l.members.get(id), &r)
	if r.Empty() {
		return errors.Join(say.Errorf("%v has no data from which a cluster could start", id), files.Close())
	}
	r.Entries = slices.DeleteFunc(r.Entries, func(e raftpb.Entry) bool { return e.Index > r.Hard.Commit })
	if err := l.cannotForce(id, &r); err != nil {
		return l.failedToStart(id, files, err)
	}
	removals := removeOthers(id, &r)
	r.Entries = append(slices.Clip(r.Entries), removals...)
	r.Hard.Commit += uint64(len(removals))
	if _, err := files.Save(r.Hard, removals); err != nil {
		return errors.Join(err, files.Close())
	}
	n, err := node.Start(l.config(id), files, r, nil)
	if err != nil {
		return l.failedToStart(id, files, err)
	}
	for _, m := range l.members {
		if m.id != id && m.node == nil {
			m.removed, m.now.Removed = true, true
			l.recorder.change(&m.now)
		}
	}
	return l.started(id, n, beginning{how: view.StartAlone, repaired: r.Repaired})
}

// removeOthers returns the entries that make node id the only member. They follow the last entry of r.
func removeOthers(id view.NodeID, r *disk.Recovered) (entries []raftpb.Entry) {
	conf := &r.Snapshot.Metadata.ConfState
	members := slices.Concat(conf.Voters, conf.VotersOutgoing, conf.Learners)
	for i := range r.Entries {
		if r.Entries[i].Type == raftpb.EntryNormal {
			continue
		}
		cc, err := view.DecodeConfChange(&r.Entries[i])
		if err != nil {
			continue
		}
		for _, c := range cc.AsV2().Changes {
			members = slices.DeleteFunc(members, func(m uint64) bool { return m == c.NodeID })
			if c.Type != raftpb.ConfChangeRemoveNode {
				members = append(members, c.NodeID)
			}
		}
	}
	slices.Sort(members)
	add := func(t raftpb.ConfChangeType, member uint64) {
		cc := raftpb.ConfChange{Type: t, NodeID: member}
		data, err := cc.Marshal()
		if err != nil {
			panic(err) // it has no field that could fail
		}
		entries = append(entries, raftpb.Entry{
			Type: raftpb.EntryConfChange, Term: r.Hard.Term, Index: r.Hard.Commit + uint64(len(entries)) + 1, Data: data,
		})
	}
	if !slices.Contains(members, uint64(id)) {
		add(raftpb.ConfChangeAddNode, uint64(id)) // first, because raft needs at least one voter
	}
	for _, m := range slices.Compact(members) {
		if m != uint64(id) {
			add(raftpb.ConfChangeRemoveNode, m)
		}
	}
	return entries
}

// configured notes which changes a node has applied. It is node.Config's Configured.
func (l *Lab) configured(cc raftpb.ConfChangeV2, config *view.Config) {
	for _, c := range cc.Changes {
		l.rehearsal.Applied(view.NodeID(c.NodeID), config, l.recorder.steps)
		m := l.members.get(view.NodeID(c.NodeID))
		if m == nil || c.Type != raftpb.ConfChangeRemoveNode {
			continue
		}
		m.removed = true
		if m.node == nil {
			m.now.Removed = true
			l.recorder.change(&m.now)
		}
	}
}

// rejects reports whether etcd rejects a message, because the receiver has removed the sender.
func (l *Lab) rejects(msg *view.Message) bool {
	from, to := l.members.get(msg.From), l.memberUp(msg.To)
	return l.copies != nil && from != nil && from.removed && to != nil && !to.now.Config.Has(msg.From)
}

// reject records that the receiver has rejected message number i in flight. A removed member of etcd stops
// when it hears that it was removed.
func (l *Lab) reject(i int) error {
	msg := l.net.Remove(i).Message
	l.lost(msg, say.New("%v rejects the messages of removed members", msg.To), false)
	if err := l.record(view.Step{Kind: view.KindDeliver, Node: msg.To, Message: msg}); err != nil {
		return err
	}
	if from := l.memberUp(msg.From); from != nil {
		return l.stop(from)
	}
	return nil
}
