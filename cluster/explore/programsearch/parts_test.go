package programsearch

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

func TestARequestBecomesACommand(t *testing.T) {
	for text, want := range map[string]string{
		"POST /counter/add":           "http POST /counter/add",
		"  PUT  /{key}   once {n} ":   "http PUT /k 'once 7'",
		`POST /set {"k":"{value}"}`:   `http POST /set '{"k":"7"}'`,
		"POST /o {\n\"a\\\":1\r}":     `http POST /o '{\n"a\\":1\r}' escaped`,
		"POST /o escaped":             "http POST /o escaped",
		"POST /o \xff":                "cannot stand in a script",
		"POST /o via":                 "cannot stand in a script",
		"/x":                          `"/x" is not METHOD /PATH [BODY]`,
		"PUT /{id}":                   "the placeholder {id} is unknown",
		"put /x":                      `"put" is no method`,
		"GET http://127.0.0.1:2379/x": "is no path",
	} {
		request, err := parseRequest(text)
		got := request.filled(7).line("")
		if err != nil {
			got = err.Error()
		} else if engine.Parse(got).Spec == nil {
			t.Errorf("%s is no command", got)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

// findingAfter runs commands on raftviz's own nodes, and returns a finding of a kind on n2 at their end.
func findingAfter(t *testing.T, kind harmKind, commands string) *finding {
	p := harmJudge{Player: engine.Player{NewLab: cluster.NewInMemory}}
	t.Cleanup(func() { _ = p.Close() })
	for _, line := range labtest.Lines("cluster catchup=0; settle; campaign 1; settle; " + commands) {
		if err := p.Run(engine.Parse(line)); err != nil {
			t.Fatal(err)
		}
		p.Note(engine.Parse(line))
	}
	return p.completed(&finding{Node: 2, kind: kind, detail: say.New("n2 has failed at index 17")})
}

func TestAStoreHasItsLastOrigin(t *testing.T) {
	const leftBehind = "isolate 2; put x 1; settle; snapshot 1; heal; run 1"
	for commands, want := range map[string]origin{
		"crash 3; restart 3":                onlyEntries,
		"crash 2; restart 2":                replayedLog,
		"snapshot 2; crash 2; restart 2":    ownSnapshot,
		leftBehind:                          receivedSnapshot,
		leftBehind + "; crash 2; restart 2": ownSnapshot,
		"crash 2; restart 2; " + leftBehind: receivedSnapshot,
	} {
		if got := findingAfter(t, stoppedNode, commands).originOfStore(); got != want {
			t.Errorf("%s: got %d, want %d", commands, got, want)
		}
	}
	if got := findingAfter(t, stoppedNode, "add 4; run 1").originOf(4); got != onlyEntries {
		t.Errorf("a first start counts as %d", got)
	}
}

func TestABreachStandsForAHarmOnlyIfItCanHaveCausedIt(t *testing.T) {
	const sendsFirst = "violate send-before-save on 2; put x 1; settle; "
	for _, tt := range []struct {
		kind     harmKind
		commands string
		want     bool
	}{
		{stoppedNode, sendsFirst + "crash 2", true},
		{stoppedNode, sendsFirst + "crash 3", false},
		{stoppedNode, "crash 2; restart 2; run 1; " + sendsFirst + "run 1", false},
		{onlyBreach, sendsFirst + "run 1", true},
		{stoppedNode, "loop 2 save-wal append-storage publish advance; put x 1; settle", true},
	} {
		f := findingAfter(t, tt.kind, tt.commands)
		if got := f.breachBefore() != nil; got != tt.want || (f.bugKey() != f.signature()) != tt.want {
			t.Errorf("%s: got %v, and the key %s", tt.commands, got, f.bugKey())
		}
		if f.isExplained = true; f.breachBefore() != nil {
			t.Errorf("%s: a harm with its own cause is blamed on a breach", tt.commands)
		}
	}
}

func TestAStoryHasTheUsersOwnWrites(t *testing.T) {
	story := findingAfter(t, laggingNode, "http GET /x; http PUT /x 1 via 2").story()
	if got, want := story[0].String(), "n2 got PUT /x 1."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAWaitIsInVainOnlyWithoutAFault(t *testing.T) {
	for commands, want := range map[string]string{
		"crash 1; restart 1":             "<nil> false",
		"crash 2":                        "the members have not caught up false",
		"isolate 2; put x 1":             "the members have not caught up false",
		"put x 1; ready 1; delay 1->2 3": "<nil> false",
		"loop 2 save-wal append-storage send advance; put x 1":         "the members have not caught up true",
		"loop all append-storage advance; crash 1; restart 1; put x 1": "the members have not caught up true",
	} {
		var w recoveryWait
		if err := w.run(findingAfter(t, laggingNode, commands).lab); fmt.Sprint(err, " ", w.isInVain) != want {
			t.Errorf("%s: got %v %v after %d ticks, want %s", commands, err, w.isInVain, w.ticks, want)
		}
	}
}

func TestANodeIsMissedAlsoIfNoRunningNodeKnowsIt(t *testing.T) {
	for commands, want := range map[string]string{
		"crash 1; crash 2; crash 3; restart 1": "[n2 n3]",
		"crash 1; crash 2; crash 3":            "[n1 n2 n3]",
		"crash 3; remove 3; settle":            "[]",
	} {
		lab := findingAfter(t, laggingNode, commands).lab
		if got := fmt.Sprint(downMembers(lab, lab.View())); got != want {
			t.Errorf("%s: got %s, want %s", commands, got, want)
		}
	}
}

func TestRaftPromisesNothingWhileARemovedNodeRuns(t *testing.T) {
	lab := findingAfter(t, laggingNode, "isolate 3; remove 3; settle; heal").lab
	if former := formerMembers(lab.View()); fmt.Sprint(former) != "[n3]" || hasNoFault(lab, lab.View()) {
		t.Errorf("the former members are %v", former)
	}
	if err := lab.Crash(3, false); err != nil || !hasNoFault(lab, lab.View()) {
		t.Errorf("a fault is left after its end: %v", err)
	}
}

func TestTheFirstSeedsHaveEachAim(t *testing.T) {
	r := programRun{Options: Options{Faults: ^explore.Faults(0)}, profile: &profile{changesMembers: true}}
	first := map[*aim]bool{}
	for _, a := range r.possibleAims()[:len(aims)] {
		first[a] = true
	}
	if r.Faults = 0; len(first) != len(aims) || len(r.possibleAims()) != 1 {
		t.Errorf("the first seeds have %d aims, and %d need no fault", len(first), len(r.possibleAims()))
	}
}

func TestAScriptPromisesToFailOnlyIfEachReplayHas(t *testing.T) {
	for repeated, isCertain := range map[int]bool{3: true, 2: false, 0: false} {
		b := &Bug{Lines: []string{"compare"}, Repeated: repeated, Replays: 3}
		b.addDoubt(0)
		script := b.Script("", "")
		if strings.Contains(script, "fails until") != isCertain || strings.Contains(script, "do not always give") == isCertain {
			t.Errorf("after %d of 3 replays, the script is\n%s", repeated, script)
		}
	}
}

func TestEachLineOfAScriptsHeaderIsAComment(t *testing.T) {
	script := (&Bug{Lines: []string{"compare"}}).Script("found\nby", "run\nby")
	if strings.Contains(script, "\nby") {
		t.Error(script)
	}
}

func TestPanicsInDifferentLinesDiffer(t *testing.T) {
	key := func(index, line int) string {
		return withoutNumbers(say.New("index %d is out of range (store.go:%d)", index, line))
	}
	if key(1, 10) != key(2, 10) || key(1, 10) == key(1, 20) {
		t.Error(key(1, 10), key(2, 10), key(1, 20))
	}
}

func TestAnEscapedBodyMustBeValidAndForAProgram(t *testing.T) {
	lab := findingAfter(t, laggingNode, "settle").lab
	for body, want := range map[string]string{`\n`: "only your own program", `\q`: "wrong escape", `\xff`: `bytes \x80 to \xff are not allowed`, `\377`: `\x80 to \xff`} {
		if _, err := engine.Parsef("http PUT /x '%s' escaped", body).Do(lab); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", body, err, want)
		}
	}
}
