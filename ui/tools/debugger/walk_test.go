//go:build unix

package debugger

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	smallnode "raftviz/cluster/program"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen"
	"raftviz/ui/screen/status"
)

// buildSmallNode builds the files of the small node.
func buildSmallNode(t testing.TB, edits ...string) builtNode {
	return buildFiles(t, func() {
		succeed(t, os.CopyFS("node", smallnode.SmallNodeFiles()))
		for _, file := range []string{"node/store.go", "node/raft.go"} {
			code, err := os.ReadFile(file)
			succeed(t, err)
			succeed(t, os.WriteFile(file, []byte(strings.NewReplacer(edits...).Replace(string(code))), 0o600))
		}
	})
}

func TestAWalkThroughTheSmallNode(t *testing.T) {
	labtest.OnlyLong(t)
	const put = "s.values[c.Key] = c.Val"
	node := buildSmallNode(t, put, `if c.Key == "/boom" { panic("planted") }`+"\n"+put)
	for name, test := range map[string]func(*tester){
		"first caption": offersTheWalk, "keys": goesOverOutAndBack, "calls": leadsToACall, "functions": leadsToAFunction,
		"same step": stopsLaterInTheSameStep, "selected line": goesToASelectedLine,
	} {
		t.Run(name, func(t *testing.T) { test(node.open(t)) })
	}
	for name, test := range map[string]func(*tester){
		"beginning": beginsAtTheCause, "node": staysOnItsNode, "send": followsASend, "rd": hasTheExactReady, "stop": opensAtAStop,
		"next statement": stopsAtTheNextStatement, "watch": watchesFromTheMenu, "look": onlyLooksBack, "store": showsTheStore,
		"goroutines": showsTheGoroutines, "left out": saysWhatIsLeftOut, "panic": endsAtAPanic, "wrap": wrapsTheCode,
		"V": opensTheSelectedCalls, "random keys": func(s *tester) { walksWithRandomKeys(s, labtest.Size(1, 400)) },
	} {
		t.Run(name, func(t *testing.T) { test(node.open(t, "settle", "campaign 1", "settle")) })
	}
}

func TestTheLoopMarksTheInnerLinesThatHaveRun(t *testing.T) {
	labtest.OnlyLong(t)
	const send = "send(rd.Messages)\n"
	s := buildSmallNode(t, send, "if len(rd.Messages) > 0 {\n"+send+"} else {\nsend(nil)\n}\n").open(t, "settle", "campaign 1", "ready 1")
	s.Press("2")
	s.showsCode("✓ send(rd.Messages)")
	if regexp.MustCompile(`✓\s+send\(nil\)`).MatchString(s.M.View()) {
		t.Error("the other branch has a mark too")
	}
}

// walksAt fails unless the walk is on a node, and marks a line that begins with some code.
func (s *tester) walksAt(node, code string) {
	s.T.Helper()
	s.showsCode(node+" · ", "▶ "+code, "Variables before line")
}

func offersTheWalk(s *tester) {
	s.Shows("c crash n1")
	s.Resize(80, 24)
	s.showsCode("Press J to read it line by line, L for its calls")
	s.Press("?")
	s.Shows("next line, back, calls")
}

func goesOverOutAndBack(s *tester) {
	s.Press("J")
	s.walksAt("n1", "func main()")
	s.Press("J", "J")
	s.showsCode("✓ flag.Parse()", "▶ ownURLs := parseCluster()")
	s.Press("J")
	s.walksAt("n1", "func parseCluster()")
	s.Shows("main › parseCluster", "main calls parseCluster.")
	s.Press("E", "z")
	s.showsCode("▶ peerPort, err :=")
	s.Lacks("Variables before")
	s.Press("z", "K")
	s.walksAt("n1", "return types.MustNewURLs")
	s.Press("X", "X", "X", "X", "X", "X")
	s.showsCode(`✓ folder := fmt.Sprint("node-", *id) folder "node-1"`, "▶ log.SetPrefix")
	s.Press("esc")
	s.showsCode("▶ case rd :=", "after all lines of step 0")
	s.Press("J")
	s.walksAt("n1", "log.SetPrefix")
	s.Press("E")
	s.Shows("has not come that far")
	s.Enter("breakpoint readyLoop; continue within 5", "clear")
	s.Press("J", "E")
	s.Shows("has not come that far")
	s.Press("K", "K", "X")
	s.showsCode("▶ readyLoop(ctx", "has not come that far")
	s.ranCommands()
}

func leadsToACall(s *tester) {
	s.Press("L", "2")
	s.walksAt("n1", "func parseCluster()")
	s.Click("startTransport")
	s.walksAt("n1", "func startTransport(")
	s.Press("L")
	s.Click("fillStorage  ")
	s.walksAt("n1", "func fillStorage(")
	s.Shows("enter whole values")
	s.Lacks("keptEntries -1")
	s.Click("Variables before")
	s.Shows("appliedIndex = 0", "keptEntries = -1")
}

