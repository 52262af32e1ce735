package diagnose

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/tools/logforms"
)

// The answers are the injected faults. Those of join-as-stop and lock-over are model-labelled.
// The WAL segments in these archives lack most of the zeros with which etcd fills them, because xz unpacks them slowly.
func TestCopiesDoubleFaultsAndPastes(t *testing.T) {
	t.Parallel()
	cases := map[string]struct{ has, lacks string }{
		"cloned-logs": {"running: m2, m3; down: m1|two processes have one ID: m3 was started|m3.log:136|restart m1, unless|remove m3 (ID 48497a26b7d6cbda)|m1 panicked",
			"m3 panicked|has lost data|could not reach"},
		"cloned-directories":             {"that of m3 is a copy of that of m1|remove m3 (ID 48497a26b7d6cbda)|m3 the data directory has the ID of another", "left out"},
		"cloned-logs cloned-directories": {"two processes have one ID|/m3 has the ID d30aefba6bcb8eb5|remove m3 (ID 48497a26b7d6cbda)", "two data directories"},
		"diverged-keep-minority": {"lost writes: at least 40|export|stop all members start m1 once with --force-new-cluster|add m2, m3|m3 transferred its leadership",
			"was behind|member remove|try a repair that keeps"},
		"restored-ranked-best": {"down: m1 (ID 5ad808023179b8f1)|remove it first|if the cluster has a quorum: remove m2|lost m3 5/470 470 470 5 none known",
			"stop m2|start m1, if"},
		"cut-wal":      {"snapshot file of index 205, so its WAL lacks committed entries|remove a", "WAL is whole"},
		"grep-export":  {"m2 ended at 11:17:33: its files are damaged", "was stopped"},
		"join-as-stop": {"it cannot join the other members|node-b.log:2", "stopped"},
		"lock-over":    {"the start of kv1 was delayed|state over", "10 s"},
		"removed-tail": {"down: m3|m3 was removed", "running"},
	}
	for _, names := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		c := cases[names]
		var paths []string
		for name := range strings.FieldsSeq(names) {
			paths = append(paths, "testdata/"+name+".tar.xz")
		}
		checkInOrder(t, names, flat(Of(read(t, paths...))), c.has, c.lacks)
	}
}

// checkInOrder checks that a text has some parts in their order, and lacks others. "|" separates them.
func checkInOrder(t *testing.T, name, text, has, lacks string) {
	t.Helper()
	rest, found := text, false
	for part := range strings.SplitSeq(has, "|") {
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Errorf("%s: want %q:\n%s", name, part, text)
			return
		}
	}
	for part := range strings.SplitSeq(lacks, "|") {
		if strings.Contains(text, part) {
			t.Errorf("%s: want no %q:\n%s", name, part, text)
		}
	}
}

func TestTwoFaultsGetOneRepairOrNone(t *testing.T) {
	t.Parallel()
	const bothRun = led + "c1 5 stops\n"
	for name, c := range map[string]struct{ story, directories, has, lacks string }{
		"two of five":                {"", "a!b | a!b | ab | ab | ab", "stop a1, b1|remove a1 (ID a1), b1 (ID b1)|is above", "remove b1"},
		"a lost WAL":                 {"", "ab lost-wal | ab | ab", "a1 must not start|remove a1", "no problem"},
		"two of three":               {"", "a!b | a!b | ab", "no safe way", "member remove"},
		"a further WAL is cut":       {"", "a!b | a?b | ab", "no safe way|the WAL of b1 ends at index 1", "member remove"},
		"that member runs":           {b1IsDamaged, "a?b | a!b | ab", "remove b1", "start each"},
		"a removed member":           {"", "a!b removed | ab | ab", "a1 cannot start", "member remove"},
		"a removed member is behind": {"", "a removed | ab | ab", "no problem", "it catches up"},
		"a saved commit index lags":  {"", "abc commit=2 db=3 | aX | aX", "to restore the database of a1|With that of a1, lost writes: at least 1", "start a1 once"},
		"raftexample has diverged":   {"", "abc not-etcd | aX not-etcd | aX not-etcd", "no safe way", "start a1 once"},
		"two were restored":          {"", "ab rev=9 | ab rev=9 | ab", "no safe way", "member remove"},
		"a restored follower":        {bothRun, "ab | ab rev=9 | ab", "if the cluster has a quorum: remove b1", "stop b1"},
		"a restored leader":          {bothRun, "ab rev=9 | ab | ab", "stop a1|if the others have a quorum", "if the cluster has a quorum:"},
		"a diverged follower":        {bothRun, "abc | aX | abc", "stop b1", "if the cluster has a quorum:"},
	} {
		e := situation(c.directories)
		if c.story != "" {
			e = withData(t, c.story, c.directories)
		}
		checkInOrder(t, name, flat(Of(e)), c.has, c.lacks)
	}
}

