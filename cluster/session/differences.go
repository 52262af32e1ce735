package session

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A session of the first format begins with firstHeader. After each command it has a line that matches stateLine.
const firstHeader = "# raftviz session 1\n"

var stateLine = regexp.MustCompile(`^#= step (\d+) [0-9a-f]{8}: (.*) ~[0-9a-f]{8}$`)

// stateDifference compares v with the state that a file of the first format has after a command. after has the
// lines after the command. The result is nil if they agree, or if the file has no state there.
func stateDifference(after []string, v *view.View) *say.Text {
	for _, line := range after {
		if !strings.HasPrefix(line, "#= ") {
			break
		}
		match := stateLine.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		was, now := append(strings.Split(match[2], " | "), "step "+match[1]), stateParts(v)
		for i := range min(len(was), len(now)) {
			if was[i] != now[i] {
				return say.New("%q was saved as %q", now[i], was[i])
			}
		}
	}
	return nil
}

// stateParts describes a view in the words of the first format.
func stateParts(v *view.View) (parts []string) {
	for _, n := range v.Nodes {
		role := n.Role.String()
		if !n.Up {
			role = "down"
		}
		parts = append(parts, fmt.Sprintf("%v %s, term %d, log %d, commit %d, applied %d", n.ID, role, n.Term, n.Log.Last(), n.Commit, n.Applied))
	}
	return append(parts, fmt.Sprintf("tick %d, %d in flight", v.Tick, len(v.Messages)), fmt.Sprint("step ", v.Step))
}
