package truth

import (
	"fmt"
	"slices"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// takenNext returns the Ready that the subject takes on a branch, nil if it takes none now.
func (s *statement) takenNext() *view.Ready {
	return remember(s.moment, fmt.Sprint("taken next ", s.id), func() *view.Ready {
		b := s.branch()
		for b.view().Node(s.id).HasResponses() && b.do("first 1 stage %d", s.id) { // raft gets them first
		}
		b.do("first 1 stage %d", s.id)
		if e := b.happened(func(e *view.Event) bool { return e.Kind == view.Took }); e != nil {
			return e.Ready()
		}
		return nil
	})
}

func readyOutlineChecks() checks {
	reads := func(count func(s *statement) int) check {
		return prediction(func(s *statement) bool {
			s.void = s.subject().StalledTicks > 0
			return !s.void && len(s.takenNext().ReadStates) == count(s)
		})
	}
	return checks{
		"1 confirmed read":   reads(func(*statement) int { return 1 }),
		"%d confirmed reads": reads(func(s *statement) int { return s.int(0) }),
	}
}

// outlined has the parts of a Ready that an outline knows.
type outlined struct {
	Soft, Hard, Entries, Committed, Messages string
	Snapshot                                 [2]uint64
	Reads                                    int
}

func outlinedOf(rd *view.Ready, messages []view.MessageGroup, reads int) outlined {
	o := outlined{
		Soft: fmt.Sprint(rd.Soft), Hard: fmt.Sprint(rd.Hard), Entries: fmt.Sprint(rd.Entries), Committed: fmt.Sprint(rd.CommittedEntries),
		Messages: fmt.Sprint(messages), Reads: reads,
	}
	if s := rd.Snapshot; s != nil {
		o.Snapshot = [2]uint64{s.Term, s.Index}
	}
	return o
}

func TestTheOutlineIsTheReadyThatIsTakenNext(t *testing.T) {
	seen := map[string]bool{}
	for seed := 1; seed <= labtest.Size(40, 400); seed++ {
		r, lastTaken := generate(seed), map[view.NodeID]*view.Ready{}
		for at := 1; at < r.lab.Len(); at++ {
			step := r.lab.Step(at)
			if n := step.View.Node(step.Node); n != nil && !waitingFits(n, lastTaken[n.ID]) {
				t.Fatalf("seed %d, step %d: ReadyWaiting is %v, and Waiting is %v", seed, at, n.ReadyWaiting, n.Waiting)
			}
			took := eventIn([]*view.Step{step}, step.Node, view.Took)
			if took == nil {
				continue
			}
			n, rd := r.lab.Step(at-1).View.Node(step.Node), took.Ready()
			got, want := outlinedOf(n.Outline(), n.Waiting.Messages.Groups(), n.Waiting.Reads), outlinedOf(rd, rd.MessageGroups(), len(rd.ReadStates))
			if got != want {
				t.Fatalf("seed %d, step %d: the outline is\n%+v, but the Ready is\n%+v", seed, at, got, want)
			}
			noteRareParts(seen, n.Waiting)
			lastTaken[n.ID] = rd
		}
		_ = r.session.Close()
	}
	for part, reached := range seen {
		if !reached {
			t.Errorf("no run has a Ready with %s", part)
		}
	}
}

// waitingFits reports whether a node has Waiting exactly if a Ready waits. As the field says, a node that lacks a call of
// Ready, or owes raft 3.7 an Advance for its last Ready, can also have it without one.
func waitingFits(n *view.Node, last *view.Ready) bool {
	if n.ReadyWaiting || n.Waiting == nil {
		return n.ReadyWaiting == (n.Waiting != nil)
	}
	owesAdvance := last != nil && !last.Async && !slices.Contains(last.Plan, view.Advance)
	if n.Waiting.Withheld { // raft.Node gives no Ready before Advance, in any version
		return owesAdvance
	}
	return n.Loop == view.EmptyLoop || n.Raft == view.Raft37 && owesAdvance
}

// noteRareParts notes which of the parts that few Readies have are in w.
func noteRareParts(seen map[string]bool, w *view.Waiting) {
	for part, has := range map[string]bool{"a snapshot": w.Snapshot, "reads": w.Reads > 0, "only some committed entries": w.Committed < w.Unapplied} {
		seen[part] = seen[part] || has
	}
}
