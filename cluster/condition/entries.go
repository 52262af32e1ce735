package condition

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/record"
	"raftviz/cluster/view"
)

// decodedEntries has the entries of messages and Readies at one step. Messages share their data with the logs and with their duplicates,
// so each entry is decoded once, and the memory does not grow with the number of copies. The zero value is ready to use.
type decodedEntries struct {
	lists map[entrySpan][]record.Entry
	texts map[*byte]string
	// bytes estimates the memory of both.
	bytes int
}

type entrySpan struct {
	first *raftpb.Entry
	count int
}

// of returns the entries of a message, as record.MessageOf does.
func (d *decodedEntries) of(m *view.Message) []record.Entry {
	if m.ReadContext() != "" {
		return record.MessageOf(m).Entries
	}
	return d.list(m.Entries)
}

// list decodes entries of a log.
func (d *decodedEntries) list(entries []raftpb.Entry) []record.Entry {
	if len(entries) == 0 {
		return []record.Entry{}
	}
	if d.lists == nil {
		d.lists, d.texts = map[entrySpan][]record.Entry{}, map[*byte]string{}
	}
	span := entrySpan{&entries[0], len(entries)}
	if d.lists[span] == nil {
		list := make([]record.Entry, span.count)
		for i := range list {
			list[i] = d.entry(entries[i])
		}
		d.lists[span] = list
	}
	return d.lists[span]
}

func (d *decodedEntries) entry(e raftpb.Entry) record.Entry {
	const entryBytes = 64
	d.bytes += entryBytes
	if e.Type != raftpb.EntryNormal || len(e.Data) == 0 {
		return record.EntryOf(&e)
	}
	data := &e.Data[0]
	if _, known := d.texts[data]; !known {
		d.texts[data] = record.EntryOf(&e).Data
		d.bytes += len(d.texts[data])
	}
	e.Data = nil
	decoded := record.EntryOf(&e)
	decoded.Data = d.texts[data]
	return decoded
}
