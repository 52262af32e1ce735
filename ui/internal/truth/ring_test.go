package truth

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/scene"
	"raftviz/ui/internal/views/ringview"
	"raftviz/walkthrough"
)

// This file judges the ring. It has few sentences, so the judge reads the whole picture: see ringPicture.faults.

func init() {
	speakers = append(speakers, &speaker{name: "ring", source: []string{"ui/internal/views/ringview/", "ui/internal/pane/plainwords/"}, steps: paneSteps, speak: speakRing, checks: ringChecks()})
}

// ringScreens are the five sizes of the law.
var ringScreens = []struct{ w, h int }{{80, 24}, {100, 40}, {120, 35}, {160, 45}, {200, 60}}

var ringLevels = []ringlayout.Level{ringlayout.WithNumbers, ringlayout.WithoutNumbers}

// ringFrame returns a frame of the ring, about the node that has acted.
func (m *moment) ringFrame(byTicks bool) *frame.Frame {
	f := m.frameWithoutFiles(frame.ClusterPage, m.nodesOfPanes()[0])
	f.Ring, f.HitAreas = true, nil
	f.Timers = func() *ticksummary.Summary { return ticksummary.At(m.still().Lab().Kept(), m.at) }
	if byTicks {
		f.Tick = f.Timers()
	}
	return f
}

// speakRing draws the ring of each screen. The word "ring" stands for all that the picture says without a text.
func speakRing(m *moment) {
	speakPlainRing(m)
	speakMarkedRing(m)
	for i, screen := range ringScreens {
		f := m.ringFrame((m.at+i)%4 == 0)
		f.Pinned, f.Level = m.at%5 == 0, ringLevels[(m.at/4+i)%len(ringLevels)]
		f.HasFrames = m.at%3 > 0
		room := scene.Layout(f, screen.w, screen.h).Panes[frame.NodesPane]
		if isWidest := i == len(ringScreens)-1; isWidest && m.at%2 == 0 { // a lesson on the progress has a further column
			f.LessonDetail = walkthrough.OwnLesson("en", "replication").Steps[1].Looks.Detail
		}
		m.drawPane(topic{asked: "ring"}, f, room.W, room.H, func(f *frame.Frame, c grid.Canvas) {
			f.T("ring")
			ringview.Draw(f, c, ringview.Spec(f))
		})
	}
}

func ringChecks() checks {
	wholePicture := fact(func(s *statement) bool {
		faults := readRing(s.moment, s.pane()).faults()
		s.detail = "\n" + strings.Join(faults, "\n") + "\n" + s.pane().String()
		return faults == nil
	})
	pending := func(committed bool) check {
		return fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && s.hasPendingChange(n, s.text(0), committed) })
		})
	}
	readInPicture := wording("term %d", "commit %d", "removed from the cluster", "removed", "cut off", "no quorum", "leaving", "no member", "pinned", ", ",
		"logs", "stores", "network", "%s timer", "conflict", "conflict from %d", "snapshot", "timer", "vote", "commit", "applied",
		"filled", "committed", "known committed", "its node knows that it is committed", "term 2, index 5", "term/index", "not final", "final",
		"committed up to %d", "%s; not known to %s", "%s; not all know it", "1 more log", "%d more logs", "1 more note", "%d more notes",
		"%d more", "arrived", "%d lost", "%s and %d more", "in tick %d", "in 1 tick", "in %d ticks", "yes", "no",
		"client", "client waits", "client at %v", "waits for %s", "%d waiting", "no answer yet for %s", "has its answer: %s",
		"%s paused", "leader", "not active", "numbers", "simpler", "beat", "%v of %d (new)", "timed out", "timed out, new %d", "stale", "none", "%s waits",
		"%v's progress", "not saved", "unsaved", "%d unsaved", "last %d not saved", "index %s not saved", "save", "it is final",
		"joint, new voters %s", "on %v: ", "voters %s", "learners %s", "old voters %s, new %s", "old %s, new %s")
	linkFaults := linkFaultChecks()
	delete(linkFaults, "network")
	delete(linkFaults, "all others") // only the view of the messages has these texts
	delete(linkFaults, "✗  the link loses all messages")
	delete(linkFaults, "partition %s")
	return checks{
		"ring": wholePicture, "%v's snapshot at %d: voters %s": fact(hasVotersOfSnapshot),
		"%s is committed, not applied on %v": fact(isUnappliedOnNode),
		"client got 204": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Proposed && e.Request().NoWait })
			return e != nil
		}),
		"nothing in flight":            fact(func(s *statement) bool { return len(s.v.Messages) == 0 }),
		"partition %s":                 fact(namesTrueSides),
		"quorum %d of %d":              fact(func(s *statement) bool { return 2*s.int(0) > s.int(1) && 2*(s.int(0)-1) <= s.int(1) }),
		"%s is committed, not applied": pending(true),
		"%s is not committed":          pending(false),
	}.and(disagreementChecks(), readInPicture, plainWordChecks(), linkFaults, elsewhere("at least %s", "the ring needs a larger window, so this is the row",
		"the ring has at most %d nodes, so this is the row"))
}

