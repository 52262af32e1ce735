package diagnose

import (
	"strings"
	"testing"

	"raftviz/internal/open/tools/logforms"
)

func TestAdviceFollowsAForcedNewCluster(t *testing.T) {
	t.Parallel()
	const (
		othersDie = led + "a1 2 etcd.service: Main process exited, code=killed, status=9/KILL\n b1 2 etcd.service: Main process exited, code=killed, status=9/KILL\n" +
			"c1 3 loses a1 2\n c1 3 campaigns 2\n c1 4 campaigns 2\n"
		begins = "c1 5 starting an etcd server\n c1 5 forcing restart member | cluster-id=cc\n"
	)
	for name, c := range map[string]struct{ story, has, lacks string }{
		"it has no leader yet":   {othersDie + begins, "remove this flag|no longer members: a1, b1", "start a1|start b1"},
		"it has grown again":     {othersDie + forced + "c1 30 c1 switched to configuration voters=(193 209)", "remove this flag", "no longer members"},
		"the others stop later":  {led + forced + "a1 9 stops\n b1 9 stops\n c1 20 compacts 7", "c1 leads term 3 with a quorum|removed: a1, b1", "another cluster"},
		"the others still run":   {led + forced + repeat("# 20 compacts 7\n", "a1", "b1", "c1"), "a1 leads term 2", "no longer members"},
		"all members stop later": {led + forced + repeat("# 20 stops\n", "a1", "b1", "c1"), "down: a1, b1, c1", "no longer members"},
		"an added one never ran": {led + "a1 1.5 added member | added-peer-id=d1\n" + strings.TrimPrefix(othersDie, led) + forced, "--force-new-cluster", "start d1"},
	} {
		checkInOrder(t, name, flat(Of(sketch(t, c.story))), c.has, c.lacks)
	}
}

func TestAFailedRepairOfNOSPACEIsNotRepeated(t *testing.T) {
	t.Parallel()
	const (
		raised   = "a1 # alarm raised | level=warn | alarm=NOSPACE | from=a1\n"
		disarmed = "a1 12 alarm disarmed | level=warn | alarm=NOSPACE\n"
		frees    = "a1 10 finished defragmenting directory | current-db-size-bytes-diff=# | current-db-size-bytes=1000\n"
		noSizes  = "a1 10 finished defragmenting directory\n"
		usual    = "to do run `etcdctl compact"
	)
	alarm := led + repeat(raised, "5")
	for name, c := range map[string]struct{ story, has, lacks string }{
		"it freed nothing":          {alarm + repeat(frees, "0"), "NOSPACE is active|freed almost nothing|No line shows it|to do restart each member with a higher", usual},
		"it freed much":             {alarm + repeat(frees, "-900"), "this was repaired", "almost nothing"},
		"a second one freed little": {alarm + repeat(frees, "-900", "0") + repeat(raised, "14"), usual, "almost nothing"},
		"a second one freed much":   {alarm + repeat(frees, "0", "-900") + repeat(raised, "14"), usual, "almost nothing"},
		"the alarm returns":         {alarm + noSizes + disarmed + repeat(raised, "14"), "but the alarm returned|a higher", usual},
		"it returns much later":     {alarm + repeat(frees, "0") + disarmed + repeat(raised, "900"), usual, "almost nothing"},
		"another member is full":    {alarm + repeat(frees, "-900") + disarmed + repeat(raised, "14"), usual, "returned"},
	} {
		checkInOrder(t, name, flat(Of(sketch(t, c.story))), c.has, c.lacks)
	}
}

func TestALineThatNamesAnAlarmIsNeverDropped(t *testing.T) {
	t.Parallel()
	const journal = "2023-11-14T22:13:40+00:00 host "
	start := journal + "etcd[7]: " + strings.ReplaceAll(healthyStart(0), "\n", "\n"+journal+"etcd[7]: ")
	var otherErrors []string
	for word := range strings.FieldsSeq("g g h h i i j k l m") {
		otherErrors = append(otherErrors, journal+"etcd[7]: "+zap(21, "error", "odd "+word))
	}
	for line, c := range map[string]struct{ has, lacks string }{
		`k3s[7]: time="2023-11-14T22:13:40Z" level=warning msg="status: memberID:7 alarm:NOSPACE "`: {"the alarm NOSPACE was active", "show no fault"},
		`probe[9]: memberID:7 alarm:CORRUPT`:                         {"the alarm CORRUPT was active", "show no fault"},
		`app[9]: panic: etcdserver: mvcc: database space exceeded`:   {"the alarm NOSPACE was active", "down:"},
		`app[9]: panic: NOSPACE`:                                     {"1× ", "down:"},
		`cron[9]: Disarming memberID:7 alarm:NOSPACE`:                {"Disarming", "was active"},
		`etcd[7]: ` + zap(20, "info", "we saw the alarm of CORRUPT"): {"we saw the alarm", "was active"},
		`app[9]: SQLITE_CORRUPT`:                                     {"", "SQLITE"},
	} {
		checkInOrder(t, line, flat(reportOf(t, append([]string{start, journal + line}, otherErrors...)...)), c.has, c.lacks)
	}
}

func TestTheLogOfAClientIsNoMember(t *testing.T) {
	t.Parallel()
	dir, files := t.TempDir(), logforms.Sketch(led)
	files["app.log"] = []byte("2026-01-01T12:00:05Z cannot save: etcdserver: mvcc: database space exceeded\n")
	if err := logforms.Save(dir, files); err != nil {
		t.Fatal(err)
	}
	checkInOrder(t, "app.log", flat(Of(read(t, dir))), "running: a1, b1, c1 the alarm NOSPACE is active|app.log:1", "unknown: app")
}

func TestAClientThatClosesItsConnectionIsNoFault(t *testing.T) {
	t.Parallel()
	for line, isHarmless := range map[string]bool{
		"failed to receive watch request from gRPC stream | level=warn | error=rpc error: client disconnected": true,
		"grpc: Server.processUnaryRPC failed to write status: transport is closing | level=warn":               true,
		"failed to send watch response to gRPC stream | level=warn | error=message larger than max":            false,
		"failed to read a snapshot | level=warn | error=connection reset by peer":                              false,
	} {
		if r := Of(sketch(t, led+"a1 5 "+line)); r.allClear() != isHarmless {
			t.Errorf("%s: the all-clear is %v:\n%s", line, r.allClear(), r)
		}
	}
}
