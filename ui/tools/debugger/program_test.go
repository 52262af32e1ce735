//go:build unix

package debugger

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	smallnode "raftviz/cluster/program"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/status"
)

const saveCall, sendCall = "saveWAL(rd) // rd.HardState, rd.Entries", "send(rd.Messages)"

// sendsFirst is the small node with the mistake of sending before it saves.
func sendsFirst() string {
	return sendBeforeSave.Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles()))
}

var sendBeforeSave = strings.NewReplacer("\t\t\t"+sendCall+"\n", "", saveCall, sendCall+"\n\t\t\t"+saveCall)

func writeNode(t *testing.T, source string) {
	succeed(t, os.WriteFile("node/main.go", []byte(source), 0o600))
}

// builtNode returns a new session of a program.
type builtNode func() *session.Session

// buildNode builds a source as ./node, in a new working directory.
func buildNode(t *testing.T, source string) builtNode {
	return buildFiles(t, func() { writeNode(t, source) })
}

// buildFiles is buildNode with a function that writes the Go files.
func buildFiles(t testing.TB, write func()) builtNode { return buildWithLines(t, write, true) }

func buildWithLines(t testing.TB, write func(), hasLines bool) builtNode {
	dir := t.TempDir()
	succeed(t, os.Mkdir(filepath.Join(dir, "node"), 0o700))
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile("../../../cmd/raftviz/smallnode/" + name + ".txt")
		succeed(t, err)
		succeed(t, os.WriteFile(filepath.Join(dir, "node", name), text, 0o600))
	}
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Chdir(dir)
	write()
	built, err := debug.BuildWith(t.Context(), "./node", debug.Options{Arguments: []string{"--snapshot", "6"}, Patience: time.Minute, Lines: hasLines})
	succeed(t, err)
	return func() *session.Session { return session.OfProgram(built) }
}

// unsized returns a screen that has got no message yet.
func (b builtNode) unsized(t testing.TB) *tester {
	on := b()
	_, err := on.Do("cluster")
	succeed(t, err)
	p, err := withTools(screen.Options{Session: on, Lessons: Course, Appearance: screen.Appearance{PageURL: "https://example.org/"}}).Probe()
	succeed(t, err)
	return &tester{screentest.New[*screen.Model](t, p)}
}

func (b builtNode) open(t testing.TB, lines ...string) *tester {
	s := b.unsized(t)
	s.Resize(120, 36)
	s.Do(lines...)
	return s
}

// showsCode fails unless the screen has these lines of code, with any indentation.
func (s *tester) showsCode(lines ...string) {
	s.T.Helper()
	for _, line := range lines {
		if !strings.Contains(status.OneLine(strings.ReplaceAll(s.M.View(), "│", " ")), line) {
			s.T.Fatalf("the screen has no %q:\n%s", line, s.M.View())
		}
	}
}

func TestTheScreenOfAProgram(t *testing.T) {
	labtest.OnlyLong(t)
	pids := t.TempDir()
	const put = "s.values[c.Key] = c.Val"
	source := strings.Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles()), put, `if println("got", c.Key); c.Key == "/boom" {`+"\npanic(\"planted\")\n}\n"+put, 1)
	node := buildNode(t, source+fmt.Sprintf("func init() { os.WriteFile(fmt.Sprint(%q, os.Getpid()), nil, 0o600) }\n", pids+"/"))
	for name, test := range map[string]func(*tester){
		"marks": marksTheNextLine, "call": opensTheCall, "kill": showsAKill, "panic": showsAPanic, "files": showsTheFiles,
		"inspector": inspectsNoLabels, "menus": offersOnlyWhatWorks, "other screens": returnsFromOtherScreens,
		"heartbeats": foldsHeartbeats, "bug": namesDebugAfterABug,
	} {
		t.Run(name, func(t *testing.T) { test(node.open(t, "settle", "campaign 1", "settle")) })
	}
	for page := range frame.Pages {
		t.Run("random keys in "+page.String(), func(t *testing.T) { takesRandomKeys(node.open(t, "until leader != 0"), page) })
	}
	started, _ := os.ReadDir(pids)
	if len(started) == 0 {
		t.Error("no process has written its ID")
	}
	for _, file := range started {
		if pid, _ := strconv.Atoi(file.Name()); syscall.Kill(pid, 0) == nil {
			t.Errorf("process %d is left over", pid)
		}
	}
}

