package session

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestConditionsHaveTheAnswerToTheLastRequest(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"put x 1":                            `answer.status == 0`,
		"put x 1; settle":                    `answer.status == 204 && answer.body == ""`,
		"put x 1 nowait":                     `answer.status == 204`,
		"put x 1; settle; put x 2":           `answer.status == 0`,
		"put x 1; get x; settle":             `answer.status == 404`,
		"put x 1; settle; get x via 2":       `answer.status == 200 && answer.body == "1"`,
		"put x 1; settle; read x":            `answer.status == 0`,
		"put x 1; settle; read x; settle":    `answer.body == "1"`,
		"put x 1 via 2; crash 2":             `answer.status == 503`,
		"crash 2; restart 2; read x via 2":   `answer.status == 503 && answer.body contains "knows no leader"`,
		"crash 2; restart 2; put x 1 via 2":  `answer.status == 503`,
		"put x 1; promote 2":                 `answer.status == 0`,
		"http PUT /a%20b 1":                  `answer.status == 204`,
		"http PUT /x?wait=commit 1":          `answer.status == 0`,
		"http PUT /a%20b 1; settle":          `node(2).kv["a b"] == "1"`,
		"put x 1; settle; http GET /x via 3": `answer.body == "1"`,

		"put x 1; settle; http GET /x?consistency=linearizable": `answer.status == 0`,
	} {
		s := newSession(t, "cluster", "settle", "campaign 1", "settle")
		for _, line := range labtest.Lines(script) {
			mustDo(t, s, line)
		}
		if _, err := s.Do("expect " + want); err != nil {
			t.Errorf("%s: %v", script, err)
		}
	}
}

func TestHTTPSaysWhatIsWrongWithARequest(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "campaign 1", "settle")
	for line, want := range map[string]string{
		"http get /x":                 "capital letters",
		"http GET x":                  "begins with /",
		"http GET http://127.0.0.1/x": "begins with /",
		"http GET @127.0.0.1/x":       "begins with /",
		"http GET /%":                 "two hex digits",
		"http DELETE /2":              "take PUT /KEY",
		"http GET /x?wait=commit":     "take PUT /KEY",
		"http PUT /":                  "take PUT /KEY",
	} {
		if _, err := s.Do(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", line, err, want)
		}
	}
}

func TestCaughtUpNeedsEachMember(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "expect !caughtUp", "until caughtUp")
	for _, line := range []string{
		"put x 1", "expect !caughtUp", "settle", "expect caughtUp",
		"crash 1", "expect !caughtUp", "restart 1", "expect !caughtUp", "until caughtUp within 3",
		"add 4", "until caughtUp within 3", "expect node(4).kv.x == '1'",
		"crash 4", "remove 4", "settle", "expect caughtUp",
	} {
		mustDo(t, s, line)
	}
}

func TestFillReachesASnapshotInOneProposal(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "campaign 1", "settle")
	before := s.At()
	for _, line := range []string{"fill 10010", "settle", "expect all(1..3, node(#).snapshot > 10000 && len(node(#).kv) == 0)"} {
		mustDo(t, s, line)
	}
	if steps := s.At() - before; steps > 100 {
		t.Errorf("it takes %d steps", steps)
	}
}

func TestCompareReportsStoresThatDiffer(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "campaign 1", "settle")
	for _, line := range []string{"put x 1", "put x 2", "isolate 3", "compare"} {
		mustDo(t, s, line)
	}
	if c := s.View().Timing.Compared; len(c.Nodes) != 2 || c.FirstWrong() != nil {
		t.Errorf("with a node that is behind, the result is %+v", c)
	}
	if text := s.Lab().Step(s.At()).Events[0].String(); !strings.HasSuffix(text, "down or behind: n3") {
		t.Errorf("the event is %q", text)
	}

	s = newSession(t, "cluster", "settle", "campaign 1", "settle", "violate reorder-apply on 2", "isolate 2", "put x 1", "put x 2", "settle", "heal", "tick 1")
	var err error
	for range 9 { // the wrong order itself is a violation, and ends the command
		if _, err = s.Do("compare"); s.View().Timing.Compared != nil {
			break
		}
	}
	const want = `GET /x gives "1" on n2, and "2" on n1 and n3, although the last put up to index 6 is x=2`
	if v, isViolated := errors.AsType[*cluster.Violated](err); !isViolated || v.Property != view.StateMachineSafety || v.Text.String() != want {
		t.Errorf("the error is %v, want %q", err, want)
	}
}

func TestHTTPDecodesEachKeyThatIsUTF8(t *testing.T) {
	t.Parallel()
	s := newSession(t, "cluster", "settle", "campaign 1", "settle")
	for path, key := range map[string]string{"caf%E9": "caf%E9", "a%0A": "a\n", "a%250A": "a%0A", "%1B": "\x1b", "caf%C3%A9": "café", "a%09": "a\t"} {
		mustDo(t, s, "http PUT /"+path+" 1")
		mustDo(t, s, "settle")
		if _, found := s.View().Node(2).KV.Get(key); !found {
			t.Errorf("/%s has not set %q", path, key)
		}
	}
	if err := s.Lab().Put("caf\xe9", "1", 0); err == nil {
		t.Error("the lab takes a key that a snapshot would damage")
	}
}
