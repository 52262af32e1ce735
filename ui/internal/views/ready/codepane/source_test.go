package codepane

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

// receiving ends when n2 has taken a Ready with a snapshot.
var receiving = []string{"cluster seed=1 catchup=0", "settle", "campaign 1", "settle", "isolate 2", "put x 1", "settle", "snapshot 1", "heal",
	"until ready(2).snapshot != nil"}

// pane returns the code pane alone, in w by h cells.
func pane(f *frame.Frame, w, h int) string {
	g := grid.New(w, h)
	f.Focus = frame.NoPane
	DrawSource(f, g.Canvas())
	return g.Render(grid.Plain())
}

func wholeListing(f *frame.Frame) listing {
	return codeView{readystate.Of(f)}.listing(listing{width: 100, height: 100})
}

// presentLine returns the mark and the text of the present line, "" for none.
func presentLine(f *frame.Frame) string {
	l := wholeListing(f)
	for _, r := range slices.Concat(l.rows, l.below) {
		if r.isPresent {
			return readystate.Looks[r.state].Glyph + " " + strings.TrimSpace(r.text)
		}
	}
	return ""
}

func matches(t *testing.T, text string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("the pane does not match %s:\n%s", pattern, text)
		}
	}
}

func TestEachStepMarksItsLineOnEveryScreen(t *testing.T) {
	slowly := script(led, "crash 1", "restart 1 slowly")
	for _, tt := range []struct {
		node  view.NodeID
		lines []string
		mark  string
		call  string
	}{
		{1, led[:1], "✓", "startRaft("},
		{1, script(led, "tick 1"), "✓", "node.Tick()"},
		{2, script(led, "tick 2"), "✓", "node.Tick() · n2"},
		{1, script(led, "put x 1"), "✓", "node.Propose("},
		{2, script(led, "read x via 2"), "✓", "node.ReadIndex("},
		{1, script(led, "add 4"), "✓", "node.ProposeConfChange("},
		{1, script(led, "remove 3"), "✓", "node.ProposeConfChange("},
		{2, script(led, "put x 1", "ready 1", "deliver 1->2"), "✓", "node.Step("},
		{1, script(led, "put x 1", "note waits"), "▶", "node.Ready()"},
		{1, script(led, "put x 1", takeReady), "▶", "saveWAL("},
		{1, script(led, "put x 1", "stage 1"), "▶", "storage.Append("},
		{1, script(led, "put x 1", "stage 1 2"), "▶", "send("},
		{1, script(led, "put x 1", "stage 1 3"), "▶", "node.Advance()"},
		{1, script(committing, "stage 1"), "▶", "storage.Append("},
		{2, receiving, "▶", "saveSnapshot("},
		{2, script(receiving, "stage 2 2"), "▶", "applySnapshot("},
		{1, script(led, "crash 1", "restart 1"), "✓", "startRaft("},
		{1, slowly, "▶", "openWAL("},
		{1, script(slowly, "stage 1"), "▶", "readWAL("},
		{1, script(slowly, "stage 1 4"), "▶", "loadStore("},
		{1, []string{"cluster seed=1", "settle", "put x 1 via 1"}, "✗", "node.Propose("},
		{1, []string{"cluster seed=1", "settle", "read x via 1"}, "✗", "node.ReadIndex("},
	} {
		t.Run(tt.lines[len(tt.lines)-1], func(t *testing.T) {
			f := frameOf(t, tt.node, tt.lines...)
			for _, size := range [][2]int{{80, 24}, {80, 40}, {120, 40}, {200, 60}} {
				matches(t, draw(f, size[0], size[1]).Render(grid.Plain()), tt.mark+" .*"+regexp.QuoteMeta(tt.call))
			}
			matches(t, pane(f, 60, minCodeRows), tt.mark+" .*"+regexp.QuoteMeta(tt.call))
		})
	}
}

func TestAStalledNodeHasNoTick(t *testing.T) {
	f := frameOf(t, 1, script(led, "stall 3 5", "tick all")...)
	if got := presentLine(f); f.Step(f.At).Kind != view.KindTick || strings.Contains(got, "Tick") {
		t.Errorf("after a step of the kind %v, the present line is %s", f.Step(f.At).Kind, got)
	}
}

