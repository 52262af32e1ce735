// Package ready draws a node's Ready: its fields, its stages, and the code of the stages.
package ready

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// readyView has the Ready that is shown: the one that the selected node processes now, or the last
// one that it processed.
type readyView struct {
	*frame.Frame
	// rd is nil if there is no Ready to show.
	rd *view.Ready
	// node is the selected node at the step that is shown, nil if it does not exist. taken is the
	// same node when it took the Ready, nil if that step is not known.
	node, taken *view.Node
	// ran has the step that ran each stage, nil if the stage did not run or its step is not
	// known.
	ran      [view.ReportApplied + 1]*view.Step
	notation notation.Writer
}

func newReadyView(f *frame.Frame) *readyView {
	v := &readyView{Frame: f, rd: f.ShownReady(), node: f.ReadyOwner(), notation: notate.Of(f)}
	if v.showsWaiting() || v.wouldMislead() {
		v.rd = nil
	}
	for _, step := range f.Ready {
		switch step.Kind {
		case view.KindTake:
			v.taken = step.View.Node(f.ReadyNode())
		case view.KindStage:
			v.ran[step.Stage] = step
		}
	}
	return v
}

// isOverview reports whether the Ready stands below the cluster. It has only what matters most there.
func (v *readyView) isOverview() bool { return v.Page == frame.ClusterPage && v.Zoom == frame.NoPane }

// nodeKey is Key for an action on the Ready's node. While the cluster plays, the key can act on another node.
func (v *readyView) nodeKey(action keyaction.ID, usual string) string {
	return v.KeyIf(v.ReadyNode() == v.Selected, action.Name(), usual)
}

// state is the state of one stage of the Ready.
type state uint8

const (
	skipped state = iota // the stage has nothing to do
	done
	next
	toCome
	lost // the stage did not run, because the node went down before it
	failed
	needless // the stage did not run, because the node was removed and stopped before it
	blocked  // only for a line of code, in which a client's request waits
	breached // only for a line of a program, in which the node has breached the Ready contract
)

// state returns the state of a stage. There must be a Ready.
func (v *readyView) state(s view.Stage) state {
	at := slices.Index(v.rd.Plan, s)
	switch {
	case at < 0:
		return skipped
	case v.ran[s] != nil && stopped(v.ran[s]):
		return failed
	case v.inLanes() && v.ran[s] != nil:
		return done
	case v.inLanes():
		return v.stateWithoutStep(s)
	case v.ran[s] != nil && !slices.Contains(v.node.StagesLeft(), s): // a loop in Go can call a stage again
		return done
	case !v.InProgress():
		return v.notRun()
	case s == v.node.Stage:
		return next
	case !slices.Contains(v.node.StagesLeft(), s):
		return done
	}
	return toCome
}

// notRun returns the state of a stage before which the node went down.
func (v *readyView) notRun() state {
	if v.node.Removed && v.node.Failure == nil {
		return needless
	}
	return lost
}

// stopped reports whether an error stopped the node in the step.
func stopped(s *view.Step) bool { return eventOf(s, view.Stopped) != nil }

// eventOf returns the first event of a kind on the node of a step, nil for none. s can be nil.
func eventOf(s *view.Step, kind view.EventKind) *view.Event {
	for i := 0; s != nil && i < len(s.Events); i++ {
		if e := &s.Events[i]; e.Kind == kind && e.Node == s.Node {
			return e
		}
	}
	return nil
}

// current returns the first stage that is not done, or the last stage if all are. It
// returns NoStage if there is no Ready, or if the next Ready waits to be taken.
func (v *readyView) current() view.Stage {
	if v.rd == nil || !v.InProgress() && v.node != nil && v.node.ReadyWaiting {
		return view.NoStage
	}
	if v.InProgress() && v.inLanes() {
		return v.currentInLanes()
	}
	if v.InProgress() {
		return v.node.Stage
	}
	last := view.NoStage // it stays so if the node's loop had no stage for the Ready
	for _, s := range v.rd.Plan {
		if last = s; v.state(s) != done {
			break
		}
	}
	return last
}

// stoppedAt returns the first stage that is not done because the node went down. It returns
// NoStage if the node did not go down while it processed the Ready.
func (v *readyView) stoppedAt() view.Stage {
	if s := v.current(); s != view.NoStage && !v.InProgress() && v.state(s) != done {
		return s
	}
	return view.NoStage
}

// whyDown returns why the node went down, as the end of a sentence: "crashed".
func (v *readyView) whyDown() string {
	switch e := v.end(); {
	case e == nil || e.Kind == view.Crashed:
		return v.T("crashed")
	case e.StopCause() == view.StoppedByRemoval:
		return v.T("was removed and stopped")
	case e.StopCause() == view.StoppedByUser:
		return v.T("was stopped by a user")
	}
	return v.T("was stopped by an error")
}

// end returns the event in which the node went down after it took the Ready, nil for none.
func (v *readyView) end() *view.Event {
	for i := v.Ready[len(v.Ready)-1].Step; i <= v.At; i++ {
		if s := v.Step(i); s.Node == v.node.ID {
			if e := cmp.Or(eventOf(s, view.Crashed), eventOf(s, view.Stopped)); e != nil {
				return e
			}
		}
	}
	return nil
}

