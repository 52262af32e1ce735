package cluster

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/view"
)

// A story says in which step each node has appended, saved, committed and applied an entry. The
// views of these steps must agree.
func TestTraceAgreesWithTheViews(t *testing.T) {
	committed := 0
	rapid.Check(t, func(t *rapid.T) {
		l, err := New(randomSettings(t), "")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		mostlyWithPuts(t, l)
		t.Repeat(randomCommands(l))
		for _, key := range []string{"v", "x", "y", "z"} {
			story, err := trace.Of(l.History, key, 0, l.Len()-1)
			if err != nil {
				if !strings.Contains(err.Error(), "was never put") {
					t.Fatal(err)
				}
				continue
			}
			for _, e := range story.Entries {
				for _, c := range e.Copies {
					check := func(state string, step int, holds func(*view.Node) bool) {
						if step == 0 {
							return
						}
						if n := l.Step(step).View.Node(c.Node); n == nil || !holds(n) {
							t.Fatalf("%s: the story says that %v had %v %s in step %d, but the view does not", story.Request, c.Node, e, state, step)
						}
					}
					check("saved", c.Saved, func(n *view.Node) bool { return n.Disk.Last >= e.Index })
					check("appended", c.Appended, func(n *view.Node) bool { return n.Log.Last() >= e.Index })
					check("committed", c.Committed, func(n *view.Node) bool { return n.Commit >= e.Index && n.Log.Term(e.Index) == e.Term })
					check("applied", c.Applied, func(n *view.Node) bool { return n.Applied >= e.Index })
					if c.Appended > 0 && c.Saved == 0 {
						t.Fatalf("%s: %v appended %v in step %d, but never saved it", story.Request, c.Node, e, c.Appended)
					}
					if c.Committed == 0 {
						continue
					}
					committed++
					if n := l.Step(c.Committed - 1).View.Node(c.Node); n != nil && n.Commit >= e.Index {
						t.Fatalf("%s: %v had committed %v already before step %d", story.Request, c.Node, e, c.Committed)
					}
				}
			}
		}
	})
	if committed == 0 && !testing.Short() {
		t.Error("no story has a committed entry")
	}
}