func TestATwinWithNewerEntriesIsNotReplaced(t *testing.T) {
	t.Parallel()
	e := situation("ab | ab | unopened")
	log, _ := words{"abc"}.log()
	e.Twins = []repair.Twin{{ID: 0xa1, Host: 0xc1, Log: log}}
	checkInOrder(t, "a twin", flat(Of(e)), "no safe way", "member remove")
}

// c1Copies is a part of a story: the host of c1 starts from the files of a1.
const c1Copies = "c1 9 starting an etcd server | name=c1 | local-member-id=a1\n c1 9 restarting local member | local-member-id=a1\n" +
	"c1 12 saved snapshot | local-member-id=a1\n"

func TestJoinedLogsKeepTheCopyApart(t *testing.T) {
	t.Parallel()
	files := logforms.Sketch(led + "c1 5 stops\n" + c1Copies + "a1 11 tocommit(9) is out of range [lastIndex(8)] | level=panic")
	for _, order := range [][]string{{"a1", "b1", "c1"}, {"c1", "b1", "a1"}} {
		r := reportOf(t, say.Each(order, func(name string) string { return string(files[name+".log"]) })...)
		checkInOrder(t, order[0], flat(r), "running: b1, c1; down: a1|c1 was started|a1 panicked", "has lost data")
	}
}

func TestOnlyASecondProcessIsATwin(t *testing.T) {
	t.Parallel()
	const c1Mismatch = "c1 9 ignored streaming request; ID mismatch | level=warn | remote-peer-id-header=c1 | local-member-id=a1"
	for name, c := range map[string]struct{ story, want string }{
		"its log has both IDs":                  {led + "c1 5 stops\n" + c1Copies, "shared-id c1"},
		"both write lines":                      {"a1 0 starts\n a1 10 compacts 7\n" + c1Copies, "shared-id? c1"},
		"the others ask for another ID":         {"a1 0 compacts 7\n a1 10 compacts 8\n" + c1Mismatch, "shared-id? c1"},
		"they ask a new member for the old one": {"a1 20 compacts 7\n" + c1Mismatch, ""},
		"a member has moved":                    {"a1 0 starts\n a1 5 compacts 7\n" + c1Copies, ""},
		"the same, with a bad clock":            {"a1 0 starts\n a1 10 stops\n" + c1Copies, ""},
		"a member was replaced":                 {"c1 0 starts\n c1 5 stops\n" + c1Copies, ""},
		"an extract of the log":                 {"a1 0 compacts 7\n a1 10 compacts 8\n a1 12 saved snapshot\n" + c1Copies, ""},
	} {
		e := sketch(t, c.story)
		if got := findings(&Report{Evidence: e, Incidents: twinProcesses(historyOf(e, 0))}); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyASignalProvesAStop(t *testing.T) {
	t.Parallel()
	const closes = "b1 9 closing etcd server\n b1 9 closed etcd server"
	checkStories(t, map[string]storyCase{
		"in its start": {"b1 9 starting an etcd server\n" + closes, "exited b1", "b1 ended during its start", "was stopped"},
		"later":        {led + closes, "", "probably, b1 was stopped", "asked to stop"},
	})
}

func TestThinEvidenceGivesNoComfort(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ story, has, lacks string }{
		"etcd has cut a WAL":            {led + "b1 9 repaired WAL", "repaired WAL", "show no fault"},
		"only the leader still runs":    {"a1 1 leads 2\n b1 1 follows a1 2\n c1 1 follows a1 2\n b1 5 stops\n c1 5 stops", "down: b1, c1", "a1 leads"},
		"present keys can fill a quota": {led + "a1 5 alarm raised | level=warn | alarm=NOSPACE | from=a1", "alarm disarm|first delete some", "show no fault"},
	} {
		checkInOrder(t, name, flat(Of(sketch(t, c.story))), c.has, c.lacks)
	}
}

func TestANewProcessEndsAFailureOnlyAfterItsStart(t *testing.T) {
	t.Parallel()
	const again = led + "b1 9 tocommit(9) is out of range [lastIndex(8)] | level=panic\n b1 12 starting an etcd server\n b1 12 follows a1 2\n"
	for story, want := range map[string]status{again: unsettled, again + "b1 30 compacts 7": over} {
		if r := Of(sketch(t, story)); r.Incidents[0].status != want {
			t.Errorf("want the status %v:\n%s", want, r)
		}
	}
}

func TestADisputeNeedsASoundCopy(t *testing.T) {
	t.Parallel()
	e := situation("ab | unopened | unopened")
	r := historyOf(e, 0).remedyFor([]Incident{{Cause: InconsistentData, suspects: []view.NodeID{0xa1}, unfit: []view.NodeID{0xa1}}}, compareCopies(e), state{})
	if steps, _ := r.steps(false); len(steps) != 1 || steps[0] != noSafeWay {
		t.Error(steps)
	}
}
