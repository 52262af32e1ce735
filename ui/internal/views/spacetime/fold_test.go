package spacetime

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// sixPuts has six puts between rounds of heartbeats.
var sixPuts = slices.Concat([]string{"cluster seed=1", "until leader != 0", "settle", "run 5"}, slices.Repeat([]string{"put x 1"}, 6), []string{"settle", "run 5"})

func drawn(f *frame.Frame, w, h int) string {
	g := grid.New(w, h)
	Draw(f, g.Canvas())
	return g.Render(grid.Plain())
}

func TestSixPutsAreNoKnot(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, sixPuts...)
	check(t, f, 100, 50)
	f.Unfolded = true
	if got := drawn(f, 100, 200); strings.Contains(got, "×") || strings.Contains(got, "rounds") || !strings.Contains(got, "(key O folds)") {
		t.Errorf("the unfolded diagram is\n%s", got)
	}
}

func TestTheRoundOfTheShownStepHasArrows(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, sixPuts...)
	heartbeats := 0
	for f.At = 0; f.At <= f.Newest; f.At++ {
		d := build(f, 0, f.Newest, 80)
		for _, m := range f.View().Messages {
			if !m.IsPlainHeartbeat() {
				continue
			}
			if heartbeats++; !slices.ContainsFunc(d.arrows, func(a arrow) bool { return a.ID == m.ID }) {
				t.Fatalf("#%d is in flight at step %d, but has no arrow", m.ID, f.At)
			}
		}
	}
	if heartbeats == 0 {
		t.Error("the run has no heartbeat")
	}
}

// elsewhere returns a frame in which the leader n1 has sent ten rounds of heartbeats from another process. Each of its send
// stages is recorded after the first heartbeat has arrived.
func elsewhere(t *testing.T, watched bool) *frame.Frame {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster", "settle", "campaign 1", "settle", "run 10")
	steps := make([]view.Step, f.Newest+1)
	for i := range steps {
		steps[i] = *f.Step(i)
		leader := *steps[i].Nodes[0]
		leader.Remote, leader.Watched = true, watched
		steps[i].Nodes = append([]*view.Node{&leader}, steps[i].Nodes[1:]...)
	}
	for i := range steps {
		if s := steps[i]; s.Kind == view.KindDeliver && s.Message.Type == raftpb.MsgHeartbeat && s.Node == 2 {
			sent := slices.IndexFunc(steps, func(o view.Step) bool { return slices.Contains(sentIn(&o), s.Message) })
			steps[i], steps[sent] = steps[sent], s
			steps[i].View.Step, steps[sent].View.Step = i, sent
		}
	}
	f.Step = func(i int) *view.Step { return &steps[i] }
	return f
}

func TestTheHeartbeatsOfAWatchedLeaderAreFolded(t *testing.T) {
	got := drawn(elsewhere(t, true), 100, 60)
	if !strings.Contains(got, " 9 rounds of heartbeats ") || strings.Count(got, " MsgHeartbeat ") != 2 {
		t.Errorf("want one row for nine rounds, and the two arrows of the last one:\n%s", got)
	}
}

func TestNothingIsFoldedWhileANodeIsUnobserved(t *testing.T) {
	if got := drawn(elsewhere(t, false), 100, 60); strings.Contains(got, "rounds") {
		t.Errorf("the diagram folds heartbeats that may have changed n1:\n%s", got)
	}
}

// contents counts what a diagram stands for: the steps of its marks, and its messages by their way and by what has
// become of them at the shown step. rounds is the number of steps that have sent heartbeats.
func contents(d *diagram, at int) (counts map[string]int, rounds int) {
	counts = map[string]int{}
	sends := map[int]bool{}
	for _, m := range d.marks {
		for _, s := range m.steps {
			if s != nil {
				counts[fmt.Sprint("mark of step ", s.View.Step, " in lane ", m.lane)]++
			}
		}
	}
	for _, a := range d.arrows {
		if a.Type == raftpb.MsgHeartbeat && a.IsPlainHeartbeat() {
			sends[a.sentStep] = true
		}
		if !a.IsPlainHeartbeat() {
			counts[fmt.Sprint(a.From, a.To, a.Type, a.Reject, a.outcome, a.sentStep > at, a.endStep > at)] += 1 + a.followers
		}
	}
	for _, r := range d.rows {
		rounds += r.rounds
	}
	return counts, rounds + len(sends)
}

// checkFolds fails unless the folded diagram of a frame stands for the same as the whole one.
func checkFolds(t rapid.TB, f *frame.Frame) {
	t.Helper()
	f.Unfolded = false
	folded, foldedRounds := contents(build(f, f.Oldest, f.Newest, 100), f.At)
	f.Unfolded = true
	all, rounds := contents(build(f, f.Oldest, f.Newest, 100), f.At)
	if !maps.Equal(folded, all) || foldedRounds != rounds {
		t.Fatalf("at step %d, the folded diagram has %d rounds and %v, the whole one %d and %v", f.At, foldedRounds, folded, rounds, all)
	}
}

func TestFoldsLoseNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) { checkFolds(t, randomFrame(t)) })
}

// Few random sessions have messages with the same way.
func TestTheFoldsOfSixPutsLoseNothingAtAnyStep(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, sixPuts...)
	for f.At = 0; f.At <= f.Newest; f.At++ {
		checkFolds(t, f)
	}
}

func TestHeartbeatsOfReadsThatShareAnArrowAreNoFoldedRound(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=113704 prevote=true", "until leader != 0", "settle", "read y", "read x via 2", "read x via 1", "settle")
	if got := drawn(f, 100, 60); !strings.Contains(got, "MsgHeartbeat ×") || strings.Contains(got, "of heartbeats") {
		t.Errorf("want one arrow for the heartbeats of the reads, and no row for rounds:\n%s", got)
	}
}
