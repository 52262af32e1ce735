package datadir

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/snap/snappb"

	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// readSnapshot reads the snapshot that a restart would use. It is the newest one that has a valid record in the WAL and
// an intact file.
func (r *reader) readSnapshot() {
	files := r.snapshotFiles()
	r.snapshots = slices.DeleteFunc(r.snapshots, func(s snapshotRecord) bool { return s.index > r.Data.Hard.Commit })
	valid := slices.Clone(r.snapshots)
	if r.firstSegment.path == "" {
		valid = files
	}
	slices.SortStableFunc(valid, func(a, b snapshotRecord) int { return cmp.Compare(b.index, a.index) })
	if r.etcd.Minor >= 7 && len(valid) > 0 && valid[0].config != nil { // etcd 3.7 reads no snapshot file
		r.Data.Snapshot = &view.Snapshot{Index: valid[0].index, Term: valid[0].term, Config: nodefacts.FromConfState(valid[0].config)}
		return
	}
	for _, f := range files {
		recorded := func(s snapshotRecord) bool { return s.term == f.term && s.index == f.index }
		// Snapshots that are older than the WAL are normal. Their records were in WAL files that etcd has deleted.
		if len(valid) > 0 && f.index < valid[len(valid)-1].index || slices.ContainsFunc(valid, recorded) {
			continue
		}
		r.problem(r.snapshotPath(f), 0, say.New("The WAL has no valid record of this snapshot, so a restart does not use it."))
	}
	for _, record := range valid {
		path := r.snapshotPath(record)
		s, size, err := readSnapshotFile(path)
		if errors.Is(err, fs.ErrNotExist) {
			r.problem(path, 0, say.New("The WAL has a record of this snapshot, but the file is missing."))
			continue
		}
		if err != nil {
			r.problem(path, 0, say.New("The snapshot cannot be used: %v.", userfile.Cause(err)))
			continue
		}
		r.file(path, size)
		m := &s.Metadata
		r.Data.Snapshot = &view.Snapshot{Index: m.Index, Term: m.Term, Config: nodefacts.FromConfState(&m.ConfState)}
		r.readStore(s)
		return
	}
}

// oldestStart returns repair.Files.OldestStart. If the WAL continues no snapshot file, no index is that high.
func (r *reader) oldestStart() uint64 {
	log := r.Data.Log
	from := max(log.Compacted, r.firstSegment.index) // etcd finds the file of a snapshot by the index in its name
	for _, s := range r.snapshots {
		if log.Term(s.index) != s.term { // it came from a leader, and the entries before it were not all committed
			from = max(from, s.index)
		}
	}
	if from == 0 {
		return 0
	}
	oldest := uint64(math.MaxUint64)
	for _, s := range r.snapshots {
		if s.index < from || s.index >= oldest {
			continue
		}
		if _, _, err := readSnapshotFile(r.snapshotPath(s)); err == nil {
			oldest = s.index
		}
	}
	return oldest
}

func (r *reader) snapshotPath(s snapshotRecord) string {
	return filepath.Join(r.place.Snap, fmt.Sprintf("%016x-%016x.snap", s.term, s.index))
}

