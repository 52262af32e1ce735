package repair

import (
	"fmt"
	"strings"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// withFiles gives a source the intact files of etcd 3.5, with a database that has applied the committed puts.
func withFiles(s Source) Source {
	s.Files = &Files{
		Minor: 5, Cluster: 1, Log: s.Log, Commit: s.Committed, Members: map[view.NodeID]Member{},
		WAL: Part{Path: fmt.Sprint(s.ID, "/wal")}, Database: Part{Path: fmt.Sprint(s.ID, "/db")},
	}
	for _, id := range s.Config.Voters {
		s.Files.Members[id] = Member{Name: id.String(), PeerURLs: []string{"http://" + id.String()}}
	}
	setDatabase(s.Files, kv.Database{Applied: s.Committed, Revision: int64(s.Committed) + 1})
	return s
}

// setDatabase gives files a database whose checksums agree with those of all others.
func setDatabase(f *Files, db kv.Database) {
	f.Keys, f.Sums = db.State(nil, nil), nil
	for revision := db.Revision; revision > 0; revision-- {
		f.Sums = append(f.Sums, Sum{Revision: revision})
	}
}

// story is a rehearsal without a lab, of three members that have the same three puts.
type story struct {
	Rehearsal
	now *view.View
}

func newStory() *story {
	s := &story{}
	for id := range view.NodeID(3) {
		s.Sources = append(s.Sources, withFiles(source(id+1, "abc", 3)))
	}
	s.begin("leads up up")
	return s
}

func (s *story) files(id view.NodeID) *Files { return s.Sources[id-1].Files }

func (s *story) begin(states string) {
	s.now = s.view(states)
	s.Begin = s.now
}

// view returns a cluster with a word for each member: "leads", "up", "down" or "learner". A member outside the configuration
// is "gone" if it is down, "leaving" if it knows of its removal, and otherwise a "stranger".
func (s *story) view(states string) *view.View {
	v, config := &view.View{}, &view.Config{}
	for i, state := range strings.Fields(states) {
		n := &view.Node{ID: view.NodeID(i + 1), Config: config, Log: source(1, "abc", 3).Log, Applied: 3, KV: kv.Database{}.State(nil, nil)}
		n.Up, n.Removed = state != "down" && state != "gone", state == "leaving"
		switch state {
		case "leads":
			n.Role = view.Leader
			fallthrough
		case "up", "down":
			config.Voters = append(config.Voters, n.ID)
		case "learner":
			config.Learners = append(config.Learners, n.ID)
		}
		v.Nodes = append(v.Nodes, n)
	}
	for _, n := range v.Nodes {
		n.Lead = v.Leader()
	}
	return v
}

// do adds an action that takes a step and a tick, and leads to the states.
func (s *story) do(kind Kind, id view.NodeID, states string) *Action {
	a := &Action{Kind: kind, Member: id, Before: s.now, After: s.view(states)}
	a.After.Step, a.After.Tick = s.now.Step+1, s.now.Tick+1
	if kind >= Add {
		a.Via, a.Applied = 1, a.After.Step
	}
	s.Actions, s.now = append(s.Actions, a), a.After
	return a
}

func (s *story) plan() *Plan { return s.Plan(s.now, nil) }

// stopAll lets the story begin with all members down.
func (s *story) stopAll() { s.begin("down down down") }

// replace removes n3, and adds n4.
func (s *story) replace() (remove, add *Action) {
	return s.do(Remove, 3, "leads up gone"), s.do(Add, 4, "leads up gone down")
}

// diverge gives a member a database that differs from the others.
func (s *story) diverge(id view.NodeID) { s.files(id).Sums[0].Sum++ }
