package screen

import (
	"os"
	"strings"
	"testing"
)

func TestOnlyOneCallOfARepeatedStageIsTheNextOne(t *testing.T) {
	source, err := os.ReadFile("../../../cluster/session/testdata/released/loop.go")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	const inBatches = "n.SaveWAL(raftpb.HardState{}, rd.Entries[:1]); n.SaveWAL(rd.HardState, rd.Entries[1:])"
	loop := strings.Replace(string(source), "n.SaveWAL(rd.HardState, rd.Entries)", inBatches, 1)
	if err := os.WriteFile("loop.go", []byte(loop), 0o644); err != nil {
		t.Fatal(err)
	}
	for width, views := range map[int][]string{80: {"1", "2"}, 200: {"2"}} { // a wide view 1 has the loop instead of the stages
		s := open(t, width, 40, "cluster", "loop all loop.go", "step")
		for _, view := range views {
			s.Press(view)
			s.Shows("▶ save-wal", "· save-wal")
		}
		s.Press("s")
		s.Shows("✓ save-wal", "▶ save-wal", "stage 2 of")
	}
}