func TestTheHeaderAgreesWithTheVerdictOnAProgramsReads(t *testing.T) {
	labtest.OnlyLong(t)
	// The key "log" appends its values. n2 ignores the value 2.
	const put = "s.values[c.Key] = c.Val"
	const planted = `if c.Key == "/log" { s.values[c.Key] += c.Val } else if os.Args[2] != "2" || c.Val != "2" { ` + put + ` }`
	s := buildNode(t, strings.Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles()), put, planted, 1)).open(t, "settle", "campaign 1", "settle")
	s.Do("put log a", "put log b", "settle", "read log", "settle")
	s.Press("6")
	s.Shows("linearizability is not checked: the values of log", "no violation")
	s.Do("put x 1", "settle", "put x 2", "settle", "read x via 2", "settle")
	s.Shows("not linearizable")
	s.Lacks("no violation")
}

func TestTheStoresOfAProgramHaveTheAnswersOfTheLastComparison(t *testing.T) {
	labtest.OnlyLong(t)
	// Each node stores its own ID under "own". n2 ignores the value 2.
	const put = "s.values[c.Key] = c.Val"
	const planted = `if c.Key == "/own" { s.values[c.Key] = os.Args[2] } else if os.Args[2] != "2" || c.Val != "2" { ` + put + ` }`
	node := buildNode(t, strings.Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles()), put, planted, 1))
	t.Run("against the log", func(t *testing.T) {
		s := node.open(t, "settle", "campaign 1", "settle", "put x 1", "compare")
		s.Press("6")
		s.showsCode(fmt.Sprintf("asked in step %d, at index 5", s.M.Viewer.At()), `key n1 n2 n3 last put x "1" "1" "1"`, "no violation")
		s.Do("get x via 2", "put x 2", "settle", "get x via 2")
		s.Enter("compare")
		s.showsCode("✗ state-machine-safety", "≠ not the last put", `x "2" ≠ "1" "2" "2"`, "✓ got: x=1", "≠ differs: x=1")
	})
	t.Run("three gets", func(t *testing.T) {
		s := node.open(t, "settle", "campaign 1", "settle", "put own x", "settle")
		s.Enter("get own via 1", "get own via 2", "get own via 3")
		s.Press("6")
		s.showsCode("✗ state-machine-safety", `own ≠ "1" ≠ "2" ≠ "3"`)
		s.Lacks("✓ got")
	})
	t.Run("nobody to ask", func(t *testing.T) {
		s := node.open(t, "settle", "campaign 1", "settle", "put x 1", "settle", "crash 2", "crash 3", "crash 1", "restart 1", "compare")
		s.Status("compare", "nothing is compared")
		s.Press("1", "2", "3", "4", "5", "7", "8", "enter", "esc", "6")
		s.Shows("had no key or no node to ask")
	})
}

func marksTheNextLine(s *tester) {
	s.Do("put x 1")
	s.showsCode("./node · seed 1", "no violation", "▶ case rd :=")
	s.Press(")", "s", "s")
	s.showsCode("✓ saveWAL(rd) WAL + fsync", "▶ applySnapshot(rd.Snapshot)", "entry 2/5 (x=1)", "n1 saved 1 entry", "▶ WAL", "·▶ network")
	s.Do("stage 1 6")
	s.Resize(80, 24)
	s.showsCode("▶ node.Advance()", "▶ network")
	s.Press("2")
	s.showsCode("▶ node.Advance()", "✓ "+sendCall+" sent", "── readyLoop")
	s.Press("2")
	s.showsCode("tick Ready", "2/5 x=1 MsgApp → n2 n3")
}

