package diagnose

import "testing"

// adviceCase has a situation, and the result of adviceOf for it. The answers are model-labelled.
type adviceCase struct{ situation, advice, copies string }

func checkAdvice(t *testing.T, cases map[string]adviceCase) {
	t.Helper()
	for name, c := range cases {
		if advice, copies := adviceOf(Of(situation(c.situation))); advice != c.advice || copies != c.copies {
			t.Errorf("%s (%s):\n got %q, %q\nwant %q, %q", name, c.situation, advice, copies, c.advice, c.copies)
		}
	}
}

func TestOnlyASafeRevivalEndsWithAStart(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"two of three can be revived": {
			"abcd bad-db | abcd bad-db | ab", "rebuild a1; rebuild b1; start a1, b1, c1; spare a1; spare b1", "c1:2 a1**:0 b1**:0",
		},
		"a quorum needs the revived member": {
			"abcd bad-db | ab | unopened", "open c1; rebuild a1; start a1, b1; open c1; spare a1", "b1:≥2 a1**:≥0",
		},
		"no quorum can start": {
			"abcd bad-db | !ab | unopened", "open c1; rebuild a1; start none; open c1; spare a1; open c1; spare b1", "b1**:≥2 a1**:?",
		},
		"a majority that is behind can elect itself": {
			"abcd bad-db | ab | ab", "rebuild a1; start none; spare a1", "b1:2 c1:2 a1**:0",
		},
		"a majority with other entries is behind too": {
			"abC bad-db | abxy commit=2 | abxy commit=2", "no way for b1/wal; rebuild a1; start none; spare a1", "b1:≥1 c1:≥1 a1**:≥0",
		},
		"entries that nobody has committed can differ": {
			"abCD bad-db | abx commit=2 | unopened", "open c1; no way for b1/wal; rebuild a1; start a1, b1; open c1; spare a1", "b1:≥2 a1**:≥0",
		},
		"a majority with other open entries is not behind": {
			"abCD bad-db commit=2 | abx bad-db commit=2 | abx bad-db commit=2",
			"no way for b1/wal; rebuild a1; rebuild b1; rebuild c1; start a1, b1, c1; spare a1; spare b1; spare c1", "a1**:≥0 b1**:≥0 c1**:≥0",
		},
		"the histories have diverged": {
			"abCD bad-db | abx | unopened", "open c1; no safe way", "b1:≥2 a1**:≥1",
		},
		"the revived log would replace a committed entry": {
			"abCD bad-db commit=2 | abx | unopened", "open c1; no safe way", "b1:≥0 a1**:≥1",
		},
		"a damaged log continues the entry that the revived one would replace": {
			"abCD bad-db commit=2 | abx | abxYZ!W commit=3", "no way for c1/wal; rebuild a1; start none; spare a1; spare c1", "b1:≥0 c1**:≥0 a1**:≥1",
		},
		"a removed member is not started": {
			"abcd bad-db | ab | ab removed | unopened", "open d1; rebuild a1; start a1, b1; open d1; spare a1", "b1:≥2 c1*:≥2 a1**:≥0",
		},
		"without a configuration, no start is advised": {
			"abcd bad-db no-config | ab | ab", "rebuild a1; start none; spare a1", "b1:2 c1:2 a1**:0",
		},
		"a removed member is not asked for": {"a | a | unopened removed", "", "a1:0 b1:0"},
		"the others have a quorum":          {"ab bad-db | ab | ab", "replace a1; best is b1", "b1:0 c1:0 a1**:0"},
		"the others have no quorum": {
			"ab bad-db | ab | unopened", "open c1; replace a1; rebuild a1; best is b1; loses none known", "b1:≥0 a1**:≥0",
		},
		"only an empty entry is newer": {
			"ab- bad-db | ab | unopened", "open c1; replace a1; rebuild a1; b1 is behind; best is b1; loses none known", "b1:≥0 a1**:≥0",
		},
		"a damaged WAL is no alternative": {
			"a!b | ab bad-db | ab", "rebuild b1; replace a1; best is c1; loses none known", "c1:≥0 b1**:≥0 a1**:≥0",
		},
		"a revival keeps more than a restore": {
			"abcd bad-db | ab!c | unopened", "open c1; rebuild a1; start none; open c1; spare a1; open c1; spare b1", "b1**:≥1 a1**:?",
		},
		"an election keeps as much as a restore": {
			"abcd bad-db commit=2 | abcd bad-db commit=2 | !abc",
			"rebuild a1; rebuild b1; start a1, b1; spare a1; spare b1; spare c1", "c1**:≥0 a1**:≥1 b1**:≥1",
		},
		"a forced start keeps less than a restore": {
			"abcd bad-db commit=2 | !abc | unopened",
			"newest is a1/wal; open c1; no way for a1/wal; restore b1; loses unknown; keep b1/wal; open c1; spare a1; open c1; spare b1; best is b1/db", "b1**:? a1**:≥1",
		},
		"a forced start keeps the committed entries": {
			"!a | !abc | abc bad-db commit=2",
			"restore b1; loses unknown; keep a1/wal, b1/wal; spare a1; spare b1; spare c1; best is b1/db", "b1**:? a1**:≥2 c1**:≥1",
		},
		"no configuration is known beside an unopened member": {
			"abcd bad-db no-config | ab | unopened", "rebuild a1; start none; spare a1", "b1:2 a1**:0",
		},
	})
}

