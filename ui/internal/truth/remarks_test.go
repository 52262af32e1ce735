package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "remarks", source: []string{"cluster/command/remarks.go"}, steps: 2, speak: partitionFirstNode,
		checks: checks{
			"this separates no nodes; write | between the groups": fact(func(s *statement) bool { return s.more == len(s.v.Nodes) }),
			"1 message in flight still arrives":                   fact(func(s *statement) bool { return crossingMessages(s) == 1 }),
			"%d messages in flight still arrive":                  fact(func(s *statement) bool { return crossingMessages(s) == s.args[0] }),
		},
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

func crossingMessages(s *statement) (count int) {
	inGroup := func(id view.NodeID) bool { return slices.Contains(s.v.Nodes[:s.more.(int)], s.v.Node(id)) }
	for _, m := range s.v.Messages {
		if to := s.v.Node(m.To); to != nil && to.Up && inGroup(m.From) != inGroup(m.To) {
			count++
		}
	}
	return count
}
