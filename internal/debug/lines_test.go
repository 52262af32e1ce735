//go:build unix

package debug_test

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/labtest"
	"raftviz/cluster/record"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
	"raftviz/internal/live/stepstream"
)

func buildWithLines(t testing.TB, dir string, arguments ...string) *debuggee.Program {
	t.Helper()
	p, err := debug.BuildWith(t.Context(), dir, debug.Options{Arguments: arguments, Patience: patience, Lines: true})
	if err != nil || p.NoLines != nil {
		t.Fatal(err, p)
	}
	return p
}

// withCases builds the small node with testdata/lines/shared.go.
func withCases(t *testing.T) *debuggee.Program {
	dir := module(t, edited(t, "\tgo listen(clientServer,", "\tclientServer.Handler = withCases(clientServer.Handler)\n\tgo listen(clientServer,"))
	write(t, dir+"/shared.go", read("testdata/lines/shared.go"))
	return buildWithLines(t, dir, "--snapshot", "4")
}

func (r run) sourceOf(s *linelog.Site) string {
	return strings.Split(*r.Lab().Program().Files[s.File], "\n")[s.Line-1]
}

func (r run) placeOf(text string) string { return filepath.Base(placeOf(r.Lab().Program(), text)) }

// ran returns the recorded runs of n1's lines that have a text.
func (r run) ran(text string) []*linelog.Line {
	return slices.DeleteFunc(slices.Clone(r.Lab().Processes().Lines(1).Lines), func(l *linelog.Line) bool { return !strings.Contains(r.sourceOf(l.Site), text) })
}

// prints checks the output of commands, in one line.
func (r run) prints(lines string, wants ...string) {
	r.t.Helper()
	got := r.do(lines)
	for _, want := range wants {
		if !strings.Contains(got, want) {
			r.t.Errorf("%s: the output lacks %q: %s", lines, want, got)
		}
	}
}

// stops checks that a breakpoint ends a command.
func (r run) stops(line, want string) {
	r.t.Helper()
	if _, err := r.Do(line); !errors.As(err, new(*session.Break)) || !strings.Contains(err.Error(), want) {
		r.t.Fatalf("%s: the error is %v, want a stop with %q", line, err, want)
	}
}

func (r run) mapNamed(name string) *linelog.Map {
	all := r.Lab().Processes().Lines(1).After(r.At()).Maps
	return all[slices.IndexFunc(all, func(m *linelog.Map) bool { return m.Name == name })]
}

// These tests share one build.
func TestRecordedLines(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := withCases(t)
	for name, test := range map[string]func(run){
		"a put has its lines and values":               showsAPut,
		"a map that can be written is unknown":         marksAMapAsUnknown,
		"a value of raft has a table":                  hasTables,
		"a timer can write a map":                      survivesTimers,
		"a library can write a map":                    survivesALibrary,
		"only nil is nil, and only zero is left out":   tellsEmptyValuesApart,
		"a receive counts only if it has run":          skipsReceives,
		"what is left out is counted":                  countsWhatIsLeftOut,
		"a send has the right receiver or none":        findsReceivers,
		"the last lines of a process are kept":         keepsTheLastLines,
		"breakpoints stop at lines and functions":      stopsAtLines,
		"a watch stops at the line of a change":        watchesVariables,
		"values reach no session and no search":        keepsValuesHere,
		"the steps are those of a run without lines":   keepsTheSteps,
		"a request of compare leaves no line in steps": hidesComparisons,
	} {
		t.Run(name, func(t *testing.T) { test(start(t, p)) })
	}
}