func leadsToAFunction(s *tester) {
	s.Press("L", "a")
	s.Click("readWAL")
	s.walksAt("n1", "func readWAL(")
	s.Press("L", "a")
	s.Click("writeSnapshot")
	s.Do("until leader != 0", "settle", "fill 7")
	s.Press("b", "f")
	s.showsCode("◉", "▶ func writeSnapshot(")
}

func stopsLaterInTheSameStep(s *tester) {
	s.Enter("breakpoint readWAL")
	for _, node := range []string{"n1", "n2", "n3"} {
		s.Press("b", "f")
		s.walksAt(node, "func readWAL(")
		s.Shows("Breakpoint 1 is here")
	}
	s.Press("b", "r")
	s.walksAt("n2", "func readWAL(")
	s.Press("P")
	s.walksAt("n3", "func readWAL(")
	s.Press("tab", "J")
	for range 14 { // up to the call of startRaft, and over it
		s.Press("X")
	}
	s.walksAt("n1", "func readWAL(")
	if s.M.Viewer.Len() != 1 {
		s.T.Errorf("the cluster has made %d steps", s.M.Viewer.Len()-1)
	}
}

func goesToASelectedLine(s *tester) {
	s.Press("J", "down", "down", "enter")
	s.walksAt("n1", "ownURLs :=")
	s.Press("J")
	s.Click("log.Fatalf")
	s.Press("enter")
	s.Shows("no run of line")
	s.Press("esc", "esc")
	s.Click("node.Advance()")
	s.Press("enter")
	s.Shows("no run of line")
	s.Do("settle")
	s.Click("node.Advance()")
	s.Press("enter")
	s.showsCode("▶ node.Advance()", "in this step")
}

func beginsAtTheCause(s *tester) {
	s.Press("p", "enter", "enter")
	s.Shows("Press J for its lines")
	s.Press("J")
	s.walksAt("n1", "func serve(")
	s.Press("S", "J")
	s.walksAt("n1", "func serve(")
	s.Press("m", "a", "J")
	s.walksAt("n1", "func serve(")
	s.Shows("add n4")
	s.Press("esc", "alt+4", "J")
	s.walksAt("n4", "func main()")
	s.Press("S", "alt+2", "c", "J")
	s.Shows("n2 is down")
	s.Press("R", "J")
	s.walksAt("n2", "func main()")
	s.Do("settle", "fill 7", "until node(1).first > 1")
	s.Press("alt+1", "J")
	s.walksAt("n1", "func triggerSnapshot()")
	s.Press("esc")
	s.Do("settle", "put x 2", "next", "step")
	s.Press("J")
	s.walksAt("n1", "saveWAL(rd)")
}

func staysOnItsNode(s *tester) {
	s.Press("p", "enter", "enter", "J")
	for range 400 {
		if s.Press("J"); !strings.Contains(s.M.View(), "n1 · ") {
			s.T.Fatalf("the walk has left n1:\n%s", s.M.View())
		}
	}
	s.Press("}")
	s.Do("expect node(1).commit == 5")
}

func followsASend(s *tester) {
	s.Enter("breakpoint finish on 1")
	s.Press("p", "enter", "enter", "b", "f", "Y")
	s.walksAt("n1", "r.done <- outcome")
	s.Shows("r.done: {} → await. Y follows it.")
	s.Press("J", "Y")
	s.walksAt("n1", "case outcome := <-r.done")
	s.Shows("has arrived from finish")
	s.Press("Y")
	s.walksAt("n1", "r.done <- outcome")
}

func hasTheExactReady(s *tester) {
	s.Do("put x 1", "next", "step")
	s.Press("J")
	s.showsCode("rd.Entries len 1 [0] Term:2 Index:5 Type:EntryNormal put x=1", "rd.MustSync true", "appliedIndex 4")
	for range 7 {
		s.Press("X")
	}
	s.walksAt("n1", "node.Advance()")
	s.Press("enter")
	s.showsCode("rd.Entries len 1 new in the log", "[0] Type:MsgApp To:2 From:1 Term:2 replicates the log to n2")
	s.Press("esc", "i", "K")
	s.Shows("SoftState", "n1 · ")
	if !regexp.MustCompile(`\d+ ▶ `).MatchString(s.M.View()) {
		s.T.Errorf("the code beside the exact Ready has no numbers:\n%s", s.M.View())
	}
	if marks := strings.Count(s.M.View(), "▶"); marks != 1 || strings.Contains(s.M.View(), "✓ Entries") {
		s.T.Errorf("the exact Ready has marks from after the step:\n%s", s.M.View())
	}
}

