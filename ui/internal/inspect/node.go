package inspect

import (
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/paint"
)

func describeNode(f *frame.Frame, item frame.Item) *Description {
	n := f.View().Node(item.Node)
	if n == nil {
		return nil
	}
	d := &Description{Title: say.New("%v %s", n.ID, paint.StateOf(n).Words(f.Language)[0]), Term: "node"}
	if f.Unknown().Has(view.FactReady) {
		d.add(recorded(n), store(n))
		return d
	}
	present, past := answerAbout(f, n)
	d.add(present...)
	if f.Tick != nil {
		d.addTick(f.Tick, f.Tick.Row(n.ID))
	}
	d.add(past...)
	whole := record.WithoutLog(n)
	state := fieldsOf("node", whole.Node)
	state.rows = slices.DeleteFunc(state.rows, func(r row) bool { return !record.Knows(n, fmt.Sprint(r.name)) })
	state.set("failure", n.FailureText())
	state.set("electionTimeout", say.New("%d (randomized)", n.ElectionTimeout)) // raft's field of this name is the fixed one
	ready := group{title: "Ready"}
	if n.Ready != nil && !n.Ready.IsStart() {
		ready.add(say.New("#%d", n.Ready.Number), n.Ready, "Ready")
	}
	progress := group{title: say.Word("progress")}
	for _, p := range whole.Progress {
		progress.add(view.NodeID(p.ID), p, p.State)
	}
	d.add(takePaperState(&state), progress, ready)
	if !n.Unknown.Has(view.FactConfig) {
		d.add(configFields(n.Config))
	}
	d.add(store(n), state)
	if n.Unknown.Has(view.FactDisk) {
		return d
	}
	d.add(withDurability(fieldsOf("disk", whole.Disk), n))
	if !n.Unobserved() {
		d.see = []string{fmt.Sprintf("show node %d", n.ID), fmt.Sprintf("show disk %d", n.ID)}
	}
	return d
}

// withDurability adds to the fields of a node's disk where a value is, if it was written but is not on disk.
func withDurability(disk group, n *view.Node) group {
	if !n.Up || n.Disk.Killed == nil || n.Remains(true).Damaged {
		return disk
	}
	set := func(name string, written, killed, powerLost any) {
		switch {
		case written != killed:
			disk.set(name, say.New("%v in the buffer, %v on disk", written, powerLost))
		case written != powerLost:
			disk.set(name, say.New("%v in the OS cache, %v on disk", written, powerLost))
		}
	}
	d, killed, powerLost := n.Disk, n.Remains(false), n.Remains(true)
	if d.Last > d.Snapshot { // a snapshot's file is on disk, also while a restart would ignore it
		set("last", d.Last, killed.Last, powerLost.Last)
	}
	set("term", d.Term, killed.Term, powerLost.Term)
	set("vote", nodeOrNone(d.Vote), nodeOrNone(killed.Vote), nodeOrNone(powerLost.Vote))
	set("commit", d.Commit, killed.Commit, powerLost.Commit)
	return disk
}

func nodeOrNone(id view.NodeID) any {
	if id == 0 {
		return say.Word("none")
	}
	return id
}

// paperState has the fields of a node that figure 2 of the Raft paper has, in its order and with its names. The leader's
// nextIndex and matchIndex are in the progress.
var paperState = []struct{ field, inPaper string }{
	{"role", ""}, {"term", "currentTerm"}, {"vote", "votedFor"}, {"first", ""}, {"last", "lastLogIndex"}, {"commit", "commitIndex"}, {"applied", "lastApplied"},
}

// takePaperState moves these fields to a group of their own.
func takePaperState(state *group) group {
	paper := group{title: say.Word("state, as in the Raft paper")}
	for _, p := range paperState {
		i := slices.IndexFunc(state.rows, func(r row) bool { return r.name == p.field })
		if i < 0 {
			continue
		}
		r := state.rows[i]
		if p.inPaper != "" {
			r.value = say.New("%s (%s)", r.value, p.inPaper)
		}
		paper.rows, state.rows = append(paper.rows, r), slices.Delete(state.rows, i, i+1)
	}
	return paper
}

// recorded returns what a recording says of a member.
func recorded(n *view.Node) group {
	g := group{title: say.Word("state")}
	add := func(name say.Word, facts view.Facts, value any, terms ...string) {
		if n.Unknown.Has(facts) {
			value = say.Word("unknown")
		}
		g.add(name, value, terms...)
	}
	log := any(say.New("%d to %d", n.Log.First(), n.Log.Last()))
	if n.Log.Last() == 0 {
		log = say.Word("empty")
	}
	add("raft ID", 0, fmt.Sprintf("%x", uint64(n.ID)))
	add("term", view.FactTerm, n.Term, "Term")
	add("role", view.FactRole|view.FactUp, n.Role, "RaftState")
	add("vote", view.FactTerm, nodeOrNone(n.Vote), "Vote")
	add("leader", view.FactRole, nodeOrNone(n.Lead), "Lead")
	add("entries", view.FactLog, log)
	add("commit", view.FactCommit, n.Commit, "Commit")
	add("applied", view.FactApplied, n.Applied, "Applied")
	add("voters", view.FactConfig, say.Join(n.Config.Voters, " "), "voters")
	if len(n.Config.Learners) > 0 {
		add("learners", view.FactConfig, say.Join(n.Config.Learners, " "), "learners")
	}
	if n.Failure != nil {
		g.add(say.Word("failure"), n.Failure, "Failure")
	}
	return g
}

