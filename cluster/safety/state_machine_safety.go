package safety

import (
	"fmt"
	"maps"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// stateMachineSafety checks that "if a server has applied a log entry at a given index to its state
// machine, no other server will ever apply a different log entry for the same index" (Raft figure
// 3, section 5.4.3). It also checks two more conditions, so that equal entries lead to equal state
// machines: each node applies each entry once and in order, and a node that starts or installs a
// snapshot has the same content as the other nodes had at that index.
type stateMachineSafety struct {
	// entries has the first entry that a node applied at each index.
	entries byIndex[applied]
	// contents has the content of the first node that had applied each index.
	contents map[uint64]content
	// configs has the first result of the configuration change at each index.
	configs  byIndex[configured]
	machines map[view.NodeID]*machine
}

// applied is the first entry that a node applied at an index.
type applied struct {
	entry *raftpb.Entry
	step  int
	node  view.NodeID
}

// configured is the result of a configuration change. Equal results have equal texts.
type configured struct {
	text *say.Text
	applied
}

// machine is the progress of a node's state machine.
type machine struct {
	// last is the last index that the node has applied, and step the step in which it did this.
	last uint64
	step int
	// checked is the applied index for which endOfStep last checked the node.
	checked uint64
	// begins is set in a step in which the node starts or installs a snapshot.
	begins bool
	// kept is the KeptStore event of such a step, nil for none.
	kept *view.Event
	// wrong is set after a violation, until the machine begins again. Later differences are
	// only consequences.
	wrong bool
}

func (p *stateMachineSafety) machine(id view.NodeID) *machine {
	m := p.machines[id]
	if m == nil {
		m = &machine{}
		p.machines[id] = m
	}
	return m
}

// applied checks an entry that a node has applied.
func (p *stateMachineSafety) applied(c *Checker, e *view.Event, entry *raftpb.Entry) {
	m := p.machine(e.Node)
	if m.wrong {
		return
	}
	if entry.Index <= m.last {
		p.report(c, m, applied{node: e.Node, step: m.step}, e.Node, entry.Index,
			say.New("%v applied %s after it had applied up to index %d", e.Node, view.SayEntry(entry), m.last))
	} else if !p.reportSkipped(c, e.Node, m, entry.Index-1) {
		p.compare(c, e.Node, m, entry)
	}
	p.checkConfig(c, m, e, entry)
	m.last, m.step = max(m.last, entry.Index), c.now.Step
}

// compare compares an entry that node id has applied with the first one that was applied at this
// index. It reports whether they are equal.
func (p *stateMachineSafety) compare(c *Checker, id view.NodeID, m *machine, e *raftpb.Entry) bool {
	first, ok := lookUp(p.entries, e.Index)
	if !ok {
		setAt(p.entries, e.Index, applied{e, c.now.Step, id})
	}
	if !ok || same(first.entry, e) {
		return true
	}
	text := say.New("%v applied %s, but %v applied %s at the same index", first.node, view.SayEntry(first.entry), id, view.SayEntry(e))
	if n := c.now.Node(id); n != nil && n.HidesApplying() {
		text = say.New("%v got %s as committed, but %v got %s at the same index", first.node, view.SayEntry(first.entry), id, view.SayEntry(e))
	}
	p.report(c, m, first, id, e.Index, text)
	return false
}

// reportSkipped checks the entries after m.last up to index, which the node has passed without an
// event. Only the empty entries of new leaders may be there. It reports whether it has found a
// violation.
func (p *stateMachineSafety) reportSkipped(c *Checker, id view.NodeID, m *machine, index uint64) bool {
	log := c.log(id)
	for i := m.last + 1; i <= index; i++ {
		e := log.Entry(i)
		switch {
		case e == nil: // it was compacted, so it had been applied
		case e.Type != raftpb.EntryNormal || len(e.Data) > 0:
			p.report(c, m, applied{node: id, step: m.step}, id, i, say.New("%v skipped %s", id, view.SayEntry(e)))
			return true
		case !p.compare(c, id, m, e):
			return true
		}
	}
	return false
}

// checkConfig checks the result of a configuration change. It ignores the entries of a bootstrap.
// These change nothing on the first nodes, which have this configuration from the start.
func (p *stateMachineSafety) checkConfig(c *Checker, m *machine, e *view.Event, entry *raftpb.Entry) {
	isOfChange := e.Kind == view.ConfigChanged || e.Kind == view.ConfigRejected
	if !isOfChange || c.now.IsBootstrapTerm(entry.Term) || m.wrong {
		return
	}
	now := configured{say.New("the configuration is %s", e.Reason), applied{entry, c.now.Step, e.Node}}
	if e.Kind == view.ConfigRejected {
		now.text = say.New("it was not applied")
	}
	first, ok := lookUp(p.configs, entry.Index)
	if !ok {
		setAt(p.configs, entry.Index, now)
	} else if first.text.String() != now.text.String() {
		p.report(c, m, first.applied, e.Node, entry.Index,
			say.New("after %s, on %v %s, but on %v %s", view.SayEntry(entry), first.node, first.text, e.Node, now.text))
	}
}

// endOfStep checks a node after all events of the step.
func (p *stateMachineSafety) endOfStep(c *Checker, n *view.Node) {
	m := p.machine(n.ID)
	begins, kept := m.begins, m.kept
	m.begins, m.kept = false, nil
	if !n.Up || n.Applied == m.checked && !begins {
		return
	}
	m.checked = n.Applied
	if begins {
		*m = machine{last: n.Applied, checked: n.Applied, step: c.now.Step}
	}
	if kept != nil {
		p.checkKept(c, m, kept)
	}
	if m.wrong || p.reportSkipped(c, n.ID, m, n.Applied) {
		return
	}
	m.last, m.step = n.Applied, c.now.Step
	if first, text := p.differs(&c.now, n, begins); text != nil {
		p.report(c, m, applied{node: first.node, step: first.step}, n.ID, n.Applied, text)
	}
}

// checkKept checks the entries between a store that has survived a restart and Config.Applied. raft never hands them out.
func (p *stateMachineSafety) checkKept(c *Checker, m *machine, kept *view.Event) {
	m.last = kept.Index
	if p.reportSkipped(c, kept.Node, m, kept.ConfigApplied()) {
		c.found[len(c.found)-1].Cause = say.New("a wrong Config.Applied. %v set it to %d, but its store had only the entries up to index %d",
			kept.Node, kept.ConfigApplied(), kept.Index)
	}
}

func (p *stateMachineSafety) report(c *Checker, m *machine, first applied, id view.NodeID, index uint64, text *say.Text) {
	m.wrong = true
	c.report(view.Violation{
		Property: view.StateMachineSafety, Nodes: nodesOf(first.node, id), Index: index, Steps: [2]int{first.step}, Text: text,
	})
}

// content is the state machine of the first node that had applied an index.
type content struct {
	store  *kv.State
	config *view.Config
	step   int
	node   view.NodeID
	// loaded is set if the node loaded the content when it started or from a snapshot.
	loaded bool
}

// differs compares the content of a node with the first content at the same applied index. It
// returns that first content and the difference, nil for none. loaded is as in content. If both
// nodes have applied all entries themselves, it does not compare them, because equal entries lead
// to equal contents.
func (p *stateMachineSafety) differs(now *view.View, n *view.Node, loaded bool) (first content, text *say.Text) {
	if n.KV.Database().Applied > n.Applied {
		return first, nil // etcd's database is ahead until the node has read its log again
	}
	first, ok := p.contents[n.Applied]
	if !ok {
		p.contents[n.Applied] = content{n.KV, n.Config, now.Step, n.ID, loaded}
		return first, nil
	}
	if !loaded && !first.loaded {
		return first, nil
	}
	if !loaded {
		checked := first
		checked.loaded = false
		p.contents[n.Applied] = checked
	}
	if !n.KV.Equal(first.store) {
		return first, say.New("at index %d, %s", n.Applied, difference(first, n))
	}
	// The first nodes have the configuration of the bootstrap from the start.
	term := n.Log.Term(n.Applied)
	isAfterBootstrap := term > 0 && !now.IsBootstrapTerm(term)
	if isAfterBootstrap && n.Config.String() != first.config.String() {
		return first, say.New("at index %d, the configuration is %v on %v, and %v on %v", n.Applied, first.config, first.node, n.Config, n.ID)
	}
	return first, nil
}

// difference returns the first key with different values: `x is "1" on n1, and not set on n3`.
func difference(first content, n *view.Node) *say.Text {
	keys := first.store.Map()
	maps.Copy(keys, n.KV.Map())
	for _, k := range slices.Sorted(maps.Keys(keys)) {
		a, b := valueOf(first.store, k), valueOf(n.KV, k)
		if a != b {
			return say.New("%s is %s on %v, and %s on %v", k, a, first.node, b, n.ID)
		}
	}
	return say.New("the databases of %v and %v differ", first.node, n.ID) // in hidden values of the same size
}

// valueOf returns the value of a key in quotes, or the words "not set".
func valueOf(s *kv.State, key string) any {
	if v, ok := s.Get(key); ok {
		return fmt.Sprintf("%q", v)
	}
	return say.Word("not set")
}