// breaks reports whether the node broke a rule when it took the Ready. If that step is not known,
// it reports whether the node breaks the rule now.
func (v *readyView) breaks(r rule.Rule) bool { return cmp.Or(v.taken, v.node).Broken.Has(r) }

// breaksIn reports whether the node broke a rule when it ran a stage. Before that, it reports whether it breaks it now.
func (v *readyView) breaksIn(s view.Stage, r rule.Rule) bool {
	if step := v.ran[s]; step != nil {
		return step.View.Node(step.Node).Broken.Has(r)
	}
	return v.node.Broken.Has(r)
}

// loop returns the loop that the node had when it took the Ready. If that step is not known, it returns
// the loop that it has now.
func (v *readyView) loop() view.Loop {
	if n := cmp.Or(v.taken, v.node); n != nil {
		return n.Loop
	}
	return view.Loop{}
}

// isUnfinished reports whether the node went down while it processed the Ready.
func (v *readyView) isUnfinished() bool {
	line, _ := v.interruption()
	return line != 0 || v.stoppedAt() != view.NoStage
}

// panicsAtReady reports whether a Ready waits, and raft panics when the node takes it.
func (v *readyView) panicsAtReady() bool {
	return v.node.ReadyWaiting && v.node.Waiting != nil && v.node.Waiting.Panics
}

// stall says for how long the node is stalled. It accepts no key for a stage or a tick then.
func (v *readyView) stall() *say.Text { return v.View().Obstacle(v.node.ID, v.node.ID).Text() }

// endsWithoutReady reports whether the box explains a step that has led to no Ready.
func (v *readyView) endsWithoutReady() bool {
	return v.rd == nil && !v.wouldMislead() && v.Causes.At(v.At).EndsWithoutReady(v.ReadyNode())
}

// before returns what was on the disk when the node took the Ready. If that is not known,
// it returns the Ready's own HardState.
func (v *readyView) before() *view.Disk {
	if v.taken != nil && v.taken.Kind != view.RecordedProgram {
		return hardBefore(v.taken)
	}
	if v.taken != nil && v.taken.Ready == v.rd { // the disk of another program is unknown
		n := v.Step(max(v.Ready[0].Step-1, v.Oldest)).View.Node(v.taken.ID)
		return &view.Disk{Term: n.Term, Vote: n.Vote, Commit: n.Commit}
	}
	hs := v.rd.Hard
	return &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
}

// ShowsWaiting reports whether the box has a Ready that its node has not taken yet.
func ShowsWaiting(f *frame.Frame) bool { return newReadyView(f).showsWaiting() }

// showsWaiting reports whether the panes show the Ready that waits instead of the last one, which would look like it.
// The view "ready" still shows the last Ready in two cases: the shown step has ended it, or the content of the next Ready
// is unknown.
func (v *readyView) showsWaiting() bool {
	if v.node == nil || !v.node.ReadyWaiting || v.InProgress() {
		return false
	}
	switch v.Page {
	case frame.DiskPage:
		return false
	case frame.ReadyPage:
		justEnded := len(v.Ready) > 0 && v.Ready[len(v.Ready)-1].Step == v.At
		return v.node.Waiting != nil && !justEnded
	}
	return true
}

// messageList returns the types and receivers of messages for a sentence: "MsgApp → n1 n3".
func (v *readyView) messageList(groups []view.MessageGroup) string {
	parts := say.Each(groups, func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}

// look says how a stage in a certain state is drawn.
type look struct {
	glyph string
	// word is for the states in which a stage does not run to its end.
	word say.Word
	// mark is the style of the glyph, and name that of the stage's name.
	mark, name grid.Style
}

var looks = [...]look{
	skipped:  {"–", "skipped", paint.Faint, paint.Faint},
	done:     {"✓", "", paint.Good, paint.Text},
	next:     {"▶", "", paint.AccentStrong, paint.AccentStrong},
	toCome:   {"·", "", paint.Dim, paint.Dim},
	lost:     {"✗", "did not run", paint.Bad, paint.Dim},
	needless: {"–", "did not run", paint.Dim, paint.Dim},
	failed:   {"✗", "failed", paint.Bad, paint.Bad},
	blocked:  {glyph: "╌", mark: paint.Warn}, // as the track of a client that waits
	breached: {glyph: "!", mark: paint.Warn},
}

// stageItem returns a stage as an item that can be selected until the next step.
func (v *readyView) stageItem(s view.Stage) frame.Item {
	return frame.Item{Kind: frame.Stage, Node: v.ReadyNode(), Step: v.At, Number: uint64(s)}
}

// hasStage reports whether a stage belongs to the shown Ready. The lanes and a start have no skipped stages.
func (v *readyView) hasStage(s view.Stage) bool {
	if v.rd == nil {
		return false
	}
	canSkip := !v.inLanes() && !v.rd.IsStart() && !s.InStart()
	return canSkip || slices.Contains(v.plan(), s)
}

// withMissing returns the stages of a loop, and then those that it lacks.
func withMissing(loop view.Loop) []view.Stage {
	all := loop.Stages()
	for _, s := range view.Stages() {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}
