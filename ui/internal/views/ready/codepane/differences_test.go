package codepane

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// differingLine is a step at which the pane marks a line that does something else than the lab.
type differingLine struct {
	node view.NodeID
	// script follows led. line is a pattern for the line with its mark.
	script, line string
}

const (
	removesThird  = "isolate 3; remove 3; settle; "
	commitsChange = "remove 3; until node(2).commit == 5; "
)

// differingLines has steps for each row of the table in the manual.
var differingLines = map[string][]differingLine{
	"no leader":    {{2, "crash 2; restart 2; settle; put x 1 via 2", `✗ +return node.Propose\(`}},
	"dropped read": {{2, "crash 2; restart 2; settle; read x via 2", `✗ +return node.ReadIndex\(`}},
	"second change": {
		{1, "add 4; ready 1; remove 3", `✗ +return node.ProposeConfChange\(`},
		{2, "remove 3; ready 1; deliver 1->2; ready 2; crash 1; add 4", `✓ +return node.ProposeConfChange\(`}, // its last step starts n4
	},
	"removed ID":                    {{1, removesThird + "add 3 again", `✓ +return node.ProposeConfChange\(`}, {1, "remove 3; settle; run 2; add 3 again", `✓ +return node.ProposeConfChange\(`}},
	"own removal":                   {{2, "remove 2; until !node(2).up", `✓ +publish\(`}},
	"message from a removed member": {{1, removesThird + "heal; campaign 3; ready 3; deliver 3->1", `✓ .*node.Step\(`}},
	"message to a removed member": {
		{1, "isolate 3; remove 3; ready 1; settle 2; deliver 2->1; heal; stage 1; tick 1; ready 1; stage 1", `✓ +send\(`},
	},
	"commit of a change": {
		{2, commitsChange + "stage 2 2", `▶ +send\(`},
		{2, commitsChange + "stage 2 3", `✓ +send\(`},
		{2, commitsChange + "stage 2 3; tick 2", `✓ +send\(`},
	},
	"kept store":              {{2, "stop 2; restart 2 applied=store", `✓ +.*startRaft\(`}, {2, "stop 2; restart 2 applied=store slowly; stage 2 5", `loadStore\(`}},
	"loop without Advance":    {{2, "violate skip-advance on 2; put x 1; ready 1; deliver 1->2; stage 2 3", `node.Advance\(\) not called`}},
	"loop without Append":     {{2, "loop 2 save-wal send advance; violate send-before-save on 2; put x 1; until !node(2).up", `✗ +node.Advance\(`}},
	"snapshot before publish": {{2, "violate snapshot-before-apply on 2; fill 30; until node(2).snapshot > 0", `✓ +triggerSnapshot\(`}},
	"timeout":                 {{1, "isolate 1; put x 1 via 1; run 50", `╌ .*client waits`}},
	"SetHardState": {
		{2, "put x 1; until node(2).commit == 5; stage 2", `▶ +must\(storage.Append\(`},
		{2, "put x 1; until node(2).commit == 5; stage 2 2", `✓ +must\(storage.Append\(`},
	},
}

// remarksOfManual returns the remarks in the table of the small node's differences, by their names.
func remarksOfManual(t *testing.T) map[string]string {
	page, err := os.ReadFile("../../../../../docs/dev/differences.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| what | the small node | the lab |\n|---|---|---|\n")
	table, _, _ = strings.Cut(table, "\n\n")
	remarks := map[string]string{}
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "|")
		remarks[strings.TrimSpace(cells[1])] = strings.TrimSpace(cells[2])
	}
	remarks["SetHardState"] = "lab: SetHardState" // it stands in its line
	return remarks
}

func TestEachDifferenceIsToldAtItsLine(t *testing.T) {
	for name, remark := range remarksOfManual(t) {
		t.Run(name, func(t *testing.T) {
			if differingLines[name] == nil {
				t.Fatal("the difference has no step")
			}
			for _, d := range differingLines[name] {
				f := frameOf(t, d.node, script(led, labtest.Lines(d.script)...)...)
				t.Log(d.script)
				matches(t, pane(f, 80, 24), d.line, regexp.QuoteMeta(remark))
				matches(t, strings.Join(strings.Fields(pane(f, 39, 8)), " "), regexp.QuoteMeta(remark)) // as in view 1 at 120×35
				if f.RealSource = true; name != "SetHardState" {                                        // the pane has another function then
					matches(t, pane(f, 80, 11), regexp.QuoteMeta(remark))
				}
			}
		})
	}
}

func TestTheTitleSaysAtEachWidthThatTheCodeDoesNotRun(t *testing.T) {
	f := frameOf(t, 1, committing...)
	for _, f.RealSource = range []bool{false, true} {
		for width := 30; width <= 200; width++ {
			title, _, _ := strings.Cut(pane(f, width, 12), "\n")
			matches(t, title, "[aA] model")
		}
	}
}

func TestTheFsyncOfSendIsToldOnlyWhereTheLabLacksIt(t *testing.T) {
	for why, lines := range map[string]string{
		"no change is pending":   "put x 1; until node(2).commit == 5; stage 2 3",
		"the save has fsynced":   "remove 3; ready 1; deliver 1->2; stage 2 3",
		"the loop has no send":   "remove 3; until node(2).commit == 5; loop 2 save-wal append-storage publish advance; stage 2 2",
		"publish is before send": "remove 3; until node(2).commit == 5; loop 2 save-wal append-storage publish send advance; stage 2 4",
	} {
		if text := pane(frameOf(t, 2, script(led, labtest.Lines(lines)...)...), 80, 24); strings.Contains(text, "fsync") {
			t.Errorf("%s, but the pane is:\n%s", why, text)
		}
	}
}
