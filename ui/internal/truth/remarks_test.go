package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "remarks", source: []string{"cluster/command/remarks.go"}, steps: 2,
		speak: func(m *moment) { partitionFirstNode(m); restartAlone(m); restartWithStore(m) },
		checks: checks{
			"this separates no nodes; write | between the groups":                         fact(func(s *statement) bool { return s.more == len(s.v.Nodes) }),
			"etcd would panic (removed all voters): it does not add the removed %v again": general("etcd's createConfigChangeEnts", hasOwnRemoval),
			"1 message in flight still arrives":                                           fact(func(s *statement) bool { return crossingMessages(s) == 1 }),
			"%d messages in flight still arrive":                                          fact(func(s *statement) bool { return crossingMessages(s) == s.args[0] }),
		}.and(remarkReplayChecks()),
	})
}

// partitionFirstNode makes a group of the first node, and then one of all nodes. The topic has the size of the group.
func partitionFirstNode(m *moment) {
	b := m.branch()
	all := say.Each(m.v.Nodes, func(n *view.Node) string { return n.ID.String() })
	for _, size := range []int{1, len(all)} {
		line := "partition " + strings.Join(all[:size], ",")
		output, _ := b.session.Do(line)
		m.listen(topic{asked: line, more: size}, func() { say.English(output) })
	}
}

// restartAlone starts each node that is down as the only member of a new cluster.
func restartAlone(m *moment) {
	for _, id := range m.v.Where((*view.Node).Down) {
		line := fmt.Sprintf("restart %d alone", id)
		output, _ := m.branch().session.Do(line)
		m.listen(topic{asked: line, id: id}, func() { say.English(output) })
	}
}

// hasOwnRemoval reports whether the files of the subject have a committed entry that removes it.
func hasOwnRemoval(s *statement) bool {
	n := s.subject()
	for i := n.Log.First(); i <= n.Commit; i++ {
		data := say.English(view.SayData(n.Log.Entry(i)))
		if data == fmt.Sprint("remove ", n.ID) || strings.Contains(data, fmt.Sprint("-", n.ID)) {
			return s.nodeID(0) == n.ID
		}
	}
	return false
}

func crossingMessages(s *statement) (count int) {
	inGroup := func(id view.NodeID) bool { return slices.Contains(s.v.Nodes[:s.more.(int)], s.v.Node(id)) }
	for _, m := range s.v.Messages {
		if to := s.v.Node(m.To); to != nil && to.Up && inGroup(m.From) != inGroup(m.To) {
			count++
		}
	}
	return count
}
