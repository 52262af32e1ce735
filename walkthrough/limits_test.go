package walkthrough

import (
	"fmt"
	"strings"
	"testing"
)

const (
	tooDeep = "lists and quotes are nested too deeply; allowed are 20 levels"
	tooLong = "the paragraph is too long; allowed are 8 KiB"
)

// stepWith returns a lesson whose only step has this text, from line 10 on.
func stepWith(text string) string { return frontMatter + "## A\n\n" + text + "\n" }

func TestSlowMarkdownIsRefused(t *testing.T) {
	many := func(s string) string { return strings.Repeat(s, 100_000) }
	asked := func(question, explanation string) string {
		return "```question\n" + question + "\n- b :: true\n- c :: false\n> " + explanation + "\n```\n\n```raft\nsettle\n```"
	}
	for name, c := range map[string]struct{ text, want string }{
		"quotes":      {many(">"), "a.md:10: " + tooDeep},
		"lists":       {"a\n\n" + many("- ") + "a", "a.md:12: " + tooDeep},
		"21 levels":   {strings.Repeat("> 1. ", 10) + "> a", "a.md:10: " + tooDeep},
		"brackets":    {many("[a]("), "a.md:10: " + tooLong},
		"heading":     {"## " + many("*a_ "), "a.md:10: " + tooLong},
		"lazy lines":  {"> " + many("abc\n"), "a.md:2058: " + tooLong},
		"references":  {many("[a]: bc\n"), "a.md:1034: " + tooLong},
		"question":    {asked(many("!["), ""), "a.md:11: the text above the options: " + tooLong},
		"explanation": {asked("A?", many(">")), "a.md:11: the explanation: " + tooDeep},
	} {
		if _, err := Parse("a.md", stepWith(c.text)); fmt.Sprint(err) != c.want {
			t.Errorf("%s: the error is %.200v, want %q", name, err, c.want)
		}
	}
}

func TestMarkdownWithinTheLimitsIsRead(t *testing.T) {
	for name, text := range map[string]string{
		"20 levels": strings.Repeat("> 1. ", 10) + "a",
		"paragraph": strings.Repeat("a", maxParagraphBytes-1),
		"code":      "```\n" + strings.Repeat(">", 2*maxParagraphBytes) + "\n```",
		"notes":     "<!-- " + strings.Repeat("a\n", maxParagraphBytes) + "-->",
	} {
		if _, err := Parse("a.md", stepWith(text)); err != nil {
			t.Errorf("%s: %.200v", name, err)
		}
	}
}

// BenchmarkLargestLessons parses lessons of the largest size, with the blocks that need the most time.
func BenchmarkLargestLessons(b *testing.B) {
	full := func(s string) string { return strings.Repeat(s, (maxParagraphBytes-1)/len(s)) + "\n\n" }
	for name, block := range map[string]string{
		"links": full("[a]("), "brackets": full("["), "emphasis": full("*a_ "), "lines": full("a\n"),
		"paragraphs": "a\n\n", "notes": "<!-- a -->\n", "quotes": strings.Repeat(">", maxNesting) + "a\n\n",
	} {
		source := stepWith(strings.Repeat(block, (maxBytes-200)/len(block)))
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if _, err := Parse("a.md", source); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
