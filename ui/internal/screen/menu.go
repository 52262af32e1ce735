package screen

import (
	"cmp"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
)

// menu is a list of commands to choose from. Its items are computed each time, so that they say
// what is possible now.
type menu struct {
	title string
	items func(m *Model) []item
	// at is the selected item.
	at int
	// openedBy is the action of the lesson whose key opens and closes the menu, nil for none.
	openedBy act.ID
	// aboutNode is set if items act on the selected node.
	aboutNode bool
}

// item is a row of a menu.
type item struct {
	key, does string
	// line is the command. If complete is set, it is only the beginning, and the prompt opens.
	line     string
	complete bool
	// endings are the usual ends of a line that is not complete, and groupLine makes it from some nodes: see byTaps.
	endings   []string
	groupLine groupLine
	// act is what the item does instead of using line. It is nil for most items.
	act action
	// about describes the item in one more line, "" for none.
	about string
	// disabled is the reason why the item cannot be chosen, "" if it can. remedy names the key that helps then.
	disabled, remedy string
	// onNode is set if the item acts on the selected node.
	onNode bool
}

// disabledBy returns the item with a reason against it, "" for none. An earlier reason stays.
func (it item) disabledBy(why string) item {
	it.disabled = cmp.Or(it.disabled, why)
	return it
}

func openMenu(title say.Word, items func(m *Model) []item) action {
	return func(m *Model) { m.overlay = &menu{title: m.Say(title), items: items} }
}

// selected returns the selected one of the items. They can become fewer while the menu is open, as when a student leaves.
func (me *menu) selected(items []item) int { return min(me.at, len(items)-1) }

func (me *menu) key(m *Model, k tea.KeyMsg) {
	items := me.items(m)
	me.at = me.selected(items)
	switch m.actionIn(inMenu, k) {
	case act.MenuDown:
		me.at = (me.at + 1) % len(items)
	case act.MenuUp:
		me.at = (me.at + len(items) - 1) % len(items)
	case act.MenuChoose:
		me.click(m, me.at)
	case act.MenuClose:
		m.overlay = nil
	case act.MenuNextNode:
		me.moveNode(m, 1)
	case act.MenuPreviousNode:
		me.moveNode(m, -1)
	default:
		if i := slices.IndexFunc(items, func(it item) bool { return it.key == say.Narrow(k.String()) }); i >= 0 {
			me.click(m, i)
		} else if me.openedBy != nil && m.actionIn(onLesson, k) == me.openedBy {
			m.overlay = nil
		}
	}
}

// click runs the command of item i. If the command is not complete, it opens the prompt. If the
// item is disabled, it shows the reason.
func (me *menu) click(m *Model, i int) {
	me.at = i
	it := me.items(m)[i]
	if it.disabled != "" {
		m.status = frame.Status{Line: it.line, Note: m.joined(it.disabled, it.remedy), Error: true}
		return
	}
	m.overlay = nil
	if it.onNode {
		m.releaseNode()
	}
	switch {
	case it.act != nil:
		it.act(m)
	case it.complete:
		m.openPrompt(it.line)
	default:
		m.run(it.line)
	}
}

// wheel moves in the menu, and stops at the first and the last item.
func (me *menu) wheel(m *Model, by int) {
	if !m.appearance.touch { // a swipe is slower than the wheel
		by /= wheelRows
	}
	me.at = min(max(me.at+by, 0), len(me.items(m))-1)
}

func (me *menu) show(m *Model, f *frame.Frame) {
	items := me.items(m)
	at := me.selected(items)
	d := &frame.Dialog{Title: me.title, Chosen: at, Note: items[at].about, Keys: m.placeHints(inMenu)}
	if me.aboutNode {
		d.Keys = append(d.Keys, frame.Hint{Key: m.keyOf(act.MenuPreviousNode) + " " + m.keyOf(act.MenuNextNode), Does: m.Within("key", "other node"), Action: act.MenuNextNode.Name()})
	}
	for _, it := range items {
		line := it.line
		if it.complete {
			line += "…"
		}
		d.Menu = append(d.Menu, frame.MenuItem{Key: it.key, Does: it.does, Line: line, Disabled: cmp.Or(it.disabled, m.mode.whyForbidden(m, it.line)), About: it.about})
	}
	if f.Touch { // a tap chooses an item at once, so each one has its own description
		d.Note = ""
	}
	f.Dialog = d
}