func TestOnlyADatabaseThatTheWALContinuesIsLent(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"it is behind the snapshot": {
			"ab>cd bad-db | abc | unopened", "open c1; lend b1/db to a1; start a1, b1; open c1; spare a1", "b1:≥1 a1**:≥0",
		},
		"it is before the only snapshot": {
			"abc>d bad-db | ab | unopened", "open c1; no way for a1/wal; open c1; spare a1; b1 is behind; keep all", "b1:≥1 a1**:≥0",
		},
		"it is behind an older snapshot": {
			"a>bcd snap=3 bad-db | ab | unopened",
			"open c1; lend b1/db to an older snapshot of a1; start a1, b1; open c1; spare a1", "b1:≥2 a1**:≥0",
		},
		"it is older than its own snapshot": {
			"a>bcd bad-db | abc> db=2 | unopened",
			"newest is a1/wal; open c1; no way for a1/wal; restore b1; loses at least 2; open c1; spare a1; open c1; spare b1; best is b1/db", "b1**:≥1 a1**:≥0",
		},
		"its member has lost its WAL": {
			"a>bcd bad-db | abc lost-wal | unopened", "open c1; lend b1/db to a1; start none; open c1; spare a1; open c1; spare b1", "b1*:≥1 a1**:?",
		},
		"it is from another cluster": {
			"a>bcd bad-db | abc cluster=2 | unopened", "open c1; no way for a1/wal; open c1; spare a1; b1 is behind; keep all", "b1:≥1 a1**:≥0",
		},
		"a third database disputes it": {
			"a>bcd bad-db | abc | abc keys=xyz",
			"no safe way; spare a1; keep all", "b1:≥1 c1:≥1 a1**:≥0",
		},
		"the version is unknown": {
			"abcd snap=3 bad-db v=0 | ab v=0 | unopened", "open c1; no way for a1/wal; open c1; spare a1; b1 is behind; keep all", "b1:≥2 a1**:≥0",
		},
	})
}

func TestOnlyTheNewestUndisputedDatabaseIsRestored(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"only a database has the newest data": {
			"a!bcd | ab | unopened",
			"open c1; restore a1; loses unknown; keep a1/wal; open c1; spare a1; b1 is behind; best is a1/db", "a1**:? b1:≥2",
		},
		"etcd 3.4 has no etcdutl": {
			"a!bcd v=4 | ab v=4 | unopened",
			"open c1; restore a1 with etcdctl; loses unknown; keep a1/wal; open c1; spare a1; b1 is behind; best is a1/db", "a1**:? b1:≥2",
		},
		"an unknown version gets etcdutl": {
			"a!bcd v=0 | ab v=0 | unopened",
			"open c1; restore a1; loses unknown; keep a1/wal; open c1; spare a1; b1 is behind; best is a1/db", "a1**:? b1:≥2",
		},
		"a WAL has more than the newest database": {
			"!a | ab>c bad-db | unopened",
			"newest is b1/wal; open c1; no way for b1/wal; restore a1; loses at least 1; keep a1/wal; open c1; spare a1; open c1; spare b1; best is a1/db", "a1**:≥1 b1**:?",
		},
		"the WAL is cut off": {
			"a?bcd | ab | unopened", "open c1; do not start a1; restore a1; loses unknown; b1 is behind; best is a1/db", "a1*:? b1:≥2",
		},
		"the WAL is lost": {
			"abcd lost-wal | ab | a!b",
			"do not start a1; restore a1; loses unknown; keep c1/wal; spare a1; b1 is behind; best is a1/db", "a1*:? b1:≥2 c1**:≥2",
		},
		"the newest database is disputed": {
			"!abc | !xy | unopened", "no safe way; open c1; open c1", "a1**:? b1**:?",
		},
		"it does not continue the intact one": {
			"!xyz | ab | unopened", "no safe way; open c1", "b1:? a1**:?",
		},
		"an intact member has it too": {
			"a!bc | abc | unopened", "open c1; replace a1; best is b1; loses unknown", "b1:? a1**:?",
		},
		"only empty entries cannot be read": {
			"ab!-- | ab | unopened", "open c1; replace a1; b1 is behind; best is b1; loses unknown", "b1:? a1**:?",
		},
		"a member with a cut WAL has another history": {"?xyz | ab | unopened", "no safe way", "b1:? a1*:?"},
		"the same without an intact member":           {"?xyz | !ab | unopened", "no safe way; open c1", "a1*:? b1**:?"},
		"the only directory is damaged": {
			"a!bc", "replace a1; a1/db is intact; restore a1; loses unknown; keep a1/wal", "a1**:?",
		},
		"the only directory has a cut WAL":       {"a?bc", "", "a1*:?"},
		"the only directory has nothing to keep": {"!a bad-db", "replace a1", "a1**:?"},
		"of two equal databases, the same one is named twice": {
			"a!b | ?ab | unopened", "open c1; restore a1; loses unknown; keep a1/wal; open c1; spare a1; best is a1/db", "b1*:? a1**:?",
		},
		"an intact member has a newer database with other entries": {
			"abX commit=2 | !ab | abcd", "choose; force c1", "c1:≥0 a1:≥2 b1**:≥2",
		},
	})
}

