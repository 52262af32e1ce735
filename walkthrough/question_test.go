package walkthrough

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func TestNodesAndNumbersHaveTheirNaturalOrder(t *testing.T) {
	for _, tt := range []struct{ fence, written, want string }{
		{"", "n3|nobody|n1, the leader|n2", "n1, the leader|n2|n3|nobody"},
		{"", "up to 10|up to 9|up to 0", "up to 0|up to 9|up to 10"},
		{"", "n1 和 n2|只有 n2|只有 n1", "只有 n1|只有 n2|n1 和 n2"},
		{"ordered", "none|one|two|many", "none|one|two|many"},
	} {
		source := "## A\n\n```question " + tt.fence + "\nWho?\n"
		for i, text := range strings.Split(tt.written, "|") {
			source += fmt.Sprintf("- %s :: leader == %d\n", text, i)
		}
		l := lesson(t, source+"```\n\n```raft\nsettle\n```\n")
		for seed := range 20 {
			l.shuffle(seed)
			if got := strings.Join(say.Each(l.Steps[0].Question.Options, func(o Option) string { return plain(o.Text) }), "|"); got != tt.want {
				t.Fatalf("seed %d: the options are %s, want %s", seed, got, tt.want)
			}
		}
		p, _ := OpenProgress("")
		p.Set(l, Reached{Answers: map[string]int{"0": 1}})
		if got := p.Of(l).Chosen["0"]; got != "leader == 0" {
			t.Errorf("%s: the saved answer 1 is %q, want the first option of the file", tt.written, got)
		}
	}
}

func TestTheSetupEndsOnceBetweenCommands(t *testing.T) {
	for _, lines := range []string{"---\nsettle", "settle\n---\nsettle\n---\nsettle"} {
		_, err := Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\n+++\n## A\n```raft\n"+lines+"\n```\n")
		if err == nil || !strings.Contains(err.Error(), "unexpected ---") {
			t.Errorf("%q has the error %v", lines, err)
		}
	}
}

func TestAWrongCommandBesideTheEndOfTheSetupGetsOneError(t *testing.T) {
	for _, lines := range []string{"settel\n---\nsettle", "settle\n---\nsettel"} {
		_, err := Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\n+++\n## A\n```raft\n"+lines+"\n```\n")
		if err == nil || !strings.Contains(err.Error(), "settel") || strings.Contains(err.Error(), "---") {
			t.Errorf("%q has the error %v", lines, err)
		}
	}
}