const (
	maxStoreKeys     = 12 // the number of keys in the description of a node
	maxKeyOperations = 20 // the number of operations in the description of a key
)

// store returns the first keys of a node's store with their values.
func store(n *view.Node) group {
	g := group{title: say.Word("store")}
	for key, value := range n.KV.All {
		if len(g.rows) == maxStoreKeys {
			g.add("…", say.New("%d more", n.KV.Len()-maxStoreKeys))
			break
		}
		g.add(long(key), long(value))
	}
	return g
}

func describeMember(f *frame.Frame, item frame.Item) *Description {
	n := f.View().Node(item.Node)
	if n == nil {
		return nil
	}
	if p := n.ProgressOf(view.NodeID(item.Number)); p.ID != 0 {
		return &Description{
			Title: say.New("progress of %v on leader %v", p.ID, n.ID), Term: "progress",
			groups: []group{fieldsOf("progress", record.ProgressOf(p))}, see: []string{fmt.Sprintf("show node %d", n.ID)},
		}
	}
	return nil
}

func describeConfiguration(f *frame.Frame, item frame.Item) *Description {
	n := f.View().Node(item.Node)
	if n == nil || n.Config == nil {
		return nil
	}
	d := &Description{Title: say.New("the configuration that %v has applied", n.ID), Term: "configuration"}
	if n.Unknown.Has(view.FactConfig) {
		d.Title, d.sentences = nameOf(item), []any{say.Word("unknown")}
		return d
	}
	if n.Down() && n.Unknown == 0 {
		d.Title = say.New("the configuration in the snapshot of %v", n.ID)
		if n.Disk.Snapshot == 0 && len(n.Config.Voters) > 0 {
			d.Title = say.New("the first members of %v", n.ID)
		}
	}
	g := configFields(n.Config)
	if len(n.Config.Voters) > 0 {
		g.add(say.Word("quorum"), quorum(n.Config), "quorum")
	}
	d.add(g)
	return d
}

// configFields returns the fields of a configuration. A joint one has its old voters before its new ones.
func configFields(c *view.Config) group {
	g := fieldsOf("configuration", record.ConfigurationOf(c))
	if c != nil && c.Joint() && len(c.Voters) > 0 {
		voters, outgoing := g.rows[0], g.rows[1]
		voters.name, outgoing.name = say.Word("new voters"), say.Word("old voters")
		g.rows[0], g.rows[1] = outgoing, voters
	}
	return g
}

// quorum returns a text with the number of voters that must agree on a decision: "2 of 3 voters".
func quorum(c *view.Config) any {
	if c.Joint() {
		return say.New("%d of %d old voters, and %d of %d new voters", view.Quorum(len(c.Outgoing)), len(c.Outgoing), view.Quorum(len(c.Voters)), len(c.Voters))
	}
	return say.New("%d of %d voters", view.Quorum(len(c.Voters)), len(c.Voters))
}

func describeKey(f *frame.Frame, item frame.Item) *Description {
	d := &Description{Title: say.New("key %s", long(item.Name)), Term: "key", see: []string{"trace " + command.Quote(say.Shorten(item.Name, view.BriefBytes))}}
	nodes := valuesOf(f, item.Name)
	if f.Kind() == view.SteppedProgram {
		nodes = answersTo(f.Compared(), item.Name)
	}
	operations := group{title: say.Word("operations, newest first")}
	all := f.Summary.OperationsUpTo(f.At)
	for i := len(all) - 1; i >= 0 && len(operations.rows) < maxKeyOperations; i-- {
		if o := &all[i]; o.Key == item.Name {
			name := say.New("request %d", o.ID)
			if o.Kind == view.GetRequest { // it has no number
				name = say.New("step %d", o.Asked)
			}
			operations.add(name, say.New("%v, %s", o.Request, f.Summary.OutcomeOf(f.View(), o)))
		}
	}
	d.add(nodes, operations)
	return d
}

// valuesOf returns the value of a key in each store.
func valuesOf(f *frame.Frame, key string) group {
	nodes := group{title: say.Word("on the nodes")}
	for _, n := range f.Nodes() {
		if !n.Up && n.Applied == 0 { // it has no store, or raftviz does not see it
			nodes.add(n.ID, "–")
			continue
		}
		var value any = say.Word("no value")
		if v, ok := n.KV.Get(key); ok {
			value = long(v)
		}
		nodes.add(n.ID, say.New("%s   (applied up to %d)", value, n.Applied))
	}
	return nodes
}

// answersTo returns the answers in a row of a comparison. The group is empty if c is nil, or has no such row.
func answersTo(c *view.Comparison, name string) (nodes group) {
	if c == nil {
		return nodes
	}
	i := slices.IndexFunc(c.Rows, func(r view.ComparedRow) bool { return r.Name() == name })
	if i < 0 {
		return nodes
	}
	nodes.title = say.New("asked in step %d, at index %d", c.Step, c.Applied)
	for k, answer := range c.Rows[i].Answers {
		var value any = answer
		if answer.HasValue() {
			value = long(answer.Body)
		}
		nodes.add(c.Nodes[k], value)
	}
	return nodes
}
