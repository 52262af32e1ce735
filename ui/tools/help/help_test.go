package help

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/ui/internal/pane/signs"
)

func TestHelpKnowsEachFormOfTheTableOfSigns(t *testing.T) {
	for _, sign := range signs.Table {
		for form := range strings.SplitSeq(string(sign.Form), "  ") {
			if _, paragraphs := findTerm(form); !strings.Contains(strings.Join(say.Each(paragraphs, say.English), " "), string(sign.Means)) {
				t.Errorf("help %s does not say %q", form, sign.Means)
			}
		}
	}
}

func TestTheHelpRelatesTheTimersToTheFlagsOfEtcd(t *testing.T) {
	for word, want := range map[string][]string{
		"election":           {"cluster election=10", "--election-timeout divided by --heartbeat-interval"},
		"--election-timeout": {"cluster election=10"},
		"heartbeat":          {"cluster heartbeat=1", "--heartbeat-interval"},
		"heartbeat-interval": {"cluster heartbeat=1", "100 ms"},
		"ms":                 {"100 ms in raftexample", "--heartbeat-interval"},
	} {
		_, paragraphs := findTerm(word)
		for _, part := range want {
			if got := say.English(say.Join(paragraphs, " ")); !strings.Contains(got, part) {
				t.Errorf("help %s: %q lacks %q", word, got, part)
			}
		}
	}
}

func TestAScriptGetsTheFourRequestsOfCurl(t *testing.T) {
	if got := say.English(termInScript("curl")); strings.Count(got, "\ncurl -L ") != 4 {
		t.Errorf("a script prints\n%s", got)
	}
}
