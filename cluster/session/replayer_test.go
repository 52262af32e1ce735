package session_test

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// lastAnswer runs lines, and returns the output of the last one. Those before it may violate safety.
func lastAnswer(t *testing.T, lines ...string) string {
	t.Helper()
	s := session.New("")
	defer s.Close()
	var output say.Sayer
	var err error
	for _, line := range lines {
		output, err = s.Do(line)
	}
	if err != nil {
		t.Fatal(err)
	}
	return say.English(output)
}

// n2 is elected without a committed entry. It and its followers then answer each other for ever.
func TestWhyEndsAReplayThatDoesNotSettle(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	answer := lastAnswer(t, "cluster snapshot=6 catchup=5 index=5 raft=3.7 election=40", "violate vote-for-any-log", "campaign 1", "step 13",
		"isolate 2", "settle", "heal", "campaign 2", "step 27", "first 100 settle", "why leader")
	if want := "unknown: a replay does not settle within 20000 steps"; !strings.Contains(answer, want) {
		t.Errorf("the answer lacks %q:\n%s", want, answer)
	}
}

func TestAForecastCanHaveManyStepsInManyTicks(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	answer := lastAnswer(t, "cluster nodes=5 election=100", "settle", "campaign 1", "settle", "isolate 5", "why 5")
	if !strings.Contains(answer, "after 1000 ticks") {
		t.Errorf("the answer has no forecast:\n%s", answer)
	}
}
