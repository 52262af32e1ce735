package script

import (
	"strings"
	"testing"
)

// The scenario has each command of etcd raft's test scenarios that raftviz can translate.
func TestAScenarioIsTranslatedToCommands(t *testing.T) {
	s, err := Parse("a.txt", `# Text before the first nodes is ignored.
log-level none
----
ok

add-nodes 2 voters=(1, 2) learners=(3) index=10 prevote=true
----
ok (quiet)

# Two lines of
# one comment.
campaign 1
----
----
DEBUG a blank line

stabilize 9
----
----

process-ready 1 2
----
ok

stabilize
----
ok (quiet)

stabilize 2 1 log-level=none
----
ok

deliver-msgs 1 drop=(2,3) type=MsgApp
----
no messages

propose 1 "foo"
----
ok

propose-conf-change 1 v1=true
l4
----
ok

propose-conf-change 1 transition=explicit
v4 l5
r2
----
ok

propose-conf-change 1
----
ok

add-nodes 2
----
ok

raft-log 1
----
ok

raft-log 2
----
ok

raft-state
----
ok

status 1
----
ok

compact 1 11
----
ok

report-unreachable 1 2
----
ok

set-randomized-election-timeout 2 timeout=5
----
ok

tick-heartbeat 1
----
ok

tick-election 2
----
ok

transfer-leadership from=1 to=2
----
ok
`)
	if err != nil {
		t.Fatal(err)
	}
	var got strings.Builder
	for _, l := range s.Lines {
		got.WriteString(l.Command.String() + "\n")
	}
	want := `cluster nodes=2 election=3 prevote=true catchup=1000000000 index=10 voters=1,2 learners=3 linger=1000
note Two lines of one comment.
campaign 1
ready 1
ready 2
settle rounds
settle 2,1 rounds
deliver ->1 MsgApp
drop ->2 MsgApp
drop ->3 MsgApp
put x '"foo"' via 1
add 4 learner
change +4 ~5 -2 explicit via 1
leave-joint via 1
restart 3
show log 1
show log 2
show cluster
show node 1
compact 1 11
unreachable 1->2
timeout 2 5
tick 1
tick 2 3
transfer 2
`
	if got.String() != want {
		t.Errorf("got\n%s\nwant\n%s", got.String(), want)
	}
	if last := s.Lines[len(s.Lines)-1].Number; last != 96 {
		t.Errorf("the last command is at line %d, want 96", last)
	}
}

func TestAScenarioNamesCommandsThatCannotBeTranslated(t *testing.T) {
	const output = "\n----\nok\n\n"
	nodes := "add-nodes 3 voters=(1,2,3) index=2" + output
	for _, tt := range []struct{ name, text, want string }{
		{"each problem once", nodes + "# Why.\nadd-nodes 1 a=1" + output + "add-nodes 1 a=2" + output + "add-nodes 1 b=1" + output,
			"a.txt:6: add-nodes: raftviz has no option a\na.txt:14: add-nodes: raftviz has no option b"},
		{"unknown option", "add-nodes 1 voters=(1) index=2 content=foo" + output, "a.txt:1: add-nodes: raftviz has no option content"},
		{"later nodes", nodes + "add-nodes 1 index=5" + output, "a.txt:5: add-nodes: index= is allowed only for the first nodes; in raftviz a later node starts with an empty disk"},
		{"changes of v1", nodes + "propose-conf-change 1 v1=true\nv2 v3" + output, `a.txt:5: propose-conf-change: v1=true allows one change, not 2`},
		{"change", nodes + "propose-conf-change 1\nu2" + output, `a.txt:5: propose-conf-change: raftviz has no change "u2"; v2, l2 and r2 are allowed`},
		{"too many nodes", nodes + "campaign 10" + output, `a.txt:5: campaign: N "10" is out of range; nodes are 1-9`},
		{"no nodes", "campaign 1" + output, "a.txt:1: campaign: there is no node yet; add-nodes comes first"},
		{"no number", "add-nodes" + output, `a.txt:1: add-nodes: "" is not a number of nodes`},
		{"another test", "committed cfg=(1)" + output, "a.txt:1: committed: unknown command; a file with a line of four dashes is read as a test scenario of etcd raft"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if _, err := Parse("a.txt", tt.text); err == nil || err.Error() != tt.want {
				t.Errorf("got  %v\nwant %s", err, tt.want)
			}
		})
	}
}
