package repair

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// threeVoters returns a cluster of the voters 1 to 3, of which the first `up` run, and the first `started` have ever run.
func threeVoters(up, started view.NodeID, learners ...view.NodeID) (*Rehearsal, *view.View) {
	v, files := &view.View{}, &Files{Members: map[view.NodeID]Member{}}
	config := &view.Config{Voters: []view.NodeID{1, 2, 3}, Learners: learners}
	for _, id := range config.Voters {
		v.Nodes = append(v.Nodes, &view.Node{ID: id, Up: id <= up, Config: config, Log: view.NewLog(10, 2)})
		if id <= started {
			files.Members[id] = Member{Name: "member", PeerURLs: []string{"http://peer"}}
		}
	}
	return &Rehearsal{Sources: []Source{{ID: 1, Log: v.Nodes[0].Log, Files: files}}}, v
}

func TestCheckRefusesWhatEtcdRefuses(t *testing.T) {
	for name, c := range map[string]struct {
		kind                Kind
		member, up, started view.NodeID
		learners            []view.NodeID
		refused             string
	}{
		"add to a healthy cluster":       {Add, 4, 3, 3, nil, ""},
		"add twice":                      {Add, 3, 3, 3, nil, "a member already"},
		"add while a voter is down":      {Add, 4, 2, 3, nil, "unhealthy cluster"},
		"add before a voter has started": {Add, 4, 2, 2, nil, "not enough started members"},
		"add a second learner":           {AddLearner, 5, 3, 3, []view.NodeID{4}, "only one learner"},
		"promote a learner that lags":    {Promote, 4, 3, 3, []view.NodeID{4}, "in sync"},
		"remove the voter that is down":  {Remove, 3, 2, 3, nil, ""},
		"remove one of two that run":     {Remove, 2, 2, 3, nil, "unhealthy cluster"},
		"remove a stranger":              {Remove, 9, 3, 3, nil, "not a member"},
	} {
		r, v := threeVoters(c.up, c.started, c.learners...)
		a := &Action{Kind: c.kind, Member: c.member, Via: 1, Before: v}
		r.Check(a)
		if (a.Refused == nil) != (c.refused == "") || a.Refused != nil && !strings.Contains(a.Refused.String(), c.refused) {
			t.Errorf("%s: got %v, want %q", name, a.Refused, c.refused)
		}
	}
}

func TestTheStrictCheckHasItsExceptions(t *testing.T) {
	inSync := func(v *view.View) { v.Node(1).Progress = []view.Progress{{ID: 4, Match: 10}} }
	cut := func(from, to view.NodeID) func(*view.View) {
		return func(v *view.View) { v.Links = &view.Links{Cut: []view.Link{{From: from, To: to}}} }
	}
	alone := func(v *view.View) { v.Node(1).Config.Voters = []view.NodeID{1} }
	noNode := func(v *view.View) { v.Nodes = v.Nodes[:2] }
	for name, c := range map[string]struct {
		kind                Kind
		member, up, started view.NodeID
		change              func(*view.View)
		isRefused           bool
	}{
		"promote a learner in sync":        {Promote, 4, 3, 3, inSync, false},
		"promote while a voter is down":    {Promote, 4, 2, 3, inSync, false},
		"promote before two have started":  {Promote, 4, 1, 1, inSync, true},
		"remove the only voter":            {Remove, 1, 1, 1, alone, true},
		"add before a voter has started":   {AddLearner, 4, 3, 2, func(*view.View) {}, false},
		"add while a voter hears nothing":  {Add, 4, 3, 3, cut(1, 3), true},
		"add while a voter is not heard":   {Add, 4, 3, 3, cut(3, 1), true},
		"add while a voter is not present": {Add, 4, 3, 3, noNode, true},
	} {
		r, v := threeVoters(c.up, c.started)
		if c.kind == Promote {
			v.Node(1).Config.Learners = []view.NodeID{4}
		}
		c.change(v)
		a := &Action{Kind: c.kind, Member: c.member, Via: 1, Before: v}
		if r.Check(a); (a.Refused != nil) != c.isRefused {
			t.Errorf("%s: the refusal is %v", name, a.Refused)
		}
	}
}

func TestOnlyItsOwnJoinStartsANewMember(t *testing.T) {
	r, _ := threeVoters(3, 3)
	r.Sources[0].Files.Members[4] = Member{Name: "a name without a peer URL"}
	r.Actions = []*Action{{Kind: Add, Member: 4}, {Kind: Join, Member: 5}, {Kind: Join, Member: 4, Refused: say.New("no")}}
	if r.started(4) || !r.started(5) {
		t.Error("only n5 has started")
	}
}

func TestAChangeIsAppliedByTheFirstConfigurationThatHasIt(t *testing.T) {
	r := &Rehearsal{Actions: []*Action{{Kind: AddLearner, Member: 4}, {Kind: Promote, Member: 4}, {Kind: Remove, Member: 4}, {Kind: Remove, Member: 5}}}
	learner, voter := &view.Config{Learners: []view.NodeID{4}}, &view.Config{Voters: []view.NodeID{4}}
	for i, config := range []*view.Config{learner, learner, voter, {}} {
		r.Applied(4, config, i+1)
	}
	if got := say.Each(r.Actions, func(a *Action) int { return a.Applied }); !slices.Equal(got, []int{1, 3, 4, 0}) {
		t.Errorf("the changes were applied in the steps %v", got)
	}
}
