package transcript

import (
	"strings"
	"testing"
)

const ledByOne = "settle\ncampaign 1\nsettle\n"

// flatRun returns the output of a script in one line.
func flatRun(t *testing.T, script string, f Format) string {
	t.Helper()
	out, err := run(t, t.Context(), ledByOne+script, f)
	if err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	return strings.Join(strings.Fields(out), " ")
}

func TestAPutIsNotAcknowledgedAfterIts204(t *testing.T) {
	const early, acknowledged = "put x 1 nowait\nsettle", "client's put x=1 (request 1) is acknowledged: n1 applied 2/5"
	if out := flatRun(t, early, plain); !strings.Contains(out, "has had its 204, and hears nothing more") || strings.Contains(out, "acknowledged") {
		t.Errorf("the client hears of the commit: %s", out)
	}
	out := flatRun(t, early, JSON)
	if !strings.Contains(out, "has had its 204") || strings.Contains(out, acknowledged) || !strings.Contains(out, `"event":"acknowledged"`) {
		t.Errorf("want the same text in JSON, and the kind acknowledged: %s", out)
	}
	if out := flatRun(t, "put x 1\nsettle", plain); !strings.Contains(out, acknowledged) {
		t.Errorf("a client that waits gets no acknowledgement: %s", out)
	}
	if out := flatRun(t, "put y 2\n"+early, plain); !strings.Contains(out, "2 requests of clients are done; 1 had got the answer before") {
		t.Errorf("both puts count as answered now: %s", out)
	}
}

// The test follows the advice, and sees the harm that the snapshot by hand has not done.
func TestASnapshotByHandNamesTheMistakesThatItIgnores(t *testing.T) {
	const byHand, advice = "\nsnapshot 1\n", "fill 20\nput y 2\n"
	for fault, c := range map[string]struct{ named, harm string }{
		"violate snapshot-before-apply": {"snapshot-before-apply.", "settle\nexpect node(1).snapshot == 26 && node(1).kv[\"y\"] == \"2\"\n" +
			"crash 1\nrestart 1\nexpect node(1).applied == 26 && not (\"y\" in node(1).kv)\nviolated state-machine-safety"},
		"loop 1 save-snapshot save-wal apply-snapshot append-storage send trigger-snapshot publish advance": {"the order of the loop.", "settle"},
	} {
		out := flatRun(t, "put x 1\nsettle\n"+fault+byHand+advice+c.harm, plain)
		if want := "so it ignores " + c.named + ` For a snapshot in the loop, run "fill 20", and then put a key`; !strings.Contains(out, want) {
			t.Errorf("%s: the output lacks %q: %s", fault, want, out)
		}
	}
	for _, script := range []string{"", "slow-disk 1 6", "crash 1 at trigger-snapshot", "loop 1 save-wal append-storage send publish advance"} {
		if out := flatRun(t, script+byHand, plain); strings.Contains(out, "ignores") {
			t.Errorf("%q is no mistake that the snapshot of n1 ignores: %s", script, out)
		}
	}
}

func TestASnapshotInTheLoopIgnoresNothing(t *testing.T) {
	const script = "violate snapshot-before-apply\nfill 20\nput y 2\nuntil node(1).stage == \"trigger-snapshot\"\nstage 1\nexpect node(1).snapshot > 0"
	if out := flatRun(t, script, plain); strings.Contains(out, "ignores") {
		t.Error(out)
	}
}
