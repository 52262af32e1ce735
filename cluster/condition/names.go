package condition

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
)

// env has the values that a condition can use by name. The tags say each name and its meaning.
type env struct {
	Tick       int       `expr:"tick" doc:"the virtual clock, in ticks"`
	Step       int       `expr:"step" doc:"the number of the last step"`
	Leader     int       `expr:"leader" doc:"the leader with the highest term, or 0"`
	Leaders    []int     `expr:"leaders" doc:"the numbers of all nodes in the role of a leader"`
	Available  bool      `expr:"available" doc:"an estimate of whether a leader can commit, kept for stored files; check leader or the result of a put instead"`
	Term       int       `expr:"term" doc:"the highest term of any node that is up"`
	Messages   []message `expr:"messages" doc:"the messages in flight, oldest first"`
	Violations []string  `expr:"violations" doc:"the names of the violated safety properties"`
	Broken     []string  `expr:"broken" doc:"the names of the rules that a node breaks on purpose"`
	GotStale   bool      `expr:"gotStale" doc:"whether a get has returned a stale value so far, as for the command got-stale"`
	CaughtUp   bool      `expr:"caughtUp" doc:"whether each member is up, follows the leader, and has applied its whole log"`
	Answer     answer    `expr:"answer" doc:"the answer to the last put, get, read or http"`
}

// answer is a view.Answer.
type answer struct {
	Status int    `expr:"status" doc:"its HTTP status, such as 200, 204 or 404; 0 while there is no answer"`
	Body   string `expr:"body" doc:"its body, such as the value of the key"`
}

// String returns the status, and the body in quotes.
func (a answer) String() string { return fmt.Sprintf("%d %q", a.Status, a.Body) }

// node is the value of node(N). Its own fields replace those of record.Node that have the same name in
// a condition. For example, broken is a list here, and one text in JSON. Members are numbers as in
// commands: see view.View.Numbers. So conditions can compare them with 1, 2 and 3, whatever the IDs are.
type node struct {
	record.Node
	record.Configuration
	Number        int               `expr:"id"`
	VotedFor      int               `expr:"vote"`
	Follows       int               `expr:"lead"`
	TransfersTo   int               `expr:"transferee"`
	AllVoters     []int             `expr:"voters"`
	AllOutgoing   []int             `expr:"outgoing"`
	AllLearners   []int             `expr:"learners"`
	LaterLearners []int             `expr:"learnersNext"`
	Broken        []string          `expr:"broken" doc:"the names of the rules that it breaks on purpose"`
	Loop          []string          `expr:"loop" doc:"the stages that it runs for each Ready, in order"`
	Raft          string            `expr:"raft" doc:"the version of raft that it runs, \"3.5\" or \"3.7\""`
	Stalled       bool              `expr:"stalled" doc:"whether it is stalled, after the command stall"`
	KV            map[string]string `expr:"kv" doc:"the keys and values in its store"`
	Progress      map[int]progress  `expr:"progress" doc:"for a leader, the replication progress of each member, by number"`
}

// String returns "n2" for the node with number 2.
func (n *node) String() string { return fmt.Sprintf("n%d", n.Number) }

// message is a message in flight, with the numbers of its sender and its receiver.
type message struct {
	record.Message
	Sender   int `expr:"from"`
	Receiver int `expr:"to"`
	// partial is view.Message.Partial.
	partial bool
}

// String returns "#41 n1->n2 MsgApp".
func (m message) String() string {
	return fmt.Sprintf("#%d n%d->n%d %s", m.ID, m.Sender, m.Receiver, m.Type)
}

// progress is the progress of a member, with its number.
type progress struct {
	record.Progress
	Number int `expr:"id"`
}

// Name is a name that conditions can use.
type Name struct {
	// Name is written as in a condition: "leader", "commit".
	Name string
	// Doc describes the value in a few words.
	Doc string
}

// Scope has the names of one kind of value.
type Scope struct {
	// Of is the kind of value: "node(N)", or "a condition" for names such as leader, which need no
	// value before them.
	Of    say.Word
	Names []Name
	// goType is the value's type in the error messages of expr.
	goType string
}

// These texts describe the functions.
const (
	nodeDoc    say.Word = "node N, 1-9, or its name or ID in quotes; if it was never started, up is false and all other values are empty"
	entryDoc   say.Word = "entry I in the log of node N, or nil"
	readyDoc   say.Word = "the Ready that node N processes now, or nil; the fields of a missing Ready or part are empty"
	readiesDoc say.Word = "ready(N) as a list; in a lab with async, the older Readies that its threads have not finished come first"
)

// Scopes returns all names that a condition can use. Those that need no value before them, such as
// leader, come first. The caller must not change the result.
var Scopes = sync.OnceValue(func() []Scope {
	return []Scope{
		scope[env](say.Word("a condition"),
			Name{"node(N)", string(nodeDoc)},
			Name{"entry(N, I)", string(entryDoc)},
			Name{"ready(N)", string(readyDoc)},
			Name{"readies(N)", string(readiesDoc)}),
		scope[node]("node(N)"),
		scope[progress]("node(N).progress[M]"),
		scope[record.Entry]("entry(N, I)"),
		scope[message](say.Word("a message")), // the catalogue finds texts in calls of say.Word
		scope[ready]("ready(N)"),
		scope[softState]("ready(N).softState"),
		scope[hardState]("ready(N).hardState"),
		scope[snapshot]("ready(N).snapshot"),
		scope[readState]("ready(N).readStates[I]"),
		scope[answer]("answer"),
	}
})

// scope returns the names in the tags of struct T, and the functions.
func scope[T any](of say.Word, functions ...Name) Scope {
	t := reflect.TypeFor[T]()
	names := say.Each(fieldsOf(t), func(f field) Name { return Name{f.name, f.doc} })
	return Scope{of, append(names, functions...), t.String()}
}

// field is a field of a struct that has a name in conditions.
type field struct {
	name, doc string
	index     []int
}

// fieldsOf returns the fields of a struct that conditions can use.
func fieldsOf(t reflect.Type) (fields []field) {
	for _, f := range reflect.VisibleFields(t) {
		next := field{f.Tag.Get("expr"), f.Tag.Get("doc"), f.Index}
		// VisibleFields returns the fields of embedded structs first.
		replaced := slices.IndexFunc(fields, func(f field) bool { return f.name == next.name })
		switch {
		case replaced >= 0:
			next.doc = cmp.Or(next.doc, fields[replaced].doc)
			fields[replaced] = next
		case next.name != "":
			fields = append(fields, next)
		}
	}
	return fields
}

// list returns the names with commas between them.
func (s Scope) list() string {
	return strings.Join(say.Each(s.Names, func(n Name) string { return n.Name }), ", ")
}