// snapshotFiles returns the positions of the snapshots that have a file.
func (r *reader) snapshotFiles() (all []snapshotRecord) {
	files, _ := os.ReadDir(r.place.Snap) // if the folder is missing, there are no snapshots
	for _, f := range files {
		var s snapshotRecord
		if !strings.HasSuffix(f.Name(), ".snap") {
			continue
		}
		if _, err := fmt.Sscanf(f.Name(), "%016x-%016x.snap", &s.term, &s.index); err == nil {
			all = append(all, s)
		}
	}
	return all
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// readSnapshotFile reads and checks a snapshot file (etcd's api/snap).
func readSnapshotFile(path string) (s raftpb.Snapshot, size int64, err error) {
	data, err := disk.ReadFile(path, nil)
	if err != nil {
		return s, 0, err
	}
	var file snappb.Snapshot
	if err := file.Unmarshal(data); err != nil {
		return s, 0, say.Errorf("it is damaged")
	}
	if len(file.Data) == 0 {
		return s, 0, say.Errorf("it is empty")
	}
	if crc32.Checksum(file.Data, castagnoli) != file.Crc {
		return s, 0, say.Errorf("its checksum is wrong")
	}
	if err := s.Unmarshal(file.Data); err != nil {
		return s, 0, say.Errorf("it is damaged")
	}
	return s, int64(len(data)), nil
}

// readStore reads the data of a snapshot. Snapshots of raftexample and raftviz have the keys. Snapshots of etcd have
// the store of the old API, in which only the names of the members matter.
func (r *reader) readStore(s raftpb.Snapshot) {
	if r.Data.Program == etcd {
		for id, m := range oldMembers(s.Data) {
			r.Data.Names[id] = m.Name
		}
		return
	}
	var store kv.Store
	if store.Recover(s.Data) != nil {
		return // another program wrote it
	}
	content := store.State().Map()
	if !r.options.Values {
		for key, value := range content {
			content[key] = kv.HideValue([]byte(value))
		}
	}
	r.Data.Keys, r.Data.Applied = kv.NewState(content), s.Metadata.Index
}

// oldNode is a node in the JSON of the store of etcd's old API.
type oldNode struct {
	Value    string
	Children map[string]oldNode
}

// oldMembers returns the names and client URLs of the members in the store of etcd's old API.
func oldMembers(data []byte) map[view.NodeID]repair.Member {
	members := map[view.NodeID]repair.Member{}
	var store struct{ Root oldNode }
	if json.Unmarshal(data, &store) != nil {
		return members
	}
	for hex, m := range store.Root.Children["0"].Children["members"].Children {
		var attributes repair.Member
		id, err := strconv.ParseUint(hex, 16, 64)
		about := m.Children["attributes"]
		if err == nil && json.Unmarshal([]byte(about.Value), &attributes) == nil && attributes.Name != "" {
			members[view.NodeID(id)] = attributes
		}
	}
	return members
}

// newestOldMembers returns the members in the newest intact snapshot file, and its index.
func (r *reader) newestOldMembers() (members map[view.NodeID]repair.Member, index uint64) {
	for _, f := range slices.Backward(r.snapshotFiles()) {
		if s, _, err := readSnapshotFile(r.snapshotPath(f)); err == nil {
			return oldMembers(s.Data), f.index
		}
	}
	return map[view.NodeID]repair.Member{}, 0
}

// firstConfiguration returns evidence.Data.First. Logs from raftviz's command "given" do not list the first members. Only
// the data directory around the member's folder has them.
func (r *reader) firstConfiguration() *view.Config {
	d := r.Data
	if d.Program != raftviz {
		return &view.Config{}
	}
	voters, draft := disk.FirstVoters(filepath.Join(r.place.WAL, "..", ".."))
	if draft {
		r.unusable(r.place.WAL, 0, say.New("The given logs were not accepted. The next run in this directory removes them."))
	}
	if first := d.Log.Entry(1); voters != nil || first == nil || first.Type != raftpb.EntryNormal {
		return &view.Config{Voters: voters}
	}
	if d.Snapshot == nil {
		r.problem(r.place.WAL, 0, say.New("The log does not list the first members. Open the whole data directory, with its raftviz.json."))
	}
	return nil
}

// configuration returns the configuration after the entry at an index, nil if it is unknown.
func (r *reader) configuration(index uint64) *view.Config {
	d := r.Data
	now, from := d.First, uint64(0)
	if d.Snapshot != nil {
		now, from = &d.Snapshot.Config, d.Snapshot.Index
	} else if d.Log.Compacted > 0 || now == nil {
		return nil
	}
	last := min(index, d.Log.Last())
	for i := d.Log.NextConfChange(from + 1); i > 0 && i <= last; i = d.Log.NextConfChange(i + 1) {
		change, err := view.DecodeConfChange(d.Log.Entry(i))
		if err != nil {
			continue
		}
		if next, err := node.Reconfigure(now, change); err == nil { // etcd ignores impossible changes
			now = next
		}
	}
	if len(now.Voters) == 0 {
		return nil
	}
	return now
}
