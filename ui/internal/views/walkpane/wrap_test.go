package walkpane

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

func join(ps []paint.Piece) (text string) {
	for _, p := range ps {
		text += p.Text
	}
	return text
}

func TestARowEndsAtACommaABlankOrAParenthesis(t *testing.T) {
	for code, want := range map[string]string{
		"save(a, b)":                   "save(a, b)",
		"save(hard, a + b + c)":        "save(hard,|a + b + c)",
		"a := alpha + beta + gamma":    "a := alpha +|beta + gamma",
		"transport.Send(messagesOfIt)": "transport.Send(|messagesOfIt)",
		"a 0123456789abcdefgh":         "a 0123456789abcd|efgh",
	} {
		var got []string
		for _, row := range Wrap([]paint.Piece{paint.Plain(code)}, 16, 14) {
			got = append(got, join(row))
		}
		if strings.Join(got, "|") != want {
			t.Errorf("%s: the rows are %q, want %q", code, got, want)
		}
	}
}

func TestWrappingKeepsEachSignWithItsStyle(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	words := []string{"a", ", ", " ", "(", "name", "键值", "\x1b", "é", "0123456789abcdef"}
	signs := func(ps []paint.Piece) (all []paint.Piece) {
		for _, p := range ps {
			for _, r := range strings.ReplaceAll(p.Text, " ", "") {
				all = append(all, paint.In(p.Style, string(r)))
			}
		}
		return all
	}
	for range 500 {
		var ps, wrapped []paint.Piece
		for range random.IntN(20) {
			ps = append(ps, paint.In(paint.Text+grid.Style(random.IntN(3)), words[random.IntN(len(words))]))
		}
		width := 4 + random.IntN(20)
		for _, row := range Wrap(ps, width, width) {
			if wrapped = append(wrapped, row...); paint.Width(row) > width {
				t.Fatalf("%q is wider than %d", join(row), width)
			}
		}
		if !slices.Equal(signs(wrapped), signs(ps)) {
			t.Fatalf("%v has become %v", ps, wrapped)
		}
	}
}
