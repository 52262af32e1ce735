package repair

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Rehearsal is what has happened in a lab from etcd's data directories.
type Rehearsal struct {
	Sources []Source
	// Begin is the cluster at step 0. It has a leader if the members kept running.
	Begin         *view.View
	NoStrictCheck bool
	Actions       []*Action
}

// Kind is the kind of an Action.
type Kind int

const (
	Stop Kind = iota
	Wipe
	Restore // Dir and Files replace the member's files.
	Start
	Force
	Join // The member starts without files.
	Add
	AddLearner
	Promote
	Remove
	Transfer
	Disarm
	// The cluster does the following by itself.
	Elected
	Failed
)

// Action is something that an operator or a member does.
type Action struct {
	Kind Kind
	// Via is the member that gets the request, 0 if the action is no request.
	Member, Via view.NodeID
	// Before and After are the views around the step of the action.
	Before, After *view.View
	// Refused says why the action fails, and Doubt why etcd may behave differently. Both can be nil.
	Refused, Doubt *say.Text
	// Applied is the step in which a change of the members was first applied, 0 if it was not.
	Applied int
	Dir     string
	Files   *Files
}

// Plan is the result of a rehearsal. As a say.Sayer, it is the commands for production.
type Plan struct {
	// Fails says why the repair fails, and Doubt why its result is unknown. If both are nil, the repair works.
	Fails, Doubt *say.Text
	// Loss is nil if there is no leader.
	Loss *Loss

	r   Rehearsal
	end *view.View
	// first has the members that run before the first action.
	first []view.NodeID
	// restartAll is set if the result depends on the restart of all members, with which a lab begins.
	restartAll bool
}

// modelled has the commands of the lab that only look, let time pass, or have a step in the plan.
var modelled = strings.Fields("run until step settle tick ready stage deliver put get read note check crash stop restart restore wipe add promote remove transfer disarm")

// Plan returns the result at the view end. commands are the lines that led to it.
func (r *Rehearsal) Plan(end *view.View, commands []string) *Plan {
	p := &Plan{r: *r, end: end, first: r.Begin.Where(func(n *view.Node) bool { return n.Up }), restartAll: r.NoStrictCheck}
	p.r.Actions = nil
	var leaders []*view.Log
	begins := true
	for _, a := range r.Actions {
		begins = begins && a.Before.Tick == 0 && a.Kind <= Wipe
		switch {
		case a.Before.Step >= end.Step:
		case a.Kind == Elected:
			leaders = append(leaders, a.Before.Node(a.Member).Log)
		case a.Kind == Stop && begins: // production need not start this member first
			p.first = slices.DeleteFunc(p.first, func(id view.NodeID) bool { return id == a.Member })
		default:
			p.r.Actions = append(p.r.Actions, a)
		}
	}
	for _, line := range commands {
		words := strings.Fields(line)
		for len(words) > 2 && words[0] == "first" {
			words = words[2:]
		}
		if len(words) > 0 && (!slices.Contains(modelled, words[0]) || words[0] == "add" && slices.Contains(words, "again")) {
			p.doubt(say.New("the command %q has no step in production", line))
		}
	}
	p.judgeActions()
	p.judgeEnd()
	if leader := end.Node(end.Leader()); leader != nil {
		p.Loss = new(Lost(r.Sources, append(leaders, leader.Log)...))
	}
	return p
}

// Verdict says whether the repair works, and what it loses.
func (p *Plan) Verdict() *say.Text {
	text := say.New("it works: all members run, follow one leader and accept writes")
	if p.Fails != nil {
		text = say.New("it fails: %s", p.Fails)
	} else if p.Doubt != nil {
		text = say.New("the lab does not know whether it works: %s", p.Doubt)
	}
	if p.Loss != nil {
		text = say.New("%s; %s", text, p.Loss.Text())
	}
	return text
}

func (p *Plan) fail(why *say.Text)  { p.Fails = cmp.Or(p.Fails, why) }
func (p *Plan) doubt(why *say.Text) { p.Doubt = cmp.Or(p.Doubt, why) }

// after returns the cluster when action number i has had its time. i can be -1.
func (p *Plan) after(i int) *view.View {
	if i+1 < len(p.r.Actions) {
		return p.r.Actions[i+1].Before
	}
	return p.end
}

// judgeActions finds the actions that fail, and those whose result depends on chance.
func (p *Plan) judgeActions() {
	files := map[view.NodeID]*Files{}
	for _, s := range p.r.Sources {
		files[s.ID] = s.Files
	}
	// known has the members whose logs a running member may remember, and replaced those of them that have other files now.
	known, replaced := slices.Clone(p.first), map[view.NodeID]bool{}
	p.judgeStart(p.r.Begin, p.first, files)
	for i, a := range p.r.Actions {
		running := a.Before.Where(func(n *view.Node) bool { return n.Up })
		if len(running) == 0 {
			known, replaced = nil, map[view.NodeID]bool{}
		}
		p.doubt(a.Doubt)
		switch id := a.Member; {
		case a.Refused != nil:
			p.fail(say.New("%v: %s", cmp.Or(a.Via, id), a.Refused))
		case a.Kind == Wipe, a.Kind == Restore:
			files[id], replaced[id] = a.Files, slices.Contains(known, id)
		case a.Kind == Start && a.Before.Node(id).Removed:
			p.fail(say.New("%v starts, although it was removed", id))
		case a.Kind == Force && len(running) > 0:
			p.doubt(say.New("other members run while %v starts a new cluster, so there can be two clusters", id))
		case a.Kind >= Start && a.Kind <= Join:
			if known = append(known, id); replaced[id] {
				p.doubt(say.New("%v has lost entries, and panics if the leader of that time still leads", id))
			}
			if a.Kind == Join {
				p.doubt(differing(running, files)) // it gets the database of the member that leads by chance
			}
			if a.Kind != Force && (a.Kind != Join || p.r.member(id).Name != "") {
				p.judgeStart(a.After, append(running, id), files)
			} else if f := files[id]; f != nil {
				p.doubt(f.Doubt)
			}
		case a.Kind >= Add && a.Kind <= Remove && (a.Applied == 0 || a.Applied > p.after(i).Step && !p.joinsNext(i)):
			p.doubt(say.New("the change of %v was not committed before the next command; use \"run 10\" after it", id))
		case a.Kind == Disarm && full(a):
			p.doubt(say.New("NOSPACE returns if the database is still larger than the quota, which is not in the files"))
		}
	}
	p.fail(differing(p.end.Where(func(n *view.Node) bool { return n.Up && !n.Removed }), files))
}

