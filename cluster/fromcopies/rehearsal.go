package fromcopies

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// rehearsal replaces the server of a lab from etcd's data directories, after step 0. It adds etcd's own rules, and notes each
// action for the plan.
type rehearsal struct {
	*server
	notes *repair.Rehearsal
	// electedAt has the tick in which a member last became leader.
	electedAt map[view.NodeID]int
}

// ticksPerSecond follows from etcd's default --heartbeat-interval.
const ticksPerSecond = 10

// Plan returns the result of the repair up to step `at`, and its commands for production.
func Plan(c *sim.Cluster, at int) (*repair.Plan, error) {
	r, ok := c.Mode.(*rehearsal)
	if !ok {
		return nil, errNoEtcd("plan")
	}
	s := c.Log.History.Step(at)
	return r.notes.Plan(&s.View, c.Log.Commands[:s.Command]), nil
}

// Disarm proposes the end of all alarms.
func Disarm(c *sim.Cluster) error {
	r, ok := c.Mode.(*rehearsal)
	if !ok {
		return errNoEtcd("disarm")
	}
	m, err := act.Client(c, "disarm", 0)
	if err != nil {
		return err
	}
	alarms := m.Now.KV.Database().Alarms
	if len(alarms) == 0 {
		return say.Errorf("disarm: no alarm is active")
	}
	r.rehearse(repair.Action{Kind: repair.Disarm, Via: m.ID})
	for _, a := range alarms {
		dropped, failure := m.Node.Propose(a.Disarm())
		if err = failure; dropped != nil {
			c.Log.Emit(view.Event{Kind: view.Refused, Node: m.ID, Reason: say.OfError(dropped)})
		}
		if dropped != nil || failure != nil {
			break
		}
	}
	return c.Host.Done(m, err, view.Step{Kind: view.KindControl})
}

func errNoEtcd(command string) error {
	return say.Errorf("%s: this needs a lab from data directories of etcd: raftviz open --lab DIR...", command)
}

// newRehearsal is called after step 0.
func newRehearsal(sv *server) *rehearsal {
	notes := &repair.Rehearsal{Begin: sv.sim.Log.View(), NoStrictCheck: sv.sim.Settings.NoStrictCheck}
	for _, c := range sv.copies {
		s := repair.Source{ID: c.ID, Log: c.Log, Committed: c.Hard.Commit, Config: c.Config, Files: c.Etcd, Damaged: c.Damaged}
		if c.Etcd != nil {
			s.Committed = max(s.Committed, c.Etcd.Keys.Database().Applied)
		}
		notes.Sources = append(notes.Sources, s)
	}
	return &rehearsal{sv, notes, map[view.NodeID]int{}}
}

func (rh *rehearsal) noteChange(cc raftpb.ConfChangeV2, config *view.Config) {
	for _, c := range cc.Changes {
		rh.notes.Applied(view.NodeID(c.NodeID), config, rh.sim.Log.Len())
	}
}

// rehearse adds an action of the current step.
func (rh *rehearsal) rehearse(a repair.Action) *repair.Action {
	a.Before = rh.sim.Log.View()
	rh.notes.Actions = append(rh.notes.Actions, &a)
	return &a
}

func (rh *rehearsal) gotFiles(id view.NodeID, c *Copy) {
	rh.server.gotFiles(id, c)
	rh.rehearse(repair.Action{Kind: repair.Restore, Member: c.ID, Dir: c.Dir, Files: c.Etcd})
}

func (rh *rehearsal) HasStartedByItself(id view.NodeID) bool {
	return rh.sim.Log.Tick == 0 && rh.sim.Members.GetUp(id) != nil
}

