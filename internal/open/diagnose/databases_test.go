package diagnose

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// The directories are from real etcd, without the zeros at the ends of their files.
func TestTheReportKnowsEtcdsRules(t *testing.T) {
	const fine = "the data directories show no problem; open the logs of the members to find out what happened"
	cases := map[string][]string{
		"different-snapshots": {"the database of alpha differs from those of beta, gamma", "alpha has 25 keys", "beta has 55 keys"},
		"restored-alone":      {"the database of gamma differs from those of alpha, beta: it was restored from a snapshot, and they were not", "stop gamma", "remove gamma"},
		"corrupt":             {"the database of alpha differs from those of beta, gamma", "the alarm CORRUPT is active"},
		"nospace":             {"the alarm NOSPACE is active in the data directories, so a cluster that starts from them refuses writes"},
		"late-commit":         {fine, "the databases agree", "keep that of alpha", "2523     2     0\n", "2405     2     11\n"},
		"learner":             {fine, "gamma: a learner cannot start a new cluster"},
		"zeroed":              {"alpha cannot start from its data directory: the files are damaged or incomplete", "keep that of beta"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		want := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			check(t, Of(read(t, "../testdata/directories/"+name+".tar.xz")), want[0], want[1:]...)
		})
	}
}

func TestAnUnusableCopyIsNeverTheOneToKeep(t *testing.T) {
	t.Parallel()
	e := data(t, "data-lost", "beta")
	ofMember(e, "beta").Unusable = true
	if report := Of(e).String(); strings.Contains(report, "keep that of") {
		t.Error(report)
	}
}

func TestDatabasesAgreeOnlyAsFarAsTheyWereCompared(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ directories, has, lacks string }{
		"one is behind":                 {"abc | abc db=2 | abc", "the databases agree up to revision 3: a1, b1, c1", "differ"},
		"no entry has its new write":    {"ab- keys=abc | ab- db=2 | ab- db=2", "the databases of a1 and b1 differ|these keys differ on a1 and b1: c|no safe way", "agree|no problem|member remove"},
		"a restore explains its writes": {"ab- keys=abcde | ab- | ab-", "the database of a1 differs from those of b1, c1: it was restored", "agree"},
		"it began with a backup":        {"ab- keys=abc backup | ab- | ab-", "the database of a1 differs from those of b1, c1: it was restored", "agree"},
		"a minority lacks a write":      {"ab- keys=a db=2 | ab- | ab-", "the database of a1 differs from those of b1, c1|remove a1", "agree"},
	} {
		checkInOrder(t, name, flat(Of(situation(c.directories))), c.has, c.lacks)
	}
}