// joinsNext reports whether action i adds a member that starts at once, and is applied before the action after that.
func (p *Plan) joinsNext(i int) bool {
	all := p.r.Actions
	return i+1 < len(all) && all[i+1].Kind == Join && all[i+1].Member == all[i].Member && all[i].Applied <= p.after(i+1).Step
}

// judgeStart examines members that run together with the logs that they have in v.
func (p *Plan) judgeStart(v *view.View, running []view.NodeID, files map[view.NodeID]*Files) {
	newest := newestOf(p.r.Sources)
	behind := func(id view.NodeID) bool {
		n, e := v.Node(id), newest.Log.Entry(newest.Committed)
		return slices.Contains(running, id) && (n.Log.Last() < newest.Committed || e != nil && !Keeps(e, n.Log))
	}
	for _, id := range running {
		if f := files[id]; f != nil && f.Cluster != newest.Files.Cluster {
			p.fail(say.New("the files of %v are from another cluster", id))
		} else if f != nil {
			p.doubt(f.Doubt)
		}
		if newest.Config != nil && !newest.Config.Has(id) && v == p.r.Begin {
			p.fail(say.New("%v starts, although it was removed", id))
		}
		log := v.Node(id).Log
		change := log.Entry(log.NextConfChange(newest.Committed + 1))
		if v.Tick == 0 && change != nil && count(running, func(id view.NodeID) bool { return !Keeps(change, v.Node(id).Log) }) > 0 {
			p.doubt(say.New("only some members have %s, so the result depends on who wins the election", view.SayEntry(change)))
		}
		p.restartAll = p.restartAll || behind(id) && p.r.Begin.Leader() == 0
	}
	if newest.Config != nil && newest.Config.Majority(behind) {
		p.doubt(say.New("a majority lacks committed entries, so the result depends on who wins the election"))
	}
}

// differing names two members that still have databases that differed before the repair, nil if there are none.
func differing(ids []view.NodeID, files map[view.NodeID]*Files) *say.Text {
	for i, a := range ids {
		for _, b := range ids[:i] {
			if differ, _ := Differ(files[a], files[b]); differ {
				return say.New("the databases of %v and %v differ", b, a)
			}
		}
	}
	return nil
}

// judgeEnd examines the cluster after the repair.
func (p *Plan) judgeEnd() {
	leader := p.end.Node(p.end.Leader())
	if leader == nil || leader.Removed {
		if slices.ContainsFunc(p.end.Nodes, func(n *view.Node) bool {
			return n.Up && n.Config.Majority(func(id view.NodeID) bool { return Connected(p.end, n.ID, id) })
		}) {
			p.doubt(say.New("there is no leader yet; use \"run 50\""))
		} else {
			p.fail(say.New("no majority of the voters runs"))
		}
		return
	}
	for _, n := range p.end.Nodes {
		switch member := leader.Config.Has(n.ID); {
		case !member && n.Up && !n.Removed && leader.Applied == leader.Log.Last():
			p.fail(say.New("%v runs, but is not in the cluster of %v", n.ID, leader.ID))
		case !member:
		case !n.Up:
			p.fail(say.New("%v is a member, and does not run", n.ID))
		case n.Lead != leader.ID || n.Applied != leader.Log.Last() || n.KV.Database().Applied > n.Applied:
			p.doubt(say.New("%v has not caught up yet; use \"run 20\"", n.ID))
		case len(n.KV.Database().Alarms) > 0:
			p.fail(Alarmed(n.KV))
		case !n.KV.Equal(leader.KV):
			p.fail(say.New("the databases of %v and %v differ", leader.ID, n.ID))
		}
	}
}

// Alarmed says why etcd refuses writes, nil if it does not.
func Alarmed(s *kv.State) *say.Text {
	if alarms := s.Database().Alarms; len(alarms) > 0 {
		return say.New("etcd refuses writes, because the alarm %s is active", alarms[0].String())
	}
	return nil
}

// full reports whether NOSPACE was active before a request.
func full(a *Action) bool {
	return slices.ContainsFunc(a.Before.Node(a.Via).KV.Database().Alarms, func(a kv.Alarm) bool { return a.Type == kv.NoSpace })
}

// member returns the newest description of a member in the files, the zero value if there is none.
func (r *Rehearsal) member(id view.NodeID) Member {
	for _, s := range append([]Source{newestOf(r.Sources)}, r.Sources...) {
		if s.Files != nil && len(s.Files.Members[id].PeerURLs) > 0 {
			return s.Files.Members[id]
		}
	}
	return Member{}
}
