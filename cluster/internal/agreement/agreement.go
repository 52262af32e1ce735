// Package agreement decides whether members that have applied the same entries give the same answers, and whether these fit
// the log. It asks nobody: the lab collects the answers.
package agreement

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Question is a request with the answer of each node.
type Question struct {
	Nodes   []view.NodeID
	Answers []view.Answer
	// Leader is set if all Nodes can reach it. Only then must they answer, because a read can need the leader.
	Leader view.NodeID
	// Logged has the values that the log allows. It is empty if the log does not decide.
	Logged []string
}

// Wrong returns the nodes whose answers are wrong. byLog is set if the log has decided this. Otherwise these nodes differ
// from the most nodes.
func (q Question) Wrong() (wrong []view.NodeID, byLog bool) {
	counted := q.Counted()
	if len(counted) == 0 {
		return nil, false
	}
	if wrong = q.except(counted, q.fitsLog); len(wrong) > 0 && len(q.Logged) > 0 {
		return wrong, true
	}
	return q.except(counted, q.commonest(counted).Means), false
}

// Counted returns the nodes whose answers count.
func (q Question) Counted() []view.NodeID {
	if q.Leader == 0 || q.servesOnlyOnLeader() {
		return slices.DeleteFunc(slices.Clone(q.Nodes), func(id view.NodeID) bool { return !q.answerOf(id).ShowsStore() })
	}
	return q.Nodes
}

// servesOnlyOnLeader reports whether the leader shows its store, and each follower refuses to.
func (q Question) servesOnlyOnLeader() bool {
	for i, a := range q.Answers {
		isRefusal := a.Status != 0 && !a.ShowsStore()
		if isLeader := q.Nodes[i] == q.Leader; isLeader && !a.ShowsStore() || !isLeader && !isRefusal {
			return false
		}
	}
	return slices.Contains(q.Nodes, q.Leader)
}

func (q Question) answerOf(id view.NodeID) view.Answer { return q.Answers[slices.Index(q.Nodes, id)] }

// except returns the nodes whose answers are not right.
func (q Question) except(nodes []view.NodeID, isRight func(view.Answer) bool) []view.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id view.NodeID) bool { return isRight(q.answerOf(id)) })
}

func (q Question) fitsLog(a view.Answer) bool {
	return a.HasValue() && slices.Contains(q.Logged, a.Body)
}

// commonest returns the answer of the most nodes. If several are as common, it prefers one that shows a store.
func (q Question) commonest(nodes []view.NodeID) view.Answer {
	rank := func(id view.NodeID) int {
		a := q.answerOf(id)
		agreeing := len(nodes) - len(q.except(nodes, a.Means))
		if a.ShowsStore() {
			return 2*agreeing + 1
		}
		return 2 * agreeing
	}
	return q.answerOf(slices.MaxFunc(nodes, func(a, b view.NodeID) int { return rank(a) - rank(b) }))
}

// SayAnswers returns a text like: GET /c gives "2" on n2, and "1" on n1 and n3. The wrong answers come first.
func SayAnswers(nodes []view.NodeID, row *view.ComparedRow) *say.Text {
	q := Question{Nodes: nodes, Answers: row.Answers}
	left := slices.Concat(row.Wrong, slices.DeleteFunc(slices.Clone(nodes), func(id view.NodeID) bool { return slices.Contains(row.Wrong, id) }))
	var parts []*say.Text
	for len(left) > 0 {
		a := q.answerOf(left[0])
		others := q.except(left, a.Means)
		same := slices.DeleteFunc(left, func(id view.NodeID) bool { return slices.Contains(others, id) })
		parts, left = append(parts, say.New("%s on %s", a, SayNodes(same))), others
	}
	text := say.New("%s gives %s", say.Printable(row.Request), SayAll(parts))
	if hidesDifference(row.Answers) {
		return say.New("%s; they differ in the part that is not shown", text)
	}
	return text
}

// hidesDifference reports whether two different answers look the same when they are shortened.
func hidesDifference(answers []view.Answer) bool {
	return slices.ContainsFunc(answers, func(a view.Answer) bool {
		return slices.ContainsFunc(answers, func(b view.Answer) bool { return !a.Means(b) && a.String() == b.String() })
	})
}

// SayVaries says why a GET is not compared.
func SayVaries(request string) *say.Text {
	return say.New("%s cannot be compared, because its answer changes when one node is asked twice", say.OneLine(request))
}

// SayNodes returns "n1", "n1 and n3" or "n1, n2 and n3".
func SayNodes(ids []view.NodeID) say.Sayer {
	last := len(ids) - 1
	if last < 1 {
		return say.Join(ids, "")
	}
	return say.New("%s and %v", say.Join(ids[:last], ", "), ids[last])
}

// SayAll joins the parts of a sentence: "a", "a, and b" or "a, b, and c".
func SayAll(parts []*say.Text) *say.Text {
	all := parts[0]
	for i, part := range parts[1:] {
		if isLast := i == len(parts)-2; isLast {
			return say.New("%s, and %s", all, part)
		}
		all = say.New("%s, %s", all, part)
	}
	return all
}

// Names reports whether a text has a key as a whole word.
func Names(text, key string) bool {
	for at := 0; at < len(text); at++ {
		if strings.HasPrefix(text[at:], key) && !isLetterAt(text, at-1) && !isLetterAt(text, at+len(key)) {
			return true
		}
	}
	return false
}

func isLetterAt(text string, at int) bool {
	if at < 0 || at >= len(text) {
		return false
	}
	c := text[at]
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9'
}
