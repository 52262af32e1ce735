package screen

import (
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file has the menus that break a rule, choose a branch or start a new cluster.

// openRules returns the action that opens the menu of the rules that a node can break. An id of 0
// stands for all nodes.
func openRules(title string, id view.NodeID) Action {
	return func(m *Model) {
		m.OpenMenu(Menu{Title: title, Items: func(m *Model) []Item { return ruleItems(m, id) }})
	}
}

// ruleKeys are the keys of the rules. They leave out j, k and q, which are keys of all menus. The rules of the algorithm
// have the digits.
const ruleKeys = "abcdefghilmnoprstuv123456789"

// ruleItems returns an item for each rule: to break it, or to obey it again if all of the nodes
// break it.
func ruleItems(m *Model, id view.NodeID) []Item {
	var items []Item
	for i, r := range rule.Every.Rules() {
		if !r.Applies(m.Viewer.State().Settings.Async) || m.Viewer.Lab().Live() != nil && rule.Algorithm.Has(r) {
			continue
		}
		obeys := func(n *view.Node) bool { return (id == 0 || n.ID == id) && !n.Broken.Has(r) }
		line := "obey " + r.String()
		if slices.ContainsFunc(m.Viewer.View().Nodes, obeys) {
			line = "violate " + r.String()
		}
		if id != 0 {
			line += " on " + m.Viewer.View().Word(id)
		}
		items = append(items, Item{Key: ruleKeys[i : i+1], Does: r.String(), Line: line, About: m.Say(r.Summary())})
	}
	return items
}

// openBranches opens the menu of the branches. The one that was forked last, but not the current one, is selected.
func openBranches(m *Model) {
	other := 0
	for i, b := range m.Viewer.State().Branches {
		if !b.Current {
			other = i
		}
	}
	m.OpenMenu(Menu{Title: m.T("branches"), Items: branchItems, At: other})
}

func branchItems(m *Model) []Item {
	var items []Item
	for i, b := range m.Viewer.State().Branches {
		it := Item{Does: m.F("%s, newest step %d", b.Name, b.Newest), Line: "branch " + b.Name}
		if i < 9 {
			it.Key = fmt.Sprint(i + 1)
		}
		if b.Parent != "" {
			it.About = m.F("%s begins at step %d of %s", b.Name, b.Fork, b.Parent)
		}
		if b.Current {
			it.disabled = m.F("%s is shown already", b.Name)
		}
		items = append(items, it)
	}
	alone := Unless(len(items) > 1, m.T("there is only one branch"))
	return append(items,
		Item{Key: "r", Does: m.T("rename a branch"), Line: "rename-branch ", Complete: true},
		Item{Key: "d", Does: m.T("delete a branch"), Line: "delete-branch ", Complete: true, disabled: alone})
}

// freshItems returns the menu of new clusters. They have the settings s, with
// at most one change. Each starts on a new branch, so that the current cluster stays.
func freshItems(m *Model, s setting.Settings) []Item {
	with := func(change func(*setting.Settings)) string {
		other := s
		change(&other)
		return command.Setup(other).String()
	}
	vote := m.T("with PreVote and CheckQuorum")
	if s.PreVote && s.CheckQuorum {
		vote = m.T("without PreVote and CheckQuorum")
	}
	items := []Item{
		{Key: "s", Does: m.T("with the next seed"), Line: with(func(o *setting.Settings) { o.Seed++ })},
		{Key: "a", Does: m.T("with these settings"), Line: command.Setup(s).String()},
		// A command leaves out the default seed, so the user can add another one at its end.
		{Key: "o", Does: m.T("with another seed"), Line: with(func(o *setting.Settings) { o.Seed = setting.Defaults().Seed }) + " seed=", Complete: true},
	}
	if !m.Viewer.RunsProgram() { // a program has its own raft.Config
		items = append(items, Item{Key: "v", Does: vote, Line: with(func(o *setting.Settings) {
			o.PreVote = !(s.PreVote && s.CheckQuorum)
			setCheckQuorum(o, o.PreVote)
		})})
		items = append(items, versionItems(m, s, with)...)
	}
	for _, n := range []int{1, 3, 5, 7, 9} {
		if n == s.Nodes || s.Index != 0 { // a snapshot at Index has its own list of members
			continue
		}
		does := m.Plural(n, "with 1 node", "with %d nodes")
		items = append(items, Item{Key: fmt.Sprint(n), Does: does, Line: with(func(o *setting.Settings) { o.Nodes = n })})
	}
	return items
}

// versionItems returns the new clusters with another version or mode of raft. with is as in freshItems.
func versionItems(m *Model, s setting.Settings, with func(change func(*setting.Settings)) string) (items []Item) {
	add := func(key, does string, version view.RaftVersion, async bool) {
		other := s
		other.Raft, other.Async = view.Versions{version}, async
		isCurrent := s.Async == async && s.Raft.Of(1) == version && len(s.Raft) <= 1
		if !isCurrent && other.Validate() == nil {
			items = append(items, Item{Key: key, Does: does, Line: with(func(o *setting.Settings) { *o = other })})
		}
	}
	add("e", m.F("with raft %s", view.Raft35.String()), view.Raft35, false)
	add("r", m.F("with raft %s", view.Raft37.String()), view.Raft37, false)
	add("y", m.F("with raft %s and AsyncStorageWrites", view.Raft37.String()), view.Raft37, true)
	return items
}
