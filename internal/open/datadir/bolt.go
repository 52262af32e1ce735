package datadir

import (
	"bytes"
	"encoding/binary"
	"hash/fnv"
	"io"
	"slices"

	"raftviz/cluster/say"
)

// bolt reads a database of bbolt, the library that etcd uses. bbolt itself is not used here, because it locks the file
// and can crash if the file is damaged. While it has the lock, the member cannot start. bolt needs no lock. It finds
// out whether the member has overwritten pages in the meantime.
//
// A database consists of pages of equal size (bbolt's page.go, db.go and bucket.go). The first two are meta pages. The
// newer one that is valid has the number of the root page. All other pages are nodes of B+ trees. A writer never
// overwrites pages that the last meta page refers to.
type bolt struct {
	file     io.ReaderAt
	size     int64
	pageSize int64
	// root is the page of the root bucket.
	root uint64
	// transaction is the number of the last transaction whose changes are visible.
	transaction uint64
	// pages is the number of pages in use or free.
	pages uint64
	// read is the number of bytes that were read.
	read int64
	// buffers has the current page at each depth.
	buffers [maxDepth][]byte
	// window has the bytes of the file from windowAt on, and lastAt is the offset of the last page that was read.
	window           []byte
	windowAt, lastAt int64
	// progress is called with the size of each page. An error ends the reading.
	progress func(bytes int64) error
}

const (
	pageHeadBytes   = 16
	elementBytes    = 16
	bucketHeadBytes = 16
	metaBytes       = 64
	boltMagic       = 0xED0CDAED
	branchPage      = 1
	leafPage        = 2
	// maxDepth is larger than the height of any real tree.
	maxDepth = 40
	// maxPageBytes limits the memory for one page with its overflow pages.
	maxPageBytes = 256 << 20
)

var (
	errBolt = say.Errorf("it is damaged")
	little  = binary.LittleEndian
)

// openBolt reads the meta pages.
func openBolt(file io.ReaderAt, size int64) (*bolt, error) {
	b := &bolt{file: file, size: size, progress: func(int64) error { return nil }}
	if !b.readMeta(0) {
		// The first meta page is damaged, so the page size is unknown. The second meta page follows after one page.
		for pageSize := int64(1 << 9); pageSize <= 1<<16 && !b.readMeta(pageSize); pageSize *= 2 {
		}
	} else {
		b.readMeta(b.pageSize)
	}
	if b.pageSize == 0 {
		return nil, errBolt
	}
	return b, nil
}

// readMeta reads the meta page at an offset, and uses it if it is valid and newer.
func (b *bolt) readMeta(offset int64) bool {
	page := make([]byte, pageHeadBytes+metaBytes)
	if _, err := b.file.ReadAt(page, offset); err != nil {
		return false
	}
	m := page[pageHeadBytes:]
	sum := fnv.New64a()
	sum.Write(m[:56])
	pageSize := int64(little.Uint32(m[8:]))
	if little.Uint32(m) != boltMagic || little.Uint64(m[56:]) != sum.Sum64() || pageSize < 1<<9 || pageSize > 1<<20 {
		return false
	}
	if transaction := little.Uint64(m[48:]); b.pageSize == 0 || transaction > b.transaction {
		b.pageSize, b.root, b.transaction = pageSize, little.Uint64(m[16:]), transaction
		b.pages = min(little.Uint64(m[40:]), uint64(b.size/pageSize))
	}
	return true
}

// page returns a page with its overflow pages. It is valid until the next page of this depth is read.
func (b *bolt) page(id uint64, depth int) ([]byte, error) {
	if id >= b.pages || depth >= maxDepth {
		return nil, errBolt
	}
	page, offset := slices.Grow(b.buffers[depth][:0], int(b.pageSize))[:b.pageSize], int64(id)*b.pageSize
	if err := b.readPage(page, offset); err != nil || little.Uint64(page) != id {
		return nil, errBolt
	}
	if more := int64(little.Uint32(page[12:])); more > 0 {
		length := (more + 1) * b.pageSize
		if id+uint64(more) >= b.pages || length > maxPageBytes {
			return nil, errBolt
		}
		page = slices.Grow(page, int(more*b.pageSize))[:length]
		if _, err := b.file.ReadAt(page[b.pageSize:], offset+b.pageSize); err != nil {
			return nil, errBolt
		}
	}
	if b.read += int64(len(page)); b.read > b.size {
		return nil, errBolt // the pages refer to each other in a circle
	}
	b.buffers[depth] = page
	return page, b.progress(int64(len(page)))
}

