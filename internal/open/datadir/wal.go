package datadir

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal/walpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// segment is one file of the WAL.
type segment struct {
	path string
	// sequence is the number of the file, and index the lowest index of its entries. Both are in the file's name.
	sequence, index uint64
	bytes           int64
}

// snapshotRecord is the position of a snapshot. It comes from a record in the WAL, or from a file name.
type snapshotRecord struct {
	term, index uint64
	// config is nil for a file, and before etcd 3.5.
	config *raftpb.ConfState
}

// segments returns the files of the WAL, oldest first.
func (r *reader) segments() (all []segment) {
	files, err := os.ReadDir(r.place.WAL)
	if err != nil {
		r.problem(r.place.WAL, 0, say.New("The directory cannot be read: %v.", userfile.Cause(err)))
	}
	for _, f := range files {
		s := segment{path: filepath.Join(r.place.WAL, f.Name())}
		if !strings.HasSuffix(f.Name(), ".wal") {
			continue // such as 0.tmp, which etcd prepares as the next file
		}
		if _, err := fmt.Sscanf(f.Name(), "%016x-%016x.wal", &s.sequence, &s.index); err != nil {
			r.problem(s.path, 0, say.New("The file is ignored, because its name is not that of a WAL file."))
			continue
		}
		if info, err := f.Info(); err == nil {
			s.bytes = info.Size()
		}
		all = append(all, s)
	}
	return all
}

// readWAL reads the WAL up to the first damage. It returns an error only if the context ends.
func (r *reader) readWAL() error {
	segments := r.segments()
	if len(segments) > 0 {
		r.firstSegment = segments[0]
	}
	w := walReader{reader: r}
	for range runtime.GOMAXPROCS(0) {
		w.parts = append(w.parts, &part{options: r.options})
	}
	for _, s := range segments {
		w.total += s.bytes
	}
	for i, s := range segments {
		if i > 0 && s.sequence != segments[i-1].sequence+1 {
			r.unusable(s.path, 0, say.New("The WAL file before this one is missing. The member cannot start from these files. The entries from here on are not shown."))
			r.unreadWAL = true
			break
		}
		if err := r.ctx.Err(); err != nil {
			return err
		}
		if !w.segment(s, i == len(segments)-1) {
			r.unreadWAL = true
			break
		}
		r.advance(s.bytes)
	}
	if r.metadata == nil && len(r.Problems) == 0 {
		r.problem(r.place.WAL, 0, say.New("The WAL has no records."))
	}
	return nil
}

// walReader reads the segments of a WAL in order.
type walReader struct {
	*reader
	// buffer has the content of the current file. Nothing else uses its memory.
	buffer []byte
	// sum is the checksum of all records so far.
	sum uint32
	// parts read the parts of a file at the same time.
	parts []*part
}

// maxSegmentBytes is far more than the size of a WAL file. etcd begins a new one after 64 MiB.
const maxSegmentBytes = 1 << 30

// maxExpected limits the memory that is allocated for records before they are read.
const maxExpected = 2_000_000

// segment reads one file. last says whether it is the last one. The result is false if the files after it cannot be
// used.
func (w *walReader) segment(s segment, last bool) bool {
	if s.bytes > maxSegmentBytes {
		w.uncertain(s.path, say.New("The file is too large for a WAL file. The entries from here on are not shown."))
		return false
	}
	data, err := disk.ReadFile(s.path, w.buffer)
	if errors.Is(err, fs.ErrNotExist) && len(w.Data.Records) == 0 {
		return true // the running member has removed its oldest file
	}
	if err != nil {
		w.uncertain(s.path, say.New("The file cannot be read: %v.", userfile.Cause(err)))
		return false
	}
	w.buffer = data
	return w.content(s, data, last)
}

// content is like segment, for the bytes that were read from the file.
func (w *walReader) content(s segment, data []byte, last bool) bool {
	used, decoded := w.read(data, w.file(s.path, int64(len(data))))
	if !decoded {
		w.unusable(s.path, int64(used), say.New("A record cannot be decoded. The records from here on are not shown."))
		return false
	}
	rest := len(bytes.TrimRight(data[used:], "\x00"))
	switch {
	case rest == 0 && used == 0:
		w.uncertain(s.path, say.New("The file has no records."))
		return last
	case rest == 0:
		return true
	case last && (disk.Torn(data, used, w.sum) || w.isWholeNow(s, used)):
		w.problem(s.path, int64(used), say.New("The last record is incomplete (%d bytes). This is normal if the member was running or was killed. A restart removes the record.", rest))
		return true
	case used == 0:
		w.unusable(s.path, 0, say.New("The file does not begin with a valid record, or does not continue the file before it. The member cannot start from these files. The entries from here on are not shown."))
	case last && exceedsFile(data[used:]):
		w.etcd.Doubt = say.New("The length of a record is damaged. Newer releases of etcd cut the WAL here, start, and vote without the later entries.")
		w.unusable(s.path, int64(used), w.etcd.Doubt)
	default:
		w.unusable(s.path, int64(used), say.New("A record is damaged. The member cannot start from these files. The entries from here on are not shown."))
	}
	return false
}

