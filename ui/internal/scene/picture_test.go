package scene

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/userloop"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
)

// ledByN3 returns the cluster view after n3 was elected and more commands have run.
func ledByN3(t *testing.T, lines ...string) *frame.Frame {
	return frametest.Of(t, frame.ClusterPage, append([]string{"cluster seed=1", "until leader == 3", "settle"}, lines...)...)
}

// smallest draws the frame at 80×24, with the Ready of the node that acts.
func smallest(f *frame.Frame) string {
	frametest.Select(f, max(frame.ActingNode(f.Step, 0, f.At), 1))
	return drawInto(f, 80, 24).Render(grid.Plain())
}

// column returns the column in which the first match of a pattern begins.
func column(t *testing.T, screen, pattern string) int {
	t.Helper()
	at := regexp.MustCompile(pattern).FindStringIndex(screen)
	if at == nil {
		t.Fatalf("the screen has no %q:\n%s", pattern, screen)
	}
	return grid.Width(screen[strings.LastIndex(screen[:at[0]], "\n")+1 : at[0]])
}

func TestAMessageTravelsFromItsSenderToItsReceiver(t *testing.T) {
	var way []int
	for _, lines := range [][]string{{"put x 1", "stage 3 3"}, {"put x 1", "stage 3 3", "deliver 3->1"}} {
		f := ledByN3(t, lines...)
		for _, f.Motion = range []float64{0.7, 0.3, 0} {
			way = append(way, column(t, smallest(f), "[●◁]( n3:|─)"))
		}
	}
	if slices.Reverse(way); !slices.IsSorted(way) || len(slices.Compact(slices.Clone(way))) < len(way) || way[0] != 15 {
		t.Errorf("backwards, the message is in the columns %v; want it to move in each picture, up to n1's line in column 14", way)
	}
}

func TestALostMessageEndsAtTheGap(t *testing.T) {
	screen := smallest(ledByN3(t, "isolate 1", "put x 1", "stage 3 3"))
	if end, gap := column(t, screen, "╳ n3: MsgApp"), column(t, screen, "║"); end != gap {
		t.Errorf("the message ends in column %d, and the gap is in column %d:\n%s", end, gap, screen)
	}
	column(t, smallest(ledByN3(t, "put x 1", "ready 3", "drop 3->1")), "dropped ╳ .*MsgApp x=1 ─+┤")
}

func TestOneCutLinkIsNoGap(t *testing.T) {
	if screen := smallest(ledByN3(t, "cut 1->2", "cut 2->1")); strings.Contains(screen, "║") {
		t.Errorf("n1 looks isolated, although it reaches n3:\n%s", screen)
	}
}

// rowsOfOldCause returns 1 if the shown Ready comes from a message of an earlier step, and else 0.
func rowsOfOldCause(f *frame.Frame) int {
	if cause := traffic.Cause(f); cause.Exists() && cause.IsPast(f) {
		return 1
	}
	return 0
}

// TestThePictureKeepsItsPlaces draws each step of runs with delays and losses. Each message can be selected or is counted. It
// scrolls upwards, unless the cause of the Ready returns above it. The parts of the Ready keep their rows.
func TestThePictureKeepsItsPlaces(t *testing.T) {
	for seed := range 3 {
		f := frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster seed=%d nodes=%d heartbeat=4", seed, 2+seed), "link all delay=0..1 loss=10%",
			"until leader != 0", "put x 1", "run 6", "isolate 1", "run 6")
		rows, arrows := map[uint64]int{}, 0
		for f.At = 0; f.At <= f.Newest; f.At++ {
			screen := smallest(f)
			for i, part := range []string{"save  HardState", "save  Entries", "send  Messages", "apply CommittedEntries", "save+apply Snapshot"} {
				if !strings.HasPrefix(strings.Split(screen, "\n")[17+i], "│  "+part) {
					t.Fatalf("%s has moved:\n%s", part, screen)
				}
			}
			if hidden := len(f.View().Messages) - len(frametest.Items(f, frame.Message)); hidden > 0 {
				column(t, screen, fmt.Sprintf(" %d more in flight", hidden))
			}
			for _, a := range f.HitAreas {
				if a.Pane != frame.MessagesPane {
					continue
				}
				if y, seen := rows[a.Item.Number]; seen && y+rowsOfOldCause(f) < a.Rect.Y {
					t.Fatalf("message #%d has moved down from row %d:\n%s", a.Item.Number, y, screen)
				}
				rows[a.Item.Number] = a.Rect.Y
				arrows++
			}
		}
		if arrows == 0 {
			t.Errorf("seed %d has no arrow", seed)
		}
	}
}

