//go:build unix

package debug_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// trailSource has lines that each write a file, whose name is the text after "@". Each process begins with an empty folder.
const trailSource = `package main

import (
	"fmt"
	"net/http"
	"os"
)

var _, _ = os.RemoveAll(trail), os.Mkdir(trail, 0o700)

func init() {
	os.WriteFile(trail+"@init1", nil, 0o600)
	os.WriteFile(trail+"@init2", nil, 0o600)
}

func inStart() {
	os.WriteFile(trail+"@start1", nil, 0o600)
	os.WriteFile(trail+"@start2", nil, 0o600)
}

func inLoop() {
	os.WriteFile(trail+"@loop1", nil, 0o600)
	os.WriteFile(trail+"@loop2", nil, 0o600)
}

func inHandler(http.ResponseWriter, *http.Request) {
	defer os.WriteFile(trail+"@never", nil, 0o600)
	done := make(chan bool)
	go func() {
		os.WriteFile(trail+"@other1", nil, 0o600)
		os.WriteFile(trail+"@other2", nil, 0o600)
		done <- true
	}()
	<-done
	for i := range 20 {
		os.WriteFile(trail+fmt.Sprint("@round", i+1), nil, 0o600)
	}
	go func() { os.WriteFile(trail+"@late", nil, 0o600) }()
	os.WriteFile(trail+"@last", nil, 0o600)
}
`

// trailed is a session of the small node with trailSource.
type trailed struct {
	run
	dir string
}

func (r trailed) lineOf(file string) string {
	before, _, _ := strings.Cut(trailSource, `"@`+file+`"`)
	return fmt.Sprint("trail.go:", strings.Count(before, "\n")+1)
}

// diedAfter fails unless n1 is down, and its last process has written exactly these files.
func (r trailed) diedAfter(files []string) {
	r.t.Helper()
	written := say.Each(must(os.ReadDir(r.dir)), func(e os.DirEntry) string { return e.Name()[1:] })
	if !slices.Equal(written, slices.Sorted(slices.Values(files))) || r.View().Node(1).Up {
		r.t.Errorf("n1 is up: %v; it has written %v, want %v", r.View().Node(1).Up, written, files)
	}
}

// crashAt does what the key does in a walk.
func (r run) crashAt(id view.NodeID, l *linelog.Line) (output say.Sayer) {
	r.t.Helper()
	line := fmt.Sprintf("crash %d at %s:%d count %d step %d", id, filepath.Base(l.File), l.Line, r.Lab().Processes().Lines(id).CountInStep(l), l.Step)
	output, err := r.Do(line, session.ByKey)
	if err != nil {
		r.t.Fatalf("%s: %v", line, err)
	}
	return output.(session.Forked).Output
}

// tries runs commands that fail if their node dies.
func (r run) tries(lines string) {
	for _, line := range labtest.Lines(lines) {
		_, _ = r.Do(line)
	}
}

func TestACrashComesExactlyBeforeItsLine(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	files := t.TempDir() + "/trail/"
	dir := module(t, edited(t, "\tstartRaft()\n", "\tinStart()\n\tstartRaft()\n", "\t\t\tnode.Advance()\n", "\t\t\tinLoop()\n\t\t\tnode.Advance()\n",
		"\tgo listen(clientServer,", "\tclientServer.Handler = http.HandlerFunc(inHandler)\n\tgo listen(clientServer,"))
	write(t, dir+"/trail.go", trailSource+fmt.Sprintf("const trail = %q\n", files))
	p := buildWithLines(t, dir)
	order := strings.Fields("init1 init2 start1 start2 loop1 loop2 other1 other2")
	for i := range 20 {
		order = append(order, fmt.Sprint("round", i+1))
	}
	order = append(order, "last")
	const story = "settle; http GET /"

	for i, file := range order {
		r := trailed{start(t, p), files}
		at := r.lineOf(file)
		if round, isRound := strings.CutPrefix(file, "round"); isRound {
			at = r.lineOf("round") + " count " + round
		}
		r.do("cluster nodes=1; crash 1; crash 1 at " + at + "; restart 1")
		r.tries(story)
		r.diedAfter(order[:i])
		r.Close()
	}

	r := trailed{start(t, p), files}
	r.do("cluster nodes=1; " + story)
	for i, l := range r.ran("\tos.WriteFile(") {
		if strings.Contains(r.sourceOf(l.Site), "@last") { // the last rounds are not listed
			i = len(order) - 1
		}
		if remark := r.crashAt(1, l); remark != nil || r.At() != l.Step {
			t.Errorf("line %d of step %d: step %d, with the remark %v", l.Line, l.Step, r.At(), remark)
		}
		r.diedAfter(order[:i])
		saved := filepath.Join(t.TempDir(), "saved.raft")
		r.do("save '" + saved + "'; undo")
		if len(r.Branches()) != 1 || r.At() != l.Step {
			t.Errorf("undo shows step %d, not %d, and leaves %v", r.At(), l.Step, r.Branches())
		}
		r.do("redo; restart 1; undo; expect !node(1).up")
		r.diedAfter(order[:i])
		r.do("undo")

		replay := trailed{start(t, p), files}
		replay.prints("load '"+saved+"'", "the same state")
		replay.diedAfter(order[:i])
		replay.Close()
	}
}

