package screen

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready"
)

const ledByOne = "cluster nodes=3 seed=1; settle; campaign 1; settle; "

// withExact returns a screen with the ring, and with the exact Ready open after a script.
func withExact(t *testing.T, w, h int, script string) *screen {
	s := open(t, w, h, labtest.Lines(script)...)
	s.M.Viewer.SetRing(true)
	s.Press("i")
	return s
}

func TestTheExactReadyFollowsAPutThroughItsStages(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"put x 1")
	s.Shows("it waits", "Term:2 Index:5 Type:EntryNormal", "Type:MsgApp To:2 From:1 Term:2", "LogTerm:2 Index:4", "RejectHint:0", "Context:nil", "MustSync         true")
	s.Lacks("more rows", "▶")
	s.Press(")")
	s.Shows("▶ Entries", "next: write to the WAL", "▶ MustSync")
	s.Press(" ")
	s.Shows("▶ Entries", "next: to MemoryStorage")
	s.Press(" ")
	s.Shows("✓ Entries", "on disk", "▶ Messages")
	s.Press("left", "left")
	s.Shows("next: write to the WAL")
	s.Press("i")
	s.Lacks("LogTerm")
	s.Shows("i exact Ready")
}

func TestTheMarksOfTheExactReadyTellTheBufferFromTheDisk(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"put x 1; ready 1; deliver 1->2; ready 2; deliver 2->1; stage 1")
	s.Shows("▶ HardState", "commit 4→5")
	s.Press("s")
	s.Shows("○ HardState", "in the buffer")
	s.Press("c")
	s.Shows("✗ HardState", "commit index is lost", "✗ Messages", "─ ✗ send ─")
}

func TestTheExactReadyMarksASnapshotAndAnAnsweredRead(t *testing.T) {
	t.Parallel()
	s := withExact(t, 120, 50, "cluster seed=1 catchup=0; settle; campaign 1; settle; isolate 3; put x 1; settle; snapshot 1; heal; "+
		`until any(messages, #.type == "MsgSnap"); deliver MsgSnap; stage 3 3`)
	s.Shows("✓ Snapshot", "Voters:[1 2 3]", "VotersOutgoing:[]", "no joint configuration", "AutoLeave:false", "x=1")
	s = withExact(t, 80, 24, ledByOne+"read x via 1; ready 1; deliver 1->2; ready 2; deliver 2->1; ready 1")
	s.Shows("✓ ReadStates", "answered", "Index:4 RequestCtx:")
}

func TestTheExactReadyAlwaysDecodesAMembershipChange(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"add 4; ready 1; deliver 1->2; ready 2; deliver 2->1; stage 1 3")
	s.Shows("{Type:ConfChangeAddNode NodeID:4}", "▶ CommittedEntries", "for ApplyConfChange")
}

func TestAfterATickTheExactReadyIsOfThatTickBesideTheTimers(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{80, 24}, {120, 35}, {200, 55}, {46, 40}} {
		for _, view := range []string{"1", "2"} {
			s := open(t, size[0], size[1], labtest.Lines(ledByOne+"put x 1; settle; run 1 settled")...)
			if s.M.Viewer.SetRing(true); view == "2" {
				s.Press(view)
			}
			s.Press("i", ".", "alt+1")
			s.Shows("Type:MsgHeartbeat", "★★")
			s.Press("c")
			s.Shows("Type:MsgHeartbeat")
			s.Press(".")
			s.Shows("n1 has taken no Ready in tick 3.", "▁")
			s.Lacks("Type:MsgHeartbeat")
		}
	}
}

func TestTheExactReadyMovesNoBoxAndKeepsTheKeys(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{120, 35}, {200, 55}} {
		s := withExact(t, size[0], size[1], ledByOne+"put x 1; next")
		opened, keys := s.M.Layout(), s.M.Frame().Keys
		s.Shows("saveWAL(rd)", "p put", "m members", "c crash", "i close")
		s.Press("i")
		if closed := s.M.Layout(); opened.Ring != closed.Ring || opened.Status != closed.Status || fmt.Sprint(keys) != fmt.Sprint(s.M.Frame().Keys) {
			t.Errorf("%v: with the pane, the ring is %+v and the keys are %v", size, opened.Ring, keys)
		}
	}
}

func TestTheExactReadyOpensByItselfOnlyWhereItDisplacesNothing(t *testing.T) {
	t.Parallel()
	for size, want := range map[[2]int]bool{{80, 24}: false, {120, 35}: false, {200, 55}: true} {
		s := open(t, size[0], size[1], "cluster seed=1")
		s.M.Viewer.SetRing(true)
		if s.M.openExactIfFree(); s.M.Viewer.HasExact() != want || s.M.Viewer.IsInExact() {
			t.Errorf("%v: the pane is %+v, with the focus on %v", size, s.M.Frame().Exact, s.M.Viewer.Pane())
		}
	}
}

