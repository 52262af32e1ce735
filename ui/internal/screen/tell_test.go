package screen

import (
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
	p.t.Helper()
	note, v := p.m.status.Note, p.m.view()
	if votes := votesSentence.FindStringSubmatch(note); votes != nil && p.m.page == frame.ClusterPage {
		compared[votesSentence] = true
		p.shows("□ " + votes[1] + " of " + votes[2])
	}
	if node := caughtUpSentence.FindStringSubmatch(note); node != nil {
		compared[caughtUpSentence] = true
		lags := func(pr view.Progress) bool { return pr.ID.String() == node[1] && pr.Match < v.Committed.Index }
		if slices.ContainsFunc(v.Node(v.Leader()).Progress, lags) {
			p.t.Errorf("the leader's box does not show that %s has caught up:\n%s", node[1], p.m.View())
		}
	}
}

// checkRest fails unless the picture shows a cluster in which the last answer has arrived.
func (p *openProgram) checkRest() {
	p.t.Helper()
	v := p.m.view()
	lead := v.Node(v.Leader())
	for _, pr := range lead.Progress {
		n := v.Node(pr.ID)
		if !v.Exchange(lead.ID, n.ID).Exists() && (pr.Match != lead.Log.Last() || n.Applied != pr.Match || n.ReadyWaiting || len(v.Messages) > 0) {
			p.t.Errorf("the cluster pauses before %v has finished:\n%s", n.ID, p.m.View())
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
		p.press(":examples "+name, "enter")
		for _, keys := range parts {
			p.press(strings.Fields(keys)...)
			for range 1000 {
				if p.checkWords(compared); !p.m.play.On() {
					break
				}
				p.send(p.m.play.Due(p.m.playSteps))
			}
			if !strings.Contains(p.m.status.Note, "has crashed") { // a crash pauses at once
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
	p.press("enter")
	p.playToTheEnd()
	for _, key := range strings.Fields("2 3 4 5 6 7 8 9 1") {
		p.press(key)
		p.shows("n3 leads, and its first entry is committed")
	}
}

func TestTheNarratorExplainsHeartbeatsAfterTheNews(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.press(":examples put", "enter", " ", ":run 3", "enter")
	p.shows("x=1 is committed, and all nodes have applied it")
	p.press("3")
	p.shows("x=1 is committed, and all nodes have applied it")
	p.press("P")
	for range 100 {
		p.shows("n3 sends heartbeats")
		p.send(p.m.play.Due(p.m.playSteps))
	}
	if !p.m.play.On() {
		t.Errorf("heartbeats pause the cluster at step %d", p.m.at)
	}
}
