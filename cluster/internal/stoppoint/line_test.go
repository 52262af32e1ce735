package stoppoint

import (
	"slices"
	"testing"

	"raftviz/cluster/view"
)

// A saved session has a breakpoint such as "main.go:102" as text, so these lines of the small node must not move.
func TestTheStagesOfAStartKeepTheirReleasedLines(t *testing.T) {
	for number, s := range map[int]view.Stage{
		102: view.LoadSnapshot, 103: view.OpenWAL, 104: view.ReadWAL, 105: view.FillStorage, 107: view.StartNode, 120: view.LoadStore,
	} {
		if want := (line{file: "main.go", number: number, does: stage(s)}); !slices.Contains(smallNodeLines(), want) {
			t.Errorf("%v is not the line of %v", want, s)
		}
	}
}
