package scene

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestCommitsAreInDoubtOnlyIfAChangeCanTakeEffect(t *testing.T) {
	const blocked, doubt = "! n1 cannot commit: n3 n4 missing", "! new puts may not commit"
	for lines, want := range map[string]string{
		"cut 1->4; put y 2; settle":                          blocked,
		"cut 1->4; remove 4; ready 1":                        blocked,
		"cut 1->4; remove 4; settle":                         blocked,
		"remove 4; ready 1; cut 1->4":                        doubt,
		"remove 4; ready 1; deliver 1->4; cut 1->4":          doubt,
		"remove 4; ready 1; deliver 1->4; ready 4; cut 1->4": doubt,
	} {
		f := frametest.Of(t, frame.LogsPage, labtest.Lines("cluster nodes=4; settle; campaign 1; settle; crash 3; "+lines)...)
		if _, texts := trouble(f); !slices.Contains(texts, want) {
			t.Errorf("after %s, the header has %q, want %q", lines, texts, want)
		}
	}
}

func TestANodeInALaterTermIsNotCalledMissing(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, labtest.Lines("settle; campaign 1; settle; campaign 3; ready 3; settle 2")...)
	_, texts := trouble(f)
	if all := strings.Join(texts, "\n"); !strings.Contains(all, "n1 cannot commit") || strings.Contains(all, "missing") {
		t.Errorf("the header has %q", texts)
	}
}
