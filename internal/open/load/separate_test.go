package load

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/repair"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// pairsOf matches arguments such as "p=dir w=ash". A path is a data directory without a WAL ("dir"), an empty folder, the WAL of
// a member, or a "whole" directory of one. No contents fit. The result is like "p+w".
func pairsOf(arguments string) string {
	names := view.Names{1: "ash", 2: "birch", 3: "cedar", 4: ""}
	if !strings.Contains(arguments, "+unnamed") {
		delete(names, 4)
	}
	f := &inputs{follows: map[string]string{}}
	var places []datadir.Place
	var data []*datadir.Content
	for word := range strings.FieldsSeq(strings.TrimSuffix(arguments, "+unnamed")) {
		path, kind, _ := strings.Cut("/"+word, "=")
		f.follows[f.lastNamed], f.lastNamed = path, path
		name, isWhole := strings.CutPrefix(kind, "whole-")
		p := datadir.Place{Dir: path, WAL: path}
		switch {
		case kind == "empty":
			f.empty = append(f.empty, path)
			continue
		case kind == "dir":
			p.WAL, p.Snap = "", path
		case isWhole:
			p.Snap = path
		}
		places, data = append(places, p), append(data, &datadir.Content{Data: &evidence.Data{Dir: path, Member: names.Find(name), Names: names}})
	}
	m := f.newMatcher(places, data)
	pairs := m.matchAll(f.follows)
	lost, _ := m.matchEmpty(f.follows)
	var all []string
	for _, p := range slices.Concat(pairs, lost) {
		all = append(all, p.dir.Dir[1:]+"+"+p.wal.Dir[1:])
	}
	return strings.Join(all, " ")
}

func TestAWALIsPairedOnlyByARuleThatApplies(t *testing.T) {
	t.Parallel()
	for arguments, want := range map[string]string{
		// The name of the member.
		"x=birch y=ash ash=dir birch=dir":          "ash+y birch+x",
		"x=birch y=ash ash=dir birch=dir +unnamed": "ash+y birch+x",
		"x=birch y=ash a-/ash=dir b-/birch=dir":    "a-/ash+y b-/birch+x",
		"y=ash ash/b-=dir +unnamed":                "ash/b-+y",
		"x=birch y=ash ash-birch=dir":              "",
		"y=ash 1/ash=dir 2/ash=dir":                "",
		"y=ash p=dir":                              "",
		"y=unread ash=dir":                         "",
		"y=unread p=dir":                           "",
		// A shared folder.
		"1/w=ash 1/d=dir 2/w=birch 2/d=dir": "1/d+1/w 2/d+2/w",
		"1/w=ash 1/d=dir":                   "",
		// The order.
		"p=dir x=ash q=dir y=birch":     "p+x q+y",
		"p=dir q=dir x=ash y=birch":     "",
		"birch=dir x=ash":               "",
		"p=dir x=empty q=dir y=birch":   "q+y p+x",
		"x=empty p=dir":                 "",
		"ash/w=empty q=dir ash/d=dir":   "ash/d+ash/w",
		"birch=dir ash/w=empty":         "",
		"ash=dir birch/w=empty x=cedar": "",
		// The last two.
		"x=ash p=dir b=whole-birch c=whole-cedar":       "p+x",
		"x=ash p=dir b=whole-birch":                     "",
		"x=ash p=dir c=whole-cedar":                     "",
		"x=ash p=dir q=dir b=whole-birch c=whole-cedar": "",
		"x=ash y=birch p=dir c=whole-cedar":             "",
	} {
		if got := pairsOf(arguments); got != want {
			t.Errorf("%s: the pairs are %q, want %q", arguments, got, want)
		}
	}
}

func TestContentsFitOnlyIfTheWALContinuesTheDatabase(t *testing.T) {
	t.Parallel()
	dir := func(snapshot, applied uint64) *half {
		files := &repair.Files{Snapshot: snapshot, Keys: kv.Database{Applied: applied, Revision: 5}.State(nil, nil), Sums: []repair.Sum{{Revision: 5}}}
		return &half{Data: &evidence.Data{Applied: applied, Etcd: files}}
	}
	wal := func(snapshot, last uint64) *half {
		return &half{Data: &evidence.Data{Records: []evidence.Record{{SnapshotIndex: snapshot}, {}}, Log: view.NewLog(last, 2), Etcd: &repair.Files{}}}
	}
	damagedDir, damagedWAL, foreignWAL := dir(20, 25), wal(20, 30), wal(20, 30)
	damagedDir.Etcd.Sums, damagedWAL.Etcd.UnreadWAL, foreignWAL.Etcd = nil, true, nil
	for name, c := range map[string]struct {
		dir, wal *half
		fits     bool
	}{
		"at the snapshot":           {dir(20, 20), wal(20, 30), true},
		"at the end of the WAL":     {dir(20, 30), wal(20, 30), true},
		"at a received snapshot":    {dir(40, 40), wal(40, 30), true},
		"before the snapshot":       {dir(20, 19), wal(20, 30), false},
		"after the end of the WAL":  {dir(20, 31), wal(20, 30), false},
		"another snapshot":          {dir(21, 25), wal(20, 30), false},
		"a damaged database":        {damagedDir, wal(20, 30), false},
		"a damaged WAL":             {dir(20, 25), damagedWAL, false},
		"the WAL of other programs": {dir(20, 25), foreignWAL, false},
	} {
		if contentsFit(c.dir, c.wal) != c.fits {
			t.Errorf("%s: want %t", name, c.fits)
		}
	}
}

