package scene

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// longCaption has 142 characters, and fills both rows at 80 columns.
var longCaption = strings.Repeat("caption ", 17) + "ended."

// setFields says for each field whether a Ready has it.
func setFields(rd *view.Ready) map[string]bool {
	return map[string]bool{
		"SoftState": rd.Soft != nil, "HardState": !raft.IsEmptyHardState(rd.Hard), "ReadStates": len(rd.ReadStates) > 0,
		"Entries": len(rd.Entries) > 0, "CommittedEntries": len(rd.CommittedEntries) > 0, "Snapshot": rd.Snapshot != nil,
		"Messages": len(rd.Messages) > 0, "Responses": len(rd.PeerResponses()) > 0,
	}
}

// randomRun returns the cluster view after random commands. Before them, one node lags behind, and a client reads.
func randomRun(t *testing.T, d draw.Dice, nodes int) *frame.Frame {
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	if _, err := s.Do(regexp.MustCompile(`nodes=\d`).ReplaceAllString(d.Setup(), fmt.Sprint("nodes=", nodes))); err != nil {
		t.Fatal(err)
	}
	lines := []string{"settle", "isolate 3", "campaign 1", "run 9", "put a 1", "read a", "run 4", "snapshot 1", "heal", "run 4"}
	for range 12 {
		lines = append(lines, d.Action())
	}
	for _, line := range lines {
		_, _ = s.Do(line) // the cluster can refuse a command
	}
	return frametest.Showing(s, frame.ClusterPage)
}

func TestTheFirstScreenHasTheWholeReadyAtAnySize(t *testing.T) {
	seen := map[string]bool{}
	for seed := range labtest.Size(18, 180) {
		d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 0)).IntN)
		f, drawn := randomRun(t, d, 1+seed%9), map[string]int{}
		f.Status = frame.Status{Line: "next", Note: longCaption, Explains: true}
		for at := 1; at <= f.Newest; at++ {
			s := f.Step(at)
			if s.Kind != view.KindTake || s.Events[0].Kind != view.Took {
				continue
			}
			fields := setFields(s.Events[0].Ready())
			kind := fmt.Sprint(fields)
			if drawn[kind]++; drawn[kind] > 4 { // most Readies are heartbeats
				continue
			}
			for name, isSet := range fields {
				seen[name] = seen[name] || isSet
			}
			for _, f.At = range []int{at - 1, at} { // while it waits, and when it is taken
				frametest.Select(f, s.Node)
				if f.At < at && f.InProgress() {
					continue // a storage thread works on the Ready that is shown
				}
				f.Language = []lang.Language{lang.English, lang.Chinese}[d(2)]
				checkFirstScreen(t, f, fields, 60+d(1+d(191)), 12+d(1+d(59))) // small sizes are more frequent
			}
		}
	}
	for name := range setFields(&view.Ready{}) {
		if !seen[name] {
			t.Errorf("no run has a Ready with %s", name)
		}
	}
}

// countMissingFields counts the fields that are set, and that a box neither shows, names nor counts.
func countMissingFields(box string, fields map[string]bool) (missing int) {
	for name, isSet := range fields {
		if isSet && !regexp.MustCompile(` `+name+` +[^ –\n]|\+`+name).MatchString(box) {
			missing++
		}
	}
	if more := regexp.MustCompile(`↓\D*(\d)`).FindStringSubmatch(box); more != nil {
		missing -= int(more[1][0] - '0')
	}
	return missing
}

// checkFirstScreen checks that a screen has the roles and the caption, and that it shows or counts the fields that are set.
func checkFirstScreen(t *testing.T, f *frame.Frame, fields map[string]bool, w, h int) {
	t.Helper()
	g, l := drawInto(f, w, h), Layout(f, w, h)
	text := func(r grid.Rect) string { return strings.Join(rowsOf(g, r), "\n") }
	box := text(l.Panes[frame.FieldsPane])
	if missing := countMissingFields(box, fields); missing > 0 {
		t.Fatalf("%dx%d hides %d of the fields %v:\n%s", w, h, missing, fields, text(l.Screen))
	}
	if !strings.Contains(text(l.Status), "ended.") {
		t.Fatalf("%dx%d cuts the caption:\n%s", w, h, text(l.Screen))
	}
	nodes := text(l.Panes[frame.NodesPane])
	for _, n := range f.Nodes() {
		var forms []string
		for _, state := range []paint.State{paint.StateOf(n), paint.Joining()} {
			forms = append(append(forms, regexp.QuoteMeta(state.Glyph)), state.Words(f.Language)...)
		}
		listsAsLearner := func(other *view.Node) bool {
			return other.Config != nil && slices.Contains(other.Config.Learners, n.ID)
		}
		if !n.Config.Has(n.ID) && slices.ContainsFunc(f.Nodes(), listsAsLearner) { // a new node does not know its role yet
			forms = append(forms, "○")
		}
		if !regexp.MustCompile(f.Node(n.ID) + " (" + strings.Join(forms, "|") + ")").MatchString(nodes) {
			t.Fatalf("%dx%d lacks the role of %v:\n%s", w, h, n.ID, text(l.Screen))
		}
	}
}

func TestTheBoxSaysWhatMattersInAReady(t *testing.T) {
	const lagging = "isolate 3;put a 1;settle;heal;campaign 3;ready 3;deliver 3->1"
	for _, setup := range []string{"cluster", "cluster raft=3.7", "cluster raft=3.7 async=true"} {
		for commands, want := range map[string]string{
			lagging:              `(?s)it waits.*vote n1→none.*MsgVoteResp → n3 ✗ rejected.*SoftState +leader→follower  lead n1→none`,
			lagging + ";stage 1": `(?s)Ready #.*MsgVoteResp → n3 ✗ rejected.*SoftState +leader→follower  lead n1→none`,
			"campaign 3;ready 3;deliver 3->1;stage 1": "MsgVoteResp → n3 ✓ granted",
			"put a 1":                                   "MsgApp → n2 n3 with entries",
			"put a 1;stage 1":                           "MsgApp → n2 n3 with 2/5",
			"put a 1;put b 2;stage 1":                   "MsgApp ×4 → n2 n3 with 2/5…2/6",
			"put a 1;until node(1).commit == 5":         "MsgApp → n2 n3, no entries",
			"put a 1;until node(1).commit == 5;stage 1": "MsgApp → n2 n3, commit 5",
		} {
			f := frametest.Of(t, frame.ClusterPage, labtest.Lines(setup+";settle;campaign 1;settle;"+commands)...)
			f.Page, f.ShowsCode = frame.ReadyPage, true
			column(t, drawInto(f, 120, 35).Render(grid.Plain()), want)
		}
	}
}

func TestAHardStateWithThreeChangesIsNotCut(t *testing.T) {
	f := ledByN3(t, "isolate 2", "put x 1", "until node(3).commit == 5", "heal", "campaign 2", "ready 2", "deliver 2->3", "stage 3")
	column(t, smallest(f), `term 3 vote none commit 5 `)
}

func TestTheSelectedNodeHasTheOnlyMark(t *testing.T) {
	f := ledByN3(t, "put x 1")
	f.Acting = 3
	for _, width := range []int{48, 80, 120} {
		column(t, drawInto(f, width, 24).Render(grid.Plain()), `┏ ?n1 [^▸]*┓╭ ?n2 [^▸]*╮╭ ?n3 `)
	}
}
