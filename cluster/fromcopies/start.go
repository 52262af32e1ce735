package fromcopies

import (
	"errors"
	"slices"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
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

// Start starts a cluster in virtual time from copies of data directories. Its nodes have files of their
// own, in a temporary directory, and restart from them as after any crash. Members without files are down.
// s.Nodes and s.Names are ignored. t is the trace that the cluster fills, nil for none.
//
// In step 0, each member has applied all entries that it knew to be committed. Members whose process had ended are
// down. A member that led is elected again, if its files allow it. If copies are outdated, the other members have a
// leader, and the outdated members are down.
func Start(s setting.Settings, copies []Copy, t *raftcalls.Trace) (*sim.Cluster, error) {
	d, err := disk.Open("", disk.Contents{Nodes: len(copies)})
	if err != nil {
		return nil, err
	}
	s.Nodes, s.Names = len(copies), nil
	sv := &server{sim: sim.New(s, d), copies: copies, databases: map[view.NodeID]database{}}
	sv.Mode, sv.Server = sv.sim.Mode, sv.sim.Server
	sv.sim.Mode, sv.sim.Server, sv.sim.Starter.First, sv.sim.Log.Names = sv, sv, nil, view.Names{}
	sv.sim.Log.Calls.Trace = t
	sv.sim.Log.Safety = nil // it begins with step 0, when the members have their last state
	ofEtcd := !slices.ContainsFunc(copies, func(c Copy) bool { return c.Dir != "" && c.Etcd == nil })
	if ofEtcd {
		sv.sim.Starter.Empty = kv.Database{}.State(nil, nil)
	}
	for _, c := range copies {
		if c.Name != "" {
			sv.sim.Log.Names[c.ID] = c.Name
		}
	}
	for i := range copies {
		if c := sv.before(&copies[i]); err == nil && c.usable() {
			err = write(d, copies[i].ID, c)
			sv.gotFiles(copies[i].ID, c)
		}
	}
	if err != nil {
		return nil, errors.Join(err, d.Close())
	}
	if err := sv.sim.Starter.Start(); err != nil {
		return nil, err
	}
	err = act.Settle(sv.sim)
	for i := range copies {
		if c := &copies[i]; err == nil && c.Ended && sv.sim.Members.GetUp(c.ID) != nil {
			err = act.Crash(sv.sim, c.ID, false)
		}
	}
	if err == nil {
		err = sv.restoreLeader()
	}
	if err == nil {
		err = sv.restoreOutdated()
	}
	if err == nil {
		err = sv.beginHere()
	}
	if err != nil {
		return nil, errors.Join(err, sv.sim.Starter.Close())
	}
	if ofEtcd {
		rh := newRehearsal(sv)
		sv.sim.Mode, sv.sim.Server = rh, rh
	}
	return sv.sim, nil
}

// before returns the files that a member had before an old copy replaced them. They are not known, but the
// member had acknowledged what was committed. So it gets the committed entries of the member that is
// furthest ahead. Other members have their own files.
func (sv *server) before(c *Copy) *Copy {
	if !c.Outdated {
		return c
	}
	ahead := sv.furthestAhead()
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
func (sv *server) furthestAhead() (best *Copy) {
	var term, index uint64
	for i := range sv.copies {
		c := &sv.copies[i]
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
func (sv *server) restoreLeader() error {
	for _, c := range sv.copies {
		if c.Leads && !c.Outdated && sv.sim.Members.GetUp(c.ID) != nil {
			return sv.elect(c.ID)
		}
	}
	return nil
}

func (sv *server) elect(id view.NodeID) error {
	if err := act.Campaign(sv.sim, id); err != nil {
		return err
	}
	return act.Settle(sv.sim)
}

// restoreOutdated lets a leader learn what the outdated members have acknowledged. Then it stops them and
// gives them their old files.
func (sv *server) restoreOutdated() error {
	if !slices.ContainsFunc(sv.copies, func(c Copy) bool { return c.Outdated }) {
		return nil
	}
	ahead := sv.furthestAhead()
	if ahead == nil {
		return say.Errorf("the other members cannot keep running, because none of them has files")
	}
	var err error
	if sv.sim.Log.View().Leader() == 0 {
		err = sv.elect(ahead.ID)
	}
	if err == nil && sv.sim.Log.View().Leader() == 0 {
		err = say.Errorf("the other members cannot keep running: they are no quorum of %v", sv.sim.Members.Node(ahead.ID).Config)
	}
	for i := range sv.copies {
		if c := &sv.copies[i]; err == nil && c.Outdated {
			if err = act.Crash(sv.sim, c.ID, false); err == nil {
				err = replaceFiles(sv.sim, sv.sim.Members.Get(c.ID), c)
			}
		}
	}
	if err == nil {
		err = act.Settle(sv.sim)
	}
	return err
}

// beginHere makes the current state of the cluster step 0.
func (sv *server) beginHere() error {
	restarted := sv.sim.Log.Calls.Restarted()
	sv.sim.Log.Recorder = steplog.New(steplog.NewChecker(sv.sim.Settings), sv.sim.Settings.Timing())
	sv.sim.Log.Calls = restarted
	sv.sim.Log.Tick, sv.sim.Log.Round, sv.sim.Wire.LastNumber, sv.sim.Starter.Resumed = 0, 0, 0, false
	var newest *Copy // the one that knows the highest committed index
	for i := range sv.copies {
		c := &sv.copies[i]
		if c.Dir != "" && (newest == nil || c.Hard.Commit > newest.Hard.Commit) {
			newest = c
		}
		if sv.sim.Members.Get(c.ID) == nil {
			if err := replaceFiles(sv.sim, sv.sim.Members.Ensure(c.ID), c); err != nil {
				return err
			}
		}
	}
	for _, c := range sv.copies {
		switch {
		case c.Damaged:
			sv.sim.Log.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: downWithDamage(c.ID, c.damage())})
		case c.Outdated:
			sv.sim.Log.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down and has its old files; the others remember the newer entries that it had acknowledged", c.ID)})
		case c.Ended:
			sv.sim.Log.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down, because its process had ended", c.ID)})
		case c.Dir == "":
			sv.sim.Log.Emit(view.Event{Kind: view.Noted, Node: c.ID, Reason: say.New("%v is down, and the lab has no copy of its files", c.ID)})
		}
	}
	sv.sim.Log.Safety.SetCommittedBefore(newest.ID, newest.committed(), findLoss)
	for _, m := range sv.sim.Members.All {
		sv.sim.Log.Change(&m.Now)
		if m.Node == nil {
			continue
		}
		sv.sim.Log.Emit(view.Event{Kind: view.Started, Node: m.ID, Index: m.Now.Log.Last()}.About(view.StartFromFiles))
		if m.Now.Role == view.Leader {
			sv.sim.Log.Emit(view.Event{Kind: view.RoleChanged, Node: m.ID, Term: m.Now.Term}.About(view.Leader))
		}
	}
	err := sv.sim.Log.Record(view.Step{Kind: view.KindStart})
	if errors.As(err, new(*safety.Violated)) {
		return nil // the copies contradict each other, and the step says how
	}
	return err
}