// copyAlpha copies a folder of a whole data directory, and returns the copy.
func copyAlpha(t *testing.T, folder, to string) string {
	t.Helper()
	if err := os.CopyFS(to, os.DirFS(incidents+"stalled-leader-with-data/alpha/"+folder)); err != nil {
		t.Fatal(err)
	}
	return to
}

func TestTheReportNotesAPairThatOnlyTheContentsSuggest(t *testing.T) {
	t.Parallel()
	for name, isAssumed := range map[string]bool{"alpha": false, "p": true} {
		dir := t.TempDir()
		copyAlpha(t, "member/snap", filepath.Join(dir, name, "member/snap"))
		e := open(t, copyAlpha(t, "member/wal", filepath.Join(dir, "x")), filepath.Join(dir, name))
		isNoted := slices.ContainsFunc(e.Problems, func(p evidence.Problem) bool { return strings.Contains(p.Text.String(), "raftviz assumes") })
		if summary(e) != "alpha+D beta gamma" || isNoted != isAssumed {
			t.Errorf("%s: the members are %s, and the problems %v", name, summary(e), e.Problems)
		}
	}
}

func TestOnlyAFolderMemberWithoutAWALIsADataDirectoryAtAnyDepth(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	copyAlpha(t, "member/snap", filepath.Join(dir, "1/2/other/snap"))
	copyAlpha(t, "member/snap", filepath.Join(dir, "1/2/other/wal/member"))
	if e := open(t, dir, incidents+"stalled-leader-with-data/beta.log"); strings.Contains(summary(e), "+D") {
		t.Errorf("the members are %s", summary(e))
	}
	copyAlpha(t, "", filepath.Join(dir, "1/2/whole"))
	if e := open(t, dir); summary(e) != "alpha+D beta gamma" || len(e.Problems) > 0 {
		t.Errorf("the members are %s, and the problems %v", summary(e), e.Problems)
	}
}

func TestTheLogsNameTheOwnerOfAFolderMember(t *testing.T) {
	t.Parallel()
	m := &merger{e: &evidence.Evidence{Lines: []evidence.Line{
		{Member: 1, Text: &evidence.Text{DataDir: `C:\n1\data`}}, {Member: 2}, {Member: 2, Text: &evidence.Text{Reason: "EOF"}},
	}}}
	c := &datadir.Content{Data: &evidence.Data{Dir: "/n1/data/member"}}
	if id := m.ownerOf(c, nil); id != 0 {
		t.Errorf("the owner is %v, although only one member has logged its directory", id)
	}
	m.e.Lines[2].Text.DataDir = `C:\n2\data`
	if id := m.ownerOf(c, nil); id != 1 {
		t.Errorf("the owner is %v", id)
	}
}

func TestFilesOfOtherProgramsGetNoOwnerByTheirName(t *testing.T) {
	t.Parallel()
	if lacksID(&evidence.Data{Program: "raftexample"}) {
		t.Error("a directory of raftexample is taken for one of etcd")
	}
}

func TestAFolderThatCannotBeReadIsNotEmpty(t *testing.T) {
	t.Parallel()
	if isEmpty(filepath.Join(t.TempDir(), "absent")) {
		t.Error("its WAL would count as lost")
	}
}

func TestAWholeNameCountsBeforeANameThatIsAPartOfIt(t *testing.T) {
	t.Parallel()
	names := view.Names{1: "etcd", 2: "etcd-2"}
	for path, want := range map[string]view.NodeID{"/etcd": 1, "/etcd-2": 2, "/etcd-2.etcd": 2, "/etcd-2/data": 2, "/old-etcd-2": 0} {
		if got := memberInPath(path, names); got != want {
			t.Errorf("%s belongs to %d, want %d", path, got, want)
		}
	}
}
