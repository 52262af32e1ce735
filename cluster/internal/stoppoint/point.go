// Package stoppoint reads the breakpoints that name something on the screen, and finds the steps at which they stop.
package stoppoint

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Point is a message, a stage, a field of a Ready, a membership change, an entry or a line of code. It is immutable.
type Point struct {
	target
	// node is 0 for any node.
	node view.NodeID
}

// target is a Point without its node. String returns it as Parse reads it.
type target interface {
	fmt.Stringer
	// hits returns what one node does with the target in a step.
	hits(s *view.Step, n *view.Node) []Hit
}

// String returns the point as Parse reads it: "send on 2".
func (p *Point) String() string {
	if p.node == 0 {
		return p.target.String()
	}
	return fmt.Sprintf("%s on %d", p.target, p.node)
}

var (
	onNode     = regexp.MustCompile(`^(.+) on (\S+)$`)
	lineForm   = regexp.MustCompile(`^(?:line |:|(.+\.go):)?(\d{1,9})$`)
	entryForm  = regexp.MustCompile(`^entry ([1-9]\d{0,17})$`)
	plainWords = regexp.MustCompile(`^[\w /-]+$`)
)

// Parse reads a point, in any case. Both results are nil if the text does not look like one.
func Parse(text string, readNode func(word string) (view.NodeID, error)) (p *Point, err error) {
	text, nodeWord := strings.Join(strings.Fields(say.Narrow(text)), " "), ""
	if m := onNode.FindStringSubmatch(text); m != nil {
		text, nodeWord = m[1], m[2]
	}
	p = &Point{target: parseTarget(text)}
	if p.target == nil {
		return nil, explainNearMiss(text)
	}
	if nodeWord != "" {
		if p.node, err = readNode(nodeWord); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// NoSuchNode returns the error for a word after "on" that is no node.
func NoSuchNode(word string) error {
	return refuse(say.New("there is no node %s", say.Cut(word, maxEchoColumns)), "send on 1")
}

// maxEchoColumns limits a user's text in an error.
const maxEchoColumns = 40

// parseTarget returns nil if a text is no target.
func parseTarget(text string) target {
	if m := lineForm.FindStringSubmatch(text); m != nil {
		number, _ := strconv.Atoi(m[2])
		_, file := filepath.Split(m[1])
		return line{file: file, number: number}
	}
	text = strings.ToLower(text)
	if m := entryForm.FindStringSubmatch(text); m != nil {
		index, _ := strconv.ParseUint(m[1], 10, 64)
		return entry(index)
	}
	words := strings.Fields(text)
	others := slices.DeleteFunc(slices.Clone(words), meansRefused)
	if len(words) == 1 && len(others) == 0 {
		return anyRefusal{}
	}
	if len(others) != 1 {
		return nil
	}
	named := findNamed(strings.TrimPrefix(others[0], "rd."))
	if len(words) == 1 {
		return named
	}
	for request, answer := range answers {
		if named == message(request) || named == message(answer) {
			return refusal(request)
		}
	}
	return nil
}

func meansRefused(word string) bool {
	return slices.Contains([]string{"refused", "refuse", "refusal", "rejected", "reject", "rejection"}, word)
}

func meansConfChange(word string) bool {
	return strings.Contains(word, "confchange") || strings.HasPrefix(word, "member") || slices.Contains([]string{"add", "remove", "change"}, word)
}

// namedTargets are those that have a single word.
var namedTargets = slices.Concat(
	say.Each(sentTypes, func(t raftpb.MessageType) target { return message(t) }),
	say.Each(fields, func(f view.ReadyPart) target { return field(f) }),
	[]target{confChange{}},
	say.Each(view.AllStages(), func(s view.Stage) target { return stage(s) }),
)

// findNamed returns nil for an unknown word. The screen often writes a message without "Msg".
func findNamed(word string) target {
	for _, t := range namedTargets {
		if strings.EqualFold(t.String(), word) || strings.EqualFold(t.String(), "Msg"+word) {
			return t
		}
	}
	return nil
}

// Words returns the words with which a point can begin.
func Words() []string { return append(say.Each(namedTargets, target.String), "refused") }

// WordsAfterRefused returns the requests that a node can refuse.
func WordsAfterRefused() (words []string) {
	for request := range answers {
		words = append(words, request.String())
	}
	slices.Sort(words)
	return words
}

// explainNearMiss returns an error with the point that a text may have meant, nil if it resembles none.
func explainNearMiss(text string) error {
	if !plainWords.MatchString(text) {
		return nil
	}
	meant := guessTarget(strings.Fields(strings.ToLower(text)))
	if meant == nil {
		return nil
	}
	return refuse(say.New("raftviz cannot stop at %q", say.Cut(text, maxEchoColumns)), &Point{target: meant})
}

func guessTarget(words []string) target {
	if slices.ContainsFunc(words, meansRefused) {
		return refusal(raftpb.MsgApp)
	}
	if words[0] == "entry" {
		return entry(5)
	}
	for _, word := range words {
		if t := findNamed(say.Intended(word, Words())); t != nil {
			return t
		}
	}
	switch {
	case slices.ContainsFunc(words, meansConfChange):
		return confChange{}
	case strings.HasPrefix(words[0], "msgstorageappend"):
		return stage(view.SaveWAL)
	case strings.HasPrefix(words[0], "msgstorageapply"):
		return stage(view.Publish)
	case strings.HasPrefix(words[0], "msg"):
		return message(raftpb.MsgApp)
	}
	return nil
}

// refuse returns an error with a reason and a form that works.
func refuse(reason *say.Text, instead any) error {
	return say.Errorf(`%s; try "breakpoint %s"`, reason, instead)
}
