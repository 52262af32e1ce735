package datadir

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/bbolt"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// generate writes a database with an empty bucket, an inline one, one with branch pages, and one with overflow pages.
func generate(t *testing.T, path string, pageSize int, random *rand.Rand) {
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{PageSize: pageSize, NoSync: true, NoGrowSync: true, NoFreelistSync: random.IntN(2) == 0})
	must(t, err)
	for range 2 + random.IntN(4) {
		must(t, db.Update(func(tx *bbolt.Tx) error {
			for i, size := range []struct{ keys, bytes int }{{0, 0}, {2, 8}, {400, 600}, {8, 5 * pageSize}} {
				b, err := tx.CreateBucketIfNotExists(fmt.Append(nil, "bucket", i))
				must(t, err)
				for range size.keys {
					key := fmt.Append(nil, random.IntN(size.keys))
					if random.IntN(4) == 0 {
						must(t, b.Delete(key))
					} else {
						must(t, b.Put(key, bytes.Repeat(fmt.Append(nil, 100+random.IntN(900)), random.IntN(size.bytes/3))))
					}
				}
			}
			return nil
		}))
	}
	must(t, db.Close())
}

func TestTheReaderAgreesWithBbolt(t *testing.T) {
	t.Parallel()
	var stats bbolt.BucketStats
	for seed := range 24 {
		path, pageSize, random := filepath.Join(t.TempDir(), "db"), []int{1024, 4096, 8192, 16384}[seed%4], rand.New(rand.NewPCG(uint64(seed), 0))
		generate(t, path, pageSize, random)
		content, err := os.ReadFile(path)
		must(t, err)
		if meta := seed % 3; meta < 2 {
			content[meta*pageSize+pageHeadBytes+random.IntN(metaBytes)] ^= 0x55
			must(t, os.WriteFile(path, content, 0o600))
		}
		var got, want [][3]string
		db, err := bbolt.Open(path, 0o600, &bbolt.Options{ReadOnly: true})
		must(t, err)
		must(t, errors.Join(db.View(func(tx *bbolt.Tx) error {
			return tx.ForEach(func(name []byte, b *bbolt.Bucket) error {
				stats.Add(b.Stats())
				return b.ForEach(func(key, value []byte) error {
					want = append(want, [3]string{string(name), string(key), string(value)})
					return nil
				})
			})
		}), db.Close()))
		b, err := openBolt(bytes.NewReader(content), int64(len(content)))
		must(t, err)
		must(t, b.each(func(bucket string, key, value []byte) error {
			got = append(got, [3]string{bucket, string(key), string(value)})
			return nil
		}))
		if slices.Reverse(got); !slices.Equal(got, want) {
			t.Errorf("seed %d: the %d keys differ from the %d of bbolt", seed, len(got), len(want))
		}
	}
	if stats.InlineBucketN == 0 || stats.LeafOverflowN == 0 || stats.Depth < 3 {
		t.Errorf("the databases lack a kind of page: %+v", stats)
	}
}
