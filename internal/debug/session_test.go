//go:build unix

package debug_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

// onPut returns the edit that runs some code for each put c that the small node applies.
func onPut(code string) []string {
	return []string{"finish(c.ID, outcome)", "finish(c.ID, outcome)\n" + code}
}

func TestOutputAndTheEndOfAProcessBecomeEvents(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	edits := onPut(`switch c.Key[1:] {
		case "print": fmt.Print("no \x1b[2J line break")
		case "flood": for i := range 5000 { fmt.Println(i, strings.Repeat("x", 5000)) }
		case "panic": panic("boom")
		case "exit": log.Fatal("good bye")
		case "calls": for { storage.SetHardState(raftpb.HardState{}) }
		case "memory": for all := [][]byte{}; ; time.Sleep(time.Millisecond) { all = append(all, make([]byte, 1<<23)) }
		case "own": must(node.Propose(context.Background(), []byte("12345")))
	}`)
	p := smallNode(t, edits...)
	for key, tt := range map[string]struct {
		kind view.EventKind
		want string
	}{
		"print":  {view.Logged, `n1: no \x1b[2J line break`},
		"flood":  {view.Logged, "(raftviz has left out 4950 lines)\nn1: 4950 xx"},
		"panic":  {view.Stopped, "panic: boom (" + placeOf(p, `case "panic"`)},
		"exit":   {view.Stopped, "ended with exit status 1; its last output is: node-1 good bye"},
		"calls":  {view.Stopped, "it made over 100000 calls"},
		"memory": {view.Stopped, "it uses more than 1024 MiB"},
	} {
		r := start(t, p)
		r.do("cluster nodes=1; " + elected + "put " + key + " 1; settle")
		r.saw(tt.kind, tt.want)
		if tt.kind == view.Stopped {
			r.fails("contract", "n1 stopped")
		}
		if size := len(r.events(view.Logged)); size > 30_000 {
			t.Errorf("%s: the output has %d bytes", key, size)
		}
	}
	start(t, p).do("cluster nodes=1; " + elected + `put own 1; settle; expect entry(1, 3).data == "put own=1" && entry(1, 4).data == "(5 bytes)"`)
}

func TestABlockedStatementMakesNoStepAndCanGoOn(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	gate := t.TempDir() + "/open"
	wait := fmt.Sprintf("for !fileutil.Exist(%q) { time.Sleep(time.Millisecond) }", gate)
	source := edited(t, first, wait+"\n"+first)
	p := must(debug.BuildWith(t.Context(), module(t, source), debug.Options{Patience: 3 * time.Second}))
	r := start(t, p)
	r.fails("ready 1", "n1 is still running "+placeOf(p, wait))
	r.do("expect step == 1; tick 1")
	write(t, gate, "")
	r.do(elected + "expect leader == 1; fork")
}

func TestARequestWaitsForALeaderAndTimesOutInTicks(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r := start(t, smallNode(t))
	r.do("settle; put early 1 via 2; put plain 1 via 2 nowait; " + elected + "isolate 1; put x 1; read x; tick 1 49")
	r.saw(view.Acknowledged, "put early=1")
	if waiting := r.View().Requests; len(waiting) != 2 {
		t.Fatalf("the requests are %v", waiting)
	}
	r.do("tick 1")
	r.saw(view.Abandoned, "ends with an error: PUT /x?wait=commit gets 503")
	r.saw(view.Abandoned, "GET /x?consistency=linearizable gets 503")
	for key, want := range map[string]string{"plain": "PUT /plain gets 204", "x 3": "the client's PUT /x"} {
		if story := r.do("trace " + key); !strings.Contains(story, want) {
			t.Errorf("the trace lacks %q: %s", want, story)
		}
	}
}

