package programsearch

import (
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/labtest"
)

// appliesByNode stores the name of the node for each of the user's writes.
func appliesByNode(p *fakeProcess, c fakeCommand) bool {
	if c.Method == "POST" {
		p.store[c.Key] += p.ID.String()
	}
	return false
}

var wrongPrograms = map[string]searched{
	"it keeps nothing":         {isBasic: true, fake: ignoresPuts, want: []string{"A store does not have the last put"}},
	"restore loses the store":  {fake: fake{restored: func(p *fakeProcess) { clear(p.store) }}, want: []string{"a snapshot and its restore"}},
	"it sends before it saves": {isBasic: true, fake: fake{sendsFirst: true}, want: []string{"although it had not", "breached save-before-send"}},
	"a put times out at followers": {
		isBasic: true,
		fake: fake{applies: func(p *fakeProcess, c fakeCommand) bool {
			p.store[c.Key] = c.Value
			return !p.leads()
		}},
		want: []string{"a follower does not answer a put", "has not answered put y 1 within 25 ticks"},
	},
	"followers ignore a read": {
		fake: ignoring(func(p *fakeProcess, r *wire.Request) bool { return isRead(r) && !p.leads() }), want: []string{"has not answered read y"},
	},
	"followers ignore a request": {
		fake:    ignoring(func(p *fakeProcess, r *wire.Request) bool { return r.Target == "/o/pop" && !p.leads() }),
		Options: Options{Requests: []string{"POST /o/push", "POST /o/pop"}}, want: []string{"has not answered POST /o/pop", "http POST /o/push"},
	},
	"it refuses after a restart": {
		fake: refusing(503, func(p *fakeProcess, r *wire.Request) bool { return p.hasRestarted && r.Method == "PUT" }), want: []string{`with 503 "no"`},
	},
	"a body has a line break": {
		fake:    fake{applies: func(p *fakeProcess, c fakeCommand) bool { return c.Value == "a\nb" && appliesByNode(p, c) }},
		Options: Options{Requests: []string{"POST /o/list a\nb", "GET /o/list"}}, want: []string{"The stores differ", `got POST /o/list a\nb`},
	},
	"the IDs of requests collide": {
		fake:  fake{sharesIDs: true, serves: func(p *fakeProcess, r *wire.Request) bool { return r.Method == "GET" && p.propose(r) }},
		adapt: declaring("", "none"), want: []string{"Requests that overlap", "one request at a time"},
	},
	"it panics at its removal": {
		fake: exiting(&debuggee.Exit{Panic: "panic: close of closed channel"}, isRemoved), Options: Options{Faults: explore.Members},
		want: []string{"panics at its own removal", "close of closed channel"},
	},
	"it sends an old snapshot": {
		fake: fake{sendsOldSnapshot: true}, Options: Options{Faults: explore.Members}, want: []string{"ignores the snapshot that fake.go:2 sends"},
	},
	"it does not report a snapshot": {fake: fake{omitsReport: true}, want: []string{"waits for a report about its snapshot"}},
	"apply reads the clock": {
		fake:  fake{applies: func(p *fakeProcess, c fakeCommand) bool { return p.command.LaterSeconds > 0 && appliesByNode(p, c) }},
		adapt: readingClock, Options: withList, want: []string{"time.Now", "later=86400"},
	},
}

func TestAMistakeGetsAScriptThatFailsOnlyWithIt(t *testing.T) {
	each(t, wrongPrograms, func(t *testing.T, s searched) {
		if !s.isBasic {
			labtest.OnlyLong(t)
		}
		s.OnlyFirst, s.Seeds = true, 100
		for _, b := range must(s.search(t, 1)) {
			if _, err := runScript(s.program(), b.Lines); err == nil || b.Repeated != replays {
				t.Errorf("%q gives %v, and %d replays have failed", b.Lines, err, b.Repeated)
			}
			if _, err := runScript(fake{}.program(), b.Lines); err != nil {
				t.Errorf("%q fails without the mistake: %v", b.Lines, err)
			}
			s.logLines = 2
			if _, err := runScript(s.program(), b.Lines); err == nil {
				t.Errorf("%q passes with two more statements in the loop", b.Lines)
			}
		}
	})
}

