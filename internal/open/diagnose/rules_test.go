package diagnose

import (
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/tools/logforms"
)

// sketch returns the evidence of a story: see logforms.Sketch.
func sketch(t *testing.T, story string) *evidence.Evidence {
	t.Helper()
	dir := t.TempDir()
	if err := logforms.Save(dir, logforms.Sketch(story)); err != nil {
		t.Fatal(err)
	}
	return read(t, dir)
}

func (r *rule) name() string {
	return filepath.Ext(runtime.FuncForPC(reflect.ValueOf(r.find).Pointer()).Name())[1:]
}

// Parts of stories.
const (
	// led is a cluster that a1 leads in term 2.
	led = `a1 0 starts
		b1 0 starts
		c1 0 starts
		a1 0 connects b1
		b1 0 connects a1
		a1 0 connects c1
		c1 0 connects a1
		a1 1 leads 2
		b1 1 follows a1 2
		c1 1 follows a1 2
	`
	// ledAhead is the same, but the clock of a1 is 5 s ahead.
	ledAhead = `a1 5 starts
		b1 0 starts
		c1 0 starts
		a1 5 connects b1
		b1 0 connects a1
		a1 5 connects c1
		c1 0 connects a1
		a1 6 leads 2
		b1 1 follows a1 2
		c1 1 follows a1 2
	`
	// b1Wins is an election at second 10, which a1 does not take part in.
	b1Wins = `b1 10 campaigns 2
		b1 10 loses a1 3
		b1 10 asks a1 3
		b1 10 asks c1 3
		c1 10 grants b1 3
		b1 10.1 leads 3
		c1 10.1 follows b1 3
	`
	// movedB1 has another peer URL than the cluster has for it, and opens its own streams.
	movedB1 = led + `a1 2 recovered/added member from store | recovered-remote-peer-id=b1 | recovered-remote-peer-urls=http://b:1
		b1 3 stops
		b1 5 starting an etcd server | initial-advertise-peer-urls=http://b:2
		b1 5 connects a1
		a1 5 connects b1
		a1 7 failed to reach the peer URL | level=warn | remote-member-id=b1 | error=Get http://b:1/version: connection refused
	`
	a1AddsD1      = "a1 50 added member | added-peer-id=d1\n"
	refusesChange = " Validation on configuration change failed | level=error | error=membership: too many learner members in cluster\n"
	removedC1     = "a1 5 a1 switched to configuration voters=(161 177 193)\n a1 9 a1 switched to configuration voters=(161 177)\n"
	addedC1       = "a1 5 a1 switched to configuration voters=(161 177)\n a1 19 a1 switched to configuration voters=(161 177 193)\n"
	startsRaft    = " newRaft c1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n c1 30 c1 switched to configuration voters=(161)\n"
	restartsRaft  = " newRaft c1 [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]\n"
	fromSnapshot  = " newRaft $0 [peers: [a1,b1], term: 1, commit: 2, applied: 2, lastindex: 2, lastterm: 1]\n"
	forced        = "c1 5 starting an etcd server\n c1 5 forcing restart member | cluster-id=cc\n c1 6 leads 3\n"
	lateBeat      = " leader failed to send out heartbeat on time | level=warn | exceeded-duration="
	slowApply     = " apply request took too long | level=warn | took="
	waitingRead   = " waiting for ReadIndex response took too long | level=warn\n"
	drift         = " prober found high clock drift | level=warn | remote-peer-id=b1 | clock-drift=5s\n"
	smallQuota    = "a1 0 starting an etcd server | quota-backend-bytes=1000\n"
	compactedTo   = " finished scheduled compaction | compact-revision=7 | took=1ms | current-db-size-bytes="
	notPublished  = " failed to publish local member to cluster through raft | level=warn | error=timed out\n"
)

// repeat returns a part of a story once for each value, which replaces "#".
func repeat(part string, values ...string) (story string) {
	for _, v := range values {
		story += strings.ReplaceAll(part, "#", v)
	}
	return story
}

