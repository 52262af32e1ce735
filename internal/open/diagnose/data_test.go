package diagnose

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// data returns the evidence in the data directories of a recording, without its logs.
func data(t *testing.T, incident string, members ...string) *evidence.Evidence {
	t.Helper()
	for i, m := range members {
		members[i] = filepath.Join(incidents, incident, m)
	}
	return read(t, members...)
}

func TestDataDirectoriesAlone(t *testing.T) {
	for name, test := range map[string]struct {
		incident string
		members  []string
		first    string
		parts    []string
	}{
		"a member that never started": {
			"member-that-never-started", []string{"alpha", "beta", "gamma"},
			"probably, 5497fd67858b1d41 was added but never started, and now 3 of 4 members must run",
			[]string{
				"3 members have started, and", "entry 2/29 added 5497fd67858b1d41",
				"they can elect a leader: alpha or beta or gamma", "5497fd67858b1d41  the data directory was not opened",
			},
		},
		"two of four members": {
			"never-started", []string{"alpha", "gamma"},
			"probably, 834b2a9f4092b95f was added but never started, and now 3 of 4 members must run",
			[]string{"only 2 of them can start from these data directories, which is not enough", "\n  beta              the data directory was not opened"},
		},
		"an old copy": {
			"data-lost", []string{"alpha", "beta", "gamma"},
			"the data directories show no problem; open the logs of the members to find out what happened",
			[]string{"they can elect a leader: beta or gamma\n", "alpha lacks the last 31 committed entries", "keep that of beta", "\n  alpha   2/23        23         23       2     at least 30\n"},
		},
		"different logs": {
			"network-cut-refused", []string{"alpha", "beta", "gamma"},
			"the data directories show no problem; open the logs of the members to find out what happened",
			[]string{"the logs of alpha and beta differ from index 24 on: 3/24 and 2/24. beta will replace", "the files of beta lack the last writes of rose, sage, thyme"},
		},
		"one member": {
			"data-lost", []string{"alpha"},
			"the data directory of alpha shows no problem; open the logs of the members to find out what happened",
			[]string{"only 1 of them can start", "the log of alpha has the entries 1 to 23\nthe database of alpha has 15 keys", "\n  alpha   2/23        23         23       2\n"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(t, Of(data(t, test.incident, test.members...)), test.first, test.parts...)
		})
	}
}

// check compares the first line of a report, and searches the parts in it.
func check(t *testing.T, r *Report, first string, parts ...string) {
	t.Helper()
	text := r.String()
	if line, _, _ := strings.Cut(text, "\n"); line != first {
		t.Errorf("the first line is %q, want %q", line, first)
	}
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("the report lacks %q:\n%s", part, text)
		}
	}
}

func TestDamagedDataDirectory(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(incidents, "data-lost", "beta"))); err != nil {
		t.Fatal(err)
	}
	wal := filepath.Join(dir, "member/wal/0000000000000000-0000000000000000.wal")
	content, err := os.ReadFile(wal)
	if err != nil {
		t.Fatal(err)
	}
	content[3000]++
	if err := os.WriteFile(wal, content, 0o600); err != nil {
		t.Fatal(err)
	}
	gamma := filepath.Join(incidents, "data-lost", "gamma")
	report := Of(read(t, dir, gamma))
	check(t, report, "beta cannot start from its data directory: the files are damaged or incomplete",
		"the entries up to 2/25", "A record is damaged.", "at byte 2952)", "only 1 of them can start", "keep that of gamma", "at least 2; the member cannot start from these files")
	if n := strings.Count(report.String(), "A record is damaged."); n != 1 {
		t.Errorf("the report says %d times that a record is damaged", n)
	}
}

// ofMember returns the data of a member, so that a test can change it.
func ofMember(e *evidence.Evidence, name string) *evidence.Data {
	return e.Members[slices.IndexFunc(e.Members, func(m *evidence.Member) bool { return m.Name == name })].Data
}

func TestCommitBeyondTheLog(t *testing.T) {
	t.Parallel()
	e := data(t, "data-lost", "alpha", "beta", "gamma")
	ofMember(e, "alpha").Hard.Commit = 40
	check(t, Of(e), "alpha cannot start from its data directory: its log has lost entries that it had saved",
		"the log ends at index 23, but the member knew that index 40 is committed")
}

func TestDifferentCommittedEntries(t *testing.T) {
	t.Parallel()
	e := data(t, "stalled-leader-with-data", "alpha", "beta", "gamma")
	beta := ofMember(e, "beta")
	log := view.NewLog(0, 0)
	for i := uint64(1); i <= beta.Log.Last(); i++ {
		entry := *beta.Log.Entry(i)
		if i >= 139 {
			entry.Term = 9
		}
		log = log.Append(entry)
	}
	beta.Log = log
	check(t, Of(e), "the members have two histories from index 139 on, and the newest log, that of beta, lacks committed writes of alpha: 2", "beta has 9/139 empty")
}
