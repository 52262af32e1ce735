package loopcheck

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

const (
	// smallPuts exceeds the usual sizes of a batch, up to 1,024.
	smallPuts = 1030
	// longPuts have more than 1 MiB together.
	longPuts = 17
	// longBytes fits into a line of a script, but makes an entry of more than 64 KiB.
	longBytes = 64<<10 - 16
	// unlimited lets raft put all these entries into one message, and into one Ready.
	unlimited = " msgsize=4000000"
)

func longValue() string { return strings.Repeat("z", longBytes) }

// largeTasks come after the random faults, which give a shorter script for a mistake that needs no large Ready.
func largeTasks() []task {
	half := strings.Repeat("put y 1; ", smallPuts/2)
	long := strings.Repeat("put z "+longValue()+"; ", longPuts)
	return []task{
		// n1 and n2 get the entries before they are committed. n3 gets them with their commit, and again from its WAL.
		{what: "a node catches up and restarts with over a thousand entries, some large",
			late:     []view.Stage{view.SaveWAL, view.AppendStorage, view.Publish},
			settings: " snapshot=9999 inflight=1" + unlimited,
			commands: elect + "isolate 3; " + half + long + half + "put x 1; settle; heal; " + applied + "; settle; put x 2; settle; " +
				`crash 3 power; restart 3; until node(3).kv["x"] == "2" within 100; settle`},
		// n1 sends each entry by itself, and n2 answers all at once. The answers are lost, because each would cause more messages.
		{what: "a leader and a follower send over a thousand messages at once",
			late:     []view.Stage{view.SaveWAL},
			settings: " nodes=2 inflight=9999",
			commands: elect + half + half + "put x 1; settle 1; deliver 1->2; cut 2->1; settle; heal; " +
				`until all(1..2, node(#).kv["x"] == "1") within 100; settle`},
	}
}

// Extent is the size of a list in a Ready. Bytes counts the data of entries.
type Extent struct{ Count, Bytes int }

func (e Extent) String() string { return fmt.Sprintf("%d (%d KiB)", e.Count, e.Bytes>>10) }

func (e *Extent) raise(count, bytes int) { *e = Extent{max(e.Count, count), max(e.Bytes, bytes)} }

// Largest has the highest numbers in any Ready. They can be from different Readies.
type Largest struct{ Entries, CommittedEntries, Messages Extent }

func (l *Largest) add(rd *view.Ready) {
	l.Entries.raise(len(rd.Entries), dataBytes(rd.Entries))
	l.CommittedEntries.raise(len(rd.CommittedEntries), dataBytes(rd.CommittedEntries))
	sent := 0
	for _, m := range rd.Messages {
		sent += dataBytes(m.Entries)
	}
	l.Messages.raise(len(rd.Messages), sent)
}

func dataBytes(entries []raftpb.Entry) (bytes int) {
	for _, e := range entries {
		bytes += len(e.Data)
	}
	return bytes
}