// ruleCases has stories for each rule, and its findings as "cause member", with "?" after a probable cause.
var ruleCases = map[string][]struct{ story, want string }{
	"restores": {
		{"a1 0 kvstore restored | current-rev=9\n a1 0" + fromSnapshot, "restored a1"},
		{"a1 0" + fromSnapshot, "restored? a1"},
	},
	"differentSnapshots": {
		{"a1 0 kvstore restored | current-rev=9\n a1 0" + fromSnapshot + "b1 0 kvstore restored | current-rev=7\n b1 0" + fromSnapshot, "inconsistent-data"},
		{repeat("# 0 kvstore restored | current-rev=9\n # 0"+fromSnapshot, "a1", "b1"), ""},
	},
	"loneRestores":    {{ledWithoutC1 + repeat(restoredAt20, "c1") + "c1 22 follows b1 3", "restored c1"}},
	"duplicateStarts": {{led + repeat(portInUse, "9"), "wrong-settings b1"}},
	"emptyStarts":     {{ranInData + repeat(startsInTypo, "9") + startsEmpty, "wrong-settings b1"}},
	"wipedMembers":    {{b1IsWiped + emptyVote, "data-lost b1"}},
	"forcedClusters":  {{led + forced, "forced-new-cluster c1"}},
	"splitBrains": {
		{led + forced + "a1 20 compacts 7\n c1 20 compacts 7", "split-brain? c1"},
		{led + forced + "b1 10 leads 3\n a1 10 follows b1 3\n b1 20 compacts 7\n c1 20 compacts 7", "split-brain c1"},
		{led + "a1 3 stops\n" + forced, ""},
	},
	"failedProcesses": {
		{"a1 0 cannot open | level=fatal | error=permission denied", "wrong-settings a1"},
		{led + "a1 5 odd | level=panic", "panicked a1"},
		{"a1 0 starting an etcd server\n a1 0 odd | level=fatal", "exited a1"},
		{led + "b1 4 starts\n b1 5 tocommit(49) is out of range [lastIndex(20)] | level=panic", "data-lost b1"},
		{led + "b1 5 tocommit(49) is out of range [lastIndex(20)] | level=panic", "panicked b1"},
		{led + "a1 5 stops\n a1 5 the server has stopped | level=fatal", "panicked a1"},
	},
	"knownErrors": {{led + "a1 5 cannot save | level=error | error=no space left on device", "no-space? a1"}},
	"slowStarts": {
		{"a1 0 starting an etcd server\n a1 10 db file is flocked by another process, or taking too long\n a1 15 leads 2", "wrong-settings? a1"},
	},
	"removedMembers": {
		{repeat("a1 # rejected Raft message from removed member | removed-member-id=c1\n", "5", "9"), "removed-member? c1"},
		{led + "a1 5 removed member | removed-remote-peer-id=c1\n c1 5 data-dir used by this member must be removed", ""},
	},
	"membershipChanges": {
		{"a1 0 starting an etcd server\n a1 1 campaigns 2\n a1 2 added member | added-peer-id=d1", ""},

		{led + "a1 5 added member | added-peer-id=d1", "membership-changed d1"},
		{"a1 5 added member | added-peer-id=d1", "membership-changed? d1"},
	},
	"endedProcesses": {
		{led + "b1 5 stops", "stopped b1"},
		{led + "b1 5 stops\n b1 6 starts", "restarted b1"},
		{led + "b1 5 compacts 7\n b1 20 starts", "killed? b1"},
		{"a1 0 leads 2\n a1 5 loses-stream b1 EOF", "stopped? b1"},
		{led + "a1 5 loses-stream b1 unexpected EOF\n a1 6 probes b1 connection refused", "killed? b1"},
	},
	"mixedClusters": {{"a1 0 request cluster ID mismatch (got dd want cc)", "mixed-clusters"}},
	"certificates": {
		{"a1 0 probes b1 x509: certificate signed by unknown authority", "certificates b1"},
		{"a1 0 probes b1 x509: expired\n a1 1 rejected connection on peer endpoint | error=x509: expired\n b1 1 probes a1 remote error: tls: bad certificate", "certificates b1"},
		{"a1 0 rejected connection | error=EOF", ""},
	},
	"wrongAddresses": {
		{`a1 0 added member | added-peer-id=b1 | added-peer-peer-urls=http://b:1
		b1 5 starting an etcd server | initial-advertise-peer-urls=http://b:2
		a1 9 probes b1 connection refused`, "wrong-settings b1"},
		{movedB1 + "b1 9 compacts 7", "wrong-settings b1"},
		{movedB1, ""}, // b1 may have ended
	},
	"defragmentations": {
		{"a1 5 finished defragmenting directory | took=4s", "slow-requests a1"},
		{"a1 1 starting to defragment the storage backend...\n a1 5 finished defragmenting the storage backend", "slow-requests a1"},
		{"a1 5 finished defragmenting directory | took=4ms", ""},
	},
	"alarms": {{"a1 0 alarm raised | alarm=CORRUPT", "inconsistent-data"}, {"a1 0 alarm raised | alarm=NOSPACE", "no-space"}},
	"fullDatabases": {
		{smallQuota + "a1 5" + compactedTo + "1200", "no-space? a1"},
		{smallQuota + "a1 5" + compactedTo + "900", ""},
		{"a1 5" + compactedTo + "1200", ""},
		{smallQuota + "a1 4 alarm raised | alarm=NOSPACE\n a1 5" + compactedTo + "1200", ""},
	},
	"transfers": {{led + "a1 10 a1 [term 2] starts to transfer leadership to b1\n b1 10.1 leads 3", "transferred a1"}, {led + b1Wins, ""}},
	"higherTerms": {
		{led + "a1 9 a1 [term: 2] received a MsgAppResp message with higher term from c1 [term: 6]\n a1 9 loses a1 6\n a1 11 leads 7", "higher-term? c1"},
		{led + "a1 9 a1 [term: 2] received a MsgAppResp message with higher term from c1 [term: 3]\n a1 9 loses a1 3\n a1 9 follows b1 3", ""},
	},
	"slowDisks": {{"a1 5 slow fdatasync | took=2s", "slow-disk a1"}},
	"stalls": {
		{led + b1Wins + "a1 15 grants b1 3", "stalled-process? a1"},
		{led + b1Wins + "a1 10.9 steps-down 2", ""},
		{ledAhead + b1Wins + "a1 15 grants b1 3", ""},
		{ledAhead + b1Wins + "a1 20 grants b1 3", "stalled-process? a1"},
	},
	"missingMembers": {
		{led + "a1 5 added member | added-peer-id=d1\n a1 6 probes d1 connection refused", ""},
		{led + "a1 5 added member | added-peer-id=d1\n a1 9 compacts 7", "never-started? d1"},
		{led + "a1 5 added member | added-peer-id=d1", ""},
	},
	"lostQuorums": {
		{led + "b1 5 stops\n c1 5 stops\n a1 7 steps-down 2\n a1 9 campaigns 2", "quorum-lost b1+c1"},
		{led + "a1 9 stops\n" + b1Wins, ""},
		{"a1 0 loses-stream b1 unexpected EOF\n a1 1 steps-down 2\n" + repeat("a1 # campaigns #\n a1 # asks b1 #\n", "3", "5", "7"), "quorum-lost? b1"},
	},
	"splitVotes": {
		{led + repeat("b1 # b1 became candidate at term #\n b1 # rejects c1 #\n", "3", "4", "5"), "split-votes"},
		{led + repeat("b1 # b1 became candidate at term #\n b1 # rejects c1 #\n", "3", "4"), ""},
	},
	"cuts": {
		{led + repeat("c1 # campaigns 2\n c1 # asks a1 #\n c1 # asks b1 #\n", "10", "12") + "a1 20 compacts 7\n b1 20 compacts 7", "network-cut? c1"},
		{led + "c1 10 campaigns 2\n c1 10 asks b1 3\n b1 20 compacts 7", ""},
		{led + repeat("c1 # campaigns 2\n c1 # asks a1 3\n a1 # ignores c1 2\n", "10", "12", "14"), "lease? c1"},
	},
	"isolatedMembers": {
		{"a1 5 probes b1 i/o timeout\n a1 5 probes c1 i/o timeout", "network-cut? a1"},
		{"a1 5 probes b1 connection refused\n a1 5 probes c1 connection refused", ""},
	},
	"ignoredCandidates": {{repeat("a1 # ignores c1 2\n", "5", "7", "9"), "network-cut? c1"}, {"a1 5 ignores c1 2", ""}},
	"unheardFollowers": {
		{led + repeat("c1 #"+waitingRead, "5", "7", "9", "11"), "network-one-way? c1"},
		{led + repeat("c1 #"+waitingRead+"b1 #"+waitingRead, "5", "7", "9", "11"), ""},
	},
	"lateHeartbeats": {{led + "a1 5" + lateBeat + "700ms", "slow-disk? a1"}, {led + "a1 5" + lateBeat + "50ms", ""}},
	"cutOffLeaders":  {{led + b1Wins + "a1 10.9 steps-down 2", "network-cut? a1"}, {led + b1Wins, ""}},
	"unreachableQuorums": {
		{led + repeat("a1 10 loses-stream # connection reset\n", "b1", "c1") + a1Searches, "unreachable b1+c1"},
		{led + a1Searches, ""},
		{"a1 9 starts\n" + repeat("a1 10 loses-stream # connection reset\n", "b1", "c1") + "a1 11 campaigns 1\n a1 13 follows b1 2", ""},
		{led + repeat("c1 9 loses-stream # connection reset\n", "a1", "b1") + "c1 10 campaigns 2\n c1 11 follows b1 3", ""},
		{led + "b1 10 loses-stream c1 connection reset\n c1 10 loses-stream b1 connection reset\n" + a1Searches, ""},
	},
	"lostLeaders": {
		{led + b1Wins, "unknown a1"},
		{led + b1Wins + "a1 10.9 steps-down 2", ""},
		{led + b1Wins + "a1 10.5" + lateBeat + "900ms\n a1 10.9 steps-down 2", "unknown a1"},
		{led, ""},
	},
	"searches":    {{led + repeat("c1 # campaigns 2\n", "5", "7", "9"), "unknown c1"}, {led + b1Wins, ""}},
	"unpublished": {{"a1 7" + notPublished, "quorum-lost? a1"}, {"a1 7" + notPublished + "a1 8 follows b1 2", ""}},
	"unreachable": {
		{"a1 5 probes b1 no route to host", "unreachable b1"},
		{repeat("a1 # lost the TCP streaming connection with peer b1 (stream Message writer) | level=warn\n", "5", "9"), "unreachable? b1"},
		{"a1 5 dropped internal Raft message since sending buffer is full | remote-peer-id=b1 | remote-peer-active=false", "unreachable b1"},
	},
	"startsDuringDownloads": {
		{"a1 2 receiving database snapshot | remote-snapshot-sender-id=b1\n a1 7" + notPublished, "slow-snapshot? a1"},
		{"a1 2 receiving database snapshot | remote-snapshot-sender-id=b1", ""},
	},
	"failedSnapshots": {
		{repeat("a1 # database snapshot [index: 9, to: b1] failed to be sent out (EOF)\n", "1", "9"), "failed-snapshot b1"},
		{"a1 1 database snapshot [index: 9, to: b1] failed to be sent out (EOF)", ""},
	},
	"endedTransfers": {
		{"a1 5 a1 finished leadership transfer from a1 to b1 (took 100ms)", "transferred a1"},
		{"a1 5 a1 [term 2] starts to transfer leadership to b1\n a1 5.1 a1 finished leadership transfer from a1 to b1 (took 100ms)", ""},
	},
	"stuckFollowers": {
		{repeat("a1 # a1 received MsgAppResp(rejected, hint: (index 3, term 1)) from c1 for index 3\n", "1", "2.5", "4"), "rejected-entries c1"},
		{repeat("a1 # a1 received MsgAppResp(MsgApp was rejected, lastindex: 3) from c1 for index 3\n", "1", "2.5", "4"), "rejected-entries c1"},
		{repeat("a1 # a1 received msgApp rejection(lastindex: 3) from c1 for index 3\n", "1", "2.5", "4"), "rejected-entries c1"},
		{repeat("a1 # a1 received MsgAppResp(rejected, hint: (index 3, term 1)) from c1 for index 3\n", "1", "2.5"), ""},
		{repeat("a1 # a1 received MsgAppResp(rejected, hint: (index 3, term 1)) from c1 for index #\n", "5", "7", "9"), ""},
	},
	"refusedChanges": {
		{led + a1AddsD1 + "c1 50" + refusesChange, "inconsistent-data c1"},
		{led + "a1 50 removed member | removed-remote-peer-id=b1\n c1 50" + refusesChange, "inconsistent-data c1"},
		{led + a1AddsD1 + "c1 90" + refusesChange, ""},
		{led + a1AddsD1 + "c1 50" + refusesChange + "a1 49" + refusesChange, ""},
		{led + a1AddsD1 + "c1 50" + refusesChange + "c1 51 added member | added-peer-id=d1", ""},
		{led + a1AddsD1 + "c1 49 stops\n c1 49.5 starting an etcd server\n c1 50" + refusesChange + "c1 51 published local member to cluster through raft", ""},
	},
	"bootstrappedJoiners": {
		{addedC1 + "c1 30" + startsRaft, "wrong-settings c1"},
		{addedC1 + "c1 30" + restartsRaft, ""},
		{led + "a1 9 added member | added-peer-id=d1\n d1 30 newRaft d1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n d1 30 d1 switched to configuration voters=(161)", ""},
	},
	"restartsAfterRemoval": {
		{removedC1 + "c1 30" + restartsRaft, "removed-member c1"},
		{"c1 0" + restartsRaft + removedC1, ""},
		{led + "a1 9 removed member | removed-remote-peer-id=c1\n c1 30 starts", ""},
	},
	"unnamedLeaders": {
		{"a1 4 campaigns 2\n a1 4 asks b1 2\n a1 9 campaigns 2\n a1 9 a1 [logterm: 2, index: 50] sent MsgVote request to b1 at term 2", "unknown"},
		{"a1 4 campaigns 2\n a1 4 asks b1 2\n a1 9 campaigns 2\n a1 9 asks b1 2", ""},
	},
	"lateLeaders":   {{"b1 9 b1 [term: 3] ignored a MsgApp message with lower term from c1 [term: 2]", "unknown"}, {led, ""}},
	"skippedTerms":  {{led + "b1 90 b1 became follower at term 9", "unknown"}, {led + "b1 90 b1 became follower at term 3", ""}},
	"twinProcesses": {{led + "c1 5 stops\n" + c1Copies, "shared-id c1"}, {led, ""}},
	"conflictingConfigs": {
		{"a1 30" + strings.Replace(restartsRaft, "c1", "a1", 1) + "a1 30 a1 switched to configuration voters=(177)\n a1 31 campaigns 2\n c1 30" + startsRaft, "mixed-clusters a1+c1"},
		{led + "c1 30" + startsRaft, ""},
	},
	"slowRequests": {{led + "a1 5" + slowApply + "2s", "slow-requests a1"}, {led + "a1 5" + slowApply + "1.2s", ""}},
	"slowReads":    {{led + repeat("c1 #"+waitingRead, "5", "7", "9"), "slow-requests c1"}, {led + "c1 5" + waitingRead, ""}},
	"clocks":       {{"a1 0" + drift + "a1 90" + drift, "clock-differs b1"}, {"a1 0" + drift, "clock-differs? b1"}},
}

