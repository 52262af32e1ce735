package screen

import (
	"os"
	"strings"
	"testing"
)

func TestOnlyOneCallOfARepeatedStageIsTheNextOne(t *testing.T) {
	source, err := os.ReadFile("../../cluster/session/testdata/released/loop.go")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	const inBatches = "n.SaveWAL(raftpb.HardState{}, rd.Entries[:1]); n.SaveWAL(rd.HardState, rd.Entries[1:])"
	loop := strings.Replace(string(source), "n.SaveWAL(rd.HardState, rd.Entries)", inBatches, 1)
	if err := os.WriteFile("loop.go", []byte(loop), 0o644); err != nil {
		t.Fatal(err)
	}
	s := open(t, 80, 40, "cluster", "loop all loop.go", "step")
	s.Shows("▶ save-wal", "· save-wal")
	s.Press("s")
	s.Shows("✓ save-wal", "▶ save-wal")
	s.Press("2")
	s.Shows("▶     n.SaveWAL(", "stage 2 of")
	s.Click("n.SaveWAL(")
	s.Shows("save-wal · Step 3: n1 saved 1 entry", "calls WAL.Save")
}
