package disk

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"go.etcd.io/etcd/server/v3/wal"
)

// blockBytes is the space that a small file needs on usual file systems.
const blockBytes = 4096

// Quota limits the size of the files in several data directories together. No write fails because of it: the caller
// asks Exceeded, and stops. A Quota is safe for concurrent use. A nil Quota has no limit.
type Quota struct {
	limit int64

	mu    sync.Mutex
	paths []string
	// atMost is an upper bound for the size of the files. Writes add to it, and only a measurement lowers it.
	atMost int64
	// inMemory is the size of the files in memory and the sum of ChargeMemory, which atMost does not include.
	inMemory int64
}

// NewQuota returns a quota of so many bytes.
func NewQuota(bytes int64) *Quota { return &Quota{limit: bytes} }

// Bytes returns the limit.
func (q *Quota) Bytes() int64 { return q.limit }

// Exceeded reports whether the files are larger than the limit. It reads the directories only if they can be.
func (q *Quota) Exceeded() bool {
	if q == nil {
		return false
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.atMost+q.inMemory > q.limit {
		q.measure()
	}
	return q.atMost+q.inMemory > q.limit
}

// Charge makes the files of the directory count towards a quota, which can be nil.
func (d *Directory) Charge(q *Quota) {
	d.memoryQuota = q
	if m, ok := d.medium.(*memory); ok {
		m.charge(q)
		return
	}
	if d.quota = q; q == nil {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.paths = append(q.paths, d.path)
	q.measure()
}

// ChargeMemory makes memory of the directory's nodes count towards its quota, until Close.
func (d *Directory) ChargeMemory(bytes int) {
	d.chargedBytes += bytes
	d.memoryQuota.addInMemory(bytes)
}

// measure sets atMost to the size of the files, and forgets the directories that were removed. The caller holds q.mu.
func (q *Quota) measure() {
	q.paths = slices.DeleteFunc(q.paths, func(path string) bool {
		_, err := os.Stat(path)
		return errors.Is(err, os.ErrNotExist)
	})
	q.atMost = 0
	for _, path := range q.paths {
		q.atMost += folderBytes(path)
	}
}

// folderBytes returns the space that the files in a folder and below it need. It leaves out files that it cannot read,
// because a node can remove them at the same time.
func folderBytes(folder string) (bytes int64) {
	_ = filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return nil
		}
		if info, err := entry.Info(); err == nil {
			bytes += max(info.Size(), blockBytes)
		}
		return nil
	})
	return bytes
}

// add counts written bytes.
func (q *Quota) add(bytes int) {
	if q == nil {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.atMost += int64(bytes)
}

// addInMemory counts the bytes by which files in memory have grown. They can be negative.
func (q *Quota) addInMemory(bytes int) {
	if q == nil {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.inMemory += int64(bytes)
}

// addSegments counts WAL segments, which are allocated in advance.
func (q *Quota) addSegments(n int) { q.add(n * int(wal.SegmentSizeBytes)) }