func TestTheScriptOfAStopCountsNoStepsAndKeepsNoNeedlessFault(t *testing.T) {
	t.Parallel()
	wrong := exiting(&debuggee.Exit{Panic: "panic: unknown peer"}, func(p *fakeProcess) bool { return len(p.store) > 0 })
	c := criteria{program: wrong.program()}
	const run = "cluster; until caughtUp; campaign 2; settle; isolate 1; put x 1; until caughtUp"
	found := must(engine.Play(c.newJudge(), labtest.Lines(run)))
	short := must(shrink(t.Context(), found, c, func() {}))
	if slices.Contains(short.Lines, "isolate 1") {
		t.Errorf("the script is %q", short.Lines)
	}
	wrong.logLines = 2
	for _, script := range [][]string{found.script(), short.script()} {
		if _, err := runScript(wrong.program(), script); err == nil || !strings.HasPrefix(err.Error(), "expect") {
			t.Errorf("with two more statements, %q ends with %v", script, err)
		}
		if _, err := runScript(fake{}.program(), script); err != nil {
			t.Errorf("%q fails without the mistake: %v", script, err)
		}
	}
}

func TestFindingsAreTheSameOnlyIfTheirCausesAre(t *testing.T) {
	t.Parallel()
	const elected = "settle; campaign 1; settle; "
	p := fake{sendsOldSnapshot: true, bootstrapsOnce: true, omitsReport: true, applies: appliesByNode}.program()
	keys := map[string]bool{}
	for want, script := range map[string]string{
		"raft knows no voters": "crash 1; restart 1; crash 2; restart 2; crash 3; restart 3; until caughtUp",
		"lacks n4":             elected + "fill 10; settle; add 4; until caughtUp",
		"waits for a report":   elected + `isolate 2; fill 10; settle; heal; until any(messages, .type == "MsgSnap"); drop all; until caughtUp`,
		"GET /o/a":             elected + "http POST /o/a; http GET /o/a; compare",
		"GET /o/b":             elected + "http POST /o/b; http GET /o/b; compare",
	} {
		f := must(engine.Play(criteria{program: p}.newJudge(), labtest.Lines("cluster; "+script)))
		if f == nil || !strings.Contains(f.detail.String(), want) || keys[f.bugKey()] {
			t.Fatalf("%s: the finding is %v, after %v", want, f, keys)
		}
		keys[f.bugKey()] = true
	}
}

func TestABugIsReportedOnce(t *testing.T) {
	t.Parallel()
	s := searched{fake: fake{applies: appliesByNode}, Options: Options{Seeds: labtest.Size(3, 6), Faults: explore.Elections, Requests: listRequests}}
	must(s.search(t, 1))
}

func TestWithSafetyARunGoesOnAfterANodeHasStopped(t *testing.T) {
	t.Parallel()
	f := exiting(&debuggee.Exit{}, func(p *fakeProcess) bool { return p.ID == 1 && p.store["/o/list"] != "" })
	f.applies = appliesByNode
	s := searched{fake: f, Options: Options{Safety: true, OnlyFirst: true, Seeds: 5, Requests: listRequests}, want: []string{"GET /o/list gives"}}
	must(s.search(t, 1))
}

func TestOnlyARetryCountsAsARepeatedEntry(t *testing.T) {
	t.Parallel()
	twoParts := fake{serves: func(p *fakeProcess, r *wire.Request) bool {
		p.propose(r)
		clear(p.waiting)
		return false
	}}
	withoutIDs := fake{serves: func(p *fakeProcess, r *wire.Request) bool {
		p.counter = 0
		return p.propose(r)
	}}
	script := labtest.Lines("settle; campaign 1; settle; isolate 1; http POST /o/list a; http POST /o/list a; tick 1 3; heal; until caughtUp")
	for f, want := range map[*fake]int{&twoParts: 0, &withoutIDs: 0, {retryTicks: 2}: 2} {
		lab := must(runScript(f.program(), script))
		if got := lab.Processes().Warnings(lab.Len() - 1); len(got) != want {
			t.Errorf("the warnings are %v, want %d", got, want)
		}
	}
}

func TestABreachIsReportedAlsoIfAPanicFollowsInItsReady(t *testing.T) {
	t.Parallel()
	f := exiting(&debuggee.Exit{Panic: "panic: nil map"}, func(p *fakeProcess) bool { return p.line == 3 && !raft.IsEmptySnap(p.taken.Snapshot) })
	f.savesSnapshotLate = true
	s := searched{fake: f, Options: Options{Seeds: 3}, want: []string{"nil map", "breached save-in-order"}}
	for _, b := range must(s.search(t, 2)) {
		if _, err := runScript(s.program(), b.Lines); err == nil || b.Repeated != replays {
			t.Errorf("%q gives %v, and %d replays have failed", b.Lines, err, b.Repeated)
		}
		if _, err := runScript(fake{}.program(), b.Lines); err != nil {
			t.Errorf("%q fails without the mistakes: %v", b.Lines, err)
		}
	}
}
