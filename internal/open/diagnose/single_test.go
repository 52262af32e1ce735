package diagnose

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// TestSomeLogsLeadToNoWrongAnswer gives the report one or two logs of each recording, as people do who ask others for
// help. Then it may say less, and it must say "probably" if it is wrong.
func TestSomeLogsLeadToNoWrongAnswer(t *testing.T) {
	// A log of one member can show only a part of the truth. The log of a killed process only says that the next one
	// began, and a leader that stops transfers its leadership first.
	parts := map[Cause][]Cause{Restarted: {Killed, QuorumLost, MixedClusters}, Killed: {QuorumLost}, Stopped: {QuorumLost}, Transferred: {Stopped, Restarted}, NetworkCut: {NetworkOneWay}}
	dirs, err := filepath.Glob(incidents + "/*")
	if err != nil || len(dirs) < 2 {
		t.Fatal("there are no recordings", err)
	}
	for _, dir := range labtest.Sample(dirs, 12) {
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			logs, err := filepath.Glob(dir + "/*.log*")
			if err != nil {
				t.Fatal(err)
			}
			causes := []Cause{Cause(truth(t, dir, "cause")), Unknown, Unreachable} // the last two claim no cause
			for _, in := range Of(read(t, logs...)).Incidents {
				causes = append(causes, in.Cause)
			}
			for i := range logs {
				for k := i; k < len(logs); k++ {
					report := Of(read(t, slices.Compact([]string{logs[i], logs[k]})...))
					for _, in := range report.Incidents {
						isTrue := func(c Cause) bool { return c == in.Cause || slices.Contains(parts[in.Cause], c) }
						if !in.Probable && !slices.ContainsFunc(causes, isTrue) {
							t.Errorf("the report on %s and %s is sure of %s, but the causes are %s:\n%s", logs[i], logs[k], in.Cause, causes, report)
						}
					}
				}
			}
		})
	}
}

