package diagnose_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"go.etcd.io/bbolt"
	"google.golang.org/protobuf/encoding/protowire"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
)

// BenchmarkLargeDatabases makes the report about three directories whose databases have a key for each kilobyte. With
// 2 GB each, it must take less than 30 s and 1 GB. The metric peak-MB is all memory that Go has taken from the system.
func BenchmarkLargeDatabases(b *testing.B) {
	for _, megabytes := range []int{200, 2000} {
		b.Run(fmt.Sprint(megabytes, "MB"), func(b *testing.B) {
			var dirs []string
			for _, name := range []string{"alpha", "beta", "gamma"} {
				dir := b.TempDir()
				if err := os.CopyFS(dir, os.DirFS("../testdata/incidents/stalled-leader-with-data/"+name)); err != nil {
					b.Fatal(err)
				}
				if err := grow(filepath.Join(dir, "member/snap/db"), 1000*megabytes); err != nil {
					b.Fatal(err)
				}
				dirs = append(dirs, dir)
			}
			calls := 0
			for b.Loop() {
				e, err := load.Open(context.Background(), dirs, load.Options{Progress: func(_, _ int64) { calls++ }})
				if err != nil {
					b.Fatal(err)
				}
				if report := diagnose.Of(e).String(); !strings.Contains(report, "the databases agree") {
					b.Fatal(report)
				}
			}
			var memory runtime.MemStats
			runtime.ReadMemStats(&memory)
			b.ReportMetric(float64(memory.Sys)/1e6, "peak-MB")
			b.ReportMetric(float64(calls/b.N), "progress/op")
		})
	}
}

// grow adds keys to a database, four for each page.
func grow(path string, keys int) error {
	const batch = 5000
	db, err := bbolt.Open(path, 0o600, &bbolt.Options{NoSync: true, NoGrowSync: true, NoFreelistSync: true})
	if err != nil {
		return err
	}
	defer db.Close()
	value := make([]byte, 930)
	for first := 0; first < keys && err == nil; first += batch {
		err = db.Update(func(tx *bbolt.Tx) (err error) {
			bucket := tx.Bucket([]byte("key"))
			bucket.FillPercent = 1
			for i := first; i < first+batch && err == nil; i++ {
				record := protowire.AppendString([]byte{1<<3 | 2}, fmt.Sprintf("/registry/pods/default/%08d", i))
				revision := append(binary.BigEndian.AppendUint64(nil, uint64(1000+i)), "_\x00\x00\x00\x00\x00\x00\x00\x00"...)
				err = bucket.Put(revision, protowire.AppendBytes(append(record, 5<<3|2), value))
			}
			return err
		})
	}
	return err
}
