package raftrec_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
)

var example = flag.Bool("example", false, "build and run the example program, which needs raft 3.7")

// check opens the files, and compares the findings. The report must also have the given text.
func check(t *testing.T, path, want, text string) {
	t.Helper()
	e, err := load.Open(t.Context(), []string{path}, load.Options{})
	must(t, err)
	r := diagnose.Of(e)
	var found []string
	for _, in := range r.Incidents[:len(e.Program.Findings)] {
		found = append(found, fmt.Sprint(in.Member, " ", in.Cause))
	}
	slices.Sort(found)
	if strings.Join(found, ", ") != want || r.Failed() != (want != "") || !strings.Contains(strings.Join(strings.Fields(r.String()), " "), text) {
		t.Errorf("%s: found %q, want %q and the text %q in\n%v", path, found, want, text, r)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// These files have neither the optional calls nor the last indexes.
func TestFindingsInFilesOfTheFirstRecorder(t *testing.T) {
	t.Parallel()
	check(t, "testdata/3.6/async", "", "with AsyncStorageWrites")
	check(t, "testdata/3.6/stuck", "n1 advance-each", "does not show where the program is")
	check(t, "testdata/3.6/noconf", "n1 apply-confchanges, n2 apply-confchanges, n3 apply-confchanges", "probably")
	check(t, "testdata/3.6/sendfirst", "n2 keep-promises", "acknowledged index 8, and restarted with a log that ends at 7")
	check(t, "testdata/3.6/sendfirst/*.raftrec", "", "not checked: the entries of beta after its restart")
}

func TestExample(t *testing.T) {
	if !*example {
		t.Skip("only with -example")
	}
	program := filepath.Join(t.TempDir(), "example")
	if out, err := exec.Command("go", "build", "-C", "../../../cluster/recorder/raft37", "-o", program, "./example").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for bug, finding := range map[string]string{
		"none": "", "send-first": "save-before-send", "lose-entry": "keep-promises", "lose-vote": "keep-promises", "hang": "advance-each",
		"skip-entry": "apply-in-order", "apply-twice": "apply-in-order", "no-confchange": "apply-confchanges", "no-tick": "tick",
	} {
		for _, flags := range []string{"", "-async", "-calls=false", "-async -calls=false"} {
			t.Run(bug+flags, func(t *testing.T) {
				t.Parallel()
				dir := t.TempDir()
				if out, err := exec.Command(program, append(strings.Fields(flags), "-bug", bug, dir)...).CombinedOutput(); err != nil {
					t.Fatalf("%v: %s", err, out)
				}
				switch {
				case bug == "none":
					check(t, dir, "", "no breach")
					checkWithHoles(t, dir)
				case strings.Contains(flags, "calls") && (finding == "save-before-send" || finding == "apply-in-order"):
					check(t, dir, "", "not checked: "+finding)
				default:
					check(t, dir, "n2 "+finding, "beta breached "+finding)
				}
			})
		}
	}
}

const magic = "\x89raftviz recording 1\r\n"

// checkWithHoles cuts the first process of each member at many places, as a kill does. This must raise no alarm.
func checkWithHoles(t *testing.T, dir string) {
	for _, name := range []string{"alpha", "beta", "gamma"} {
		path := filepath.Join(dir, name+".raftrec")
		data, err := os.ReadFile(path)
		must(t, err)
		first, _, _ := bytes.Cut(data[1:], []byte(magic))
		for end := len(magic); end < min(len(first), 2000); end += 37 {
			must(t, os.WriteFile(path, slices.Concat(data[:end], data[len(first)+1:]), 0o600))
			check(t, dir, "", "")
		}
		must(t, os.WriteFile(path, data, 0o600))
	}
}

func TestOnlyTheEndOfAHugeFileIsRead(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("testdata/3.6/stuck/alpha.raftrec")
	must(t, err)
	f, err := os.Create(filepath.Join(t.TempDir(), "alpha.raftrec"))
	must(t, err)
	defer f.Close()
	must(t, f.Truncate(100<<20))
	if _, err := load.Open(t.Context(), []string{f.Name()}, load.Options{}); err == nil || !strings.Contains(err.Error(), "the end of") {
		t.Errorf("a file of zeros gives the error %v", err)
	}
	_, err = f.WriteAt(data, 100<<20)
	must(t, err)
	check(t, f.Name(), "n1 advance-each", "at byte 104857600: The recording is large")
}

func TestTwoCopiesOfAMemberAreRefused(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("testdata/3.6/async")))
	if _, err := load.Open(t.Context(), []string{dir, "testdata/3.6/async"}, load.Options{}); err == nil || !strings.Contains(err.Error(), "one cluster") {
		t.Errorf("the error is %v", err)
	}
}

func TestEachRaftGroupIsCheckedAlone(t *testing.T) {
	t.Parallel()
	check(t, "testdata/3.6/groups", "", "2 raft groups")
	// The faulty group has the members 1 to 3, and the healthy one 11 to 13.
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("testdata/3.6/stuck")))
	for _, name := range []string{"m11.raftrec", "m12.raftrec", "m13.raftrec"} {
		data, err := os.ReadFile("testdata/3.6/groups/" + name)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, name), data, 0o600))
	}
	check(t, dir, "n1 advance-each", "m11.raftrec, m12.raftrec, m13.raftrec: findings: 0")
}

func TestAnotherOrderOfPeersHasItsCause(t *testing.T) {
	t.Parallel()
	check(t, "testdata/3.6/order", "n0 state-machine-safety", "m1 began with the peers m1, m2, m3, and m2 with m2, m1, m3 to do sort the peers")
}

func TestTheReportSaysThatReadsAreNotChecked(t *testing.T) {
	t.Parallel()
	check(t, "testdata/3.6/async", "", "not checked: reads")
}
