package programsearch

import (
	"cmp"
	"slices"

	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file tells the finding of a user's program: the words for the harms that only a program has, and what the run shows
// about their cause.

var propertyTitles = map[view.Property]say.Word{
	view.ElectionSafety:     say.Word("Two nodes lead the same term"),
	view.LeaderCompleteness: say.Word("A committed entry is lost"),
	view.Durability:         say.Word("An acknowledged put is lost"),
	view.Linearizability:    say.Word("A read returns a wrong value"),
}

var harmTitles = map[harmKind]say.Word{
	violatedProperty: say.Word("The logs contradict each other"),
	stoppedNode:      say.Word("A node stops by itself"),
	removalPanic:     say.Word("A node panics at its own removal"),
	stuckLoop:        say.Word("The Ready loop hangs"),
	laggingNode:      say.Word("The cluster does not recover"),
	noAnswer:         say.Word("A request fails in a healthy cluster"),
	handlerPanic:     say.Word("An HTTP handler panics"),
	onlyBreach:       say.Word("The Ready contract is breached"),
}

// title names the harm.
func (f *finding) title() say.Word {
	switch {
	case f.kind == wrongStore:
		return f.titleOfStores()
	case f.hasGap:
		return say.Word("A member cannot reach another one")
	case f.kind == stoppedNode && f.run().FailsToStart():
		return say.Word("A node cannot start")
	}
	return cmp.Or(propertyTitles[f.Property], harmTitles[f.kind])
}

func (f *finding) titleOfStores() say.Word {
	if f.comparison().FirstWrong().Overlap != nil {
		return say.Word("Requests that overlap get wrong answers")
	}
	switch f.originOfStore() {
	case receivedSnapshot:
		return say.Word("A store is wrong after a snapshot")
	case ownSnapshot, replayedLog:
		return say.Word("A store is wrong after a restart")
	}
	if f.comparison().FirstWrong().Logged != nil {
		return say.Word("A store does not have the last put")
	}
	return say.Word("The stores differ")
}

// story returns the sentences about a finding. What the run shows about the place of the mistake follows them.
func (f *finding) story() []harmstory.Sentence {
	run, cause := f.run(), f.breachBefore()
	if f.kind == onlyBreach { // the harm tells it
		cause = nil
	}
	run.Requests = f.ownWrites()
	sentences := run.Tell(cause, f.sayHarm())
	for _, detail := range []*say.Text{f.sayFailure(), f.sayCause()} {
		if detail != nil {
			sentences = append(sentences, harmstory.Sentence{Text: detail, From: f.steps - 1, Step: f.steps - 1})
		}
	}
	return sentences
}

func (f *finding) run() harmstory.Run { return engine.RunOf(f.lab, f.steps) }

// sayFailure quotes the failure of a node if the harm has other words for it. Otherwise it returns nil.
func (f *finding) sayFailure() *say.Text {
	if f.kind != stoppedNode {
		return nil
	}
	if _, isPlain := f.run().SayStop(); !isPlain {
		return nil
	}
	return say.New("It printed: %s", f.detail)
}

func (f *finding) sayHarm() *say.Text {
	switch f.kind {
	case wrongStore:
		c := f.comparison()
		row := c.FirstWrong()
		answers := agreement.SayAnswers(c.Nodes, row)
		if row.Logged == nil {
			return say.New("With the same entries applied, %s.", answers)
		}
		return say.New("The last put in the log is %s, but %s.", row.Logged.Answer(), answers)
	case stoppedNode:
		harm, _ := f.run().SayStop()
		return harm
	case removalPanic:
		return say.New("%v was removed, and then stopped with %s.", f.Node, f.detail)
	case violatedProperty:
		return f.run().SayViolation()
	case stuckLoop:
		return say.New("The loop of %v is %s.", f.Node, f.detail)
	case laggingNode:
		return say.New("No fault is left, but %s.", f.detail)
	case noAnswer:
		return say.New("All members have caught up, but %s.", f.detail)
	case onlyBreach:
		return say.New("%s. The search has found no harm from it.", f.detail)
	default:
		return say.New("The harm: %s.", f.detail)
	}
}

// sayCause returns what the run shows about the cause, nil for nothing.
func (f *finding) sayCause() *say.Text {
	if b := f.breachBefore(); b != nil && f.kind != onlyBreach {
		return say.New("Earlier in this run, %s.", b)
	}
	if f.kind != wrongStore {
		return nil
	}
	if overlap := f.comparison().FirstWrong().Overlap; overlap != nil {
		return say.New("But %s. Check that the ID by which a request finds its result is unique among all nodes and restarts.", overlap)
	}
	if f.hasMovedClock() {
		return say.New("Before the restart, the clocks of all nodes moved forward by %d s. Look for time.Now where an entry is applied: the proposer must put the time into the entry.", f.lab.Processes().Debuggee.LaterSeconds)
	}
	return f.sayCauseOfStores()
}

// sayCauseOfStores returns what the origins of the stores show, nil for nothing.
func (f *finding) sayCauseOfStores() *say.Text {
	c := f.comparison()
	row := c.FirstWrong()
	origins := say.Each(c.Nodes, f.originOf)
	hasWitness := row.Logged != nil || slices.Contains(origins, onlyEntries)
	switch origin := f.originOfStore(); {
	case !slices.ContainsFunc(row.Answers, view.Answer.HasValue) && origin == onlyEntries:
		return say.New("If the program has other requests for a put and a value, give them with --put and --read. If it has no keys, give its requests with --request.")
	case !showStores(row), !hasWitness:
		return nil
	case origin.hasSnapshot():
		return say.New("So a snapshot and its restore do not give the store that applying the entries gives.")
	case origin == replayedLog:
		return say.New("So a restart does not give the store that applying each entry once gives.")
	case row.Logged == nil && slices.Max(origins) == onlyEntries:
		return say.New("None of these nodes has restarted or got a snapshot. So the answer depends on more than the committed entries.")
	}
	return nil
}

// ownWrites returns the user's own requests by their step, except for GETs.
func (f *finding) ownWrites() map[int]string {
	const maxBytes = 60
	writes := map[int]string{}
	for i, end := range f.ends {
		request := requestIn(engine.Parse(f.Lines[i]))
		if request.method != "" && !request.isGet() {
			writes[end-1] = say.Shorten(request.String(), maxBytes)
		}
	}
	return writes
}
