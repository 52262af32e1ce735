package screen

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// Without a bootstrap, the first leader has term 1. The second cluster has lost the votes of that term.
func TestAChangeInTerm1LooksLikeOneInTerm2(t *testing.T) {
	t.Parallel()
	const change = "; campaign 1; settle; remove 3; put x 1 nowait"
	digits := regexp.MustCompile(`\d`)
	ringAndCaption := func(s *screen) string {
		rows := strings.Split(s.M.View(), "\n")
		l := s.M.Layout()
		return digits.ReplaceAllString(strings.Join(append(rows[2:l.Header.Y], rows[l.Status.Y:l.Status.Bottom()]...), "\n"), "#")
	}
	first := open(t, 120, 35, labtest.Lines("cluster index=10"+change)...)
	second := open(t, 120, 35, labtest.Lines("cluster index=10; campaign 1; ready 1; drop all"+change)...)
	first.Press("1")
	second.Press("1")
	for range 8 {
		if got, want := ringAndCaption(first), ringAndCaption(second); got != want {
			t.Fatalf("term 1 shows\n%s\nterm 2 shows\n%s", got, want)
		}
		first.Press(")")
		second.Press(")")
	}
}
