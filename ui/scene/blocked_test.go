package scene

import (
	"slices"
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
