package safety

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// frame is one step of a test.
type frame struct {
	// nodes has the new states of the nodes that the step changes.
	nodes  []*view.Node
	events []view.Event
}

// left returns a step without events that leaves the nodes in these states.
func left(nodes ...*view.Node) frame { return frame{nodes: nodes} }

// cases has steps by name, and the violations that the checker must report in them.
type cases map[string]struct {
	frames []frame
	want   []string
	// timing is that of all steps.
	timing *view.Timing
}

func (cs cases) run(t *testing.T) {
	for name, c := range cs {
		t.Run(name, func(t *testing.T) {
			steps := frameChecker{last: view.View{Timing: c.timing}}
			var got []string
			for _, f := range c.frames {
				for _, v := range steps.check(f) {
					got = append(got, v.String())
				}
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("found\n\t%s\nwant\n\t%s", strings.Join(got, "\n\t"), strings.Join(c.want, "\n\t"))
			}
		})
	}
}

// frameChecker turns frames into steps and passes them to a Checker.
type frameChecker struct {
	checker *Checker
	// last is the view after the last step.
	last view.View
}

func (s *frameChecker) check(f frame) []*view.Violation {
	if s.checker == nil {
		s.checker = New()
		s.last.Step = -1
	}
	s.last.Step++
	s.last.Nodes = slices.Clone(s.last.Nodes)
	for _, n := range f.nodes {
		now := *n // the checker finds a changed node by its new pointer
		i, known := slices.BinarySearchFunc(s.last.Nodes, n.ID, func(n *view.Node, id view.NodeID) int { return int(n.ID) - int(id) })
		if known {
			s.last.Nodes[i] = &now
		} else {
			s.last.Nodes = slices.Insert(s.last.Nodes, i, &now)
		}
	}
	return s.checker.Check(&view.Step{View: s.last, Events: f.events})
}

// logOf returns a log that begins at index 1. "2 x=1" is an entry of term 2 that puts x=1, and "2" is
// an empty entry.
func logOf(entries ...string) *view.Log { return logBehind(0, 0, entries...) }

// logBehind returns a log that is compacted up to a position. Its entries are written as in logOf.
func logBehind(index, term uint64, entries ...string) *view.Log {
	l := view.NewLog(index, term)
	for i, text := range entries {
		l = l.Append(entry(index+uint64(i)+1, text))
	}
	return l
}

// entry returns the entry that a text describes, as in logOf.
func entry(index uint64, text string) raftpb.Entry {
	term, data, _ := strings.Cut(text, " ")
	n, err := strconv.ParseUint(term, 10, 64)
	if err != nil {
		panic(err)
	}
	e := raftpb.Entry{Term: n, Index: index}
	if key, value, ok := strings.Cut(data, "="); ok {
		e.Data = kv.Put{Key: key, Val: value}.Encode()
	}
	return e
}

// follower returns a running node of a cluster with three voters. Its whole log is saved.
func follower(id view.NodeID, term uint64, log *view.Log) *view.Node {
	return &view.Node{
		ID: id, Up: true, Term: term, Log: log, Disk: &view.Disk{Last: log.Last()},
		Config: &view.Config{Voters: []view.NodeID{1, 2, 3}},
	}
}

func leading(id view.NodeID, term uint64, log *view.Log) *view.Node {
	n := follower(id, term, log)
	n.Role = view.Leader
	return n
}

func down(id view.NodeID, log *view.Log) *view.Node {
	n := follower(id, 0, log)
	n.Up = false
	return n
}

// committing sets the commit index of n and returns n.
func committing(n *view.Node, index uint64) *view.Node {
	n.Commit = index
	return n
}

// holding sets the applied index of n and the value of the key x in its store, "" for an empty store. It
// returns n.
func holding(n *view.Node, index uint64, x string) *view.Node {
	n.Applied = index
	if x != "" {
		n.KV = kv.NewState(map[string]string{"x": x})
	}
	return n
}

// applies returns a step in which a node applies these entries of its log.
func applies(n *view.Node, indices ...uint64) frame {
	f := left(n)
	for _, i := range indices {
		n.Applied = i
		f.events = append(f.events, view.Event{Kind: view.Applied, Node: n.ID, Index: i}.About(n.Log.Entry(i)))
	}
	return f
}

// acknowledges returns a step in which a node applies the put at an index of its log and acknowledges it.
// id is the number of the client's request.
func acknowledges(n *view.Node, index, id uint64) frame {
	f := applies(n, index)
	e := n.Log.Entry(index)
	put, err := kv.Decode(e.Data)
	if err != nil {
		panic(err)
	}
	r := &view.Request{ID: id, Kind: view.PutRequest, Node: n.ID, Key: put.Key, Value: put.Val}
	f.events = append(f.events, view.Event{Kind: view.Acknowledged, Node: n.ID, Term: e.Term, Index: index}.About(r))
	return f
}

// appending returns a MsgApp from a leader to n1. Its entries follow the entry at index, which has the term
// logTerm.
func appending(from view.NodeID, term, index, logTerm uint64, entries ...string) *view.Message {
	m := &view.Message{Type: raftpb.MsgApp, From: from, To: 1, Term: term, Index: index, LogTerm: logTerm}
	for i, text := range entries {
		m.Entries = append(m.Entries, entry(index+1+uint64(i), text))
	}
	return m
}

// loses returns a step in which a message is lost.
func loses(m *view.Message) frame {
	return frame{events: []view.Event{view.Event{Kind: view.Lost, Node: m.From, Peer: m.To}.About(m)}}
}
