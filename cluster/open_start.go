package cluster

import (
	"errors"
	"slices"

	"raftviz/cluster/disk"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// EtcdSettings returns the settings of etcd 3.5 for a cluster. A tick is 100 ms there.
func EtcdSettings() setting.Settings {
	s := setting.Defaults()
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
// down. A member that led is elected again, if its files allow it. If copies are outdated, the other members have a
// leader, and the outdated members are down.
func Restore(s setting.Settings, copies []Copy) (*Lab, error) { return restoreTraced(s, copies, nil) }

// restoreTraced is Restore for a lab that fills a trace, nil for none.
func restoreTraced(s setting.Settings, copies []Copy, t *raftcalls.Trace) (*Lab, error) {
	d, err := disk.Open("", disk.Contents{Nodes: len(copies)})
	if err != nil {
		return nil, err
	}
	s.Nodes, s.Names = len(copies), nil
	l := fromCopies{virtualTime{lab: newLab(s, d)}, copies}
	l.lab.mode, l.lab.first, l.lab.named = l, nil, view.Names{}
	l.lab.recorder.Calls.Trace = t
	l.lab.recorder.Safety = nil // it begins with step 0, when the members have their last state
	ofEtcd := !slices.ContainsFunc(copies, func(c Copy) bool { return c.Dir != "" && c.Etcd == nil })
	if ofEtcd {
		l.lab.empty = kv.Database{}.State(nil, nil)
	}
	for _, c := range copies {
		if c.Name != "" {
			l.lab.named[c.ID] = c.Name
		}
	}
	for i := range copies {
		if c := l.before(&copies[i]); err == nil && c.usable() {
			err = l.lab.write(copies[i].ID, c)
		}
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	if err := l.lab.start(); err != nil {
		return nil, err
	}
	err = l.lab.Settle()
	for i := range copies {
		if c := &copies[i]; err == nil && c.Ended && l.lab.memberUp(c.ID) != nil {
			err = l.lab.Crash(c.ID, false)
		}
	}
	if err == nil {
		err = l.restoreLeader()
	}
	if err == nil {
		err = l.restoreOutdated()
	}
	if err == nil {
		err = l.beginHere()
	}
	if err != nil {
		return nil, errors.Join(err, l.lab.Close())
	}
	if ofEtcd {
		l.lab.mode = newRehearsal(l)
	}
	return l.lab, nil
}

// before returns the files that a member had before an old copy replaced them. They are not known, but the
// member had acknowledged what was committed. So it gets the committed entries of the member that is
// furthest ahead. Other members have their own files.
func (l fromCopies) before(c *Copy) *Copy {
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
func (l fromCopies) furthestAhead() (best *Copy) {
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

// restoreLeader elects the member that led. It can lose, if its files were copied earlier than the others.
func (l fromCopies) restoreLeader() error {
	for _, c := range l.copies {
		if c.Leads && !c.Outdated && l.lab.memberUp(c.ID) != nil {
			return l.elect(c.ID)
		}
	}
	return nil
}

func (l fromCopies) elect(id view.NodeID) error {
	if err := l.lab.Campaign(id); err != nil {
		return err
	}
	return l.lab.Settle()
}

// restoreOutdated lets a leader learn what the outdated members have acknowledged. Then it stops them and
// gives them their old files.
func (l fromCopies) restoreOutdated() error {
	if !slices.ContainsFunc(l.copies, func(c Copy) bool { return c.Outdated }) {
		return nil
	}
	ahead := l.furthestAhead()
	if ahead == nil {
		return say.Errorf("the other members cannot keep running, because none of them has files")
	}
	var err error
	if l.lab.View().Leader() == 0 {
		err = l.elect(ahead.ID)
	}
	if err == nil && l.lab.View().Leader() == 0 {
		err = say.Errorf("the other members cannot keep running: they are no quorum of %v", l.lab.Node(ahead.ID).Config)
	}
	for i := range l.copies {
		if c := &l.copies[i]; err == nil && c.Outdated {
			if err = l.lab.Crash(c.ID, false); err == nil {
				err = l.lab.replaceFiles(l.lab.members.get(c.ID), c)
			}
		}
	}
	if err == nil {
		err = l.lab.Settle()
	}
	return err
}

// beginHere makes the current state of the cluster step 0.
func (l fromCopies) beginHere() error {
	restarted := l.lab.recorder.Calls.Restarted()
	l.lab.recorder = steplog.New(newChecker(l.lab.settings), l.lab.settings.Timing())
	l.lab.recorder.Calls = restarted
	l.lab.tick, l.lab.round, l.lab.lastMessage, l.lab.resumed = 0, 0, 0, false
	var newest *Copy // the one that knows the highest committed index
	for i := range l.copies {
		c := &l.copies[i]
		if c.Dir != "" && (newest == nil || c.Hard.Commit > newest.Hard.Commit) {
			newest = c
		}
		if l.lab.members.get(c.ID) == nil {
			if err := l.lab.replaceFiles(l.lab.ensureMember(c.ID), c); err != nil {
				return err
			}
		}
	}
	for _, c := range l.copies {
		switch {
		case c.Damaged:
			l.lab.recorder.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: downWithDamage(c.ID, c.damage())})
		case c.Outdated:
			l.lab.recorder.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down and has its old files; the others remember the newer entries that it had acknowledged", c.ID)})
		case c.Ended:
			l.lab.recorder.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down, because its process had ended", c.ID)})
		case c.Dir == "":
			l.lab.recorder.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down, and the lab has no copy of its files", c.ID)})
		}
	}
	l.lab.recorder.Safety.SetCommittedBefore(newest.ID, newest.committed())
	for _, m := range l.lab.members {
		l.lab.recorder.Change(&m.now)
		if m.node == nil {
			continue
		}
		l.lab.recorder.Emit(view.Event{Kind: view.Started, Node: m.id, Index: m.now.Log.Last(), Subject: view.StartFromFiles})
		if m.now.Role == view.Leader {
			l.lab.recorder.Emit(view.Event{Kind: view.RoleChanged, Node: m.id, Term: m.now.Term, Subject: view.Leader})
		}
	}
	err := l.lab.record(view.Step{Kind: view.KindStart})
	if errors.As(err, new(*Violated)) {
		return nil // the copies contradict each other, and the step says how
	}
	return err
}

// StartAgain starts a new Lab as this one was started, with its files in a temporary directory.
func (l *Lab) StartAgain() (*Lab, error) { return l.StartTraced(nil) }

// StartInMemory is StartAgain for a lab like that of NewInMemory. A lab from Restore keeps real files, which can be large.
func (l *Lab) StartInMemory() (*Lab, error) {
	if l.Copied() || l.processes != nil {
		return l.StartAgain()
	}
	return newInMemory(l.settings, l.given)
}

// StartTraced is StartAgain for a lab that collects the stacks of one step in t.
func (l *Lab) StartTraced(t *raftcalls.Trace) (*Lab, error) {
	if l.processes != nil {
		return NewOfProgram(l.processes.asked, l.Program())
	}
	if l.Copied() {
		return restoreTraced(l.settings, l.mode.sources(), t)
	}
	return newTraced(l.settings, "", l.given, t)
}

// Copied reports whether the cluster was started by Restore.
func (l *Lab) Copied() bool { return l.mode.sources() != nil }
