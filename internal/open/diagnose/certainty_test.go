package diagnose

import (
	"slices"
	"strings"
	"testing"

	"raftviz/internal/open/tools/logforms"

	"raftviz/cluster/labtest"
	"raftviz/internal/open/facts"
)

// TestConclusionsSayProbably checks the causes that no line of etcd states, in all stored logs.
func TestConclusionsSayProbably(t *testing.T) {
	t.Parallel()
	recorded := labtest.Glob(t, incidents+"/*")
	hard := labtest.Glob(t, "testdata/*.tar.gz")
	concluded := []Cause{StalledProcess, NetworkCut, NetworkOneWay, Lease, NeverStarted}
	seen := 0
	for _, path := range labtest.Sample(append(recorded, hard...), 8) {
		r := Of(read(t, path))
		for _, in := range r.Incidents {
			bySystemd := len(in.Because) > 0 && strings.Contains(in.Because[0].Text.String(), "KILL")
			if slices.Contains(concluded, in.Cause) || in.Cause == Killed && !bySystemd {
				seen++
				if !in.Probable {
					t.Errorf("%s: %s is certain", path, in.Headline)
				}
			}
			if in.Probable && !strings.Contains(in.Headline.String(), "probably") {
				t.Errorf("%s: %q hides that it is only probable", path, in.Headline)
			}
		}
		h := historyOf(r.Evidence, 0)
		for _, m := range r.state.members {
			if p := h.LifeAt(m.id, facts.Forever); m.state == down && !m.probable && (p == nil || p.Ending() == facts.None) {
				t.Errorf("%s: %v is certainly down, but its log does not say so", path, m.id)
			}
		}
	}
	if seen == 0 {
		t.Error("no log has such a cause")
	}
}

// TestWrongSettingsAreNoCutAndNoEnd has whole reports, because other rules could claim the same symptoms.
func TestWrongSettingsAreNoCutAndNoEnd(t *testing.T) {
	t.Parallel()
	const expired = " x509: certificate has expired or is not yet valid: current time 2 is after 1\n"
	for name, c := range map[string]struct{ story, findings, text string }{
		"an expired certificate": {
			led + repeat("a1 # probes c1"+expired+"c1 # probes a1 remote error: tls: expired certificate\n", "10", "15") + "c1 15" + notPublished,
			"certificates c1", "the certificate of c1 has expired state not over"},
		"a renewed certificate": {
			led + repeat("a1 # probes c1"+expired+"c1 # probes a1 remote error: tls: expired certificate\n", "10", "15") + "a1 17 connects c1\n c1 17 connects a1",
			"certificates c1", "has expired state over"},
		"a certificate in a log of warnings": {
			repeat("a1 # probes c1"+expired, "10", "15"), "certificates", "the logs do not show whether it is over"},
		"a probe that can be older than the log": {
			"a1 10 follows b1 2\n a1 11 probes c1" + expired + "a1 15 saved snapshot to disk", "certificates", "the logs do not show whether it is over"},
		"a new member with the name of a removed one": {
			led + `c1 3 stops
			a1 5 removed member | removed-remote-peer-id=c1
			c1 6 starting an etcd server
			c1 6 discovery failed | level=fatal | error=incompatible with current running cluster`,
			"wrong-settings? c1", "the cluster state the logs do not show whether it is over"},
		"a new peer URL": {
			led + `a1 2 recovered/added member from store | recovered-remote-peer-id=c1 | recovered-remote-peer-urls=http://c:1
			c1 5 stops
			c1 6 starting an etcd server | initial-advertise-peer-urls=http://c:2
			c1 6 connects a1
			` + repeat("a1 # probes c1 connection refused\n", "10", "15"),
			"wrong-settings c1", "running: a1, b1, c1"},
		"a version that is too old": {
			`a1 0 starting an etcd server
			a1 0 cluster version of remote member is not compatible; too high | level=warn
			a1 0 discovery failed | level=fatal | error=incompatible with current running cluster`,
			"wrong-settings a1", "its version is older"},
	} {
		if r := Of(sketch(t, c.story)); findings(r) != c.findings || !strings.Contains(flat(r), c.text) {
			t.Errorf("%s: got %q, want %q and %q:\n%s", name, findings(r), c.findings, c.text, r)
		}
	}
}