func TestLinesThatAReadySkipsAreMarked(t *testing.T) {
	put := pane(frameOf(t, 1, script(led, "put x 1", takeReady)...), 60, 25)
	matches(t, put, `– +saveSnapshot`, `· +must\(storage.Append`, `– +publish\(`)
	snapshot := pane(frameOf(t, 2, script(receiving, "stage 2 2")...), 60, 25)
	matches(t, snapshot, `✓ +saveWAL`, `[·▶] +applySnapshot`)
}

func TestAChangeOfTheMembersMarksApplyConfChange(t *testing.T) {
	commits := script(led, "remove 3", "until node(1).commit == 5", "stage 1")
	matches(t, pane(frameOf(t, 1, commits...), 70, 25), `· .*node.ApplyConfChange`)
	matches(t, pane(frameOf(t, 1, script(commits, "ready 1")...), 70, 25), `✓ .*node.ApplyConfChange`)
	if text := pane(frameOf(t, 1, script(committing, "ready 1")...), 70, 25); strings.Contains(text, "ApplyConfChange") {
		t.Errorf("a put calls ApplyConfChange:\n%s", text)
	}
}

func TestTheKeyOpensTheFunctionThatTheLineCalls(t *testing.T) {
	for _, tt := range []struct {
		node     view.NodeID
		lines    []string
		patterns []string
	}{
		{2, receiving, []string{"── saveSnapshot", `func saveSnapshot\(`, `writeSnapshot\(`}},
		{1, script(committing, "stage 1 3"), []string{"── publish ", `func publish\(`}},
		{1, script(led, "put x 1"), []string{"── propose  http.go", "into etcd", `✓ .*node.Propose\(`, `╌ case outcome := <-r.done`}},
		{1, script(led, "put x 1", "stage 1"), []string{"── readyLoop", `into etcd.*\n +\d+ +// - Append before`, `▶ must\(storage.Append`}},
		{1, script(led, "tick 1"), []string{"// readyLoop gives raft its ticks", `✓ node.Tick`}},
		{1, []string{"cluster raft=3.7 async=true", takeReady}, []string{`── The Ready loop.*\n +With AsyncStorageWrites`}},
	} {
		f := frameOf(t, tt.node, tt.lines...)
		f.RealSource = true
		matches(t, pane(f, 70, 30), tt.patterns...)
	}
}

func TestTheCodeScrollsUntilTheNextStep(t *testing.T) {
	lines := script(led, "put x 1", takeReady)
	f := frameOf(t, 1, lines...)
	for range 2 { // a low pane has all lines once one is selected
		pane(f, 60, 6)
		f.Cursors[frame.SourcePane] = f.Ends[frame.SourcePane][0]
	}
	matches(t, pane(f, 60, 6), `▸.*for ctx`)
	later := frameOf(t, 1, script(lines, "stage 1 2")...)
	later.Cursors, later.Tops = f.Cursors, f.Tops
	matches(t, pane(later, 60, 6), `▶ +send\(`)
}

// code returns the code and the notes of a listing, without its marks.
func code(l listing) (all []string) {
	for _, r := range slices.Concat(l.rows, l.below) {
		all = append(all, r.text+r.note+fmt.Sprint(r.isFaint))
	}
	return all
}

func TestEachRuleOfTheLoopChangesTheListing(t *testing.T) {
	listings := func(broken string) (all []string) {
		for _, lines := range [][]string{{"put x 1", takeReady}, {"crash 1", "restart 1 slowly"}} {
			all = append(all, code(wholeListing(frameOf(t, 1, slices.Concat(led, []string{broken}, lines)...)))...)
		}
		return all
	}
	correct := listings("note correct")
	for _, r := range rule.All() {
		if r.Applies(false) && slices.Equal(listings("violate "+r.String()), correct) {
			t.Errorf("a node that breaks %v has the listing of a correct one", r)
		}
	}
}

