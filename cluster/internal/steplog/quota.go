package steplog

import (
	"raftviz/cluster/internal/calls"
	"raftviz/cluster/view"
)

// entryBytes is twice the size of a raftpb.Entry, because raft and the views each have a copy. They share the data, which the
// limits of commands and files count.
const entryBytes = 96

// bytesOf estimates the memory that a step has taken for entries and snapshots. Steps, messages and raft's queues can all
// keep it. made has the step's calls into raft, and queued is the number of entries in their messages.
func bytesOf(s *view.Step, made []calls.Call, queued int) int {
	bytes := queued * entryBytes
	for _, c := range made {
		bytes += int(c.Entries.Count) * entryBytes
		if n := s.View.Node(c.Node); c.Method == calls.NewRawNode && n != nil {
			bytes += loadedBytes(n)
		}
	}
	for _, e := range s.Events {
		m, ok := e.Subject.(*view.Message)
		if ok && m.Snapshot != nil {
			bytes += len(m.Snapshot.Data)
		}
		if ok && e.Kind == view.Duplicated { // the copies share their entries, but a checksum or JSON reads each copy
			for i := range m.Entries {
				bytes += entryBytes + len(m.Entries[i].Data)
			}
		}
	}
	return bytes
}

// loadedBytes returns the size of the log and the store that a node has read from its files.
func loadedBytes(n *view.Node) (bytes int) {
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		bytes += entryBytes + len(n.Log.Entry(i).Data)
	}
	for key, value := range n.KV.All {
		bytes += entryBytes + len(key) + len(value)
	}
	return bytes
}
