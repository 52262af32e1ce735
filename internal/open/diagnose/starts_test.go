package diagnose

import (
	"slices"
	"strings"
	"testing"
)

// storyCase is a story with its findings, a part of its report, and a text that the report must not have.
type storyCase struct{ story, findings, has, lacks string }

func checkStories(t *testing.T, cases map[string]storyCase) {
	t.Helper()
	for name, c := range cases {
		c.check(t, name, Of(sketch(t, c.story)))
	}
}

func (c storyCase) check(t *testing.T, name string, r *Report) {
	t.Helper()
	text := flat(r)
	hasLacked := c.lacks != "" && strings.Contains(text, c.lacks)
	if findings(r) != c.findings || !strings.Contains(text, c.has) || hasLacked {
		t.Errorf("%s: got %q, want %q with %q and without %q:\n%s", name, findings(r), c.findings, c.has, c.lacks, r)
	}
}

func TestAMissingDirectoryIsNoDamage(t *testing.T) {
	t.Parallel()
	const fails, gone = "b1 50 failed to purge file | level=fatal | error=", "moved, deleted or unmounted"
	checkStories(t, map[string]storyCase{
		"the snapshots":   {led + fails + "open /b/member/snap: no such file or directory", "exited b1", gone, "damaged"},
		"the WAL":         {led + fails + "open /b/member/wal: no such file or directory", "exited b1", gone, "damaged"},
		"the next file":   {led + fails + "open /b/member/wal/1.tmp: no such file or directory", "exited b1", gone, "damaged"},
		"another error":   {led + fails + "open /b/member/wal: stale file handle", "panicked b1", "does not know", "damaged"},
		"an error of wal": {led + fails + "wal: decoder not found", "damaged-files? b1", "damaged", gone},
	})
}

func TestAMistakeOfAProgramIsNamedOnlyOutsideEtcd(t *testing.T) {
	t.Parallel()
	const program, twice = "c1 0" + restartsRaft + "c1 1 leads 3\n", "c1 50 requested index is unavailable due to compaction | level=panic"
	checkStories(t, map[string]storyCase{
		"a second compaction": {program + twice, "panicked? c1", "snapshotCatchUpEntriesN", "does not know"},
		"the same in etcd":    {led + twice, "panicked c1", "does not know", "snapshotCatchUpEntriesN"},
		"no peers":            {program + "c1 50 no peers given; use RestartNode instead | level=panic", "panicked c1", "must call raft.RestartNode", "does not know"},
		"Config.Applied":      {program + "c1 50 applied(5) is out of range [prevApplied(0), committed(4)] | level=panic", "panicked? c1", "Config.Applied", "does not know"},
	})
}

const portInUse = "b1 # configuring peer listeners\n b1 # closed etcd server\n b1 # discovery failed | level=fatal | error=bind: address already in use\n"

func TestASecondProcessDoesNotEndTheFirst(t *testing.T) {
	t.Parallel()
	const failed, allRun, goesOn = "wrong-settings b1", "running: a1, b1, c1", "b1 25 compacts 7"
	second := repeat(portInUse, "9")
	checkStories(t, map[string]storyCase{
		"the first is silent": {led + second, failed, "b1 (probably)", "down:"},
		"the first goes on":   {led + second + goesOn, failed, allRun, ""},
		"the first stops":     {led + second + "b1 20 stops", failed, "b1 was stopped, at 12:00:20", ""},
		"mixed lines":         {led + strings.Replace(second, "\n", "\n b1 9 compacts 7\n", 1), failed, allRun, ""},
		"systemd tries again": {led + repeat(portInUse+"b1 # etcd.service: Main process exited, code=exited, status=1/FAILURE\n", "9", "14"), failed + ", " + failed, "b1 (probably)", "down:"},
		"a wrong flag":        {led + "b1 9 flag provided but not defined: -x\n" + goesOn, failed, allRun, ""},
		"a locked database":   {led + "b1 9 starting an etcd server\n b1 19 db file is flocked by another process, or taking too long\n" + goesOn, "wrong-settings? b1", allRun, ""},
		"only warnings":       {"b1 0 connects a1\n b1 900 discovery failed | level=fatal | error=bind: address already in use", failed, "unknown: b1", ""},
		"only the second":     {second, failed, "down: b1 (probably)", ""},
		"after a stop":        {led + "b1 5 stops\n" + second, failed, "down: b1", "b1 (probably)"},
		"after a kill":        {led + "a1 5 loses-stream b1 unexpected EOF\n a1 7 probes b1 connection refused\n" + second, failed + ", killed? b1", "down: b1", "second process"},
	})
}

const (
	ranInData    = "b1 0 starting an etcd server | data-dir=/data\n b1 1 follows a1 2\n b1 5 stops\n"
	startsInTypo = "b1 # starting an etcd server | data-dir=/dtaa\n"
	startsEmpty  = "b1 9 starting local member | cluster-id=cc\n"
)