func TestEachPartReachesItsDestinationInItsStage(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, append(frametest.SendingSnapshot(), "settle")...)
	arrivals := map[string]view.Stage{
		"HardState .*━▶ WAL": view.SaveWAL, " Entries .*━▶ WAL +✓ on disk": view.SaveWAL, "━▶ MemoryStorage": view.AppendStorage,
		"Messages .*━▶ network": view.Send, "CommittedEntries .*━▶ kv": view.Publish,
		"Snapshot .*━▶ file": view.SaveSnapshot, "Snapshot .*━▶ kv": view.ApplySnapshot,
	}
	var screens []string
	for f.At = 0; f.At <= f.Newest; f.At++ {
		frametest.Select(f, max(f.Step(f.At).Node, 1))
		screens = append(screens, drawInto(f, 119, 24).Render(grid.Plain())) // it has the second destinations
	}
	for pattern, stage := range arrivals {
		arrives := regexp.MustCompile(pattern).MatchString
		for at, screen := range screens {
			if arrives(screen) && f.Step(at).Stage != stage {
				t.Fatalf("%q is shown outside of %v:\n%s", pattern, stage, screen)
			}
		}
		if !slices.ContainsFunc(screens, arrives) {
			t.Errorf("no step shows %q", pattern)
		}
	}
}

// TestVotesFillUpWhenRaftElects has lost votes and repeated elections. raft is the judge of the gauge.
func TestVotesFillUpWhenRaftElects(t *testing.T) {
	full := regexp.MustCompile(`votes +■■■`)
	for seed := range 6 {
		f := frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster seed=%d nodes=4 prevote=%t", seed, seed > 1), "link all delay=0..3 loss=40%", "until leader != 0")
		for f.At = 0; f.At <= f.Newest; f.At++ {
			if f.Step(f.At).Kind != view.KindDeliver {
				continue
			}
			if screen := smallest(f); full.MatchString(screen) != (f.At == f.Newest) {
				t.Fatalf("seed %d elects at step %d:\n%s", seed, f.Newest, screen)
			}
		}
	}
}

func TestAcknowledgementsCountWhenTheLeaderHasThem(t *testing.T) {
	answered := []string{"put x 1", "ready 3", "deliver 3->1", "ready 1"}
	column(t, smallest(ledByN3(t, answered...)), "entry 2/5 ■□ needs 1")
	column(t, smallest(ledByN3(t, append(answered, "deliver 1->3")...)), "entry 2/5 ■■ quorum")
}

