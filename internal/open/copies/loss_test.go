package copies

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// The directories are from etcd 3.5.16. ash missed 15 puts, which are only in the database of birch.
const newerDatabase = "../testdata/directories/newer-database.tar.xz"

// lossyPlan is like plan, but it goes on after a violation.
func lossyPlan(t *testing.T, s *session.Session, commands string) string {
	t.Helper()
	for _, line := range labtest.Lines(commands) {
		_, err := s.Do(line)
		for errors.As(err, new(*cluster.Violated)) {
			_, err = s.Do(line)
		}
		if err != nil {
			t.Fatal(line, err)
		}
	}
	return plan(t, s, "note done")
}

// withoutLogs returns the directories of "data-lost", in which alpha lacks 30 writes. It damages the WALs of some members.
func withoutLogs(t *testing.T, damaged ...string) string {
	t.Helper()
	dir := backup(t, "data-lost")
	for _, name := range []string{"alpha", "beta", "gamma"} {
		if err := os.Remove(filepath.Join(dir, name+".log")); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range damaged {
		path := filepath.Join(dir, name, "member/wal/0000000000000000-0000000000000000.wal")
		wal, err := os.ReadFile(path)
		if err == nil {
			wal[2000]++
			err = os.WriteFile(path, wal, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestARepairThatDiscardsNewerDataSaysSoFirst(t *testing.T) {
	const (
		discards, may, nothing = "it discards newer data", "it may discard newer data", ""
		stop, ash              = "stop alpha; stop beta; stop gamma;", "stop ash; restart ash alone"
		snapshots              = "../testdata/directories/different-snapshots.tar.xz"
	)
	intact, one, two := withoutLogs(t), withoutLogs(t, "beta"), withoutLogs(t, "beta", "gamma")
	for _, c := range labtest.Sample([]struct{ dir, commands, first, later string }{
		{newerDatabase, ash + "; run 40", discards, "lost writes: at least 15 ("},
		{newerDatabase, ash, discards, "birch has revision 136"},
		{newerDatabase, ash + "; run 40" + strings.Repeat("; put a 1; run 1", 20) + "; add 4; run 20; transfer 4; run 20", discards, "at least 15 ("},
		{newerDatabase, "wipe birch", discards, "DO NOT RUN"},
		{newerDatabase, "run 40", nothing, "no majority"},
		{two, "wipe beta; restart beta; run 60", discards, "at least 28 ("},
		{one, "run 60; remove beta; run 20; transfer alpha; run 20", nothing, "it works"},
		{one, "run 60; stop alpha; stop gamma; restart alpha alone; run 40", nothing, "it works"},
		{intact, stop + "restart alpha alone; run 40", discards, "at least 30 ("},
		{intact, stop + "restart alpha alone; run 40; stop alpha; restart beta alone; run 40", may, "none known; 1 more may have been acknowledged"},
		{filepath.Join(intact, "alpha"), "stop alpha; restart alpha alone; run 40", may, "lost writes: unknown"},
		{intact, "run 60; stop alpha; run 40; remove alpha; run 20", nothing, "lost writes: 0"},
		{intact, stop + "wipe beta", nothing, "no majority"},
		{intact, stop + "wipe beta; wipe gamma", discards, "no majority"},
		{snapshots, stop + "restart alpha alone; run 40", may, "differ"},
		{snapshots, stop + "restart beta alone; run 40", may, filepath.FromSlash("beta/member/wal; lost writes: none known")},
	}, 5) {
		s, _ := lab(t, c.dir)
		text := lossyPlan(t, s, c.commands)
		first, _, _ := strings.Cut(text, "\n")
		if !strings.Contains(first, c.first) || strings.Contains(text, "discard") != (c.first != nothing) || !strings.Contains(strings.ReplaceAll(text, "\n#", ""), c.later) {
			t.Errorf("after %s, want %q in the first line, and %q:\n%.600s", c.commands, c.first, c.later, text)
		}
	}
}
