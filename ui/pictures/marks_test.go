package pictures

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/transcript"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lessons"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// marked returns the text of a lesson with one step, in which a leader has sent its first put.
func marked(look, setup, after string) string {
	return "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\ncluster = \"seed=1\"\n+++\n## A\n\nA put.\n\n```raft " + look +
		"\nsettle\ncampaign 1\nsettle\nput k 0\nsettle\n" + setup + "put x 1\nready 1\n```\n\n" + after + "\n"
}

// openLesson returns a screen of 80 by 24 cells with the lesson of this text. Its steps do not play.
func openLesson(t *testing.T, text string) *screentest.Driver[*screen.Model] {
	t.Helper()
	progress, _ := walkthrough.OpenProgress("")
	o := lessons.Show(lessons.Walk{Lesson: parse(t, text), Progress: progress})
	o.NoMotion = true
	return screentest.Open(t, 80, 24, withTools(o).Probe)
}

// highlighted returns the highlighted words of a screen. An entry counts if its edges are highlighted.
func highlighted(m *screen.Model) string {
	all := m.Layout().Screen
	g := drawInto(m.Frame(), all.W, all.H)
	for y := range all.H {
		isInMarkedEntry := false
		for x := range all.W {
			cell, keep := g.Canvas().Sub(grid.Rect{X: x, Y: y, W: 1, H: 1}), false
			for sign, style := range cell.Cells {
				isEdge := strings.ContainsRune("▐▌[]", sign) && paint.Mark(style) != style
				if isEdge {
					isInMarkedEntry = (sign == '▐' || sign == '[') && paint.MarkLine(style) == style
				}
				keep = !isEdge && (isInMarkedEntry || paint.Mark(style) == style)
			}
			if cell.Restyle(func(grid.Style) grid.Style { return 0 }); !keep {
				cell.Clear()
			}
		}
	}
	return strings.Join(strings.Fields(g.Render(grid.Plain())), " ")
}

func TestMarkedWordsAndTheirItemAreHighlightedTogether(t *testing.T) {
	for _, tt := range []struct{ look, mark, item string }{
		{"view=cluster", "node/2", "follower"},
		{"view=cluster", "message/MsgApp", "App"},
		{"view=ring", "node/2", "n2"},
		{"view=ring", "message/MsgApp", "MsgApp 2/6 x=1"},
		{"view=ring", "message/MsgVote", "MsgVote"},
		{"view=ring", "entry/4", "2/4 2/4 2/4"},
		{"view=ring", "key/k", "k=0"},
		{"view=ring", "request/1", "put k=0"},
		{"view=space-time", "message/MsgApp?is=flying,arrived", "App"},
		{"view=ready node=1", "message/MsgApp", "MsgApp → n2 n3"},
		{"view=ready node=1", "field/Entries", "Entries"},
		{"view=ready node=1", "stage/append-storage", "append-storage"},
		{"view=logs node=1", "entry/5", "k=0"},
		{"view=progress", "progress/3", "replicate"},
		{"view=progress", "configuration/1", "voters"},
		{"view=kv", "key/k", "k 0"},
		{"view=kv", "request/1", "put k=0"},
		{"view=disk node=1", "record/11", "2/5 k=0"},
		{"view=inside node=1", "name/commitC", "commitC"},
		{"view=inside node=1 show=parts", "name/commitC", "commitC"},
		{"view=inside node=1 show=parts", "name/appliedIndex", "appliedIndex"},
		{"view=inside node=1 show=parts", "entry/6", "2/6"},
		{"view=ready node=1 show=struct", "field/Entries", "Entries []pb.Entry"},
		{"view=ready node=1 show=loop", "stage/save-wal", "saveWAL(rd)"},
		{"view=ready node=1 show=loop", "entry/6", "2/6"},
		{"view=ready node=1 show=loop", "key/k", "k=0"},
	} {
		t.Run(tt.look+" "+tt.mark, func(t *testing.T) {
			s := openLesson(t, marked(tt.look, "", "See [these words](raft:"+tt.mark+")."))
			s.Press(" ")
			plain := openLesson(t, marked(tt.look, "", "See these words."))
			plain.Press(" ")
			for _, text := range []string{"these words", tt.item} {
				if with, without := highlighted(s.M), highlighted(plain.M); strings.Count(with, text) <= strings.Count(without, text) {
					t.Errorf("the mark does not highlight %q; highlighted is %q, and without it %q", text, with, without)
				}
			}
			if err := checkMarks(s.M.Mode().Lesson().Lesson); err != nil {
				t.Error(err)
			}
			if s.Press("T"); len(s.M.Frame().Lesson.Marks) > 0 {
				t.Error("the marks point at another state of the cluster in free play")
			}
		})
	}
}

