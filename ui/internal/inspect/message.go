package inspect

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/node"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/messages"
)

func describeMessage(f *frame.Frame, item frame.Item) *Description {
	found := deliveryOf(f, int(item.Number), item.Step)
	if found.message == nil {
		return nil
	}
	d := aboutMessage(f.View(), found.message)
	d.addDelivery(f, say.Word("delivery"), found)
	return d
}

// addDelivery adds a group with what has become of a message.
func (d *Description) addDelivery(f *frame.Frame, title any, found delivery) {
	g := group{title: title}
	if found.sent >= 0 {
		g.add(say.Word("sent"), say.New("step %d", found.sent))
		d.see = append(d.see, fmt.Sprintf("goto %d", found.sent))
	}
	if found.flight != nil {
		g.add(say.Word("arrives"), found.flight.WhenDue())
	}
	if found.end >= 0 {
		g.add(say.Word("end"), say.New("step %d: %s", found.end, found.how))
		for _, e := range f.Step(found.end).Events {
			if e.Kind.GivesReason() {
				g.add(say.Word("result"), e)
			}
		}
		if text := f.Step(found.end).Backtrack(&f.Step(max(found.end-1, 0)).View); text != nil {
			g.add(say.Word("result"), text)
		}
		d.see = append(d.see, fmt.Sprintf("goto %d", found.end))
	}
	d.add(g)
}

// aboutMessage returns the description of a message's content.
func aboutMessage(v *view.View, m *view.Message) *Description {
	d := &Description{Title: say.New("#%d %v %v → %v", m.ID, m.Type, m.From, m.To), Term: m.Type.String()}
	if v.RunsRaft() || m.Rejection != nil {
		d.sentences = []any{fmt.Sprintf("#%d:", m.ID), messages.Explain(m)}
	}
	head := *m
	head.Entries = nil // they have their own group
	fields := fieldsOf("message", record.MessageOf(&head))
	if context := m.ReadContext(); context != "" {
		fields.add("Context", context, "Context")
	}
	if m.Type == raftpb.MsgVote && m.Context != "" {
		fields.add("Context", m.Context, "Context")
	}
	entries := group{title: say.New("%s: %s", "Entries", view.Entries(len(m.LogEntries()))), rows: listEntries(m.LogEntries(), nil, v.HasFill())}
	d.add(fields, entries, snapshotGroup(m.Snapshot), logLineOf(v, m))
	return d
}

// maxLoggedEntries limits the entries in the result of logLineOf.
const maxLoggedEntries = 100

// logLineOf returns what raft.DescribeMessage prints in the sender's version of raft. It cuts long data, and has "?" for data
// that the steps lack. The group is empty if the steps lack other fields, or if the message has very many entries.
func logLineOf(v *view.View, m *view.Message) group {
	sender := v.Node(m.From)
	if sender == nil || m.Partial || len(m.Entries) > maxLoggedEntries {
		return group{}
	}
	text := node.DescribeMessage(sender.Raft, m, func(data []byte) string {
		switch {
		case len(data) > 0 && sender.Kind == view.SteppedProgram, kv.StandInText(data) != "":
			return "?"
		case len(data) > hexBytes:
			return fmt.Sprintf("%q…", data[:hexBytes])
		}
		return fmt.Sprintf("%q", data)
	})
	g := group{title: say.Word("as raft logs it")}
	for line := range strings.SplitSeq(text, "\n") {
		g.notes = append(g.notes, readycause.Note{Heading: say.New("%s", line)})
	}
	return g
}

// delivery has the facts about one message that deliveryOf found in the steps.
type delivery struct {
	// message is nil until a step with the message is found.
	message *view.Message
	// flight is the message while it was in flight, nil if no such step was found.
	flight *view.InFlight
	// sent is the step in which the message was sent, and end the step in which it was
	// delivered or lost. They are -1 if they are unknown. how is the text of the event at the end.
	sent, end int
	how       say.Sayer
}

// searchedSteps is the number of steps that deliveryOf reads in each direction.
const searchedSteps = frame.LookBack / 2

// deliveryOf searches for the message with an ID. It begins at a step in which the message existed,
// and reads back to the step in which it was sent, and forward to its end.
func deliveryOf(f *frame.Frame, id, step int) delivery {
	d := delivery{sent: -1, end: -1}
	step = min(max(step, f.Oldest), f.Newest)
	for i := step; i >= f.Oldest && i > step-searchedSteps && d.sent < 0; i-- {
		d.read(f.Step(i), id)
	}
	for i := step + 1; i <= f.Newest && i < step+searchedSteps && d.end < 0 && d.message != nil; i++ {
		d.read(f.Step(i), id)
	}
	return d
}

// read adds what one step says about the message.
func (d *delivery) read(s *view.Step, id int) {
	if i := slices.IndexFunc(s.Messages, func(m view.InFlight) bool { return m.ID == id }); i >= 0 && d.flight == nil {
		d.flight, d.message = &s.Messages[i], s.Messages[i].Message
	}
	for _, e := range s.Events {
		if m := e.Message(); m != nil {
			if m.ID == id && e.Kind == view.SentByHand {
				d.message, d.sent = m, s.View.Step
			}
			if m.ID == id && (e.Kind == view.Delivered || e.Kind == view.Dropped || e.Kind == view.Lost) {
				d.message, d.end, d.how = m, s.View.Step, e
			}
		}
		if rd := e.Ready(); rd != nil {
			k := slices.IndexFunc(rd.Messages, func(m *view.Message) bool { return m.ID == id })
			if k >= 0 {
				d.message = rd.Messages[k]
			}
			if k >= 0 && e.Kind == view.Sent {
				d.sent = s.View.Step
			}
		}
	}
}

// MessageOf returns the message of an item, nil if no kept step has it.
func MessageOf(f *frame.Frame, item frame.Item) *view.Message {
	return deliveryOf(f, int(item.Number), item.Step).message
}
