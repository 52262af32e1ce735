// Package forecast finds out how the wait of a node, an entry or a cluster ends. It runs the real nodes on replays of a lab, and
// advises only commands with which a replay has reached the goal, and has kept it.
package forecast

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Trial is a goal, and the means to try it.
type Trial struct {
	Goal *Goal
	// Subject is the node that was asked about, 0 for none.
	Subject view.NodeID
	// Request is the put or the read that was asked about, nil for none. Resend is the command that sends it again, "" for none.
	Request *view.Request
	Resend  string
	// History has the steps of the lab. The question is about the step At.
	History *history.Kept
	At      int
	// Ticks is the longest wait for the goal. Lasting is the number of ticks for which the goal must then hold.
	Ticks, Lasting int
	// Replay returns a new lab whose last step is At. The trial closes it.
	Replay func() (*cluster.Lab, error)
	// Do runs a command on such a lab.
	Do func(lab *cluster.Lab, command string) error
	// Check is called after each step. Its error ends the trial.
	Check func() error
}

// Forecast returns what the nodes do without further commands. The error is that of Replay or Check.
func (t Trial) Forecast() ([]*say.Text, error) {
	s := newSearch(t)
	next, _ := s.forecast(s.untouched())
	return next, s.err
}

// Complete gives an answer its forecast, its advice, and the faults that the advice removes. It changes nothing if it fails.
func (t Trial) Complete(a *whycause.Answer) error {
	s := newSearch(t)
	next, found := s.solve()
	if s.err != nil {
		return s.err
	}
	a.Next, a.Try, a.Then = next, found.commands, found.effects
	for _, r := range found.needed {
		a.Repairs(r.faults)
	}
	for _, r := range slices.Backward(s.speedups) {
		a.PrependCauses(r.faults...)
	}
	return nil
}

// search is a trial while it runs.
type search struct {
	Trial
	// watched is the entry whose loss the rows tell.
	watched raftlog.Position
	// speedups is the result of findSpeedups.
	speedups []repair
	// isForClient is set if the question is about a request, also while the search pursues another goal for it.
	isForClient bool
	// err is the first error. No replay starts after it.
	err error
}

func newSearch(t Trial) *search {
	s := &search{Trial: t, watched: t.Goal.entry, isForClient: t.Request != nil}
	if n := s.now().Node(cmp.Or(t.Subject, s.now().Leader())); s.watched.Index == 0 && n != nil {
		s.watched = firstUncommitted(s.now(), n)
	}
	return s
}

// solve returns the forecast and the advice.
func (s *search) solve() (next []*say.Text, found advice) {
	if s.Goal.isResent {
		return nil, s.resend(outcome{})
	}
	untouched := s.untouched()
	next, waits := s.forecast(untouched)
	s.speedups = s.findSpeedups(untouched)
	switch {
	case !untouched.succeeds:
		found = s.repairOrReplace(untouched)
	case waits:
		found.commands = s.patience(untouched)
	}
	return next, found
}

// repairOrReplace returns a repair for the goal. If there is none, it gives up the node or the request, and tries a new one.
func (s *search) repairOrReplace(untouched outcome) advice {
	found := s.repair(untouched)
	switch {
	case found.commands != nil:
		return found
	case s.Goal.fallback != nil:
		return s.forGoal(s.Goal.fallback, func(other *search) advice { return other.repair(untouched) })
	}
	return s.resend(untouched)
}

// forGoal runs a search for another goal, and keeps its error.
func (s *search) forGoal(g *Goal, find func(*search) advice) advice {
	other := *s
	other.Goal, other.Request, other.Resend = g, nil, ""
	found := find(&other)
	s.err = other.err
	return found
}

// firstUncommitted returns the first entry of a node's log that the cluster has not committed.
func firstUncommitted(v *view.View, n *view.Node) raftlog.Position {
	for index := max(n.Commit+1, n.Log.First()); index <= n.Log.Last(); index++ {
		if !v.IsCommitted(n, index) {
			return raftlog.At(n.Log.Term(index), index)
		}
	}
	return raftlog.Position{}
}

// now returns the view of the question.
func (s *search) now() *view.View { return &s.History.Step(s.At).View }

// wait returns the commands that finish the pending work, and then let some ticks pass.
func wait(ticks int) []string {
	if ticks == 0 {
		return []string{"settle"}
	}
	return []string{"settle", fmt.Sprintf("run %d", ticks)}
}

// shortWait returns one command that waits as long. It can take another course, because "run" begins with a tick.
func shortWait(ticks int) []string {
	commands := wait(ticks)
	return commands[len(commands)-1:]
}

func (s *search) untouched() outcome {
	return s.try(wait(0), demand{patience: s.Ticks, needsLeader: s.Goal.isLeadership()})
}

// forecast says what becomes of a put, what has happened in the untouched replay, and what is so at its end. waits reports
// whether the goal is still to come.
func (s *search) forecast(o outcome) (next []*say.Text, waits bool) {
	result, ticks := notMade, 0
	if s.Goal.triesPut {
		var text *say.Text
		if result, ticks, text = s.putNow(o.events); text != nil {
			next = append(next, text)
		}
	}
	waits = !s.Goal.isLeadership() || result != committed || o.changesForPuts(ticks)
	if s.Goal.isLeadership() && o.succeeds && waits && s.commitsPutAfter(wait(o.waited)) {
		o.events = append(o.events, s.putsCommit(o))
	}
	events := o.told()
	next = append(next, tell(events)...)
	endsRow := func(e event) bool {
		return e.rank == violation || e.rank == goalReached || e.rank == entryLost && s.Goal.entry == s.watched
	}
	wasCommitted := s.Goal.entry.Index != 0 && slices.ContainsFunc(o.events, func(e event) bool { return e.rank == goalReached })
	if s.err == nil && !slices.ContainsFunc(events, endsRow) && !wasCommitted { // a sole voter can lose its commit again
		next = append(next, s.sayRemains(o.last)...)
	}
	return next, waits
}

// changesForPuts reports whether the wait for a leader's goal means something to a put that would commit after some ticks
// if it were made now. It does not if it ends earlier, and nothing happens in it.
func (o outcome) changesForPuts(ticksOfPut int) bool {
	return o.waited > 0 && (!o.succeeds || ticksOfPut <= o.waited || len(o.told()) > 0)
}

// putsCommit returns the event with which the goal of a leader is reached. A real put must have shown it.
func (s *search) putsCommit(o outcome) event {
	return event{rank: goalReached, step: o.since.Step, ticks: o.since.Tick - s.now().Tick, text: say.New("new puts commit")}
}

// sayRemains returns a clause about the last view of a replay, or none.
func (s *search) sayRemains(last *view.View) []*say.Text {
	if n := s.now().Node(s.Subject); n != nil && !n.Up && !last.Node(n.ID).Up && s.Goal.entry.Index == 0 {
		return []*say.Text{say.New("%v stays down", n.ID)}
	}
	text, ticks := s.Goal.remains(s.now(), last), last.Tick-s.now().Tick
	if text == nil || ticks == 0 {
		return nil
	}
	return []*say.Text{sayWhen(text, ticks)}
}
