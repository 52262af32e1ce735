package screen

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func TestTheScreenWarnsOfGivenTermsThatAllowASecondLeader(t *testing.T) {
	for script, want := range map[string]int{
		"given 1 log=1,2":                 1,
		"given 1 log=1,2; crash 1":        1,
		"given 1 log=1; given 2 log=1":    0,
		"given logs=1,2 | 1 | -; crash 1": 0,
	} {
		p := openAtHome(t, 80, 24)
		p.Press(":cluster", "enter")
		p.Send(func() { p.M.runScript(labtest.Lines(script), false) })
		if got := strings.Count(p.M.Status.Current().Note, "second leader"); got != want {
			t.Errorf("%s: the note is %q", script, p.M.Status.Current().Note)
		}
		if want > 0 {
			p.Shows("warning:", "second leader")
			p.Press(`"`)
			p.Shows("logs=")
		}
	}
}
