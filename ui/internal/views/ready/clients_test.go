package ready

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/program"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
)

// boxText returns the fields of the Ready alone.
func boxText(f *frame.Frame, width int) string {
	g := grid.New(width, 14)
	Draw(f, g.Canvas())
	return g.Render(grid.Plain())
}

func lacks(t *testing.T, text, pattern string) {
	t.Helper()
	if regexp.MustCompile(pattern).MatchString(text) {
		t.Errorf("the pane matches %s:\n%s", pattern, text)
	}
}

func TestTheCodeAgreesWithThePicture(t *testing.T) {
	const (
		waits   = `╌ case outcome := <-r.done: client waits`
		answers = `answer\(w|Fprint|404`
		// n2 takes a Ready with the index of its read, but lacks the entry at that index.
		lagging = "cut 1->2;put x 1;settle;read x via 2;ready 2;settle 1;settle 3;deliver 3->1;heal;ready 1;deliver 1->2;first 1 stage 2"
		// n1 has a confirmed read, and has not taken its Ready.
		confirmed = "put x 1;settle;read x;ready 1;settle 2;deliver 2->1;"
	)
	for name, tt := range map[string]struct {
		node              view.NodeID
		lines, want, lack string
	}{
		"a put":                  {1, "put x 1", `── propose, await ─+\n ✓ return node.Propose.*\n ` + waits, answers},
		"a put in its Ready":     {1, "put x 1;stage 1", waits, answers},
		"a forwarded put":        {2, "put x 1 via 2;ready 2", waits, answers},
		"a put at another node":  {1, "put x 1 via 2", `Advance`, `r.done|Propose`},
		"an applied put":         {1, "put x 1;settle", `✓ answer\(w, outcome`, `r.done|✓ +answerReads`},
		"a second put":           {1, "put x 1;settle;put y 1", waits, answers},
		"nowait":                 {1, "put x 1 nowait", `✓ answer\(w, result\{\}, propose`, `await`},
		"nowait, applied":        {1, "put x 1 nowait;settle", `✓ +publish`, answers},
		"nowait, refused":        {2, "campaign 2;put x 1 via 2 nowait", `✗ return node.Propose`, answers},
		"nowait at another node": {1, "put x 1 via 2 nowait", `Advance`, answers},
		"a get":                  {1, "put x 1;settle;get x", `✓ fmt.Fprint`, `await`},
		"a read":                 {2, "read x via 2", `✓ return node.ReadIndex.*\n ` + waits, answers},
		"a forwarded read":       {2, "read x via 2;first 1 stage 2", `– +answerReads`, answers},
		"an answered read":       {1, confirmed + takeReady, `index 5 ▶ client  ✓ answered(?s).*✓ +answerReads.*✓ fmt.Fprint`, `r.done|lab:`},
		"a read in the outline":  {1, confirmed + "note waits", `1 confirmed read ·+▶ client`, answers},
		"a read before a save":   {1, confirmed + "put y 1 nowait;" + takeReady, `▶ +saveWAL(?s).*· +answerReads\(rd.ReadStates\)`, `✓ +answerReads|✓ answered`},
		"a read without publish": {1, "loop 1 send advance;read x;settle", `✓ +answerReads`, `r.done`},
		"a second read":          {1, confirmed + takeReady + ";read y", `✓ answered(?s).*` + waits, `after apply`},
		"a Ready without stages": {1, confirmed + "loop 1 send;" + takeReady, `✓ +answerReads`, `r.done`},
		"a missing key":          {2, "read x via 2;settle", `✓ http.Error\(w, "404`, `Fprint`},
		"a read that lags":       {2, lagging, `▶ client  after apply(?s).*✓ +answerReads.*` + waits, answers},
		"it gets its entry":      {2, lagging + `;until node(2).stage == "publish"`, `· +answerReads`, answers},
		"it has its entry":       {2, lagging + ";until node(2).applied == 5;stage 2", `✓ +answerReads(?s).*✓ fmt.Fprint`, `r.done`},
		"it ends in a crash":     {2, lagging + ";crash 2", `✗ client`, answers + `|r.done|answered`},
		"an own snapshot":        {1, "put x 1;settle;snapshot 1", `own snapshot(?s).*✓ +triggerSnapshot`, `r.done`},
		"an earlier snapshot":    {1, "put x 1;settle;snapshot 1;tick 2", `own snapshot(?s).*✓ +triggerSnapshot`, `✓ +node.Tick`},
		"a snapshot and a Ready": {1, "put x 1;snapshot 1", `own snapshot(?s).*✓ +triggerSnapshot`, answers},
		"a delivery":             {2, "put x 1;ready 1;deliver 1->2", `Advance\(\) *\n── Process ─+\n ✓ _ = node.Step`, `if `},
		"another's delivery":     {3, "put x 1;ready 1;deliver 1->2", `node.Tick(?s).*Advance`, `node.Step`},
		"a new member":           {4, "add 4", `✓ startRaft\(`, `node.ProposeConfChange`},
		"a committed put":        {1, "put x 1;until node(1).commit == 5;stage 1", `– +answerReads`, answers},
	} {
		for _, version := range []string{"3.5", "3.7"} {
			t.Run(name+" "+version, func(t *testing.T) {
				f := frameOf(t, tt.node, labtest.Lines("cluster seed=5 raft="+version+";settle;campaign 1;settle;"+tt.lines)...)
				rowsOfNote := map[string]int{"3.7": 2}[version]
				text := boxText(f, 80) + "\n" + pane(f, 46, 17+rowsOfNote) // as on a screen of 127×36
				matches(t, text, tt.want)
				lacks(t, text, tt.lack)
			})
		}
	}
}