func TestAMarkChangesNoCellOutsideItsItemAndItsWords(t *testing.T) {
	const look = "view=ready node=1 show=loop"
	styles := func(s *screentest.Driver[*screen.Model]) (all []grid.Style) {
		s.Press(" ")
		for _, style := range drawInto(s.M.Frame(), 80, 24).Canvas().Cells {
			all = append(all, style)
		}
		return all
	}
	s := openLesson(t, marked(look, "", "See [it](raft:field/Entries)."))
	with, without := styles(s), styles(openLesson(t, marked(look, "", "See it.")))
	for i := range with {
		if with[i] != without[i] && with[i] != paint.Mark(0) {
			t.Fatalf("the mark changes the cell %d of row %d", i%80, i/80)
		}
	}
	if got := highlighted(s.M); got != "it Entries 2/6 x=1" {
		t.Errorf("highlighted is %q", got)
	}
}

func TestAMarkedEntryMarksItsJointQuorum(t *testing.T) {
	s := openLesson(t, marked("view=ring", "change +4 -3 explicit\nrun 3\n", "[It](raft:entry/7)."))
	s.Press(" ")
	if got := highlighted(s.M); !strings.Contains(got, "entry 2/7 old ■□, new ■□") {
		t.Errorf("highlighted is %q on\n%s", got, s.M.View())
	}
}

func TestAListScrollsToAMarkedItem(t *testing.T) {
	puts := strings.Repeat("put y 2\nsettle\n", 30)
	for after, want := range map[string]bool{"The first put.": false, "The [first put](raft:request/1).": true} {
		s := openLesson(t, marked("view=kv", puts, after))
		s.Press(" ")
		if strings.Contains(s.M.View(), "put k=0") != want || s.M.Frame().Cursors[frame.OperationsPane] != (frame.Item{}) {
			t.Errorf("with the text %q, the screen is\n%s", after, s.M.View())
		}
	}
}

// checkMarks returns the error of Check, or else its warnings.
func checkMarks(l *walkthrough.Lesson) error {
	warnings, err := Check(l)
	return cmp.Or(err, errors.Join(warnings...))
}

func TestAPictureThatLacksItsRingOrAFaultHasAWarning(t *testing.T) {
	const grown = "add 4\nsettle\nadd 5\nsettle\nadd 6\nsettle\nadd 7\nsettle\n"
	for _, c := range []struct{ look, setup, want string }{
		{"view=logs", "isolate 2\ncrash 3\n", ""},
		{"view=ring", "isolate 2\ncrash 3\n", ""},
		{"view=ring", grown, ""},
		{"view=ring show=ticks", grown, "a.md:7: the ring does not fit"},
		{"view=logs", grown + "cut 1->2\ncut 1->3\ncut 1->4\ncut 1->5\ncut 1->6\n", "a.md:7: a screen of 80x24 does not show all"},
	} {
		l, err := walkthrough.Parse("a.md", marked(c.look, c.setup, strings.Repeat("- a row\n", 10)))
		if err != nil {
			t.Fatal(err)
		}
		warnings, err := Check(l)
		if err != nil || (warnings == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(warnings), c.want) {
			t.Errorf("%s after %q has the warnings %v, and the error %v", c.look, c.setup, warnings, err)
		}
	}
}

