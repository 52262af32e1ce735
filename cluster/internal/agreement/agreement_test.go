package agreement

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

// question reads answers such as "a 404 0": a value, a status, and no answer.
func question(answers string, leader view.NodeID, logged ...string) Question {
	q := Question{Leader: leader, Logged: logged}
	for i, word := range strings.Fields(answers) {
		a := view.Answer{Status: 200, Body: word}
		if status, err := strconv.Atoi(word); err == nil {
			a = view.Answer{Status: status, Body: fmt.Sprint("an error of node ", i)}
		}
		q.Nodes, q.Answers = append(q.Nodes, view.NodeID(i+1)), append(q.Answers, a)
	}
	return q
}

func TestWrongNamesTheNodesThatDiffer(t *testing.T) {
	for name, tt := range map[string]struct {
		Question
		want string
	}{
		"all agree":                          {question("a a a", 1), "[] false"},
		"all agree with the log":             {question("a a a", 1, "b", "a"), "[] false"},
		"all lack the key":                   {question("404 404 404", 1), "[] false"},
		"one differs":                        {question("a b b", 1), "[n1] false"},
		"the log outvotes two":               {question("a b b", 1, "a"), "[n2 n3] true"},
		"all contradict the log":             {question("404 404 404", 1, "a"), "[n1 n2 n3] true"},
		"an error has the words of the put":  {question("503 a a", 1, "a", "an error of node 0"), "[n1] true"},
		"all refuse a key of the log":        {question("503 503 503", 1, "a"), "[n1 n2 n3] true"},
		"they differ within the log's range": {question("a b b", 1, "a", "b"), "[n1] false"},
		"one does not answer":                {question("a a 0", 1), "[n3] false"},
		"no follower answers":                {question("a 0 0", 1, "a"), "[n2 n3] true"},
		"one of two does not answer":         {question("0 a", 2), "[n1] false"},
		"one follower refuses":               {question("a a 503", 1), "[n3] false"},
		"only the leader serves":             {question("307 a 307", 2, "a"), "[] false"},
		"only the leader serves, wrongly":    {question("307 b 307", 2, "a"), "[n2] true"},
		"the leader was not asked":           {question("503 503", 3, "a"), "[n1 n2] true"},
		"one is cut off":                     {question("a a 0", 0, "a"), "[] false"},
		"nobody leads":                       {question("503 503 503", 0, "a"), "[] false"},
		"nobody leads, and two differ":       {question("a b 503", 0), "[n2] false"},
	} {
		if wrong, byLog := tt.Wrong(); fmt.Sprint(wrong, byLog) != tt.want {
			t.Errorf("%s: got %v %v, want %s", name, wrong, byLog, tt.want)
		}
	}
}

func TestTheWrongAnswersAreToldFirst(t *testing.T) {
	for answers, want := range map[string]string{
		"a b a":     `GET /x gives "b" on n2, and "a" on n1 and n3`,
		"a 404 0 a": `GET /x gives 404 on n2, no answer on n3, and "a" on n1 and n4`,
		"a a a":     `GET /x gives "a" on n1, n2 and n3`,
	} {
		q := question(answers, 1)
		row := view.ComparedRow{Request: "GET /x", Answers: q.Answers}
		row.Wrong, _ = q.Wrong()
		if got := SayAnswers(q.Nodes, &row).String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAKeyIsNamedOnlyAsAWholeWord(t *testing.T) {
	for text, want := range map[string]bool{"/x": true, "/kv/x?a": true, `{"key":"x"}`: true, "/next x": true, "/next": false, "/x1": false, "Zx": false, "ax": false, "x9": false, "x0": false, "xA": false, "xz": false, "": false} {
		if Names(text, "x") != want {
			t.Errorf("%q: got %v", text, !want)
		}
	}
}
