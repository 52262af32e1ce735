package datadir

import (
	"path/filepath"
	"slices"
	"testing"

	"raftviz/cluster/repair"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

func TestTheLogOrASnapshotFileAloneHasTheClientURLs(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	whole := read(t, Options{}, dir).Data
	want := whole.Etcd.Members[alphaID].ClientURLs
	for name, r := range map[string]*reader{
		"log":      {Content: Content{Data: whole}},
		"snapshot": {Content: Content{Data: &evidence.Data{}}, place: Place{Snap: filepath.Join(dir, "member/snap")}},
	} {
		r.etcd.Members = map[view.NodeID]repair.Member{alphaID: {}}
		r.completeMembers()
		if got := r.etcd.Members[alphaID].ClientURLs; len(got) == 0 || !slices.Equal(got, want) {
			t.Errorf("from the %s: %v, want %v", name, got, want)
		}
	}
}
