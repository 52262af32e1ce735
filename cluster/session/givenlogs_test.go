package session

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestOneLineGivesAllLogsAndTheHighestTerm(t *testing.T) {
	const logs = "given logs=1,1 | 1,3 | -"
	for script, want := range map[string]string{
		logs:                                      "all(1..3, node(#).term == 3) && entry(2, 2).term == 3 && node(3).last == 0",
		"given logs=|1,3| term=5":                 "all(1..3, node(#).term == 5) && node(1).last == 0 && node(2).last == 2",
		"given logs= 1 |1| 1,2":                   "all(1..3, node(#).term == 2)",
		"given logs=-|-|-":                        "all(1..3, node(#).term == 0 && node(#).last == 0)",
		"cluster nodes=1; given logs=-":           "node(1).last == 0",
		"given 1 log=3 vote=2; " + logs:           "node(1).last == 2 && node(1).vote == 0",
		logs + "; given 1 vote=2 commit=1":        "node(1).last == 2 && node(1).term == 3 && node(1).vote == 2 && node(1).commit == 1",
		logs + "; given 1 vote=2; given 1 term=3": "node(1).vote == 0 && node(1).last == 2",
		logs + "; given 1 log=-":                  "node(1).last == 0 && node(1).term == 3",
		logs + "; given 1 log=1,4":                "node(1).term == 4 && node(2).term == 3",
		logs + "; given 1 term=1":                 "node(1).term == 1 && node(1).last == 2",
	} {
		saved, err := newSession(t, append(labtest.Lines(script), "expect "+want)...).Saved()
		if err != nil {
			t.Fatal(err)
		}
		linked, _, err := Shared(saved, Limits{Steps: 100, Line: 1000}, func(int, int) error { return nil })
		if err != nil {
			t.Fatalf("%s: %v", script, err)
		}
		mustDo(t, linked, "expect "+want)
		linked.Close()
	}
}

func TestFigure7InOneLineViolatesNothing(t *testing.T) {
	newSession(t, "cluster nodes=7", "given logs=1,1,1,4,4,5,5,6,6,6 | 1,1,1,4,4,5,5,6,6 | 1,1,1,4 | 1,1,1,4,4,5,5,6,6,6,6 | "+
		"1,1,1,4,4,5,5,6,6,6,7,7 | 1,1,1,4,4,4,4 | 1,1,1,2,2,2,3,3,3,3,3", "crash 1", "run 40", "expect leader != 0 && len(violations) == 0")
}

func TestTheWarningAboutGivenTermsAgreesWithTheNodes(t *testing.T) {
	d := draw.Dice(rand.New(rand.NewPCG(1, 1)).IntN)
	warned := map[bool]int{}
	for range labtest.Size(40, 400) {
		nodes := 2 + d(3)
		lines := []string{fmt.Sprintf("cluster nodes=%d raft=%s", nodes, d.One("3.5", "3.7")), "given 1 log=1,3"}
		for id := 2; id <= nodes; id++ {
			lines = append(lines, fmt.Sprintf("given %d log=%s %s", id, d.One("", "1", "1,1", "1,2", "1,3"),
				d.One("", "", "", "term=3", "term=3 vote=1", "term=3 vote=2", "term=4")))
		}
		s, wins := newSession(t, lines...), false
		for id := range nodes {
			wins = wins || winsTerm(t, s, view.NodeID(id+1), 3)
		}
		if warning := s.Lab().Given().Warning(); wins != strings.Contains(warning.String(), "second leader") {
			t.Errorf("%q: a node wins term 3: %v; the warning is %v", lines, wins, warning)
		}
		warned[wins]++
	}
	if len(warned) != 2 {
		t.Errorf("the states have only one result: %v", warned)
	}
}

// winsTerm lets a node campaign up to a term, and reports whether it leads that term. Nodes of later terms are isolated.
func winsTerm(t *testing.T, s *Session, id view.NodeID, term uint64) (wins bool) {
	lab, err := s.Lab().StartInMemory()
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	lab.Watch(func(step int) error {
		n := lab.Step(step).View.Node(id)
		wins = wins || n.Role == view.Leader && n.Term == term
		return nil
	})
	var lines []string
	for _, n := range lab.View().Nodes {
		if n.Term > term {
			lines = append(lines, "isolate "+n.ID.String())
		}
	}
	for own := lab.View().Node(id).Term; own < term; own++ {
		lines = append(lines, "campaign "+id.String())
	}
	for _, line := range append(lines, "settle") {
		c, err := command.Parse(line)
		if err == nil {
			_, err = c.Do(lab)
		}
		if err != nil && !wins { // a second leader can violate a property
			t.Fatalf("%s: %v", line, err)
		}
	}
	return wins
}
