package subject

import (
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/ui/lang"
)

// TestTheCaptionAnswersTheLastCommand reads cases with a line of commands, and then a line for each voice. The words before
// its "|" are for Situation.with, and the others for voiceOf. The flag -rewrite writes the present captions into the file.
func TestTheCaptionAnswersTheLastCommand(t *testing.T) {
	t.Parallel()
	topics := []string{Nothing: "nothing", Step: "step", Story: "story", Example: "example", Ready: "Ready", Idle: "idle", "tick", "timers"}
	datadriven.RunTest(t, "testdata/captions.txt", func(t *testing.T, d *datadriven.TestData) (out string) {
		lines := strings.Split(d.Input, "\n")
		s, _ := after(t, lines[0])
		commands := labtest.Lines(lines[0])
		for _, line := range lines[1:] {
			words, voice, _ := strings.Cut(line, "|")
			c := s.with(words).Subject().Caption(voiceOf(commands[len(commands)-1], voice))
			out += Sentences(line, "->", topics[c.Topic]+":", c.Text("")) + "\n"
		}
		return out
	})
}

// voiceOf returns the voice after a command, with the parts that some words name.
func voiceOf(typed, words string) Voice {
	has := func(word string) bool { return slices.Contains(strings.Fields(words), word) }
	v := Voice{Language: lang.English, Arrival: Arrival{Line: command.Read(typed), ByKey: has("key"), StoodStill: has("still")}, UnpinKey: "P", Narrates: has("narrates")}
	for word, text := range map[string]*string{"story": &v.Story, "news": &v.News, "example": &v.Example} {
		if has(word) {
			*text = "<" + word + ">"
		}
	}
	return v
}

func TestALongCaptionLeavesOutItsOptionalPart(t *testing.T) {
	t.Parallel()
	first := strings.Repeat("x", 137)
	c := Caption{first: first, optional: "o", last: "l"}
	for advice, want := range map[string]string{"": " o l", "abc": " o l abc", "abcd": " l abcd"} {
		if got := strings.TrimPrefix(c.Text(advice), first); got != want {
			t.Errorf("with the advice %q, the caption ends with %q, want %q", advice, got, want)
		}
	}
	if !c.HasRoom("a", "b") || c.HasRoom("a", "bc") {
		t.Error("a caption must have room for 145 columns, and no more")
	}
}
