package diagnose

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// findings returns the incidents that are not planned as "cause member+member", with "?" after a probable cause.
func findings(r *Report) string {
	var all []string
	for _, in := range r.Incidents {
		names := say.Each(in.blamed(), func(id view.NodeID) string { return r.Evidence.Names()[id] })
		if in.Probable {
			in.Cause += "?"
		}
		if in.weight != planned {
			all = append(all, strings.TrimSpace(string(in.Cause)+" "+strings.Join(names, "+")))
		}
	}
	return strings.Join(all, ", ")
}

func flat(r *Report) string { return strings.Join(strings.Fields(r.String()), " ") }

// TestHardCases has logs that mislead simple rules. The answers are the injected faults, or are model-labelled.
func TestHardCases(t *testing.T) {
	t.Parallel()
	const stall = "gamma lost its leadership to beta at 16:37:19 (term 2 → 3)"
	cases := map[string]struct{ findings, text string }{
		"already-over":                {"", "the logs show no fault"},
		"blocked-port":                {"network-cut? cp1", "firewall"},
		"bundle":                      {"stalled-process? gamma", stall},
		"corrupt-alarm-3.5":           {"inconsistent-data", "the alarm CORRUPT is active"},
		"corrupt-alarm-3.6":           {"inconsistent-data", "the alarm CORRUPT is active"},
		"diff-bad-db":                 {"damaged-files alpha, damaged-files alpha, damaged-files alpha, killed? alpha", "to do first keep a copy of the data directory of alpha stop alpha wait 10 s after each start, because etcd refuses changes while a member is missing or has just connected if the others have a quorum: remove alpha (ID eb90f2f360cbf0cc)"},
		"down-plus-stalled-follower":  {"quorum-lost? alpha+beta, stalled-process? beta", "alpha was stopped"},
		"exit-all-clear":              {"wrong-settings db7", "does not have the address"},
		"export-csv":                  {"stalled-process? gamma", stall},
		"export-json":                 {"stalled-process? gamma", stall},
		"five-overlap":                {"quorum-lost eps, network-cut? alpha+delta, killed? eps", "the cluster had no quorum"},
		"follower-snapshot":           {"stalled-process? beta, stalled-process? beta", "needed a snapshot"},
		"force-new-split-brain":       {"split-brain? beta, forced-new-cluster beta, killed? beta", "alpha leads term 2 with a quorum"},
		"journal-locale":              {"stalled-process? gamma", stall},
		"k3s-own-lines":               {"wrong-settings k3s", "its address or its name"},
		"learner":                     {"quorum-lost? beta, killed? beta", "only 1 of 2 voters ran"},
		"lock-all-clear":              {"wrong-settings? meta-02", "holds the lock"},
		"maintenance":                 {"", "the logs show no fault"},
		"merged-members":              {"slow-disk beta", "beta lost its leadership to alpha"},
		"mid-life-killed":             {"killed? gamma", "gamma lost its leadership to alpha"},
		"newest-first":                {"killed? alpha, killed? alpha", "alpha lost its leadership to beta"},
		"nospace-repaired":            {"no-space gamma", "this was repaired"},
		"nospace-tail":                {"no-space", "the alarm NOSPACE is active"},
		"not-damaged":                 {"wrong-settings meta-0", "chown"},
		"not-damaged-2":               {"wrong-settings kv-2", "holds the lock"},
		"other-logger":                {"stalled-process? gamma", stall},
		"other-logger-2":              {"stalled-process? gamma, unknown beta", stall}, // raft's lines do not show that all members stop
		"partition-split-votes":       {"network-cut? cp1+cp3, higher-term cp3", "cp2, cp4, cp5 on the other"},
		"partition-wrong-side":        {"network-cut? cp2+cp3", "cp1, cp4, cp5 on the other"},
		"restore-correct":             {"killed? alpha", "a snapshot was restored on alpha, beta, gamma"},
		"restore-different-snapshots": {"inconsistent-data", "alpha began with revision 21"},
		"same-file-name":              {"wrong-settings h1, no-space h2", "another process uses its port"},
		"short-cut-one-way":           {"network-cut? cp1+cp2", "cp3, cp4, cp5 on the other"},
		"slow-disk-hidden":            {"slow-disk m1", "took 4.2 s"},
		"stopped-all-clear":           {"", "down: meta-0 meta-0 was stopped"},
		"terminal-copy":               {"stalled-process? gamma", stall},
		"terminal-copy-2":             {"stalled-process? gamma", stall},
		"unknown-wording":             {"removed-member kv-0", "kv-0 was removed"},
		"upgrade-removed-flag":        {strings.Repeat("wrong-settings beta, ", 3) + "wrong-settings beta", "repeats 4 times"},

		"closed-but-running":     {"", "down: carp, perch, pike"},
		"joined-newest-first":    {"", "pike leads term 4 with a quorum running: pike the logs show no fault"},
		"local-time-as-utc":      {"", "at the end of the logs (10:30:00 UTC)"},
		"other-data-dir":         {"wrong-settings perch", "start perch with --data-dir=/var/lib/etcd"},
		"restored-alone-follows": {"restored perch", "running: carp, perch, pike a snapshot was restored on perch"},
		"second-process":         {"wrong-settings pike", "running: pike (probably)"},
		"tls-reason-dropped":     {"certificates", "the certificate of 203.0.113.14 does not have the address"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 5) {
		want := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := Of(read(t, "testdata/"+name+".tar.gz"))
			if got := findings(r); got != want.findings || !strings.Contains(flat(r), want.text) {
				t.Errorf("got %q, want %q and %q:\n%s", got, want.findings, want.text, r)
			}
			if r.allClear() != strings.Contains(want.text, "no fault") {
				t.Errorf("the all-clear is %v:\n%s", r.allClear(), r)
			}
			if strings.Contains(flat(r), "empty data directory") != strings.Contains(want.findings, "damaged") {
				t.Errorf("only damaged files must be replaced:\n%s", r)
			}
		})
	}
}

