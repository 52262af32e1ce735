//go:build linux

package main

import (
	"archive/zip"
	"os"
	"path/filepath"
	"testing"

	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.Main(m) }

// Each file has outcome.json and the folder "opened" of a seed. If the commands of the plan change, record these faults
// and repairs again: only real etcd can show that the new commands work.
func TestTheLabPredictsWhatEtcdDid(t *testing.T) {
	for _, file := range labtest.Sample(must(os.ReadDir("testdata")), 3) {
		t.Run(file.Name(), func(t *testing.T) {
			t.Parallel()
			archive, dir := must(zip.OpenReader(filepath.Join("testdata", file.Name()))), t.TempDir()
			defer archive.Close()
			check(os.CopyFS(dir, archive))
			r := read(dir)
			p := r.rehearse(dir)
			if differences, dangers := r.compare(p); len(differences)+len(dangers)+len(r.WrongChecks) > 0 || (p.verdict() == "works") != r.Works {
				t.Error(p.Verdict(), dangers, differences, r.WrongChecks)
			}
		})
	}
}