func TestAWrongLoopShowsItsOrderAndItsMissingCalls(t *testing.T) {
	wrong := func(line string) string {
		return pane(frameOf(t, 1, script(led, line, "put x 1", takeReady)...), 100, 30)
	}
	matches(t, wrong("violate send-before-save"), `(?s)▶ +send\(.*saveSnapshot.*saveWAL`)
	matches(t, wrong("violate skip-advance"), `✗ +node.Advance\(\) not called`)
	matches(t, wrong("violate no-fsync"), `saveWAL.*\n +↑ no-fsync`)
	matches(t, wrong("violate drop-confchange-apply"), `✗ .*ApplyConfChange.* not called`)
	matches(t, wrong("violate forget-hardstate"), `saveWAL.*\n +↑ forget-hardstate: writes only entries`)
	matches(t, wrong("loop all append-storage send publish advance"), `(?s)node.Advance.*✗ +saveWAL[^\n]* not called`)
}

// A rule that the node breaks from now on has not changed the stage that has run.
func TestARuleCountsFromItsStageOn(t *testing.T) {
	for rule, stages := range map[string]string{"forget-hardstate": "stage 1", "apply-uncommitted-entries": takeReady} {
		if text := pane(frameOf(t, 1, script(committing, stages, "violate "+rule)...), 100, 30); strings.Contains(text, rule) {
			t.Errorf("the Ready has obeyed the rule:\n%s", text)
		}
	}
}

func TestNewerRaftSaysWhatDiffers(t *testing.T) {
	elected := []string{"settle", "campaign 1", "settle", "put x 1", takeReady}
	matches(t, pane(frameOf(t, 1, slices.Concat([]string{"cluster raft=3.7"}, elected)...), 45, 12), "raft 3.7 has pointers", `▶ +saveWAL`)
	async := slices.Concat([]string{"cluster raft=3.7 async=true"}, elected)
	for _, more := range []string{"note taken", "step", "step 2", "step 3"} {
		f := frameOf(t, 1, script(async, more)...)
		matches(t, pane(f, 45, 12), "Lanes of n1")
		f.RealSource = true
		matches(t, pane(f, 45, 12), "With AsyncStorageWrites")
		if marked := regexp.MustCompile(`[✓▶·–✗] +(must|send|apply|publish|save|trigger|node.Advance).*`).FindString(pane(f, 45, 25)); marked != "" {
			t.Errorf("after %s, a line of the plain loop is marked: %s", more, marked)
		}
	}
}

func TestAllCodeInThePaneIsALineOfTheProgram(t *testing.T) {
	for _, lines := range [][]string{receiving, script(led, "violate send-before-save", "put x 1"), script(led, "crash 2", "restart 2 slowly")} {
		for _, opens := range []bool{false, true} {
			f := frameOf(t, 2, lines...)
			f.RealSource = opens
			l := wholeListing(f)
			for i, r := range slices.Concat(l.rows, l.below) {
				if isCode := r.note == "" && !strings.HasPrefix(r.text, "// "); !isCode {
					continue
				}
				name := l.file
				if i >= len(l.rows) {
					name = r.line.File()
				}
				if file := strings.Split(fileOfProgram(t, name), "\n"); strings.TrimSpace(file[r.number-1]) != strings.TrimSpace(r.text) {
					t.Errorf("%s:%d is shown as %q", name, r.number, r.text)
				}
			}
		}
	}
}

func TestStepsWithoutACallMarkNoLineOutsideTheLoop(t *testing.T) {
	for _, lines := range [][]string{script(led, "isolate 1"), script(led, "put x 1 nowait", "ready 1", "drop 1->2")} {
		if l := wholeListing(frameOf(t, 1, lines...)); l.below != nil {
			t.Errorf("%s marks %s", lines[len(lines)-1], l.below[0].text)
		}
	}
}

func TestAStageThatTheUserSelectsIsThePresentLine(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", takeReady, "tick 2")...)
	f.Cursors[frame.StagesPane] = readystate.Of(f).StageItem(view.Send)
	matches(t, presentLine(f), `send\(`)
}