func showsAPut(r run) {
	r.prints(elected+"put x 1; show lines 1", "func propose(", `key "/x"`)
	r.prints("settle; show lines 1", "outcome := store.apply(c)", "appliedIndex 4→5", `Key:"/x"`)
	if got := r.ran("for _, entry := range entries")[0].Variables()[0].Value; got != "[1/1 (add n1), 1/2 (add n2), 1/3 (add n3)]" {
		r.t.Errorf("the first entries are %s", got)
	}
	r.prints("show variables 2", "appliedIndex 5", "id 2", `"/x":"1"`)
	r.prints("print appliedIndex on 3", "n3 appliedIndex 5")
	publish := r.ran("applyCommand(entry)")
	if v := publish[len(publish)-1].Variables()[0]; v.Name != "entry" || v.Value != "2/5 (put x=1)" || !v.IsUsed {
		r.t.Errorf("the first variable is %+v", v)
	}
	if whole := linelog.Whole(publish[len(publish)-1].Variables()[0]); !strings.HasPrefix(whole, `Term:2 Index:5 Type:EntryNormal Data:(put x=1) "`) {
		r.t.Errorf("the whole entry is %s", whole)
	}
	if found := linelog.Named("values", r.ran("s.values[c.Key] =")[0].Variables()); found[1].Name != "s.values" {
		r.t.Errorf("a method has its receiver's field as %+v", found)
	}
	all := r.ran("saveWAL(rd) //")[0].Variables()
	if first, last := all[0], all[len(all)-1]; first.Name != "rd" || !first.IsReady || !last.IsConstant {
		r.t.Errorf("the variables begin with %+v, and end with %+v", first, last)
	}
	r.do("put y 2 nowait; stage 1 2")
	var held []string
	for _, g := range r.Lab().Processes().Lines(1).After(r.At()).Goroutines {
		if g.IsHeld {
			held = append(held, g.Stack[0].Function, strings.TrimSpace(r.sourceOf(g.Stack[1])))
		}
	}
	if want := []string{"main", "applySnapshot(rd.Snapshot)"}; !slices.Equal(held, want) {
		r.t.Errorf("raftviz holds %q, want %q", held, want)
	}
	r.prints("crash 2; show variables 2", "n2 is down")
	r.prints("restart 2; show lines 2", "func main() {", "id 1→2")
}

func marksAMapAsUnknown(r run) {
	r.prints(elected+"http GET /run/block via 1; print leases on 1", "n1 leases unknown: another goroutine")
	if m := r.mapNamed("leases"); !m.IsOld {
		r.t.Errorf("the map is not old")
	}
	r.do("http GET /run/release via 1")
	if m := r.mapNamed("leases"); m.IsOld || maps.Collect(m.Items())["a"] != "2" {
		r.t.Errorf("the map has %v, and IsOld is %v", maps.Collect(m.Items()), m.IsOld)
	}
	r.prints("http GET /run/decode via 1; print leases on 1", "n1 leases unknown: another goroutine")
	if got := r.do("http GET /run/feed via 1; print leases on 1"); !strings.HasSuffix(got, `{"a":2, "b":1, "c":3}`) {
		r.t.Errorf("got %s", got)
	}
}

func hasTables(r run) {
	r.do(elected + "put x 1; settle; fill 7; settle")
	var tables string
	for _, l := range r.Lab().Processes().Lines(1).Lines {
		for _, v := range l.Variables() {
			tables += v.Table + "\n"
		}
	}
	for _, want := range []string{
		"len 2\n  [0] Type:MsgApp To:2 From:1 Term:2 LogTerm:2 Index:4 Commit:4\n      Entries len 1\n        [0] Term:2 Index:5 Type:EntryNormal Data:(put x=1)",
		"\n  [4] Term:2 Index:10 Type:EntryNormal\n  [5…6]\n", "\n  Metadata Index:5 Term:2\n    ConfState Voters:[1, 2, 3]\n",
	} {
		if !strings.Contains(tables, want) {
			r.t.Errorf("no table has %q", want)
		}
	}
}

func survivesTimers(r run) {
	r.do(elected + "http GET /run/timers via 1; " + strings.Repeat("put x 1; settle; ", 50))
	if output := r.events(view.Logged); strings.Contains(output, "DATA RACE") || r.ran("defer delete(") == nil {
		r.t.Errorf("the timers have not run, or have a race:\n%s", output)
	}
	r.findsNothing()
}

