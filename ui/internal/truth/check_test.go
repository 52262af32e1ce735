package truth

import (
	"fmt"
	"reflect"
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// speaker is a part of raftviz that says things about a cluster.
type speaker struct {
	name string
	// source has the files, or the folders with a final slash, whose texts all need a check.
	source []string
	// steps is the number of steps of a seeded run about which the speaker is asked.
	steps int
	// speak makes raftviz print its texts about a step, each time within a call of moment.listen.
	speak func(m *moment)
	// checks has the check of each text, by its format.
	checks checks
}

// speakers has all speakers. The file of each one adds it.
var speakers []*speaker

type checks map[string]check

// and returns c with the checks of other tables.
func (c checks) and(others ...checks) checks {
	for _, other := range others {
		for format, check := range other {
			if _, ok := c[format]; ok {
				panic(fmt.Sprintf("%q has two checks", format))
			}
			c[format] = check
		}
	}
	return c
}

// check decides whether a statement is true.
type check struct {
	kind  checkKind
	holds func(s *statement) bool
	// source is the place in raft or in the paper that a general statement rests on.
	source string
}

type checkKind uint8

const (
	kindFact checkKind = iota + 1
	kindPrediction
	kindGeneral
	kindWording
	kindElsewhere
)

// fact checks a statement about the past or the present. holds reads the recorded steps.
func fact(holds func(s *statement) bool) check { return check{kind: kindFact, holds: holds} }

// prediction checks a statement about the future. holds tries it on a branch.
func prediction(holds func(s *statement) bool) check {
	return check{kind: kindPrediction, holds: holds}
}

// general checks a statement about Raft. source names the function of raft or the section of the paper, and applies
// reports whether the cluster is in the situation that the statement is about.
func general(source string, applies func(s *statement) bool) check {
	return check{kind: kindGeneral, holds: applies, source: source}
}

// wording returns the checks of texts that claim nothing by themselves: headings, names of keys, and the words that join
// other texts.
func wording(formats ...string) checks {
	return allOf(formats, check{kind: kindWording, holds: func(*statement) bool { return true }})
}

// elsewhere returns the checks of texts about live clusters or recordings. They are false in a lab, where nothing is
// unknown.
func elsewhere(formats ...string) checks {
	return allOf(formats, check{kind: kindElsewhere, holds: func(*statement) bool { return false }})
}

// inLessons returns the checks of texts that only a lesson's picture has. Package lessons tests them.
func inLessons(formats ...string) checks { return elsewhere(formats...) }

func allOf(formats []string, c check) checks {
	all := checks{}
	for _, format := range formats {
		all[format] = c
	}
	return all
}

// topic says what a speaker was asked about. A speaker sets the fields that it needs.
type topic struct {
	// asked is the question for the report: "why 2 5", "view ready".
	asked string
	id    view.NodeID
	index uint64
	// more is anything else that the checks of the speaker need.
	more any
}

// statement is one text that a speaker has printed about a step.
type statement struct {
	*moment
	topic
	format string
	// args has the arguments for a check: see splitPlaces. printed has them as the format needs them.
	args, printed []any
	// earlier and later are the other texts of the same answer, in the order in which they were printed.
	earlier, later []*statement
	// void is set by a check if the branch could not try the prediction: see branch.overtaken.
	void bool
	// detail is set by a check that can say more about a false statement.
	detail string
}

func (s *statement) String() string { return say.Printer{}.Sprintf(s.format, s.printed...) }

// splitPlaces returns arguments in which each place in a log is two numbers: its term and its index.
func splitPlaces(args []any) (split []any) {
	for _, arg := range args {
		if at, ok := arg.(raftlog.Position); ok {
			split = append(split, at.Term, at.Index)
		} else {
			split = append(split, arg)
		}
	}
	return split
}

// after returns the nearest earlier statement that has one of the formats, nil for none. It tells a check what "it" is.
func (s *statement) after(formats ...string) *statement {
	for _, other := range slices.Backward(s.earlier) {
		if slices.Contains(formats, other.format) {
			return other
		}
	}
	return nil
}

// within returns the nearest statement that has one of the formats, and has s among its arguments. It is nil for none.
func (s *statement) within(formats ...string) *statement {
	for i, other := range slices.Backward(s.earlier) {
		if slices.Contains(formats, other.format) && i+other.size() > len(s.earlier) {
			return other
		}
	}
	return nil
}

// size returns the number of texts in a statement, with itself.
func (s *statement) size() (texts int) {
	say.Printed = func(string, []any) { texts++ }
	defer func() { say.Printed = nil }()
	_ = s.String()
	return texts
}

// nodeID returns argument i, which is a node's ID or the printed form of one: "n2".
func (s *statement) nodeID(i int) view.NodeID {
	ids := s.nodeIDs(i)
	if len(ids) != 1 {
		panic(fmt.Sprintf("argument %d of %q is not one node: %v", i, s.format, s.args[i]))
	}
	return ids[0]
}

// nodeIDs returns the nodes that argument i lists. The nodes of a run have no names.
func (s *statement) nodeIDs(i int) (ids []view.NodeID) {
	if id, ok := s.args[i].(view.NodeID); ok {
		return []view.NodeID{id}
	}
	text := s.text(i)
	for at := range len(text) - 1 {
		if digit := text[at+1]; text[at] == 'n' && '1' <= digit && digit <= '9' {
			ids = append(ids, view.NodeID(digit-'0'))
		}
	}
	return ids
}

// node returns the node that argument i names, nil if it was never started.
func (s *statement) node(i int) *view.Node { return s.v.Node(s.nodeID(i)) }

// subject returns the node that the speaker was asked about.
func (s *statement) subject() *view.Node { return s.v.Node(s.id) }

// number returns argument i, which is an integer of any type.
func (s *statement) number(i int) uint64 {
	value := reflect.ValueOf(s.args[i])
	if value.CanInt() {
		return uint64(value.Int())
	}
	return value.Uint()
}

// int is number for counts and steps.
func (s *statement) int(i int) int { return int(s.number(i)) }

// text returns argument i in English.
func (s *statement) text(i int) string { return say.Printer{}.Say(s.args[i]) }

// part returns argument i, which is a *say.Text, as a statement.
func (s *statement) part(i int) *statement {
	text := s.args[i].(*say.Text)
	return &statement{moment: s.moment, topic: s.topic, format: text.Format, args: splitPlaces(text.Args), printed: text.Args}
}
