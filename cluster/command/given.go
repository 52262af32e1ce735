package command

import (
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/internal/given"
	"raftviz/cluster/say"
)

// The limits of a given log.
const (
	maxGivenEntries = 1000
	maxGivenTerm    = 1_000_000
)

var givenSpec = &Spec{
	Name: "given",
	Params: []Param{
		{Name: "N", Type: aNode},
		{Key: "log", Name: "1,1,2", Type: termList, Optional: true},
		{Key: "term", Name: "TERM", Type: number(1, maxGivenTerm), Optional: true},
		{Key: "vote", Name: "M", Type: aNode, Optional: true},
		{Key: "commit", Name: "I", Type: number(0, maxGivenEntries), Optional: true},
	},
	Summary: "give a node its log, term, vote and commit index, before the first step",
	Help: `"log" has the term of each entry from index 1, as in the Raft paper. No entries list the members. "term" defaults ` +
		`to the term of the last entry. A node without "given" has an empty log. Some states that Raft cannot reach are ` +
		"refused, but not all.",
	Examples: []string{"given 1 log=1,1,2,2", "given 2 log=1,1,2 term=3 vote=3 commit=2"},
	traits:   traits{onNodes, GivesState, keepsClock, causesNoFault},
	Run:      func(*cluster.Lab, Args) error { return cluster.ErrGivenLate }, // only a session can replace its Lab
}

// termList is the terms of a log, "1,1,2". It can be empty.
var termList = oneWord(say.Word("terms separated by commas, such as 1,1,2"), []uint64(nil), readTerms, func(terms []uint64) string {
	return strings.Join(say.Each(terms, func(term uint64) string { return strconv.FormatUint(term, 10) }), ",")
})

func readTerms(word string) (terms []uint64, err error) {
	if word == "" {
		return nil, nil
	}
	for part := range strings.SplitSeq(word, ",") {
		term, err := readNumber(part, 1, maxGivenTerm)
		if err != nil || len(terms) == maxGivenEntries {
			return nil, say.Errorf("is not a log; allowed are up to %d terms of 1-%d, separated by commas", maxGivenEntries, maxGivenTerm)
		}
		terms = append(terms, uint64(term))
	}
	return terms, nil
}

// Given returns the state in the arguments of the command "given".
func Given(a Args) given.Node {
	return given.Node{
		ID: a.Node("N"), Log: a["log"].([]uint64),
		Term: uint64(a.Int("term")), Vote: a.Node("vote"), Commit: uint64(a.Int("commit")),
	}
}
