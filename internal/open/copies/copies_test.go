package copies

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
)

func TestMain(m *testing.M) { labtest.MainWithSmallWAL(m) }

// backup returns a folder with the data directories of a recorded incident: alpha, beta and gamma.
func backup(t *testing.T, incident string) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../testdata/incidents/"+incident)); err != nil {
		t.Fatal(err)
	}
	return dir
}

func read(t *testing.T, paths ...string) *evidence.Evidence {
	t.Helper()
	e, err := load.Open(context.Background(), paths, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// lab returns a session for a lab from the data directories in a folder, and the members by their names.
func lab(t *testing.T, dir string, outdated ...string) (*session.Session, map[string]view.NodeID) {
	t.Helper()
	e := read(t, dir)
	ids := map[string]view.NodeID{}
	for id, name := range e.Names() {
		ids[name] = id
	}
	l, err := Start(e, 1, State{Restored: say.Each(outdated, func(name string) view.NodeID { return ids[name] })})
	if err != nil {
		t.Fatal(err)
	}
	s := session.Copied(l, func(dir string) (*fromcopies.Copy, error) { return Read(dir, datadir.Options{}) })
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s, ids
}

// do runs lines. The last one must fail with an error that has the text want, or succeed if want is "".
func do(t *testing.T, s *session.Session, want string, lines ...string) {
	t.Helper()
	for i, line := range lines {
		_, err := s.Do(line)
		switch {
		case i < len(lines)-1 || want == "":
			if err != nil {
				t.Fatalf("%s: %v", line, err)
			}
		case err == nil || !strings.Contains(s.View().Names.Printer().Say(err), want):
			t.Fatalf("%s: the error is %v, want %s", line, err, want)
		}
	}
}

// The configuration with the fourth member is committed, but the commit index in the WAL does not cover it.
func TestTwoOfFourMembersNeverElectALeader(t *testing.T) {
	s, _ := lab(t, backup(t, "member-that-never-started"))
	do(t, s, "", "crash alpha", "run 200")
	for i := range s.Lab().Len() {
		if leader := s.Lab().Step(i).Leader(); leader != 0 {
			t.Fatalf("%v leads in step %d", leader, i)
		}
	}
}

func TestRemovingTheMemberThatNeverStartedMakesTheClusterSurviveAFailure(t *testing.T) {
	s, ids := lab(t, backup(t, "member-that-never-started"))
	var missing *view.Node
	for _, n := range s.View().Nodes {
		if s.View().Names[n.ID] == "" {
			missing = n
		}
	}
	if missing == nil || missing.Up || missing.Log.Last() != 0 {
		t.Fatalf("the member that never started is %+v", missing)
	}
	do(t, s, "", "until leader != 0", "remove "+missing.ID.String(), "run 5", "crash alpha", "run 50", "put x 1", "run 5",
		"restart alpha", "run 5", "add 5", "run 5", `expect node(5).kv["x"] == "1"`, "expect len(leaders) == 1")
	if n := s.View().Node(ids["alpha"]); n.Config.Has(missing.ID) || n.KV.Len() < 6 {
		t.Errorf("after its restart, alpha has the configuration %v and %d keys", n.Config, n.KV.Len())
	}
}

func TestUndoNamesAMember(t *testing.T) {
	s, _ := lab(t, backup(t, "never-started"))
	do(t, s, "", "crash alpha")
	if output, err := s.Do("undo"); err != nil || !strings.Contains(say.English(output), `"crash alpha"`) {
		t.Errorf("undo says %v, %v", output, err)
	}
}

func TestAnErrorListsMembersByName(t *testing.T) {
	s, _ := lab(t, backup(t, "never-started"))
	do(t, s, "these nodes are up: gamma", "crash alpha", "crash beta", "tick beta")
}

func TestAnOldCopyPanicsOnlyWhileTheOthersRemember(t *testing.T) {
	dir := backup(t, "data-lost")
	s, ids := lab(t, dir, "alpha")
	do(t, s, "", "restart alpha", "run 3")
	if n := s.View().Node(ids["alpha"]); n.Up || !strings.Contains(n.Failure.String(), "tocommit(56) is out of range [lastIndex(23)]") {
		t.Errorf("alpha is up: %v; its failure is %v", n.Up, n.Failure)
	}

	s, ids = lab(t, dir)
	do(t, s, "", "run 40", "expect len(leaders) == 1")
	if n := s.View().Node(ids["alpha"]); !n.Up || n.Log.Last() < 55 || len(s.View().Violations) > 0 {
		t.Errorf("alpha is up: %v, and its log ends at %d; violations: %v", n.Up, n.Log.Last(), s.View().Violations)
	}
	// The same files again, now that the others remember what alpha has acknowledged.
	do(t, s, "is a data directory of beta", "crash alpha", "restore alpha "+filepath.Join(dir, "beta"))
	do(t, s, "", "restore alpha "+filepath.Join(dir, "alpha"), "run 3")
	if n := s.View().Node(ids["alpha"]); n.Up || !strings.Contains(n.Failure.String(), "is out of range [lastIndex(23)]") {
		t.Errorf("after restore, alpha is up: %v; its failure is %v", n.Up, n.Failure)
	}
}

// A restart would panic, before the first time as after it.
func TestWhyProposesToReplaceAMemberWithAnOldCopy(t *testing.T) {
	s, _ := lab(t, backup(t, "data-lost"), "alpha")
	for range 2 {
		output, err := s.Do("why alpha")
		if err != nil {
			t.Fatal(err)
		}
		text := s.View().Names.Printer().Say(output)
		if strings.Contains(text, "restart") || !strings.Contains(strings.Join(strings.Fields(text), " "), "try remove alpha, run 1, add 4") {
			t.Errorf("why alpha says\n%s", text)
		}
		do(t, s, "", "restart alpha", "run 3")
	}
}

func TestStartingTheWrongCopyAloneLosesWrites(t *testing.T) {
	for _, test := range []struct{ alone, want string }{
		{"alpha", "alpha leads term 3, but lacks 30 writes from before the start, which beta had committed: pear, quince,"},
		{"beta", ""},
		{"gamma", ""},
	} {
		t.Run(test.alone, func(t *testing.T) {
			s, ids := lab(t, backup(t, "data-lost"))
			do(t, s, "", "crash alpha", "crash beta", "crash gamma")
			do(t, s, test.want, "restart "+test.alone+" alone", "run 20")
			if leader := s.View().Leader(); leader != ids[test.alone] {
				t.Fatalf("%v leads", leader)
			}
			if test.want != "" {
				return
			}
			// A removed member stops when it hears of it. A new one can join.
			do(t, s, "", "restart alpha", "run 40", "add 5", "run 5", "put x 1", "run 5", `expect node(5).kv["x"] == "1"`)
			if n := s.View().Node(ids["alpha"]); n.Up || !n.Removed || len(s.View().Violations) > 0 {
				t.Errorf("alpha is up: %v, removed: %v; violations: %v", n.Up, n.Removed, s.View().Violations)
			}
		})
	}
}

// The restored member has forgotten what it had acknowledged. With its vote, a member can lead that lacks
// committed entries, and nothing panics.
func TestAVoteOfARestoredMemberCanLoseWritesWithoutAPanic(t *testing.T) {
	e := read(t, backup(t, "data-lost"))
	all, err := of(e)
	if err != nil {
		t.Fatal(err)
	}
	for i := range all {
		if all[i].Name == "gamma" { // it was slow when beta and alpha had the last entries
			all[i].Log, all[i].Hard.Commit = all[i].Log.UpTo(40), 40
		}
	}
	l, err := cluster.Restore(fromcopies.EtcdSettings(), all)
	if err != nil {
		t.Fatal(err)
	}
	s := session.Copied(l, nil)
	defer s.Close()
	do(t, s, "gamma leads term 3, but lacks 14 writes from before the start, which beta had committed: ", "crash beta", "run 60")
	for _, n := range s.View().Nodes {
		if n.Failure != nil {
			t.Errorf("%v panicked: %v", n.ID, n.Failure)
		}
	}
}

// After the start, the lab needs the original files no more.
func TestBranchesStartFromTheCopiesInMemory(t *testing.T) {
	dir := backup(t, "data-lost")
	s, _ := lab(t, dir, "alpha")
	do(t, s, "", "run 5", "restore alpha "+filepath.Join(dir, "alpha"), "run 5")
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	do(t, s, "", "fork again")
	same, err := s.Do("diff main")
	if err != nil || strings.Count(say.English(same), ": the same\n") != 4 {
		t.Errorf("the branch differs: %s (%v)", say.English(same), err)
	}
	do(t, s, "", "goto 0", "put x 1")
	if n := len(s.Branches()); n != 3 {
		t.Errorf("there are %d branches, want one more for the command at step 0", n)
	}
	do(t, s, "raftviz open --lab --run SCRIPT DIR...", "save "+filepath.Join(t.TempDir(), "a.raft"))
}

func TestTheOriginalsDoNotChange(t *testing.T) {
	dir := backup(t, "data-lost")
	before := state(t, dir)
	s, _ := lab(t, dir, "alpha")
	do(t, s, "", "restart alpha", "run 5", "restore alpha "+filepath.Join(dir, "alpha"), "run 5", "wipe alpha", "crash beta", "restart beta alone")
	if after := state(t, dir); after != before {
		t.Errorf("the files were\n%s\nand are\n%s", before, after)
	}
}

// state returns the names, sizes, times and contents of all files.
func state(t *testing.T, dir string) string {
	t.Helper()
	var b strings.Builder
	err := filepath.WalkDir(dir, func(path string, f fs.DirEntry, err error) error {
		info, statErr := f.Info()
		b.WriteString(path + info.ModTime().String())
		if f.Type().IsRegular() {
			data, readErr := os.ReadFile(path)
			b.Write(data)
			err = errors.Join(err, readErr)
		}
		return errors.Join(err, statErr)
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// A real member would not start from these files either.
func TestAMemberWithDamagedFilesStaysDown(t *testing.T) {
	dir := backup(t, "data-lost")
	path := filepath.Join(dir, "gamma/member/wal/0000000000000000-0000000000000000.wal")
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	data[3000] ^= 0xff
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	s, _ := lab(t, dir)
	do(t, s, "gamma cannot start from its damaged files", "run 40", "expect leader != 0", "restart gamma")
	do(t, s, "", "wipe gamma", "restart gamma", "run 5", `expect node("gamma").commit == node("beta").commit`)
}

func TestStartSaysWhatIsMissing(t *testing.T) {
	dir := backup(t, "data-lost")
	if _, err := Start(read(t, filepath.Join(dir, "alpha.log")), 1, State{}); err == nil || !strings.Contains(err.Error(), "logs are not enough") {
		t.Errorf("without data directories, the error is %v", err)
	}
	e := read(t, filepath.Join(dir, "beta"), filepath.Join(dir, "gamma"))
	for _, m := range e.Members {
		if m.Data == nil {
			if _, err := Start(e, 1, State{Restored: []view.NodeID{m.ID}}); err == nil || !strings.Contains(err.Error(), "there is no data directory") {
				t.Errorf("for an old copy that is not given, the error is %v", err)
			}
		}
	}
}
