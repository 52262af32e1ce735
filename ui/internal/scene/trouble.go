package scene

import (
	"slices"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file has the warnings of the header. Each is a present fact.

// leaderlessTimeouts is the number of election timeouts without a leader after which the header warns. The longest random
// timeout is two of them, so this allows one split vote.
const leaderlessTimeouts = 4

// trouble says why the cluster does not commit entries. It returns several forms of the text, the longest first. The style
// is Bad if the quorum is lost. There are no texts if nothing hinders a leader, or during a usual election.
func trouble(f *frame.Frame) (grid.Style, []string) {
	v := f.View()
	switch s := why.StandingOf(v); {
	case f.HasOpenQuestion:
	case f.Kind() == view.RecordedProgram: // a node of another program is down only if that program has stopped it
	case s.QuorumLost, s.Unknown && !rolesUnknown(v):
		return paint.Bad, lost(f, s)
	case f.Recorded(): // a recording does not say which messages arrive
	case !v.RunsRaft() && len(v.Violations) > 0: // the other warnings rest on Raft's rules
	case !v.RunsRaft():
		return paint.Warn, []string{f.T("! not Raft")}
	case s.Obstacle != nil:
		return paint.Warn, hindered(f, s.Obstacle)
	case v.KnownLeader() == 0 && isLongLeaderless(f):
		return paint.Warn, []string{f.T("! no node leads; try :why leader"), f.T("! no node leads")}
	}
	return paint.Good, nil
}

func isLongLeaderless(f *frame.Frame) bool {
	v, since := f.View(), f.Summary.Since(f.At)
	return v.Timing != nil && since.State == why.Leaderless && v.Tick-since.Tick >= leaderlessTimeouts*v.Timing.Election
}

// hindered returns a long and a short form of the leader's obstacle.
func hindered(f *frame.Frame, obstacle *say.Text) []string {
	v := f.View()
	l := v.Node(v.Leader())
	long := "! " + f.Say(obstacle)
	mayGetQuorum := mayApplyChange(v, l) || slices.ContainsFunc(v.Nodes, (*view.Node).Starting)
	switch o := why.Unanswered(v, l); {
	case (o.Exists() || nodefacts.Unsaved(v, l).Exists()) && mayGetQuorum:
		return []string{long, f.T("! new puts may not commit")}
	case o.Exists():
		return unanswered(f, l, o)
	case l.StalledTicks > 0:
		return []string{long, f.F("! %v is stalled", l.ID)}
	case l.Transferee != 0, nodefacts.UncommittedIsFull(v, l), nodefacts.RefusesPutsInStall(v, l) != view.NoLane:
		return []string{long, f.F("! %v refuses puts", l.ID)}
	case nodefacts.Unsaved(v, l).Exists():
		return []string{f.F("! %v cannot commit: %s", l.ID, nodefacts.Unsaved(v, l).Text()), f.F("! %v cannot commit", l.ID)}
	}
	return []string{long, f.T("! new puts may not commit")}
}

// mayApplyChange reports whether a leader has a membership change that can still take effect.
func mayApplyChange(v *view.View, l *view.Node) bool {
	change := l.Log.NextConfChange(l.Applied + 1)
	if change == 0 {
		return false
	}
	return change <= l.Commit || l.Broken != 0 || l.Config.Majority(func(id view.NodeID) bool { return mayAcknowledge(v, l, id, change) })
}

// mayAcknowledge reports whether a leader has a member's acknowledgement of an index, or may get it while the faults last.
func mayAcknowledge(v *view.View, l *view.Node, id view.NodeID, index uint64) bool {
	n := v.Node(id)
	if n == nil || l.ProgressOf(id).Match >= index || !v.Exchange(l.ID, id).Lasting() {
		return true
	}
	mayLeadToAnswer := func(m view.InFlight) bool { return m.From == id || m.To == id && n.Up }
	return slices.ContainsFunc(v.Messages, mayLeadToAnswer) || n.Up && n.Log.Last() >= index
}

// unanswered says why a leader reaches no quorum. All forms but the shortest name each voter that it does not reach.
func unanswered(f *frame.Frame, l *view.Node, first view.Obstacle) []string {
	v := f.View()
	missing := v.Where(func(n *view.Node) bool { return l.Config.IsVoter(n.ID) && v.Exchange(l.ID, n.ID).Exists() })
	long, short := f.F("! %v cannot commit: %s", l.ID, first.Text()), f.F("! %v cannot commit", l.ID)
	reasons := []view.Obstacle{first}
	for _, id := range missing {
		if o := v.Exchange(l.ID, id); !slices.Contains(reasons, o) {
			long, reasons = long+f.T(", ")+f.Say(o.Text()), append(reasons, o)
		}
	}
	hasLaterTerm := slices.ContainsFunc(reasons, func(o view.Obstacle) bool { return o.Kind == view.TermTooLow })
	if len(reasons) == 1 || hasLaterTerm { // a node in a later term is not missing
		return []string{long, short}
	}
	return []string{long, f.F("! %v cannot commit: %s missing", l.ID, f.NodeList(missing, " ")), short}
}

// lost says that no voter reaches a quorum, or that the leader is unknown. It returns several
// forms of the text, the longest first. The longest form also names the missing voters, and the
// step or tick at which this state began.
func lost(f *frame.Frame, standing why.Standing) []string {
	what, since := f.T("✗ quorum lost"), ""
	state, s := why.QuorumLost, f.Summary.QuorumLostSince(f.At)
	if standing.Unknown {
		what, state, s = f.T("? leader unknown"), why.Unknown, f.Summary.Since(f.At)
	}
	isSlide := f.Lesson != nil && f.Lesson.Presented // its title counts the steps of the lesson
	if s.State == state && !isSlide {
		since = f.F(" since step %d", s.Step)
		switch {
		case f.Live:
			since = f.F(" since tick %d", s.Tick)
		case f.Recorded() && s.Step >= f.Oldest && f.Clock(s.Step) != "":
			since = f.F(" since %s", f.Clock(s.Step))
		}
	}
	if standing.QuorumLost && !slices.ContainsFunc(f.View().Nodes, isUp) {
		return []string{what + since + f.T(": no node is up"), f.T("✗ no node is up")}
	}
	if standing.QuorumLost && !slices.ContainsFunc(f.View().Nodes, sends) {
		return []string{f.T("✗ no Ready loop sends messages"), f.T("✗ no node sends")}
	}
	return withMissing(f, what, since)
}

func isUp(n *view.Node) bool { return n.Up }

func sends(n *view.Node) bool { return !n.Down() && n.Loop.Has(view.Send) }

// withMissing returns the forms of lost that name the missing voters.
func withMissing(f *frame.Frame, what, since string) []string {
	v := f.View()
	best, missing := why.BestConnected(v)
	if len(missing) == 0 {
		return []string{what + since, what}
	}
	if l := v.Node(v.Leader()); l != nil && l.Up && slices.Contains(missing, l.ID) { // the header names the leader, so it takes its side
		isUnreached := func(id view.NodeID) bool { return v.Exchange(l.ID, id).Lasting() }
		if sends(l) && !isUnreached(l.ID) {
			best, missing = l.ID, v.Where(func(n *view.Node) bool { return l.Config.IsVoter(n.ID) && isUnreached(n.ID) })
		}
	}
	mute := v.Where(func(n *view.Node) bool {
		return n.Up && !sends(n) && (n.ID == best || slices.Contains(missing, n.ID))
	})
	if len(mute) == 0 {
		names := f.F(":%s missing", " "+f.NodeList(missing, " "))
		if mayBeDown := func(id view.NodeID) bool { return v.Exchange(best, id).Kind != view.LinkCut }; !slices.ContainsFunc(missing, mayBeDown) {
			names = f.F(":%s cut off", " "+f.NodeList(missing, " "))
		}
		return []string{what + since + names, what + names, what}
	}
	noSend := f.F("no stage send on %s", f.NodeList(mute, " "))
	long := f.F("%s: %s", what+since, noSend)
	if down := slices.DeleteFunc(missing, func(id view.NodeID) bool { return v.Node(id) != nil && v.Node(id).Up }); len(down) > 0 {
		long = what + since + f.F(":%s missing", " "+f.NodeList(down, " ")) + f.T(", ") + noSend
	}
	return []string{long, f.F("%s: %s", what, noSend), what}
}

// withTrouble joins the results of the functions safety and trouble. It keeps the text of safety only if that is at least
// as serious, because a green "safe" would look as if the cluster was healthy.
func withTrouble(safe forms, style grid.Style, texts []string) forms {
	choices := forms(say.Each(texts, func(text string) []paint.Piece { return []paint.Piece{paint.In(style, text)} }))
	if safe[0][0].Style != paint.Bad && safe[0][0].Style != style {
		return choices
	}
	shortest := choices[len(choices)-1]
	for i := range choices { // the name of a property says more than the details of the trouble
		choices[i] = joinTexts(safe[0], choices[i])
	}
	return append(choices, joinTexts(safe[len(safe)-1], shortest), safe[len(safe)-1])
}
