package diagnose

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/internal/open/logs"
)

func TestLinesWithoutTimesAreReadInTheirOrder(t *testing.T) {
	t.Parallel()
	const damage = "read wal error (walpb: crc mismatch) and cannot be repaired"
	want := storyCase{findings: "damaged-files? alpha", has: "The lines have no times", lacks: "UTC"}
	for _, prefix := range []string{"etcd: ", "etcd[7]: ", "host-1 etcd: ", "etcdserver: ", "etcdserver/api: ", "wal: ", "W | etcdserver: ", ""} {
		want.check(t, prefix, reportOf(t, prefix+"name = alpha", prefix+"heartbeat = 100ms", prefix+damage))
	}
	for _, prefix := range []string{"etcd: ", "etcdserver: "} {
		want.check(t, prefix+"alone", reportOf(t, prefix+damage))
	}
	timed := storyCase{has: "found no other error"}
	timed.check(t, "a log with times", reportOf(t, healthyStart(0), "another program failed"))
	afterPanic := storyCase{findings: "panicked alpha", has: "found no other error"}
	afterPanic.check(t, "a stack", reportOf(t, "panic: etcd: odd", "errors.New(0x1)"))
}

func TestLinesWithoutTimesShowNoDurations(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]storyCase{
		"a late restart": {led + "a1 5 loses-stream c1 unexpected EOF\n c1 60 starts\n c1 60 follows a1 2", "killed? c1, unreachable c1", "state over", "start c1"},
		"a slow write":   {led + b1Wins + "a1 900 slow fdatasync | took=2s", "slow-disk a1", "probably, a1's disk was slow", ""},
		"a health check": {"a1 0 slow fdatasync | took=2s\n a1 900 /health error | level=warn", "slow-disk a1", "cannot explain", ""},
	} {
		e := sketch(t, c.story)
		for i := range e.Lines {
			e.Lines[i].Time, e.Lines[i].Untimed = 0, true
		}
		for _, f := range e.Files {
			f.First, f.Last = 0, 0
		}
		c.check(t, name, Of(e))
	}
}

func TestTheRefusalNamesMissingTimes(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"etcd: heartbeat = 100ms":                        "lines of etcd without times",
		"Dec 17 16:37:01 host-1 etcd: heartbeat = 100ms": "has no line of etcd",
		"the build failed":                               "has no line of etcd",
	} {
		path := filepath.Join(t.TempDir(), "alpha.log")
		if err := os.WriteFile(path, []byte(line), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := logs.ReadAll(t.Context(), path, logs.Options{}); !errors.Is(err, logs.ErrNoLog) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", line, err, want)
		}
	}
}
