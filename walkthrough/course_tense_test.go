package walkthrough

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// The text above a block stays on the screen while its commands run. Only a question fixes the moment that the text is about.
func TestATextAboveCommandsDoesNotSayWhatHasNotHappenedYet(t *testing.T) {
	t.Parallel()
	notYet := regexp.MustCompile(`(?s)\b(is|are) not [^.]*\byet\b`)
	runsStages := regexp.MustCompile(`(?m)^(stage|ready|settle)\b`)
	for _, file := range labtest.Glob(t, "course/en/*.md") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for page := range strings.SplitSeq(string(text), "\n## ") {
			above, rest, _ := strings.Cut(page, "```raft")
			commands, _, _ := strings.Cut(rest, "```")
			if _, shown, hasSetup := strings.Cut(commands, "\n---"); hasSetup {
				commands = shown
			}
			if said := notYet.FindString(above); said != "" && runsStages.MatchString(commands) && !strings.Contains(above, "```question") {
				t.Errorf("%s: %q stays on the screen after the commands", file, said)
			}
		}
	}
}
