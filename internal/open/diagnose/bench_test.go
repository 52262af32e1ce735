package diagnose

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/internal/open/evidence"
)

// BenchmarkRepeats explains logs in which a recording is repeated 100 and 1,000 times, with rising terms.
func BenchmarkRepeats(b *testing.B) {
	for _, name := range []string{"stalled-leader", "killed", "network-cut", "two-followers-killed", "data-lost", "split-votes"} {
		for _, repeats := range []int{100, 1000} {
			b.Run(fmt.Sprintf("%s/%d", name, repeats), func(b *testing.B) {
				logs, _ := filepath.Glob(filepath.Join(incidents, name, "*.log"))
				e := read(b, logs...)
				cycle := e.Lines[slices.IndexFunc(e.Lines, func(l evidence.Line) bool { return l.Kind == evidence.BecameCandidate }):]
				for n := 1; n < repeats; n++ {
					for _, l := range cycle {
						l.Time, l.Term, l.LogTerm = l.Time+int64(n)*int64(time.Minute), l.Term+uint64(20*n), l.LogTerm+uint64(20*n)
						e.Lines = append(e.Lines, l)
					}
				}
				for b.Loop() {
					if r := Of(e); len(r.Incidents) < repeats || r.String() == "" {
						b.Fatalf("there are %d incidents", len(r.Incidents))
					}
				}
				b.ReportMetric(float64(len(e.Lines)), "lines")
			})
		}
	}
}

// BenchmarkElections reads and explains the log of one member whose leader changes again and again.
func BenchmarkElections(b *testing.B) {
	for _, size := range []struct{ elections, files int }{{1000, 1}, {10_000, 1}, {10_000, 100}, {10_000, 1000}} {
		b.Run(fmt.Sprintf("%d/files=%d", size.elections, size.files), func(b *testing.B) {
			dir, log := b.TempDir(), []string(nil)
			for n := 1; n <= size.elections; n++ {
				log = append(log,
					zap(10*n, "warn", "lost TCP streaming connection with remote peer", "remote-peer-id", "b1", "error", "unexpected EOF"),
					zap(10*n+1, "info", fmt.Sprintf("a1 is starting a new election at term %d", n)),
					zap(10*n+1, "info", fmt.Sprintf("raft.node: a1 lost leader b1 at term %d", n)),
					zap(10*n+2, "info", "established TCP streaming connection with remote peer", "remote-peer-id", "b1"),
					zap(10*n+3, "info", fmt.Sprintf("raft.node: a1 elected leader b1 at term %d", n+1)))
				if n%(size.elections/size.files) == 0 {
					if err := os.WriteFile(filepath.Join(dir, fmt.Sprint("alpha.log.", n)), []byte(strings.Join(log, "\n")), 0o600); err != nil {
						b.Fatal(err)
					}
					log = nil
				}
			}
			for b.Loop() {
				if r := Of(read(b, dir)); len(r.Incidents) < size.elections || r.String() == "" {
					b.Fatalf("there are %d incidents", len(r.Incidents))
				}
			}
		})
	}
}
