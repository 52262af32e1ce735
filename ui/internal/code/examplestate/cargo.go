package examplestate

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file names the data that calls move. The names are short, because they travel through the picture.

// maxText is the number of columns for a key or a value. A client can write megabytes.
const maxText = 24

// Closing is the cargo of a channel that is closed.
const Closing = "close"

var closing = fixed(Closing)

func fixed(text string) func(*frame.Frame, occasion) string {
	return func(*frame.Frame, occasion) string { return text }
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }

// span returns "5–7" for the indexes from 5 to 7, and "" if there are none.
func span(first, last uint64) string {
	if last < first {
		return ""
	}
	return number(first) + "–" + number(last)
}

func pair(key, value string) string { return grid.Clip(key, maxText) + "=" + grid.Clip(value, maxText) }

// entryText returns "x=1" for a put, and the usual text for other entries.
func entryText(f *frame.Frame, e *raftpb.Entry) string {
	return grid.Clip(strings.TrimPrefix(f.EntryText(e), "put "), 2*maxText)
}

// several adds a cut sign to the name of the first of several things: "x=1 …".
func several(first string, count int) string {
	if count > 1 {
		return first + " …"
	}
	return first
}

// entriesText names some entries, "" for none.
func entriesText(f *frame.Frame, es []raftpb.Entry) string {
	switch {
	case len(es) == 0:
		return ""
	case len(es[0].Data) == 0: // the entry of a new leader
		return several(notation.Writer{}.Position(es[0].Term, es[0].Index), len(es))
	}
	return several(entryText(f, &es[0]), len(es))
}

func messagesText(ms []*view.Message) string {
	if len(ms) == 0 {
		return ""
	}
	if len(ms) > 1 && !slices.ContainsFunc(ms, func(m *view.Message) bool { return m.Type != ms[0].Type }) {
		return ms[0].Type.String() + " ×" + strconv.Itoa(len(ms))
	}
	return several(ms[0].Type.String(), len(ms))
}

func snapshotText(f *frame.Frame, index uint64) string {
	if index == 0 {
		return ""
	}
	return f.F("snapshot %d", index)
}

func requestCargo(f *frame.Frame, o occasion) string {
	if r := o.event.Request(); r.Kind == view.GetRequest {
		return "GET " + grid.Clip(r.Key, maxText)
	}
	return "PUT " + putCargo(f, o)
}

func putCargo(_ *frame.Frame, o occasion) string {
	r := o.event.Request()
	return pair(r.Key, r.Value)
}

func foundCargo(_ *frame.Frame, o occasion) string {
	if r := o.event.Request(); r.Found {
		return strconv.Quote(grid.Clip(r.Value, maxText))
	}
	return "404"
}

func methodCargo(f *frame.Frame, o occasion) string {
	change := changeCargo(f, o)
	return method(o.event) + " /" + strings.TrimPrefix(change[strings.LastIndexByte(change, ' ')+1:], "n")
}

func changeCargo(f *frame.Frame, o occasion) string   { return f.Say(o.event.Reason) }
func entryCargo(f *frame.Frame, o occasion) string    { return entryText(f, o.event.Entry()) }
func snapshotCargo(f *frame.Frame, o occasion) string { return snapshotText(f, o.event.Index) }
func fileCargo(f *frame.Frame, o occasion) string     { return snapshotText(f, o.node.Disk.Snapshot) }
func sentCargo(_ *frame.Frame, o occasion) string {
	return messagesText(o.event.Ready().Messages)
}
func messageCargo(_ *frame.Frame, o occasion) string   { return o.event.Message().Type.String() }
func peerCargo(f *frame.Frame, o occasion) string      { return f.Node(o.event.Peer) }
func compactedCargo(_ *frame.Frame, o occasion) string { return "≤ " + number(o.event.Index) }

func snapshotIndexCargo(_ *frame.Frame, o occasion) string { return number(o.node.Disk.Snapshot) }

func recoveredCargo(_ *frame.Frame, o occasion) string {
	return span(o.node.Log.First(), o.node.Disk.Last)
}

func readyCargo(f *frame.Frame, o occasion) string { return readyText(f, o.event.Ready()) }

// readyText names the most important content of a Ready.
func readyText(f *frame.Frame, rd *view.Ready) string {
	switch {
	case rd.Snapshot != nil:
		return snapshotText(f, rd.Snapshot.Index)
	case len(rd.Entries) > 0:
		return entriesText(f, rd.Entries)
	case len(rd.CommittedEntries) > 0:
		return entriesText(f, rd.CommittedEntries)
	}
	return messagesText(rd.Messages)
}

func savedCargo(f *frame.Frame, o occasion) string {
	if rd := o.event.Ready(); len(rd.Entries) > 0 {
		return entriesText(f, rd.Entries)
	}
	if o.event.SavedHardState() {
		return "HardState"
	}
	return ""
}

func appendedCargo(f *frame.Frame, o occasion) string {
	if rd := o.node.Ready; rd != nil && len(rd.Entries) == o.event.EntryCount() {
		return entriesText(f, rd.Entries)
	}
	return ""
}

// appliedCargo names the puts that the store has applied together in the step.
func appliedCargo(f *frame.Frame, o occasion) string {
	first, count := "", 0
	for _, e := range o.group() {
		if put := e.Entry(); put != nil && e.Kind == view.Applied {
			if count++; count == 1 {
				first = entryText(f, put)
			}
		}
	}
	return several(first, count)
}