func opensAtAStop(s *tester) {
	s.Enter("breakpoint kvStore.apply on 2", "put x 1")
	s.Press("P")
	s.PlayToTheEnd()
	s.walksAt("n2", "func (s *kvStore) apply(")
	s.Shows("breakpoint 1 at step", `Key:"/x"`)
	s.Press(" ", "left")
	s.Lacks("in this step")
	s.Press("}", "S", "b", "r")
	s.walksAt("n2", "func (s *kvStore) apply(")
}

func stopsAtTheNextStatement(s *tester) {
	s.Do("put x 1", "next")
	s.Press("J")
	s.walksAt("n1", "saveSnapshot(rd.Snapshot)")
	before := s.M.Viewer.At()
	s.Press("down", "b", "1", "b", "f")
	s.walksAt("n1", "saveWAL(rd)")
	if s.M.Viewer.At() != before+1 {
		s.T.Errorf("the walk has gone from step %d to %d", before, s.M.Viewer.At())
	}
}

func watchesFromTheMenu(s *tester) {
	s.Press("9")
	s.Resize(120, 50)
	s.Click("appliedIndex")
	s.Press("b", "1")
	s.Do("put x 1")
	s.Press("b", "f")
	s.walksAt("n1", "appliedIndex = entry.Index")
	s.Press("J")
	s.Shows("appliedIndex 4 → 5")
	s.Press("esc")
	s.showsCode("✓ publish(rd.CommittedEntries)", "appliedIndex 4 → 5")
}

func onlyLooksBack(s *tester) {
	for _, leave := range []func(){
		func() { s.Press("esc") },
		func() { s.Press("p", "enter", "enter") },
		func() { s.Enter("put y 2") },
		func() { s.Enter("clear; put y 2") },
		func() { s.Enter("breakpoint applySnapshot; breakpoint saveWAL", "continue", "clear", "put y 2") },
	} {
		s.Do("put x 1", "settle")
		s.Press("J")
		if !s.M.Viewer.Past() {
			s.T.Fatal("the handler is in the newest step")
		}
		if leave(); s.M.Viewer.Past() || len(s.M.Viewer.State().Branches) > 1 {
			s.T.Fatalf("the walk has not returned to the newest step:\n%s", s.M.View())
		}
	}
	s.Press("m", "a", "J", "m")
	s.Shows("add n5")
	s.Press("esc", "left", "left", "K")
	s.Do("put z 1")
	s.Shows("branch-1")
}

func showsTheStore(s *tester) {
	s.Do("crash 3")
	for i := range 30 {
		s.Do(fmt.Sprintf("put k%02d v%d", i, i))
	}
	s.Do("settle")
	s.Press("6")
	s.showsCode("store.values after step", "30 keys 30 keys down", `/k00 "v0" "v0" ?`, "more rows")
	s.Press("end", "enter")
	s.showsCode(`n2: "v29"`)
	s.Press("esc")
	s.Wheel(tea.MouseButtonWheelUp, 1)
	s.showsCode(`/k29 "v29"`)
	s.Enter("compare")
	s.Shows("asked in step")
}

func showsTheGoroutines(s *tester) {
	s.Do("put x 1", "next", "step")
	s.Resize(80, 24)
	s.Press("9")
	s.showsCode("main › readyLoop raft.go:", "▶ saveWAL(rd)", "await wait.go:", "○ select <-r.done, <-ctx.Done()", "more rows")
	s.Lacks("tickInterval", "keptEntries")
	s.Press("end")
	s.Lacks("main › readyLoop", "more rows")
	s.Press("home", "enter")
	s.walksAt("n1", "")
	s.Press("c", "9")
	s.Shows("n1 has no process")
}

func saysWhatIsLeftOut(s *tester) {
	s.Do("fill 50")
	s.Enter("breakpoint reportPendingChanges on 2")
	for range 4 {
		if s.Press("b", "f", "K"); regexp.MustCompile(`\d{3} lines before this one were not recorded`).MatchString(s.M.View()) {
			return
		}
		s.Press("J")
	}
	s.T.Fatalf("no caption says what was left out:\n%s", s.M.View())
}

func endsAtAPanic(s *tester) {
	s.Do("put boom 1")
	s.Press("S", "alt+1", "J")
	s.showsCode(`▶ if c.Key == "/boom"`)
	s.Press("J")
	s.Shows("n1 runs no further line")
}

func wrapsTheCode(s *tester) {
	s.Resize(60, 24)
	s.Enter("main")
	s.Press("X", "X", "X")
	s.showsCode("▶ peerPort, err := rafthttp.NewListener(ownURLs[0], nil) // its timeouts end a write to a member that hangs")
}

func opensTheSelectedCalls(s *tester) {
	s.Click("publish(rd")
	s.Press("V")
	s.Shows("func publish(")
}

