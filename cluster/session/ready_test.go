package session

import (
	"errors"
	"testing"
)

func TestConditionsReadEachPartOfAReady(t *testing.T) {
	for _, version := range []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"} {
		doAllLines(t, "cluster catchup=0 "+version, "settle", "campaign 1",
			`until ready(2).hardState.vote == 1`,
			`expect ready(2).mustSync && ready(2).hardState.term == 2 && ready(2).number == node(2).ready`,
			`expect map(ready(2).messages, [.type, .to, .reject]) == [["MsgVoteResp", 1, false]]`,
			`until ready(1).softState.role == "leader"`, `expect ready(1).softState.lead == 1`, "settle",
			"isolate 2", "put x 1", `until any(ready(3).entries, .data == "put x=1")`,
			`expect ready(3).committedEntries == [] && ready(3).softState == nil`,
			`until any(ready(3).committedEntries, .index == 5)`, `expect !ready(3).mustSync`, "settle",
			"read x", `until any(ready(1).readStates, .index == 5 && .context != "")`, "settle",
			"snapshot 1", "heal", "breakpoint ready(2).snapshot != nil", "continue",
			`expect ready(2).snapshot.index == 5 && ready(2).snapshot.term == 2`,
			"run 3", "settle", `expect ready(2) == nil`, "rewind", `expect ready(2).snapshot.index == 5 && node(2).applied == 4`)
	}
}

func TestReadiesHasThoseInTheQueuesOfThreads(t *testing.T) {
	doAllLines(t, "cluster raft=3.7 async=true", "settle", "campaign 1", "settle", "stall 2 9 lane=append",
		"put x 1", "settle", "put x 2", "settle",
		`expect ready(2) == nil && map(filter(readies(2), .entries != []), .entries[0].index) == [5, 6]`)
}

func TestAReadyWithoutStagesLastsOneStep(t *testing.T) {
	doAllLines(t, "cluster raft=3.7 async=true", "settle", "campaign 1", "settle", "read x", "until ready(1).readStates != []",
		"expect node(1).ready == 0 && len(readies(1)) == 1 && ready(2).readStates == []", "tick 2", "expect ready(1) == nil")
}

func doAllLines(t *testing.T, lines ...string) {
	t.Helper()
	s := New("")
	defer s.Close()
	for _, line := range lines {
		if _, err := s.Do(line); err != nil && !errors.As(err, new(*Break)) {
			t.Fatalf("%s: %s: %v", lines[0], line, err)
		}
	}
}
