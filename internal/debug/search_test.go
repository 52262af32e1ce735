//go:build unix

package debug_test

import (
	"context"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore/programsearch"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

// searchOptions returns the options of "raftviz explore", but with one worker, so that the first finding is always the same.
func searchOptions(seeds int, requests ...string) programsearch.Options {
	return programsearch.Options{
		Nodes: 3, Steps: 3000, Faults: programsearch.Faults, Seed: 1, Seeds: seeds, Workers: 1,
		Requests: requests,
		Learnt:   func([]*say.Text) error { return nil },
		Worked:   func(programsearch.Result) error { return nil },
	}
}

func search(t testing.TB, p *debuggee.Program, o programsearch.Options) (bugs []*programsearch.Bug, result programsearch.Result) {
	t.Helper()
	o.Found = func(b *programsearch.Bug) error {
		bugs = append(bugs, b)
		return nil
	}
	result, err := programsearch.Search(t.Context(), p, o)
	if err != nil {
		t.Fatal(err)
	}
	return bugs, result
}

// withoutPlainBuild spares a test the link and the election of the plain build.
func withoutPlainBuild(p *debuggee.Program) *debuggee.Program {
	p.RunPlain = func(context.Context, int) (*say.Text, error) { return nil, nil }
	return p
}

func tell(b *programsearch.Bug) string {
	return b.Title.String() + ". " + say.English(say.Join(b.Story, " "))
}

// runScript runs the script of a bug as "raftviz debug --run" does.
func runScript(t *testing.T, p *debuggee.Program, b *programsearch.Bug) error {
	s := session.OfProgram(p)
	defer s.Close()
	return transcript.Run(t.Context(), must(script.Parse("bug", b.Script("", ""))), s, io.Discard, transcript.Quiet)
}

// searchedMistake is a mistake in the small node.
type searchedMistake struct {
	edits, requests []string
	// want has parts of the story. fixed has the edits of the program without the mistake.
	want, fixed []string
}

var (
	operations = []string{"PUT /c incr", "PUT /c del"}

	searchedMistakes = map[string]searchedMistake{
		"no store":         {edits: keepsNothing, want: []string{"does not have the last put", "GET /x gives 404 on n1, n2 and n3"}},
		"random values":    {edits: appliesRandom, requests: []string{"PUT /l lock"}, want: []string{"The stores differ", "depends on more than"}},
		"restore merges":   {restoreMerges, operations, []string{"wrong after a snapshot", "got the leader's snapshot", "GET /c gives"}, withOperations},
		"applies twice":    {appliesTwice, operations, []string{"wrong after a restart", "restarted from its log", "each entry once"}, withOperations},
		"snapshot early":   {edits: appliesSlowly, want: []string{"A store is wrong after a", "The last put in the log is"}},
		"send before save": {edits: sendFirst, want: []string{"crashed before", "although it had not", "breached save-before-send"}},
		"read does not wait": {
			edits: plantedMistakes["a read that does not wait"].edits, want: []string{"A read returns a wrong value", "had been acknowledged"},
		},
		"deadlock": {
			edits: []string{"members.setPending(false) //", "if appliedIndex > 3 { members.mu.Lock() }; members.setPending(false) //"},
			want:  []string{"The Ready loop hangs", "setPending"},
		},
		"no peer for a new member": {
			edits: []string{"added[single.NodeID] = string(change.Context)", ""},
			want:  []string{"A member cannot reach another one", "has no peer n4"},
		},
		"a lost snapshot is not reported": {
			edits: []string{"node.ReportSnapshot(", "func(uint64, raft.SnapshotStatus) {}("},
			want:  []string{"The cluster does not recover", "still waits for", "waits for a report about its snapshot"},
		},
		"apply reads the clock": {
			edits:    []string{setValue, setValue + `; if c.Val == "lock" && time.Since(time.Unix(` + fmt.Sprint(time.Now().Unix()) + `, 0)) > 12*time.Hour { s.values[c.Key] = "free" }`},
			requests: []string{"PUT /l lock"}, want: []string{"wrong after a restart", "time.Now"},
		},
		"a handler panics": {
			edits: []string{"member, namesMember :=", `_ = body[len(r.Method)/5*9:]; member, namesMember :=`}, requests: []string{"PATCH /c"},
			want: []string{"An HTTP handler panics", "slice bounds out of range"},
		},
	}
)

// lowThreshold makes the small node take a snapshot as early as the manual recommends.
var lowThreshold = []string{"--snapshot", "100"}

func TestTheSearchTellsAMistakeWithAScriptThatFailsUntilItIsFixed(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(searchedMistakes)), 8) {
		m := searchedMistakes[name]
		t.Run(name, func(t *testing.T) {
			p, o := withoutPlainBuild(build(t, module(t, edited(t, m.edits...)), lowThreshold...)), searchOptions(100, m.requests...)
			o.OnlyFirst = true
			bugs, _ := search(t, p, o)
			if len(bugs) != 1 {
				t.Fatalf("there are %d findings", len(bugs))
			}
			b := bugs[0]
			t.Log(b.Script("", ""))
			for _, want := range m.want {
				if !strings.Contains(tell(b), want) {
					t.Errorf("the story lacks %q", want)
				}
			}
			if b.Repeated != 3 || len(b.Lines) > 15 {
				t.Errorf("%d replays have repeated the %d commands", b.Repeated, len(b.Lines))
			}
			if hangs := b.Kind == "stuck-loop"; !hangs && transcript.ExitStatus(runScript(t, p, b)) != transcript.ExitUnmet {
				t.Error("the script does not fail")
			}
			if err := runScript(t, build(t, module(t, edited(t, m.fixed...)), lowThreshold...), b); err != nil {
				t.Errorf("after the fix: %v", err)
			}
		})
	}
}

