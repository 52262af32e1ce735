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
	// Loss is nil if there is no leader, unless the repair has discarded newer data already.
	Loss *Loss

	r   Rehearsal
	end *view.View
	// first has the members that run before the first action.
	first []view.NodeID
	// restartAll is set if the result depends on the restart of all members, with which a lab begins.
	restartAll bool
	// howToGive is not nil if files were not given. Then Doubt asks for them, and the plan has no steps.
	howToGive []*say.Text
}

// modelled has the commands of the lab that only look, let time pass, or have a step in the plan.
var modelled = strings.Fields("run until step next settle tick ready stage deliver put get read note check crash stop restart restore wipe add promote remove transfer disarm")

// Models reports whether a plan covers a command line. The table of commands imports this package, so a test there
// compares the two.
func Models(line string) bool {
	words := strings.Fields(line)
	for len(words) > 2 && words[0] == "first" {
		words = words[2:]
	}
	if len(words) == 0 {
		return true
	}
	reusesID := words[0] == "add" && slices.Contains(words, "again")
	return slices.Contains(modelled, words[0]) && !reusesID
}

// Plan returns the result at the view end. commands are the lines that led to it.
func (r *Rehearsal) Plan(end *view.View, commands []string) *Plan {
	p := &Plan{r: *r, end: end, first: running(r.Begin), restartAll: r.NoStrictCheck}
	p.r.Actions = nil
	p.Doubt, p.howToGive = Request(r.Sources)
	if p.howToGive != nil {
		return p
	}
	begins := true
	for _, a := range r.Actions {
		begins = begins && a.Before.Tick == 0 && a.Kind <= Wipe
		switch {
		case a.Before.Step >= end.Step, a.Kind == Elected:
		case a.Kind == Stop && begins: // production need not start this member first
			p.first = slices.DeleteFunc(p.first, func(id view.NodeID) bool { return id == a.Member })
		default:
			p.r.Actions = append(p.r.Actions, a)
		}
	}
	for _, line := range commands {
		if !Models(line) {
			p.doubt(say.New("the command %q has no step in production", line))
		}
	}
	p.judgeEnd(p.judgeActions())
	p.doubt(untested(r.Sources))
	p.Loss = r.lossAt(end)
	return p
}

// Verdict says whether the repair works, and what it loses. If it discards newer data, that comes first.
func (p *Plan) Verdict() *say.Text {
	text := say.New("it works: all members run, follow one leader and accept writes")
	if p.Fails != nil {
		text = say.New("it fails: %s", p.Fails)
	} else if p.Doubt != nil {
		text = say.New("the lab does not know whether it works: %s", p.Doubt)
	}
	if discards := p.Loss.Discards(); discards != nil {
		lost := p.Loss.Text()
		if how := p.Loss.HowToKeep(p.r.Sources); how != nil {
			lost = say.New("%s. %s", lost, how)
		}
		return say.New("%s; %s. Apart from that, %s", discards, lost, text)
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

// hasRun reports whether the files show that a member has run. A member publishes its name when it starts.
func (r *Rehearsal) hasRun(id view.NodeID) bool { return r.member(id).Name != "" }

// member returns the newest description of a member in the files, the zero value if there is none. Other files
// complete it.
func (r *Rehearsal) member(id view.NodeID) (m Member) {
	for _, s := range append([]Source{newestOf(r.Sources)}, r.Sources...) {
		switch {
		case s.Files == nil || len(s.Files.Members[id].PeerURLs) == 0:
		case len(m.PeerURLs) == 0:
			m = s.Files.Members[id]
		default:
			m = m.Completed(s.Files.Members[id])
		}
	}
	return m
}