func TestAPlannedCrash(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	marker := t.TempDir() + "/first"
	p := buildWithLines(t, module(t, edited(t, "\tstartRaft()\n", fmt.Sprintf("\tif os.Mkdir(%q, 0o700) == nil {\nprintln(\"once\")\n}\n\tstartRaft()\n", marker))))
	at := func(text string) string { return filepath.Base(placeOf(p, text)) }
	t.Run("a replay that differs says so", func(t *testing.T) {
		r := start(t, p)
		r.do("cluster")
		once, after := r.ran(`println("once")`)[0], r.ran("\tstartRaft()")[0]
		if _, err := r.Do(fmt.Sprintf("crash 1 at main.go:%d step 0", once.Line), session.ByKey); err == nil || len(r.Branches()) != 1 {
			t.Errorf("the error is %v, and the branches are %v", err, r.Branches())
		}
		ofN2 := r.Lab().Processes().Lines(2).Lines
		if remark := r.crashAt(2, ofN2[slices.IndexFunc(ofN2, func(l *linelog.Line) bool { return l.Site == after.Site })]); remark != nil {
			t.Errorf("n2 has run the same lines, but the remark is %v", remark)
		}
		r.do("undo")
		if remark := say.English(r.crashAt(1, after)); !strings.Contains(remark, "another order") {
			t.Errorf("the remark is %q", remark)
		}
	})
	t.Run("it is pending until it is cancelled", func(t *testing.T) {
		r := start(t, p)
		r.do(elected + "crash follower at " + at("publish(rd."))
		r.prints("check", "n2 has not crashed")
		r.do("crash 2 cancel; put x 1; settle; expect node(2).up")
		if output := r.do("check"); strings.Contains(output, "crashed") {
			t.Error(output)
		}
		r.fails("crash 2 cancel", "no crash of n2")
	})
	t.Run("a comparison does not count", func(t *testing.T) {
		r := start(t, p)
		r.do(elected + "put x 1; settle; crash 2 at " + at("func serve(") + "; compare; expect node(2).up")
		r.tries("get x via 2")
		r.do("expect !node(2).up")
	})
	t.Run("a wrong place is refused", func(t *testing.T) {
		r := start(t, p)
		r.do("settle")
		r.fails("crash 1 at "+at("// readyLoop gives"), "the nearest one is at main.go:")
		r.fails("crash 1 at "+at("node.Tick()"), "the real clock runs")
		r.fails("crash 1 at other.go:3", "no file other.go")
		r.fails("crash 1 at save-wal", "give a line")
		r.fails("crash 1 at "+at("publish(rd.")+" step 3", "step 3 has run already")
		r.do(fmt.Sprintf("crash 1 at %s step %d; tick 1", at("publish(rd."), r.At()+1))
		r.saw(view.Warned, "n1 has not crashed")
	})
	t.Run("a death in Process is no delivery", func(t *testing.T) {
		r := start(t, p)
		r.do("settle; crash 2 at " + at("node.Step(") + "; campaign 1; settle")
		r.saw(view.Lost, "n2 has crashed before its raft got it")
		if received := r.events(view.Delivered); strings.Contains(received, "n2 received") || !strings.Contains(received, "n3 received") {
			t.Error(received)
		}
	})
	t.Run("a statement is begun or not", func(t *testing.T) {
		r := start(t, p)
		r.do("crash 1 at " + at("saveWAL(rd) //") + "; crash 2 at " + at("must(wal.Save(rd.") + "; settle")
		if ran := regexp.MustCompile(`(n\d) ran .*until its crash`).FindAllStringSubmatch(r.events(view.RanStatement), -1); len(ran) != 1 || ran[0][1] != "n2" {
			t.Errorf("the statements that were cut off are %q", ran)
		}
	})
	t.Run("a new member and all first ones can crash in their start", func(t *testing.T) {
		r := start(t, p)
		for id := 1; id <= 3; id++ {
			r.do(fmt.Sprintf("crash %d at %s step 0", id, at("wal = openWAL(")))
		}
		r.do("expect !node(1).up && !node(2).up && !node(3).up; restart 1; restart 2; restart 3; " + elected + "crash 4 at " + at("wal = openWAL("))
		r.do("add 4; settle; expect !node(4).up; restart 4; until caughtUp; fork")
		r.findsNothing()
	})
}

