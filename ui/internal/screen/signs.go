package screen

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/readytable"
	"raftviz/ui/paint"
	"raftviz/ui/views/timeline"
)

// This file has the signs that the help explains.

// sign explains a symbol. panes are the panes that have it, none for the header.
type sign struct {
	panes        []frame.Pane
	glyph, means say.Word
}

// ringPane stands for the ring in the table of signs. NodesPane and MessagesPane stand for the row there.
const ringPane = frame.Panes

// tablePane stands for the table of Readies, and EventsPane only for the list of events.
const tablePane = ringPane + 1

// logPanes are the panes that draw logs as tiles. boxPanes are those that have the boxes of the nodes.
var (
	logPanes = []frame.Pane{frame.NodesPane, frame.LogsPane}
	boxPanes = []frame.Pane{frame.NodesPane, ringPane}
	inRing   = []frame.Pane{ringPane}
)

// signs has the most important ones first, because the first page of the help has room for only a few.
var signs = []sign{
	{boxPanes, "★ ◆ ◇ ● ○", "leader, candidate, pre-candidate, follower, learner"},
	{boxPanes, "┏━┓", "keys act on the node with the heavy frame"},
	{[]frame.Pane{frame.NodesPane}, "▐2▌ ▕2▏", "entries of term 2: known to be committed, and not yet"},
	{[]frame.Pane{ringPane, frame.LogsPane}, "▐2/5▌ [2/6]", "an entry; filled once the node knows of its commit"},
	{nil, "2/7", "a position in the log: term 2, index 7"},
	{inRing, "App  (✓)", "in flight: a request, which is filled, and an answer"},
	{[]frame.Pane{frame.SpaceTimePane}, "●── App ──▶", "a message from one node to another; time runs downwards"},
	{[]frame.Pane{frame.SpaceTimePane}, "App ×6", "six messages with the same way, drawn as the first one"},
	{[]frame.Pane{frame.FieldsPane}, "Ready", "raft's list of what a node must write, send and apply"},
	{[]frame.Pane{frame.MessagesPane, frame.FieldsPane}, "→ ●··▷ ◀─▶", "a message or part of a Ready: to whom, on its way, arrived"},
	{[]frame.Pane{frame.StagesPane, frame.SourcePane}, "▶ ✓ · –", "stages of a Ready: next, done, later, and nothing to do"},
	{boxPanes, "■□", "a quorum needs two nodes, and one has agreed"},
	{[]frame.Pane{frame.MessagesPane}, "├╌╌╌┤", "a client waits for the answer of the node above"},
	{inRing, "█▍▁▁", "a node's timer; a follower campaigns when it is full"},
	{inRing, "◷ 3 of 17", "with numbers: 3 ticks of the timeout of 17 have passed"},
	{inRing, "6→5", "with numbers: the step, the tick or the Ready's cause has changed a value"},
	{[]frame.Pane{frame.NodesPane}, "━━── ━━●", "time that has passed: in a node's timer, and in the whole run"},
	{inRing, "──▶ ──▷", "the lane of a message in flight, and of one that has arrived"},
	{inRing, "──╳  ~", "a cut link or a lost message, and a slow or lossy link"},
	{inRing, "═══╗  A B", "the wall of a partition, or the side of each node"},
	{inRing, "conflict", "from some index on, the log differs from the leader's or from the committed one"},
	{inRing, "▐1-5▌  ░", "the folded entries 1 to 5, and a snapshot"},
	{inRing, "╭╌╮", "a node that does not vote: a learner, or no member"},
	{logPanes, "·", "no entry here yet, but other nodes have one"},
	{logPanes, "░", "compacted: the entry is only in the snapshot"},
	{[]frame.Pane{frame.LogsPane}, "match, next", "in the logs: the last entry that the node has acknowledged, and the one that the leader sends next"},
	{[]frame.Pane{frame.NodesPane}, "match n1 4", "the leader knows that n1 has its entries up to 4"},
	{[]frame.Pane{frame.NodesPane}, "n2 0 probe", "the leader does not know yet which of its entries n2 has, and sends one message to learn it"},
	{[]frame.Pane{frame.NodesPane, frame.ProgressPane}, "→ n3", "what the leader knows about n3; 5→6 is match 5, next 6"},
	{[]frame.Pane{frame.NodesPane, frame.EventsPane}, "▷", "a Ready waits; among the events: a node took a Ready"},
	{[]frame.Pane{frame.LogsPane}, "║", "a partition between the two nodes beside it"},
	{[]frame.Pane{frame.MessagesPane}, "╱ ╱", "a partition between the two nodes beside it"},
	{[]frame.Pane{frame.MessagesPane}, "╳", "a partition has cut off the node above"},
	{[]frame.Pane{frame.EventsPane}, "→ ← □ ■", "events: sent, received, written without and with an fsync"},
	{[]frame.Pane{tablePane}, "n3 #6  ·", "in the table: the sixth Ready of n3, and an empty field"},
	{[]frame.Pane{tablePane}, readytable.ChangeSign, "in the table: the Ready has a membership change"},
	{[]frame.Pane{tablePane, frame.FieldsPane}, "App ×14  …", "fourteen messages in all; items that are left out"},
	{nil, "✗", "down, lost, refused or violated"},
	{nil, "✓ safe", "Raft's safety properties held after every step so far"},
}

// signs returns the signs of the panes that are on the screen or, if here is false, the other signs.
func (m *Model) signs(here bool) []sign {
	l := m.Layout()
	hasTable := !l.Panes[frame.EventsPane].Empty() && m.isTable(frame.EventsPane)
	visible := func(p frame.Pane) bool {
		switch hasRing := l.Ring.Nodes > 0; {
		case p == ringPane:
			return hasRing
		case p == tablePane:
			return hasTable
		case p == frame.EventsPane && hasTable:
			return false
		case hasRing && (p == frame.NodesPane || p == frame.MessagesPane):
			return false
		}
		return !l.Panes[p].Empty()
	}
	all := slices.Clone(signs)
	for _, s := range timeline.Signs() {
		all = append(all, sign{[]frame.Pane{frame.TimelinePane}, s[0], s[1]})
	}
	return slices.DeleteFunc(all, func(s sign) bool { return here != (s.panes == nil || slices.ContainsFunc(s.panes, visible)) })
}

// sign adds a row for a sign.
func (h *helpPage) sign(m *Model, s sign) {
	h.row(frame.Line{{At: 0, Style: paint.Strong, Text: m.Say(s.glyph)}}, helpCommand, m.Say(s.means))
}

// addSigns adds the signs that Model.signs returns.
func (h *helpPage) addSigns(m *Model, here bool) {
	for _, s := range m.signs(here) {
		h.sign(m, s)
	}
}