func TestEnterExplainsAFieldOfTheExactReady(t *testing.T) {
	t.Parallel()
	s := withExact(t, 120, 50, ledByOne+"put x 1; ready 1")
	s.Click("LogTerm:2")
	s.Press("enter")
	s.Shows("Messages[0].LogTerm of Ready #6 of n1", "Here: the previous entry is 2/4.", "the Raft paper calls it prevLogTerm", "put x=1", "message #13",
		"1->2 MsgApp Term:2 Log:2/4 Commit:4")
	s.Press("esc", "esc")
	s.Lacks("LogTerm")
	s.Press("i", "enter")
	s.Shows("╭── Ready #6 of n1 ─", "cause", ":goto")
	s.Press("esc", "tab", "enter")
	s.Shows("╭── n2")
}

func TestEnterOpensTheExactReadyWhereItOpenedTheDialog(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines(ledByOne+"put x 1; ready 1")...)
	s.Press("enter")
	s.Lacks("LogTerm:2")
	s.Press("esc", "2", "enter")
	s.Shows("LogTerm:2 Index:4")
	s.Press("2") // the pane has hidden the table
	s.Shows("╭── tick Ready")
	s.Click("Messages         MsgApp")
	s.Press("enter")
	s.Shows("▸✓ Messages")
	s.Press("esc", "8")
	s.Click("took Ready #6")
	s.Press("enter")
	s.Shows("Ready #6 of n1", "LogTerm:2 Index:4")
	if s.Press("esc"); s.M.Viewer.HasExact() || s.M.Viewer.Pane() != frame.EventsPane {
		t.Errorf("esc has led to the pane %v", s.M.Viewer.Pane())
	}
}

func TestEachEntryOfALongReadyCanBeReached(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"fill 10000; next")
	s.Shows("len 10000", "[1…9998] folded", "[9999] Term:2 Index:10004")
	s.Click("[1…9998]")
	s.Press("enter")
	s.Shows("[2] Term:2 Index:7")
	s.Press("pgdown", "pgdown")
	s.Shows("▸   Entries[21…9998] folded")
	s.Press("enter", "down", "enter")
	s.Shows("Entries[22] of Ready", "27")
}

func TestCopyGivesTheExactReadyAsGo(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"put x 1")
	copied := make(chan string, 1)
	s.M.clipboard = func(text string) error { copied <- text; return nil }
	s.Press("y")
	if got := <-copied; !strings.Contains(got, "raft.Ready{\n") || !strings.Contains(got, "{Type: raftpb.MsgApp, To: 2, From: 1, Term: 2, LogTerm: 2, Index: 4,") {
		t.Errorf("the clipboard has\n%s", got)
	}
}

func TestAValueWithControlCharactersStaysTextInTheExactReady(t *testing.T) {
	t.Parallel()
	s := withExact(t, 200, 55, ledByOne+`put k "\x1b[2J\a\n"`)
	s.Click("[0] Term:2 Index:5")
	for range 2 {
		if got := s.M.View(); strings.Contains(got, "\x1b[2J") || strings.Contains(got, "\a") || !strings.Contains(got, "[2J") {
			t.Errorf("the screen is %q", got)
		}
		s.Press("enter")
	}
}

func TestPrintOfAReadyThatWaitsNamesTheKey(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines(ledByOne+"put x 1")...)
	s.Do("print ready(1)")
	s.Shows("the Ready of n1 still waits; i shows it")
	s.Do("print ready(2)")
	s.Lacks("still waits")
}

func TestPrintTellsOfTheNodeWhoseReadyItHasRead(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 35, labtest.Lines("cluster nodes=3 seed=1; settle; campaign 2; settle; put x 1; ready 2; deliver 2->1")...)
	s.Do("print ready(leader)")
	s.Lacks("still waits")
	s.Do("put y 2")
	for expression, node := range map[string]string{"ready(leader)": "n2", `ready("n2")`: "n2", "ready(1 + 1)": "n2", "ready(leader - 1)": "n1"} {
		s.Do("print " + expression)
		s.Shows("the Ready of " + node + " still waits")
	}
	s.Do(`print "ready(1)"`)
	s.Lacks("still waits")
}

func TestAClickOnTheTitleOfAReadyOpensItsExactForm(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines(ledByOne+"put x 1; next")...)
	s.Click("Ready #6 of n1")
	s.Shows("LogTerm:2")
	s.Do("exact")
	s.Lacks("LogTerm:2")
}

