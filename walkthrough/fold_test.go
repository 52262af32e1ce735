package walkthrough

import (
	"strings"
	"testing"
)

func TestCommandsAreShownIfTheStepIsAboutThem(t *testing.T) {
	const question = "```question\nWho?\n- n1 :: leader == 1\n- nobody :: leader == 0\n```"
	for _, tt := range []struct {
		text, option string
		want         bool
	}{
		{"Time passes.", "", false},
		{"A tick passes, and n1 runs `save-wal`.", "", false},
		{"The command `crash 2` has run.", "", false},
		{"The command `tick` lets time pass.", "", true},
		{"- Type `:tick 1`.", "", true},
		{"", "", true},
		{question, "", true},
		{question, "commands=fold", false},
		{"Time passes.", "view=logs commands=show", true},
	} {
		l, err := Parse("a.md", frontMatter+"## A\n\n"+tt.text+"\n\n```raft "+tt.option+"\ncrash 2\n---\ntick 1\n```\n")
		if err != nil {
			t.Fatal(err)
		}
		if got := l.Steps[0].ShowsCommands(); got != tt.want {
			t.Errorf("with the text %q and the option %q, the commands are shown: %t", tt.text, tt.option, got)
		}
	}
}

func TestAnUnknownFoldingIsAnError(t *testing.T) {
	_, err := Parse("a.md", frontMatter+"## A\n\n```raft commands=no\ntick 1\n```\n")
	if err == nil || !strings.Contains(err.Error(), "a.md:10: commands=no is unknown; allowed are") {
		t.Errorf("the error is %v", err)
	}
}

func TestBothLanguagesFoldTheSameCommands(t *testing.T) {
	for _, en := range Own("en").All() {
		zh := en.In("zh")
		for i := range en.Steps {
			if a, b := &en.Steps[i], &zh.Steps[i]; a.ShowsCommands() != b.ShowsCommands() {
				t.Errorf("%s, step %d: the commands are shown in English: %t, in Chinese: %t", en.Name, i+1, a.ShowsCommands(), b.ShowsCommands())
			}
		}
	}
}
