package datadir

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"raftviz/cluster/repair"
)

// update changes a bucket in the database of a data directory.
func update(t *testing.T, dir, bucket string, change func(*bbolt.Bucket) error) {
	db, err := bbolt.Open(filepath.Join(dir, "member/snap/db"), 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true})
	must(t, err)
	must(t, errors.Join(db.Update(func(tx *bbolt.Tx) error { return change(tx.Bucket([]byte(bucket))) }), db.Close()))
}

func setApplied(t *testing.T, dir string, index uint64) {
	update(t, dir, "meta", func(b *bbolt.Bucket) error {
		return b.Put([]byte("consistent_index"), binary.BigEndian.AppendUint64(nil, index))
	})
}

func TestEtcdNeedsADatabaseThatCoversItsSnapshot(t *testing.T) {
	t.Parallel()
	for changes, want := range map[string]string{
		"missing":         "missing or empty",
		"zeroed":          "it is damaged",
		"old":             "older than the snapshot",
		"received old":    "",
		"received zeroed": "it is damaged",
		"missing no-snap": "",
		"old no-snap":     "",
		"3.7 no-snap":     "",
		"3.7 old no-snap": "older than the snapshot",
	} {
		dir := copyAlpha(t)
		snap := filepath.Join(dir, "member/snap")
		content, err := os.ReadFile(filepath.Join(snap, "db"))
		must(t, err)
		for change := range strings.FieldsSeq(changes) {
			switch change {
			case "missing":
				must(t, os.Remove(filepath.Join(snap, "db")))
			case "zeroed":
				must(t, os.WriteFile(filepath.Join(snap, "db"), make([]byte, len(content)), 0o600))
			case "old":
				setApplied(t, dir, 9)
			case "received":
				must(t, os.WriteFile(filepath.Join(snap, snapName[17:]+".db"), content, 0o600))
			case "no-snap":
				files, _ := filepath.Glob(filepath.Join(snap, "*.snap"))
				for _, file := range files {
					must(t, os.Remove(file))
				}
			case "3.7":
				update(t, dir, "cluster", func(b *bbolt.Bucket) error { return b.Put([]byte("clusterVersion"), []byte("3.7.0")) })
			}
		}
		if why := read(t, Options{}, dir).Data.CannotStart(); (why == nil) != (want == "") || why != nil && !strings.Contains(why.String(), want) {
			t.Errorf("%s: the reason is %v, want %q", changes, why, want)
		}
	}
}

func TestDatabasesAreComparedAtTheOlderRevision(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	whole := read(t, Options{}, dir).Data
	expect := func(what string, want bool) {
		if differ, compared := repair.Differ(whole.Etcd, read(t, Options{}, dir).Data.Etcd); differ != want || !compared {
			t.Errorf("%s: they differ: %t, and were compared: %t", what, differ, compared)
		}
	}
	update(t, dir, "key", func(b *bbolt.Bucket) error {
		last, _ := b.Cursor().Last()
		return b.Delete(last)
	})
	expect("a revision is missing at the same index", true)
	setApplied(t, dir, whole.Applied-1)
	expect("one member is behind", false)
	update(t, dir, "key", func(b *bbolt.Bucket) error {
		key, value := b.Cursor().First()
		value = bytes.Clone(value)
		value[len(value)-1] ^= 1
		return b.Put(key, value)
	})
	expect("it is behind, and an old value differs", true)
}
