package live

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/view"
)

// withoutThird returns a cluster from which n3 was removed while it was down. After 100 puts, no log has that change.
func withoutThird(t *testing.T, puts int) *processes {
	p := startProcesses(t, 3)
	p.putKeys(1, 1)
	p.stop(3)
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 3})
	p.putKeys(1, puts)
	return p
}

// mustNotAdd checks that member via refuses to add a removed member again.
func (f *fixture) mustNotAdd(removed, via view.NodeID) {
	f.Helper()
	err := f.cluster.Lab().Reconfigure(via, raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: uint64(removed)}, func(error) {})
	if !errors.As(err, new(*realtime.Spent)) {
		f.Errorf("%v answers the change with %v, want that %v was removed", via, err, removed)
	}
}

func TestARestartedMemberKnowsWhoWasRemoved(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		puts    int
		oldFile bool
	}{
		"the log has the change": {puts: 1}, "the log is compacted": {puts: 100},
		"an old file": {puts: 1, oldFile: true}, "an old file and a compacted log": {puts: 100, oldFile: true},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		test := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := withoutThird(t, test.puts)
			p.stop(1)
			if test.oldFile {
				text := fmt.Sprintf(`{"2": {"url": %q, "promised": true}, "3": {"url": %q, "promised": true}}`, p.peers[1], p.peers[2])
				if err := os.WriteFile(filepath.Join(p.dirs[0], fileName), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
			}
			p.start(1, p.peers, false) // the list already has n4, which is no member yet
			p.putKeys(1, 1)
			p.members[0].mustNotAdd(3, 1)
			if v := p.members[0].cluster.Lab().View(); v.Node(3) == nil || !v.Node(3).Removed || v.Unused()[0] != 4 {
				t.Errorf("the view has n3 as %+v and the unused IDs %v; want it removed, and n4 unused", v.Node(3), v.Unused())
			}
			p.addFourth(1)
		})
	}
}

func TestOnlyTheFieldRemovedShowsTheAgeOfTheFile(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]struct{ isOld, isRemoved bool }{
		`"promised": true`:  {isOld: true},
		`"note": "removed"`: {isOld: true},
		`"removed": false`:  {},
		`"removed": true`:   {isRemoved: true},
	} {
		dir, m := t.TempDir(), &members{byID: map[view.NodeID]member{}}
		text := `{"2": {"url": "http://127.0.0.1:1", ` + fields + `}}`
		if err := errors.Join(os.WriteFile(filepath.Join(dir, fileName), []byte(text), 0o600), m.load(dir)); err != nil {
			t.Fatal(err)
		}
		if m.lacksRemovals != want.isOld || m.get(2).Removed != want.isRemoved {
			t.Errorf("%s is old: %v, and has %+v; want %+v", text, m.lacksRemovals, m.get(2), want)
		}
	}
}

func TestAMemberThatJoinsWithASnapshotLearnsWhoWasRemoved(t *testing.T) {
	t.Parallel()
	p := withoutThird(t, 100)
	p.addFourth(1)
	p.await("n4 shows n3 as removed", func() bool {
		n := p.members[3].cluster.Lab().View().Node(3)
		return n != nil && n.Removed
	})
	p.members[3].mustNotAdd(3, 4)
}

func TestALocalMemberThatWasDownAtItsRemovalIsNotAddedAgain(t *testing.T) {
	t.Parallel()
	f := startSteady(t, func(*Config) {})
	f.do("crash 3")
	f.propose("remove 3", "3 not in node(1).voters")
	f.mustNotAdd(3, 1)
}