// A script passes if it runs without the threshold for which it was written.
func TestARunWarnsIfFillHasLedToNoSnapshot(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := build(t, module(t, edited(t)), lowThreshold...)
	for entries, warns := range map[string]bool{"10": true, "200": false} {
		s := session.OfProgram(p)
		defer s.Close()
		var out strings.Builder
		lines := "until caughtUp\nfill " + entries + "\nuntil caughtUp\n"
		err := transcript.Run(t.Context(), must(script.Parse("fill", lines)), s, &out, transcript.Commands(func(_ view.Weight, text string) string { return text }))
		if err != nil || strings.Contains(out.String(), "has led to no snapshot") != warns {
			t.Errorf("fill %s: %v\n%s", entries, err, &out)
		}
	}
}

func TestTheSearchGoesOnAndReportsEachBugOnce(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := withoutPlainBuild(build(t, module(t, edited(t, slices.Concat(appliesTwice, appliesRandom)...)), lowThreshold...))
	bugs, result := search(t, p, searchOptions(20, "PUT /c incr", "PUT /l lock"))
	titles := slices.Sorted(slices.Values(say.Each(bugs, func(b *programsearch.Bug) say.Word { return b.Title })))
	if want := []say.Word{"A store is wrong after a restart", "The stores differ"}; !slices.Equal(titles, want) || result.Runs != 20 {
		t.Errorf("%d runs have found %q, want %q", result.Runs, say.Each(bugs, tell), want)
	}
}

func TestTheSearchFindsNothingInACorrectProgram(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const status = `if r.URL.Path == "/status" { fmt.Fprint(w, *id); return }`
	edits := slices.Concat(withOperations, []string{"body, isText := readText(w, r)", status + "\nbody, isText := readText(w, r)"})
	o, learnt := searchOptions(28, "PUT /{key} incr", "PUT /c del", "GET /c", "GET /status", "PATCH /c"), ""
	o.Learnt = func(all []*say.Text) error {
		learnt = say.English(say.Join(all, "\n"))
		return nil
	}
	bugs, result := search(t, build(t, module(t, edited(t, edits...)), lowThreshold...), o)
	for _, b := range bugs {
		t.Error(b.Script("", ""), tell(b))
	}
	for _, want := range []string{
		"the plain build commits a put", "answers after the commit", "it replaces the value", "is linearizable", "after at most 100 entries",
		"GET /status is left out", "PATCH /c gets 400",
	} {
		if !strings.Contains(learnt, want) {
			t.Errorf("%q is not among:\n%s", want, learnt)
		}
	}
	if tried := result.Tried.String(); strings.Contains(" "+tried, " 0 ") {
		t.Errorf("the runs had %s", tried)
	}
}