func disagreementChecks() checks {
	isSplit := fact(func(s *statement) bool {
		_, ok := s.splitBy(votersOf)
		return ok
	})
	return checks{
		"%v is a voter for %s, not yet for %s":     differs(votersOf, true),
		"%v is still a voter for %s, not for %s":   differs(votersOf, false),
		"%v still a voter for %s, not for %s":      differs(votersOf, false),
		"%v is a learner for %s, not yet for %s":   differs(learnersOf, true),
		"%v is still a learner for %s, not for %s": differs(learnersOf, false),
		"%v is a voter for %s, not for %s":         isSplit, "%v: voter for %s, not for %s": isSplit,
		"joint for %s, not for %s": fact(func(s *statement) bool {
			isJoint := func(id view.NodeID) bool { return s.v.Node(id).Up && len(s.v.Node(id).Config.Outgoing) > 0 }
			return every(parseRingNodes(s.text(0)), isJoint) && !slices.ContainsFunc(parseRingNodes(s.text(1)), isJoint)
		}),
	}
}

func learnersOf(c *view.Config) []view.NodeID { return c.Learners }

// differs checks what splitBy does. With isAdded, the first nodes have applied at least as much as the others, and otherwise
// at most as much.
func differs(listed func(*view.Config) []view.NodeID, isAdded bool) check {
	return fact(func(s *statement) bool {
		applied, isSplit := s.splitBy(listed)
		return isSplit && (applied[0] == applied[1] || applied[0] > applied[1] == isAdded)
	})
}

// splitBy reports whether the first nodes of a text list a member, and the others do not. It returns the highest applied index
// of each side.
func (s *statement) splitBy(listed func(*view.Config) []view.NodeID) (applied [2]uint64, ok bool) {
	member := parseRingNodes(fmt.Sprint(s.args[0]))[0]
	for i := range applied {
		for _, id := range parseRingNodes(s.text(i + 1)) {
			n := s.v.Node(id)
			if !n.Up || slices.Contains(listed(n.Config), member) != (i == 0) {
				return applied, false
			}
			applied[i] = max(applied[i], n.Applied)
		}
	}
	return applied, true
}

// hasPendingChange reports whether a node has a change with a text that it has not applied.
func (s *statement) hasPendingChange(n *view.Node, text string, committed bool) bool {
	for i := n.Applied + 1; i <= n.Log.Last(); i++ {
		e := n.Log.Entry(i)
		if e != nil && isConfChange(*e) && describes(text, e) && (i <= n.Commit || s.wasCommitted(e.Term, i)) == committed {
			return true
		}
	}
	return false
}

