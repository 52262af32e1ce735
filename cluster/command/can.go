package command

import (
	"regexp"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var canSpec = &Spec{
	Name: "can",
	Params: []Param{
		{Name: questionUsage, Type: aQuestion},
		{Key: "faults", Name: "COUNT", Type: orElse(MaxFaults, number(0, MaxFaults)), Optional: true, Doc: "how many faults the script may cause"},
		{Key: "only", Name: "put,crash", Type: actingCommands, Optional: true, Doc: "the only commands that the script may use, besides those that run the schedule"},
		{Key: "without", Name: "heal,restart", Type: forbiddenMoves, Optional: true, Doc: "commands that the script may not use"},
	},
	Summary: "search with the real nodes for a way to make a condition true",
	Help: `"can" tries elections, requests, faults, snapshots and membership changes from the shown step. A try ends when the ` +
		`condition after "before" holds and the first one does not. A condition on a missing entry is false. The answer is ` +
		`"yes" with a script, "no" with a proof, or "not found", which proves nothing. It can prove that a node is not the next ` +
		`leader, and that an entry is not overwritten. The cluster does not change.`,
	Examples: []string{"can leader == 3 before leader != 0", "can entry(1, 3).term == 3"},
	traits:   traits{onNodes, SearchesFuture, keepsClock, causesNoFault, needsReplays},
	Look: func(*cluster.Lab, int, Args) (say.Sayer, error) { // only a session can replay
		return nil, say.Errorf("can: this needs a lab that can be replayed; a recording runs no nodes")
	},
}

// question is the value of the argument of "can". before can be nil.
type question struct{ wanted, before *condition.Condition }

// questionUsage is the Param.Name of this argument.
const questionUsage = "COND [before COND]"

// Question returns fresh conditions from the arguments of the command "can". before is nil if the line has none.
func Question(a Args) (wanted, before *condition.Condition) {
	q := a[questionUsage].(question)
	if q.before != nil {
		before = q.before.Fresh()
	}
	return q.wanted.Fresh(), before
}

var aQuestion = &Type{
	allowed:  say.Word(`a condition, and optionally "before" and another one`),
	readLine: readQuestion,
	write: func(value any) string {
		q := value.(question)
		if q.before == nil {
			return q.wanted.String()
		}
		return q.wanted.String() + " before " + q.before.String()
	},
	candidates: conditionWords,
}

// beforeClause matches the texts around the first word "before" that is not in a string.
var beforeClause = regexp.MustCompile(`^((?:[^"'\x60]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\x60[^\x60]*\x60)*?)\sbefore\b(.*)$`)

// limitsClause matches the arguments after the conditions. A condition cannot end like this: it has a single = only in
// a string, a comment, or between "let" and a semicolon.
var limitsClause = regexp.MustCompile(`(\s+(faults|only|without)=(?:[\w-]|, *)*)+\s*$`)

func readQuestion(rest string, _ *view.View) (_ any, after string, err error) {
	var q question
	rest = cutComment(rest, conditionParts)
	if at := limitsClause.FindStringIndex(rest); at != nil {
		rest, after = rest[:at[0]], strings.ReplaceAll(rest[at[0]:], ", ", ",")
	}
	if m := beforeClause.FindStringSubmatch(rest); m != nil {
		if q.before, err = condition.Compile(m[2]); err != nil {
			return nil, "", say.Errorf(`after "before": %w`, err)
		}
		rest = m[1]
	}
	if words := strings.Fields(rest); len(words) == 2 && words[0] == "violated" {
		return nil, "", say.Errorf(`"violated" is a command; the condition is: %q in violations`, words[1])
	}
	q.wanted, err = condition.Compile(rest)
	return q, after, err
}