// raftviz carries the messages itself, so only the plain build shows this mistake.
func TestThePlainBuildMustCommit(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "Handler: transport.Handler()}, peerPort)", "Handler: http.NotFoundHandler()}, peerPort); transport.Handler()")
	o := searchOptions(1)
	o.OnlyFirst = true
	if bugs, _ := search(t, p, o); len(bugs) != 1 || bugs[0].Kind != "plain-build" {
		t.Errorf("the findings are %q", say.Each(bugs, tell))
	}
}

// The program ticks slowly, and a put ends it while it may still lack a leader.
func TestThePlainBuildGetsTimeForItsElection(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "time.NewTicker(tickInterval)", "time.NewTicker(4*tickInterval)",
		"return node.Propose(ctx, data)", `if time.Since(began) < 10*time.Second { log.Fatal("no leader") }; return node.Propose(ctx, data)`,
		"func newStore()", "var began = time.Now()\nfunc newStore()")
	if failure := must(p.RunPlain(t.Context(), 3)); failure != nil {
		t.Error(failure)
	}
}

func TestAProgramWithoutKeysIsSearchedInAPreparedFolder(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	files := t.TempDir()
	write(t, files+"/data/settings", "")
	dir := module(t, edited(t, "\tflag.Parse()", `flag.Parse(); must(os.Chdir("data"))`, "r.Method == http.MethodPut &&", `r.Method == "PATCH" &&`))
	p := must(debug.BuildWith(t.Context(), dir, debug.Options{Arguments: lowThreshold, Patience: patience, Files: files}))
	bugs, result := search(t, p, searchOptions(3, "PATCH /o/a {n}\n{n}", "GET /o/a"))
	if len(bugs) > 0 || result.Notes.Requests[0].Succeeded == 0 || strings.Contains(result.Unseen.String(), "real transport") {
		t.Error(say.Each(bugs, tell), result.Notes, result.Unseen)
	}
}

func TestExploreInASessionUsesItsRequestsAndRebuildShowsTheFix(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	cases := map[string]string{"random values": "state-machine-safety is violated", "no peer for a new member": "the script fails: until"}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 2) {
		want := cases[name]
		dir := module(t, edited(t, searchedMistakes[name].edits...))
		r := start(t, withoutPlainBuild(build(t, dir, lowThreshold...)))
		if out := r.do(elected + "http PUT /l lock; explore"); !strings.Contains(out, searchedMistakes[name].want[0]) {
			t.Fatalf("%s: explore says %s", name, out)
		}
		if _, now, _ := strings.Cut(r.do("rebuild"), "at the end"); strings.Count(now, want) != 2 {
			t.Errorf("%s: without a fix, rebuild says %s", name, now)
		}
		write(t, dir+"/main.go", edited(t))
		r.fails("explore", `"rebuild" comes first`)
		if out := r.do("rebuild"); !strings.HasSuffix(out, "now: no property is violated, and no breach was found") {
			t.Errorf("%s: after the fix, rebuild says %s", name, out)
		}
	}
}

// BenchmarkFirstFinding searches each mistake with the defaults of "raftviz explore". The time includes both builds.
func BenchmarkFirstFinding(b *testing.B) {
	all := maps.Clone(searchedMistakes)
	for name, m := range plantedMistakes {
		if name != "a read that does not wait" && name != "send before save" {
			all[name] = searchedMistake{edits: m.edits}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		b.Run(name, func(b *testing.B) {
			o := searchOptions(334, all[name].requests...)
			o.Workers, o.OnlyFirst = runtime.NumCPU(), true
			for b.Loop() {
				bugs, _ := search(b, build(b, module(b, edited(b, all[name].edits...))), o)
				if len(bugs) == 0 {
					b.Fatal("nothing was found")
				}
				b.ReportMetric(float64(len(bugs[0].Lines)), "commands")
				b.Log(tell(bugs[0]))
			}
		})
	}
}

// BenchmarkRuns searches the small node, with a low threshold for snapshots and with its own.
func BenchmarkRuns(b *testing.B) {
	for _, threshold := range []string{"100", "10000"} {
		b.Run("snapshot="+threshold, func(b *testing.B) {
			p, o := withoutPlainBuild(build(b, module(b, edited(b)), "--snapshot", threshold)), searchOptions(56)
			var began time.Time
			o.Workers, o.Learnt = runtime.NumCPU(), func([]*say.Text) error {
				began = time.Now()
				return nil
			}
			for b.Loop() {
				_, result := search(b, p, o)
				b.ReportMetric(float64(result.Runs)/time.Since(began).Seconds(), "runs/s")
			}
		})
	}
}
