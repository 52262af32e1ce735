//go:build linux

package main

import (
	"archive/zip"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.Main(m) }

// Each file has outcome.json and the folder "opened" of a seed. If the commands of the plan change, record these faults
// and repairs again: only real etcd can show that the new commands work.
func TestTheLabPredictsWhatEtcdDid(t *testing.T) {
	for _, file := range labtest.Sample(archivesIn("testdata"), 3) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			dir := unzip(t, file)
			r := read[recording](dir)
			p := r.rehearse(dir)
			if differences, dangers := r.compare(p); len(differences)+len(dangers)+len(r.WrongChecks) > 0 || (p.verdict() == "works") != r.Works {
				t.Error(p.Verdict(), dangers, differences, r.WrongChecks)
			}
		})
	}
}

// These files are from "repairs combine" and "repairs fork". If the advice changes, record their seeds again.
func TestTheAdviceForTwoFaultsIsTheOneThatWasFollowed(t *testing.T) {
	for _, file := range labtest.Sample(archivesIn("testdata/combined"), 3) {
		dir := unzip(t, file)
		c, advice := read[combination](dir), adviceIn(dir)
		if c.Result == breached || !slices.Equal(advice, c.Advice) {
			t.Errorf("%s (%s):\n got %q\nwant %q", file, c.Result, advice, c.Advice)
		}
	}
}

func archivesIn(dir string) (files []string) {
	for _, file := range must(os.ReadDir(dir)) {
		if !file.IsDir() {
			files = append(files, filepath.Join(dir, file.Name()))
		}
	}
	return files
}

func unzip(t *testing.T, file string) string {
	archive, dir := must(zip.OpenReader(file)), t.TempDir()
	defer archive.Close()
	check(os.CopyFS(dir, archive))
	return dir
}