func TestRandomKeysNeverTrapTheUserInTheExactReady(t *testing.T) {
	t.Parallel()
	keys := strings.Fields("i i i down down down up pgdown end home enter enter esc tab w z 1 2 2 3 7 8 9 > ) ) ( . . , s left right c R e Z # O V 0 u")
	sizes := [][2]int{{80, 24}, {120, 35}, {200, 55}, {46, 40}, {40, 10}, {100, 45}}
	for seed := range labtest.Size(6, 120) {
		random, size := rand.New(rand.NewPCG(uint64(seed), 0)), sizes[seed%len(sizes)]
		settings := [...]string{"", " raft=3.7 async=true", " nodes=7"}[seed/len(sizes)%3]
		s := withExact(t, size[0], size[1], "cluster seed=1 catchup=0"+settings+"; settle; campaign 1; settle; put x 1; add 8")
		var pressed []string
		for range 80 {
			pressed = append(pressed, keys[random.IntN(len(keys))])
			s.Press(pressed[len(pressed)-1])
			if err := checkScreen(s.M); err != nil {
				t.Fatalf("%v%s: after %v: %v", size, settings, pressed, err)
			}
			if s.M.Overlay != nil {
				s.Press("esc")
			}
			if s.M.Viewer.IsInExact() && s.M.Layout().Panes[frame.FieldsPane].Empty() {
				t.Fatalf("%v%s: after %v, the arrows move in a pane that is not there:\n%s", size, settings, pressed, s.M.View())
			}
		}
		if s.Press("1"); s.M.Layout().Panes[frame.NodesPane].Empty() {
			t.Errorf("%v%s: after %v, the key 1 shows no nodes:\n%s", size, settings, pressed, s.M.View())
		}
	}
}

const lessonWithReadies = "+++\ntitle = \"Readies\"\nlang = \"en\"\nminutes = 1\n+++\n\n## A put\n\nLook.\n\n" +
	"```raft view=ready node=1 show=%s\nsettle\ncampaign 1\nsettle\nput x 1\nstage 1\n---\n```\n\n## A question\n\nNow n2 gets it.\n\n" +
	"```question view=ready node=2\nWhat has its Ready?\n- an entry :: len(ready(2).entries) == 1\n- none :: len(ready(2).entries) == 0\n```\n\n" +
	"```raft view=ready node=2\nready 1\ndeliver 1->2\n---\nstage 2\n```\n"

func TestALessonHasTheSameKeyForTheExactReady(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, fmt.Sprintf(lessonWithReadies, "loop"))
	s.Press("i")
	s.Shows("LogTerm:2 Index:4", "i close")
	s.Press("down", "enter")
	s.Shows("╭── SoftState of Ready #6")
	s.Press("esc", "i")
	s.Lacks("LogTerm")
	s.Press("?")
	s.Shows(") ( i ", "Ready: next, back, exact")
}

func TestEndGoesToTheNewestStepUnlessAFieldIsSelected(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, ledByOne+"put x 1; settle")
	if s.Press("(", "(", "end"); s.M.Viewer.Past() {
		t.Error("the screen stays in the past")
	}
	s.Press("(", "down", "end")
	s.Shows("▸", "enter explain")
	if !s.M.Viewer.Past() {
		t.Error("the key has left the step")
	}
}

func TestThePaneOffersNoFieldWithoutAReady(t *testing.T) {
	t.Parallel()
	s := withExact(t, 80, 24, "cluster; settle")
	s.Press(".")
	s.Shows("has taken no Ready", "i close")
	s.Lacks("copy as Go")
}

func TestAStepShowsTheExactReadyBelowItsSummary(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, fmt.Sprintf(lessonWithReadies, "exact"))
	s.Shows("MsgApp → n2 n3", "The same Ready, as raft returns it", "LogTerm:2 Index:4")
}

func TestAnOpenQuestionHidesTheExactReady(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, fmt.Sprintf(lessonWithReadies, "exact"))
	s.Press(" ")
	s.Shows("What has its Ready?")
	s.Do("exact")
	s.Shows("Entries?")
	s.Lacks("len 1", "MsgAppResp")
	if !s.M.Viewer.IsInExact() || ready.Exact(s.M.Drawn()) != nil { // the key copies this Ready
		t.Error("the Ready can be copied")
	}
	s.Press("esc", "1", " ")
	s.Do("exact")
	s.Shows("Type:MsgAppResp")
}

func TestPictureOfTheExactReadyIsFresh(t *testing.T) {
	t.Parallel()
	const picture = "../../docs/pictures/exact.svg"
	s := withExact(t, 80, 24, ledByOne+"put x 1; stage 1 2")
	want := s.M.draw().SVG(s.M.display().Look(s.M.appearance.Theme))
	if flag.Lookup("update").Value.String() == "true" {
		succeed(t, os.WriteFile(picture, []byte(want), 0o644))
	}
	if got, err := os.ReadFile(picture); string(got) != want {
		t.Errorf("%s differs from the screen; renew it with: make pictures (%v)", picture, err)
	}
}