func TestAMemberWithDataThatNoRepairKeepsIsNotReplaced(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"the newest damaged member counts": {
			"a!b bad-db | ab | abc!d bad-db", "no way for c1/wal; spare c1; b1 is behind; keep all", "b1:≥1 c1**:? a1**:≥2",
		},
		"no member is intact": {
			"a!b bad-db | abc!d bad-db | unopened", "open c1; no way for b1; open c1; spare a1; open c1; spare b1; keep all", "b1**:? a1**:≥2",
		},
		"the WAL has lost committed entries": {
			"abc bad-db commit=4 | ab | unopened", "open c1; no way for a1/wal; open c1; spare a1; b1 is behind; keep all", "b1:≥1 a1**:?",
		},
		"an older damaged log is replaced": {
			"a!b bad-db | abcd commit=3 | abcd commit=3", "replace a1; best is b1; b1/wal needs a quorum; loses none known", "b1:≥0 c1:≥0 a1**:≥2",
		},
		"a damaged log is not newer than the intact one": {
			"abc!d bad-db | abcd | ab!cd bad-db", "no safe way; best is b1; loses unknown", "b1:? a1**:≥1 c1**:≥2",
		},
		"a member that is behind is replaced beside stranded data": {
			"abc!d bad-db | ab | a!b", "no way for a1/wal; spare a1; b1 is behind; keep all", "b1:≥1 a1**:? c1**:≥1",
		},
		"a member with a lost WAL and another history can start": {
			"abc lost-wal | abcd | aX", "no safe way", "b1:≥1 c1:≥3 a1*:≥1",
		},
		"only an entry that no quorum had is newer": {
			"abc commit=2 bad-db | ab | abcd!e commit=2 bad-db | ab | ab",
			"replace a1; replace c1; best is b1; loses none known", "b1:≥0 d1:≥0 e1:≥0 c1**:≥0 a1**:≥0",
		},
	})
}

func TestFilesThatWereNotGivenGetNoAdvice(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"a WAL":                           {"abc no-wal | ab | ab!c", "give the WAL of a1", "a1*:? c1**:? b1:≥1"},
		"a database":                      {"ab>c no-db | ab | ab", "give the database of a1", "b1:≥1 c1:≥1 a1*:≥0"},
		"a database beside a damaged WAL": {"ab!c no-db | ab | ab", "give the database of a1", "b1:≥0 c1:≥0 a1**:≥0"},
		"a WAL beside a damaged database": {"ab bad-db no-wal | ab | ab", "give the WAL of a1", "b1:≥0 c1:≥0 a1**:≥2"},
		"a WAL beside a damaged one":      {"abc | ab | ab no-wal", "give the WAL of c1", "a1:≥0 b1:≥1 c1*:≥1"},
		"a database beside a lost WAL": {
			"ab lost-wal no-db | ab | ab", "give the database of a1", "b1:≥0 c1:≥0 a1*:≥2",
		},
		"newer data waits for them too": {"a | abcd no-db | !ab", "give the database of b1", "c1**:≥2 a1:≥3 b1*:≥0"},
	})
}