// BeforeStep adds the actions that the events of the current step show.
func (rh *rehearsal) BeforeStep() {
	for _, e := range rh.sim.Log.Events {
		var current *repair.Action
		if all := rh.notes.Actions; len(all) > 0 && all[len(all)-1].After == nil {
			current = all[len(all)-1]
		}
		a := repair.Action{Member: e.Node}
		switch failed := e.StopCause() == view.StoppedByFailure; {
		case (failed || e.Kind == view.Refused) && current != nil:
			current.Refused = e.Reason
			continue
		case failed:
			a.Kind, a.Refused = repair.Failed, e.Reason
		case e.Kind == view.Crashed, e.StopCause() == view.StoppedByUser:
			a.Kind = repair.Stop
		case e.Kind == view.Wiped:
			a.Kind = repair.Wipe
		case e.StartedAs(view.StartFromFiles):
			a.Kind = repair.Start
		case e.Kind == view.Started && !e.StartedAs(view.StartAlone):
			a.Kind = repair.Join
		case e.Kind == view.TransferStarted:
			a.Kind, a.Member, a.Via = repair.Transfer, e.Peer, e.Node
		case e.Became(view.Leader):
			a.Kind, rh.electedAt[e.Node] = repair.Elected, rh.sim.Log.Tick
		default:
			continue
		}
		rh.rehearse(a)
	}
}

// AfterStep ends the actions of the step.
func (rh *rehearsal) AfterStep(err error) error {
	for _, a := range slices.Backward(rh.notes.Actions) {
		if a.After != nil {
			break
		}
		a.After = rh.sim.Log.View()
	}
	return err
}

func (rh *rehearsal) RefusesChange(m *sim.Member, command string, change raftpb.ConfChangeI) *say.Text {
	cc, single := change.AsV1()
	if !single {
		return nil
	}
	a := rh.rehearse(repair.Action{Kind: repair.Add, Member: view.NodeID(cc.NodeID), Via: m.ID})
	switch {
	case cc.Type == raftpb.ConfChangeRemoveNode:
		a.Kind = repair.Remove
	case cc.Type == raftpb.ConfChangeAddLearnerNode:
		a.Kind = repair.AddLearner
	case command == "promote", slices.Contains(m.Now.Config.Learners, a.Member):
		a.Kind = repair.Promote
	}
	if m.Now.Lead != 0 { // otherwise raft refuses
		rh.notes.Check(a)
	}
	return a.Refused
}

// CannotJoin returns an error if a member without data finds no peer from which it can get the list of members.
func (rh *rehearsal) CannotJoin(id view.NodeID, r *disk.Recovered) error {
	if !r.Empty() || slices.ContainsFunc(rh.sim.Members.All, func(m *sim.Member) bool {
		return repair.Connected(rh.sim.Log.View(), id, m.ID) && m.Now.Config.Has(id)
	}) {
		return nil
	}
	rh.rehearse(repair.Action{Kind: repair.Join, Member: id})
	return say.Errorf("etcd starts without data only if it reaches a member that knows it")
}

func (rh *rehearsal) CannotForce(id view.NodeID, r *disk.Recovered) error {
	rh.rehearse(repair.Action{Kind: repair.Force, Member: id})
	config := new(nodefacts.FromConfState(&r.Snapshot.Metadata.ConfState))
	for _, e := range r.Entries {
		if e.Type == raftpb.EntryNormal {
			continue
		}
		if change, err := view.DecodeConfChange(&e); err == nil {
			next, _ := node.Reconfigure(config, change) // etcd ignores impossible changes
			config = cmp.Or(next, config)
		}
	}
	m := rh.sim.Members.Get(id)
	if why := repair.CannotForce(id, config, rh.databases[id].keys.Database().Applied, m.Now.Log.Last()); why != nil {
		return say.Errorf("%s", why)
	}
	return nil
}

// RefusesWrites names an active alarm.
func (rh *rehearsal) RefusesWrites(m *sim.Member) *say.Text { return repair.Alarmed(m.Now.KV) }

// AfterTick lets a leader revoke the leases that no client has renewed. A new leader gives each lease its whole TTL
// and an election timeout (lessor.Promote).
func (rh *rehearsal) AfterTick(m *sim.Member) error {
	ticks := rh.sim.Log.Tick - rh.electedAt[m.ID] - rh.sim.Settings.Election
	if m.Now.Role != view.Leader || ticks <= 0 || ticks%ticksPerSecond != 0 {
		return nil
	}
	for _, revoke := range m.Now.KV.Expired(int64(ticks / ticksPerSecond)) {
		if _, failure := m.Node.Propose(revoke); failure != nil {
			return failure
		}
	}
	return nil
}