func (p *panePicture) String() string {
	var rows []string
	for _, row := range p.rows {
		rows = append(rows, string(row))
	}
	return strings.Join(rows, "\n")
}

// ringFaults are the commands of the law. $a and $b stand for two nodes.
var ringFaults = []string{
	"put x $a", "put y $b via $a", "step 3", "step 11", "step 29", "run 2", "run 13", "settle", "campaign $a", "campaign $a; step 9",
	"crash $a", "restart $a", "stall $a 6", "isolate $a", "partition $a,$b", "cut $a->$b", "heal", "link $a->$b delay=4", "link all delay=15",
	"link all loss=30%", "remove $a", "change -$a ~$b explicit", "leave-joint", "snapshot $a", "duplicate all", "drop all",
}

// TestTheRingIsTrueWithEachNumberOfNodes has what the seeded runs of the other speakers lack: each size of cluster.
func TestTheRingIsTrueWithEachNumberOfNodes(t *testing.T) {
	j, sp := judge{}, speakers[slices.IndexFunc(speakers, func(sp *speaker) bool { return sp.name == "ring" })]
	rounds, steps := labtest.Size(1, 6), labtest.Size(3, 12)
	for seed := range rounds * view.MaxNodes {
		random := rand.New(rand.NewPCG(uint64(seed), 1))
		r := runWithFaults(random, seed, 1+seed%view.MaxNodes)
		r.past.Grow(r.lab, r.lab.Len())
		for _, step := range r.someSteps(random, steps) {
			m := r.moment(step)
			m.heard = func(all []*statement) { j.answer(sp, all) }
			sp.speak(m)
			m.close()
		}
		_ = r.session.Close()
	}
	for s, v := range j {
		if v.Wrong > 0 {
			t.Errorf("%q is false in %d of %d statements:\n%s", s.Format, v.Wrong, v.Judged, v.Example)
		}
	}
	if pictures := j.verdict(sentence{sp.name, "ring"}).Judged; pictures < len(ringScreens)*rounds*steps*view.MaxNodes {
		t.Errorf("only %d pictures were judged", pictures)
	}
}

func runWithFaults(random *rand.Rand, seed, nodes int) *run {
	const commands = 25
	r := newRun(fmt.Sprint("seed ", seed))
	lines := []string{fmt.Sprintf("cluster nodes=%d seed=%d", nodes, seed), "settle", "campaign 1", "settle"}
	for i := range commands {
		two := strings.NewReplacer("$a", fmt.Sprint(1+random.IntN(nodes)), "$b", fmt.Sprint(1+random.IntN(nodes)))
		lines = append(lines, labtest.Lines(two.Replace(ringFaults[random.IntN(len(ringFaults))]))...)
		if i == commands/2 {
			lines = append(lines, fmt.Sprint("add ", nodes+1))
		}
	}
	for _, line := range lines {
		_ = r.do(line) // a command that is not possible now is no part of the run
	}
	return r
}

func TestNoSizeOfTheRingLosesAMessage(t *testing.T) {
	r := newRun("a slow network")
	defer r.session.Close()
	for _, line := range []string{"cluster nodes=5", "settle", "campaign 1", "settle", "link all delay=15", "put x 1", "run 9"} {
		if err := r.do(line); err != nil {
			t.Fatal(err)
		}
	}
	m := r.moment(r.lab.Len() - 1)
	defer m.close()
	for w := 44; w < 130; w += 9 {
		for h := 10; h < 30; h += 4 {
			f := m.ringFrame(false)
			f.Level = ringLevels[(w+h)%len(ringLevels)]
			g := grid.New(w, h)
			ringview.Draw(f, g.Canvas(), ringview.Spec(f))
			p := &panePicture{f: f, rows: rowsOf(g), read: map[grid.Rect]string{}}
			if faults := readRing(m, p).listFaults(); faults != nil {
				t.Errorf("%dx%d: %q\n%s", w, h, faults, p)
			}
		}
	}
}
