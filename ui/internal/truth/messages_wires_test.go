package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the checks of the texts between the lines of the nodes, and of the caption of a selected message.

// lineOf returns the column of a node's line in the pictures of speakMessages.
func (m *moment) lineOf(id view.NodeID) int {
	return slices.IndexFunc(m.v.Nodes, func(n *view.Node) bool { return n.ID == id })*160/len(m.v.Nodes) + 5
}

// joinsLine reports whether a track in a row begins at the line of a node.
func (m *moment) joinsLine(row string, id view.NodeID) bool {
	cells, x := []rune(row), m.lineOf(id)
	return x < len(cells) && strings.ContainsRune("├┤", cells[x])
}

func wireChecks() checks {
	return checks{
		"%d more in flight": fact(func(s *statement) bool {
			return len(s.v.Messages)-s.int(0) == count(s.rowsWith("●"), func(row string) bool { return strings.Contains(row, "Msg") })
		}),
		"up to %d": fact(func(s *statement) bool {
			return anyMessage(func(m *view.Message) bool {
				return m.Type == raftpb.MsgAppResp && !m.Reject && m.Index == s.number(0) && s.hadIndex(m.From, m.Index)
			}).holds(s)
		}),
		"partition": fact(namesOnlyPartitions),
		"%s: %s":    fact(func(s *statement) bool { return !strings.HasPrefix(s.asked, "caption") || s.captionHasFields() }), // else it only joins
	}.and(wording(" 1 more message", " %d more messages")) // TestWavesWithoutARowAreCounted checks the number
}

// hadIndex reports whether the log of a node has reached an index in a step up to the moment.
func (m *moment) hadIndex(id view.NodeID, index uint64) bool {
	for step := m.at; step >= 0; step-- {
		if n := m.step(step).View.Node(id); isUp(n) && n.Log.Last() >= index {
			return true
		}
	}
	return false
}

// namesOnlyPartitions checks the word in the last row. No message can pass between the nodes at its sides, directly or
// through a third node.
func namesOnlyPartitions(s *statement) bool {
	rows := s.rowsWith("")
	row := []rune(fmt.Sprintf("%-160s", rows[len(rows)-1]))
	apart := func(a, b view.NodeID) bool { return a != b && isCut(s.v, a, b) && isCut(s.v, b, a) }
	for i, right := range s.v.Nodes[1:] {
		a, b := s.v.Nodes[i].ID, right.ID
		isNamed := strings.Contains(string(row[s.lineOf(a):s.lineOf(b)]), s.format)
		if isNamed && !every(s.v.Nodes, func(n *view.Node) bool { return apart(a, n.ID) || apart(n.ID, b) }) {
			return false
		}
	}
	return true
}

var captionField = regexp.MustCompile(`  (term|log|index|commit|hint) ([\d/]+)`)

// captionHasFields reports whether the first argument has the number, the type and the fields of the selected message.
func (s *statement) captionHasFields() bool {
	m := s.drawing().message
	want := map[string]string{
		"term": fmt.Sprint(m.Term), "index": fmt.Sprint(m.Index), "commit": fmt.Sprint(m.Commit),
		"log": fmt.Sprint(m.LogTerm, "/", m.Index), "hint": fmt.Sprint(m.LogTerm, "/", m.RejectHint),
	}
	return strings.HasPrefix(s.text(0), fmt.Sprintf("#%d %v  term ", m.ID, m.Type)) && strings.Contains(s.text(0), "  rejected") == m.Reject &&
		every(captionField.FindAllStringSubmatch(s.text(0), -1), func(field []string) bool { return field[2] == want[field[1]] })
}
