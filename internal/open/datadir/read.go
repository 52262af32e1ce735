package datadir

import (
	"cmp"
	"context"
	"encoding/json"
	"io/fs"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Options say how a directory is read.
type Options struct {
	// Values keeps the values of keys. If it is not set, kv.Hide replaces them while the files are read.
	Values bool
	// Decoder is a command that describes the entries of a program other than etcd. "" means that there is none. It
	// works like the decoder of etcd-dump-logs, and is started once for each member. Each line of its input is the data
	// of one entry in hexadecimal digits. For each of them, it writes one line: "status|text" or only a text.
	Decoder string
	// Progress is called from time to time. done is the number of bytes that were read, and total is the size of
	// the database and the WAL, as far as it is known. Progress can be nil.
	Progress func(done, total int64)
}

// Content has everything that was read from the files of one member.
type Content struct {
	Data *evidence.Data
	// Files are the files that were read. evidence.Record.File is an index in this list.
	Files []evidence.File
	// Problems are in the order in which they were found.
	Problems []evidence.Problem
}

// Read reads the files of one member. It returns an error only if ctx ends. If files are damaged or missing, the
// content has everything that could be read, and Problems says what is wrong.
func (p Place) Read(ctx context.Context, o Options) (*Content, error) {
	r := &reader{
		ctx: ctx, place: p, options: o, etcd: newDatabase(false).files,
		Content: Content{Data: &evidence.Data{Dir: p.Dir, Names: view.Names{}}},
	}
	// A running member can write meanwhile. The database is read before the WAL, so that the WAL has all entries that
	// were applied to the database.
	r.total = 1 // the progress is not complete between two files
	defer r.advance(1)
	if p.Snap != "" {
		r.readDatabase(filepath.Join(p.Snap, databaseName))
	}
	if p.WAL != "" {
		if err := r.readWAL(); err != nil {
			return nil, err
		}
	} else {
		r.problem(p.Dir, 0, say.New("There is no WAL. If the member runs with --wal-dir, also give that directory."))
	}
	r.identify()
	if o.Decoder != "" && r.Data.Program != etcd {
		if err := r.decode(); err != nil {
			return nil, err
		}
	}
	if r.Data.Program == etcd {
		r.readAnnouncements()
	}
	r.readSnapshot()
	r.Data.Log = r.buildLog()
	if r.Data.Program == etcd {
		r.checkDatabase()
	}
	r.Data.First = r.firstConfiguration()
	r.Data.Config = cmp.Or(r.storedConfiguration(), r.configuration(r.Data.Committed()))
	for i := range r.Files {
		r.Files[i].Member = r.Data.Member
	}
	for i := range r.Problems {
		r.Problems[i].Member = r.Data.Member
	}
	return &r.Content, ctx.Err()
}

// reader reads the files of one member.
type reader struct {
	Content
	ctx     context.Context
	place   Place
	options Options
	// metadata is the first record of the WAL, nil if there is none.
	metadata []byte
	// firstSegment is the oldest file of the WAL, the zero value if there is none.
	firstSegment segment
	// unreadWAL is set if the WAL was not read to its end.
	unreadWAL bool
	// brokenWAL and brokenDatabase are set if these files prevent a start.
	brokenWAL, brokenDatabase bool
	// snapshots are the WAL's snapshot records. readSnapshot removes those after the commit index, which etcd ignores.
	snapshots []snapshotRecord
	// etcd becomes Data.Etcd. database is the file that was read for it, and stored has the members in that file.
	etcd     repair.Files
	database fs.FileInfo
	stored   map[view.NodeID]repair.Member
	// done is the number of bytes that are read, and total that of all files so far.
	done, total int64
}

// advance reports that more bytes are read.
func (r *reader) advance(bytes int64) {
	const step = 1 << 20
	if r.done += bytes; r.options.Progress != nil && (r.done%step < bytes || r.done == r.total) {
		r.options.Progress(r.done, r.total)
	}
}

// uncertain adds a problem because of which it is unknown how the member starts.
func (r *reader) uncertain(file string, text *say.Text) {
	r.problem(file, 0, text)
	r.etcd.Doubt = text
}

func (r *reader) problem(file string, offset int64, text *say.Text) {
	r.Problems = append(r.Problems, evidence.Problem{File: file, Offset: offset, Text: text})
}

// unusable adds a problem of the WAL that prevents the member from starting.
func (r *reader) unusable(file string, offset int64, text *say.Text) {
	r.brokenWAL = true
	r.preventStart(file, offset, text)
}

// unusableDatabase is like unusable, for the database.
func (r *reader) unusableDatabase(file string, text *say.Text) {
	r.brokenDatabase = true
	r.preventStart(file, 0, text)
}

func (r *reader) preventStart(file string, offset int64, text *say.Text) {
	r.problem(file, offset, text)
	r.Problems[len(r.Problems)-1].Unusable = true
	r.Data.Unusable, r.Data.Damage = true, cmp.Or(r.Data.Damage, text)
}

// file adds a file to the list, and returns its index.
func (r *reader) file(path string, size int64) int32 {
	r.Files = append(r.Files, evidence.File{Path: path, Bytes: size})
	return int32(len(r.Files) - 1)
}

// The values of evidence.Data.Program.
const etcd, raftexample, raftviz = "etcd", "raftexample", "raftviz"

// lastNumber finds the member in the path of a WAL: raftexample-3, or node-3/wal of the small node.
var lastNumber = regexp.MustCompile(`([0-9]+)(?:/+wal)?/*$`)

// identify finds out which program and which member wrote the files. The metadata of the WAL says it: raftviz writes
// its own name and the member's number, etcd writes the IDs of the member and of the cluster, and raftexample writes
// nothing.
func (r *reader) identify() {
	d := r.Data
	if name, ok := strings.CutPrefix(string(r.metadata), "raftviz n"); ok {
		id, _ := strconv.ParseUint(name, 10, 64)
		d.Program, d.Member = raftviz, view.NodeID(id)
		return
	}
	if len(r.metadata) > 0 || r.hasDatabaseFile() || r.isInMemberFolder() {
		d.Program = etcd
		for m := r.metadata; len(m) > 0; {
			number, kind, n := protowire.ConsumeTag(m)
			if n < 0 || kind != protowire.VarintType {
				break
			}
			id, size := protowire.ConsumeVarint(m[n:])
			if size < 0 {
				break
			}
			switch number {
			case 1:
				d.Member = view.NodeID(id)
			case 2:
				d.Cluster = id
			}
			m = m[n+size:]
		}
		return
	}
	d.Program = raftexample
	if digits := lastNumber.FindStringSubmatch(filepath.ToSlash(r.place.WAL)); digits != nil {
		id, _ := strconv.ParseUint(digits[1], 10, 64)
		d.Member = view.NodeID(id)
		return
	}
	r.problem(d.Dir, 0, say.New("The files do not name their member, so it is called n0. End the directory's name with the member's number."))
}

// readMember adds the name of a member from etcd's JSON description.
func readMember(names view.Names, description []byte) {
	var m struct {
		ID   uint64 `json:"id"`
		Name string `json:"name"`
	}
	if json.Unmarshal(description, &m) == nil && m.ID != 0 && m.Name != "" {
		names[view.NodeID(m.ID)] = m.Name
	}
}
