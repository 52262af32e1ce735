package explore

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
)

// simplify makes the remaining actions plainer, where the finding stays.
func (s *shrinker) simplify() {
	s.removeSettings()
	for at := 1; at < len(s.best.done); at++ {
		s.makePlainer(at)
	}
	s.startFromSnapshot()
	s.removeEach(func(at int) bool { return s.best.done[at].line.does(command.TakesSnapshot) })
	s.numberNodesInOrder()
	s.numberValuesInOrder()
	s.deliverTogether()
}

// deliverTogether tries to deliver all messages of a link and type where a line picks one of them, and needs its number.
func (s *shrinker) deliverTogether() {
	for at := 1; at < len(s.best.done); at++ {
		d := s.best.done[at]
		isAlike := func(m view.InFlight) bool {
			return m.ID != d.message.ID && linkAndType(m.Message) == linkAndType(d.message)
		}
		if d.verb.Does(command.Delivers) && slices.ContainsFunc(s.best.lab.Step(d.begin-1).Messages, isAlike) {
			s.replace(at, at+1, action{id: d.id, line: parse("deliver " + linkAndType(d.message))})
		}
	}
}

// makePlainer replaces the action at an index by the first plainer one with which the finding stays.
func (s *shrinker) makePlainer(at int) {
	for _, plainer := range s.plainer(s.best.done[at]) {
		if s.replace(at, at+1, plainer) {
			return
		}
	}
}

// plainer returns the actions that a reader would prefer to d.
func (s *shrinker) plainer(d doneAction) (others []action) {
	with := func(l line) { others = append(others, action{id: d.id, line: l}) }
	switch {
	case d.isWork() && !d.isRoutine():
		others = append(others, action{id: d.id, node: d.node})
	case d.line.does(command.BreaksRule) && arg[view.NodeID](d.line, "on") == 0 && s.best.lab.Settings().Nodes > 1:
		for _, n := range s.best.lab.Step(d.begin).Nodes {
			with(d.line.with("on", n.ID))
		}
	case arg[bool](d.line, "power"):
		with(d.line.with("power", false))
	case d.isSettle() && d.end == s.best.steps() && s.best.found.Kind() == nodeFailure:
		with(parsef(`until node(%d).failure != ""`, s.best.found.Node)) // in place of `first COUNT settle`
	case d.line.does(command.Restarts) && arg[string](d.line, "raft") != "":
		with(d.line.with("raft", ""))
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
		words := slices.DeleteFunc(strings.Fields(s.best.done[0].line.text), removed)
		return s.replace(0, 1, action{id: s.best.done[0].id, line: parse(strings.Join(words, " "))})
	}
	optional := slices.DeleteFunc(strings.Fields(s.best.done[0].line.text), isChosen)
	if len(optional) == 0 || without(func(word string) bool { return !isChosen(word) }) {
		return
	}
	for _, setting := range optional {
		without(func(word string) bool { return word == setting })
	}
}

// startFromSnapshot spares the script the steps in which the nodes apply their first configuration.
func (s *shrinker) startFromSnapshot() {
	settings, actions := s.best.lab.Settings(), s.best.actions()
	if settings.Index == 0 {
		actions[0].line = parsef("%s index=%d", actions[0].line.text, settings.Nodes) // the entries keep their indexes
		s.try(actions)
	}
}

// removeNodes tries to do without each node that joins, and without each of the first nodes if the Options allow it.
func (s *shrinker) removeNodes() {
	all := s.best.lab.View().Nodes
	for id := all[len(all)-1].ID; id >= 1; id-- {
		nodes := s.best.lab.Settings().Nodes
		isFirst := int(id) <= nodes
		if isFirst && (nodes == 1 || !s.mayRemoveNodes) {
			return
		}
		actions := renumbered(s.best.actions(), func(old view.NodeID) view.NodeID {
			switch {
			case old == id:
				return 0
			case old > id:
				return old - 1
			}
			return old
		})
		if isFirst {
			actions[0].line = parse(strings.Replace(actions[0].line.text, fmt.Sprintf("nodes=%d", nodes), fmt.Sprintf("nodes=%d", nodes-1), 1))
		}
		s.try(actions)
	}
}

// numberNodesInOrder gives the first nodes their numbers in the order in which they act.
func (s *shrinker) numberNodesInOrder() {
	first := view.NodeID(s.best.lab.Settings().Nodes)
	var order []view.NodeID
	add := func(id view.NodeID) {
		if id != 0 && id <= first && !slices.Contains(order, id) {
			order = append(order, id)
		}
	}
	for _, d := range s.best.done[setupOf(s.best.actions()):] {
		add(d.node)
	}
	for id := range first {
		add(id + 1)
	}
	if slices.IsSorted(order) {
		return
	}
	s.try(renumbered(s.best.actions(), func(old view.NodeID) view.NodeID {
		if i := slices.Index(order, old); i >= 0 {
			return view.NodeID(i + 1)
		}
		return old
	}))
}

// numbering returns the new number of a node, 0 if the node does not exist any more.
type numbering func(view.NodeID) view.NodeID

// renumbered returns the actions with other numbers for the nodes. It leaves out those of a node that does not exist any more.
func renumbered(actions []action, number numbering) []action {
	kept := actions[:1:1]
	for _, a := range actions[1:] {
		exists := true
		switch {
		case a.message != nil:
			m := *a.message
			m.From, m.To = number(m.From), number(m.To)
			a.message = &m // no message is in flight from or to node 0
		case a.isWork():
			a.node = number(a.node)
			exists = a.node != 0
		default:
			a.line, exists = number.line(a.line)
		}
		if exists {
			kept = append(kept, a)
		}
	}
	return kept
}

// line returns a command with other numbers. ok is false if it needs a node that does not exist any more.
func (number numbering) line(l line) (changed line, ok bool) {
	c := l.editable()
	for key, arg := range c.Args {
		switch arg := arg.(type) {
		case view.NodeID:
			if arg != 0 && number(arg) == 0 {
				return line{}, false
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
	return parse(c.String()), true // the parser refuses a link or a group that has lost its nodes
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
