package command

import (
	"cmp"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/internal/givenlogs"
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
		{Name: "N", Type: aNode, Optional: true},
		{Key: "logs", Name: "LOGS", Type: logList, Optional: true},
		{Key: "log", Name: "1,1,2", Type: termList, Optional: true},
		{Key: "term", Name: "TERM", Type: number(1, maxGivenTerm), Optional: true},
		{Key: "vote", Name: "M", Type: aNode, Optional: true},
		{Key: "commit", Name: "I", Type: number(0, maxGivenEntries), Optional: true},
	},
	Summary: "give the nodes their logs, terms, votes and commit indexes, before the first step",
	Help: `A log has the term of each entry from index 1, as in the Raft paper. No entries list the members. "logs" gives ` +
		`each node its log, and "term" then defaults to the highest term of any entry. "given N" is for one node. Its log and ` +
		`its term default to those from "logs", or else to an empty log and the term of its last entry. Some states that Raft ` +
		"cannot reach are refused, but not all.",
	checkArgs: checkGiven,
	Examples:  []string{"given logs=1,1,2 | 1,1 | -", "given 1 log=1,1,2,2", "given 2 log=1,1,2 term=3 vote=3 commit=2"},
	traits:    traits{onNodes, GivesState, keepsClock, causesNoFault, needsChangedFiles},
	Run:       func(*cluster.Lab, Args) error { return cluster.ErrGivenLate }, // only a session can replace its Lab
}

// checkGiven returns an error unless the arguments are either for one node or for all.
func checkGiven(s *Spec, a Args) error {
	n := Given(a)
	isForOneNode := n.ID != 0 || n.Log != nil || n.Vote != 0 || n.Commit != 0
	switch {
	case n.Logs == nil && n.ID == 0:
		return say.Errorf("N or logs= is missing; usage: %s", s.Usage())
	case n.Logs != nil && isForOneNode:
		return say.Errorf(`logs= is for all nodes, and allows only term=; for one node, add a line such as "given 2 vote=3"`)
	}
	return nil
}

// emptyLog stands for a log without entries.
const emptyLog = "-"

// logList is the logs of all nodes, "1,1,2 | 1,1 | -". The spaces are optional.
var logList = &Type{
	allowed:    say.Word(`a log for each node, separated by "|"; "-" is an empty log`),
	zero:       [][]uint64(nil),
	read:       readLogs,
	write:      func(logs any) string { return strings.Join(say.Each(logs.([][]uint64), writeTerms), " | ") },
	candidates: noCandidates,
}

// readLogs reads the words up to the next argument.
func readLogs(words []string) (_ any, n int, _ error) {
	n = 1
	for n < len(words) && !strings.Contains(words[n], "=") {
		n++
	}
	var logs [][]uint64
	for part := range strings.SplitSeq(strings.Join(words[:n], " "), "|") {
		log, err := readTerms(cmp.Or(strings.TrimSpace(part), emptyLog))
		if err != nil {
			return nil, n, say.Errorf(`has %q, which %w; "|" separates the logs`, say.Excerpt(strings.TrimSpace(part)), err)
		}
		logs = append(logs, log)
	}
	return logs, n, nil
}

// termList is the terms of a log, "1,1,2". Without a text it is nil, as if the argument were left out; emptyLog is not nil.
var termList = oneWord(say.Word("terms separated by commas, such as 1,1,2"), []uint64(nil), readTerms, writeTerms)

func writeTerms(terms []uint64) string {
	if terms != nil && len(terms) == 0 {
		return emptyLog
	}
	return strings.Join(say.Each(terms, func(term uint64) string { return strconv.FormatUint(term, 10) }), ",")
}

func readTerms(word string) (terms []uint64, err error) {
	switch word {
	case "":
		return nil, nil
	case emptyLog:
		return []uint64{}, nil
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
func Given(a Args) givenlogs.Node {
	return givenlogs.Node{
		ID: a.Node("N"), Log: a["log"].([]uint64), Logs: a["logs"].([][]uint64),
		Term: uint64(a.Int("term")), Vote: a.Node("vote"), Commit: uint64(a.Int("commit")),
	}
}
