package diagnose

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
)

// read returns the evidence in files.
func read(t testing.TB, paths ...string) *evidence.Evidence {
	t.Helper()
	e, err := load.Open(t.Context(), paths, load.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = load.Close(e) })
	return e
}

// incidents has recordings of real clusters. truth.txt in each folder says what happened.
const incidents = "../testdata/incidents"

// truth returns the value of a field at the beginning of truth.txt, "" if it is missing.
func truth(t *testing.T, dir, field string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, "truth.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if value, ok := strings.CutPrefix(line, field+": "); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

func TestFirstIncidentIsTheTruth(t *testing.T) {
	dirs, err := filepath.Glob(incidents + "/*")
	if err != nil || len(dirs) < 2 {
		t.Fatal("there are no recordings", err)
	}
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			report := Of(read(t, dir))
			if len(report.Incidents) == 0 {
				t.Fatalf("the report has no incident:\n%s", report)
			}
			first := report.Incidents[0]
			if cause := truth(t, dir, "cause"); string(first.Cause) != cause {
				t.Errorf("the cause is %s, want %s:\n%s", first.Cause, cause, report)
			}
			names := map[view.NodeID]string{0x834b2a9f4092b95f: "delta"} // It never started, so no log has its name.
			maps.Copy(names, report.Evidence.Names())
			if name := truth(t, dir, "member"); name != "" && name != "-" && names[first.Member] != name {
				t.Errorf("the member is %q, want %s:\n%s", names[first.Member], name, report)
			}
			if at, err := time.Parse(time.RFC3339, truth(t, dir, "at")); err != nil || time.Duration(first.Begin-at.UnixNano()).Abs() > 10*time.Second {
				t.Errorf("the incident begins at %v, want %v (%v)", time.Unix(0, first.Begin).UTC(), at, err)
			}
		})
	}
}

func TestClusterWithoutLeaderHasItsFaultsButNotTheirSymptoms(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]string{
		"member-that-never-started": "never-started?, quorum-lost? alpha+, killed? alpha, killed? beta",
		"never-started":             "never-started?, quorum-lost? alpha+, killed? alpha",
	} {
		if report := Of(read(t, filepath.Join(incidents, dir))); findings(report) != want {
			t.Errorf("%s has %q, want %q:\n%s", dir, findings(report), want, report)
		}
	}
}

func TestTheAdvisedStartsRestoreTheQuorum(t *testing.T) {
	t.Parallel()
	for dir, want := range map[string]string{
		"never-started":             "start alpha or 834b2a9f4092b95f.",     // two of four voters run
		"member-that-never-started": "start alpha, beta, 5497fd67858b1d41.", // beta ends after the quorum is lost
	} {
		if report := Of(read(t, filepath.Join(incidents, dir))).String(); !strings.Contains(report, want) {
			t.Errorf("the report on %s lacks %q:\n%s", dir, want, report)
		}
	}
}

func TestClockBehindTheOthersIsNoNegativeTime(t *testing.T) {
	t.Parallel()
	e := &evidence.Evidence{Members: []*evidence.Member{{ID: 1, Name: "alpha", ClockAhead: -int64(time.Minute)}}}
	if text := Of(e).String(); !strings.Contains(text, "The clock of alpha is 60 s behind the others.") {
		t.Errorf("the report is\n%s", text)
	}
}
