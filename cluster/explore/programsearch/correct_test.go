package programsearch

import (
	"fmt"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/labtest"
)

// refusing returns a fake that answers some requests at once.
func refusing(status int, which func(*fakeProcess, *wire.Request) bool) fake {
	return fake{serves: func(p *fakeProcess, r *wire.Request) bool { return which(p, r) && p.answer(r, status, "no") }}
}

// ignoring returns a fake that never answers some requests.
func ignoring(which func(*fakeProcess, *wire.Request) bool) fake { return fake{serves: which} }

func declaring(put, read string) func(*debuggee.Program) {
	return func(p *debuggee.Program) { p.Declared = must(debuggee.Declare(put, read)) }
}

func readingClock(p *debuggee.Program) { p.ReadsClock = true }

var (
	withList    = Options{Requests: listRequests}
	withoutKeys = refusing(400, func(_ *fakeProcess, r *wire.Request) bool { return !isOwn(r) })
	withoutRead = refusing(400, func(_ *fakeProcess, r *wire.Request) bool { return isRead(r) })
	ignoresPuts = fake{applies: func(p *fakeProcess, c fakeCommand) bool { return c.Method == "PUT" && p.finish(c.ID, 204, "") }}
	// expiresKeys has lost its values once the clock has moved.
	expiresKeys = refusing(404, func(p *fakeProcess, _ *wire.Request) bool { return p.command.LaterSeconds > 0 })
)

// showingTime returns a fake whose list has a remaining time, which changes after some GETs.
func showingTime(gets int) fake {
	return fake{serves: func(p *fakeProcess, r *wire.Request) bool {
		p.counter++
		return isOwn(r) && r.Method == "GET" && p.store[r.Target] != "" && p.answer(r, 200, fmt.Sprint(p.ID, p.counter/gets))
	}}
}

// exiting returns a fake whose process ends under a condition.
func exiting(exit *debuggee.Exit, when func(*fakeProcess) bool) fake {
	return fake{exits: func(p *fakeProcess) error {
		if when(p) {
			return exit
		}
		return nil
	}}
}

func isRemoved(p *fakeProcess) bool { return p.isRemoved }

// correctPrograms each break an assumption that a search could make.
var correctPrograms = map[string]searched{
	"a plain store": {
		isBasic: true,
		Options: Options{Seeds: 10, Requests: listRequests},
		want:    []string{"it replaces the value", "after at most 10 entries", "a follower serves a put", "a follower serves a read"},
	},
	"followers refuse": {
		isBasic: true,
		fake:    refusing(503, func(p *fakeProcess, _ *wire.Request) bool { return !p.leads() }), Options: withList,
		want: []string{"refuses or redirects a put", "refuses or redirects a read", "refuses or redirects POST /o/list"},
	},
	"elections are slow":               {fake: fake{electionTicks: 250}},
	"a new leader waits for its lease": {fake: refusing(503, func(p *fakeProcess, r *wire.Request) bool { return r.Method == "PUT" && p.ticks < 12 })},
	"a put takes time": {fake: fake{serves: func(p *fakeProcess, r *wire.Request) bool {
		isSlow := r.Method == "PUT" && pathOf(r) == "/z"
		if isSlow {
			p.after(15, func() { p.serve(r) })
		}
		return isSlow
	}}},
	"a get takes time": {want: []string{"the keys are not compared"}, fake: fake{serves: func(p *fakeProcess, r *wire.Request) bool {
		if r.Method == "GET" {
			p.after(1, func() { p.serve(r) })
		}
		return r.Method == "GET"
	}}},
	"only the first put gets 201": {fake: fake{applies: func(p *fakeProcess, c fakeCommand) bool { return len(p.store) == 0 && !p.finish(c.ID, 201, "") }}},
	"the store refuses a put":     {fake: fake{applies: func(p *fakeProcess, c fakeCommand) bool { return c.Key == "/z" && p.finish(c.ID, 409, "full") }}},
	"a handler proposes again": {
		fake: fake{retryTicks: 10}, Options: Options{Seeds: 3, Faults: explore.Partition}, want: []string{"has committed its entry twice"},
	},
	"a GET has a remaining time": {fake: showingTime(1), Options: Options{Seed: 1, Requests: listRequests}, want: []string{"GET /o/list cannot be compared"}},
	"a GET has the time": {
		fake:    fake{serves: func(p *fakeProcess, r *wire.Request) bool { return isOwn(r) && p.answer(r, 200, fmt.Sprint(r.Number)) }},
		Options: Options{Requests: []string{"GET /o/now"}}, want: []string{"GET /o/now cannot be compared", "GET /o/now: 0 sent"},
	},
	"it has no keys":                 {isBasic: true, fake: withoutKeys, Options: Options{Seeds: 4, Requests: listRequests}, want: []string{"no keys: PUT /{key}?wait=commit gets 400", "the effect of a write"}},
	"it takes puts, but has no keys": {fake: ignoresPuts, Options: withList, want: []string{"no keys: GET /{key} gets 404"}},
	"its put is a push":              {adapt: declaring("POST /o/list {key}={value}", "none"), want: []string{"no keys", "POST /o/list {key}={value}: ", "no GET has shown a write"}},
	"each other path names the node": {
		fake: fake{serves: func(p *fakeProcess, r *wire.Request) bool {
			if r.Method == "POST" && r.Target == "/add" {
				return p.propose(r)
			}
			return p.answer(r, 200, p.ID.String())
		}},
		Options: Options{Requests: []string{"POST /add", "GET /status"}}, want: []string{"commits no entry", "GET /status is left out", "GET /status: 0 sent"},
	},
	"a request waits for ever": {
		fake: ignoring(func(_ *fakeProcess, r *wire.Request) bool { return isOwn(r) }), Options: Options{Requests: []string{"POST /o/pop"}},
		want: []string{"POST /o/pop gets no answer from the leader", "sent, 0 succeeded"},
	},
	"the guessed read does not exist": {fake: withoutRead, want: []string{"gets 400; does the program have", "stale reads"}},
	"it has no flag to join":          {fake: exiting(&debuggee.Exit{IsUsage: true}, func(p *fakeProcess) bool { return p.Joins }), want: []string{"a new member does not start"}},
	"values expire":                   {isBasic: true, fake: expiresKeys, adapt: readingClock, Options: Options{Seed: 1}},
	"a watchdog notices the clock": {
		fake: exiting(&debuggee.Exit{}, func(p *fakeProcess) bool { return p.command.LaterSeconds > 0 }), adapt: readingClock, Options: Options{Seed: 1},
	},
}

