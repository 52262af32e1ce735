// Package recorder reads the files that the modules in cluster/recorder write. It turns them into a recording, which
// the screen can show.
package recorder

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"io"
	"os"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/datadir"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// magic is at the beginning of a file, and before the records of each start of the node.
const magic = "\x89raftviz recording 1\r\n"

// IsRecording reports whether a file is a recording. head has the first 32 bytes of the file or more.
func IsRecording(head []byte) bool { return bytes.HasPrefix(head, []byte(magic)) }

// AreRecordings reports whether the files are recordings. Recordings and other files together are
// an error.
func AreRecordings(paths []string) (bool, error) {
	recordings := 0
	for _, path := range paths {
		if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
			continue // a pipe would lose the bytes that are read here
		}
		f, err := os.Open(path)
		if err != nil {
			continue // whoever reads the files says why
		}
		head := make([]byte, 64)
		n, _ := io.ReadFull(f, head)
		_ = f.Close()
		if IsRecording(head[:n]) {
			recordings++
		}
	}
	if recordings > 0 && recordings < len(paths) {
		return false, say.Errorf("open: recordings of your own program cannot be opened together with other files; give only the recordings")
	}
	return recordings > 0, nil
}

// Member has the records of one member, from all its files.
type Member struct {
	ID view.NodeID
	// Records are in the order in which they were written.
	Records []Record
}

// Record says what a node did. The comments say which kinds of records have a field.
type Record struct {
	Kind Kind
	// Time is in nanoseconds since 1970, by the clock of the member's host.
	Time int64
	// Source is the place of the record.
	Source view.Source
	// Lost is the number of records that are missing before this one, because the disk was too slow.
	Lost uint64
	// Gap is set if earlier records of the file were not read: Continued.
	Gap bool
	// State is the state of the node at that time: Started, Continued.
	*State
	// Ready is the Ready that the node returned: Took.
	*Ready
	// Message is the message that raft received: Stepped, Refused. A refused message has only its type.
	*Message
	// Config is the configuration of the node after the record: Started, Continued, Configured.
	Config *view.Config
	// Error says why raft refused the message: Refused.
	Error string
}

// State is the state of a node when its recording begins.
type State struct {
	ID   view.NodeID
	Hard raftpb.HardState
	Soft raft.SoftState
	// Applied is the last index that the program had applied.
	Applied uint64
}

// Ready is a raft.Ready.
type Ready struct {
	// Ready has neither CommittedEntries nor Messages. The fields below have them.
	view.Ready
	Messages []*Message
	// Stored are the committed entries that were in the storage before the node started. No earlier Ready had them.
	Stored []raftpb.Entry
	// FirstCommitted and LastCommitted are the indexes of the committed entries, 0 for none.
	FirstCommitted, LastCommitted uint64
}

// Message is a raft message.
type Message struct {
	// Message has entries only if it is a forwarded proposal or a read request.
	view.Message
	// Runs has the terms and indexes of the entries of all other messages. The content of these entries is in the members' logs.
	Runs []Run
}

// proposals returns the entries of a forwarded proposal, nil for other messages.
func (m *Message) proposals() []raftpb.Entry {
	if m.Type == raftpb.MsgProp {
		return m.Entries
	}
	return nil
}

// Run describes consecutive entries with the same term and type. Index is the index of the first entry, and Count the
// number of entries.
type Run struct {
	Type        raftpb.EntryType
	Term, Index uint64
	Count       uint64
}

// Kind is the kind of a record.
type Kind uint8

// The kinds of records. cluster/recorder/etcd/file.go describes them.
const (
	Started    Kind = iota + 1 // the recording of a node begins
	Continued                  // the recording goes on in a new file
	Took                       // the node returned a Ready
	_                          // not used
	Advanced                   // the program called Advance
	Stepped                    // raft received a message
	Refused                    // raft refused a message
	Configured                 // the program applied a configuration change
	Stopped                    // the node was stopped
)

// Options say how files are read.
type Options struct {
	// Values keeps the values of keys. If it is not set, kv.Hide replaces them while the files are read.
	Values bool
	// Decoder is a command that describes the data of entries: see datadir.Options. It gets only data that was recorded
	// completely.
	Decoder string
}

// maxBytes limits how much is read of all recordings together. If a file is larger than its share, only its newest part
// is read. One megabyte of a busy cluster has about 17,000 steps, which need up to 65 MB of memory.
const maxBytes = 8 << 20

