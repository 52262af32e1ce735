package repair

import (
	"strings"
	"testing"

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
