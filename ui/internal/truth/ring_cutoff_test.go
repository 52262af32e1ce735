package truth

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ringview"
)

// TestANodeIsCutOffIfItCanServeNoPut reads the tags, and tries a put at each node on a branch.
func TestANodeIsCutOffIfItCanServeNoPut(t *testing.T) {
	const learners, voters = "add 4 learner; run 3; add 5 learner; run 3; ", "add 4; run 3; add 5; run 3; "
	const joint = "change +4 +5 -2 -3 explicit; run 5; "
	scripts := []string{
		learners + "partition 1,2 | 3,4,5", joint + "partition 1,4,5 | 2,3", voters + "crash 3; partition 1,2,3 | 4,5",
		"cut 1->2; cut 1->3", "cut 2->3; cut 3->2",
	}
	random := rand.New(rand.NewPCG(1, 1))
	for i := range labtest.Size(0, 30) {
		ids := random.Perm(5)
		scripts = append(scripts, fmt.Sprintf("%spartition %d,%d", []string{learners, voters, joint}[i%3], ids[0]+1, ids[1]+1))
	}
	for _, script := range scripts {
		t.Run(script, func(t *testing.T) { tryCutOff(t, script) })
	}
}

func tryCutOff(t *testing.T, script string) {
	const ticksToElect, ticksToAnswer = 80, 3
	r := newRun(script)
	defer r.session.Close()
	for _, line := range labtest.Lines("cluster seed=1; settle; campaign 1; settle; " + script) {
		if err := r.do(line); err != nil {
			t.Fatal(err)
		}
	}
	m := r.moment(r.lab.Len() - 1)
	defer m.close()
	f, g := m.ringFrame(false), grid.New(120, 15)
	ringview.Draw(f, g.Canvas(), ringview.Spec(f))
	p := readRing(m, &panePicture{f: f, rows: rowsOf(g)})

	b := m.branch()
	b.run(ticksToElect)
	for _, id := range m.v.Where(func(n *view.Node) bool { return n.Up }) {
		b.do("put x 1 via %d", id)
		b.run(ticksToAnswer)
		isServed := b.happened(func(e *view.Event) bool { return e.Kind == view.Acknowledged && e.Node == id }) != nil
		if tags := p.tagsOf(id); (slices.Contains(tags, "cut off") || slices.Contains(tags, "no quorum")) == isServed {
			t.Errorf("%v serves a put: %v\n%s", id, isServed, p.panePicture)
		}
	}
}
