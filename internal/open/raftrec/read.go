// Package raftrec reads the files that the modules in cluster/recorder write. It turns them into a recording, which
// the screen can show.
package raftrec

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

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// magic is at the beginning of a file, and before the records of each start of the node.
const magic = "\x89raftviz recording 1\r\n"

// IsRecording reports whether a regular file begins like a recording.
func IsRecording(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return false // a pipe would lose the bytes that are read here
	}
	f, err := os.Open(path)
	if err != nil {
		return false // whoever reads the file says why
	}
	defer f.Close()
	head := make([]byte, len(magic))
	_, err = io.ReadFull(f, head)
	return err == nil && string(head) == magic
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
	// ticks is the number of ticks since the record before.
	ticks uint64
	// done has the parts of a Ready that the program has reported: didSave, didSend.
	done *Ready
}

// State is the state of a node when its recording begins.
type State struct {
	ID   view.NodeID
	Hard raftpb.HardState
	Soft raft.SoftState
	// Applied is the last index that the program had applied.
	Applied uint64
	// nextIndex follows the last index in the storage. It is 0 if it is unknown. line is the place of the log line that
	// has it, nil if the recording has it.
	nextIndex uint64
	line      *view.Source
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
	// took is the time of the record.
	took int64
	// appending and applying are set while raft waits for the program to save and to apply.
	appending, applying bool
}

// Message is a raft message.
type Message struct {
	// Message has entries only if it is a forwarded proposal or a read request.
	view.Message
	// Runs has the terms and indexes of the entries of all other messages. The content of these entries is in the members' logs.
	Runs []Run
	// ready is the Ready that has the message, nil for a received one.
	ready *Ready
	// reported is set if the program has called Sent for it, and shown once a step has it.
	reported, shown bool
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

// The kinds of records. cluster/recorder/etcd/format.go describes them.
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
	didSave                    // the program called Saved
	didSend                    // the program called Sent
	didApply                   // the program called Applied
	idle                       // the process was alive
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

const (
	// maxPartBytes is the size of the largest part that a recorder writes: a megabyte and its full buffer.
	maxPartBytes = 18 << 20
	// Each file gives at least one part, even above its share. So all files together have further limits.
	maxTotalBytes, maxParts, maxMembers = 32 << 20, 5000, 64
)

// Read reads recordings. One member can have several files. An incomplete record at the end of a file is ignored,
// because it is normal if the program was killed. If the program has started a new cluster with the same files, only the
// newest cluster is read. It is an error if the decoder fails.
func Read(ctx context.Context, paths []string, o Options) ([]Member, []evidence.Problem, error) {
	var runs [][]Record
	var problems []evidence.Problem
	sizes, total := map[string]int64{}, 0
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			sizes[path] = info.Size()
		}
	}
	// Small files leave their share to the large ones.
	for i, path := range slices.SortedStableFunc(slices.Values(paths), func(a, b string) int { return cmp.Compare(sizes[a], sizes[b]) }) {
		data, from, err := readEnd(path, sizes[path], int64(max(maxBytes-total, 0)/(len(paths)-i)))
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return nil, nil, say.Errorf("open: %w", err)
		}
		if from > 0 {
			problems = append(problems, evidence.Problem{File: path, Offset: from, Text: say.New("The recording is large. Only the part from here on is shown and checked.")})
		}
		r, p := parse(path, data, from)
		runs, problems = append(runs, r...), append(problems, p...)
		if total += len(data); total > maxTotalBytes || len(runs)+len(problems) > maxParts {
			return nil, nil, errTooMany()
		}
	}
	slices.SortStableFunc(runs, func(a, b []Record) int { return cmp.Compare(a[0].Time, b[0].Time) })
	if err := checkOneCluster(runs); err != nil {
		return nil, nil, err
	}
	newest, renewed := newestClusters(runs)
	problems = append(problems, renewed...)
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

func errTooMany() error {
	return say.Errorf("open: the recordings have too many files, starts or members; give fewer files")
}

// readEnd returns the newest parts of a file that fit into share bytes, but at least one, and their offset. A part
// begins with the magic.
func readEnd(path string, size, share int64) ([]byte, int64, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, 0, err
	}
	defer f.Close()
	from := max(size-maxPartBytes, 0)
	data := make([]byte, size-from)
	if _, err := f.ReadAt(data, from); err != nil || size <= share {
		return data, 0, err
	}
	at := len(data) - int(share)
	if i := bytes.Index(data[at:], []byte(magic)); i >= 0 {
		at += i
	} else if at = bytes.LastIndex(data, []byte(magic)); at < 0 {
		return nil, 0, say.Errorf("the end of %s is not a recording", path)
	}
	return bytes.Clone(data[at:]), from + int64(at), nil
}

// joinRuns joins the runs of each member. The runs are sorted by time.
func joinRuns(runs [][]Record) []Member {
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

// parse returns the runs in data, which begins at an offset of a file. A run has the records between two magics, and is never empty.
func parse(path string, data []byte, from int64) (runs [][]Record, problems []evidence.Problem) {
	problem := func(offset int, text *say.Text) {
		problems = append(problems, evidence.Problem{File: path, Offset: from + int64(offset), Text: text})
	}
	next, gap := bytes.Index(data, []byte(magic)), from > 0
	if next != 0 {
		problem(0, say.New("The beginning of the file is not a recording."))
	}
	for next >= 0 && len(runs)+len(problems) <= maxParts {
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
				gap = true
				break // the last record is incomplete
			}
			r, valid := new(decoder).record(data[at+n : at+n+int(length)])
			if first := len(run) == 0; !valid || first != (r.Kind == Started || r.Kind == Continued) {
				problem(at, say.New("The recording is damaged here. The next records, up to one megabyte, are not shown."))
				gap = true
				break
			}
			r.Gap, gap = gap && (r.Kind == Continued || len(runs) == 0), false
			time += r.Time
			r.Time, r.Source = time, view.Source{File: path, Offset: from + int64(at)}
			run = append(run, r)
			at += n + int(length)
		}
		if len(run) > 0 {
			runs = append(runs, run)
		}
	}
	return runs, problems
}