// walksWithRandomKeys checks that the mark is on the line of the walk, and that nothing is drawn outside the screen.
func walksWithRandomKeys(s *tester, count int) {
	keys := strings.Fields(`J J J J J J X X E K K Y Y L,3 L,a,down,enter down up enter esc 2 6 9 z V w tab space ) ( left } u ctrl+r
		c R S p,enter,enter m,a b,1 b,f b,r b,x y i`)
	sizes := [][2]int{{80, 24}, {120, 35}, {200, 55}, {44, 12}}
	random := rand.New(rand.NewPCG(1, 0))
	for range count {
		size := sizes[random.IntN(len(sizes))]
		s.Resize(size[0], size[1])
		pressed := keys[random.IntN(len(keys))]
		if pressed == "b,f" && len(s.M.Viewer.State().Breakpoints) == 0 {
			continue
		}
		s.Press(strings.Split(pressed, ",")...)
		s.M.Overlay = nil
		f := s.M.Frame()
		if f.Walk == nil || f.Cursors[frame.SourcePane].Kind != frame.Nothing {
			continue
		}
		line := f.Walk.Line()
		code := strings.Fields(f.Program.Text(line.File, line.Line))[0]
		view := status.OneLine(drawInto(f, size[0], size[1]).Render(grid.Plain()))
		if !strings.Contains(view, "▶ "+code[:min(len(code), 8)]) || line.Step != f.At || f.Walk.Node != f.Selected {
			s.T.Fatalf("after %s, the screen does not mark line %d:\n%s", pressed, line.Line, s.M.View())
		}
	}
}

// TestPictureOfAWalkIsFresh stops where a follower applies a put.
func TestPictureOfAWalkIsFresh(t *testing.T) {
	labtest.OnlyLong(t)
	picture, err := filepath.Abs("../../../docs/pictures/walk.svg")
	succeed(t, err)
	s := buildSmallNode(t).open(t, "settle", "campaign 1", "settle", "put x 1 nowait", "watch appliedIndex on 2")
	s.Resize(120, 30)
	s.Press("b", "f", "J")
	s.showsCode("✓ applyCommand(entry)", "appliedIndex 4 → 5")
	ports := map[string]string{} // they differ in each run
	renumber := func(port string) string {
		ports[port] = cmp.Or(ports[port], fmt.Sprint(30001+len(ports)))
		return ports[port]
	}
	svg := screen.SVG(s.M)
	checkPicture(t, picture, regexp.MustCompile(`\b\d{5}\b`).ReplaceAllStringFunc(svg, renumber))
}

func TestAReadyThatTheProgramHasChangedKeepsItsOwnValue(t *testing.T) {
	labtest.OnlyLong(t)
	const publish = "publish(rd.CommittedEntries)"
	s := buildSmallNode(t, publish, "rd.Messages = nil\n"+publish).open(t, "settle", "campaign 1", "settle", "put x 1", "next", "step 5")
	s.Press("J")
	s.showsCode("▶ rd.Messages = nil", "Type:MsgApp To:2")
	s.Press("J", "J", "K", "enter")
	s.Shows("MustSync:true} → {Entries:[2/5 (put x=1)")
	s.Lacks("Type:MsgApp")
}

func TestAProgramWithoutLinesSaysSo(t *testing.T) {
	labtest.OnlyLong(t)
	node := buildWithLines(t, func() { writeNode(t, labtest.JoinGoFiles(smallnode.SmallNodeFiles())) }, false)
	s := builtNode(func() *session.Session {
		on := node()
		_, err := on.Do("cluster")
		succeed(t, err)
		on.Lab().Program().NoLines = say.New("%s", "a planted reason")
		return on
	}).open(t)
	s.Shows("a planted reason")
	s.Lacks("line by line")
	s.Press("J")
	s.Shows("do not record their lines")
	for key, what := range map[string]string{"6": "store", "9": "goroutines"} {
		s.Press(key)
		s.Shows("raftviz cannot see the " + what)
	}
}

// BenchmarkWalk draws a walk in the Ready loop, and views 6 and 9, after 20,000 steps with 100 keys.
func BenchmarkWalk(b *testing.B) {
	s := buildSmallNode(b).open(b, "until leader != 0")
	for i := range 100 {
		s.Do(fmt.Sprintf("put k%d 1", i), "step 200")
	}
	s.Do("settle", "put x 1", "next", "step")
	s.Resize(200, 60)
	for _, key := range []string{"J", "6", "9"} {
		s.Press(key)
		b.Run(key, func(b *testing.B) {
			for b.Loop() {
				s.M.View()
			}
		})
	}
}

func TestALabHasNoKeysOfAWalk(t *testing.T) {
	t.Parallel()
	s := openLab(t, 80, 24)
	s.Press("J")
	s.Shows("J does nothing here")
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := scene.Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
