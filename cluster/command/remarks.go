package command

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file says when a fault does less or more than a user expects. Each remark is one line, for the status row.

func remarkOnCut(v *view.View, a Args) say.Sayer {
	return stillArrive(v, func(l view.Link) bool { return l == a["1->2"] })
}

func remarkOnIsolate(v *view.View, a Args) say.Sayer {
	return stillArrive(v, func(l view.Link) bool { return l.From == a.Node("N") || l.To == a.Node("N") })
}

func remarkOnLink(v *view.View, a Args) say.Sayer {
	if loss := a["loss"].(*int); loss == nil || *loss == 0 {
		return nil
	}
	lossy := a["1->2|all"].(view.Link)
	return stillArrive(v, func(l view.Link) bool { return l == lossy || lossy == view.Link{} })
}

func remarkOnPartition(v *view.View, _ Args) say.Sayer {
	groups := view.Links{Groups: v.Links.Groups} // without the links that are cut
	crosses := func(l view.Link) bool { return groups.Between(l.From, l.To) != nil }
	isApart := func(n *view.Node) bool { return crosses(view.Link{From: v.Nodes[0].ID, To: n.ID}) }
	if !slices.ContainsFunc(v.Nodes, isApart) {
		return say.Line("this separates no nodes; write | between the groups")
	}
	return stillArrive(v, crosses)
}

// remarkOnRestart says if etcd cannot start the node alone. It adds the node again, ignores this change because the ID was
// removed (ValidateConfigurationChange), and then removes the last voter.
func remarkOnRestart(v *view.View, a Args) say.Sayer {
	n := v.Node(a.Node("N"))
	if keepsStore(a) && n != nil {
		return remarkOnApplied(n, a)
	}
	if !a.Bool("alone") || n == nil || !n.Up {
		return nil
	}
	for i := n.Log.NextConfChange(n.Log.First()); i != 0; i = n.Log.NextConfChange(i + 1) {
		if nodefacts.Removes(n.Log.Entry(i), n.ID) {
			return say.Line("etcd would panic (removed all voters): it does not add the removed %v again", n.ID)
		}
	}
	return nil
}

// remarkOnApplied names the remedies if raft has refused Config.Applied because of the commit index. remedies_test.go
// tries each one on the bare library.
func remarkOnApplied(n *view.Node, a Args) say.Sayer {
	index := configApplied(a)
	canBeLostCommit := index == nil || n.Commit < *index && *index <= n.Log.Last()
	if n.Failure == nil || !canBeLostCommit || n.Commit >= n.Log.Last() {
		return nil
	}
	var l say.Lines
	l.Paragraph(say.New("raft has panicked, because Config.Applied is above the commit index on disk. A crash can lose that index, which needs no fsync. So "+
		"a program must fsync it before it applies entries, "+
		"or raise it to its store's index at the start, or set Config.Applied to at most %d and skip the entries that its store has. "+
		"In each case, it must fsync the HardState of a Ready with a snapshot. At the start, it first loads raft's snapshot if that is newer than the store. "+
		"Storage.InitialState must then return the store's ConfState. "+
		"etcd 3.5 and 3.6 leave Config.Applied 0, and call ApplyConfChange again instead.", n.Commit))
	return &l
}

// stillArrive counts the messages in flight on some links, except those to a node that is down. It returns nil for none.
func stillArrive(v *view.View, isAffected func(view.Link) bool) say.Sayer {
	count := 0
	for _, m := range v.Messages {
		receiver := v.Node(m.To)
		if isAffected(view.Link{From: m.From, To: m.To}) && receiver != nil && receiver.Up {
			count++
		}
	}
	switch count {
	case 0:
		return nil
	case 1:
		return say.Line("1 message in flight still arrives")
	}
	return say.Line("%d messages in flight still arrive", count)
}
