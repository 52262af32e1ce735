package diagnose

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
)

// The files are from real etcd 3.4, and the answers are the injected faults.
func TestTwoHistoriesAndStaleAdviceOnRealEtcd(t *testing.T) {
	t.Parallel()
	const repair = "stop the clients|copy the data directories|choose one history|lost writes: 0|start gamma once with --force-new-cluster --snapshot-count=1|can lack writes that the database has|add alpha, beta again"
	cases := map[string]struct{ has, lacks string }{
		"two-histories": {"two histories from index 109 on, and the newest log, that of alpha, lacks committed writes of gamma: 200|b0, b1|history of alpha, beta has no|" + repair,
			"will replace|was behind|member remove|keep only one|can elect"},
		"two-histories wiped-voter": {"the running cluster lacks committed writes of gamma: 200|" + repair + "|beta started without its data", "Open the copies|cannot show it"},
		"wiped-voter": {"beta started without its data at 08:55:17, and then voted for alpha: acknowledged writes may be missing|gamma was the leader|stop the clients|directories of alpha, gamma",
			"was restarted|member remove"},
		"forced-no-leader":    {"UTC): beta leads term 7 with a quorum running: beta; removed: alpha, gamma", "another cluster|remove this flag"},
		"forced-stale-advice": {"--force-new-cluster, at 08:59:03|no longer members: alpha, gamma|(term 5 → 6): beta was restarted", "start alpha|start gamma|remove this flag"},
		"quota-live-keys":     {"freed almost nothing|to do restart each member with a higher --quota-backend-bytes|or delete keys", "etcdctl compact"},
		"term-gap":            {"only 2 of 4 voters ran", "network|did not reach"},
		"client-reset":        {"the logs show no fault", "cannot explain"},
	}
	for _, names := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		c := cases[names]
		paths := say.Each(strings.Fields(names), func(name string) string { return "testdata/" + name + ".tar.xz" })
		checkInOrder(t, names, flat(Of(read(t, paths...))), c.has, c.lacks)
	}
}

func TestTheRepairOfTwoHistoriesKeepsNoVoterOfTheOtherOne(t *testing.T) {
	t.Parallel()
	const forcesA1 = "choose one history|start a1 once|add b1, c1 again"
	for name, c := range map[string]struct{ directories, has, lacks string }{
		"no saved commit index":             {"abc | aX commit=1 | aX commit=1", "lacks committed writes of a1: 2|b1, c1 has no known|1 more may have been acknowledged (X)|" + forcesA1, "member remove"},
		"the other choice has commands":     {"abc | aX | aX", "keep that of b1 instead|`restart b1 alone`|`plan`|on the screen|--view logs", "snapshot-count"},
		"3.4 has applied more":              {"abc commit=2 db=3 v=4 | aX | aX", "start a1 once with --force-new-cluster --snapshot-count=1", "snapshot restore"},
		"3.6 has applied more":              {"abc commit=2 db=3 v=6 | aX | aX", "to restore the database of a1", "start a1 once"},
		"one saved commit index":            {"abc | aX | aX commit=1", forcesA1, "member remove"},
		"the voter has no new entry":        {"abc | aX commit=1 | a", forcesA1, "member remove"},
		"the voter was not opened":          {"abc | aX | unopened", "also open the data directories of c1|" + forcesA1, "member remove"},
		"one of five was not opened":        {"abc | abc | abc | aX | unopened", "start a1 once|add b1, c1, d1, e1 again", "member remove"},
		"more entries, but fewer writes":    {"abc | aX--- | aX---", "lost writes: at least 1 (X)|export the lost keys|on b1|start a1 once", "member remove"},
		"the new history has more writes":   {"ab | aXY | aXY", "keep that of b1|lost writes: at least 1 (b)|stop a1|remove a1", "force-new-cluster --"},
		"the old side has not saved it all": {"abc commit=2 | aXYZ | aXYZ", "lost writes: at least 1 (b); 1 more may have been acknowledged (c)|remove a1", "start a1 once"},
		"a member began from a snapshot":    {"abc | aXYZ | aXYZ>", "history of b1, c1 has|remove a1", "start b1 once"},
		"it hides the writes that it lacks": {"abcd | aX-- | aX-->", "lacks committed writes of a1: 3|start a1 once", "member remove"},
		"no log has the place of the fork":  {"abcd | aX>Y | unopened", "from index 3 or an earlier one on|at least 2|no safe way", "member add"},
		"the kept history cannot start":     {"abc bad-db | aX | aX", "two histories|stop the clients|no safe way", "member remove|move member"},
		"a minority was opened":             {"abc | aX commit=1 | unopened | unopened | unopened", "probably, the members have two histories|no safe way", "member add"},
		"a minority has committed both":     {"abc | aX | unopened | unopened | unopened", "start a1 once", "probably"},
		"entries of a former leader":        {"abx commit=2 | abCD | abCD", "a1 will replace its entries", "two histories"},
		"figure 8 of the Raft paper":        {"ab | aX commit=1 | abCD commit=2", "b1 will replace its entries", "two histories"},
		"neither entry is committed":        {"ab commit=1 | aX commit=1 | aX commit=1", "No file shows that these entries were committed", "two histories"},
	} {
		checkInOrder(t, name, flat(Of(situation(c.directories))), c.has, c.lacks)
	}
}