func TestABranchThatDiffersIsRefused(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	mark := t.TempDir() + "/mark"
	r := start(t, smallNode(t, save, fmt.Sprintf("%s; if fileutil.Exist(%q) { must(wal.Sync()) }", save, mark)))
	r.do(elected + "put x 1; undo; back 5; crash 2; branch main")
	write(t, mark, "")
	r.fails("crash 3", `does not repeat its run: step 4 had "nothing more", and now has "n1 called fsync for the WAL"`)
	if r.do("goto 3; goto newest; put x 1; settle"); len(r.Branches()) != 2 {
		t.Errorf("the branches are %v", r.Branches())
	}
}

func TestASavedSessionNamesItsProgramOnlyInAComment(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p, file := smallNode(t, "ElectionTick:    10", "ElectionTick: 7, PreVote: true"), t.TempDir()+"/a.raft"
	r := start(t, p)
	r.fails("cluster election=20", "the program decides election itself")
	r.do("cluster seed=3; expect node(1).electionTimeout < 14; until leader != 0; put x 1; step 30; save " + file)
	if want := fmt.Sprintf("raftviz debug --run %s '%s' -- --snapshot 4\n", file, p.Name); !strings.Contains(read(file), want) {
		t.Errorf("the file lacks %q:\n%s", want, read(file))
	}
	if output := r.do("load " + file); !strings.Contains(output, "same") {
		t.Errorf("load says: %s", output)
	}
	write(t, file, "cluster\nuntil leader != 0\nexpect leader == 0\ncrash 1\n")
	if output := r.do("load " + file); !strings.Contains(output, "a.raft:3: expect: does not hold") {
		t.Errorf("load says: %s", output)
	}
	r.do("expect leader != 0 && node(1).up")
	write(t, file, "cluster\ncrash 1 power\n")
	r.fails("load "+file, `"power" is not possible here`)
	if _, err := r.Do("rebuild", session.OfLesson); err == nil {
		t.Error("a lesson has built the program")
	}
}

func TestConditionsAndJSONDoNotClaimWhatIsUnknown(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r, output := start(t, smallNode(t)), new(strings.Builder)
	if err := transcript.Run(t.Context(), must(script.Parse("", "cluster nodes=2\nsettle\ncrash 2")), r.Session, output, transcript.JSON); err != nil {
		t.Fatal(err)
	}
	for _, field := range []string{`"applied":`, `"kv":`, `"disk":`, `"snapshot":`} {
		if all := strings.Count(output.String(), field); all == 0 || all != strings.Count(output.String(), field+"null") {
			t.Errorf("%s is not always null", field)
		}
	}
	start(t, r.Lab().Program()).do(elected + "expect available; campaign 3; expect !available")
	for _, value := range []string{"len(node(1).kv)", "node(1).applied", "node(2).applied", "len(node(2).voters)"} {
		r.fails("expect "+value+" >= 0", "unknown")
	}
	r.do("expect node(2).last == 2 && node(2).term == 1") // these are in its files
}

func TestRebuildShowsThatTheSameCommandsAreNowSafe(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, sendFirst...)
	r, file := start(t, p), p.Name+"/main.go"
	r.do(voteTwice + "; violated election-safety")
	rebuilds := func(source string, want ...string) {
		t.Helper()
		write(t, file, source)
		if edited := r.Lab().Program().Edited(); edited != file {
			t.Errorf("the edited file is %q", edited)
		}
		output := r.do("rebuild")
		if slices.ContainsFunc(want, func(w string) bool { return !regexp.MustCompile(w).MatchString(output) }) || r.Lab().Program().Edited() != "" {
			t.Errorf("the output is %q, want %q", output, want)
		}
	}

	write(t, file, edited(t, advance, "nod.Advance()"))
	r.fails("rebuild", "undefined: nod")
	r.Progress(func(int, int) error { return context.Canceled })
	r.fails("rebuild", "canceled")
	r.Progress(nil)
	r.do("expect len(leaders) == 2")

	rebuilds("// moved\n"+edited(t, append(sendFirst, advance, advance+"\nlog.Print(1)")...), "build-1 takes the same course as main")
	rebuilds(edited(t), `first effect that differs before: step \d+: n1 sent`, `now: step \d+: n1 saved HardState`,
		"both elected", "save-before-send", "now: no property is violated")
	r.do(`expect node(1).role == "candidate"; goto newest; expect leaders == [3]`)
}