func opensTheCall(s *tester) {
	s.Do("put x 1", "next")
	s.Press("V")
	s.Shows("func saveSnapshot(")
	s.Press("s", "s", "s")
	s.Shows("no function of your module", "must(storage.Append(rd.Entries))")
}

func showsAKill(s *tester) {
	s.Do("put x 1", "stage 1", "crash 1")
	s.showsCode("✗ saveWAL(rd) not finished", "n1 ✗ crashed", "term 2", "It lost entry 2/5", "not done", "cause: put x=1", "R restarts it")
	s.Do("crash 2", "crash 3")
	s.Press("8")
	if header := strings.Split(s.M.View(), "\n")[s.M.Layout().Header.Y]; !strings.Contains(header, "term 2") || !strings.Contains(header, "no node is up") {
		s.T.Errorf("the header is %q", header)
	}
	s.Resize(200, 50)
	s.Press("1")
	s.Lacks("2/5     put x=1")
}

func showsAPanic(s *tester) {
	s.Do("put boom 1")
	s.Press("tab", "P")
	s.PlayToTheEnd()
	s.showsCode("n1 stopped: panic: planted", `✗ panic("planted") panic`, "── apply main.go")
	s.Press("8")
	s.Shows("got /boom")
}

func showsTheFiles(s *tester) {
	s.Press("7")
	s.Shows("in the file")
	s.Press("2")
	s.Shows("entries are")
}

func inspectsNoLabels(s *tester) {
	s.Do("put x 1", "settle")
	s.Press("3", "end", "enter")
	s.Shows("2/5 x=1 of")
	s.Lacks("hex")
}

func offersOnlyWhatWorks(s *tester) {
	s.Do("put x 1", "settle", "add 4", "run 3")
	s.Lacks("For a snapshot", "for a snapshot")
	s.Press("?")
	s.Shows("write a key")
	s.Lacks("take a snapshot")
	s.Press("esc", "f")
	s.Shows("isolate")
	s.Lacks("power", "before a stage", "rule")
	s.Press("esc", "m")
	s.Lacks("learner", "joint")
	s.Press("esc", "g")
	s.Shows("GET /x?consistency=linearizable")
	s.Press("esc", "Z")
	s.Shows("a program takes its snapshots by itself")
	s.Press("C")
	s.Lacks("PreVote", "raft 3.7")
	s.Press("s")
	s.Shows("./node · seed 2")
}

func returnsFromOtherScreens(s *tester) {
	s.Enter("share")
	s.Shows("a link cannot run your program")
	s.Do("save run.raft")
	s.Press("H")
	s.Shows("Back to your program")
	s.Press("esc")
	for _, open := range []func(){
		func() { s.Enter("walk 1") },
		func() { s.Enter("examples put") },
		func() { s.Enter("open run.raft") },
		func() {
			s.Paste("https://example.org/#" + link.Link{Example: examples.All[0].Name, Step: link.NoStep}.String())
		},
	} {
		if open(); s.M.Viewer.RunsProgram() {
			s.T.Fatalf("the screen runs the program:\n%s", s.M.View())
		}
		s.M.Overlay = nil // the saved state is not that of raftviz's own nodes
		s.Press("q")
		s.Do("step")
		s.Shows("./node")
	}
}

func foldsHeartbeats(s *tester) {
	s.Do("run 5")
	s.Press("8")
	s.Shows("rounds of heartbeats")
}

func namesDebugAfterABug(s *tester) {
	screentest.UseCrashDir(s.T.(*testing.T))
	s.M.Crash = cmdrunner.NewCrash(s.M.Engine, func() {})
	s.Send(func() { panic("a test") })
	if err := s.M.Crash.Err(); !strings.Contains(err.Error(), "raftviz debug --run") {
		s.T.Error(err)
	}
}