// isWholeNow reads a file again, and reports whether it now has a valid record at an offset. Reading a file is not
// atomic: it can miss a record that a running member is writing, and still see later ones.
func (w *walReader) isWholeNow(s segment, offset int) bool {
	data, err := disk.ReadFile(s.path, nil)
	if err != nil || len(data) < offset {
		return false
	}
	used, _ := disk.EachRecord(data[offset:], w.sum, func(*walpb.Record, int) {})
	return used > 0
}

// read reads the records of a file. It reads several parts at the same time. used is the offset of the first record
// that cannot be read. decoded is false if the checksum of this record is correct.
func (w *walReader) read(data []byte, file int32) (used int, decoded bool) {
	cuts := split(data, w.sum, len(w.parts))
	if saves := cuts[len(cuts)-1].saves; cap(w.Data.Records)-len(w.Data.Records) < saves {
		// The other files have about as many records.
		expected := saves * int(1+(w.total-w.done)/int64(len(data)))
		w.Data.Records = slices.Grow(w.Data.Records, min(expected, max(saves, maxExpected)))
	}
	var running sync.WaitGroup
	for i, c := range cuts[:len(cuts)-1] {
		p, next := w.parts[i], cuts[i+1]
		p.records = slices.Grow(p.records[:0], next.saves-c.saves)
		p.file, p.begin, p.sum, p.head, p.hard = file, c.at, c.sum, i == 0, raftpb.HardState{}
		if p.head {
			p.hard = w.Data.Hard
		}
		running.Go(func() { p.read(data[c.at:next.at]) })
	}
	running.Wait()
	for i, next := range cuts[1:] {
		p := w.parts[i]
		w.join(p)
		if p.undecoded || p.end < next.at {
			return p.end, !p.undecoded
		}
	}
	return len(data), true
}

// join adds the results of a part.
func (w *walReader) join(p *part) {
	w.sum = p.sum
	if !raft.IsEmptyHardState(p.hard) {
		w.Data.Hard = p.hard
	}
	w.Data.Records = append(w.Data.Records, p.records...)
	w.snapshots = append(w.snapshots, p.snapshots...)
	maps.Copy(w.Data.Names, p.names)
	if w.metadata == nil {
		w.metadata = p.metadata
	}
}

// buildLog returns the log that a restart would read.
func (r *reader) buildLog() *view.Log {
	log, began := view.NewLog(0, 0), false
	var snapshot evidence.Record
	// next has entries that are not appended to log yet. It is faster to append many at once.
	next := make([]raftpb.Entry, 0, arrayEntries)
	flush := func() {
		log = log.AppendAll(next)
		next = next[:0]
	}
	for i := range r.Data.Records {
		record := &r.Data.Records[i]
		if record.SnapshotIndex > 0 {
			snapshot = *record
		}
		for _, e := range record.Entries {
			if len(next) == cap(next) || len(next) > 0 && e.Index != next[len(next)-1].Index+1 {
				flush()
			}
			if len(next) == 0 && (!began || e.Index < log.First() || e.Index > log.Last()+1) {
				// This is the first entry, or a snapshot of the leader has replaced the log.
				before, term := e.Index-1, uint64(0)
				if snapshot.SnapshotIndex == before {
					term = snapshot.SnapshotTerm
				}
				if began && e.Index > log.Last()+1 && snapshot.SnapshotIndex < before {
					r.problem(r.Files[record.File].Path, record.Offset, say.New("The entries %d to %d are missing before this record.", log.Last()+1, before))
				}
				log, began = view.NewLog(before, term), true
			}
			next = append(next, e)
		}
	}
	flush()
	s := r.Data.Snapshot
	switch {
	case s == nil:
		if began && log.Compacted > 0 {
			r.unusable(r.place.WAL, 0, say.New("The log begins at index %d, and there is no snapshot of the entries before it. The member cannot start from these files.", log.First()))
		}
	case r.snapshotReplaces(log):
		return view.NewLog(s.Index, s.Term)
	case s.Index < log.Compacted:
		r.unusable(r.place.WAL, 0, say.New("The entries %d to %d are missing between the snapshot and the log. The member cannot start from these files.", s.Index+1, log.Compacted))
	case log.Term(s.Index) != s.Term:
		return log.Compact(s.Index, s.Term) // the snapshot came from a leader whose log was different
	}
	if committed := r.Data.Hard.Commit; committed > log.Last() && !raft.IsEmptyHardState(r.Data.Hard) && len(r.Problems) == 0 {
		r.problem(r.place.WAL, 0, say.New("The log ends at index %d, but the member knew that %d is committed. Entries are lost.", log.Last(), committed))
	}
	return log
}

// snapshotReplaces reports whether a restart reads no entry of the log. raftviz drops the entries after a snapshot if they
// have a lower term. etcd keeps them (etcd issue 22442).
func (r *reader) snapshotReplaces(log *view.Log) bool {
	s := r.Data.Snapshot
	next := log.Entry(s.Index + 1)
	stale := r.Data.Program == raftviz && next != nil && 0 < next.Term && next.Term < s.Term
	return stale || s.Index > log.Last()
}

// exceedsFile reports whether the rest of a segment begins with the length of a longer record. Its top byte is the padding.
func exceedsFile(rest []byte) bool {
	return len(rest) >= 8 && binary.LittleEndian.Uint64(rest)<<8>>8 > uint64(len(rest))
}
