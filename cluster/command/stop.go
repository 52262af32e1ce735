package command

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/condition"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Stop says at which steps a breakpoint stops. Exactly one field is set.
type Stop struct {
	// Condition stops at the steps that make it true.
	Condition *condition.Condition
	// Event is one of StopEvents.
	Event string
	// Point is a message, a stage, a field of a Ready, an entry or a line of code.
	Point *stoppoint.Point
}

// The kinds of events at which a breakpoint can stop.
const (
	Election        = "election"
	Commit          = "commit"
	Acknowledgement = "acknowledgement"
)

// StopEvents are all of these kinds.
var StopEvents = []string{Election, Commit, Acknowledgement}

// String returns the argument of "breakpoint".
func (s Stop) String() string {
	switch {
	case s.Point != nil:
		return s.Point.String()
	case s.Condition != nil:
		return s.Condition.String()
	}
	return s.Event
}

// aStop is the type of an argument that is a Stop.
var aStop = &Type{
	allowed:    say.Word("a message, stage, field, line or condition, such as MsgSnap, refused MsgApp, ConfChange, send on 2 or leader == 2"),
	readLine:   readStop,
	write:      func(value any) string { return value.(Stop).String() },
	candidates: stopWords,
}

// onlyWords matches a text without the operators and calls of a condition.
var onlyWords = regexp.MustCompile(`^[\pL\d][\pL\d .:-]*$`)

// readStop tries a point last, so that each event and each condition keeps its meaning.
func readStop(rest string, v *view.View) (any, string, error) {
	text := strings.Trim(cutComment(rest, conditionParts), blanks)
	if slices.Contains(StopEvents, text) {
		return Stop{Event: text}, "", nil
	}
	c, after, conditionErr := aCondition.readLine(rest, v)
	if conditionErr == nil {
		return Stop{Condition: c.(*condition.Condition)}, after, nil
	}
	readNode := func(word string) (view.NodeID, error) { return readNodeOfStop(word, v) }
	p, err := stoppoint.Parse(text, readNode)
	if p != nil {
		return Stop{Point: p}, "", nil
	}
	first, _, _ := strings.Cut(text, " ")
	_, valueErr := condition.CompileExpression(text)
	event := say.Intended(first, StopEvents)
	mayBeFunction := runsProgram(v) && event == "" && valueErr != nil
	if p, err := stoppoint.ParseFunction(text, mayBeFunction, readNode); p != nil || err != nil {
		return Stop{Point: p}, "", err
	}
	switch {
	case event != "":
		err = say.Errorf(`%s; try "breakpoint %s"`, cannotStopAt(text), event)
	case err != nil:
	case onlyWords.MatchString(text) && valueErr != nil: // the error for a value shows how to compare it
		err = say.Errorf(`%s; give a message, stage, field, line or condition, as in "breakpoint MsgSnap"`, cannotStopAt(text))
	case strings.Contains(strings.ToLower(text), "reject"):
		err = say.Errorf(`%s; try "breakpoint %s"`, conditionErr, "refused MsgApp")
	default:
		err = say.Errorf(`%s; try "breakpoint %s"`, conditionErr, "leader == 2")
	}
	return nil, "", err
}

// readNodeOfStop reads the word after "on". A role stands for the node that has it now. v is nil without a cluster.
func readNodeOfStop(word string, v *view.View) (view.NodeID, error) {
	if v != nil && v.Find(word) != 0 {
		return v.Find(word), nil
	}
	if i := slices.IndexFunc(roles, func(r role) bool { return r.word == word }); i >= 0 {
		if v == nil || roles[i].find(v) == 0 {
			return 0, say.Errorf("%s", roles[i].absence)
		}
		return roles[i].find(v), nil
	}
	id, err := readNode(word)
	if err != nil {
		return 0, stoppoint.NoSuchNode(word)
	}
	return id, nil
}

func cannotStopAt(text string) *say.Text {
	return say.New("raftviz cannot stop at %q", say.Cut(text, 40))
}

// stopWords completes a Stop.
func stopWords(v *view.View, before []string) []string {
	text := strings.Trim(before[0], blanks)
	head, wantsNode := strings.CutSuffix(text, " on")
	p, _ := stoppoint.Parse(head, readNode)
	switch {
	case text == "":
		return slices.Concat(StopEvents, stoppoint.Words(), aCondition.candidates(v, before))
	case text == "refused":
		return stoppoint.WordsAfterRefused()
	case p == nil:
		return aCondition.candidates(v, before)
	case p.Node() != 0:
		return nil
	case wantsNode:
		return nodeWords(v, exists)
	}
	return []string{"on"}
}
