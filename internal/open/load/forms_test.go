package load

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/tools/logforms"
)

var allIncidents = flag.Bool("all-incidents", false, "write all recorded incidents in each form")

type files = map[string][]byte

// save writes files into a new folder.
func save(t testing.TB, all files) string {
	dir := t.TempDir()
	if err := logforms.Save(dir, all); err != nil {
		t.Fatal(err)
	}
	return dir
}

// logsOf returns the logs of an incident by their members.
func logsOf(t testing.TB, incident string) files {
	all := files{}
	paths := labtest.Glob(t, incidents+incident+"/*.log")
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all[strings.TrimSuffix(filepath.Base(path), ".log")] = content
	}
	return all
}

// events returns the lines without their places, and the time that the log of each member covers.
func events(e *evidence.Evidence, onlyRaft bool) (all []string) {
	for _, l := range e.Lines {
		if onlyRaft && (l.Kind < evidence.BecameFollower || l.Kind > evidence.StartedElection) {
			continue
		}
		var text evidence.Text
		if l.Text != nil {
			text = *l.Text
		}
		config := text.Config
		// A collector adds a fraction to the times of raft's own logger.
		l.Time, l.File, l.Number, l.Offset, l.Text, text.Config = l.Time/1e9, 0, 0, 0, nil, nil
		all = append(all, fmt.Sprintf("%+v %+v %v", l, text, config))
	}
	for _, f := range e.Files {
		if !onlyRaft {
			all = append(all, fmt.Sprintf("log of %x from %d to %d", uint64(f.Member), f.First/1e9, f.Last/1e9))
		}
	}
	slices.Sort(all)
	return all
}

func causes(e *evidence.Evidence) (all []string) {
	for _, in := range diagnose.Of(e).Incidents {
		all = append(all, fmt.Sprint(in.Cause, " ", in.Member, in.Probable))
	}
	return all
}

func compare(t *testing.T, got, want []string) {
	t.Helper()
	for i := range max(len(got), len(want)) {
		if i >= len(got) || i >= len(want) || got[i] != want[i] {
			t.Errorf("element %d of %d and %d:\n got %v\nwant %v", i, len(got), len(want), got[i:min(i+1, len(got))], want[i:min(i+1, len(want))])
			return
		}
	}
}

func TestEachFormGivesTheSameEventsAndCauses(t *testing.T) {
	t.Parallel()
	names := labtest.Sample([]string{"data-lost", "slow-disk-3.4"}, 2) // JSON with a panic, and text of two loggers
	if *allIncidents {
		names = labtest.Glob(t, incidents+"*")
	}
	for _, name := range names {
		name = filepath.Base(name)
		plain, want := logsOf(t, name), open(t, incidents+name+"/*.log")
		for _, form := range labtest.Sample(logforms.All, 3) {
			t.Run(name+"/"+form.Name, func(t *testing.T) {
				t.Parallel()
				got := open(t, save(t, form.Write(plain)))
				compare(t, events(got, form.Lossy), events(want, form.Lossy))
				for _, m := range got.Members {
					if want.Member(m.ID) == nil {
						t.Errorf("there is no member %x", uint64(m.ID))
					}
				}
				if !form.Lossy {
					compare(t, causes(got), causes(want))
					compare(t, []string{summary(got), problems(got)}, []string{summary(want), problems(want)})
				}
				l := got.Lines[slices.IndexFunc(got.Lines, func(l evidence.Line) bool { return l.Kind == evidence.BecameLeader })]
				if text, err := logs.Text(got.Files[l.File], l.Offset); !strings.Contains(text, "became leader") {
					t.Errorf("the text of the line is %q, %v", text, err)
				}
			})
		}
	}
}

func problems(e *evidence.Evidence) (text string) {
	for _, p := range e.Problems {
		text += p.Text.String() + "\n"
	}
	return text
}
