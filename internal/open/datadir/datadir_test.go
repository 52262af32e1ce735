package datadir

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

func TestMain(m *testing.M) { labtest.Main(m) }

const (
	walName  = "0000000000000000-0000000000000000.wal"
	snapName = "0000000000000002-0000000000000065.snap"
	alphaID  = 0x64aee1ecd2cd09aa
)

// recordings are the incidents of real clusters, with a folder for each member.
const recordings = "../testdata/incidents"

// copyAlpha returns a copy of the directory of a member of etcd 3.5 with 130 puts.
func copyAlpha(t testing.TB) (dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "alpha")
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(recordings, "stalled-leader-with-data", "alpha"))); err != nil {
		t.Fatal(err)
	}
	return dir
}

// read reads the only member in the directories.
func read(t testing.TB, o Options, dirs ...string) *Content {
	t.Helper()
	places, err := Find(dirs...)
	if err != nil {
		t.Fatal(err)
	}
	if len(places) != 1 {
		t.Fatalf("Find returns %v, want one member", places)
	}
	c, err := places[0].Read(context.Background(), o)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// problems returns the problems as lines, with paths relative to dir.
func problems(c *Content, dir string) string {
	var b strings.Builder
	for _, p := range c.Problems {
		name, _ := filepath.Rel(dir, p.File)
		fmt.Fprintf(&b, "%s:%d: %s\n", filepath.ToSlash(name), p.Offset, p.Text)
	}
	return b.String()
}

// state returns the name, the modification time and the checksum of each file in a directory.
func state(t testing.TB, dir string) string {
	t.Helper()
	var b strings.Builder
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		fmt.Fprint(&b, path, " ", info.Mode(), " ", info.ModTime().UnixNano())
		if !d.IsDir() {
			content, err := os.ReadFile(path)
			if err != nil {
				return err
			}
			fmt.Fprintf(&b, " %x", sha256.Sum256(content))
		}
		b.WriteByte('\n')
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestReadsAMemberOfEtcd(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	c := read(t, Options{}, dir)
	d := c.Data
	if len(c.Problems) > 0 {
		t.Errorf("an intact directory has problems:\n%s", problems(c, dir))
	}
	if d.Program != "etcd" || d.Member != alphaID || d.Cluster != 0xdf589155262f8a10 {
		t.Errorf("the member is %x of cluster %x of %s", uint64(d.Member), d.Cluster, d.Program)
	}
	if want := (raftpb.HardState{Term: 3, Vote: 937887316624643689, Commit: 141}); d.Hard != want || d.Applied != 141 {
		t.Errorf("the HardState is %v, and %d is applied", d.Hard, d.Applied)
	}
	if s := d.Snapshot; s == nil || s.Index != 101 || s.Term != 2 || len(s.Config.Voters) != 3 {
		t.Errorf("the snapshot is %+v", s)
	}
	if d.Log.First() != 1 || d.Log.Last() != 141 || len(d.Config.Voters) != 3 {
		t.Errorf("the log has %d..%d, the configuration is %v", d.Log.First(), d.Log.Last(), d.Config)
	}
	if got := fmt.Sprint(d.Names[alphaID], " ", d.Names[0xd040b8b9ac19669], " ", d.Names[0x4fa144323b14869d]); got != "alpha beta gamma" {
		t.Errorf("the names are %v", d.Names)
	}
	for index, want := range map[uint64]string{4: "2/4 empty", 7: "2/7 member alpha is at http://127.0.0.1:31004", 9: "2/9 put k1=(2 bytes)", 141: "3/141 put done=(3 bytes)"} {
		if got := view.SayEntry(d.Log.Entry(index)).String(); got != want {
			t.Errorf("the entry is %q, want %q", got, want)
		}
	}
	if value, _ := d.Keys.Get("after"); value != "(5 bytes)" || d.Keys.Len() != 7 {
		t.Errorf("there are %d keys, and the value of after is %q", d.Keys.Len(), value)
	}
	if len(c.Files) != 3 || c.Files[0].Member != alphaID {
		t.Errorf("the files are %+v", c.Files)
	}
}

// The state machine after the log must be the same as the database, also if the values are hidden.
func TestDatabasesOfRealMembersAgreeWithTheirLogs(t *testing.T) {
	t.Parallel()
	members, err := filepath.Glob(filepath.Join(recordings, "*", "*", "member"))
	if err != nil || len(members) < 10 {
		t.Fatalf("there are only the members %v (%v)", members, err)
	}
	for _, dir := range members {
		for _, values := range []bool{false, true} {
			c := read(t, Options{Values: values}, dir)
			if len(c.Problems) > 0 {
				t.Errorf("%s has problems:\n%s", dir, problems(c, dir))
			}
			if s := replay(t, c.Data); !s.Equal(c.Data.Keys) {
				t.Errorf("%s: the log leads to %v, the database has %v", dir, s.Map(), c.Data.Keys.Map())
			}
		}
	}
}

// replay returns the state machine after all entries that the database has applied.
func replay(t *testing.T, d *evidence.Data) *kv.State {
	t.Helper()
	s := kv.NewState(nil)
	for i := d.Log.First(); i <= d.Applied; i++ {
		if e := d.Log.Entry(i); e.Type == raftpb.EntryNormal && len(e.Data) > 0 {
			next, err := s.Apply(e.Data)
			if err != nil {
				t.Fatal(err)
			}
			s = next
		}
	}
	return s
}

func TestNoValueIsKept(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	with := read(t, Options{Values: true}, dir).Data
	without := read(t, Options{}, dir).Data
	secret, _ := with.Keys.Get("after")
	if secret == "" {
		t.Fatal("the option Values returns no values")
	}
	values := map[string]bool{}
	for i := with.Log.First(); i <= with.Log.Last(); i++ {
		if _, value, ok := strings.Cut(view.DescribeData(with.Log.Entry(i)), "="); ok {
			values[value] = true
		}
	}
	if len(values) < 100 {
		t.Fatalf("the test data has only the values %v", values)
	}
	for value := range values {
		for _, record := range without.Records {
			for _, e := range record.Entries {
				if put := kv.Describe(e.Data); e.Type == raftpb.EntryNormal && strings.HasSuffix(put, "="+value) {
					t.Errorf("the value %q is in %q", value, put)
				}
				if len(value) > 3 && e.Type == raftpb.EntryNormal && bytes.Contains(e.Data, []byte(value)) {
					t.Errorf("the value %q is in %q", value, e.Data)
				}
			}
		}
		for key, kept := range without.Keys.All {
			if kept == value {
				t.Errorf("%s still has the value %q", key, value)
			}
		}
	}
	if without.Snapshot.Data != nil {
		t.Error("the snapshot has data")
	}
}

func TestFindsMembersInAllLayouts(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	member := filepath.Join(dir, "member")
	for _, named := range []string{dir, member, filepath.Join(member, "wal")} {
		c := read(t, Options{}, named)
		if c.Data.Member != alphaID || c.Data.Keys.Len() != 7 || c.Data.Snapshot == nil || len(c.Problems) > 0 {
			t.Errorf("%s: the member is %x, the problems are\n%s", named, uint64(c.Data.Member), problems(c, dir))
		}
	}
	// A WAL in another directory follows its data directory.
	other := filepath.Join(t.TempDir(), "fast-disk")
	if err := os.Rename(filepath.Join(member, "wal"), other); err != nil {
		t.Fatal(err)
	}
	if c := read(t, Options{}, dir, other); c.Data.Member != alphaID || c.Data.Keys.Len() != 7 || len(c.Problems) > 0 {
		t.Errorf("with --wal-dir, the problems are\n%s", problems(c, dir))
	}
	if c := read(t, Options{}, dir); !strings.Contains(problems(c, dir), "There is no WAL.") || c.Data.Keys.Len() != 7 {
		t.Errorf("without the WAL, the problems are\n%s", problems(c, dir))
	}
}

func TestFolderWithoutMemberIsAnError(t *testing.T) {
	t.Parallel()
	empty := t.TempDir()
	if _, err := Find(empty); err == nil || !strings.Contains(err.Error(), "has no files of a member") {
		t.Errorf("an empty folder is %v", err)
	}
	if _, err := Find(filepath.Join(empty, "none")); err == nil || !strings.Contains(err.Error(), "cannot be read") {
		t.Errorf("a folder that does not exist is %v", err)
	}
}

func TestReadsRaftvizsDirectoryWhileItRuns(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	directory, err := disk.Open(dir, disk.Contents{Nodes: 2})
	if err != nil {
		t.Fatal(err)
	}
	defer directory.Close()
	var open []*disk.Files
	for id := view.NodeID(1); id <= 2; id++ {
		files, err := directory.Create(id)
		if err != nil {
			t.Fatal(err)
		}
		open = append(open, files)
		for i := uint64(1); i <= 20; i++ {
			put := kv.Put{Key: "x", Val: fmt.Sprint("value ", i), ID: i}.Encode()
			if _, err := files.Save(raftpb.HardState{Term: 1, Commit: i - 1}, []raftpb.Entry{{Term: 1, Index: i, Data: put}}); err != nil {
				t.Fatal(err)
			}
		}
		snapshot := raftpb.Snapshot{Data: []byte(`{"x":"value 9"}`), Metadata: raftpb.SnapshotMetadata{Index: 9, Term: 1, ConfState: raftpb.ConfState{Voters: []uint64{1, 2}}}}
		if err := files.SaveSnapshot(snapshot); err != nil {
			t.Fatal(err)
		}
	}
	checkTwoMembers(t, dir)
	for _, files := range open {
		if err := files.Close(); err != nil {
			t.Fatal(err)
		}
	}
	before := state(t, dir)
	checkTwoMembers(t, dir)
	if after := state(t, dir); after != before {
		t.Errorf("reading has changed the directory from\n%s\nto\n%s", before, after)
	}
}

// checkTwoMembers reads the directory of TestReadsRaftvizsDirectoryWhileItRuns.
func checkTwoMembers(t *testing.T, dir string) {
	t.Helper()
	places, err := Find(dir)
	if err != nil || len(places) != 2 {
		t.Fatalf("Find returns %v, %v", places, err)
	}
	for i, p := range places {
		c, err := p.Read(context.Background(), Options{})
		if err != nil {
			t.Fatal(err)
		}
		d := c.Data
		x, _ := d.Keys.Get("x")
		got := fmt.Sprintln(d.Program, d.Member, d.Hard.Commit, d.Log.First(), d.Log.Last(), d.Applied, d.Config, x, view.SayEntry(d.Log.Entry(20)))
		if want := fmt.Sprintf("raftviz n%d 19 1 20 9 voters=(n1 n2) (7 bytes) 1/20 put x=(8 bytes)\n", i+1); got != want {
			t.Errorf("the member is\n%s, want\n%s", got, want)
		}
		if len(c.Problems) > 0 {
			t.Errorf("the problems are\n%s", problems(c, dir))
		}
	}
}

func TestDecoderDescribesEntriesOfOtherPrograms(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("the decoder is a shell script")
	}
	dir := filepath.Join(t.TempDir(), "raftexample-3")
	writeWAL(t, dir, nil, 1, slices.Values([][]byte{[]byte("one"), []byte("two"), []byte("three")}))
	for _, test := range []struct{ decoder, want, problem string }{
		{`sh -c 'while read line; do echo "OK|<$line>"; done'`, "<6f6e65> <74776f> <7468726565>", ""},
		{`sh -c 'while read line; do echo "ERROR|$line"; done'`, "ERROR: 6f6e65 ERROR: 74776f ERROR: 7468726565", ""},
		{`sh -c 'read line; echo first; echo broken >&2; exit 1'`, "first (3 bytes: two) (5 bytes: three)", "has failed after 1 of 3 entries: broken."},
		{`a-program-that-does-not-exist`, "(3 bytes: one) (3 bytes: two) (5 bytes: three)", "has failed after 0 of 3 entries"},
		{"", "(3 bytes: one) (3 bytes: two) (5 bytes: three)", ""},
	} {
		c := read(t, Options{Decoder: test.decoder}, dir)
		var got []string
		for i := c.Data.Log.First(); i <= c.Data.Log.Last(); i++ {
			got = append(got, view.DescribeData(c.Data.Log.Entry(i)))
		}
		if all := strings.Join(got, " "); all != test.want {
			t.Errorf("%s: the entries are %s, want %s", test.decoder, all, test.want)
		}
		if text := problems(c, dir); !strings.Contains(text, test.problem) || (test.problem == "") != (text == "") {
			t.Errorf("%s: the problems are %q, want %q", test.decoder, text, test.problem)
		}
		if c.Data.Member != 3 || c.Data.Program != "raftexample" {
			t.Errorf("the member is %v of %s", c.Data.Member, c.Data.Program)
		}
	}
}

func TestTheNameOfADirectoryGivesTheMemberOfAWALWithoutMetadata(t *testing.T) {
	t.Parallel()
	for folder, want := range map[string]view.NodeID{"raftexample-2": 2, "node-3/wal": 3, "mine/wal": 0} {
		root := t.TempDir()
		if err := os.MkdirAll(filepath.Dir(filepath.Join(root, folder)), 0o700); err != nil {
			t.Fatal(err)
		}
		writeWAL(t, filepath.Join(root, folder), nil, 1, slices.Values([][]byte{[]byte("one")}))
		c := read(t, Options{}, root)
		if warns := strings.Contains(problems(c, root), "do not name their member"); c.Data.Member != want || warns != (want == 0) {
			t.Errorf("%s belongs to %v, with the problems %q; want %v", folder, c.Data.Member, problems(c, root), want)
		}
	}
}
