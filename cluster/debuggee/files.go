package debuggee

import (
	"hash/crc32"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// FilesOf returns the files of a node. They outlast its processes.
func (c *Cluster) FilesOf(id view.NodeID) *disk.Watched {
	if c.files[id] == nil {
		c.files[id] = &disk.Watched{Label: c.labelSaved}
	}
	return c.files[id]
}

// labelSaved gives an entry from a file the label that it has in the steps. It is safe to call at any time.
func (c *Cluster) labelSaved(e *raftpb.Entry) {
	c.labels.entriesMu.Lock()
	defer c.labels.entriesMu.Unlock()
	label, isKnown := c.labels.entries[entryKey{e.Term, e.Index, crc32.ChecksumIEEE(e.Data)}]
	if !isKnown {
		label = plainLabel(e)
	}
	e.Data = label
}

// readFileNotes returns the notes without those that only concern the files. A load after the start follows a received
// snapshot, and does not count.
func (p *Process) readFileNotes(notes []*wire.Note, isInStart bool) []*wire.Note {
	files := p.FilesOf(p.id)
	return slices.DeleteFunc(notes, func(n *wire.Note) bool {
		switch {
		case n.Kind == wire.Save:
			files.Saved(n.Hard)
		case n.Kind == wire.WALFolder:
			files.OpenedWAL(string(n.Data))
		case n.Kind == wire.SnapshotFolder:
			files.OpenedSnapshots(string(n.Data))
		case n.Kind == wire.LoadSnapshot && isInStart:
			p.LoadAt, p.Loaded = filepath.Base(p.placeOf(n.Callers).String()), raftlog.Position{Term: n.Term, Index: n.Index}
			files.Loaded(p.LoadAt)
		}
		return n.Kind == wire.WALFolder || n.Kind == wire.SnapshotFolder || n.Kind == wire.LoadSnapshot
	})
}
