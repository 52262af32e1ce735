package explore

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// simplify makes the remaining actions plainer, where the finding stays.
func (s *shrinker) simplify() {
	s.removeSettings()
	for at := 1; at < len(s.Best.Done); at++ {
		s.makePlainer(at)
	}
	s.startFromSnapshot()
	s.RemoveEach(func(at int) bool { return s.Best.Done[at].Line.Does(command.TakesSnapshot) })
	s.numberNodesInOrder()
	s.NumberValuesInOrder()
	s.deliverTogether()
}

// deliverTogether tries to deliver all messages of a link and type where a line picks one of them, and needs its number.
func (s *shrinker) deliverTogether() {
	for at := 1; at < len(s.Best.Done); at++ {
		d := s.Best.Done[at]
		isAlike := func(m view.InFlight) bool {
			return m.ID != d.Message.ID && engine.LinkAndType(m.Message) == engine.LinkAndType(d.Message)
		}
		if d.Verb.Does(command.Delivers) && slices.ContainsFunc(s.Best.Lab.Step(d.Begin-1).Messages, isAlike) {
			s.Replace(at, at+1, engine.Action{ID: d.ID, Line: engine.Parse("deliver " + engine.LinkAndType(d.Message))})
		}
	}
}

// makePlainer replaces the action at an index by the first plainer one with which the finding stays.
func (s *shrinker) makePlainer(at int) {
	for _, plainer := range s.plainer(s.Best.Done[at]) {
		if s.Replace(at, at+1, plainer) {
			return
		}
	}
}

// plainer returns the actions that a reader would prefer to d.
func (s *shrinker) plainer(d engine.DoneAction) (others []engine.Action) {
	with := func(l engine.Line) { others = append(others, engine.Action{ID: d.ID, Line: l}) }
	switch {
	case d.IsWork() && !d.IsRoutine():
		others = append(others, engine.Action{ID: d.ID, Node: d.Node})
	case d.Line.Does(command.BreaksRule) && engine.Arg[view.NodeID](d.Line, "on") == 0 && s.Best.Lab.Settings().Nodes > 1:
		for _, n := range s.Best.Lab.Step(d.Begin).Nodes {
			with(d.Line.With("on", n.ID))
		}
	case engine.Arg[bool](d.Line, "power"):
		with(d.Line.With("power", false))
	case d.IsSettle() && d.End == s.Best.Steps() && s.Best.Found.Kind() == nodeFailure:
		with(engine.Parsef(`until node(%d).failure != ""`, s.Best.Found.Node)) // in place of `first COUNT settle`
	case d.Line.Does(command.Restarts) && engine.Arg[string](d.Line, "raft") != "":
		with(d.Line.With("raft", ""))
	}
	return others
}

// removeSettings removes the cluster's settings that the finding does not need. The user has chosen the number of nodes
// and the version of raft. It edits the text, so that the other settings keep their order.
func (s *shrinker) removeSettings() {
	isChosen := func(word string) bool {
		key, _, _ := strings.Cut(word, "=")
		return slices.Contains([]string{"cluster", "nodes", "raft", "async"}, key)
	}
	without := func(removed func(string) bool) bool {
		words := slices.DeleteFunc(strings.Fields(s.Best.Done[0].Line.Text), removed)
		return s.Replace(0, 1, engine.Action{ID: s.Best.Done[0].ID, Line: engine.Parse(strings.Join(words, " "))})
	}
	optional := slices.DeleteFunc(strings.Fields(s.Best.Done[0].Line.Text), isChosen)
	if len(optional) == 0 || without(func(word string) bool { return !isChosen(word) }) {
		return
	}
	for _, setting := range optional {
		without(func(word string) bool { return word == setting })
	}
}

// startFromSnapshot spares the script the steps in which the nodes apply their first configuration.
func (s *shrinker) startFromSnapshot() {
	settings, actions := s.Best.Lab.Settings(), s.Best.Actions()
	if settings.Index == 0 {
		actions[0].Line = engine.Parsef("%s index=%d", actions[0].Line.Text, settings.Nodes) // the entries keep their indexes
		s.Try(actions)
	}
}