func TestAHistoryThatASnapshotHasReplacedIsReported(t *testing.T) {
	t.Parallel()
	const lost = "the cluster has lost committed entries of a1|copy the data directory of a1|2/2 to 2/3|lost writes: at least 1 (b); 1 more"
	for name, c := range map[string]struct {
		old        string
		commits    []uint64
		has, lacks string
	}{
		"it had committed other entries":       {"abc", []uint64{1, 2}, lost, "member remove"},
		"they were not committed":              {"abc", []uint64{1}, "no problem", "has lost"},
		"the snapshot's commit index is first": {"abc", []uint64{1, 4}, "no problem", "has lost"},
		"it was only behind":                   {"aX", []uint64{2}, "no problem", "has lost"},
	} {
		e := situation("aXYZ> | aXYZ | aXYZ")
		log, _ := words{c.old}.log()
		d := e.Members[0].Data
		d.Records = []evidence.Record{{Entries: log.Slice(1, int(log.Last()))}}
		for _, commit := range c.commits {
			d.Records = append(d.Records, evidence.Record{Hard: raftpb.HardState{Commit: commit}})
		}
		d.Records = append(d.Records, evidence.Record{SnapshotTerm: 3, SnapshotIndex: 4})
		checkInOrder(t, name, flat(Of(e)), c.has, c.lacks)
	}
}

// Parts of stories in which b1 loses its data.
const (
	b1Bootstraps = "b1 20 starting an etcd server | name=b1\n b1 20 starting local member | cluster-id=cc\n"
	b1IsWiped    = led + "b1 9 stops\n" + b1Bootstraps
	emptyVote    = "b1 22 b1 [logterm: 1, index: 3, vote: 0] cast MsgVote for c1 [logterm: 2, index: 9] at term 3\n"
	a1IsKilled   = "a1 8 etcd.service: Main process exited, code=killed, status=9/KILL\n"
)

func TestASecondFirstStartIsALostDataDirectory(t *testing.T) {
	t.Parallel()
	const (
		warns      = "b1 started without its data at 12:00:20, and then voted for c1: acknowledged writes may be missing"
		seenByC1   = "c1 0 starts\n c1 0.5 follows a1 2\n c1 1 connects b1\n c1 22 asks b1 3\n c1 22.01 c1 received MsgVoteResp from b1 at term 3\n"
		panics     = "b1 21 tocommit(9) is out of range [lastIndex(3)] | level=panic\n"
		catchesUp  = "b1 21 follows a1 2\n b1 21 published local member to cluster through raft | cluster-id=cc\n"
		a1IsForced = "b1 30 stops\n c1 30 stops\n a1 40 starting an etcd server\n a1 40 forcing restart member | cluster-id=cc\n a1 41 leads 3\n"
	)
	for name, c := range map[string]struct{ story, has, lacks string }{
		"it votes":                  {b1IsWiped + a1IsKilled + emptyVote, warns + "|stop the clients|a1's process ended|is above", "start a1"},
		"it votes after a panic":    {b1IsWiped + panics + "b1 22 starting an etcd server\n" + emptyVote, warns, "member remove"},
		"it has no volume":          {b1IsWiped + panics + strings.ReplaceAll(b1Bootstraps, "20", "21.5") + emptyVote, "may be missing", "member remove"},
		"its log begins late":       {"b1 0" + strings.ReplaceAll(restartsRaft, "c1", "b1") + b1Bootstraps + emptyVote, warns, "probably, b1 started"},
		"c1 had no leader either":   {strings.Replace(seenByC1, "follows a1 2", "campaigns 1", 1) + b1Bootstraps + emptyVote, "", "without its data"},
		"it catches up first":       {b1IsWiped + catchesUp + "b1 30 grants c1 3\n b1 40 leads 4", "b1 started without its data at 12:00:20 state over", "may be missing"},
		"it only gives a pre-vote":  {b1IsWiped + strings.Replace(emptyVote, "MsgVote", "MsgPreVote", 1), "without its data", "may be missing"},
		"it is elected":             {b1IsWiped + "b1 22 leads 2", "voted for b1", "member remove"},
		"it panics":                 {b1IsWiped + panics, "b1 panicked", "started without"},
		"only c1 saw it before":     {seenByC1 + b1Bootstraps + emptyVote, "probably, " + warns, "member remove"},
		"it starts late":            {strings.Replace(seenByC1, "c1 1 ", "c1 21 ", 1) + b1Bootstraps + emptyVote, "", "without its data"},
		"the clocks can differ":     {"c1 0 starts\n c1 0.5 follows a1 2\n c1 1 connects b1\n" + b1Bootstraps, "", "without its data"},
		"it never had a leader":     {"b1 0 starts\n b1 9 stops\n" + b1Bootstraps + emptyVote, "", "without its data"},
		"it was in another cluster": {strings.Replace(b1IsWiped, "member | cluster-id=cc", "member | cluster-id=dd", 1) + emptyVote, "", "without its data"},
		"the cluster was repaired":  {b1IsWiped + a1IsKilled + emptyVote + a1IsForced, "may be missing state over", "stop the clients"},
	} {
		checkInOrder(t, name, flat(Of(sketch(t, c.story))), c.has, c.lacks)
	}
	oneIsOpened := withData(t, b1IsWiped+a1IsKilled+emptyVote, "ab | unopened | unopened")
	checkInOrder(t, "one is opened", flat(Of(oneIsOpened)), "keep the data directories of a1, c1 as they are", "member remove")
	oneHistory := withData(t, b1IsWiped+a1IsKilled+emptyVote, "ab | ab | ab")
	checkInOrder(t, "one history", flat(Of(oneHistory)), warns+"|These files cannot show it|start a1", "stop the clients")
}