func TestEveryNodeShowsItsTimer(t *testing.T) {
	for nodes := 1; nodes <= view.MaxNodes; nodes++ {
		screen := smallest(frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster nodes=%d", nodes), "settle", "tick all"))
		if timers := regexp.MustCompile(`(election|timer) +▰+▱`).FindAllString(screen, -1); len(timers) != nodes {
			t.Errorf("%d of %d timers are shown:\n%s", len(timers), nodes, screen)
		}
	}
}

func TestTheCodeHasTheOrderOfTheNode(t *testing.T) {
	f := ledByN3(t, "violate send-before-save on 3", "put x 1", "stage 3")
	f.Page, f.ShowsCode = frame.ReadyPage, true
	column(t, smallest(f), `(?s)✓ +send\(.*▶ +saveWAL\(rd\).*· +node.Advance\(\)`)
	column(t, smallest(f), "network ✗ too early")
}

// TestAnOwnLoopShowsItsFile has a loop that sends each message by itself, and forgets the HardState.
func TestAnOwnLoopShowsItsFile(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := userloop.WriteTemplate("en", "mine.go", view.Raft35); err != nil {
		t.Fatal(err)
	}
	template, err := os.ReadFile("mine.go")
	if err != nil {
		t.Fatal(err)
	}
	const loop = "n.SaveWAL(raftpb.HardState{}, rd.Entries)\nn.Send(rd.Messages[:1])\nn.AppendStorage(rd.Entries)\nn.Send(rd.Messages[1:])\nn.Advance()"
	if err := os.WriteFile("mine.go", []byte(strings.Replace(string(template), "_ = rd", loop, 1)), 0o666); err != nil {
		t.Fatal(err)
	}
	for stages, patterns := range map[string][]string{
		"stage 3 3": {"── mine.go", `✓ n.Send\(rd.Messages\[:1`, `▶ n.Send\(rd.Messages\[1:`, "·▶ network", "HardState .*✗ WAL +incomplete", "Entries .*▶ WAL +✓ on disk"},
		"stage 3 4": {`✓ n.Send\(rd.Messages\[1:`, `▶ n.Advance`, "▶ network"},
	} {
		f := ledByN3(t, "put x 1", "ready 3", "settle 1", "deliver 1->3", "put y 2", "loop 3 mine.go", stages)
		f.Page, f.ShowsCode = frame.ReadyPage, true
		for _, pattern := range patterns {
			column(t, smallest(f), pattern)
		}
	}
}

func TestATallStatusHidesNoPartThatIsSet(t *testing.T) {
	for nodes := 1; nodes <= 6; nodes++ {
		for _, line := range []string{"tick 1", "stage 1"} {
			f := frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster nodes=%d", nodes), line)
			want := Layout(f, 80, 24).Panes[frame.FieldsPane]
			for rows := 1; rows <= maxNote; rows++ {
				f.Status = frame.Status{Line: line, Note: strings.Repeat("word ", 14*rows) + "end", Explains: true}
				if got := Layout(f, 80, 24).Panes[frame.FieldsPane]; got != want {
					t.Errorf("%d nodes, a note of %d rows: the parts are in %v, want %v", nodes, rows, got, want)
				}
				end := "word end"
				if rows > 2 {
					end = `word ?… +press " for the rest`
				}
				column(t, smallest(f), "(?s)"+end+".*apply Snapshot ")
			}
			f.Status.Explains = false
			column(t, smallest(f), `(?s)HardState +term.*Entries +(1/\S+ )?add n1.*CommittedEntries (1/\S+ )?add n1`)
		}
	}
}

func TestAWaitingReadyShowsItsParts(t *testing.T) {
	column(t, smallest(ledByN3(t, "put x 1")), ` Entries +2/5 x=1 ·+▶ WAL`)
	column(t, smallest(ledByN3(t, "put x 1", "stage 3")), ` Snapshot +–`)
}

func TestACrashLeavesWhatWasAppliedInTheLog(t *testing.T) {
	f := ledByN3(t, "put x 1", "settle", "crash 2")
	f.Page = frame.ReadyPage
	frametest.Select(f, 2)
	column(t, drawInto(f, 80, 24).Render(grid.Plain()), "▶ kv +✓ still in log │")
	column(t, drawInto(f, 120, 35).Render(grid.Plain()), "▶ kv +✓ still in the log ")
}

func TestHiddenKeysAndOperationsHaveAMark(t *testing.T) {
	for keys, pattern := range map[string]string{
		"abc":        "(?s)Stores ─.*Operations ─",
		"abcdefghij": "(?s)Stores ↑ 4 more ─.*Operations ↑ 3 more ─",
		"jihgfedcba": "Stores ↓ 4 more ─",
	} {
		var lines []string
		for _, key := range keys {
			lines = append(lines, fmt.Sprintf("put %c 1", key), "settle")
		}
		f := ledByN3(t, lines...)
		f.Page = frame.KeyValuePage
		column(t, smallest(f), pattern)
	}
}

func TestNodesWithEmptyLoopsAreNotMissing(t *testing.T) {
	column(t, headerRow(frametest.Of(t, frame.ClusterPage, "cluster", "settle", "loop all"), 80), "✗ no Ready loop sends messages")
}
