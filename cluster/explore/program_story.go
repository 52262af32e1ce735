package explore

import (
	"cmp"
	"slices"

	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file tells the finding of a user's program: what was done to the cluster, the harm, and what the run shows about its
// cause. A short run has only faults that the harm needs.

var propertyTitles = map[view.Property]say.Word{
	view.ElectionSafety:     say.Word("Two nodes lead the same term"),
	view.LeaderCompleteness: say.Word("A committed entry is lost"),
	view.Durability:         say.Word("An acknowledged put is lost"),
	view.Linearizability:    say.Word("A read returns a wrong value"),
}

var harmTitles = map[harmKind]say.Word{
	violatedProperty: say.Word("The logs contradict each other"),
	stoppedNode:      say.Word("A node stops by itself"),
	stuckLoop:        say.Word("The Ready loop hangs"),
	laggingNode:      say.Word("The cluster does not recover"),
	noAnswer:         say.Word("A request fails in a healthy cluster"),
	handlerPanic:     say.Word("An HTTP handler panics"),
	onlyBreach:       say.Word("The Ready contract is breached"),
}

// title names the harm.
func (f *Finding) title() say.Word {
	switch {
	case f.harm.kind == wrongStore:
		return f.titleOfStores()
	case f.harm.hasGap:
		return say.Word("A member cannot reach another one")
	case f.harm.kind == stoppedNode && f.failsToStart():
		return say.Word("A node cannot start")
	}
	return cmp.Or(propertyTitles[f.Property], harmTitles[f.harm.kind])
}

func (f *Finding) failsToStart() bool { return f.harm.lab.Step(f.steps-1).Kind == view.KindStart }

func (f *Finding) titleOfStores() say.Word {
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

// story returns the sentences about a finding.
func (f *Finding) story() (sentences []*say.Text) {
	for _, part := range []*say.Text{f.sayFaults(), f.sayBrokenPromise(), f.sayHarm(), f.sayCause()} {
		if part != nil {
			sentences = append(sentences, part)
		}
	}
	return sentences
}

// sayBrokenPromise says what a node has lost in a crash although others relied on it, nil for nothing.
func (f *Finding) sayBrokenPromise() *say.Text {
	cause := f.breachBefore()
	for _, b := range f.harm.lab.Breaches(f.steps - 1) {
		if b.Obligation == rule.KeepPromises && cause != nil && b != cause && f.harm.kind != onlyBreach {
			return say.New("%v broke a promise: %s.", b.Node, b.Text)
		}
	}
	return nil
}

func (f *Finding) sayHarm() *say.Text {
	switch h := f.harm; h.kind {
	case wrongStore:
		c := f.comparison()
		row := c.FirstWrong()
		answers := agreement.SayAnswers(c.Nodes, row)
		if row.Logged == nil {
			return say.New("With the same entries applied, %s.", answers)
		}
		return say.New("The last put in the log is %s, but %s.", row.Logged.Answer(), answers)
	case stoppedNode:
		return say.New("%v stopped: %s", f.Node, h.detail)
	case stuckLoop:
		return say.New("The loop of %v is %s.", f.Node, h.detail)
	case laggingNode:
		return say.New("No fault is left, but %s.", h.detail)
	case noAnswer:
		return say.New("All members have caught up, but %s.", h.detail)
	case onlyBreach:
		return say.New("%s. The search has found no harm from it.", h.detail)
	default:
		return say.New("The harm: %s.", h.detail)
	}
}

// sayCause returns what the run shows about the cause, nil for nothing.
func (f *Finding) sayCause() *say.Text {
	if b := f.breachBefore(); b != nil && f.harm.kind != onlyBreach {
		return say.New("Earlier in this run, %s.", b)
	}
	if f.harm.kind != wrongStore {
		return nil
	}
	c := f.comparison()
	row := c.FirstWrong()
	origins := say.Each(c.Nodes, f.originOf)
	hasWitness := row.Logged != nil || slices.Contains(origins, onlyEntries)
	hidesStore := slices.ContainsFunc(row.Answers, func(a view.Answer) bool { return !a.ShowsStore() })
	switch origin := f.originOfStore(); {
	case !slices.ContainsFunc(row.Answers, view.Answer.HasValue) && origin == onlyEntries:
		return say.New("If the program has other requests for a put and a value, give them with --put and --read.")
	case hidesStore, !hasWitness:
		return nil
	case origin.hasSnapshot():
		return say.New("So a snapshot and its restore do not give the store that applying the entries gives.")
	case origin == replayedLog:
		return say.New("So a restart does not give the store that applying each entry once gives.")
	case row.Logged == nil && slices.Max(origins) == onlyEntries:
		return say.New("No node has restarted or got a snapshot. So the answer depends on more than the committed entries.")
	}
	return nil
}

// deed is something that has happened to a node, or to the cluster if node is 0.
type deed struct {
	node view.NodeID
	text *say.Text
}

// sayFaults returns the faults of a run and what they have led to, nil for none.
func (f *Finding) sayFaults() *say.Text {
	var deeds []deed
	hasHadLeader := false
	f.eachEvent(func(s *view.Step, e *view.Event) {
		isElection := e.Kind == view.RoleChanged && e.Subject == view.Leader
		if isElection && hasHadLeader {
			deeds = append(deeds, deed{e.Node, say.New("was elected")})
		} else if d := f.deedOf(s, e); d.text != nil {
			deeds = append(deeds, d)
		}
		hasHadLeader = hasHadLeader || isElection
	})
	return sayDeeds(deeds)
}

// deedOf returns the deed of an event. Its text is nil for none.
func (f *Finding) deedOf(s *view.Step, e *view.Event) deed {
	switch {
	case e.Kind == view.Crashed:
		if n := f.harm.lab.Step(s.Step - 1).View.Node(e.Node); n.Ready != nil {
			return deed{e.Node, say.New("crashed before %v", n.NextStage())}
		}
		return deed{e.Node, say.New("crashed between two Readies")}
	case f.isRestart(s, e) && s.View.Node(e.Node).Log.Compacted > 0:
		return deed{e.Node, say.New("restarted from its snapshot")}
	case f.isRestart(s, e):
		return deed{e.Node, say.New("restarted from its log")}
	case takesSnapshot(e):
		return deed{e.Node, say.New("got the leader's snapshot")}
	case e == &s.Events[0] && f.ownWriteIn(s.Step) != "":
		return deed{s.Node, say.New("got %s", f.ownWriteIn(s.Step))}
	case e.Kind == view.ConfigProposed:
		return deed{e.Node, say.New("was asked to %s", e.Reason)}
	case e.Kind == view.Dropped:
		m := e.Subject.(*view.Message)
		return deed{m.To, say.New("missed a %v", m.Type)}
	case e.Kind == view.LinksChanged && !e.IsRepair():
		return deedOfLinks(f.harm.lab.Step(s.Step-1).Links, s.Links)
	}
	return deed{}
}

// ownWriteIn returns the user's own request that a step has sent, "" for none and for a GET.
func (f *Finding) ownWriteIn(step int) string {
	const maxBytes = 60
	i := slices.Index(f.harm.ends, step+1)
	if i < 0 {
		return ""
	}
	l := parse(f.Lines[i])
	request := ownRequest{arg[string](l, "METHOD"), arg[string](l, "PATH"), arg[string](l, "BODY")}
	if request.method == "GET" {
		return ""
	}
	return say.Shorten(request.String(), maxBytes)
}

func deedOfLinks(before, l *view.Links) deed {
	switch {
	case len(l.Groups) > len(before.Groups):
		return deed{l.Groups[len(l.Groups)-1][0], say.New("was cut off")}
	case len(l.Cut) > len(before.Cut):
		last := l.Cut[len(l.Cut)-1]
		return deed{last.From, say.New("could not reach %v", last.To)}
	}
	return deed{0, say.New("Messages were late or lost")}
}

// sayDeeds makes a sentence of the consecutive deeds of each node. It returns nil for none.
func sayDeeds(deeds []deed) *say.Text {
	var all *say.Text
	for len(deeds) > 0 {
		id, count := deeds[0].node, 1
		for id != 0 && count < len(deeds) && deeds[count].node == id {
			count++
		}
		done := sayInOrder(say.Each(deeds[:count], func(d deed) *say.Text { return d.text }))
		sentence := say.New("%v %s.", id, done)
		if id == 0 {
			sentence = say.New("%s.", done)
		}
		if deeds = deeds[count:]; all != nil {
			sentence = say.New("%s %s", all, sentence)
		}
		all = sentence
	}
	return all
}

// sayInOrder returns "a", "a, and then b" or "a, b, and then c".
func sayInOrder(parts []*say.Text) *say.Text {
	all, last := parts[0], len(parts)-1
	if last == 0 {
		return all
	}
	for _, part := range parts[1:last] {
		all = say.New("%s, %s", all, part)
	}
	return say.New("%s, and then %s", all, parts[last])
}