// reportOf returns the report on the lines of one log.
func reportOf(t *testing.T, lines ...string) *Report {
	t.Helper()
	file := filepath.Join(t.TempDir(), "alpha.log")
	if err := os.WriteFile(file, []byte(strings.Join(lines, "\n")+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	return Of(read(t, file))
}

// zap returns a JSON line of etcd. fields are pairs of names and values.
func zap(second int, level, message string, fields ...string) string {
	line := fmt.Sprintf(`{"level":%q,"ts":%q,"msg":%q`, level, time.Unix(1.7e9+int64(second), 1e6).UTC().Format(time.RFC3339Nano), message)
	for pair := range slices.Chunk(fields, 2) {
		line += fmt.Sprintf(",%q:%q", pair[0], pair[1])
	}
	return line + "}"
}

// healthyStart returns the start of a cluster of one member.
func healthyStart(second int) string {
	return strings.Join([]string{
		zap(second, "info", "starting an etcd server", "name", "alpha"),
		zap(second, "info", "a1b2c3d4e5f60718 switched to configuration voters=(a1b2c3d4e5f60718)"),
		zap(second, "info", fmt.Sprintf("a1b2c3d4e5f60718 became leader at term %d", 2+second)),
		zap(second, "info", "published local member to cluster through raft", "cluster-id", "c1"),
	}, "\n")
}

func TestTheReasonOfAFailedStartCountsMoreThanItsOperation(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]string{
		"open member/wal/0.wal: permission denied": "wrong-settings alpha",
		"fileutil: file already locked":            "wrong-settings alpha",
		"exist without desired file permission":    "wrong-settings alpha",
		"read-only file system":                    "wrong-settings alpha",
		"no space left on device":                  "no-space alpha",
		"input/output error":                       "exited alpha",
		"cannot allocate memory":                   "exited alpha",
		"something new":                            "damaged-files? alpha",
		"walpb: crc mismatch":                      "damaged-files alpha",
	} {
		r := reportOf(t, zap(0, "fatal", "failed to read WAL, cannot be repaired", "error", reason))
		if got := findings(r); got != want || (r.Incidents[0].destructive != nil) != (want == "damaged-files alpha") {
			t.Errorf("%s: got %q, want %q:\n%s", reason, got, want, r)
		}
	}
}

func TestAFewPastedLinesGetAnAnswer(t *testing.T) {
	t.Parallel()
	const journal = "Mar 11 08:01:02 alpha "
	probe := func(peer, reason string) string {
		return zap(0, "warn", "prober detected unhealthy status", "remote-peer-id", peer, "error", reason)
	}
	for want, lines := range map[string][]string{
		"data-lost? alpha":    {journal + "etcd[4]: member a1 has already been bootstrapped"},
		"killed alpha":        {journal + "systemd[1]: etcd.service: Main process exited, code=killed, status=9/KILL"},
		"":                    {journal + "etcd[4]: a1 became leader at term 2", journal + "systemd[1]: etcd-backup.service: Main process exited, code=exited, status=1/FAILURE"},
		"no-space? alpha":     {healthyStart(0), zap(5, "error", "failed to preallocate space", "error", "no space left on device")},
		"slow-requests alpha": {zap(0, "warn", "apply request took too long", "took", "300ms")},
		"slow-disk? alpha": {zap(0, "warn", "leader failed to send out heartbeat on time", "exceeded-duration", "818ms"),
			zap(1, "info", "a1 [term: 7] received a MsgAppResp message with higher term from b1 [term: 8]"), zap(1, "info", "raft.node: a1 lost leader a1 at term 8")},
		"unreachable":   {probe("b1", "dial tcp: lookup beta: no such host")},
		"unknown alpha": {zap(0, "info", "a1 no leader at term 7; dropping proposal"), zap(9, "info", "a1 no leader at term 7; dropping index reading msg")},
		"quorum-lost? +, unreachable, unreachable": {probe("b1", "connection refused"), probe("c1", "connection refused"),
			zap(1, "info", "a1 is starting a new election at term 7"), zap(2, "info", "a1 is starting a new election at term 8")},
	} {
		if r := reportOf(t, lines...); findings(r) != want {
			t.Errorf("got %q, want %q:\n%s", findings(r), want, r)
		}
	}
}

func TestShortDelaysAreCountedBesideTheAllClear(t *testing.T) {
	t.Parallel()
	late := func(second int) string {
		return zap(second, "warn", "leader failed to send out heartbeat on time", "exceeded-duration", "50ms")
	}
	if r := reportOf(t, healthyStart(0), late(5), late(15)); !r.allClear() || !strings.Contains(flat(r), "requests: 2, of at most 50 ms") {
		t.Errorf("the report is\n%s", r)
	}
}

func TestPastedLinesGetTheRightWords(t *testing.T) {
	t.Parallel()
	for want, text := range map[string]string{
		"confirms each linearizable read":    "2020-03-04 10:00:01.000001 W | etcdserver: timed out waiting for read index response",
		"alpha has known no leader since 11": "raft 2024/03/04 11:00:01 INFO: a1 no leader at term 3; dropping proposal\nraft 2024/03/04 11:00:09 INFO: a1 no leader at term 3; dropping proposal",
		"differ by 9":                        "rafthttp: the clock difference against peer b1 is too high [9s > 1s]",
		"its files are damaged":              "FATA[0002] Failed to reconcile with temporary etcd: walpb: crc mismatch",
		"resolve to the same address":        zap(0, "fatal", "discovery failed", "error", "failed to resolve http://a:2380 to match --initial-cluster=a=http://a:2380 (context deadline exceeded)"),
		"(ID a1b2c3d4e5f60718)":              zap(0, "fatal", "discovery failed", "error", "member a1b2c3d4e5f60718 has already been bootstrapped"),
		"a firewall rejected":                zap(0, "warn", "prober detected unhealthy status", "remote-peer-id", "b1", "error", "connect: no route to host"),
		"the same line for old changes":      zap(0, "info", "added member", "added-peer-id", "b1"),
		"found no other error":               zap(0, "warn", "failed to start etcd", "error", "permission denied") + "\n" + zap(0, "fatal", "discovery failed", "error", "permission denied"),
		`at data\new\db`:                     `2020-03-04 10:00:01.000001 C | mvcc/backend: cannot open database at data\new\db (There is not enough space on the disk.)`,
		"at 2019-03-04": "    Mar 04 10:00:01 alpha etcd[4]: 2019-03-04 10:00:01.000001 C | etcdmain: permission denied\n" +
			"    Mar 04 10:00:01 alpha systemd[1]: etcd.service: Main process exited, code=exited, status=1/FAILURE",
		"the reads of alpha were slow": zap(0, "warn", "waiting for ReadIndex response took too long, retrying"),
		"alpha has known no leader":    "2015/03/04 10:00:01 raft: a1 is starting a new election at term 7\n2015/03/04 10:00:03 raft: a1 is starting a new election at term 8",
	} {
		if r := reportOf(t, text); !strings.Contains(flat(r), want) {
			t.Errorf("want %q:\n%s", want, r)
		}
	}
}

// TestAnyPartOfTheLogsHasASafeReport leaves out lines, times and fields. No file of these recordings is damaged.
func TestAnyPartOfTheLogsHasASafeReport(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range []string{"five-overlap", "force-new-split-brain", "maintenance", "restore-correct", "upgrade-removed-flag", "partition-split-votes", "follower-snapshot"} {
		whole := read(t, "testdata/"+name+".tar.gz")
		for n := range labtest.Size(20, 100) {
			part, from := *whole, random.IntN(len(whole.Lines))*(n%2)
			part.Lines = slices.DeleteFunc(slices.Clone(whole.Lines[from:]), func(evidence.Line) bool { return random.IntN(10) < n%7 })
			for i := range part.Lines {
				if l := &part.Lines[i]; n%3 == 0 && random.IntN(10) == 0 {
					l.Time, l.Peer, l.Text = l.Time*int64(i%2), 0, nil
				}
			}
			if text := flat(Of(&part)); strings.Contains(text, "empty data directory") || strings.Contains(text, "%!") {
				t.Fatalf("%s, part %d: %s", name, n, text)
			}
		}
	}
}

func TestAMemberThatRunsAgainIsNotReplaced(t *testing.T) {
	t.Parallel()
	r := reportOf(t, zap(0, "fatal", "failed to read WAL", "error", "walpb: crc mismatch"), healthyStart(60))
	if in := r.Incidents[0]; in.Cause != DamagedFiles || in.status != over || in.Fix != nil {
		t.Errorf("the report is\n%s", r)
	}
}

func TestAnUnknownErrorOrExitPreventsTheAllClear(t *testing.T) {
	t.Parallel()
	if r := reportOf(t, healthyStart(0)); !r.allClear() {
		t.Fatalf("the report is\n%s", r)
	}
	for want, line := range map[string]string{
		"2× segment 8 is odd":             zap(1, "error", "segment 7 is odd") + "\n" + zap(3, "error", "segment 8 is odd"),
		"1× a warning: with an error":     zap(1, "warn", "a warning", "error", "with an error"),
		"does not know: something new":    zap(1, "fatal", "something new"),
		"does not know: 3/NOTIMPLEMENTED": "2023-11-14T22:13:30+0000 alpha systemd[1]: etcd.service: Main process exited, code=exited, status=3/NOTIMPLEMENTED",
	} {
		if r := reportOf(t, healthyStart(0), line); r.allClear() || !strings.Contains(flat(r), want) {
			t.Errorf("want %q:\n%s", want, r)
		}
	}
}

func TestTheTemporaryEtcdOfK3sIsNoNewCluster(t *testing.T) {
	t.Parallel()
	r := reportOf(t, zap(0, "info", "configuring peer listeners"), zap(0, "info", "starting an etcd server", "data-dir", "/var/lib/rancher/k3s/server/db/etcd-tmp"),
		zap(0, "info", "forcing restart member", "cluster-id", "c1", "local-member-id", "a1b2c3d4e5f60718"), zap(2, "info", "configuring peer listeners"), healthyStart(2))
	if !r.allClear() {
		t.Errorf("the report is\n%s", r)
	}
}

func TestSecretsAreMasked(t *testing.T) {
	t.Parallel()
	for _, secret := range []string{
		"https://root:hunter2@10.0.0.1:2379", "https://root:a@b/hunter2@host", "--initial-cluster-token=hunter2", "--token hunter2", `{"password":"a hunter2"}`,
		"ETCD_ROOT_PASSWORD=hunter2", "https://host/v1?token=hunter2&x=1", "Authorization: Bearer hunter2", "https://discovery.etcd.io/hunter2",
		"Authorization: Basic hunter2", "map[Proxy-Authorization:[Negotiate hunter2]]", `{"authorization":["Basic hunter2"]}`, "authorization=hunter2",
		`Authorization: Digest username="root", response="hunter2"`, "Authorization: AWS4-HMAC-SHA256 Credential=a, Signature=hunter2", "Cookie: a=b; id=hunter2",
		"https://s3/db?X-Amz-Credential=hunter2&X-Amz-Signature=hunter2", "https://blob/db?sv=1&sig=hunter2", "X-Api-Key: hunter2",
		"AWS_SECRET_ACCESS_KEY=hunter2", "AccountKey=hunter2", "--etcd-s3-secret-key hunter2", "etcdctl --user root:hunter2", "passphrase=hunter2",
	} {
		r := reportOf(t, zap(0, "error", "odd", "error", secret), zap(1, "fatal", "discovery failed", "error", secret))
		var b strings.Builder
		if err := r.WriteJSON(&b); err != nil || strings.Contains(b.String()+r.String(), "hunter2") || !strings.Contains(r.String(), "***") {
			t.Errorf("%s: %v\n%s\n%s", secret, err, r, &b)
		}
	}
}

func TestRepeatsAreFolded(t *testing.T) {
	t.Parallel()
	var lines []string
	for n := range 400 {
		lines = append(lines, healthyStart(10*n), zap(10*n+5, "warn", "a1b2c3d4e5f60718 stepped down to follower since quorum is not active"))
	}
	r := reportOf(t, lines...)
	if len(r.Incidents) < 399 || strings.Count(r.String(), "\n") > 40 || !strings.Contains(flat(r), "399 times, at or after 22:13:25, 22:13:35") {
		t.Errorf("%d incidents:\n%s", len(r.Incidents), r)
	}
}
