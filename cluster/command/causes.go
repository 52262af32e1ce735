package command

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file has the arguments of "why", and the commands about calls into raft.

var subjectWords = []string{"leader", "commit", "put", "read", "election", "ready", "message"}

// aSubject is the type of the first argument of "why": a word such as "leader", "ready N", or a node.
var aSubject = &Type{
	allowed: say.New("leader, commit, put, read, election, ready, message or a node; %s", nodesAllowed),
	zero:    "",
	names:   true,
	read:    readSubject,
	write:   func(value any) string { return value.(string) },
	candidates: func(v *view.View, before []string) []string {
		switch strings.Join(before, " ") {
		case "":
			return append(slices.Clone(subjectWords), nodeWords(v, exists)...)
		case "ready":
			return nodeWords(v, exists)
		case "message":
			return numbersInFlight(v)
		}
		return nil
	},
}

// looksLikeKey reports whether a word after the subject is none of the other arguments of "why".
func looksLikeKey(word string) bool {
	_, err := strconv.Atoi(word)
	return err != nil && !strings.HasPrefix(strings.ToLower(word), "more")
}

func readSubject(words []string) (value any, n int, err error) {
	switch word := words[0]; {
	case word == "ready" && len(words) > 1:
		id, err := readNode(words[1])
		return "ready " + writeNode(id), 2, err
	case (word == "put" || word == "read") && len(words) > 1 && looksLikeKey(words[1]):
		return word, 1, say.Errorf(`means the last one; for a key, use "trace KEY"`)
	case word == "timeout": // the answer begins with the timer that has started the election
		return "election", 1, nil
	case slices.Contains(subjectWords, word):
		return word, 1, nil
	}
	id, err := readNode(words[0])
	if err != nil {
		err = say.Errorf("%w; other subjects are leader, commit, put, read, election, ready and message", err)
	}
	return writeNode(id), 1, err
}

func numbersInFlight(v *view.View) []string {
	if v == nil {
		return nil
	}
	return say.Each(v.Messages, func(m view.InFlight) string { return strconv.Itoa(m.ID) })
}

// anIndexOrMessage is the type of the second argument of "why". The screen shows the number of a message as #10.
var anIndexOrMessage = oneWord(number(1, setting.MaxEntries).allowed, 0,
	func(word string) (int, error) {
		return readNumber(strings.TrimPrefix(word, "#"), 1, setting.MaxEntries)
	}, strconv.Itoa)

// whyReady returns the output of "why ready". node is "" if the user has named none.
func whyReady(l *cluster.Lab, at int, node string, number int) (say.Sayer, error) {
	id, _ := readNode(node)
	if _, err := nodeOf("why", &l.Step(at).View, id); id != 0 && err != nil {
		return nil, err
	}
	if number > 0 {
		return readycause.WhyNumberedReady(l.Kept(), at, id, number), nil
	}
	return readycause.WhyReady(l.Kept(), at, id), nil
}

// whyLeader returns the output of "why leader". A number after it has no meaning. It is no error, because a stored
// lesson can have it, and a command that fails would stop that lesson.
func whyLeader(l *cluster.Lab, at, number int) say.Sayer {
	if number == 0 {
		return whySubject(l, at, whycause.Subject{})
	}
	var lines say.Lines
	lines.Linef(`the number %d is ignored; for an earlier step, use "goto" first`, number)
	lines.Append(why.Leader(l.Kept(), at, l.Settings()))
	return about(whycause.Subject{}, &lines)
}

func whyMessage(l *cluster.Lab, at, number int) (say.Sayer, error) {
	if number == 0 {
		return nil, say.Errorf("why: %w", missing("NUMBER", "why message NUMBER"))
	}
	e, err := readycause.WhyMessage(l.Kept(), at, number)
	if err != nil {
		return nil, err
	}
	return &whycause.Answer{Plain: &e.Summary, Ground: e.Sender, Facts: e.Calls, FactsHaveGround: true}, nil
}

// aStepOrShown is the type of an optional step. It is -1 if it is left out.
var aStepOrShown = oneWord(number(0, maxPlace).allowed, -1, func(word string) (int, error) { return readNumber(word, 0, maxPlace) }, strconv.Itoa)

var stackSpec = &Spec{
	Name:  "stack",
	alias: "bt",
	Params: []Param{
		{Name: "STEP", Type: aStepOrShown, Optional: true},
		{Key: "frame", Name: "NUMBER", Type: number(1, maxPlace), Optional: true, Doc: "the frame whose source is shown"},
	},
	Summary: "print the functions and lines of raft that ran in a step",
	Help: "raftviz replays the lab up to STEP, or up to the shown step. It notes raft's stack and the length of its message " +
		"queue whenever raft calls its Storage or its Logger. Code that calls neither is not seen. The source comes from Go's " +
		`module cache. "bt" is short for "stack".`,
	Examples: []string{"stack", "stack 0", "stack 0 frame=2"},
	guessed:  "backtrace where frame",
	traits:   traits{onAnySteps, TracesStep, keepsClock, causesNoFault, needsReplays},
	Look: func(*cluster.Lab, int, Args) (say.Sayer, error) { // a session replays instead
		return say.Line("these steps cannot be replayed here, so their stacks are not known"), nil
	},
}