func TestAStartMarksTheWayThatItHasTaken(t *testing.T) {
	restart, wiped := script(led, "crash 1", "restart 1 slowly"), script(led, "crash 1", "wipe 1", "restart 1 slowly")
	matches(t, pane(frameOf(t, 1, script(restart, "stage 1 3")...), 70, 50), `▶ +config := &raft.Config`)
	matches(t, pane(frameOf(t, 1, script(restart, "stage 1 4")...), 70, 50), `✓ +node = raft.RestartNode`)
	matches(t, pane(frameOf(t, 1, script(wiped, "stage 1 4")...), 70, 50), `✓ +node = raft.RestartNode`)
	matches(t, pane(frameOf(t, 1, script(restart, "ready 1")...), 70, 50), `node.Ready\(\)`)
	first := []string{"cluster seed=1", "crash 1", "restart 1 slowly", "stage 1 4"} // it has saved nothing
	matches(t, pane(frameOf(t, 1, first...), 70, 50), `✓ +node = raft.StartNode`)
}

func TestTheStepOfAStartHasTheShownNode(t *testing.T) {
	matches(t, pane(frameOf(t, 2, led[:1]...), 70, 30), `startRaft\(\) · n2`)
}

func TestANodeThatIsDownHasNoNextLine(t *testing.T) {
	if text := pane(frameOf(t, 1, "cluster seed=1", "crash 1"), 70, 30); strings.Contains(text, "▶") {
		t.Errorf("a line runs next:\n%s", text)
	}
}

func TestALineOfAnotherFunctionNamesItsFileBesideItsNumber(t *testing.T) {
	f := frameOf(t, 1, script(led, "remove 3")...)
	matches(t, pane(f, 80, 30), `── proposeChange \(http.go\) ─+\n +\d+ ✓ return node.ProposeConfChange`)
	matches(t, pane(f, 60, 30), `── proposeChange ─+\n ✓ return node.ProposeConfChange`)
}

func TestANodeThatWaitsShowsTheRulesOfItsNextReady(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "ready 1", "violate forget-hardstate", "put y 1")...)
	matches(t, pane(f, 70, 30), "↑ forget-hardstate")
}

func TestAUsersLoopShowsTheSmallNodeOnlyForAStartAndOnRequest(t *testing.T) {
	own := script(led, "loop 1 ../../../../../cluster/session/testdata/released/loop.go", "put x 1", takeReady)
	f := frameOf(t, 1, own...)
	matches(t, pane(f, 90, 30), "── loop.go", `▶ +n.SaveWAL`)
	f.RealSource = true
	matches(t, pane(f, 90, 30), "Your loop calls the lab", `func saveWAL`)
	matches(t, pane(frameOf(t, 1, script(own, "crash 1", "restart 1 slowly")...), 90, 50), `▶ .*openWAL`)
}

func TestAStartInStagesIsNoReadyAndNoSingleCall(t *testing.T) {
	started := script([]string{"cluster raft=3.7"}, "settle", "crash 1", "restart 1 slowly")
	if l := wholeListing(frameOf(t, 1, started...)); l.notes != nil {
		t.Errorf("a start, which has no Ready and no Advance, has the note %q", l.notes)
	}
	if got := presentLine(frameOf(t, 1, script(started, "stage 1 5")...)); strings.Contains(got, "start(") {
		t.Errorf("one stage stands for the whole start: %s", got)
	}
}

func TestALowPaneKeepsItsRowForThePresentLine(t *testing.T) {
	f := frameOf(t, 1, script(led, "violate drop-confchange-apply", "put x 1", takeReady)...)
	matches(t, pane(f, 60, minCodeRows), `▶ +saveWAL`)
	matches(t, pane(f, 60, minCodeRows-1), `▶ save-wal`)
}

func TestWithAsyncTheStagesOfThePlainLoopAreDim(t *testing.T) {
	for _, r := range wholeListing(frameOf(t, 1, "cluster raft=3.7 async=true", takeReady)).rows {
		isStage := nodecode.Line(r.number) > nodecode.Find().Take && nodecode.Line(r.number) <= nodecode.Find().Stages[view.Advance]
		if r.isFaint != isStage {
			t.Errorf("%q is dim: %v", r.text, r.isFaint)
		}
	}
}

