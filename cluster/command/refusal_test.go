package command

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// withArgument returns the lines in which a text replaces one word of an example, follows it, or is the value of an option.
func withArgument(s *Spec, text string) (lines []string) {
	for _, example := range s.Examples {
		words := strings.Fields(example)
		for i, word := range words {
			for _, changed := range []string{text, word + text, word + " " + text} {
				lines = append(lines, strings.Join(slices.Concat(words[:i], []string{changed}, words[i+1:]), " "))
			}
		}
	}
	for _, p := range s.Params {
		lines = append(lines, s.Examples[0]+" "+p.with(text), s.Name+" "+p.with(text))
	}
	return lines
}

func TestNoRefusalRepeatsALongArgument(t *testing.T) {
	t.Parallel()
	const count, maxRepeated = 250, 200
	for _, part := range labtest.Sample([]string{"x", "9", "1,", "1 "}, 2) {
		for _, s := range Specs() {
			for _, line := range withArgument(s, strings.Repeat(part, count)+"1") {
				if _, err := Parse(line); err != nil && strings.Contains(err.Error(), strings.Repeat(part, maxRepeated)) {
					t.Errorf("%.30s…: %.80s…", line, err)
					break
				}
			}
		}
	}
}

func TestANestedFirstIsRefusedOnce(t *testing.T) {
	const want = `first: cannot run "first"; commands that act on the cluster are allowed`
	if _, err := Parse(strings.Repeat("first 1 ", 50) + "settle"); err == nil || err.Error() != want {
		t.Errorf("the error is %.200v, want %s", err, want)
	}
}