func TestAMarkWhoseItemIsNotVisibleFailsTheCheck(t *testing.T) {
	const hidden = "the item is not on a screen of 80x24"
	for mark, want := range map[string]string{"stage/send": hidden, "node/7": "the cluster has no node 7", "message/MsgSnap": hidden} {
		l, err := walkthrough.Parse("a.md", marked("view=cluster", "", "[It](raft:"+mark+")."))
		if err != nil {
			t.Fatal(err)
		}
		err = checkMarks(l)
		if err == nil || !strings.HasPrefix(err.Error(), "a.md:21: mark: "+want) || transcript.ExitStatus(err) != 1 {
			t.Errorf("with %s, the error is %v", mark, err)
		}
	}
}

// Release 0.6.0 accepts these lessons, in which the marked items need the last row of their pane.
func TestMarksThatJustFitStayVisible(t *testing.T) {
	const head = "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\ncluster = \"seed=1 catchup=0\"\n+++\n## A\n\nA.\n\n```raft "
	const elected = "\nsettle\ncampaign 1\nsettle\nput k 0\nsettle\n"
	for name, text := range map[string]string{
		"the next step takes no row": "view=ready zoom" + elected + "isolate 3\nput a 1\nput b 1\nsettle\nsnapshot 1\nheal\n" +
			"until any(messages, #.type == \"MsgSnap\")\ndeliver MsgSnap\nstage 3\n```\n\n[It](raft:stage/publish) is skipped.\n",
		"the Ready leaves room for five messages": "view=cluster" + elected + "put x 1\nready 1\ntick 1\nready 1\nput y 1\nready 1\n" +
			"deliver 1->2\nready 2\nread x via 1\nstage 1\n```\n\n## B\n\n" +
			"- [a](raft:message/MsgApp)\n- [b](raft:message/MsgHeartbeatResp)\n- c\n- d\n",
	} {
		if err := checkMarks(parse(t, head+text)); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestTheMarksOfTheCourseAreVisible(t *testing.T) {
	for _, language := range labtest.Sample([]string{"en", "zh"}, 2) {
		for _, l := range labtest.Sample(walkthrough.Own(language).All(), 12) {
			t.Run(language+"/"+l.Name, func(t *testing.T) {
				t.Parallel()
				if err := checkMarks(l); err != nil {
					t.Error(err)
				}
			})
		}
	}
}

func TestAFilterNarrowsAMark(t *testing.T) {
	for mark, want := range map[string]int{"entry/5": 3, "entry/2/5": 3, "entry/1/5": 0, "entry/5?node=2": 1, "entry/4-5?node=1,3": 2} {
		s := openLesson(t, marked("view=ring", "", "[It](raft:"+mark+")."))
		s.Press(" ")
		if got := highlighted(s.M); strings.Count(got, "k=0") != want {
			t.Errorf("%s marks %q, want %d entries", mark, got, want)
		}
	}
}

func TestAMarkOfUnlikeItemsHasAWarning(t *testing.T) {
	for filter, want := range map[string]int{"": 1, "?is=flying": 0, "?is=flying,arrived": 0} {
		warnings, err := Check(parse(t, marked("view=space-time", "", "[It](raft:message/MsgApp"+filter+").")))
		if err != nil || len(warnings) != want {
			t.Errorf("%q has the warnings %v, and the error %v", filter, warnings, err)
		}
	}
}

func TestAWrongFilterIsRefused(t *testing.T) {
	for _, mark := range []string{"entry/5?from=1", "entry/5?node=x", "entry/5-4", "message/MsgApp?is=late", "node/1?term=2"} {
		if _, err := walkthrough.Parse("a.md", marked("view=ring", "", "[It](raft:"+mark+").")); err == nil {
			t.Errorf("%s is accepted", mark)
		}
	}
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := scene.Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
