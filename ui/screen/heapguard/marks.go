package heapguard

import (
	"math/bits"
	"unsafe"
)

const (
	wordBytes = unsafe.Sizeof(uintptr(0))
	// groupWords is the number of words whose marks are one uint64, and pageWords the number in a page.
	groupWords = 64
	pageWords  = 128 * groupWords
)

// marks has a bit for each word of memory that was counted, by the number of its page. Go does not move the objects of its heap.
type marks struct {
	pages map[uintptr]*page
	// last is the page that was found last. The data of neighbouring entries is usually on one page.
	last *page
}

type page struct {
	number uintptr
	groups [pageWords / groupWords]uint64
	// marked is the number of set bits. Many steps share one long log, whose full pages are skipped.
	marked int
}

// unmarked is the part of a range that had no marks. It lies between the offsets first and last, and includes both.
type unmarked struct{ bytes, first, last uintptr }

// mark marks the words of a range, which must not be empty.
func (m *marks) mark(address, size uintptr) (u unmarked) {
	end := (address + size + wordBytes - 1) / wordBytes
	for word := address / wordBytes; word < end; {
		p := m.findPage(word)
		if p.marked == pageWords {
			word += pageWords - word%pageWords
			continue
		}
		groupStart := word - word%groupWords
		next := min(end, groupStart+groupWords)
		if fresh := p.mark(word, next-word); fresh != 0 {
			from := (groupStart + uintptr(bits.TrailingZeros64(fresh))) * wordBytes
			to := (groupStart + uintptr(bits.Len64(fresh))) * wordBytes
			if u.bytes == 0 {
				u.first = max(from, address) - address
			}
			u.last = min(to-address, size) - 1
			u.bytes += uintptr(bits.OnesCount64(fresh)) * wordBytes
		}
		word = next
	}
	return u
}

func (m *marks) findPage(word uintptr) *page {
	number := word / pageWords
	if m.last == nil || m.last.number != number {
		m.last = m.pages[number]
	}
	if m.last == nil {
		m.last = &page{number: number}
		m.pages[number] = m.last
	}
	return m.last
}

// mark sets the bits of some words of one group, and returns those that were not set.
func (p *page) mark(word, count uintptr) (fresh uint64) {
	group := &p.groups[word%pageWords/groupWords]
	wanted := (uint64(1)<<count - 1) << (word % groupWords)
	fresh = wanted &^ *group
	*group |= fresh
	p.marked += bits.OnesCount64(fresh)
	return fresh
}
