package inspect

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// maxDetailed is the number of entries, and of messages, that the description of a Ready has with all their fields. The
// others have one row each.
const maxDetailed = 16

// describeRow describes the whole Ready of a row in the table of Readies.
func describeRow(f *frame.Frame, item frame.Item, rd *view.Ready) *Description {
	d := &Description{Title: say.New("Ready #%d of %v", rd.Number, item.Node), Term: "Ready", see: []string{fmt.Sprintf("goto %d", item.Step)}}
	if i, ok := f.Summary.Readies.Find(item.Step, int(item.Number)); ok {
		if row := f.Summary.Readies.Rows()[i]; row.CutAt > 0 && row.CutAt <= max(f.At, f.SeenUpTo) {
			d.sentences = []any{say.New("%s.", row.SayCut(f.Step))}
		}
	}
	for _, part := range readyParts {
		d.add(partGroup(rd, part, f.View().HasFill()))
	}
	d.addEntries(view.PartEntries, rd.Entries)
	d.addEntries(view.PartCommittedEntries, rd.CommittedEntries)
	messages := append(rd.PeerResponses(), rd.Messages...)
	for _, m := range messages[:min(len(messages), maxDetailed)] {
		about := aboutMessage(f.View(), m)
		about.groups[0].title = about.Title
		d.add(about.groups...)
	}
	return d
}

func (d *Description) addEntries(part view.ReadyPart, entries []raftpb.Entry) {
	for i := range min(len(entries), maxDetailed) {
		g := entryFields(&entries[i])
		g.title = fmt.Sprintf("%s[%d]", part, i)
		d.add(g)
	}
}

// readyOfRow returns the Ready of a row in the table of Readies, nil for any other event.
func readyOfRow(f *frame.Frame, item frame.Item) *view.Ready {
	if e := &f.Step(item.Step).Events[item.Number]; item.Node != 0 && e.Kind == view.Took {
		return e.Subject.(*view.Ready)
	}
	return nil
}