func survivesALibrary(r run) {
	r.do(elected + strings.Repeat("http GET /run/insert via 1; ", 3))
	for _, l := range r.ran("// beside the library") {
		if v := linelog.Named("leases", l.Variables())[0]; v.Value != `{"a":1}` && !v.IsUnreadable {
			r.t.Errorf("beside the library, the map is %s", v.Value)
		}
	}
	if got := r.do("print leases on 1"); !strings.HasSuffix(got, `{"a":1}`) {
		r.t.Errorf("at rest, the map is %s", got)
	}
	r.findsNothing()
}

func tellsEmptyValuesApart(r run) {
	r.do(elected + "http GET /run/empty via 1")
	all := r.ran("// empty values")[0].Variables()
	for name, want := range map[string]string{
		"none": "nil", "err": "(*refusal)(nil)", "toNil": "&nil", "absent": "{}", "zero": `{Text:"" Any:0 Err:(*refusal)(nil)}`,
	} {
		if got := linelog.Named(name, all)[0].Value; got != want {
			r.t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
}

func skipsReceives(r run) {
	r.do(elected + "http GET /run/skip via 1")
	var received []string
	for i, l := range r.ran("// skipped or not") {
		if s := r.Lab().Processes().Lines(1).Send(l); s.Value != fmt.Sprint(i) {
			r.t.Errorf("send %d has the value %s", i, s.Value)
		} else if s.Receiver != nil {
			received = append(received, s.Value)
		}
	}
	if want := []string{"0", "2", "3", "4", "6"}; !slices.Equal(received, want) {
		r.t.Errorf("the sends with a receiver are %v, want %v", received, want)
	}
}

// The race detector also reports a read that has been lucky.
func TestLookingIsNoDataRace(t *testing.T) {
	labtest.OnlyLong(t)
	if runGo(t, ".", "env", "CGO_ENABLED") != "1" {
		t.Skip("the race detector needs cgo")
	}
	t.Setenv("GOFLAGS", os.Getenv("GOFLAGS")+" -race")
	t.Setenv("GORACE", "halt_on_error=1")
	survivesTimers(start(t, withCases(t)))
}

func countsWhatIsLeftOut(r run) {
	r.prints(elected+"http GET /run/loop via 1; show lines 1", "lines that were not recorded")
	once, after := r.ran("// only once"), r.ran("// after the loop")
	// Each round has the head of the loop, the call, the head of add, and two statements.
	if left := once[0].LeftOut + after[0].LeftOut; len(r.ran("total += i")) != 8 || left != (1000-8)*5 {
		r.t.Errorf("%d runs are recorded, and %d lines are left out", len(r.ran("total += i")), left)
	}
	if v := once[0].Variables()[0]; v.Value != fmt.Sprint(900*901/2) || once[0].Goroutine != after[0].Goroutine || once[0].Depth != after[0].Depth+1 {
		r.t.Errorf("the 901st call has %+v in %+v", v, once[0])
	}
	r.prints("http GET /run/grow via 1; show variables 1", "{… 1200 keys}", "keys that were not recorded: 200")
	for request, want := range map[string]string{"assign": `"assigned"`, "copy": `"copied"`} {
		r.do("http GET /run/" + request + " via 1")
		if got := slices.Compact(slices.Collect(maps.Values(maps.Collect(r.mapNamed("large").Items())))); !slices.Equal(got, []string{want}) {
			r.t.Errorf("after %s, the values are %v", request, got)
		}
	}
	r.do("http GET /run/replace via 1")
	if m := r.mapNamed("large"); m.Len != 1 || !maps.Equal(maps.Collect(m.Items()), map[string]string{"new": `"w"`}) {
		r.t.Errorf("the map has %d keys: %v", m.Len, maps.Collect(m.Items()))
	}
}

func findsReceivers(r run) {
	r.do(elected + "http GET /run/queue via 1; http GET /run/rivals via 1")
	log := r.Lab().Processes().Lines(1)
	for i, l := range r.ran("// queued") {
		if s := log.Send(l); s.Channel != "buffered" || s.Value != fmt.Sprint(2*i) || s.Receiver != r.ran("total = got")[i] {
			r.t.Errorf("send %d is %+v", i, s)
		}
	}
	if s := log.Send(r.ran("// to a call")[0]); s.Receiver.Function != "add" {
		r.t.Errorf("the receiver is %+v", s.Receiver.Site)
	}
	for text, value := range map[string]string{"// first": "1", "// second": "2"} {
		if s := log.Send(r.ran(text)[0]); s.Receiver != nil && s.Value != value {
			r.t.Errorf("the send of %s has the receiver of %s", value, s.Value)
		}
	}
}

func keepsTheLastLines(r run) {
	r.prints(elected+"http GET /run/exit via 1; show lines 1", "os.Exit(status)")
	r.prints("http GET /run/crash via 2; show lines 2", "none.n++")
}

func stopsAtLines(r run) {
	r.do(elected + "breakpoint applyCommand on 2; put x 1 nowait")
	r.stops("continue", "n2 reaches applyCommand at main.go:")
	lines, b := r.Lab().Processes().Lines(2).In(r.At()), r.Breakpoints()[0]
	if i := slices.IndexFunc(lines, func(l *linelog.Line) bool { return b.StopsAt(2, l) }); !lines[i].IsEntry || b.StopsAt(1, lines[i]) {
		r.t.Errorf("it stops at %+v, or on another node", lines[i].Site)
	}
	r.prints("print outcome on 2", "n2 outcome {", "before line main.go:")
	inHelper := r.placeOf("snapshotIndex = appliedIndex")
	r.do("clear; settle; breakpoint " + inHelper + "; fill 5")
	r.stops("continue", "reaches "+inHelper)
	r.do("clear; breakpoint startRaft")
	r.stops("rewind", "at step 0: n1 reaches startRaft")
	r.prints("breakpoint publish", "func publish")
	r.fails("breakpoint electon", `try "breakpoint election"`)
	r.fails("breakpoint startRfat", `no function startRfat; try "breakpoint startRaft"`)
	r.fails("breakpoint "+r.placeOf("node.Tick()"), "no recorded statement begins")
}

func watchesVariables(r run) {
	r.prints(elected+"watch appliedIndex on 1; put x 1 nowait", "appliedIndex on 1 = n1 4")
	r.stops("continue", "n1 changes appliedIndex 4→5 at "+r.placeOf("appliedIndex = entry.Index"))
	stops := slices.DeleteFunc(slices.Clone(r.Lab().Processes().Lines(1).In(r.At())), func(l *linelog.Line) bool { return !r.Breakpoints()[0].StopsAt(1, l) })
	if len(stops) != 1 {
		r.t.Errorf("it stops at %d lines", len(stops))
	}
	saved := session.WithBreakpoints("", r.Breakpoints())
	r.do("clear")
	if note := r.RestoreBreakpoints(saved); !strings.HasSuffix(note.String(), "1 of 1") {
		r.t.Error(note)
	}
	r.fails("watch apliedIndex", "did you mean appliedIndex?")
	r.prints("watch term", "term = 2")
}

// The value 499500 is only in a variable.
func keepsValuesHere(r run) {
	const value = "499500"
	r.prints(elected+"http GET /run/loop via 1; print total on 1; breakpoint loop; watch total", value)
	var all bytes.Buffer
	stream := stepstream.NewEncoder(&all)
	for i := range r.Lab().Len() {
		if err := errors.Join(stream.Encode(r.Lab().Step(i)), record.WriteView(&all, &r.Lab().Step(i).View)); err != nil {
			r.t.Fatal(err)
		}
	}
	if text := session.WithBreakpoints(must(r.Saved()), r.Breakpoints()) + all.String() + r.sentences(); strings.Contains(text, value) {
		r.t.Errorf("the value is in %s", text)
	}
	hasty, _ := r.Lab().Program().ForSearch(r.t.Context())
	search := start(r.t, hasty)
	search.do(elected)
	search.fails("show lines 1", "only a program records")
}

func keepsTheSteps(r run) {
	const script = elected + "put x 1; fill 9; crash 3; put y 2; restart 3; run 5; add 4; settle; read x; remove 2; run 20"
	r.do("cluster")
	_, patient := r.Lab().Program().ForSearch(r.t.Context())
	without := start(r.t, patient)
	if got, want := r.do(script)+r.sentences(), without.do(script)+without.sentences(); got != want {
		r.t.Errorf("the run with lines has\n%s\nand the other one\n%s", got, want)
	}
}

// sentences returns all events but the output.
func (r run) sentences() string {
	var all strings.Builder
	r.Lab().Kept().Walk(0, func(step int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind != view.Logged {
				fmt.Fprintln(&all, step, e)
			}
		}
		return true
	})
	return all.String()
}

func hidesComparisons(r run) {
	r.do(elected + "put x 1; settle")
	before := len(r.Lab().Processes().Lines(2).Lines)
	if r.do("compare; note next"); len(r.Lab().Processes().Lines(2).Lines) != before {
		r.t.Errorf("n2 has %d new lines", len(r.Lab().Processes().Lines(2).Lines)-before)
	}
}

func TestAProgramThatDoesNotCompileWithItsLinesRunsWithoutThem(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, edited(t, "\tflag.Parse()\n", "\tflag.Parse()\n\traftvizframe := 1\n\t_ = raftvizframe\n"))
	p := must(debug.BuildWith(t.Context(), dir, debug.Options{Patience: patience, Lines: true}))
	r := start(t, p)
	r.do(elected + "put x 1")
	r.fails("show lines 1", "records no lines, because the program does not compile with the calls for that: main.go:")
	write(t, dir+"/main.go", edited(t, "\tflag.Parse()\n", "\tflag.Parse()\n\tunused := 1\n"))
	if _, err := debug.BuildWith(t.Context(), dir, debug.Options{Lines: true}); err == nil || !strings.Contains(err.Error(), "declared and not used") {
		t.Errorf("an unused variable gives %v", err)
	}
}

