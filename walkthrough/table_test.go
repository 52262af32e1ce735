package walkthrough

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func lessonWith(t *testing.T, text string) *Lesson {
	t.Helper()
	l, err := Parse("a.md", frontMatter+"## A\n\n"+text)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestATableKeepsItsCellsInTheHandout(t *testing.T) {
	l := lessonWith(t, "Sizes:\nnodes | *quorum*\n:-: | --:\n`1 \\| 2` | **2**\n5\n")
	const want = "Sizes:\n\n| nodes | *quorum* |\n|---|--:|\n| `1 \\| 2` | **2** |\n| 5 |  |\n"
	if got := l.HandoutIn(say.Printer{}, []int{-1}, func(int) string { return "a.svg" }); !strings.Contains(got, want) {
		t.Errorf("the handout is\n%s\nwant it to have\n%s", got, want)
	}
	if got := plain(l.Steps[0].Before[1].Rows[1][0].Spans); got != "1 | 2" {
		t.Errorf("the cell with a bar is %q", got)
	}
	if got := l.FirstTerms()[0].Before; !slices.Equal(got, []string{"quorum"}) {
		t.Errorf("the terms are %q, want the one of the table", got)
	}
}

func TestATableCannotGiveAnAnswerAway(t *testing.T) {
	l := lessonWith(t, "a | b\n--|--\n1 | leader == 0\n\n```question\nWho?\n- n1 :: leader == 1\n- nobody :: leader == 0\n```\n```raft\nsettle\n```\n")
	if err := l.Steps[0].givesAway(); err == nil {
		t.Error("the condition in the table is not found")
	}
}

func TestATableWithMoreCellsThanBytesStaysAParagraph(t *testing.T) {
	l := lessonWith(t, strings.Repeat("|a", 500)+"\n"+strings.Repeat("|-", 500)+"\n"+strings.Repeat("a\n", 500))
	if b := l.Steps[0].Before[0]; b.Kind != Paragraph {
		t.Errorf("the block is of kind %d, with %d rows", b.Kind, len(b.Rows))
	}
}
