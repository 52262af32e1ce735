package stoppoint

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
)

func TestAProgramStopsAtItsLinesAndFunctions(t *testing.T) {
	readNode := func(string) (view.NodeID, error) { return 2, nil }
	sites := []Site{{"raft.go", 10, "node.replay"}, {"raft.go", 11, ""}, {"raft.go", 20, ""}, {"kv.go", 5, "send"}, {"kv.go", 7, "publish"}}
	program := Cluster{IsProgram: true, File: "dir/raft.go", Lines: []int{20}, Sites: sites}
	// Each text gives the point and the sites at which it stops n2, or an error.
	for text, want := range map[string]string{
		"11":               "raft.go:11 -x---",
		"20":               "raft.go:20 -----",
		"kv.go:5 on 2":     "kv.go:5 on 2 ---x-",
		"replay()":         "replay x----",
		"rc.replay":        "replay x----",
		"send":             "send -----",
		"func send":        "func send ---x-",
		"publish":          "func publish ----x",
		"12":               `no recorded statement begins at raft.go:12; try "breakpoint raft.go:11"`,
		"repaly":           `the program has no function repaly; try "breakpoint replay"`,
		"play":             `the program has no function play; try "breakpoint main"`,
		"node.replay on 2": "node.replay on 2 x----",
	} {
		p, _ := Parse(text, readNode)
		if p == nil {
			p, _ = ParseFunction(text, true, readNode)
		}
		p, err := p.Resolve(program)
		var got strings.Builder
		got.WriteString(p.String() + " ")
		for _, s := range sites {
			got.WriteString(map[bool]string{true: "x", false: "-"}[p.IsAtSite(2, s)])
		}
		if err != nil && err.Error() != want || err == nil && got.String() != want {
			t.Errorf("%s gives %q, %v; want %q", text, &got, err, want)
		}
	}
}
