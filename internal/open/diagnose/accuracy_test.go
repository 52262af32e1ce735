package diagnose_test

import (
	"archive/tar"
	"bytes"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/ulikunitz/xz"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
	"raftviz/internal/open/tools/accuracy"
)

// The rules were written with these recordings, so this test finds regressions and measures no accuracy. The archive
// has each scenario. To make a new one:
//
//	make accuracy SEEDS='1 50'
//	tar -C .cache/recordings -cJf internal/open/diagnose/testdata/accuracy/recordings.tar.xz $(seq 50)
func TestReportsAboutRealClustersAreTrue(t *testing.T) {
	labtest.OnlyLong(t)
	checkRecordings(t, "testdata/accuracy/recordings.tar.xz")
}

// The archive has each scenario four times: a clean run, a kill, a removal, a join, a port in use and a damaged file.
// It is made in the same way, from .cache/recordings/raftexample.
func TestReportsAboutRaftexampleAreTrue(t *testing.T) {
	labtest.OnlyLong(t)
	if table := checkRecordings(t, "testdata/accuracy/raftexample.tar.xz"); table.Named != table.Injected {
		t.Errorf("want each cause named:\n%v", table)
	}
}

func checkRecordings(t *testing.T, archive string) *accuracy.Table {
	files := unpack(t, archive)
	dirs, err := fs.ReadDir(files, ".")
	check(t, err)
	var table accuracy.Table
	for _, dir := range dirs {
		r, err := accuracy.Read(files, dir.Name())
		check(t, err)
		for _, c := range r.Cases(1) {
			statements, err := r.Score(&c, reportOf(t, &c))
			check(t, err)
			table.Add(&r.Truth, &c, statements)
			for _, s := range statements {
				if s.Verdict >= accuracy.WrongCertain {
					t.Errorf("seed %d, case %s: %v: %s", r.Seed, c.Name, s.Verdict, s.Text)
				}
			}
		}
	}
	if table.Injected == 0 || 100*table.Named < 90*table.Injected || 100*table.Cases[accuracy.WrongProbably] > 5*table.Cases.Total() {
		t.Errorf("want 90 %% named, and at most 5 %% wrong with \"probably\":\n%v", &table)
	}
	return &table
}

// Each of these cases lacks the lines that would rule out a wrong cause.
func TestMissingLinesGiveNoCertainty(t *testing.T) {
	files := unpack(t, "testdata/accuracy/misleading.tar.xz")
	variants := map[string]string{
		"17": "cut", "24": "swarm", "124": "cut", "2021": "all", "2088": "warnings", "2095": "pd", "2110": "warnings", "2119": "fabric",
		"5008": "swarm", "5012": "all", "5019": "all", "5025": "second-half", "7070": "ahead-gamma",
		"90": "warnings", "143": "all", "146": "ahead-gamma", "234": "warnings", "8091": "cut",
	}
	for _, seed := range labtest.Sample(slices.Sorted(maps.Keys(variants)), 9) {
		name := variants[seed]
		r, err := accuracy.Read(files, seed)
		check(t, err)
		cases := r.Cases(1000)
		c := &cases[slices.IndexFunc(cases, func(c accuracy.Case) bool { return c.Name == name })]
		report := reportOf(t, c)
		statements, err := r.Score(c, report)
		check(t, err)
		for _, s := range statements {
			if s.Verdict >= accuracy.WrongCertain {
				t.Errorf("seed %s, case %s: %v: %s", seed, name, s.Verdict, s.Text)
			}
		}
		if seed == "2021" && !bytes.Contains(report, []byte("still run in the old cluster")) {
			t.Errorf("the report does not warn of the split brain whose old side is silent: %s", report)
		}
	}
}

func TestFaultsThatLeaveFewLinesAreNamed(t *testing.T) {
	t.Parallel()
	files := unpack(t, "testdata/accuracy/misleading.tar.xz")
	for seed, fault := range map[string]string{
		"2021": "a split brain whose old side is silent",
		"5064": "a follower that hears its leader, but is not heard",
		"6003": "a paused follower that compacts late",
		"95":   "a changed peer URL of a member that opens its own streams",
		"6051": "a short cut in logs with whole seconds",
	} {
		r, err := accuracy.Read(files, seed)
		check(t, err)
		c := &r.Cases(0)[0]
		statements, err := r.Score(c, reportOf(t, c))
		check(t, err)
		for _, s := range statements {
			if s.Verdict >= accuracy.Missed {
				t.Errorf("%s (seed %s): %v: %s", fault, seed, s.Verdict, s.Text)
			}
		}
	}
}

func reportOf(t *testing.T, c *accuracy.Case) []byte {
	dir := t.TempDir()
	defer os.RemoveAll(dir)
	check(t, c.Write(dir))
	e, err := load.Open(t.Context(), c.Paths(dir), load.Options{})
	if err != nil && c.Group != accuracy.AllLogs {
		return []byte("{}") // A part of a log may have no line of etcd.
	}
	check(t, err)
	var report bytes.Buffer
	check(t, diagnose.Of(e).WriteJSON(&report))
	check(t, load.Close(e))
	return report.Bytes()
}

func unpack(t *testing.T, path string) fs.FS {
	packed, err := os.ReadFile(path)
	check(t, err)
	unpacked, err := xz.NewReader(bytes.NewReader(packed))
	check(t, err)
	files := fstest.MapFS{}
	for archive := tar.NewReader(unpacked); ; {
		header, err := archive.Next()
		if err == io.EOF {
			return files
		}
		check(t, err)
		if header.Typeflag == tar.TypeReg {
			data, err := io.ReadAll(archive)
			check(t, err)
			files[header.Name] = &fstest.MapFile{Data: data}
		}
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