// TestPiecesOfLogs has pieces of a few lines, as people paste them into questions.
func TestPiecesOfLogs(t *testing.T) {
	t.Parallel()
	const (
		stamp = "2026-12-17 16:37:0"
		json  = `{"level":"`
		ts    = `","ts":"2026-12-17T16:37:0`
	)
	for _, test := range []struct {
		log      []string
		cause    Cause
		probable bool
		text     string // a part of the first incident
	}{
		{[]string{ // a follower whose leader is silent, and another member that agrees
			stamp + "1.100000 I | raft: a1b2c3d4e5f60718 is starting a new election at term 7",
			stamp + "1.100100 I | raft: a1b2c3d4e5f60718 became candidate at term 8",
			stamp + "1.100200 I | raft: raft.node: a1b2c3d4e5f60718 lost leader b1b2c3d4e5f60718 at term 8",
			stamp + "1.102000 I | raft: a1b2c3d4e5f60718 received MsgVoteResp from c1b2c3d4e5f60718 at term 8",
		}, StalledProcess, true, "stood still"},
		{[]string{ // the same without an answer
			stamp + "1.100000 I | raft: a1b2c3d4e5f60718 is starting a new election at term 7",
			stamp + "1.100100 I | raft: a1b2c3d4e5f60718 became candidate at term 8",
			stamp + "1.100200 I | raft: raft.node: a1b2c3d4e5f60718 lost leader b1b2c3d4e5f60718 at term 8",
			stamp + "2.600000 I | raft: a1b2c3d4e5f60718 is starting a new election at term 8",
		}, Unknown, false, "has known no leader"},
		{[]string{ // the leader's own log
			stamp + "1.100000 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 901.5ms, to a1b2c3d4e5f60718)",
			stamp + "1.900000 I | raft: b1b2c3d4e5f60718 [term: 7] received a MsgVote message with higher term from a1b2c3d4e5f60718 [term: 8]",
			stamp + "1.900100 I | raft: b1b2c3d4e5f60718 became follower at term 8",
			stamp + "1.900200 I | raft: raft.node: b1b2c3d4e5f60718 lost leader b1b2c3d4e5f60718 at term 8",
		}, SlowDisk, true, "overloaded"},
		{[]string{ // a candidate that was ignored for some time, until it forced an election
			stamp + "1.100000 I | raft: b1b2c3d4e5f60718 [logterm: 7, index: 90, vote: 0] ignored MsgVote from a1b2c3d4e5f60718 [logterm: 7, index: 40] at term 7: lease is not expired (remaining ticks: 9)",
			stamp + "3.200000 I | raft: b1b2c3d4e5f60718 [logterm: 7, index: 95, vote: 0] ignored MsgVote from a1b2c3d4e5f60718 [logterm: 7, index: 40] at term 7: lease is not expired (remaining ticks: 9)",
			stamp + "3.300000 I | raft: b1b2c3d4e5f60718 [term: 7] received a MsgAppResp message with higher term from a1b2c3d4e5f60718 [term: 9]",
			stamp + "3.300200 I | raft: raft.node: b1b2c3d4e5f60718 lost leader b1b2c3d4e5f60718 at term 9",
		}, HigherTerm, true, "came back with a higher term"},
		{[]string{
			stamp + "1.100000 W | raft: b1b2c3d4e5f60718 stepped down to follower since quorum is not active",
			stamp + "1.100200 I | raft: raft.node: b1b2c3d4e5f60718 lost leader b1b2c3d4e5f60718 at term 7",
		}, Unknown, false, "no quorum answered"},
		{[]string{
			stamp + "1.100000 I | etcdserver: name = delta",
			stamp + "1.200000 C | etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired",
		}, DamagedFiles, false, "delta ended at 16:37:01: its files are damaged"},
		{[]string{"panic: freepages: failed to get all reachable pages (page 9: out of bounds: 5)", "", "goroutine 9 [running]:"}, DamagedFiles, false, "alpha ended"},
		{[]string{json + "fatal" + ts + `1Z","msg":"discovery failed","error":"member a1b2c3d4e5f60718 has already been bootstrapped"}`}, DataLost, false, "it found no WAL"},
		{[]string{json + "fatal" + ts + `1Z","msg":"discovery failed","error":"error validating peerURLs {}: member count is unequal"}`}, WrongSettings, false, "its flags do not match"},
		{[]string{stamp + "1.200000 C | etcdserver: create wal error: no space left on device"}, NoSpace, false, "its disk is full"},
		{[]string{`Dec 17 16:37:01 host-1 etcd: rejected connection from "10.0.0.7:40124" (error "remote error: tls: bad certificate", ServerName "")`}, Certificates, false, "does not accept the certificate"},
		{[]string{json + "warn" + ts + `1Z","msg":"rejected connection on peer endpoint","remote-addr":"10.0.0.7:40124","error":"x509: certificate has expired or is not yet valid: current time 2026-12-17T16:37:01Z is after 2026-12-16T00:00:00Z"}`}, Certificates, false, "the certificate of 10.0.0.7 has expired"},
		{[]string{json + "warn" + ts + `1Z","msg":"alarm raised","alarm":"CORRUPT","from":"a1b2c3d4e5f60718"}`}, InconsistentData, false, "the alarm CORRUPT"},
		{[]string{json + "warn" + ts + `1Z","msg":"failed to publish local member to cluster through raft","local-member-id":"a1b2c3d4e5f60718","error":"etcdserver: request timed out"}`}, QuorumLost, true, "finds no quorum"},
		{[]string{
			stamp + `1.200000 W | etcdserver: read-only range request "key:\"a\" " with result "range_response_count:0 size:4" took too long (1.2s) to execute`,
			stamp + `3.200000 W | etcdserver: read-only range request "key:\"a\" " with result "range_response_count:0 size:4" took too long (2.2s) to execute`,
		}, SlowRequests, false, "one in 2.2 s at 16:37:03"},
		{[]string{
			stamp + "1.200000 W | rafthttp: health check for peer a1b2c3d4e5f60718 could not connect: dial tcp 10.0.0.1:2380: i/o timeout",
			stamp + "1.200000 W | rafthttp: health check for peer b1b2c3d4e5f60718 could not connect: dial tcp 10.0.0.2:2380: i/o timeout",
			stamp + "6.200000 W | rafthttp: health check for peer a1b2c3d4e5f60718 could not connect: dial tcp 10.0.0.1:2380: i/o timeout",
			stamp + "6.200000 W | rafthttp: health check for peer b1b2c3d4e5f60718 could not connect: dial tcp 10.0.0.2:2380: i/o timeout",
		}, NetworkCut, true, "between alpha on one side"},
	} {
		report := reportOf(t, test.log...)
		if len(report.Incidents) == 0 || report.Incidents[0].Cause != test.cause || report.Incidents[0].Probable != test.probable || !strings.Contains(strings.SplitN(report.String(), "\n\n", 3)[1], test.text) {
			t.Errorf("want %s, %q (probable: %v), got\n%s", test.cause, test.text, test.probable, report)
		}
	}
}