func TestAnotherDataDirectoryIsNoLossOfData(t *testing.T) {
	t.Parallel()
	const (
		refused               = "b1 # discovery failed | level=fatal | error=member b1 has already been bootstrapped\n"
		panics                = "b1 # tocommit(49) is out of range [lastIndex(0)] | level=panic\n"
		wrong, back, replaced = "wrong-settings b1", "--data-dir=/data", "member remove"
	)
	typo := ranInData + repeat(startsInTypo, "9")
	checkStories(t, map[string]storyCase{
		"twice":               {ranInData + repeat(startsInTypo+refused, "9", "12"), wrong + ", " + wrong, back, replaced},
		"raft panics":         {typo + startsEmpty + repeat(panics, "9") + repeat(startsInTypo+"b1 # restarting local member\n"+panics, "12"), wrong + ", " + wrong, back, replaced},
		"it runs empty":       {typo + startsEmpty + "b1 10 leads 2", wrong, back, replaced},
		"etcd 3.4":            {"b1 0 etcd Version: 3.4.23\n b1 0 data dir = /data\n b1 1 leads 2\n b1 5 stops\n b1 9 etcd Version: 3.4.23\n b1 9 data dir = /x\n" + repeat(refused, "9"), wrong, back, replaced},
		"one path is missing": {ranInData + repeat("b1 # etcd Version: 3.2.21\n"+refused, "7") + repeat(startsInTypo+panics, "9"), "data-lost b1, " + wrong, back, replaced},
		"corrected":           {typo + repeat(refused, "9") + "b1 12 starting an etcd server | data-dir=/data\n b1 13 follows a1 2\n b1 20 compacts 7", wrong, "state over", back},
		"the files moved":     {typo + "b1 9 restarting local member\n b1 10 follows a1 2", "", "running", back},
		"another spelling":    {ranInData + "b1 9 starting an etcd server | data-dir=/data/\n" + repeat(refused, "9"), "data-lost b1", replaced, back},
		"after a damage": {ranInData + "b1 7 starting an etcd server | data-dir=/data\n b1 7 walpb: crc mismatch | level=fatal\n" + repeat(startsInTypo+refused, "9"),
			"damaged-files b1, data-lost b1", replaced, back},
	})
}

const (
	restoredAt20 = "# 20 starting an etcd server\n # 20 restarting local member | cluster-id=cc\n # 20 newRaft # [peers: [a1,b1,c1], term: 1, commit: 3, applied: 3, lastindex: 3, lastterm: 1]\n"
	ledWithoutC1 = led + "c1 5 stops\n a1 6 a1 [term 2] starts to transfer leadership to b1\n b1 6 leads 3\n a1 6 follows b1 3\n"
)

func TestAMemberThatWasRestoredAloneGetsNoAllClear(t *testing.T) {
	t.Parallel()
	const advice, apart = "endpoint status", "another cluster"
	c1, stopped := repeat(restoredAt20, "c1"), led+repeat("# 5 stops\n", "a1", "b1", "c1")
	follows := c1 + "c1 22 follows b1 3\n"
	checkStories(t, map[string]storyCase{
		"it follows":             {ledWithoutC1 + follows, "restored c1", advice, apart},
		"only its log":           {"c1 1 follows a1 2\n c1 5 stops\n" + follows, "restored c1, unknown", advice, apart},
		"it starts first":        {stopped + follows + "b1 21 starts\n b1 22 leads 3", "restored c1", advice, apart},
		"after another start":    {ledWithoutC1 + c1 + "c1 21 stops\n c1 22 starts\n c1 23 follows b1 3", "restored c1", advice, apart},
		"it has no leader yet":   {ledWithoutC1 + c1 + "c1 20 connects b1\n b1 21 connects c1", "restored c1", advice, apart},
		"a snapshot replaced it": {ledWithoutC1 + follows + "c1 23 c1 [commit: 90, lastindex: 90, lastterm: 3] restored snapshot [index: 90, term: 3]", "restored c1", "state over", advice},
		"all were restored":      {stopped + repeat(restoredAt20, "a1", "b1") + follows + "b1 22 leads 3\n a1 22 follows b1 3", "", "no fault", advice},
		"the terms began again":  {"c1 1 follows a1 9\n c1 5 stops\n" + follows, "", "restored on c1", advice},
	})
}