func TestTheBestCopyIsNamedOnlyIfItIsGood(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"all are alike":                {"ab | ab | ab", "", "a1:0 b1:0 c1:0"},
		"one is behind":                {"a | ab | ab", "a1 is behind; best is b1", "b1:0 c1:0 a1:1"},
		"one has a lower commit index": {"ab commit=1 | ab | ab", "best is b1", "b1:0 c1:0 a1:1"},
		"one has more entries": {
			"a | ab commit=1 | unopened", "best is b1; b1/wal needs a quorum; loses none known", "b1:≥0 a1:≥0",
		},
		"one is damaged":   {"a!b | ab | ab", "replace a1; best is b1; loses none known", "b1:≥0 c1:≥0 a1**:≥0"},
		"one is a learner": {"ab learner | ab | ab", "best is b1", "b1:0 c1:0 a1*:0"},
		"one was removed":  {"ab removed | ab | ab", "best is b1", "b1:0 c1:0 a1*:0"},
		"one lacks only its database": {
			"ab bad-db | ab commit=1 | ab commit=1", "replace a1; best is b1; b1/wal needs a quorum; loses 1", "b1:1 c1:1 a1**:0",
		},
		"one has other entries that are not committed": {"abx commit=2 | abCD | abCD", "best is b1", "b1:0 c1:0 a1:2"},
		"a database differs from two":                  {"ab keys=xy | ab | ab", "a1 differs; replace a1", "b1:≥0 c1:≥0 a1:≥0"},
		"two databases differ":                         {"ab keys=xy | ab | unopened", "no safe way", "a1:≥0 b1:≥0"},
		"one was restored alone":                       {"ab rev=9 | ab | ab", "a1 differs; replace a1", "b1:≥0 c1:≥0 a1:≥0"},
		"one of two was restored":                      {"ab rev=9 | ab | unopened", "a1 differs; open c1; replace a1", "b1:≥0 a1:≥0"},
		"the logs explain the databases": {
			"aX | ab | ab", "choose; force a1", "a1:≥1 b1:≥1 c1:≥1",
		},
		"only logs that are not committed differ": {
			"abx commit=2 keys=xy | aby commit=2 | aby commit=2", "a1 differs; choose; replace a1", "b1:≥0 c1:≥0 a1:≥0",
		},
		"a disputed database is not the best copy": {
			"!xyz | ab | ab", "a1 differs; choose; replace a1", "b1:? c1:? a1**:≥0",
		},
		"raftexample has no database": {
			"a not-etcd | ab not-etcd | ab not-etcd", "a1 is behind; best is b1", "b1:0 c1:0 a1:1",
		},
		"one has other committed entries": {
			"ax | abc | abc", "choose; replace a1", "b1:≥1 c1:≥1 a1:≥2",
		},
		"only the terms differ": {
			"abX commit=2 | abc commit=2 | unopened", "best is a1; a1/wal needs a quorum; loses none known", "a1:≥0 b1:≥0",
		},
		"a newer term counts more than a longer log": {
			"abX | abcd commit=2 | abcd!e commit=2 bad-db",
			"replace c1; best is a1; b1/wal needs a quorum; loses none known", "a1:≥0 b1:≥1 c1**:≥1",
		},
		"a learner of raftexample can start alone": {
			"ab not-etcd learner | ab not-etcd | ab not-etcd", "", "a1:0 b1:0 c1:0",
		},
		"a newer database of another history gains nothing": {
			"aX | abcd | a?bcd", "no safe way", "b1:≥1 a1:≥3 c1*:≥0",
		},
		"a disputed database gains nothing": {
			"a!x bad-db | !abc | !xy", "no safe way", "a1**:≥2 b1**:? c1**:?",
		},
		"a member differs in its log and its database": {
			"abc | aX | !ab | !ab",
			"choose; force a1; b1 differs", "a1:≥1 b1:≥2 c1**:≥1 d1**:≥1",
		},
	})
}

func TestTheReportSaysHowToKeepWhatTheBestCopyLacks(t *testing.T) {
	t.Parallel()
	checkAdvice(t, map[string]adviceCase{
		"a member that can start": {
			"ab>cd bad-db | abXY | abcd", "choose; force b1", "b1:≥2 c1:≥2 a1**:≥2",
		},
		"a member that needs a quorum": {
			"ab | abc commit=2 | unopened", "best is b1; b1/wal needs a quorum; loses none known", "b1:≥0 a1:≥0",
		},
		"a member that can be revived": {
			"ab>cd bad-db | ab | ab--", "no safe way", "c1:2 b1:2 a1**:0",
		},
		"a database and a damaged WAL": {
			"ab!c db=2 | a | unopened",
			"open c1; restore a1; loses unknown; keep a1/wal; open c1; spare a1; b1 is behind; best is a1/db", "a1**:? b1:≥1",
		},
		"an entry without a known configuration": {
			"ab | abc commit=2 no-config | ab", "best is a1; b1/wal needs a quorum; loses none known", "a1:≥0 c1:≥0 b1*:≥0",
		},
		"an entry that a damaged log can have had": {
			"ab | abc commit=2 | ab!c db=2", "replace c1; best is b1; b1/wal needs a quorum; loses none known", "b1:≥0 a1:≥0 c1**:≥0",
		},
	})
}
