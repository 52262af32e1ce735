package datadir

import (
	"encoding/binary"
	"math"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"google.golang.org/protobuf/encoding/protowire"

	"raftviz/cluster/disk"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// cut is a position at which the content of a WAL file can be cut into parts. It is after a HardState or a snapshot
// record, so that no evidence.Record is cut.
type cut struct {
	at int
	// sum is the checksum of all records before the cut.
	sum uint32
	// saves is the number of HardStates and snapshot records before the cut.
	saves int
}

// minPartBytes is the minimum size of a part.
const minPartBytes = 4 << 10

// split cuts the content of a file into at most n parts of about the same size. It returns the beginnings of the parts,
// and the end of the last one. sum is the checksum of the files before.
//
// split does not check the records. After a damaged record, the cuts can be wrong.
func split(data []byte, sum uint32, n int) (cuts []cut) {
	all, end, saves := []cut{{sum: sum}}, 0, 0
	for end+disk.FrameBytes+2 < len(data) {
		at := end
		length := binary.LittleEndian.Uint64(data[at:]) & (1<<56 - 1)
		if length == 0 || length > uint64(len(data)) {
			break
		}
		end = at + disk.FrameBytes + int(length+7)/8*8
		if kind := data[at+disk.FrameBytes+1]; kind == disk.StateType || kind == disk.SnapshotType {
			saves++
			if end >= all[len(all)-1].at+minPartBytes && end < len(data) {
				all = append(all, cut{end, disk.SumAt(data, at), saves})
			}
		}
	}
	n = min(n, len(all))
	for i := range n {
		cuts = append(cuts, all[i*len(all)/n])
	}
	return append(cuts, cut{at: len(data), saves: saves})
}

// part reads one part of each WAL file.
type part struct {
	options Options
	blocks  blocks

	// The caller sets these fields for each file. begin is the offset of the part, and sum the checksum before it. head
	// is set for the first records of a file, which repeat the last HardState. hard is this HardState then.
	file  int32
	begin int
	hard  raftpb.HardState
	sum   uint32
	head  bool

	// These fields are the results, together with hard and sum. end is the offset after the last record that was read.
	// undecoded is set if the next record cannot be decoded, although its checksum is correct.
	records   []evidence.Record
	end       int
	undecoded bool
	metadata  []byte
	snapshots []snapshotRecord
	names     view.Names

	// entries are the entries since the last HardState. They become one evidence.Record. saved is the offset of the
	// first one. Several records share the array of the slice.
	entries []raftpb.Entry
	saved   int
}

// arrayEntries is the length of the arrays that records share.
const arrayEntries = 4096

// read reads the records up to the first damage.
func (p *part) read(data []byte) {
	p.end, p.undecoded, p.metadata, p.snapshots, p.names = p.begin, false, nil, nil, view.Names{}
	_, p.sum = disk.EachRecord(data, p.sum, func(record *walpb.Record, end int) {
		if p.undecoded = p.undecoded || !p.record(record); !p.undecoded {
			p.end = p.begin + end
		}
	})
	if len(p.entries) > 0 { // there is no HardState after them
		p.save(raftpb.HardState{})
	}
}

// record reads one record. It returns false if the record cannot be decoded.
func (p *part) record(record *walpb.Record) bool {
	switch record.Type {
	case disk.MetadataType:
		if p.metadata == nil {
			p.metadata = append([]byte{}, record.Data...)
		}
		return true
	case disk.CRCType:
		return true
	case disk.EntryType:
		e, ok := p.entry(record.Data)
		if !ok {
			return false
		}
		if len(p.entries) == 0 {
			p.saved = p.end
		}
		if len(p.entries) == cap(p.entries) {
			p.entries = append(make([]raftpb.Entry, 0, max(arrayEntries, 2*len(p.entries))), p.entries...)
		}
		p.entries = append(p.entries, e)
	case disk.StateType:
		var hard raftpb.HardState
		if hard.Unmarshal(record.Data) != nil {
			return false
		}
		if p.head && hard == p.hard {
			break
		}
		p.hard = hard
		p.save(hard)
	case disk.SnapshotType:
		var s walpb.Snapshot
		if s.Unmarshal(record.Data) != nil {
			return false
		}
		if len(p.entries) > 0 {
			p.save(raftpb.HardState{})
		}
		if s.Index > 0 {
			p.snapshots = append(p.snapshots, snapshotRecord{s.Term, s.Index, s.ConfState})
			p.records = append(p.records, evidence.Record{SnapshotTerm: s.Term, SnapshotIndex: s.Index, File: p.file, Offset: int64(p.end)})
		}
	}
	p.head = false
	return true
}

// save adds an evidence.Record with the entries so far and a HardState, which can be empty.
func (p *part) save(hard raftpb.HardState) {
	record := evidence.Record{Hard: hard, File: p.file, Offset: int64(p.end)}
	if n := len(p.entries); n > 0 {
		record.Entries, record.Offset = p.entries[:n:n], int64(p.saved)
		p.entries = p.entries[n:]
	}
	p.records = append(p.records, record)
}

// entry decodes a raftpb.Entry, and hides its values.
func (p *part) entry(data []byte) (e raftpb.Entry, ok bool) {
	var content []byte
	for len(data) > 0 {
		number, kind, n := protowire.ConsumeTag(data)
		if n < 0 {
			return e, false
		}
		data = data[n:]
		var value uint64
		switch {
		case number == 4 && kind == protowire.BytesType:
			content, n = protowire.ConsumeBytes(data)
		case number <= 3 && kind == protowire.VarintType:
			value, n = protowire.ConsumeVarint(data)
		default:
			n = protowire.ConsumeFieldValue(number, kind, data)
		}
		if n < 0 {
			return e, false
		}
		data = data[n:]
		switch number {
		case 1:
			e.Type = raftpb.EntryType(value)
		case 2:
			e.Term = value
		case 3:
			e.Index = value
		}
	}
	if e.Type != raftpb.EntryNormal {
		e.Data = p.blocks.keep(content)
		var change raftpb.ConfChange
		if e.Type == raftpb.EntryConfChange && change.Unmarshal(e.Data) == nil {
			readMember(p.names, change.Context) // the member that the change adds
		}
	} else {
		if id, name, named := kv.MemberName(content); named {
			p.names[view.NodeID(id)] = name
		}
		e.Data = p.hide(content)
	}
	return e, e.Index > 0 && e.Index < math.MaxUint64
}

// hide returns a copy of the data of a normal entry, without the values that must not be shown.
func (p *part) hide(data []byte) []byte {
	if len(data) == 0 {
		return nil
	}
	if p.options.Values || p.options.Decoder != "" {
		return p.blocks.keep(data)
	}
	p.blocks.scratch = kv.Hide(p.blocks.scratch[:0], data)
	return p.blocks.keep(p.blocks.scratch)
}

// blocks keeps many small pieces of data in a few large ones, because this needs less time of the garbage collector.
type blocks struct {
	free    []byte
	scratch []byte
}

const blockBytes = 1 << 20

// keep returns a copy of data.
func (b *blocks) keep(data []byte) []byte {
	if len(data) > len(b.free) {
		if len(data) > blockBytes/8 {
			return append([]byte(nil), data...)
		}
		b.free = make([]byte, blockBytes)
	}
	n := copy(b.free, data)
	kept := b.free[:n:n]
	b.free = b.free[n:]
	return kept
}