func TestRebuildRepeatsTheCommandsThatAFaultyBuildCouldNotRun(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t)
	r, file := start(t, p), p.Name+"/main.go"
	r.do("settle; campaign 3; settle; put x 1; settle; put y 2; settle; crash 2; restart 2")
	steps := r.View().Step
	write(t, file, edited(t, onPut(`panic("boom")`)...))
	if output := r.do("rebuild"); !strings.Contains(output, `"put y 2" fails now`) || !regexp.MustCompile(`now: step \d+: n3 stopped`).MatchString(output) {
		t.Errorf("the output is %q", output)
	}
	write(t, file, edited(t))
	r.do("goto newest; note later; rebuild; goto newest")
	r.do(fmt.Sprintf(`expect step == %d && entry(2, 6).data == "put y=2"`, steps+1))
	r.do(`undo; undo; rebuild; goto newest; expect !node(2).up`)
}

func TestRebuildRepeatsACommandThatMadeNoStep(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "transport.Send(", "func(any) {}(")
	r, saved := start(t, p), t.TempDir()+"/a.raft"
	r.do("settle; campaign 1; settle; put x 1; settle; until term > 0; save " + saved)
	if output := r.do("load " + saved); !strings.Contains(output, "same") {
		t.Errorf("load says: %s", output)
	}
	write(t, p.Name+"/main.go", edited(t))
	r.do("fork other; rebuild; goto newest; expect node(2).commit == 5")
}

// BenchmarkStep reports the median time of a step with puts, beside that of raftviz's own nodes.
func BenchmarkStep(b *testing.B) {
	p := buildWithLines(b, module(b, edited(b)))
	_, withoutLines := p.ForSearch(b.Context())
	for _, puts := range []int{100, 1000} {
		for name, open := range map[string]func() *session.Session{
			"lab":      func() *session.Session { return session.New("") },
			"program":  func() *session.Session { return session.OfProgram(p) },
			"no-lines": func() *session.Session { return session.OfProgram(withoutLines) },
		} {
			b.Run(fmt.Sprint(name, "/puts=", puts), func(b *testing.B) {
				var times []time.Duration
				for b.Loop() {
					r, last := run{open(), b}, time.Now()
					r.Watch(func(int) error {
						times, last = append(times, time.Since(last)), time.Now()
						return nil
					})
					r.do(elected)
					for i := range puts {
						r.do(fmt.Sprintf("put key%d 1; settle", i))
					}
					r.Close()
				}
				slices.Sort(times)
				b.ReportMetric(times[len(times)/2].Seconds()*1000, "median-ms/step")
			})
		}
	}
}

// BenchmarkSecondStart builds an unchanged program again, and starts three nodes.
func BenchmarkSecondStart(b *testing.B) {
	dir := module(b, edited(b))
	build(b, dir)
	for b.Loop() {
		start(b, build(b, dir)).do("cluster")
	}
}

func TestBreakpointsStopInAProgram(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t)
	r := start(t, p)
	r.do("cluster; " + elected)
	_, line, _ := strings.Cut(placeOf(p, send), ".go:")
	for stop, want := range map[string]string{
		line + " on 2": "n2 runs main.go:" + line + " next", "send": "n1 has run send", "MsgApp": "n1 has sent MsgApp to n2, n3",
		"CommittedEntries on 3": "of n3 has CommittedEntries",
	} {
		r.do("clear; settle; put x 1 nowait; breakpoint " + stop)
		r.fails("continue", want)
	}
	r.fails("breakpoint publish", `try "breakpoint CommittedEntries"`)
	r.fails("breakpoint 1", fmt.Sprintf(`try "breakpoint main.go:%d"`, p.Waits))
}
