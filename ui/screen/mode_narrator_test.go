package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

var (
	votesSentence    = regexp.MustCompile(`has (\d) of the (\d) votes that it needs`)
	caughtUpSentence = regexp.MustCompile(`(n\d) has (?:caught up|joined)`)
)

// checkWords compares the narrator's sentence with the picture of the shown step. It notes each kind of sentence that
// it has compared.
func (p *openProgram) checkWords(compared map[*regexp.Regexp]bool) {
	p.T.Helper()
	note, v := p.M.Status.Current().Note, p.M.Viewer.View()
	if votes := votesSentence.FindStringSubmatch(note); votes != nil && p.M.Viewer.Page() == frame.ClusterPage {
		compared[votesSentence] = true
		has, needs := int(votes[1][0]-'0'), int(votes[2][0]-'0')
		p.Shows(fmt.Sprintf(" %s%s needs %d", strings.Repeat("■", has), strings.Repeat("□", needs-has), needs-has))
	}
	if node := caughtUpSentence.FindStringSubmatch(note); node != nil {
		compared[caughtUpSentence] = true
		lags := func(pr view.Progress) bool { return pr.ID.String() == node[1] && pr.Match < v.Committed.Index }
		if slices.ContainsFunc(v.Node(v.Leader()).Progress, lags) {
			p.T.Errorf("the leader's box does not show that %s has caught up:\n%s", node[1], p.M.View())
		}
	}
}

// checkRest fails unless the picture shows a cluster in which the last answer has arrived.
func (p *openProgram) checkRest() {
	p.T.Helper()
	v := p.M.Viewer.View()
	lead := v.Node(v.Leader())
	for _, pr := range lead.Progress {
		n := v.Node(pr.ID)
		if !v.Exchange(lead.ID, n.ID).Exists() && (pr.Match != lead.Log.Last() || n.Applied != pr.Match || n.ReadyWaiting || len(v.Messages) > 0) {
			p.T.Errorf("the cluster pauses before %v has finished:\n%s", n.ID, p.M.View())
		}
	}
}

func TestWordsAndPictureOfTheExamplesAgree(t *testing.T) {
	compared := map[*regexp.Regexp]bool{}
	for name, parts := range map[string][]string{ // the keys before each part that the cluster plays
		"election": {"", "p enter enter P", "c P", "R P"},
		"put":      {""}, "snapshot": {""}, "join": {""}, "leave": {""},
		"crash":    {"", "P", "R P"},
		"minority": {"", "f h P"},
	} {
		p := openAtHome(t, 120, 40)
		p.Press(":examples "+name, "enter")
		for _, keys := range parts {
			p.Press(strings.Fields(keys)...)
			for range 1000 {
				if p.checkWords(compared); !p.M.Player.On() {
					break
				}
				p.PlayNext()
			}
			if !strings.Contains(p.M.Status.Current().Note, "has crashed") { // a crash pauses at once
				p.checkRest()
			}
		}
	}
	for _, sentence := range []*regexp.Regexp{votesSentence, caughtUpSentence} {
		if !compared[sentence] {
			t.Errorf("no example has said %q", sentence)
		}
	}
}

func TestTheNarratorStaysWhenTheViewChanges(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("enter")
	p.PlayToTheEnd()
	for key := range strings.FieldsSeq("2 3 4 5 6 7 8 9 1") {
		p.Press(key)
		p.Shows("n3 leads, and its first entry is committed")
	}
}

func TestTheNarratorExplainsHeartbeatsAfterTheNews(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press(":examples put", "enter", " ", ":run 3", "enter")
	p.Shows("x=1 is committed, and all nodes have applied it")
	p.Press("3")
	p.Shows("x=1 is committed, and all nodes have applied it")
	p.Press("P")
	for range 100 {
		p.Shows("n3 has sent heartbeats")
		p.PlayNext()
	}
	if !p.M.Player.On() {
		t.Errorf("heartbeats pause the cluster at step %d", p.M.Viewer.At())
	}
}
