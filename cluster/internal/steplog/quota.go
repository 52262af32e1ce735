package steplog

import "raftviz/cluster/view"

// entryBytes is about the size of an entry in JSON, without its data.
const entryBytes = 96

// duplicatedBytes returns the size of the entries and snapshots in the messages that a step has duplicated. The copies
// share their memory, so no measurement of the heap notices them. But a checksum or JSON reads each copy.
func duplicatedBytes(s *view.Step) (bytes int) {
	for _, e := range s.Events {
		m := e.Message()
		if m == nil || e.Kind != view.Duplicated {
			continue
		}
		if m.Snapshot != nil {
			bytes += len(m.Snapshot.Data)
		}
		for i := range m.Entries {
			bytes += entryBytes + len(m.Entries[i].Data)
		}
	}
	return bytes
}
