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
			return len(s.v.Messages)-s.int(0) == count(s.rowsWith("●"), arrowLabel.MatchString)
		}),
		"up to %s": fact(func(s *statement) bool {
			return anyMessage(func(m *view.Message) bool {
				return m.Type == raftpb.MsgAppResp && !m.Reject && fmt.Sprint(m.Index) == s.text(0) && s.hadIndex(m.From, m.Index)
			}).holds(s)
		}),
		"partition": fact(namesOnlyPartitions),
		"%s: %s":    fact(func(s *statement) bool { return !strings.HasPrefix(s.asked, "caption") || s.captionHasFields() }), // else it only joins
	}.and(wording(" 1 more message", " %d more messages")) // TestWavesWithoutARowAreCounted checks the number
}

// arrowLabel matches the label of an arrow, which can lack "Msg".
var arrowLabel = regexp.MustCompile(`Msg|App|Vote|Heartbeat|Snap|Prop|Read|Timeout|Transfer|✓`)

var arrowType = regexp.MustCompile(`Msg\w+`)

// arrowsHaveEnded reports whether each arrow without a dot is that of a message which has ended. The message has its type and
// its sender. It has arrived at the node behind the tip, or else has not arrived.
func (s *statement) arrowsHaveEnded() bool {
	return every(s.rowsWith("Msg"), func(row string) bool {
		if strings.Contains(row, " client ") { // its words can name a message, and have their own checks
			return true
		}
		cells := []rune(row)
		tip := slices.IndexFunc(cells, func(r rune) bool { return strings.ContainsRune("◁▷╳", r) })
		if tip < 0 || strings.Contains(row, "●") || !strings.ContainsAny(row, "├┤") {
			return true
		}
		e, _ := s.lastEvent(func(e *view.Event) bool {
			m := e.Message()
			if m == nil || !strings.HasPrefix(m.Type.String(), arrowType.FindString(row)) || !s.joinsLine(row, m.From) {
				return false
			}
			if cells[tip] == '╳' {
				return e.Kind == view.Lost || e.Kind == view.Dropped
			}
			return e.Kind == view.Delivered && max(s.lineOf(m.To)-tip, tip-s.lineOf(m.To)) == 1
		})
		if e == nil {
			s.detail = "\nno message has ended as in " + row
		}
		return e != nil
	})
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

// namesOnlyPartitions checks the word in the last row. No message can pass between a node at its left and one at its right.
// A removed node that has stopped passes none.
func namesOnlyPartitions(s *statement) bool {
	rows := s.rowsWith("")
	row := []rune(fmt.Sprintf("%-160s", rows[len(rows)-1]))
	apart := func(a, b *view.Node) bool {
		return a.Removed && !a.Up || b.Removed && !b.Up || isCut(s.v, a.ID, b.ID) && isCut(s.v, b.ID, a.ID)
	}
	for i := 1; i < len(s.v.Nodes); i++ {
		left, right := s.v.Nodes[:i], s.v.Nodes[i:]
		isNamed := strings.Contains(string(row[s.lineOf(left[i-1].ID):s.lineOf(right[0].ID)]), s.format)
		if isNamed && !every(left, func(a *view.Node) bool { return every(right, func(b *view.Node) bool { return apart(a, b) }) }) {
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
