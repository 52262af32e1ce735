package gradebook

import (
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func authorsIn(files string, keys []Key) []string {
	return GuessClass(parseFiles(files), keys).Authors
}

func TestAStudentsFolderIsOneRow(t *testing.T) {
	for files, want := range map[string]string{
		"hw/anna/first/a, hw/anna/second/a, hw/bob/a":              "anna, anna, bob",
		"hw/anna/first/a, hw/anna/second/a, hw/bob.raft":           "anna, anna, bob",
		"hw/anna/first/a, hw/anna/second/a, hw/task1.raft|Bob":     "anna, anna, Bob",
		"hw/anna/a, hw/anna/again/a":                               "anna, anna",
		"hw/anna/task1/a, hw/anna/task2/a":                         "anna, anna",
		"hw/cs101/anna/1.raft, hw/cs101/bob/raft/1.raft":           "anna, bob",
		"hw/cs101/anna/a":                                          "anna",
		"hw/cs101/anna/a, hw/cs101/bob/a, hw/cs101/dan.raft":       "anna, bob, dan",
		"hw/cs101/anna/a, hw/cs101/bob/a, hw/solution.raft":        "anna, bob, solution",
		"hw/zip/cs101/fall/anna/a, hw/late/cs101/fall/bob/a":       "anna, bob",
		"hw/cs101/anna/a, hw/cs101/bob/a, more/anna/x/a, more/b/a": "anna, bob, anna, b",
		"hw/submission_481/a.raft, hw/submission_482/a.raft":       "submission_481, submission_482",
		"hw/submission1/anna.raft, hw/submission2/anna.raft":       "anna, anna",
		"hw/New/task1.raft, hw/New/task2.raft, hw/bob/task1.raft":  "New, New, bob",
		"hw/Group A/anna/x/a, hw/Group A/bob/a, hw/group2/a":       "Group A/anna, Group A/bob, group2",
		// The teacher has given several folders.
		"anna/votes.raft, bob/votes.raft, carl/dan.raft":       "anna, bob, dan",
		"monday/anna.raft, monday/bob.raft, resent/anna.raft":  "anna, bob, anna",
		"monday/anna/a.raft, resent/anna/a.raft":               "anna, anna",
		"hw/anna.raft, resent/anna.raft, mail/anna.raft|anna|": "anna, anna, anna",
	} {
		if got := strings.Join(authorsIn(files, nil), ", "); got != want {
			t.Errorf("%s: the students are %s, want %s", files, got, want)
		}
	}
	if got := authorsIn("hw/li-anna/first/a, hw/li-anna/second/a", classKeys); !slices.Equal(got, []string{"Anna Li", "Anna Li"}) {
		t.Errorf("the only folder has a name of the keys, and its students are %q", got)
	}
}

func TestNoFileInAStudentsFolderChangesARow(t *testing.T) {
	for seed := range uint64(labtest.Size(30, 200)) {
		r := rand.New(rand.NewPCG(seed, 0))
		class := pick(r, "hw", "hw/cs101", "hw/zip/cs101/fall")
		var files, want []string
		for i := range 8 {
			student := []string{"anna", "bob", "carl"}[i%3]
			inner := func() string { return pick(r, "", "first", "raft", "late", "bob", "cs101") }
			files = append(files, path.Join(class, student, inner(), inner(), pick(r, "a.raft", "task1.raft", "bob.raft")))
			want = append(want, student)
			if got := authorsIn(strings.Join(files, ", "), nil); i > 0 && !slices.Equal(got, want) {
				t.Fatalf("seed %d: the students of %q are %q", seed, files, got)
			}
		}
	}
}
