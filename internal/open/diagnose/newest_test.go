package diagnose

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// The directories are from etcd 3.5.16. ash missed 15 puts, and the WAL of birch is damaged before them.
func TestTheNewestDataComesFirstAlthoughItsMemberCannotStart(t *testing.T) {
	t.Parallel()
	r := Of(read(t, "../testdata/directories/newer-database.tar.xz"))
	check(t, r, "the newest data in these files is the database of birch, at revision 136; no member can start with it as it is",
		"birch/member/snap/db", "--skip-hash-check", "birch 136, ash 121", "of which at least 15 are writes", "keep that of birch")
	for _, in := range r.Incidents {
		if in.destructive != nil {
			t.Errorf("the report advises: %s", in.destructive)
		}
	}
}

// damage changes a file of a data directory. If change returns nil, the file is deleted.
type damage struct {
	file   string
	change func([]byte) []byte
}

const firstWAL = "member/wal/0000000000000000-0000000000000000.wal"

func flipped(at int) damage {
	return damage{firstWAL, func(b []byte) []byte { b[at]++; return b }}
}

// damaged returns a copy of a directory of "data-lost", in which alpha lacks 30 writes. The other databases have 28
// of them, from 29 entries.
func damaged(t *testing.T, member, folder string, all ...damage) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), folder)
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(incidents, "data-lost", member))); err != nil {
		t.Fatal(err)
	}
	for _, d := range all {
		path := filepath.Join(dir, d.file)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if content = d.change(content); content == nil {
			err = os.Remove(path)
		} else {
			err = os.WriteFile(path, content, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestTheKindOfDamageToTheWALsDoesNotHideTheNewestDatabase(t *testing.T) {
	cases := map[string]damage{
		"in the metadata": flipped(30), "in the first entries": flipped(300), "early": flipped(2000), "late": flipped(3000),
		"cut":     {firstWAL, func(b []byte) []byte { return b[:2952] }},
		"zeros":   {firstWAL, func(b []byte) []byte { clear(b); return b }},
		"deleted": {firstWAL, func([]byte) []byte { return nil }},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		d := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			alpha, beta := damaged(t, "alpha", "alpha"), damaged(t, "beta", "beta", d)
			r := Of(read(t, alpha, beta, damaged(t, "gamma", "host3", d)))
			text, stale := r.String(), r.Copies[len(r.Copies)-1]
			if !strings.HasPrefix(text, "the newest data in these files is the database of") || strings.Contains(text, "keep that of alpha") ||
				stale.Last != 23 || stale.Lost != 29 || stale.Writes.Count != 28 {
				t.Errorf("the last copy lacks %d entries and %d writes:\n%s", stale.Lost, stale.Writes.Count, text)
			}
			text = Of(read(t, alpha, beta, damaged(t, "gamma", "gamma"))).String()
			if strings.Contains(text, "snapshot restore") || !strings.Contains(text, "keep that of gamma") {
				t.Errorf("gamma is intact, and has all writes:\n%s", text)
			}
		})
	}
}

func TestADamagedDatabaseIsNotRestored(t *testing.T) {
	t.Parallel()
	zeros := damage{"member/snap/db", func(b []byte) []byte { clear(b); return b }}
	beta := damaged(t, "beta", "beta", zeros)
	r := Of(read(t, damaged(t, "alpha", "alpha"), beta))
	check(t, r, "the newest data that a repair can keep is in the WAL of beta, which is whole: "+filepath.Join(beta, "member/wal"), "beta unknown")
	if text := r.String(); strings.Contains(text, "snapshot restore") || strings.Contains(text, "keep that of alpha") {
		t.Error(text)
	}
}

func TestEntriesThatCannotBeReadAreNotZeroWrites(t *testing.T) {
	t.Parallel()
	e := read(t, damaged(t, "alpha", "alpha"), damaged(t, "beta", "beta", flipped(2000)))
	ofMember(e, "beta").Etcd.Sums = nil // only the applied index was read
	check(t, Of(e), "the newest data in these files is that of beta, which cannot start", "29 committed entries, of which an unknown number are writes", "2     unknown\n")
}

func TestADatabaseWithoutAWALIsFoundDeepInAFolder(t *testing.T) {
	t.Parallel()
	beta := damaged(t, "beta", "var/lib/etcd", damage{firstWAL, func([]byte) []byte { return nil }})
	r := Of(read(t, damaged(t, "alpha", "alpha"), filepath.Join(beta, "../../..")))
	if text := r.String(); !strings.HasPrefix(text, "the newest data in these files is the database of "+beta) {
		t.Error(text)
	}
}
