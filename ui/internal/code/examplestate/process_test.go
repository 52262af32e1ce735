package examplestate

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/walkthrough"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// after returns a node after some commands in a cluster that n1 leads.
func after(t *testing.T, id view.NodeID, lines ...string) *Process {
	f := frametest.Of(t, frame.InsidePage, append([]string{"settle", "campaign 1", "settle"}, lines...)...)
	return At(f, f.At, id)
}

func TestEachCallHasADescriptionAndALine(t *testing.T) {
	for _, list := range calls {
		for _, c := range list {
			for _, name := range []string{c.Function, c.Way} {
				isName := name != "" && name != Request && name != Answer
				if id := raftexample.Find(name); isName && (id == nil || id.Name != name) {
					t.Errorf("%s has no description", name)
				}
			}
			lines := slices.Concat(raftexample.UsualOutline(c.Line.Function).Lines, raftexample.OutlineOf(c.Line.Function, view.Loop{}, ^rule.Set(0)).Lines)
			if c.Line != (Line{}) && !slices.ContainsFunc(lines, func(l raftexample.OutlineLine) bool { return l.Key == c.Line.Key }) {
				t.Errorf("no outline has the line %v of %s", c.Line, c.Function)
			}
		}
	}
}

// TestTheCommandsOfANameShowIt types the commands of each name as docs/raftexample.md says. If a step can use the name, one
// of their steps must use it.
func TestTheCommandsOfANameShowIt(t *testing.T) {
	for id := range raftexample.All {
		uses := func(c Call) bool { return c.Function == id.Name || c.Way == id.Name || c.Line.Function == id.Name }
		isUsed := false
		for _, list := range calls {
			isUsed = isUsed || slices.ContainsFunc(list, uses)
		}
		lines := commandsOf(t, id)
		if len(lines) == 0 {
			continue
		}
		t.Run(id.Name, func(t *testing.T) {
			t.Parallel()
			p := after(t, 1, lines...)
			for i := p.at; p.f.Step(i).Command > 3; i-- {
				if s := p.f.Step(i); slices.ContainsFunc(AppendCalls(nil, s, s.Node), uses) {
					return
				}
			}
			if isUsed {
				t.Errorf("%q does not show it", id.Try)
			}
		})
	}
}

// commandsOf returns the commands of a name that run in a lab, each with the steps that follow it. It checks that the
// lessons of the name exist.
func commandsOf(t *testing.T, id *raftexample.Identifier) (lines []string) {
	for try := range strings.SplitSeq(id.Try, ", ") {
		lesson, isLesson := strings.CutPrefix(try, ":walk ")
		switch command, isCommand := strings.CutPrefix(try, ":"); {
		case isLesson && course().Find(lesson) == nil:
			t.Errorf("%s: there is no lesson %q", id.Name, lesson)
		case isCommand && !isLesson:
			lines = append(lines, command, "step 80")
		}
	}
	return lines
}

var course = sync.OnceValue(func() *walkthrough.Course { return walkthrough.Own("en") })

