package cluster_test

import (
	"path/filepath"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
)

// usesFiles reports whether a new lab needs the directory for temporary files.
func usesFiles(t *testing.T) bool {
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	l, err := cluster.New(setting.Defaults(), "")
	if err == nil {
		do(t, l.Close())
	}
	return err != nil
}

func TestOnlyLongTestsAndThoseThatAskHaveRealFiles(t *testing.T) {
	t.Run("a test that asks", func(t *testing.T) {
		labtest.RealFiles(t)
		if !usesFiles(t) {
			t.Error("the lab is in memory")
		}
	})
	if got := usesFiles(t); got != labtest.Long() {
		t.Errorf("the next test has real files: %v, want %v", got, labtest.Long())
	}
}