// ofOwnNodes matches texts that are true only of raftviz's own nodes, or of recordings.
var ofOwnNodes = regexp.MustCompile(`applied (\d+ |it\b|up to)|and applied|on disk|empty disk|is fsynced|own store|recorded Ready|recording|save-wal|%!`)

func takesRandomKeys(s *tester, page frame.Page) {
	keys := strings.Fields(`) ) ) ) ( space space space s r t T S S d x D e c R R u V z w tab tab down up end left right } } o O 0 P Z
		enter enter p,k,enter,1,enter,S p,j,enter,2,enter g,enter g,down,enter m,a m,r f,i f,h`)
	sizes := [][2]int{{80, 24}, {120, 36}, {200, 50}, {44, 12}}
	random := rand.New(rand.NewPCG(uint64(page), 0))
	for range 50 {
		size := sizes[random.IntN(len(sizes))]
		s.Resize(size[0], size[1])
		s.Press(strings.Split(keys[random.IntN(len(keys))], ",")...)
		s.M.View()
		s.M.Overlay = nil // the glossary in a dialog is about any node
		s.M.Viewer.SetPage(page)
		if claim := ofOwnNodes.FindString(s.M.View()); claim != "" {
			s.T.Fatalf("the screen has %q:\n%s", claim, s.M.View())
		}
	}
}

func TestAnEditIsNoticedAndRebuilt(t *testing.T) {
	labtest.OnlyLong(t)
	s, msgs := buildNode(t, sendsFirst()).unsized(t), make(chan tea.Msg, 100)
	update := func(msg tea.Msg) {
		_, cmd := s.Update(msg)
		screentest.Perform(cmd, msgs)
	}
	update(tea.WindowSizeMsg{Width: 120, Height: 36})
	s.Enter("until leader != 0")
	s.Shows("n1 breached save-before-send")

	writeNode(t, "package")
	deadline := time.After(screentest.WaitLimit)
	for !strings.Contains(s.M.View(), "node/main.go has changed. The command :rebuild") {
		select {
		case msg := <-msgs:
			update(msg)
		case <-deadline:
			t.Fatal("the screen does not look for edits")
		}
	}
	s.Enter("rebuild")
	s.Shows("does not compile", ":rebuild (main.go has changed)", "! breach")
	mode := s.M.Mode().(*programMode)
	mode.edited = "" // as if the build had failed before the edit was found
	update(screen.Timer(func() { mode.noteEdit(s.M, s.M.Viewer.Lab(), "node/main.go") }))
	s.Shows("does not compile")

	// The new build saves and sends in one statement.
	writeNode(t, strings.NewReplacer(sendCall, "", saveCall, "{ saveWAL(rd); "+sendCall+" }").Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles())))
	s.SetMaxWait(0)
	s.OpenPrompt("rebuild")
	update(tea.KeyMsg{Type: tea.KeyEnter})
	s.Shows("building and replaying…")
	s.WaitUntilIdle(msgs)
	s.Shows("first effect that differs", "now: no property is violated")
	s.Press("esc", "}")
	s.Lacks("has changed", "breach")
	s.Press("4")
	s.Shows("─ MsgVote ─")
}

func TestWhatBreaksPlaysTheFirstBugOfAProgram(t *testing.T) {
	labtest.OnlyLong(t)
	// This mistake has only one harm. Of several, the first would depend on the speed of the workers.
	s := buildNode(t, strings.Replace(labtest.JoinGoFiles(smallnode.SmallNodeFiles()), "s.values[c.Key] = c.Val", "", 1)).open(t)
	s.SetMaxWait(time.Hour)
	s.Press("!")
	s.Shows("Found: A store does not have the last put")
	s.PlayToTheEnd()
	s.Shows("state-machine-safety", "The last put in the log is")
}