// openRules returns the action that opens the menu of the rules that a node can break. An id of 0
// stands for all nodes.
func openRules(title string, id view.NodeID) action {
	return func(m *Model) {
		m.overlay = &menu{title: title, items: func(m *Model) []item { return ruleItems(m, id) }}
	}
}

// ruleKeys are the keys of the rules. They leave out j, k and q, which are keys of all menus. The rules of the algorithm
// have the digits.
const ruleKeys = "abcdefghilmnoprstuv123456789"

// ruleItems returns an item for each rule: to break it, or to obey it again if all of the nodes
// break it.
func ruleItems(m *Model, id view.NodeID) []item {
	var items []item
	for i, r := range rule.Every.Rules() {
		if !r.Applies(m.state.Settings.Async) || m.trace.lab.Live() != nil && rule.Algorithm.Has(r) {
			continue
		}
		obeys := func(n *view.Node) bool { return (id == 0 || n.ID == id) && !n.Broken.Has(r) }
		line := "obey " + r.String()
		if slices.ContainsFunc(m.view().Nodes, obeys) {
			line = "violate " + r.String()
		}
		if id != 0 {
			line += " on " + m.view().Word(id)
		}
		items = append(items, item{key: ruleKeys[i : i+1], does: r.String(), line: line, about: m.Say(r.Summary())})
	}
	return items
}

// openBranches opens the menu of the branches. The one that was forked last, but not the current one, is selected.
func openBranches(m *Model) {
	other := 0
	for i, b := range m.state.Branches {
		if !b.Current {
			other = i
		}
	}
	m.overlay = &menu{title: m.T("branches"), items: branchItems, at: other}
}

func branchItems(m *Model) []item {
	var items []item
	for i, b := range m.state.Branches {
		it := item{does: m.F("%s, newest step %d", b.Name, b.Newest), line: "branch " + b.Name}
		if i < 9 {
			it.key = fmt.Sprint(i + 1)
		}
		if b.Parent != "" {
			it.about = m.F("%s begins at step %d of %s", b.Name, b.Fork, b.Parent)
		}
		if b.Current {
			it.disabled = m.F("%s is shown already", b.Name)
		}
		items = append(items, it)
	}
	alone := unless(len(items) > 1, m.T("there is only one branch"))
	return append(items,
		item{key: "r", does: m.T("rename a branch"), line: "rename-branch ", complete: true},
		item{key: "d", does: m.T("delete a branch"), line: "delete-branch ", complete: true, disabled: alone})
}

// breakpointItems returns the menu of the moments at which the cluster pauses, also while old steps are played again.
func breakpointItems(m *Model) []item {
	return []item{
		{key: "e", does: m.T("pause when a node becomes the leader"), line: "breakpoint " + command.Election},
		{key: "c", does: m.T("pause when entries are committed"), line: "breakpoint " + command.Commit},
		{key: "a", does: m.T("pause when a client gets its answer"), line: "breakpoint " + command.Acknowledgement},
		{key: "o", does: m.T("pause when a condition becomes true"), line: "breakpoint ", complete: true},
		{key: "w", does: m.T("pause when a value changes"), line: "watch ", complete: true},
		{key: "f", does: m.T("go forward to the next breakpoint"), line: "continue"},
		{key: "r", does: m.T("go back to the previous breakpoint"), line: "rewind"},
		{key: "l", does: m.T("list the breakpoints"), line: "breakpoints"},
		{key: "x", does: m.T("remove all breakpoints"), line: "clear"},
	}
}

