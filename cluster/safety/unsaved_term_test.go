package safety

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
)

func TestAWrongReadAfterATermWasWonTwiceHasThisCause(t *testing.T) {
	first := leading(1, 2, logOf("2 x=1"))
	first.Threads = &view.Threads{}
	read := &view.Request{ID: 1, Kind: view.ReadRequest, Node: 2, Key: "x", Value: "1", Found: true, Step: 5}
	var steps frameChecker
	for _, f := range []frame{
		{},
		left(first, follower(2, 2, first.Log)),
		left(down(1, logOf())),
		left(leading(1, 2, logOf())),
		left(leading(1, 2, logOf("2 x=2"))),
		{events: []view.Event{view.Event{Kind: view.Proposed}.About(read), view.Event{Kind: view.Acknowledged}.About(read)}},
	} {
		steps.check(f)
	}
	if found := steps.checker.Linearizable(5); len(found) != 1 || !strings.HasPrefix(found[0].Cause.String(), "a term that was not saved") {
		t.Errorf("the violations are %v, want one with the unsaved term as its cause", found)
	}
}