// removeNodes tries to do without each node that joins, and without each of the first nodes if the Options allow it.
func (s *shrinker) removeNodes() {
	all := s.Best.Lab.View().Nodes
	for id := all[len(all)-1].ID; id >= 1; id-- {
		nodes := s.Best.Lab.Settings().Nodes
		isFirst := int(id) <= nodes
		if isFirst && (nodes == 1 || !s.mayRemoveNodes) {
			return
		}
		actions := renumbered(s.Best.Actions(), func(old view.NodeID) view.NodeID {
			switch {
			case old == id:
				return 0
			case old > id:
				return old - 1
			}
			return old
		})
		if isFirst {
			actions[0].Line = engine.Parse(strings.Replace(actions[0].Line.Text, fmt.Sprintf("nodes=%d", nodes), fmt.Sprintf("nodes=%d", nodes-1), 1))
		}
		s.Try(actions)
	}
}

// numberNodesInOrder gives the first nodes their numbers in the order in which they act.
func (s *shrinker) numberNodesInOrder() {
	first := view.NodeID(s.Best.Lab.Settings().Nodes)
	var order []view.NodeID
	add := func(id view.NodeID) {
		if id != 0 && id <= first && !slices.Contains(order, id) {
			order = append(order, id)
		}
	}
	for _, d := range s.Best.Done[engine.SetupOf(s.Best.Actions()):] {
		add(d.Node)
	}
	for id := range first {
		add(id + 1)
	}
	if slices.IsSorted(order) {
		return
	}
	s.Try(renumbered(s.Best.Actions(), func(old view.NodeID) view.NodeID {
		if i := slices.Index(order, old); i >= 0 {
			return view.NodeID(i + 1)
		}
		return old
	}))
}

// numbering returns the new number of a node, 0 if the node does not exist any more.
type numbering func(view.NodeID) view.NodeID

// renumbered returns the actions with other numbers for the nodes. It leaves out those of a node that does not exist any more.
func renumbered(actions []engine.Action, number numbering) []engine.Action {
	kept := actions[:1:1]
	for _, a := range actions[1:] {
		exists := true
		switch {
		case a.Message != nil:
			m := *a.Message
			m.From, m.To = number(m.From), number(m.To)
			a.Message = &m // no message is in flight from or to node 0
		case a.IsWork():
			a.Node = number(a.Node)
			exists = a.Node != 0
		default:
			a.Line, exists = number.line(a.Line)
		}
		if exists {
			kept = append(kept, a)
		}
	}
	return kept
}

// line returns a command with other numbers. ok is false if it needs a node that does not exist any more.
func (number numbering) line(l engine.Line) (changed engine.Line, ok bool) {
	c := l.Editable()
	for key, arg := range c.Args {
		switch arg := arg.(type) {
		case view.NodeID:
			if arg != 0 && number(arg) == 0 {
				return engine.Line{}, false
			}
			c.Args[key] = number(arg)
		case view.Link:
			c.Args[key] = view.Link{From: number(arg.From), To: number(arg.To)}
		case []view.NodeID:
			c.Args[key] = number.list(arg)
		case [][]view.NodeID:
			for i := range arg {
				arg[i] = number.list(arg[i])
			}
		case []raftpb.ConfChangeSingle:
			for i := range arg {
				arg[i].NodeID = uint64(number(view.NodeID(arg[i].NodeID)))
			}
			c.Args[key] = slices.DeleteFunc(arg, func(c raftpb.ConfChangeSingle) bool { return c.NodeID == 0 })
		}
	}
	return engine.Parse(c.String()), true // the parser refuses a link or a group that has lost its nodes
}

func (number numbering) list(nodes []view.NodeID) (kept []view.NodeID) {
	for _, id := range nodes {
		if number(id) != 0 {
			kept = append(kept, number(id))
		}
	}
	slices.Sort(kept)
	return kept
}
