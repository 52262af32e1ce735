package datadir

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"hash/maphash"
	"io"
	"io/fs"
	"maps"

	"google.golang.org/protobuf/encoding/protowire"

	"raftviz/cluster/disk"
	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// databaseName is the file name of etcd's database. It is in the folder of snapshots.
const databaseName = "db"

const (
	// maxKeys and maxKeptBytes limit the keys and values that are kept. The rest is only checked and added to the checksums.
	maxKeys      = 200_000
	maxKeptBytes = 256 << 20
	// maxSums is the number of revisions by which two databases can be apart and still be compared.
	maxSums = 200_000
	// maxReads is the maximum number of attempts to read a database while the member changes it.
	maxReads = 3
)

// readDatabase reads all pages of etcd's database, as etcd does when it starts. It does nothing if the file is missing
// or empty.
func (r *reader) readDatabase(path string) {
	var info fs.FileInfo
	file, err := disk.OpenFile(path)
	if err == nil {
		defer file.Close()
		info, err = file.Stat()
	}
	if errors.Is(err, fs.ErrNotExist) || err == nil && info.Size() == 0 {
		return
	}
	if err != nil {
		r.uncertain(path, say.New("The database cannot be read: %v.", userfile.Cause(err)))
		return
	}
	r.file(path, info.Size())
	r.total += info.Size() // for the first attempt
	r.prefetch(file, info.Size())
	var d *database
	changed := true
	for try := 0; try < maxReads && changed && r.ctx.Err() == nil; try++ {
		var b *bolt
		d = newDatabase(r.options.Values)
		if try > 0 {
			r.total += info.Size()
		}
		end := r.done + info.Size()
		if b, err = openBolt(file, info.Size()); err == nil {
			b.progress = func(bytes int64) error {
				r.advance(min(bytes, end-r.done))
				return r.ctx.Err()
			}
			err = d.read(b)
		}
		r.advance(end - r.done)
		changed = b != nil && b.overwritten()
		if now, err := file.Stat(); err == nil && now.Size() != info.Size() {
			info, changed = now, true
		}
	}
	if r.ctx.Err() != nil {
		return
	}
	r.etcd, r.database, r.stored = d.files, info, maps.Clone(d.files.Members)
	switch {
	case changed:
		r.uncertain(path, say.New("The member changed the database while it was read. Some keys can be missing or old."))
	case err != nil:
		r.unusableDatabase(path, say.New("The database cannot be read completely: %v.", err))
	case d.Partial:
		r.problem(path, 0, say.New("The database is large. Only the keys that were changed last are shown."))
	}
	if changed || err != nil {
		r.etcd.Sums, d.Partial = nil, true
	}
	r.Data.Applied = d.Applied
	if err == nil || len(d.records) > 0 {
		r.Data.Keys = d.State(d.records, d.leases)
	}
}

// prefetch reads a file in order, so that the system caches it. A disk is much slower in the order of the trees.
func (r *reader) prefetch(file io.ReaderAt, size int64) {
	const maxBytes = 8 << 30 // etcd's largest recommended quota
	size = min(size, maxBytes)
	buffer := make([]byte, min(size, 256<<10))
	r.total += size
	for at := int64(0); at < size && r.ctx.Err() == nil; at += int64(len(buffer)) {
		_, _ = file.ReadAt(buffer, at) // an error counts only if the page is used
		r.advance(min(int64(len(buffer)), size-at))
	}
}

// database collects the content of the buckets (etcd's storage/schema).
type database struct {
	kv.Database
	files   repair.Files
	records map[string]kv.Record
	deleted map[string]bool
	leases  [][]byte
	// values is Options.Values.
	values    bool
	keptBytes int
	// scheduled is the revision of the last compaction that has begun.
	scheduled int64
	// sum is the checksum of the records so far.
	sum uint64
}

func newDatabase(values bool) *database {
	return &database{
		files:   repair.Files{Members: map[view.NodeID]repair.Member{}},
		records: map[string]kv.Record{}, deleted: map[string]bool{}, values: values,
	}
}

// read reads all buckets. "meta" comes before "key", because the order is descending.
func (d *database) read(b *bolt) error {
	if err := b.each(d.add); err != nil {
		return err
	}
	d.Revision = max(d.Revision, d.scheduled, d.files.Compacted)
	if d.scheduled > d.files.Compacted {
		d.files.Compacted = -1
	}
	d.addSum(0)
	for i := range d.files.Sums {
		d.files.Sums[i].Sum = d.sum - d.files.Sums[i].Sum
	}
	return nil
}

func (d *database) add(bucket string, key, value []byte) error {
	switch bucket {
	case "key":
		return d.addRevision(key, value)
	case "members":
		return addMember(&d.files, value)
	case "lease":
		d.leases = append(d.leases, bytes.Clone(value))
		return checkMessage(value)
	case "alarm":
		d.Alarms = append(d.Alarms, kv.DecodeAlarm(key))
		return checkMessage(key)
	}
	var number [8]byte
	copy(number[:], value)
	switch n := binary.BigEndian.Uint64(number[:]); bucket + "/" + string(key) {
	case "meta/consistent_index":
		d.Applied = n
	case "meta/scheduledCompactRev":
		d.scheduled = int64(n)
	case "meta/finishedCompactRev":
		d.files.Compacted = int64(n)
	case "meta/storageVersion", "cluster/clusterVersion":
		d.files.Minor = max(d.files.Minor, minorOf(string(value)))
	case "auth/authEnabled":
		d.Auth = number[0] == 1
	}
	return nil
}

// sumSeed is random, so that a checksum says nothing about the values.
var sumSeed = maphash.MakeSeed()

// addRevision adds a record of the bucket "key". The newest one comes first. The position of a deletion has one more
// byte, "t".
func (d *database) addRevision(position, record []byte) error {
	const positionBytes = 17
	if err := checkMessage(record); err != nil || len(position) < positionBytes {
		return errBolt
	}
	revision, deletes := int64(binary.BigEndian.Uint64(position)), len(position) > positionBytes
	d.Revision = cmp.Or(d.Revision, revision)
	d.addSum(revision)
	if !deletes || revision > d.scheduled { // only some releases keep a deletion at the compacted revision
		d.sum += maphash.Bytes(sumSeed, record)
	}
	if d.Partial {
		return nil
	}
	key, _ := kv.DecodeKeyValue(record)
	switch _, newer := d.records[string(key)]; {
	case newer, d.deleted[string(key)], len(key) == 0: // etcdutl's --bump-revision writes an empty record
	case len(d.records)+len(d.deleted) >= maxKeys, d.keptBytes >= maxKeptBytes:
		d.Partial = true
	case deletes:
		d.deleted[string(key)] = true
		d.keptBytes += len(key)
	default:
		r := kv.DecodeRecord(record, d.values)
		d.records[string(key)] = r
		d.keptBytes += len(key) + len(r.Value)
	}
	return nil
}

// addSum notes the checksum of the records after a revision. read subtracts it from that of all records.
func (d *database) addSum(revision int64) {
	if n := len(d.files.Sums); n == 0 || n < maxSums && d.files.Sums[n-1].Revision != revision {
		d.files.Sums = append(d.files.Sums, repair.Sum{Revision: revision, Sum: d.sum})
	}
}

// checkMessage returns an error for malformed protobuf, on which etcd panics.
func checkMessage(m []byte) error {
	for len(m) > 0 {
		_, _, n := protowire.ConsumeField(m)
		if n < 0 {
			return errBolt
		}
		m = m[n:]
	}
	return nil
}