// readPage reads one page. While the pages follow each other, it reads many with one system call.
func (b *bolt) readPage(page []byte, offset int64) (err error) {
	const windowPages = 32
	follows, end := offset+b.pageSize == b.lastAt, offset+b.pageSize
	b.lastAt = offset
	if offset < b.windowAt || end > b.windowAt+int64(len(b.window)) {
		if b.windowAt = offset; follows {
			b.windowAt = max(end-windowPages*b.pageSize, 0)
		}
		b.window = slices.Grow(b.window[:0], int(end-b.windowAt))[:end-b.windowAt]
		_, err = b.file.ReadAt(b.window, b.windowAt)
	}
	copy(page, b.window[offset-b.windowAt:])
	return err
}

// each calls yield for each key of each bucket, both in descending order, until there is an error. yield must not keep
// the key and the value. etcd has no buckets inside buckets.
func (b *bolt) each(yield func(bucket string, key, value []byte) error) error {
	root := walk{bolt: b, yield: func(name, head []byte, depth int) error {
		bucket := string(name)
		w := walk{bolt: b, yield: func(key, value []byte, _ int) error { return yield(bucket, key, value) }}
		switch {
		case len(head) < bucketHeadBytes:
			return errBolt
		case little.Uint64(head) == 0: // a small bucket has no page of its own
			return w.elements(head[bucketHeadBytes:], depth+1)
		}
		return w.tree(little.Uint64(head), depth+1)
	}}
	return root.tree(b.root, 0)
}

// walk visits the keys of one tree. It checks their order, as bbolt does when etcd opens the file (tx_check.go).
type walk struct {
	*bolt
	yield func(key, value []byte, depth int) error
	// last is the lowest key so far.
	last []byte
}

func (w *walk) tree(id uint64, depth int) error {
	page, err := w.page(id, depth)
	if err != nil {
		return err
	}
	return w.elements(page, depth)
}

func (w *walk) elements(page []byte, depth int) (err error) {
	if len(page) < pageHeadBytes {
		return errBolt
	}
	kind, count := little.Uint16(page[8:]), int(little.Uint16(page[10:]))
	if pageHeadBytes+count*elementBytes > len(page) || kind != leafPage && kind != branchPage {
		return errBolt
	}
	for i := count - 1; i >= 0; i-- {
		element := page[pageHeadBytes+i*elementBytes:]
		field := func(i int) uint64 { return uint64(little.Uint32(element[4*i:])) }
		begin, keyBytes, valueBytes := field(1), field(2), field(3)
		if kind == branchPage {
			begin, keyBytes, valueBytes = field(0), field(1), 0
		}
		if begin+keyBytes+valueBytes > uint64(len(element)) {
			return errBolt
		}
		key := element[begin : begin+keyBytes]
		if kind == branchPage {
			err = w.tree(little.Uint64(element[8:]), depth+1)
		} else {
			err = w.yield(key, element[begin+keyBytes:][:valueBytes], depth)
		}
		if err != nil {
			return err
		}
		if order := bytes.Compare(key, w.last); w.last != nil && (order > 0 || order == 0 && kind == leafPage) {
			return errBolt
		}
		w.last = append(w.last[:0], key...)
	}
	return nil
}

// overwritten reports whether a writer may have overwritten pages since the database was opened. If a transaction
// replaces a page, the second transaction after it can reuse the old page.
func (b *bolt) overwritten() bool {
	now, err := openBolt(b.file, b.size)
	return err != nil || now.transaction > b.transaction+1
}
