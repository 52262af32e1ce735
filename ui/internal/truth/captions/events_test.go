package captions

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// kinds has the words with which a caption tells a kind of event.
var kinds = map[string]*regexp.Regexp{
	"a new leader":        regexp.MustCompile(`has won|now a leader|became leader|majority of the votes, and leads`),
	"a campaign":          regexp.MustCompile(`candidate|started an election|waits for the votes|votes that it needs|campaigns|only voter|would get the votes|timeout has ended|split`),
	"a step-down":         regexp.MustCompile(`steps down:|stepped down|became follower|now follows|is (?:now )?a follower`),
	"a commit":            regexp.MustCompile(`(?:is|are|has|as|now) committed|commit index|committed (?:up to|index)`),
	"a change of members": regexp.MustCompile(`member|voter|learner|configuration|removed|removal|quorum`),
	"a crash":             regexp.MustCompile(`(?:is|are|gone) down|crashed|No node is up|has stopped`),
}

// listEvents returns the kinds that a step must tell. It compares the nodes, and reads none of the step's events.
func listEvents(before, after *view.View) (events []string) {
	for _, n := range after.Nodes {
		was := before.Node(n.ID)
		switch {
		case was == nil || !was.Up:
		case !n.Up && !n.Removed:
			events = append(events, "a crash")
		case !slices.Equal(was.Config.Voters, n.Config.Voters) && len(was.Config.Voters) > 0 && n.Role == view.Leader:
			events = append(events, "a change of members")
		case !n.Up:
		case was.Role != n.Role:
			events = append(events, map[view.Role]string{
				view.Leader: "a new leader", view.Candidate: "a campaign", view.PreCandidate: "a campaign", view.Follower: "a step-down",
			}[n.Role])
		case n.Role == view.Leader && n.Commit > was.Commit:
			events = append(events, "a commit")
		}
	}
	return events
}

// endOfSentence is followed by a capital, a node or a key.
var endOfSentence = regexp.MustCompile(`\. `)

func TestACaptionBeginsWithTheEventOfItsStepAndSaysNothingTwice(t *testing.T) {
	told := map[string]int{}
	for seed := range uint64(labtest.Size(4, 150)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			previous := -1
			for i, s := range play(t, seed) {
				sentences := endOfSentence.Split(strings.TrimSuffix(s.Caption, "."), -1)
				if len(slices.Compact(slices.Sorted(slices.Values(sentences)))) < len(sentences) {
					t.Errorf("%q has a sentence twice: %s", s.Caption, describe(seed, i))
				}
				isAboutStep := s.Step != previous && s.Input != "." && s.Input != ")" && s.Caption != ""
				if previous = s.Step; !isAboutStep {
					continue
				}
				events := listEvents(s.before, s.after)
				isFirst := func(kind string) bool { return kinds[kind].MatchString(sentences[0]) }
				if events != nil && !slices.ContainsFunc(events, isFirst) {
					t.Errorf("%q does not begin with %s: %s", s.Caption, events[0], describe(seed, i))
				}
				for _, kind := range events {
					told[kind]++
				}
			}
		})
	}
	if len(told) < 5 {
		t.Errorf("the runs have only these events: %v", told)
	}
}