func TestAUsersSnapshotLeavesAPlannedOneToCome(t *testing.T) {
	f := frameOf(t, 1, "cluster nodes=1 snapshot=2", "settle", "campaign 1", "settle", "put x 1", takeReady, "snapshot 1", "stage 1")
	matches(t, boxText(f, 80)+pane(f, 60, 30), `own snapshot`, `· +triggerSnapshot`)
}

func TestTheTitleNamesOnlyCallsOfTheProgram(t *testing.T) {
	calls := regexp.MustCompile(`call of (\w+)`)
	for _, lines := range []string{"crash 2;restart 2", "cluster", "campaign 2", "transfer 2", "put x 1", "read x", "remove 3", "tick 1",
		"cluster raft=3.7;settle;campaign 1;settle;forget-leader 2"} {
		titles := ""
		for _, id := range []view.NodeID{1, 2} {
			f := frameOf(t, id, script(led, labtest.Lines(lines)...)...)
			for width := 80; width < 140; width += 5 {
				title, _, _ := strings.Cut(boxText(f, width), "\n")
				titles += title + "\n"
			}
		}
		matches(t, titles, "cause: .*it waits")
		for _, call := range calls.FindAllStringSubmatch(titles, -1) {
			if name := call[1]; name == "Step" || !strings.Contains(labtest.JoinGoFiles(program.SmallNodeFiles()), "."+name+"(") {
				t.Errorf("after %s, the title has a call of %s", lines, name)
				break
			}
		}
	}
}

func TestWithLanesAnAnsweredReadMarksNoLineOfTheLoop(t *testing.T) {
	async := frameOf(t, 2, "cluster raft=3.7 async=true", "settle", "campaign 1", "settle", "read x via 2", "until len(ready(2)?.readStates ?? []) > 0")
	matches(t, boxText(async, 100)+pane(async, 60, 30), `client  ✓ answered`, `✓ http.Error`)
	lacks(t, pane(async, 60, 30), `✓ +answerReads`)
}

func matches(t *testing.T, text string, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(text) {
			t.Errorf("the pane does not match %s:\n%s", pattern, text)
		}
	}
}

// pane returns the code pane alone, in w by h cells.
func pane(f *frame.Frame, w, h int) string {
	g := grid.New(w, h)
	f.Focus = frame.NoPane
	codepane.DrawSource(f, g.Canvas())
	return g.Render(grid.Plain())
}
