package show_test

import (
	"strings"
	"testing"

	"raftviz/cluster/command/show"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestALateAnswerHasItsOwnStep(t *testing.T) {
	v := &view.View{Requests: []*view.Request{{ID: 1, Kind: view.PutRequest, Node: 1, Key: "x", Value: "1", Step: 5}}}
	for want, answeredIn := range map[string]map[uint64]int{
		"unanswered since step 5: put x=1 (request 1) at n1":                  {2: 9},
		"answered 204 in step 9, not acknowledged: put x=1 (request 1) at n1": {1: 9},
	} {
		if got := say.English(show.Cluster(v, answeredIn)); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
