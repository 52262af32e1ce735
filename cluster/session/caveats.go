package session

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// addCaveats says what can make the totals of other runs misleading. These runs have the given settings. Each rule
// names only its first action.
func (e *experiment) addCaveats(l *say.Lines, settings setting.Settings) {
	if e.ofLesson {
		l.Linef("the commands are those of the lesson, which can favour one outcome")
	}
	rules := []func(action) *say.Text{noteForgotten, noteKey, noteMessage, noteSeveralCrashed}
	if settings.Delay != e.settings.Delay {
		rules = append(rules, noteOwnDelay)
	}
	if settings.Nodes != e.settings.Nodes {
		rules = append(rules, noteGroups)
	}
	if !settings.Async || !e.settings.Async {
		rules = append(rules, noteSlowDisk)
	}
	notes := []*say.Text{e.noteNamedNode(), e.noteUnfinished()}
	for _, rule := range rules {
		if i := slices.IndexFunc(e.actions, func(a action) bool { return rule(a) != nil }); i >= 0 {
			notes = append(notes, rule(e.actions[i]))
		}
	}
	for _, note := range notes {
		if note != nil {
			l.Linef("%s", note)
		}
	}
}

func noteForgotten(a action) *say.Text {
	if a.before != nil || !a.first().Pin().ByKey && !countsSteps(a.first()) {
		return nil
	}
	return say.New(`the steps of "%s" are no longer kept, so it can mean something else in another run`, shorten(a.first()))
}

func noteKey(a action) *say.Text {
	if !a.isKey() || !a.needsLeader() {
		return nil
	}
	return say.New("your keys wait for a leader in each run, and act on the same roles")
}

func noteMessage(a action) *say.Text {
	for _, arg := range a.first().Whole().Args {
		if which, ok := arg.(act.Which); ok && which.ID != 0 {
			return say.New(`"%s" can mean another message in each run`, shorten(a.first()))
		}
	}
	return nil
}

func noteSeveralCrashed(a action) *say.Text {
	if a.before == nil || len(a.before.Where((*view.Node).Down)) < 2 || !hasWord(a.first(), "crashed-node") {
		return nil
	}
	return say.New(`several nodes are down, and "%s" means the one with the lowest number`, shorten(a.first()))
}

func noteOwnDelay(a action) *say.Text {
	if c := a.first(); c.Spec.Name == "link" && strings.Contains(c.String(), " delay=") {
		return say.New(`"%s" overrides the setting delay`, c.String())
	}
	return nil
}

func noteGroups(a action) *say.Text {
	for _, arg := range a.first().Whole().Args {
		if _, isPartition := arg.([][]view.NodeID); isPartition {
			return say.New(`"%s" is for another number of nodes, so the majority can differ`, shorten(a.first()))
		}
	}
	return nil
}

func noteSlowDisk(a action) *say.Text {
	if a.after == nil || !slices.ContainsFunc(a.after.Nodes, func(n *view.Node) bool { return n.FsyncTicks > 0 }) {
		return nil
	}
	return say.New("the figures are those of raftexample's loop; etcd's leader sends before it saves, and saves snapshots outside its loop")
}

// noteUnfinished warns of the first counted steps that end in the middle of some work, if that matters to what follows.
func (e *experiment) noteUnfinished() *say.Text {
	for i, a := range e.actions {
		if a.after == nil || !countsSteps(a.first()) || !hasWork(a.after) {
			continue
		}
		isLast := i == len(e.actions)-1
		if isLast && !isServed(a.after) || !isLast && !e.actions[i+1].first().Spec.OnlyRunsSchedule() {
			return say.New("step %d is in the middle of some work; other runs can be at another point of it", a.after.Step)
		}
	}
	return nil
}

// noteNamedNode warns of the first typed number of a node that has another role in another run.
func (e *experiment) noteNamedNode() *say.Text {
	hasLed, isTyped := map[view.NodeID]bool{}, map[view.NodeID]bool{}
	for _, a := range e.actions {
		if a.campaigns {
			return nil // the user has chosen the leader
		}
		if a.before == nil {
			continue
		}
		hasLed[a.before.Leader()] = true
		d := a.commands[0]
		switch id := cmp.Or(d.target(), a.findRestarted()); {
		case id == 0 || id > view.MaxNodes || a.isKey():
		case id == a.before.Leader():
			return say.New(`"%s" means %v in each run; write leader for the node that leads`, d.text, id)
		case id == a.findRestarted() && !isTyped[id]:
			return say.New(`"%s" means %v in each run; write crashed-node for the node that is down`, d.text, id)
		case hasLed[id]:
			return say.New(`"%s" means %v in each run; choose the first leader with "campaign"`, d.text, id)
		default:
			isTyped[id] = true
		}
	}
	return nil
}

// findRestarted returns the node that the action has named by its number and has restarted, 0 for none.
func (a action) findRestarted() view.NodeID {
	for _, id := range listNodes(a.first()) {
		if was := a.before.Node(id); was != nil && !runs(was) && runs(a.after.Node(id)) {
			return id
		}
	}
	return 0
}

// target returns the node that a fault or a request names, 0 for none.
func (d doneCommand) target() view.NodeID {
	args := d.command.Whole().Args
	named := args["via"]
	if d.command.IsFault() {
		named = cmp.Or(args["N"], args["N|all"])
	}
	id, _ := named.(view.NodeID)
	return id
}
