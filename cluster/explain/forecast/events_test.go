package forecast

import (
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestARowTellsTheEventsThatMatterInTheirOrder(t *testing.T) {
	at := func(ticks int, r rank, text string) event {
		return event{rank: r, ticks: ticks, text: say.New("%s", text)}
	}
	elections := []event{at(1, election, "a wins"), at(2, goalReached, "goal"), at(3, election, "b wins"), at(4, goalReached, "goal")}
	for name, c := range map[string]struct {
		events   []event
		endsWell bool
		want     string
	}{
		"one tick":                    {[]event{at(0, stepDown, "down"), at(0, goalReached, "goal")}, true, "in this tick, down, and goal"},
		"what has lasted":             {elections, true, "after 3 ticks, b wins; after 4 ticks, goal"},
		"a goal that does not last":   {elections, false, "after 1 tick, a wins"},
		"a loss has its overwrite":    {[]event{at(2, overwrite, "overwritten"), at(3, entryLost, "lost")}, false, "after 3 ticks, lost"},
		"an overwrite without a loss": {[]event{at(2, overwrite, "overwritten")}, false, "after 2 ticks, overwritten"},
		"too many": {[]event{at(2, endOfStall, "resumes"), at(3, stepDown, "down"), at(3, election, "wins"), at(3, entryLost, "lost")}, false,
			"after 3 ticks, down, wins, and lost"},
	} {
		if got := say.English(say.Join(tell(choose(c.events, c.endsWell)), "; ")); got != c.want {
			t.Errorf("%s: the row is %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyAStopThatNoCommandCausesIsAnEvent(t *testing.T) {
	running, armed := &view.Node{ID: 1}, &view.Node{ID: 1, CrashAt: view.Send}
	for _, c := range []struct {
		event view.Event
		node  *view.Node
		want  string
	}{
		{view.CrashedEvent(1, false, 0), running, ""},
		{view.CrashedEvent(1, false, 0), armed, "n1 crashes"},
		{view.StoppedEvent(1, view.StoppedByUser, nil), running, ""},
		{view.StoppedEvent(1, view.StoppedByRemoval, nil), running, "n1 stops after its removal"},
		{view.StoppedEvent(1, view.StoppedByFailure, nil), running, "n1 stops with an error"},
	} {
		if got := sayStop(&c.event, c.node).String(); got != c.want {
			t.Errorf("%v: the text is %q, want %q", c.event.Kind, got, c.want)
		}
	}
}

func TestTheRoleOfANodeNamesWhatItLacks(t *testing.T) {
	t.Parallel()
	config := &view.Config{Voters: []view.NodeID{1, 2}}
	cluster := func(term uint64, cut ...view.Link) *view.View {
		return &view.View{Links: &view.Links{Cut: cut}, Nodes: []*view.Node{
			{ID: 1, Up: true, Term: term, Lead: 1, Role: view.Leader, Config: config}, {ID: 2, Up: true, Term: term, Lead: 1, Config: config},
		}}
	}
	for want, v := range map[string]*view.View{
		"n1 still leads term 2|n2 takes n1 for its leader, at term 2":                    cluster(2),
		"n1 is the leader of term 3|n2 takes n1 for its leader, at term 3":               cluster(3),
		"n1 still leads term 2, without a quorum|n2 gets no messages from its leader n1": cluster(2, view.Link{From: 1, To: 2}),
	} {
		if got := sayRole(cluster(2), v, 1).String() + "|" + sayRole(cluster(2), v, 2).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