// TestTheSmallNodeRecoversFromACrashBeforeEachLine takes the first run of each line for each kind of Ready.
func TestTheSmallNodeRecoversFromACrashBeforeEachLine(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := buildWithLines(t, module(t, edited(t)), "--snapshot", "4", "--catchup", "0")
	cases := map[string]crashScene{
		"the first start":                    {2, "", "cluster"},
		"a put and a snapshot on the leader": {1, elected, "put a 1; settle"},
		"a put on a follower":                {2, elected + "put a 1; settle", "put a 2 via 2; settle"},
		"a received snapshot":                {3, elected + "crash 3; put a 1; put b 2; settle; restart 3; settle", "run 1"},
		"a restart":                          {2, elected + "put a 1; settle; put b 2; settle; put a 3; settle; crash 2", "restart 2; settle"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		c := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c.sweep(t, p, strings.Contains(name, "snapshot"), labtest.Size(8, 1))
		})
	}
}

type crashScene struct {
	node           view.NodeID
	before, action string
}

// sweep crashes the node before every nth line of the scene.
func (c crashScene) sweep(t *testing.T, p *debuggee.Program, hasSnapshot bool, n int) {
	r, first := start(t, p), 0
	if c.before != "" {
		r.do(c.before)
		first = r.At() + 1
	}
	r.do(c.action)
	seen, writesSnapshot := map[string]bool{}, false
	for _, l := range r.Lab().Processes().Lines(c.node).Lines {
		kind := fmt.Sprint(l.Line)
		if rd := r.Lab().Step(max(l.Step-1, 0)).View.Node(c.node).Ready; rd != nil {
			kind = fmt.Sprint(l.Line, rd.Snapshot != nil, len(rd.Entries) > 0, len(rd.CommittedEntries) > 0)
		}
		if l.Step < first || seen[kind] {
			continue
		}
		seen[kind], writesSnapshot = true, writesSnapshot || l.Function == "writeSnapshot"
		if len(seen)%n != 0 {
			continue
		}
		t.Run(fmt.Sprintf("line %d in step %d", l.Line, l.Step), func(t *testing.T) {
			r := run{r.Session, t}
			defer r.do("branch main; delete-branch crash-1")
			r.crashAt(c.node, l)
			r.do(fmt.Sprintf("restart %d; run 2; until caughtUp; put z 9 via %[1]d; until caughtUp; settle", c.node))
			r.do(fmt.Sprintf(`get z via %d; expect answer.body == "9"; compare; contract`, c.node))
			r.findsNothing()
		})
	}
	if t.Logf("%d crashes", len(seen)/n); len(seen) < 50 || hasSnapshot && !writesSnapshot {
		t.Errorf("the scene has %d lines; it writes a snapshot: %v", len(seen), writesSnapshot)
	}
}

func TestTheScriptsOfRaftexamplesBugsHold(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := buildWithLines(t, "raftexample")
	for _, page := range []string{"raftexample.md", "raftexample.zh.md"} {
		scripts := regexp.MustCompile("(?s)```text\n(.*?)```").FindAllStringSubmatch(read("../../docs/"+page), -1)
		if len(scripts) != 2 {
			t.Fatalf("%s has %d scripts", page, len(scripts))
		}
		for _, script := range scripts {
			start(t, p).do(strings.ReplaceAll(script[1], "\n", ";"))
		}
	}
}
