package explore

import (
	"testing"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
)

func TestTheCheckOfRecovery(t *testing.T) {
	const elected = "campaign 1; settle; "
	const lostSnapshot = elected + "isolate 3; put x 1; settle; snapshot 1; heal; tick 1; until len(messages) > 0 && messages[0].type == \"MsgSnap\"; drop MsgSnap"
	for name, test := range map[string]struct{ commands, want string }{
		"no leader yet":                  {"cluster", ""},
		"all nodes are down":             {"cluster index=3; " + elected + "crash 1; crash 2; crash 3 power", ""},
		"a partition and a slow link":    {"cluster index=3 delay=2 election=3; partition 1 | 2 | 3; link all loss=100%", ""},
		"a crash that is still to come":  {"cluster index=3; " + elected + "crash 1 at save-wal; fail-disk 2 at save-wal", ""},
		"a leader that transfers":        {"cluster index=3; " + elected + "crash 2; transfer 2", ""},
		"a removed node that still runs": {"cluster index=3; " + elected + "isolate 3; remove 3; settle", ""},
		"a quorum that is lost for good": {"cluster nodes=2 index=2; " + elected + "remove 1; ready 1; settle 2; cut 1->2; settle", ""},
		"a lost snapshot":                {"cluster index=3 catchup=0; " + lostSnapshot, ""},
		"a lost snapshot without a report": {
			"cluster index=3 catchup=0; violate no-report-snapshot; " + lostSnapshot,
			"n3 does not recover: 300 ticks after the last fault, it has not applied a new put that is committed",
		},
		"nodes that send nothing": {
			"cluster index=3; loop all save-wal append-storage publish advance",
			"the cluster does not recover: 300 ticks after the last fault, no node has applied a new put",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := goal{patience: engine.RecoveryTimeouts}.inMemory()
			lines := labtest.Lines(test.commands)
			found, err := p.play(lines)
			if err != nil || len(p.Lines) <= len(lines) {
				t.Fatalf("these lines have run, with the error %v: %q", err, p.Lines)
			}
			got := ""
			if found != nil {
				got = found.Text
			}
			if got != test.want {
				t.Errorf("the check finds %q, want %q", got, test.want)
			}
		})
	}
}

func TestRecoveryIsCheckedIfNodesMisbehaveOrOnRequest(t *testing.T) {
	broken := []rule.Rule{rule.NoFsync}
	for _, test := range []struct {
		Options
		want bool
	}{
		{Options{}, false},
		{Options{Setup: []string{"settle"}}, false},
		{Options{Recovery: true}, true},
		{Options{Violate: broken}, true},
		{Options{Setup: WithLoop("send advance")}, true},
		{Options{Violate: broken, Safety: true}, false},
		{Options{Violate: broken, Safety: true, Recovery: true}, true},
	} {
		if got := test.goal().patience > 0; got != test.want {
			t.Errorf("%+v: the check is %v, want %v", test.Options, got, test.want)
		}
	}
}
