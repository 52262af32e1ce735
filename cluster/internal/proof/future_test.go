package proof

import (
	"testing"

	"raftviz/cluster/raftlog"
)

func TestAnAppendCanEndAfterAnyEntry(t *testing.T) {
	f := &Future{tree: tree{}}
	common := f.tree.link(raftlog.Position{}, 1)
	own := f.tree.link(common, 3)
	leaders := f.tree.link(f.tree.link(f.tree.link(common, 2), 2), 4)
	n := &node{logs: map[uint64]span{own.Term: {own.Index, own.Index}}}
	f.receiveAll([]source{{n, leaders}})
	if oldest, newest := n.oldest().String(), n.newest().String(); oldest != "2/2" || newest != "4/4" {
		t.Errorf("the log 1,3 can end at %s to %s after an append from 1,2,2,4; want 2/2 to 4/4", oldest, newest)
	}
}
