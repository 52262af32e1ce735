package diagnose

import (
	"strings"
	"testing"
)

func TestALeadershipEndsWithItsProcess(t *testing.T) {
	const alone = "a1 0 starts\n a1 1 leads 2\n"
	for name, story := range map[string]string{
		"a slow restart":            alone + "a1 30 starts\n a1 37 leads 3",
		"a slow start after a stop": alone + "a1 20 stops\n a1 30 starts\n a1 50 leads 3",
		"another member leads then": alone + "a1 30 starts\n a1 37 follows b1 3",
	} {
		r := Of(sketch(t, story))
		if len(r.Incidents) != 1 || r.Incidents[0].NewTerm != 3 || strings.Contains(flat(r), "the others") {
			t.Errorf("%s: want one incident with the new term, got\n%s", name, r)
		}
	}
}