func TestANewMemberBelongsToTheClusterThatItJoins(t *testing.T) {
	t.Parallel()
	const alone, apart = led + "a1 3 stops\n b1 3 stops\n c1 3 stops\n" + forced, "another cluster"
	checkStories(t, map[string]storyCase{
		"its log begins late":  {alone + "d1 30 follows c1 3\n e1 30 follows c1 3", "forced-new-cluster c1", "c1 leads term 3", apart},
		"it names no leader":   {alone + repeat("c1 20 added member | added-peer-id=#\n # 30 compacts 7\n", "d1", "e1"), "forced-new-cluster c1", "c1 leads term 3", apart},
		"it joins the old one": {led + "c1 3 stops\n a1 3 loses-stream c1 EOF\n" + forced + "d1 20 starts\n d1 20 follows a1 2\n a1 20 connects d1", "split-brain? c1, forced-new-cluster c1", "c1 (in another cluster)", "d1 (in"},
	})
	r := Of(read(t, "testdata/rejoined-after-force.tar.gz"))
	damage := slices.IndexFunc(r.Incidents, func(in Incident) bool { return in.Cause == DamagedFiles })
	oneCluster := strings.Contains(flat(r), "pike leads term 8 with a quorum running: carp, pike") && !strings.Contains(flat(r), "old cluster")
	if !oneCluster || damage < 0 || hexID(r.Incidents[damage].Member) != "5e03b7a2c4419fd8" {
		t.Errorf("want one cluster, and damaged files of the old carp:\n%s", r)
	}
}

func TestAKnownCauseComesBeforeAnElectionWithoutOne(t *testing.T) {
	t.Parallel()
	const election = "a1 0 starts\n a1 1 leads 2\n a1 10 steps-down 2\n"
	for later, want := range map[string]string{
		"a1 11 leads 3\n a1 90" + slowApply + "3s":                        "slow-requests a1, unknown a1",
		"a1 11 leads 3\n a1 90 odd | level=panic\n a1 95 leads 4":         "panicked a1, unknown a1",
		"a1 11 leads 3\n a1 90 stops":                                     "stopped a1, unknown a1",
		"b1 0 starts\n b1 2 removed member | removed-remote-peer-id=d1\n": "unknown a1, membership-changed d1", // no leader was elected
	} {
		if got := summary(Of(sketch(t, election+later)).Incidents); got != want {
			t.Errorf("%q: got %q, want %q", later, got, want)
		}
	}
}

func TestAnEndWithoutAWriterLeavesTheStateUnknown(t *testing.T) {
	t.Parallel()
	export := []string{healthyStart(0), zap(1, "info", "raft.node: b1 elected leader a1b2c3d4e5f60718 at term 2"), zap(2, "info", "saved snapshot", "local-member-id", "a1b2c3d4e5f60718")}
	if r := reportOf(t, export...); !strings.Contains(flat(r), "running:") {
		t.Errorf("no process has ended:\n%s", r)
	}
	for _, end := range []string{zap(9, "fatal", "odd"), zap(9, "info", "received terminated signal, shutting down"), zap(9, "info", "closed etcd server", "name", "x")} {
		if r := reportOf(t, append(export, end)...); strings.Contains(flat(r), "running:") || r.allClear() {
			t.Errorf("any member can have written %s:\n%s", end, r)
		}
	}
}

func TestAFailedStartInASharedLogHasItsWriter(t *testing.T) {
	t.Parallel()
	r := reportOf(t, healthyStart(0), zap(1, "info", "raft.node: b1 elected leader a1b2c3d4e5f60718 at term 2"),
		zap(2, "info", "published local member to cluster through raft", "local-member-id", "a1b2c3d4e5f60718", "local-member-attributes", "{Name:pike ClientURLs:[]}"),
		zap(9, "info", "configuring peer listeners"), zap(9, "info", "closing etcd server", "name", "pike"), zap(9, "info", "closed etcd server", "name", "pike"),
		zap(9, "fatal", "discovery failed", "error", "bind: address already in use"))
	if text := flat(r); !strings.Contains(text, "a second process of pike") || strings.Contains(text, "down:") {
		t.Errorf("only a second process has ended:\n%s", r)
	}
}

// etcd 3.6 checks the snapshot at its start, a snapshot from the leader, and each entry that it applies.
func TestEachRefusalOfV2DataIsKnown(t *testing.T) {
	t.Parallel()
	const (
		content = " | error=detected disallowed custom content in v2store for stage --v2-deprecation=write-only\n"
		request = "detected disallowed v2 WAL for stage --v2-deprecation=write-only"
		starts  = "b1 0 starting an etcd server | data-dir=/data\n"
		atStart = starts + "b1 1 illegal v2store content | level=error" + content
		refuses = "it refuses data of the v2 API"
	)
	checkStories(t, map[string]storyCase{
		"at the start":              {atStart + "b1 1 discovery failed | level=fatal" + content, "wrong-settings b1", refuses, "does not know"},
		"without the last line":     {atStart, "wrong-settings? b1", refuses, "no cause"},
		"a received snapshot":       {led + "b1 50 illegal v2store content | level=panic" + content, "wrong-settings b1", refuses, "does not know"},
		"a panic without the error": {led + "b1 50 illegal v2store content | level=panic", "wrong-settings b1", refuses, "does not know"},
		"only the last line":        {starts + "b1 1 discovery failed | level=fatal" + content, "wrong-settings b1", refuses, "does not know"},
		"an entry":                  {led + "b1 50 " + request + " | level=panic | method=PUT", "wrong-settings b1", "--snapshot-count=1", "does not know"},
	})
}