func TestALowPaneShowsTheLinesThatBreakARule(t *testing.T) {
	wrong := func(broken string) string {
		return pane(frameOf(t, 1, script(led, "violate "+broken, "put x 1", "stage 1")...), 44, 9)
	}
	matches(t, wrong("send-before-save"), `(?s)✓ +send\(.*▶ +saveWAL.*node.Advance`)
	matches(t, wrong("no-fsync"), `(?s)saveWAL.*↑ no-fsync.*node.Advance`)
}

func TestALowPaneKeepsASkippedLineThatBreaksARule(t *testing.T) {
	for _, r := range rule.All() {
		if !r.Applies(false) {
			continue
		}
		f := frameOf(t, 1, script(led, "violate "+r.String(), "put x 1", takeReady)...)
		faults := nodecode.Find().FaultsOf(r)
		isFaulty := func(row codeRow) bool { return len(faults) > 0 && row.number == int(faults[0].Line) }
		low := codeView{readystate.Of(f)}.listing(listing{width: 44, height: 9})
		if slices.ContainsFunc(wholeListing(f).rows, isFaulty) && !slices.ContainsFunc(low.rows, isFaulty) {
			t.Errorf("a low pane lacks the line that breaks %v", r)
		}
	}
}

func TestThePaneSaysWhenItLacksANewLoop(t *testing.T) {
	const file, note = "../../../../../cluster/session/testdata/released/loop.go", "The loop has changed"
	for lines, want := range map[string]bool{
		"loop all " + file: true, "loop 1 " + file: true, "loop 2 " + file: false, "loop all " + file + ";put x 1;" + takeReady: false,
		"put x 1;loop all send advance": false, "put x 1;" + takeReady + ";loop all send advance": true,
		"loop all send advance;loop all default;put x 1;" + takeReady:   false,
		"crash 1;loop all default;restart 1":                            false,
		"loop all " + file + ";put x 1;settle;loop all default":         true,
		"loop all " + file + ";put x 1;settle;loop all default;put y 1": true,
	} {
		if text := pane(frameOf(t, 1, script(led, labtest.Lines(lines)...)...), 100, 30); strings.Contains(text, note) != want {
			t.Errorf("after %s, want the note: %v\n%s", lines, want, text)
		}
	}
}

func TestANodeThatDoesNotExistYetHasNoNewLoop(t *testing.T) {
	if text := pane(frameOf(t, 4, script(led, "loop all send advance")...), 100, 30); strings.Contains(text, "The loop has changed") {
		t.Errorf("the pane has the note:\n%s", text)
	}
}

func TestAStartByALaterCommandIsNoPartOfAChange(t *testing.T) {
	lines := script(led, "crash 2", "remove 3", "restart 2")
	matches(t, presentLine(frameOf(t, 2, lines...)), `startRaft\(`)
	matches(t, presentLine(frameOf(t, 1, lines...)), `node.Ready`)
}

func TestThePaneSaysWhereTheCodeWouldDiffer(t *testing.T) {
	matches(t, pane(frameOf(t, 1, "cluster", "settle", "put x 1 via 1"), 46, 16), "This code would wait for a leader.")
	matches(t, pane(frameOf(t, 1, "cluster", "settle", "read x via 1"), 46, 16), "This code would let the read time out.")
}

func TestALowLoopCountsTheCallsThatItLeavesOut(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", takeReady)...)
	matches(t, pane(f, 44, 7), `node.Ready\(\): \+4 calls`)
	if text := pane(f, 44, 11); strings.Contains(text, "calls") {
		t.Errorf("a pane with all calls counts some:\n%s", text)
	}
}

func TestTheStepThatAnswersAReadHasItsLine(t *testing.T) {
	answered := script(led, "read x", "ready 1", "settle 2", "deliver 2->1", takeReady)
	matches(t, presentLine(frameOf(t, 1, answered...)), `✓ answerReads`)
	matches(t, presentLine(frameOf(t, 1, script(answered, "stage 1")...)), `✓ node.Advance`)
}
