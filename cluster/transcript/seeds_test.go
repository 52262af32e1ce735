package transcript

import (
	"strings"
	"testing"

	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

func TestJSONHasALineForEachTableOfSeeds(t *testing.T) {
	s, err := script.Parse("a.raft", "run 3\ncrash 3\nseeds 2 nodes=2")
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	defer on.Close()
	var out strings.Builder
	if err := Run(t.Context(), s, on, &out, JSON); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`{"changes":"","seeds":[{"seed":1,"totals":[{"name":"ticks","value":3}`, `{"name":"leaderless","median":3,"worst":3,"worstSeed":1}`,
		`{"changes":"nodes=2",`, `"stopped":"the run stops in tick 3`,
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output lacks %s", want)
		}
	}
}
