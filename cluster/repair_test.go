package cluster_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// A process that is killed during a write leaves an incomplete last record. The node removes it at
// the restart and reports that. The next restart repairs nothing.
func TestANodeStartsFromATornWAL(t *testing.T) {
	dir := t.TempDir()
	l, err := cluster.New(setting.Defaults(), dir)
	do(t, err)
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	do(t, l.Put("x", strings.Repeat("v", 10_000), 0))
	do(t, l.Settle())
	do(t, l.Crash(2, false))
	tear(t, filepath.Join(dir, "n2", "wal"))
	files, err := act.ListFiles(l.Sim, 2, l.Len()-1)
	do(t, err)
	left := files.Killed
	if left.Err != nil || left.Torn == 0 {
		t.Fatalf("the files of n2 are %+v, want a torn record and no error", left)
	}
	do(t, act.Restart(l.Sim, 2))
	if got := started(l); !strings.Contains(got, left.Repaired().String()) || l.View().Node(2).Log.Last() != left.Last.Index {
		t.Errorf("the node starts with the event %q and a log up to %d, want %+v", got, l.View().Node(2).Log.Last(), left)
	}
	do(t, l.Settle())
	do(t, l.Close())
	l, err = cluster.New(setting.Defaults(), dir)
	do(t, err)
	defer l.Close()
	if got := started(l); strings.Contains(got, "torn") {
		t.Errorf("the second restart repairs something: %s", got)
	}
}

// A process that is killed before all nodes have files creates them again at the next start.
func TestAPartlyCreatedClusterStarts(t *testing.T) {
	dir := t.TempDir()
	d, err := disk.Open(dir, disk.Contents{Nodes: 3})
	do(t, err)
	f, err := d.Create(1)
	do(t, err)
	do(t, errors.Join(f.Crash(false), d.Close(), os.MkdirAll(filepath.Join(dir, "n2", "wal.tmp"), 0o700)))
	l, err := cluster.New(setting.Defaults(), dir)
	do(t, err)
	defer l.Close()
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	if n := l.View().Node(1); n.Role != view.Leader {
		t.Errorf("the role of n1 is %v, want leader", n.Role)
	}
}

// started returns the texts of the Started events in the last step.
func started(l *cluster.Lab) (text string) {
	for _, e := range l.Step(l.Len() - 1).Events {
		if e.Kind == view.Started {
			text += e.String() + "\n"
		}
	}
	return text
}

// tear overwrites the second half of the last record with zeros. The WAL must have one segment.
func tear(t *testing.T, walDir string) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(walDir, "*.wal"))
	do(t, err)
	data, err := os.ReadFile(paths[0])
	do(t, err)
	end := len(strings.TrimRight(string(data), "\x00"))
	clear(data[end-5000:])
	do(t, os.WriteFile(paths[0], data, 0o600))
}