// freshItems returns the menu of new clusters. They have the settings of the current cluster, with
// at most one change. Each starts on a new branch, so that the current cluster stays.
func freshItems(m *Model) []item {
	s := m.state.Settings
	with := func(change func(*cluster.Settings)) string {
		other := s
		change(&other)
		return command.Setup(other).String()
	}
	vote := m.T("with PreVote and CheckQuorum")
	if s.PreVote && s.CheckQuorum {
		vote = m.T("without PreVote and CheckQuorum")
	}
	items := []item{
		{key: "s", does: m.T("with the next seed"), line: with(func(o *cluster.Settings) { o.Seed++ })},
		{key: "a", does: m.T("with the same settings"), line: command.Setup(s).String()},
		// A command leaves out the default seed, so the user can add another one at its end.
		{key: "o", does: m.T("with another seed"), line: with(func(o *cluster.Settings) { o.Seed = cluster.Defaults().Seed }) + " seed=", complete: true},
		{key: "v", does: vote, line: with(func(o *cluster.Settings) {
			o.PreVote = !(s.PreVote && s.CheckQuorum)
			o.CheckQuorum = o.PreVote
		})},
	}
	items = append(items, versionItems(m, with)...)
	for _, n := range []int{1, 3, 5, 7, 9} {
		if n == s.Nodes || s.Index != 0 { // a snapshot at Index has its own list of members
			continue
		}
		does := m.Plural(n, "with 1 node", "with %d nodes")
		items = append(items, item{key: fmt.Sprint(n), does: does, line: with(func(o *cluster.Settings) { o.Nodes = n })})
	}
	return items
}

// versionItems returns the new clusters with another version or mode of raft. with is as in freshItems.
func versionItems(m *Model, with func(change func(*cluster.Settings)) string) (items []item) {
	s := m.state.Settings
	add := func(key, does string, version view.RaftVersion, async bool) {
		other := s
		other.Raft, other.Async = view.Versions{version}, async
		isCurrent := s.Async == async && s.Raft.Of(1) == version && len(s.Raft) <= 1
		if !isCurrent && other.Validate() == nil {
			items = append(items, item{key: key, does: does, line: with(func(o *cluster.Settings) { *o = other })})
		}
	}
	add("e", m.F("with raft %s", view.Raft35.String()), view.Raft35, false)
	add("r", m.F("with raft %s", view.Raft37.String()), view.Raft37, false)
	add("y", m.F("with raft %s and AsyncStorageWrites", view.Raft37.String()), view.Raft37, true)
	return items
}

// quit leaves the screen, or ends the program: see quits.
func quit(m *Model) {
	if m.quits() {
		m.role.quit(m)
	} else {
		leaveOrAsk(m)
	}
}

// leaveOrAsk leaves the screen or ends the program. If the user would lose their work, it asks first.
func leaveOrAsk(m *Model) {
	isHalfSolved := m.mode.awaitsMove(m) && m.state.Task.Moves > 0 && !m.state.Task.Reached
	hasAttempt := m.role.inClass() && isHalfSolved // students leave just to look at the class
	switch {
	case m.home != nil && !m.anyWork():
		m.end()
		return
	case m.home == nil && !m.hasWork() && !hasAttempt:
		m.leave()
		return
	}
	m.pauseLab()
	title, does, leave := m.T("leave without saving?"), m.T("leave: the session is lost"), (*Model).leave
	if m.quits() {
		title, does, leave = m.T("quit without saving?"), m.T("quit: the session is lost"), (*Model).end
	}
	m.overlay = &menu{title: title, items: func(m *Model) []item {
		if name := m.otherUnsavedBranch(); name != "" {
			return []item{
				{key: "y", does: m.F("leave: the branch %s is lost", name), act: leave},
				{key: "b", does: m.T("go to that branch, to save it too"), line: "branch " + name, disabled: whyBusy(m)},
			}
		}
		return []item{
			{key: "y", does: does, act: leave},
			{key: "s", does: m.T("save it as a script first"), line: "save ", complete: true, disabled: cmp.Or(whyBusy(m), whyNoFiles(m), unless(m.hasWork(), m.T("first go back to your cluster")))},
		}
	}}
}

// anyWork reports whether the user loses something on this screen, or on those below it, when the program ends.
func (m *Model) anyWork() bool { return m.hasWork() || m.below != nil && m.below.anyWork() }

// hasWork reports whether the user loses something when the screen closes.
func (m *Model) hasWork() bool {
	isTemporary := m.mode.traits().saves || m.outsideDataDir()
	return isTemporary && (m.unsaved || m.running != nil) // the running command makes steps
}

// quitHint returns what quit does, for the bottom line.
func (m *Model) quitHint() string {
	if m.quits() {
		return m.Within("key", "quit")
	}
	return m.Within("key", "leave")
}
