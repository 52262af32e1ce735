package availability_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/internal/model/availability"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestTheEstimateIsFrozen runs each case in testdata/cases on a new cluster, and compares the estimate after each line of commands.
// The results are released, so a change of this package must not need the flag -rewrite.
func TestTheEstimateIsFrozen(t *testing.T) {
	datadriven.Walk(t, "testdata/cases", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) (out string) {
			s := session.New("")
			defer s.Close()
			for line := range strings.SplitSeq(d.Input, "\n") {
				for _, command := range labtest.Lines(line) {
					if _, err := s.Do(command); err != nil {
						d.Fatalf(t, "%s: %v", command, err)
					}
				}
				out += describe(s.View(), true) + "\n"
			}
			return out
		})
	})
}

// describe returns the state and its node, and each other result that is not zero.
func describe(v *view.View, withSentence bool) string {
	a, released := availability.AvailabilityOf(v), availability.ReleasedAvailable()
	states := [...]string{"available", "leaderless", "deadlocked", "quorum lost", "unknown", "waiting"}
	parts := []string{fmt.Sprint(states[a.State], " ", a.Node)}
	add := func(holds bool, text string) {
		if holds {
			parts = append(parts, text)
		}
	}
	campaigning := v.Where(func(n *view.Node) bool { return availability.WillCampaign(v, n.ID) })
	candidate, voter := a.Rivals()
	add(a.Cause != nil && withSentence, a.Cause.String())
	add(a.Cause != nil && !withSentence, "hindered")
	add(a.Missing() != nil, fmt.Sprint("missing ", a.Missing()))
	add(a.Candidates != nil, fmt.Sprint("candidates ", a.Candidates))
	add(campaigning != nil, fmt.Sprint("will campaign ", campaigning))
	add(candidate != 0, fmt.Sprint("rivals ", candidate, voter))
	add(a.Held(), "held")
	add(a.QuorumIsLost(), "no quorum now")
	add(a.NeedsRemovedFollower(), "needs the removed follower")
	add(a.NeedsLastCommit(), "needs the last commit")
	add(released[0](v) != (a.State == availability.Available), "0.4.0 differs")
	add(released[1](v) != (a.State == availability.Available), "0.3.0 differs")
	return strings.Join(parts, "; ")
}