// Read reads recordings. One member can have several files. An incomplete record at the end of a file is ignored,
// because it is normal if the program was killed. If the program has started a new cluster with the same files, only the
// newest cluster is read. It is an error if the decoder fails.
func Read(ctx context.Context, paths []string, o Options) ([]Member, []evidence.Problem, error) {
	var runs [][]Record
	var problems []evidence.Problem
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if err != nil {
			return nil, nil, say.Errorf("open: %w", err)
		}
		from := newestPart(data, maxBytes/len(paths))
		if from > 0 {
			problems = append(problems, evidence.Problem{File: path, Offset: int64(from), Text: say.New("The recording is large. Only the part from here on is shown.")})
		}
		r, p := parse(path, data, from)
		runs, problems = append(runs, r...), append(problems, p...)
	}
	newest := newestCluster(runs)
	if len(newest) < len(runs) {
		problems = append(problems, evidence.Problem{
			File: newest[0][0].Source.File, Offset: newest[0][0].Source.Offset,
			Text: say.New("The program has started a new cluster here. The older ones are not shown."),
		})
	}
	if err := hideData(ctx, newest, o); err != nil {
		return nil, nil, say.Errorf("open: the decoder %q has failed: %w", o.Decoder, err)
	}
	return joinRuns(newest), problems, ctx.Err()
}

// hideData replaces the data of all entries by what may be shown. It returns the error of the decoder.
func hideData(ctx context.Context, runs [][]Record, o Options) error {
	var opaque, others []*raftpb.Entry
	add := func(entries []raftpb.Entry) {
		for i := range entries {
			if e := &entries[i]; e.Type != raftpb.EntryNormal {
				continue
			} else if kv.Opaque(e.Data) {
				opaque = append(opaque, e)
			} else {
				others = append(others, e)
			}
		}
	}
	for _, run := range runs {
		for i := range run {
			r := &run[i]
			if r.Ready != nil {
				add(r.Ready.Entries)
				add(r.Stored)
				for _, m := range r.Messages {
					add(m.proposals())
				}
			}
			if r.Message != nil {
				add(r.Message.proposals())
			}
		}
	}
	decoded := 0
	var err error
	if o.Decoder != "" {
		decoded, err = datadir.Decode(ctx, o.Decoder, opaque)
	}
	hidden := opaque[decoded:]
	if !o.Values {
		hidden = append(hidden, others...)
	}
	for _, e := range hidden {
		e.Data = kv.Hide(nil, e.Data)
	}
	return err
}

// newestPart returns the offset of the newest part of a file that has at most size bytes. A part begins with the magic.
// The offset is 0 if the whole file is small enough, or if it has no such part.
func newestPart(data []byte, size int) int {
	if len(data) <= size {
		return 0
	}
	from := len(data) - size
	i := bytes.Index(data[from:], []byte(magic))
	if i < 0 {
		return 0
	}
	return from + i
}

// joinRuns joins the runs of each member.
func joinRuns(runs [][]Record) []Member {
	slices.SortStableFunc(runs, func(a, b []Record) int { return cmp.Compare(a[0].Time, b[0].Time) })
	var members []Member
	for _, run := range runs {
		i := slices.IndexFunc(members, func(m Member) bool { return m.ID == run[0].ID })
		if i < 0 {
			i, members = len(members), append(members, Member{ID: run[0].ID})
		}
		members[i].Records = append(members[i].Records, run...)
	}
	slices.SortFunc(members, func(a, b Member) int { return cmp.Compare(a.ID, b.ID) })
	return members
}

// parse returns the runs in a file from an offset on. A run has the records between two magics, and is never empty.
func parse(path string, data []byte, from int) (runs [][]Record, problems []evidence.Problem) {
	problem := func(offset int, text *say.Text) {
		problems = append(problems, evidence.Problem{File: path, Offset: int64(offset), Text: text})
	}
	next := bytes.Index(data[from:], []byte(magic))
	if next != 0 {
		problem(from, say.New("The beginning of the file is not a recording."))
	}
	if next >= 0 {
		next += from
	}
	for next >= 0 {
		at := next + len(magic)
		end := len(data)
		if next = bytes.Index(data[at:], []byte(magic)); next >= 0 {
			next += at
			end = next
		}
		var run []Record
		var time int64
		for at < end {
			length, n := binary.Uvarint(data[at:end])
			if n <= 0 || length > uint64(end-at-n) {
				break // the last record is incomplete
			}
			r, err := new(decoder).record(data[at+n : at+n+int(length)])
			if first := len(run) == 0; err == nil && first != (r.Kind == Started || r.Kind == Continued) {
				err = errNoRecord
			}
			if err != nil {
				problem(at, say.New("The recording is damaged here. The next records, up to one megabyte, are not shown."))
				break
			}
			r.Gap = from > 0 && len(runs) == 0 && len(run) == 0
			time += r.Time
			r.Time, r.Source = time, view.Source{File: path, Offset: int64(at)}
			run = append(run, r)
			at += n + int(length)
		}
		if len(run) > 0 {
			runs = append(runs, run)
		}
	}
	return runs, problems
}