// TestPictureOfAProgramIsFresh plays a program at the highest speed, until its breach stops it.
func TestPictureOfAProgramIsFresh(t *testing.T) {
	labtest.OnlyLong(t)
	picture, err := filepath.Abs("../../../docs/pictures/debug.svg")
	succeed(t, err)
	s := buildFiles(t, func() {
		succeed(t, os.CopyFS("node", smallnode.SmallNodeFiles()))
		loop, err := os.ReadFile("node/raft.go")
		succeed(t, err)
		succeed(t, os.WriteFile("node/raft.go", []byte(sendBeforeSave.Replace(string(loop))), 0o600))
	}).open(t)
	s.Press("++++++", "P")
	s.PlayToTheEnd()
	s.showsCode("n1 breached save-before-send", "! "+sendCall, "↑ breach of save-before-send", "▶ "+saveCall)

	s.Press("------", "left", "right")
	checkPicture(t, picture, screen.SVG(s.M))
}

// checkPicture compares a picture of the manual with the screen, or renews it.
func checkPicture(t *testing.T, picture, want string) {
	if flag.Lookup("update").Value.String() == "true" {
		succeed(t, os.WriteFile(picture, []byte(want), 0o644))
	}
	if got, err := os.ReadFile(picture); string(got) != want {
		t.Errorf("%s differs from the screen; renew it with: make pictures (%v)", picture, err)
	}
}

// tester drives the screen of a program.
type tester struct {
	*screentest.Driver[*screen.Model]
}

func (s *tester) debugger() *Tool { return screen.ToolOf[*Tool](s.M) }

// AllTools and Course are tools.All and lessons.Course. Both import this package, so bridge_test.go sets them from outside.
var (
	AllTools func() []screen.Tool
	Course   screen.Lessons
)

func withTools(o screen.Options) screen.Options {
	o.Tools = AllTools
	return o
}

func TestMain(m *testing.M) { screentest.Run(m) }

func openLab(t testing.TB, w, h int) *tester {
	return &tester{screentest.Open(t, w, h, withTools(screen.Options{Commands: []string{"cluster seed=1"}}).Probe)}
}

// showsNeedForSnapshot fails unless the caption gives the reason for a snapshot, and the shown step has that reason.
func (s *tester) showsNeedForSnapshot() {
	s.T.Helper()
	told := needForSnapshot.FindStringSubmatch(s.M.Status.Current().Note)
	rd := s.M.Frame().ShownReady()
	if told == nil || rd == nil {
		s.T.Fatalf("the reason or the Ready is missing:\n%s", s.M.View())
	}
	i := slices.IndexFunc(rd.Messages, isMsgSnap)
	if i < 0 {
		s.T.Fatalf("the Ready has no MsgSnap:\n%s", s.M.View())
	}
	follower, leader := s.M.Viewer.View().Node(rd.Messages[i].To), s.M.Viewer.View().Node(rd.Messages[i].From)
	index, _ := strconv.ParseUint(told[2], 10, 64)
	namesBoth := told[1] == s.M.Node(follower.ID) && told[3] == s.M.Node(leader.ID)
	if !namesBoth || follower.Log.Last() >= index || leader.Log.First() <= index {
		s.T.Fatalf("the caption does not fit the logs:\n%s", s.M.View())
	}
}

// ranCommands fails unless these commands have made the steps of the cluster.
func (s *tester) ranCommands(want ...string) {
	s.T.Helper()
	if got := s.M.Viewer.State().Commands; !slices.Equal(got, want) {
		s.T.Errorf("the commands are %q, want %q", got, want)
	}
}

func isMsgSnap(msg *view.Message) bool { return msg.Type == raftpb.MsgSnap }

var needForSnapshot = regexp.MustCompile(`^(\w+) was down and lacks entry (\d+).*\. (\w+) has compacted it, so it sends a snapshot`)
