package datadir

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
)

// etcdPut returns etcd's entry for a put.
func etcdPut(key, value string) []byte {
	put := protowire.AppendString(protowire.AppendTag(nil, 1, protowire.BytesType), key)
	put = protowire.AppendString(protowire.AppendTag(put, 2, protowire.BytesType), value)
	entry := protowire.AppendBytes(protowire.AppendTag(nil, 4, protowire.BytesType), put)
	header := protowire.AppendVarint(protowire.AppendTag(nil, 1, protowire.VarintType), 7587869)
	return protowire.AppendBytes(protowire.AppendTag(entry, 100, protowire.BytesType), header)
}

// BenchmarkMillionEntries reads a WAL with a million puts of 100 bytes. It must take less than 2.5 s
// and 400 MB. The metric peak-MB is the memory of the whole process since it began.
func BenchmarkMillionEntries(b *testing.B) {
	const count = 1_000_000
	dir := filepath.Join(b.TempDir(), "member", "wal")
	writeWAL(b, dir, []byte("\x08\x01\x10\x02"), 1, func(yield func([]byte) bool) {
		for i := range count {
			if !yield(etcdPut(fmt.Sprintf("/registry/pods/%06d", i%50_000), fmt.Sprintf("%062d", i))) {
				return
			}
		}
	})
	for _, values := range []bool{false, true} {
		b.Run(fmt.Sprint("values=", values), func(b *testing.B) {
			for b.Loop() {
				places, err := Find(filepath.Dir(filepath.Dir(dir)))
				if err != nil {
					b.Fatal(err)
				}
				c, err := places[0].Read(context.Background(), Options{Values: values})
				if err != nil || c.Data.Log.Last() != count {
					b.Fatalf("the log ends at %d (%v)", c.Data.Log.Last(), err)
				}
			}
			b.ReportMetric(peak(), "peak-MB")
			debug.FreeOSMemory()
		})
	}
}

// peak returns the maximum memory of the process in MB, 0 if the system does not tell it.
func peak() float64 {
	status, _ := os.ReadFile("/proc/self/status")
	_, line, _ := strings.Cut(string(status), "VmHWM:")
	var kB float64
	_, _ = fmt.Sscan(line, &kB)
	return kB / 1000
}
