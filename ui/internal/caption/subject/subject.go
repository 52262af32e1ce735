// Package subject decides what the screen is about: one node, its Ready, and the caption. It computes them from the steps
// and from the user's choice. It keeps no state, and knows no keys.
//
//	the user                the heavy frame                   the caption, the Ready and the code
//	runs or shows steps     goes to the node that acts        that node
//	runs or shows ticks     goes to the leader or a candidate the whole tick, and its most important Ready
//	chooses a node          goes there, until the user steps  that node; after a request, the node that has got it
//	lets the cluster play   stays                             the node that acts
//	pauses                  goes to the node that has acted   unchanged
//	reads a lesson's step   goes to the node of the text      that node
//	pins a node             stays                             that node
//
// The file moves.go has the second column. [Situation.Subject] and [Subject.Caption] have the third.
package subject

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/summary"
)

// Situation has everything on which the subject depends.
type Situation struct {
	Steps
	Choice
}

// Steps are the steps of a cluster, and the way in which the screen shows them.
type Steps struct {
	Lab     *cluster.Lab
	Kept    *history.Kept
	Summary *summary.Summary
	// Oldest is the number of the oldest step that is kept, and At that of the shown step.
	Oldest, At int
	// Plays is set while the shown step changes without a key press. Passes is set while it does so for another reason: on
	// the way to the next Ready, or because the screen copies one that plays.
	Plays, Passes bool
	// Live is set for a cluster in real time, and Recorded for a recording. InLesson is set beside the text of a lesson.
	Live, Recorded, InLesson bool
	// Tick is the tick of the shown step, nil unless the user goes by ticks.
	Tick *ticksummary.Summary
}

// Choice is what the user has chosen.
type Choice struct {
	// Framed is the node with the heavy frame, on which keys act. Pinned is set if steps do not move the frame.
	Framed view.NodeID
	Pinned bool
	// Chosen is set if the user has chosen the framed node, and has not gone to a step or a Ready since.
	Chosen bool
	// Asked is the node that has got the request of the last command, 0 for none: see AskedIn and BesideDownNode.
	Asked view.NodeID
	// Skimmed is set if the user has come to the shown step by running many steps: see SkimmedAfter.
	Skimmed bool
	// Row is the step of the Ready that the user has last chosen in the table of a tick, 0 for none.
	Row int
	// PastRowsAt is the step at which the user has scrolled past the last Ready of that table, 0 for none.
	PastRowsAt int
	Page       frame.Page
}

// Subject is what the screen is about.
type Subject struct {
	// Node is the node of the caption, of the Ready and of the code.
	Node view.NodeID
	// Ready has the steps of its current or last Ready, as frame.ReadySteps returns them. It is nil if the shown step has
	// led to no Ready. KeepsReady is set if the node has
	// had later ones, with only heartbeats. IsOfTick is also set if the later ones were less important ones of the same tick.
	Ready                []*view.Step
	KeepsReady, IsOfTick bool
	in                   Situation
}

// Subject returns what the screen is about.
func (s Situation) Subject() Subject {
	about := Subject{Node: s.Node(), in: s}
	if s.showsNoReady(about.Node) {
		return about
	}
	about.Ready = s.keptReady(about.Node)
	about.KeepsReady = about.Ready != nil
	if !about.KeepsReady {
		about.Ready = frame.ReadySteps(s.Kept.Step, about.Node, s.Oldest, s.At)
	}
	if main := s.readyOfTick(about.Node); len(main) > 0 && len(about.Ready) > 0 && main[0].Step != about.Ready[0].Step {
		about.Ready, about.KeepsReady, about.IsOfTick = main, true, true
	}
	return about
}

// showsNoReady reports whether the user has gone to a message or a request that has led to no Ready on a node. The previous
// Ready would look like its result.
func (s Situation) showsNoReady(id view.NodeID) bool {
	step := s.ownStep()
	isMoving := s.Plays || s.Passes
	isAboutNode := step.Node == id && !s.isAboutTick()
	if s.Lab == nil || isMoving || !isAboutNode {
		return false
	}
	wasPlayed := s.Skimmed && step.Kind == view.KindDeliver // the player makes each step with a command of its own
	isAlone := step.Command != s.Kept.Step(step.Step-1).Command && !wasPlayed
	isRefused := slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Kind.GivesReason() })
	isLookedAt := !s.InLesson && (!s.Skimmed || isRefused) // the text of a lesson can be about the last Ready of a longer run
	return (isAlone || isLookedAt) && readycause.At(s.Lab.Kept(), s.At).EndsWithoutReady(id)
}

// Node returns the node of the subject: the framed one, or the one that acts while the cluster plays. The files of a
// cluster that plays do not follow its steps, so their view stays with the framed node.
func (s Situation) Node() view.NodeID {
	moves := s.Plays || s.Passes
	switch {
	case s.Page == frame.DiskPage:
	case moves:
		return s.Acting()
	case s.showsRequest():
		return s.Asked
	case s.showsNodeOfTick():
		return s.nodeOfTick()
	}
	return s.Framed
}

// showsRequest reports whether the screen is about the user's request, while the frame stays on the chosen node.
func (c Choice) showsRequest() bool { return c.Chosen && !c.Pinned && c.Asked != 0 }

// Show gives the subject to the panes of a frame.
func (s Subject) Show(f *frame.Frame) {
	f.Selected, f.Pinned, f.Skims = s.in.Framed, s.in.Pinned, s.in.skims()
	f.Acting, f.Ready, f.KeepsReady, f.IsReadyOfTick = s.Node, s.Ready, s.KeepsReady, s.IsOfTick
	f.TickRow, f.ShowsTickEnd = s.in.rowOfTick(s.Node), s.in.PastRowsAt == s.in.At
}

// stays reports whether the frame has stayed on its node, whichever node has acted.
func (c Choice) stays() bool { return c.Pinned || c.Chosen && !c.showsRequest() }

// IsOfOther reports whether a step belongs to another node than the subject.
func (s Situation) IsOfOther(step *view.Step) bool {
	id := s.nodeOf(step)
	return id != 0 && id != s.Node()
}

// view returns the cluster after the shown step.
func (s Steps) view() *view.View { return &s.Kept.Step(s.At).View }

// ownStep returns the shown step. If messages have only arrived in it, it returns the step that has sent them.
func (s Steps) ownStep() *view.Step { return s.Kept.Step(s.Kept.BeforeArrivals(s.At)) }

// nodeOf returns the node of a step, 0 if it has none that the screen can be about.
func (s Steps) nodeOf(step *view.Step) view.NodeID {
	if n := s.view().Node(step.Node); n == nil || n.Unobserved() {
		return 0
	}
	return step.Node
}