func TestValues(t *testing.T) {
	behind := []string{"cluster seed=1 snapshot=2 catchup=0", "until leader == 3", "settle", "isolate 1", "put x 1", "settle", "put x 2", "settle",
		"put x 3", "settle", "heal", `until node(1).stage == "apply-snapshot" within 40`}
	missesChange := slices.Insert(slices.Clone(behind), 4, "add 4 learner", "settle")
	old := []string{"put x 1", "settle", "violate wait-for-nil on 1", "crash 1", "restart 1"}
	for _, test := range []struct {
		name, want string
		lines      []string
	}{
		{"raftStorage", "1–4", behind},
		{"raftStorage", "empty", append(behind[:len(behind):len(behind)], "stage 1")},
		// raft has replaced 2/5 and 2/6, but MemoryStorage still has them.
		{"raftStorage", "1–6", []string{"isolate 1", "put a 1 via 1", "put b 2 via 1", "settle", "campaign 2", "settle", "heal", "until entry(1, 5).term == 3"}},
		{"raftStorage", Unset, []string{"crash 1", "restart 1 slowly", "stage 1 2"}},
		{"raftStorage", "1–4", []string{"crash 1", "restart 1 slowly", "stage 1 3"}},
		{"snapshotIndex", "5", []string{"put x 1", "settle", "snapshot 1"}},
		{"transport", "4 peers", []string{"change +4 +5 -2 -3 explicit", "run 2"}},
		{"confState", "old n1…n3 new n1 n4 n5", []string{"change +4 +5 -2 -3 explicit", "run 2"}},
		{"confState", "n1 n2 n3", missesChange},
		{"transport", "2 peers", missesChange},
		{"confState", "voters n1…n3 learners n4", append(slices.Clone(missesChange), "stage 1")},
		{"confState", "empty", []string{"cluster"}},
		{"kill -9", "", []string{"crash 1 power"}},
		{"power loss", "ends the process at once; only the fsynced data is left", []string{"crash 1 power"}},
		{"proposeC", "carries x=1 in this step", []string{"put x 1"}},
		{"commitC", "empty; readCommits waits on it", []string{"put x 1"}},
		{"commitC", "empty; main › newKVStore › readCommits waits on it", old},
		{"applyDoneC", Unset, old},
		{"transport", "2 peers", []string{"cluster"}},
		{"transport", "2 peers", []string{"crash 1", "restart 1"}},
		{"transport", "2 peers", []string{"crash 1", "restart 1 slowly", "stage 1 4"}},
		{"transport", "1 peer", []string{"remove 3", "run 150"}},
		{"transport", "2 peers", []string{"remove 3", "settle", "stop 1", "restart 1"}},
		{"transport", "1 peer", []string{"remove 3", "settle", "stop 1", "restart 1", "ready 1"}},
		{"lastIndex", "5", old},
		{"lastIndex", Unset, nil},
		{"stopc", "closed in this step", []string{"stop 1"}},
		{"stopc", Unset, []string{"crash 1"}},
		{"event loop", "serveChannels › event loop next: raftStorage.Append", []string{"put x 1", "stage 1"}},
	} {
		if got := after(t, 1, test.lines...).Value(test.name); got != test.want {
			t.Errorf("after %q, %s is %q, want %q", test.lines, test.name, got, test.want)
		}
	}
}

func TestOnlyKnownValuesAreShown(t *testing.T) {
	p := after(t, 1)
	p.f.Live = true
	remote := *p.Node
	remote.Remote, remote.Watched = true, true
	p.Node = &remote
	for _, name := range []string{"peers", "join", "waldir", "snapdir", "snapCount"} {
		if got := p.Value(name); got != "unknown" {
			t.Errorf("%s of a node in another process is %q", name, got)
		}
	}
	for _, n := range []view.Node{{ID: 1, Remote: true}, {ID: 1, Up: true, Unknown: view.FactStages}} {
		f := &frame.Frame{Step: func(int) *view.Step { return &view.Step{View: view.View{Nodes: []*view.Node{&n}}} }}
		if At(f, 0, 1) != nil {
			t.Errorf("the inside of %+v is described", n)
		}
	}
}

func TestAConfChangeDoesNotGoThroughTheStore(t *testing.T) {
	p := after(t, 1, "remove 3", "settle")
	var ways []string
	for i := p.at; p.f.Step(i).Command > 3; i-- {
		for _, c := range AppendCalls(nil, p.f.Step(i), 1) {
			ways = append(ways, c.Way)
		}
	}
	for way, want := range map[string]bool{"confChangeC": true, "confState": true, "proposeC": false, "commitC": false, "kvStore": false} {
		if slices.Contains(ways, way) != want {
			t.Errorf("the change goes through %q; want %v for %s", ways, want, way)
		}
	}
}

func TestTheCallsThatTheLabAddsHaveTheirOwnNames(t *testing.T) {
	const receives = "isolate 2; put x 1; settle; compact 1 5; heal; until ready(2).snapshot != nil; "
	for _, test := range []struct{ commands, want string }{
		{"put x 1; until node(2).last == 5; stage 2", "wal.Save"},
		{"put x 1; until node(2).last == 5; stage 2 2", "raftStorage.Append"},
		{"put x 1; until node(2).commit == 5; stage 2", "wal.Save"},
		{"put x 1; until node(2).commit == 5; stage 2 2", "raftStorage.SetHardState"},
		{"cluster seed=1; stage 2 2", "raftStorage.SetHardState raftStorage.Append"},
		{receives + "stage 2 2", "wal.Save wal.Sync"},
		{"violate no-fsync; " + receives + "stage 2 2", "wal.Save"},
	} {
		var names []string
		for _, c := range after(t, 2, labtest.Lines(test.commands)...).Calls {
			names = append(names, c.Function)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: the calls are %q, want %q", test.commands, got, test.want)
		}
	}
}
