package record

import (
	"encoding/binary"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// A recording begins with the text in magic. Then come the records. Each record is its length and a protobuf message.
//
// The magic can occur several times in a file. The recorder writes it when a node starts, because the last record
// before it can be incomplete. It also writes it after each megabyte, so that a reader can read the end of a file
// without the beginning.
//
// Numbers that are zero are left out.
//
//	message Record {
//	  uint64 kind = 1;
//	  sint64 time = 2;         // nanoseconds since the record before; after the magic: since 1970
//	  uint64 ticks = 3;        // since the record before
//	  uint64 lost = 4;         // the number of missing records before this one
//	  string error = 5;
//	  HardState hard = 6;
//	  uint64 lead = 7;         // of the SoftState
//	  uint64 role = 8;         // raft.StateType + 1; 0 if there is no SoftState
//	  ConfState config = 9;
//	  Message message = 10;
//	  repeated Entry entries = 11;
//	  repeated Entry stored = 12;     // committed entries that were in the storage before the start
//	  uint64 first_committed = 13;
//	  uint64 last_committed = 14;
//	  repeated Message messages = 15;
//	  SnapshotMetadata snapshot = 16;
//	  bool must_sync = 17;
//	  uint64 read_states = 18; // the number of ReadStates
//	  uint64 id = 19;          // the member's ID
//	  uint64 applied = 20;
//	  uint64 next_index = 21;  // the last index in the storage + 1; 0 if it is unknown
//	  bool async = 22;         // the Ready has messages to the storage threads of AsyncStorageWrites
//	}
//
// The other types are those of raftpb, and an Entry can have two more fields:
//
//	uint64 size = 15;  // the size of the data, if the record has only a part of it
//	uint64 count = 16; // the message stands for this number of entries from its index on, with the same term and type
const magic = "\x89raftviz recording 1\r\n"

// kind is the kind of a record. The comments say which fields it has in addition to time, ticks and lost.
type kind uint64

const (
	started    kind = 1  // id, hard, lead, role, config, applied, next_index: the state of the node at the start
	continued  kind = 2  // the same for a running node, after the magic in a new file or after a megabyte
	took       kind = 3  // the fields of a Ready that the node returned
	advanced   kind = 5  // the program called Advance
	stepped    kind = 6  // message: raft received it
	refusal    kind = 7  // message, which has only the type, and error: raft refused the message
	configured kind = 8  // config: the result of ApplyConfChange
	stopped    kind = 9  // the node was stopped
	saved      kind = 10 // hard, snapshot, entries (only the last one): the program called Saved
	sent       kind = 11 // messages: the program called Sent
	applied    kind = 12 // message, which has only the positions of the entries: the program called Applied
	idle       kind = 13 // the process runs, but nothing happened for idleInterval
)

// record has the values of a record that the recorder does not know itself.
type record struct {
	kind    kind
	ready   *raft.Ready
	message *raftpb.Message
	config  *raftpb.ConfState
	err     error
}

const (
	// defaultMaxBytes is the default of Options.MaxBytes.
	defaultMaxBytes = 128 << 20
	// maxBuffered limits the size of the records that wait for a slow disk. If it is reached, new records are lost.
	maxBuffered = 16 << 20
	// writeInterval is the shortest time between two writes. After a longer pause, a record is written immediately.
	writeInterval = 10 * time.Millisecond
	// idleInterval is the longest time without a record. So a reader can tell a hanging program from a killed one.
	idleInterval = 500 * time.Millisecond
	// partBytes is the number of bytes after which the magic and the state of the node are written again.
	partBytes = 1 << 20
)

// recorder collects records in memory. A goroutine writes them to the file.
type recorder struct {
	file    string
	options Options
	ticks   atomic.Uint64
	// nextIndex is the result of the function nextIndex at the start.
	nextIndex uint64

	mu sync.Mutex
	// buffer has the records that are not written yet.
	buffer []byte
	// time is the time of the last record since the last magic, 0 for none.
	time int64
	// lost is the number of records that were lost since the last record.
	lost uint64
	// firstEntry is the lowest index of the entries in all Readies since the start, 0 for none.
	firstEntry uint64
	// status and config are the newest state of the node.
	status raft.BasicStatus
	config []byte // encoded
	// ended is set when the recording has ended. err is the reason if it ended too early.
	ended bool
	err   error

	wake chan struct{} // receives a value when there are records to write
	quit chan struct{} // closed to end the goroutine
	done chan struct{} // closed when the goroutine has ended
}

func newRecorder(file string, o Options, s raft.Status, nextIndex uint64) *recorder {
	if o.MaxBytes == 0 {
		o.MaxBytes = defaultMaxBytes
	}
	r := &recorder{
		file: file, options: o, status: s.BasicStatus, nextIndex: nextIndex,
		wake: make(chan struct{}, 1), quit: make(chan struct{}), done: make(chan struct{}),
	}
	config := &raftpb.ConfState{
		Voters: s.Config.Voters[0].Slice(), VotersOutgoing: s.Config.Voters[1].Slice(), AutoLeave: s.Config.AutoLeave,
	}
	for id := range s.Config.Learners {
		config.Learners = append(config.Learners, id)
	}
	for id := range s.Config.LearnersNext {
		config.LearnersNext = append(config.LearnersNext, id)
	}
	r.config = encodeConfig(config)
	r.begin(started)
	r.wake <- struct{}{} // a node that has lost entries can panic at its first message
	go r.run()
	return r
}

// Err returns the error that ended the recording, nil if there is none.
func (r *recorder) Err() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

func (r *recorder) addReady(rd *raft.Ready)      { r.add(record{kind: took, ready: rd}) }
func (r *recorder) addMessage(m *raftpb.Message) { r.add(record{kind: stepped, message: m}) }
func (r *recorder) addConfig(config *raftpb.ConfState) {
	if len(config.Voters) > 0 { // a stopped node returns none
		r.add(record{kind: configured, config: config})
	}
}

// refused records that raft refused a message. If err is nil, it records nothing. It returns err.
func (r *recorder) refused(t raftpb.MessageType, err error) error {
	if err != nil {
		r.add(record{kind: refusal, message: &raftpb.Message{Type: t}, err: err})
	}
	return err
}

// add adds a record to the buffer.
func (r *recorder) add(rec record) {
	r.mu.Lock()
	if !r.ended {
		if len(r.buffer) < maxBuffered {
			r.encode(rec)
		} else {
			r.lost++
		}
	}
	r.mu.Unlock()
	select {
	case r.wake <- struct{}{}:
	default: // the goroutine will see the record anyway
	}
}

// close writes the remaining records and closes the file.
func (r *recorder) close() {
	r.add(record{kind: stopped})
	r.mu.Lock()
	if !r.ended {
		r.ended = true
		close(r.quit)
	}
	r.mu.Unlock()
	<-r.done
}

// run writes the records until close is called or the disk fails.
func (r *recorder) run() {
	defer close(r.done)
	file, size, err := r.open()
	var buffer []byte
	part := 0 // the number of bytes since the last magic
	for quit := false; err == nil && !quit; {
		select {
		case <-r.wake:
		case <-time.After(idleInterval):
			r.add(record{kind: idle})
		case <-r.quit:
			quit = true
		}
		r.mu.Lock()
		buffer, r.buffer = r.buffer, buffer[:0]
		size += int64(len(buffer))
		part += len(buffer)
		full := size >= r.options.MaxBytes/2 && !quit
		if full || part >= partBytes {
			r.begin(continued)
			part = 0
		}
		r.mu.Unlock()

		if _, err = file.Write(buffer); err == nil && full {
			file, size, err = r.rename(file)
		}
		select {
		case <-time.After(writeInterval):
		case <-r.quit:
		}
	}
	if file != nil {
		if e := file.Close(); err == nil {
			err = e
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.ended, r.err, r.buffer = true, err, nil
}

// open opens the file for appending, and returns its size.
func (r *recorder) open() (*os.File, int64, error) {
	file, err := os.OpenFile(r.file, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, 0, err
	}
	info, err := file.Stat()
	if err != nil {
		return file, 0, err
	}
	return file, info.Size(), nil
}

// rename renames the full file, and opens a new one.
func (r *recorder) rename(full *os.File) (*os.File, int64, error) {
	if err := full.Close(); err != nil {
		return nil, 0, err
	}
	if err := os.Rename(r.file, r.file+".old"); err != nil {
		return nil, 0, err
	}
	return r.open()
}

// begin adds the magic and the state of the node to the buffer. The caller holds the lock.
func (r *recorder) begin(k kind) {
	r.buffer = append(r.buffer, magic...)
	r.time = 0
	r.encode(record{kind: k})
}

// encode adds a record to the buffer. The caller holds the lock.
func (r *recorder) encode(rec record) {
	now := time.Now().UnixNano()
	since := now - r.time
	r.time = now
	start := len(r.buffer)
	b := appendNumber(r.buffer, 1, uint64(rec.kind))
	b = appendNumber(b, 2, uint64(since<<1^since>>63)) // sint64
	b = appendNumber(b, 3, r.ticks.Swap(0))
	b = appendNumber(b, 4, r.lost)
	r.lost = 0
	if rec.err != nil {
		b = appendBytes(b, 5, []byte(rec.err.Error()))
	}
	if rec.config != nil {
		r.config = encodeConfig(rec.config)
		b = appendBytes(b, 9, r.config)
	}
	if rec.message != nil {
		b = r.appendMessage(b, 10, rec.message)
	}
	switch rec.kind {
	case started:
		b = appendNumber(b, 21, r.nextIndex)
		fallthrough
	case continued:
		b = appendBytes(b, 9, r.config)
		b = appendHardState(b, r.status.HardState)
		b = appendSoftState(b, &r.status.SoftState)
		b = appendNumber(b, 19, r.status.ID)
		b = appendNumber(b, 20, r.status.Applied)
	case took:
		b = r.appendReady(b, rec.ready)
	case saved:
		rd := rec.ready
		b = appendHardState(b, rd.HardState)
		b = appendPositions(b, 11, rd.Entries[max(len(rd.Entries)-1, 0):])
		if s := rd.Snapshot.Metadata; s.Index > 0 {
			b = appendSnapshot(b, 16, &s)
		}
	case sent:
		messages := rec.ready.Messages
		for i := range messages {
			b = r.appendMessage(b, 15, &messages[i])
		}
	case applied:
		b = r.appendMessage(b, 10, &raftpb.Message{Entries: rec.ready.CommittedEntries})
	}
	r.buffer = closeMessage(b, start)
}

func (r *recorder) appendReady(b []byte, rd *raft.Ready) []byte {
	if !raft.IsEmptyHardState(rd.HardState) {
		r.status.HardState = rd.HardState
		b = appendHardState(b, rd.HardState)
	}
	if rd.SoftState != nil {
		r.status.SoftState = *rd.SoftState
		b = appendSoftState(b, rd.SoftState)
	}
	if s := rd.Snapshot.Metadata; s.Index > 0 {
		r.status.Applied, r.config = s.Index, encodeConfig(&s.ConfState)
		b = appendSnapshot(b, 16, &s)
	}
	b = r.appendEntries(b, 11, rd.Entries, r.options.DataBytes)
	if n := len(rd.Entries); n > 0 && (r.firstEntry == 0 || r.firstEntry > rd.Entries[0].Index) {
		r.firstEntry = rd.Entries[0].Index
	}
	if n := len(rd.CommittedEntries); n > 0 {
		first, last := rd.CommittedEntries[0].Index, rd.CommittedEntries[n-1].Index
		stored := n
		if r.firstEntry > 0 {
			stored = int(min(max(r.firstEntry, first)-first, uint64(n)))
		}
		b = r.appendEntries(b, 12, rd.CommittedEntries[:stored], r.options.DataBytes)
		b = appendNumber(b, 13, first)
		b = appendNumber(b, 14, last)
		r.status.Applied = last
	}
	messages := outbound(rd)
	for i := range messages {
		b = r.appendMessage(b, 15, &messages[i])
	}
	if isAsync(rd) {
		b = appendNumber(b, 22, 1)
	}
	if rd.MustSync {
		b = appendNumber(b, 17, 1)
	}
	return appendNumber(b, 18, uint64(len(rd.ReadStates)))
}

// appendMessage appends a raftpb.Message. It leaves out the data of most entries, because the Readies of the sender and
// the receiver have it. Only forwarded proposals and read requests are in no Ready, so they keep their data.
func (r *recorder) appendMessage(b []byte, field int, m *raftpb.Message) []byte {
	b, start := openMessage(b, field)
	b = appendNumber(b, 1, uint64(m.Type))
	b = appendNumber(b, 2, m.To)
	b = appendNumber(b, 3, m.From)
	b = appendNumber(b, 4, m.Term)
	b = appendNumber(b, 5, m.LogTerm)
	b = appendNumber(b, 6, m.Index)
	switch m.Type {
	case raftpb.MsgReadIndex, raftpb.MsgReadIndexResp:
		b = r.appendEntries(b, 7, m.Entries, -1) // the context of the request
	case raftpb.MsgProp:
		b = r.appendEntries(b, 7, m.Entries, r.options.DataBytes)
	default:
		b = appendPositions(b, 7, m.Entries)
	}
	b = appendNumber(b, 8, m.Commit)
	if m.Type == raftpb.MsgSnap {
		at := snapshotOf(m)
		snapshot := 0
		b, snapshot = openMessage(b, 9)
		b = appendSnapshot(b, 2, &at)
		b = closeMessage(b, snapshot)
	}
	if m.Reject {
		b = appendNumber(b, 10, 1)
	}
	b = appendNumber(b, 11, m.RejectHint)
	if len(m.Context) > 0 {
		b = appendBytes(b, 12, m.Context)
	}
	return closeMessage(b, start)
}

// appendEntries appends entries with at most dataBytes of the data of each entry. -1 means all data.
func (r *recorder) appendEntries(b []byte, field int, entries []raftpb.Entry, dataBytes int) []byte {
	for i := range entries {
		e := &entries[i]
		data := e.Data
		if dataBytes >= 0 && dataBytes < len(data) && e.Type == raftpb.EntryNormal {
			data = data[:dataBytes]
		}
		var start int
		b, start = openMessage(b, field)
		b = appendNumber(b, 1, uint64(e.Type))
		b = appendNumber(b, 2, e.Term)
		b = appendNumber(b, 3, e.Index)
		if len(data) > 0 {
			b = appendBytes(b, 4, data)
		}
		if len(data) < len(e.Data) {
			b = appendNumber(b, 15, uint64(len(e.Data)))
		}
		b = closeMessage(b, start)
	}
	return b
}

// appendPositions appends the indexes, terms and types of entries, without their data.
func appendPositions(b []byte, field int, entries []raftpb.Entry) []byte {
	for i := 0; i < len(entries); {
		first, next := &entries[i], i+1
		for next < len(entries) && entries[next].Term == first.Term && entries[next].Type == first.Type &&
			entries[next].Index == entries[next-1].Index+1 {
			next++
		}
		var start int
		b, start = openMessage(b, field)
		b = appendNumber(b, 1, uint64(first.Type))
		b = appendNumber(b, 2, first.Term)
		b = appendNumber(b, 3, first.Index)
		b = appendNumber(b, 16, uint64(next-i))
		b = closeMessage(b, start)
		i = next
	}
	return b
}

func appendHardState(b []byte, s raftpb.HardState) []byte {
	b, start := openMessage(b, 6)
	b = appendNumber(b, 1, s.Term)
	b = appendNumber(b, 2, s.Vote)
	b = appendNumber(b, 3, s.Commit)
	return closeMessage(b, start)
}

func appendSoftState(b []byte, s *raft.SoftState) []byte {
	b = appendNumber(b, 7, s.Lead)
	return appendNumber(b, 8, uint64(s.RaftState)+1)
}

func appendSnapshot(b []byte, field int, s *raftpb.SnapshotMetadata) []byte {
	b, start := openMessage(b, field)
	b = appendBytes(b, 1, encodeConfig(&s.ConfState))
	b = appendNumber(b, 2, s.Index)
	b = appendNumber(b, 3, s.Term)
	return closeMessage(b, start)
}

func encodeConfig(c *raftpb.ConfState) (b []byte) {
	for i, ids := range [][]uint64{c.Voters, c.Learners, c.VotersOutgoing, c.LearnersNext} {
		for _, id := range ids {
			b = appendNumber(b, i+1, id)
		}
	}
	if c.AutoLeave {
		b = appendNumber(b, 5, 1)
	}
	return b
}

// The functions below write protobuf's wire format. They use no other package for this, because it would be a new
// dependency of each program that uses this package.

// appendNumber appends a number, unless it is zero.
func appendNumber(b []byte, field int, n uint64) []byte {
	if n == 0 {
		return b
	}
	return binary.AppendUvarint(binary.AppendUvarint(b, uint64(field)<<3), n)
}

func appendBytes(b []byte, field int, data []byte) []byte {
	b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(field)<<3|2), uint64(len(data)))
	return append(b, data...)
}

// openMessage begins a message in a field. It returns the position that closeMessage needs.
func openMessage(b []byte, field int) ([]byte, int) {
	b = binary.AppendUvarint(b, uint64(field)<<3|2)
	return b, len(b)
}

// closeMessage inserts the length of the message that begins at start.
func closeMessage(b []byte, start int) []byte {
	var length [binary.MaxVarintLen64]byte
	size := len(b) - start
	n := binary.PutUvarint(length[:], uint64(size))
	b = append(b, length[:n]...)
	copy(b[start+n:], b[start:start+size])
	copy(b[start:], length[:n])
	return b
}
