package diagnose

import (
	"strings"
	"testing"
)

func TestLinesAboutSnapshotsAndTransfersNameTheirCause(t *testing.T) {
	t.Parallel()
	json := func(level, seconds, fields string) string {
		return `{"level":"` + level + `","ts":"2026-12-17T16:37:` + seconds + `Z",` + fields + `,"local-member-id":"a1b2c3d4e5f60718"}`
	}
	plain := func(level, seconds, text string) string {
		return "2026-12-17 16:37:" + seconds + ".000000 " + level + " | " + text
	}
	unpublished := func(seconds string) string {
		return json("warn", seconds, `"msg":"failed to publish local member to cluster through raft","error":"etcdserver: request timed out"`)
	}
	const snapshot = `"remote-snapshot-sender-id":"b1b2c3d4e5f60718","incoming-snapshot-index":81000`
	arrives := json("info", "01", `"msg":"receiving database snapshot",`+snapshot)
	arrived := func(seconds, took string) string {
		return json("info", seconds, `"msg":"received and saved database snapshot",`+snapshot+`,"incoming-snapshot-size-bytes":1900000000,"download-took":"`+took+`"`)
	}
	notSent := func(seconds, why string) string {
		return plain("W", seconds, "rafthttp: database snapshot [index: 81000, to: b1b2c3d4e5f60718] failed to be sent out ("+why+")")
	}
	const status500 = `unexpected http status Internal Server Error while posting to "https://beta.example:2380/raft/snapshot"`
	sent := plain("I", "20", "rafthttp: database snapshot [index: 81000, to: b1b2c3d4e5f60718] sent out successfully")
	notSentInJSON := func(seconds string) string {
		return json("warn", seconds, `"msg":"failed to send database snapshot","snapshot-index":9,"remote-peer-id":"b1b2c3d4e5f60718","error":"i/o timeout"`)
	}
	for _, test := range []struct {
		log          []string
		causes, text string
	}{
		{[]string{unpublished("40"), unpublished("47"), arrived("50", "48.2s")}, "slow-snapshot", "took 48.2s for 1900.0 MB"},
		{[]string{arrives, unpublished("40"), unpublished("47")}, "slow-snapshot?", "the snapshot at index 81000"},
		{[]string{arrives, arrived("02", "1s"), unpublished("40"), unpublished("47")}, "quorum-lost?", "finds no quorum"},
		{[]string{arrives, arrived("02", "1s"), unpublished("07"), unpublished("14")}, "quorum-lost?", "finds no quorum"},
		{[]string{arrived("09", "8s"), unpublished("40"), unpublished("47")}, "quorum-lost?", "finds no quorum"},
		{[]string{unpublished("10"), unpublished("17"), arrived("50", "2s")}, "quorum-lost?", "finds no quorum"},
		{[]string{
			plain("I", "01", "rafthttp: receiving database snapshot [index:81000, from b1b2c3d4e5f60718] ..."),
			plain("E", "08", "etcdserver: publish error: etcdserver: request timed out"),
			plain("I", "12", "rafthttp: received and saved database snapshot [index: 81000, from: b1b2c3d4e5f60718] successfully"),
		}, "slow-snapshot", "from 16:37:01 to 16:37:12"},
		{[]string{notSent("09", status500), notSent("17", status500)}, "failed-snapshot", "status 500"},
		{[]string{notSentInJSON("09"), notSentInJSON("17")}, "failed-snapshot", "the connection to it"},
		{[]string{notSent("09", "EOF"), sent, notSent("27", "EOF")}, "", "a snapshot could not be sent"},
		{[]string{json("info", "05", `"msg":"leadership transfer finished","new-leader-member-id":"b1b2c3d4e5f60718","took":"100ms"`)}, "transferred", "transferred its leadership"},
		{[]string{plain("I", "05", "etcdserver: a1b2c3d4e5f60718 finished leadership transfer from a1b2c3d4e5f60718 to b1b2c3d4e5f60718 (took 100ms)")}, "transferred", ""},
	} {
		report := reportOf(t, test.log...)
		var causes []string
		for _, in := range report.Incidents {
			if in.Probable {
				in.Cause += "?"
			}
			causes = append(causes, string(in.Cause))
		}
		if got := strings.Join(causes, " "); got != test.causes || !strings.Contains(flat(report), test.text) {
			t.Errorf("the causes are %q, want %q and %q:\n%s", got, test.causes, test.text, report)
		}
	}
}
