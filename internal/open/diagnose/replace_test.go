package diagnose

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/kv"
)

// withData returns the evidence of a story, with the data directories of a situation.
func withData(t *testing.T, story, directories string) *evidence.Evidence {
	t.Helper()
	e := sketch(t, story)
	for _, m := range situation(directories).Members {
		if logged := e.Member(m.ID); logged != nil {
			logged.Data = m.Data
		}
	}
	return e
}

// Parts of stories in which b1 does not start again.
const (
	b1Starts    = led + "b1 5 stops\n b1 9 starting an etcd server\n"
	b1IsDamaged = b1Starts + "b1 9 walpb: crc mismatch | level=fatal\n"
	b1LostData  = b1Starts + "b1 9 tocommit(49) is out of range [lastIndex(2)] | level=panic\n"
	b1Recovers  = "b1 20 starts\n b1 21 follows a1 2\n"
)

func TestLogsAndDirectoriesTogetherGiveOneAdvice(t *testing.T) {
	t.Parallel()
	const allStop = led + "a1 5 stops\n b1 5 stops\n c1 5 stops\n"
	for name, c := range map[string]struct{ story, directories, want string }{
		"both show the damage":          {b1IsDamaged, "ab | a!b | ab", "replace b1; best is a1; loses none known"},
		"another member is damaged too": {b1IsDamaged, "ab | ab | a!b", "no safe way; best is a1; loses none known"},
		"the log shows another fault":   {b1Starts + repeat(portInUse, "9"), "ab | a!b | ab", "replace b1; best is a1; loses none known"},
		"the logged damage is over":     {b1IsDamaged + b1Recovers, "ab | a!b | ab", "replace b1; best is a1; loses none known"},
		"a member is only behind":       {led, "a | ab | ab", "best is b1"},
		"a cut WAL of a working member": {led, "a?bc | ab | ab", "best is a1/db; restore a1; loses none known"},
		"a cut WAL without a leader":    {allStop, "a?bc | ab | ab", "do not start a1; restore a1; loses none known; best is a1/db; restore a1; loses none known"},
		"a restore is explained once":   {allStop, "a!bc | ab | ab", "restore a1; loses none known; keep a1/wal; spare a1; best is a1/db"},
	} {
		if got, _ := adviceOf(Of(withData(t, c.story, c.directories))); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyACertainFaultInOneHistoryReplacesAMember(t *testing.T) {
	t.Parallel()
	const replaces, waits = "member remove", "do not restart the other members"
	for name, c := range map[string]struct{ story, has, lacks string }{
		"lost data":        {b1LostData, waits, ""},
		"it has recovered": {b1LostData + b1Recovers, "", waits},
		"two clusters run": {strings.Replace(b1IsDamaged, "b1 5 stops", "c1 3 stops\n"+forced+"b1 5 stops", 1) + "a1 30 compacts 7\n c1 30 compacts 7", "examine the copy", replaces},
		"an exit long after the error": {
			b1Starts + "b1 9 odd | level=error | error=walpb: crc mismatch\n b1 9 first\n b1 9 second\n b1 10 etcd.service: Main process exited, code=exited, status=1/FAILURE", "probably", replaces,
		},
	} {
		if text := flat(Of(sketch(t, c.story))); !strings.Contains(text, c.has) || c.lacks != "" && strings.Contains(text, c.lacks) {
			t.Errorf("%s: want %q without %q:\n%s", name, c.has, c.lacks, text)
		}
	}
}

func TestAReplacementNamesNoMadeUpID(t *testing.T) {
	t.Parallel()
	if text := flat(reportOf(t, zap(9, "info", "starting an etcd server", "name", "pike"), zap(9, "fatal", "walpb: crc mismatch"))); !strings.Contains(text, "remove pike (the log lacks its ID") {
		t.Error(text)
	}
}

func TestAMemberOfARecordedProgramIsNotReplacedWithEtcdctl(t *testing.T) {
	t.Parallel()
	replacement := say.New("replace it")
	for id, wantAdvice := range map[uint64]int{0: 1, 0xcc: 2} {
		e := &evidence.Evidence{Cluster: id, Program: &evidence.Program{}}
		all := withProgram(e, []Incident{{Fix: texts(replacement), destructive: replacement}, {Fix: texts(say.New("look"))}})
		if got := len(all[0].Fix) + len(all[1].Fix); got != wantAdvice {
			t.Errorf("the cluster %x gets %d pieces of advice, want %d", id, got, wantAdvice)
		}
	}
}

func TestAPartialRestoreNeedsMembersThatStillRunWithOldData(t *testing.T) {
	t.Parallel()
	const warning = "endpoint hashkv"
	const successor = "d1 30 starting an etcd server | name=c1\n d1 30 starting local member | cluster-id=cc\n d1 31 follows b1 3"
	c1, b1Runs := repeat(restoredAt20, "c1"), "b1 21 connects c1\n"
	stopped, follows := led+"a1 4 stops\n c1 5 stops\n", ledWithoutC1+c1+"c1 22 follows b1 3\n"
	for story, want := range map[string]bool{
		stopped + c1 + b1Runs:                 true,
		stopped + c1:                          false, // no line of b1 is that late
		stopped + c1 + b1Runs + "b1 22 stops": false,
		stopped + c1 + b1Runs + "c1 22 stops": false,
		stopped + c1 + b1Runs + "c1 22 stops\n" + strings.NewReplacer(" 5 ", " 25 ", " 6 ", " 26 ").Replace(forced): false,
		stopped + strings.Replace(c1, "cluster-id=cc", "cluster-id=dd", 1) + b1Runs:                                 false,
		"c1 1 follows a1 2\n c1 5 stops\n" + c1 + "b1 21 starts\n b1 22 compacts 7":                                 false,
		c1 + "b1 25 starting an etcd server\n b1 25 forcing restart member | cluster-id=cc\n b1 26 leads 3":         false,
		follows: true,
		follows + "c1 23 stops\n c1 24 starts\n c1 25 c1 [commit: 90, lastindex: 90, lastterm: 3] restored snapshot [index: 90, term: 3]": false,
		follows + "c1 23 stops\n" + successor:                       false,
		stopped + c1 + b1Runs + successor:                           false,
		follows + "c1 23 stops\n c1 24 starts\n c1 25 follows b1 3": true,
	} {
		if text := flat(Of(sketch(t, story))); strings.Contains(text, warning) != want {
			t.Errorf("want the warning: %t\n%s\n%s", want, story, text)
		}
	}
}

func TestDifferentSnapshotsNeedARestoreOnlyWhileTheirHistoryLasts(t *testing.T) {
	t.Parallel()
	const advice = "all members need the same snapshot"
	restore := func(second, a1, b1 string) string {
		one := "# " + second + " starting an etcd server\n # " + second + " kvstore restored | current-rev=@\n # " + second + fromSnapshot
		return strings.Replace(repeat(one, "a1"), "@", a1, 1) + strings.Replace(repeat(one, "b1"), "@", b1, 1)
	}
	different := restore("0", "9", "7") + "a1 1 leads 2\n b1 1 follows a1 2\n"
	again := different + "a1 5 stops\n b1 5 stops\n" + restore("9", "9", "9") + "a1 10 leads 2\n b1 10 follows a1 2"
	if text := flat(Of(sketch(t, different))); !strings.Contains(text, advice) {
		t.Error(text)
	}
	replaced := different + "b1 5 b1 [commit: 9, lastindex: 9, lastterm: 2] restored snapshot [index: 9, term: 2]\n b1 5 b1 [commit: 9] restored snapshot [index: 9, term: 2]"
	for _, story := range []string{again, replaced} {
		checkInOrder(t, story, flat(Of(sketch(t, story))), "different snapshots", advice)
	}
}

func TestAStoredAlarmGetsTheAdviceOfItsType(t *testing.T) {
	t.Parallel()
	const defragments, examines = "defrag", "find the member with the wrong data"
	full, corrupt := kv.Alarm{Member: 1, Type: kv.NoSpace}, kv.Alarm{Member: 1, Type: kv.Corrupt}
	const logged = led + "a1 5 alarm raised | level=warn | alarm=NOSPACE | from=a1"
	for name, c := range map[string]struct {
		story, directories string
		alarms             []kv.Alarm
		want               string
	}{
		"NOSPACE":               {led, "a | ab", []kv.Alarm{full, {Member: 2, Type: kv.NoSpace}}, defragments},
		"CORRUPT":               {led, "a | ab", []kv.Alarm{corrupt}, examines},
		"both":                  {led, "a | ab", []kv.Alarm{full, corrupt}, defragments + "+" + examines},
		"the logs are newer":    {logged, "a | ab", []kv.Alarm{full, corrupt}, examines},
		"it is in an old copy":  {led, "abc | ab", []kv.Alarm{full}, ""},
		"the log has a disarm":  {led, "a | a- db=1", []kv.Alarm{full}, ""},
		"the keys are not etcd": {led, "a | ab not-etcd", []kv.Alarm{full}, ""},
	} {
		e := withData(t, c.story, c.directories)
		d := e.Member(0xb1).Data
		d.Keys = kv.Database{Applied: d.Applied, Alarms: c.alarms}.State(nil, nil)
		if entry := d.Log.Entry(2); entry.Data == nil {
			entry.Data = full.Disarm()
		}
		var got []string
		for _, in := range storedAlarms(historyOf(e, ^facts.Set(0))) {
			for _, advice := range []string{defragments, examines} {
				if len(in.Fix) > 0 && strings.Contains(in.Fix[0].String(), advice) {
					got = append(got, advice)
				}
			}
		}
		if strings.Join(got, "+") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestARestoreIsCertainIfOneMemberHadKeys(t *testing.T) {
	t.Parallel()
	empty := repeat("# 1 kvstore restored | current-rev=1\n # 1"+fromSnapshot, "b1")
	for story, isProbable := range map[string]bool{empty: true, "a1 0 kvstore restored | current-rev=9\n a1 0" + fromSnapshot + empty: false} {
		if all := restores(historyOf(sketch(t, story), ^facts.Set(0))); len(all) != 1 || all[0].Probable != isProbable {
			t.Errorf("want a restore that is probable: %t\n%s", isProbable, story)
		}
	}
}

func TestOnlyAWholeWALIsAnAlternativeToAReplacement(t *testing.T) {
	t.Parallel()
	h := historyOf(situation("a!b | ab bad-db | ab"), ^facts.Set(0))
	const damagedWAL, wholeWAL, stranger = 0xa1, 0xb1, 0xff
	if h.alternativeTo(damagedWAL) != nil || h.alternativeTo(wholeWAL) == nil || h.alternativeTo(stranger) != nil || h.holdsStranded(stranger) {
		t.Error("only b1 can be revived, and no data is stranded")
	}
}

func TestWhatWasNotGivenShowsNoDamage(t *testing.T) {
	t.Parallel()
	d := situation("ab>c no-db").Newest()
	if d.Etcd.WAL.State = repair.Broken; showsDamage(d) {
		t.Error("the snapshot is in the folder that was not given")
	}
	d = situation("ab no-wal").Newest()
	if d.Unusable = true; showsDamage(d) {
		t.Error("a WAL that was not given is no damage")
	}
}

func TestALostWALWithoutADatabaseStrandsNothing(t *testing.T) {
	t.Parallel()
	e := situation("ab lost-wal | a lost-wal")
	for _, m := range e.Members {
		m.Data.Etcd.Sums = nil
	}
	if advice, _ := adviceOf(Of(e)); advice != "no safe way" {
		t.Error(advice)
	}
}

func TestADamagedMemberOfRaftexampleHasNoWALToKeep(t *testing.T) {
	t.Parallel()
	if text := unreadRecords(situation("a!b not-etcd")); text != nil {
		t.Error(text)
	}
}

func TestTheBestCopyGetsNoWarningWithoutALoss(t *testing.T) {
	t.Parallel()
	if text := flat(Of(situation("a | ab | ab"))); strings.Contains(text, "has newer writes") {
		t.Error(text)
	}
}

func TestEntriesOfAnotherTypeDiffer(t *testing.T) {
	t.Parallel()
	log := func(kind raftpb.EntryType) *view.Log {
		return view.NewLog(0, 0).Append(raftpb.Entry{Term: 2, Index: 1, Type: kind})
	}
	if differsAt(log(raftpb.EntryNormal), log(raftpb.EntryConfChangeV2)) != 1 {
		t.Error("an empty entry is taken for the end of a joint configuration")
	}
}

func TestALongerLogOfAnOlderTermIsNotNewer(t *testing.T) {
	t.Parallel()
	if situation("abcd").Newest().Log.NewerThan(situation("aX").Newest().Log) {
		t.Error("the term comes first")
	}
}

func TestALongerLogIsStrandedOnlyIfWritesAreLost(t *testing.T) {
	t.Parallel()
	e := situation("ab- bad-db commit=2 | ab")
	if s := (&stranded{intact: e.Member(0xb1).Data}); s.includes(e.Member(0xa1).Data) {
		t.Error("its only further entry is empty")
	}
}

func TestADatabaseOfAnotherHistoryGainsNoWrites(t *testing.T) {
	t.Parallel()
	forced := Copy{loss: repair.Loss{Newer: &repair.Newer{Revision: 9, Kept: 4}}}
	if gain := (Copy{revision: 9}).gainOver(forced); gain != 0 {
		t.Errorf("it gains %d revisions", gain)
	}
}