func TestTheMistakeOfAClientIsANotice(t *testing.T) {
	t.Parallel()
	const plain = " | remote-addr=10.0.0.9:1 | error=tls: first record does not look like a TLS handshake\n"
	for story, want := range map[string]weight{
		"a1 5 rejected connection on client endpoint" + plain:                                     notice,
		"a1 5 rejected connection on peer endpoint" + plain:                                       harmful,
		led + "a1 5 rejected connection" + plain:                                                  notice,
		"a1 5 rejected connection" + plain:                                                        harmful,
		repeat("a1 # rejected connection on client endpoint | error=x509: expired\n", "5", "500"): warning,
	} {
		if r := Of(sketch(t, story)); len(r.Incidents) != 1 || r.Incidents[0].weight != want || r.Incidents[0].Member != 0 {
			t.Errorf("want the weight %d, and no blame:\n%s", want, r)
		}
	}
}

func TestADefragmentationExplainsItsSlowRequests(t *testing.T) {
	t.Parallel()
	r := Of(sketch(t, led+"a1 9 finished defragmenting directory | took=4s\n a1 9"+slowApply+"4s"))
	if !r.allClear() || !strings.Contains(flat(r), "a1 was defragmented at 12:00:05, which blocked its requests for 4 s state over") {
		t.Errorf("the report is\n%s", r)
	}
}

func TestASlowRequestInALogOfWarningsIsANotice(t *testing.T) {
	t.Parallel()
	for story, want := range map[string]weight{"": notice, led: warning} {
		if r := Of(sketch(t, story+"a1 9"+slowApply+"4s")); len(r.Incidents) != 1 || r.Incidents[0].weight != want {
			t.Errorf("want the weight %d:\n%s", want, r)
		}
	}
}

func TestAWarningAfterAFatalErrorLeavesOpenWhetherItIsOver(t *testing.T) {
	t.Parallel()
	const failed = "a1 0 starts\n a1 5 listener failed | level=fatal | error=open server.pem: no such file or directory\n"
	for story, want := range map[string]status{"": ongoing, "a1 6 Running http and grpc server on single port. | level=warn": unsettled} {
		if r := Of(sketch(t, failed+story)); len(r.Incidents) != 1 || r.Incidents[0].status != want {
			t.Errorf("want the status %v:\n%s", want, r)
		}
	}
}

func TestAPanicOfTheRuntimeHasNoTimeOfItsOwn(t *testing.T) {
	t.Parallel()
	const damaged, unknown = "panic: freepages: failed to get all reachable pages\n", "panic: runtime error: index out of range\n"
	const lost = "panic: tocommit(9) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?\n"
	for _, c := range []struct{ story, panic, want string }{
		{"a1 0 starts\n a1 1 follows b1 2", lost, "a1 panicked after 12:00:01: it has lost data"},
		{"a1 0 starts\n a1 1 leads 2", damaged, "a1 ended after 12:00:01: its files are damaged"},
		{"a1 0 starts\n a1 1 leads 2", unknown, "a1 ended after 12:00:01 with an error"},
		{"a1 1" + slowApply + "200ms", damaged, "a1 ended after 12:00:01: its files are damaged"},
		{"a1 0 starting an etcd server\n a1 1 kvstore restored | current-rev=9", damaged, "a1 ended at 12:00:01: its files are damaged"},
	} {
		dir, files := t.TempDir(), logforms.Sketch(c.story)
		files["a1.log"] = append(files["a1.log"], c.panic...)
		if err := logforms.Save(dir, files); err != nil {
			t.Fatal(err)
		}
		if r := Of(read(t, dir)); !strings.Contains(flat(r), c.want) {
			t.Errorf("want %q in\n%s", c.want, r)
		}
	}
}

func TestAWarningIsListedUnlessAnIncidentExplainsIt(t *testing.T) {
	t.Parallel()
	const missed = " A tick missed to fire. Node blocks too long! | level=warn\n"
	r := Of(sketch(t, led+"a1 10 slow fdatasync | took=2s\n a1 10"+missed+"a1 100"+missed+"b1 200"+missed))
	if len(r.warnings) != 1 || !strings.Contains(flat(r), "2× raft was blocked") {
		t.Errorf("the report is\n%s", r)
	}
}

func TestTheReportSaysThatItsTimesAreUTC(t *testing.T) {
	t.Parallel()
	r := reportOf(t, `{"level":"warn","ts":"2025-03-02T01:00:00.1+0200","msg":"slow fdatasync","took":"2s"}`)
	if !strings.Contains(flat(r), "(23:00:00 UTC)") || !strings.Contains(flat(r), "2025-03-01 23:00:00; all times are UTC") {
		t.Errorf("the report is\n%s", r)
	}
}