// summary returns incidents in the form of ruleCases.
func summary(all []Incident) string {
	return strings.Join(say.Each(all, func(in Incident) string {
		if in.Probable {
			in.Cause += "?"
		}
		return strings.TrimSpace(string(in.Cause) + " " + strings.Join(say.Each(in.blamed(), hexID), "+"))
	}), ", ")
}

func TestEachRule(t *testing.T) {
	t.Parallel()
	for _, r := range rules {
		if len(ruleCases[r.name()]) == 0 {
			t.Errorf("%s has no case", r.name())
		}
		for n, c := range ruleCases[r.name()] {
			if got := summary(r.find(historyOf(sketch(t, c.story), r.needs))); got != c.want {
				t.Errorf("%s, case %d: got %q, want %q", r.name(), n, got, c.want)
			}
		}
	}
}

func TestRulesReadOnlyWhatTheyNeed(t *testing.T) {
	t.Parallel()
	dirs, _ := filepath.Glob(incidents + "/*")
	if len(dirs) == 0 {
		t.Fatal("there are no stored incidents")
	}
	for _, dir := range labtest.Sample(dirs, 12) {
		e := read(t, dir)
		all := historyOf(e, facts.Everything)
		for _, r := range rules {
			if !reflect.DeepEqual(r.find(historyOf(e, r.needs)), r.find(all)) {
				t.Errorf("%s: %s reads facts that it does not declare", dir, r.name())
			}
		}
		if !reflect.DeepEqual(historyOf(e, stateNeeds).stateAtEnd(), all.stateAtEnd()) {
			t.Errorf("%s: the state reads facts that it does not declare", dir)
		}
	}
}