func TestACorrectProgramHasNoFinding(t *testing.T) {
	each(t, correctPrograms, func(t *testing.T, s searched) {
		if !s.isBasic {
			labtest.OnlyLong(t)
		}
		if _, err := s.search(t, 0); err != nil {
			t.Error(err)
		}
	})
}

// The shrinker can come to any of these scripts.
func TestTheJudgeRequiresOnlyWhatEachCorrectProgramDoes(t *testing.T) {
	t.Parallel()
	const elected, removed = "cluster; settle; campaign 1; until caughtUp; ", "remove 3; settle; crash 3; until caughtUp; restart 3; "
	clears := func(p *fakeProcess, c fakeCommand) bool {
		if c.Method == "POST" {
			clear(p.store)
		}
		return false
	}
	sweeps := func(p *fakeProcess) error {
		if p.command.Kind == wire.Tick && p.leads() {
			p.propose(&wire.Request{Method: "POST", Target: "/o/sweep"})
			clear(p.waiting)
		}
		return nil
	}
	for name, tt := range map[string]struct {
		fake
		script string
	}{
		"a removed node is asked":              {fake{}, "isolate 3; " + removed + "heal; put z 2 via 3; until " + isServed},
		"a node that was never added is asked": {fake{}, "isolate 1; add 4; campaign 2; settle; heal; until caughtUp; put z 2 via 4; until " + isServed},
		"a removed node exits":                 {exiting(&debuggee.Exit{}, isRemoved), "remove 1; settle"},
		"a removed node does not start":        {exiting(&debuggee.Exit{Panic: "panic: removed"}, func(p *fakeProcess) bool { return p.hasRestarted }), "isolate 3; " + removed},
		"the leader hands over":                {fake{}, "transfer 2; ready 1; drop all; put z 1 via 3; until " + isServed},
		"a refusal without a pause":            {withoutKeys, "put z 1; until " + isServed},
		"a lost put is proposed again":         {fake{retryTicks: 2}, "put x 1; settle; isolate 2; put x 2 via 2; settle; heal; run 3; compare; read x; settle; check"},
		"a put overtakes a write":              {fake{applies: clears}, "http POST /o/clear via 2; put x 1; compare"},
		"the leader deletes old keys":          {fake{applies: clears, exits: sweeps}, "put x 1; settle; run 1; compare; read x; settle; check"},
		"a time changes seldom":                {showingTime(40), "http POST /o/list 1; http GET /o/list; compare"},
	} {
		f, err := engine.Play(criteria{program: tt.program()}.newJudge(), labtest.Lines(elected+tt.script))
		if must(f, err) != nil {
			t.Errorf("%s: %s", name, f.detail)
		}
	}
}

func TestAProgramThatCannotBeTestedIsAnErrorWithARemedy(t *testing.T) {
	each(t, map[string]searched{
		"no put":         {fake: withoutKeys, want: []string{"its other requests with --request"}},
		"a wrong --put":  {fake: withoutKeys, adapt: declaring("PUT /{key}", ""), want: []string{"give it with --put"}},
		"a wrong --read": {fake: withoutRead, adapt: declaring("", "GET /{key}?"+debuggee.ReadParameter), want: []string{"give it with --read"}},
		"no write":       {fake: withoutKeys, Options: Options{Requests: []string{"POST /a/b"}}, want: []string{"no request commits", "POST /a/b gets 400"}},
		"no folder for snapshots": {
			fake: exiting(&debuggee.Exit{LastLine: "open snap/1: no such file or directory"}, func(p *fakeProcess) bool { return p.applied > fakeThreshold }),
			want: []string{"--files DIR"},
		},
		"SendSnapshot": {
			fake: fake{restored: func(p *fakeProcess) { p.report(wire.Note{Kind: wire.Unsupported, Text: "SendSnapshot"}) }}, Options: Options{Seeds: 10},
			want: []string{"the recorder"},
		},
	}, func(t *testing.T, s searched) {
		if _, err := s.search(t, 0); err == nil {
			t.Error("there is no error")
		}
	})
}

func TestAGuessedGetNeedNotShowAPush(t *testing.T) {
	p := searched{adapt: declaring("POST /o/list {key}={value}", "none")}.program()
	if _, err := runScript(p, []string{caughtUpLine, "put x 1", "compare"}); err != nil {
		t.Error(err)
	}
}