// The test is not parallel, because it measures the heap.
func TestAStepWithItsLinesStaysWithinItsBudgetOfMemory(t *testing.T) {
	labtest.OnlyLong(t)
	const budgetBytes = 4000
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}
	r := start(t, buildWithLines(t, module(t, edited(t))))
	r.do(elected)
	before, first := heap(), r.Lab().Len()
	for i := range 50 {
		r.do(fmt.Sprintf("put key%d %[1]d; settle", i))
	}
	each := (heap() - before) / (r.Lab().Len() - first)
	if t.Logf("a step takes %d bytes", each); each > budgetBytes {
		t.Errorf("want at most %d", budgetBytes)
	}
}

// A start has many goroutines that can run, and their order differs from run to run.
func TestTheRestoredStoreOfRaftexampleIsKnownInEachRun(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r := start(t, buildWithLines(t, "raftexample"))
	r.do("cluster snapshot=3 catchup=1; " + elected + "put a 1; put b 2; put c 3; put d 4; settle")
	for range labtest.Size(8, 100) {
		r.do("crash 1; restart 1")
		for _, l := range r.Lab().Processes().Lines(1).In(r.At()) {
			if i := slices.IndexFunc(l.Variables(), func(v linelog.Variable) bool { return v.IsUnreadable }); i >= 0 {
				t.Fatalf("%s is unknown at %v", l.Variables()[i].Name, l.Source)
			}
		}
		r.prints("show lines 1", `s.kvStore {}→{"/a":"1", "/b":"2", "/c":"3", "/d":"4"}`)
	}
}
