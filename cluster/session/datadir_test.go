package session

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestADataDirectoryKeepsTheVersionsOfRaft(t *testing.T) {
	t.Parallel()
	const settled = "; until leader != 0; settle"
	for name, c := range map[string]struct {
		runs []string
		want string
	}{
		"one version":       {[]string{"cluster raft=3.7" + settled, "settle"}, "3.7 3.7 3.7"},
		"other settings":    {[]string{"cluster raft=3.7" + settled, "cluster prevote=true", "settle"}, "3.7 3.7 3.7"},
		"a mixed cluster":   {[]string{"cluster raft=3.7,3.5" + settled, "settle"}, "3.7 3.5 3.5"},
		"a rolling upgrade": {[]string{"cluster" + settled + "; crash 2; restart 2 raft=3.7", "settle"}, "3.5 3.7 3.5"},
		"a new member":      {[]string{"cluster raft=3.7" + settled, "settle" + settled + "; add 4"}, "3.7 3.7 3.7 3.7"},
		"given logs":        {[]string{"cluster raft=3.7; given 1 log=1; settle", "settle"}, "3.7 3.7 3.7"},
		"a named version":   {[]string{"cluster raft=3.7" + settled, "cluster raft=3.5"}, "3.5 3.5 3.5"},
		"the last one":      {[]string{"cluster raft=3.7" + settled, "cluster raft=3.5", "settle"}, "3.5 3.5 3.5"},
	} {
		dir := t.TempDir()
		var versions []string
		for _, script := range c.runs {
			s := New(dir)
			for _, line := range labtest.Lines(script) {
				if _, err := s.Do(line); err != nil {
					t.Fatalf("%s: %s: %v", name, line, err)
				}
			}
			versions = say.Each(s.View().Nodes, func(n *view.Node) string { return n.Raft.String() })
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
		}
		if got := strings.Join(versions, " "); got != c.want {
			t.Errorf("%s: the nodes run raft %s, want %s", name, got, c.want)
		}
	}
}
