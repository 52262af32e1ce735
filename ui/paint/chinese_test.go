package paint

import (
	"slices"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

func TestNodeStatesInChinese(t *testing.T) {
	for _, tt := range []struct {
		n    view.Node
		want []string
	}{
		{view.Node{Up: true}, []string{"follower"}},
		{view.Node{Up: true, Role: view.Candidate}, []string{"candidate", "cand."}},
		{view.Node{Up: true, Role: view.PreCandidate}, []string{"pre-candidate", "pre-cand."}},
		{view.Node{Up: true, Role: view.Leader, Removed: true}, []string{"leader（已移除）", "leader"}},
		{view.Node{Up: true, Learner: true}, []string{"learner"}},
		{view.Node{}, []string{"已崩溃"}},
		{view.Node{Failure: say.New("a disk")}, []string{"因错误停止", "已停止"}},
		{view.Node{Removed: true}, []string{"已移除"}},
		{view.Node{Remote: true}, []string{"在别处"}},
		{view.Node{Remote: true, Role: view.Leader}, []string{"leader 在别处", "在别处"}},
	} {
		if got := StateOf(&tt.n).Words(lang.Chinese); !slices.Equal(got, tt.want) {
			t.Errorf("the state of %+v is %q, want %q", tt.n, got, tt.want)
		}
	}
}

func TestEntriesInChinese(t *testing.T) {
	if one, two := lang.Chinese.Say(view.Entries(1)), lang.Chinese.Say(view.Entries(2)); one != "1 个条目" || two != "2 个条目" {
		t.Errorf("one and two entries are %q and %q", one, two)
	}
}
