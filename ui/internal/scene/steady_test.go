package scene

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file has the laws that keep the row of boxes steady.

// eventful returns the frame at the end of a run with snapshots, faults and changes of the members.
func eventful(t *testing.T) *frame.Frame {
	return frametest.Of(t, frame.ClusterPage, append(frametest.SendingSnapshot(), "run 2", "violate no-fsync on 2", "crash 3 at send",
		"put x 1", "settle", "restart 3", "change ~3 explicit", "run 2", "leave-joint", "run 2", "transfer 2", "run 3")...)
}

// showStep makes a frame show a step, about the node that has acted.
func showStep(f *frame.Frame, step int) {
	f.At = step
	frametest.Select(f, max(frame.ActingNode(f.Step, 0, step), 1))
}

var rowLabel = regexp.MustCompile(`[│┃╰┗] ?(log|commit|kv|election|heartbeat) `)

func TestAFactKeepsItsRow(t *testing.T) {
	f := eventful(t)
	for _, size := range labtest.Sample([][2]int{{80, 24}, {120, 35}, {200, 60}}, 3) {
		rows := map[string]int{}
		for step := 1; step <= f.Newest; step += 3 {
			showStep(f, step)
			screen := drawInto(f, size[0], size[1]).Render(grid.Plain())
			for y, row := range strings.Split(screen, "\n") {
				for _, label := range rowLabel.FindAllStringSubmatch(row, -1) {
					fact := strings.Replace(label[1], "heartbeat", "election", 1)
					if first, isKnown := rows[fact]; isKnown && first != y {
						t.Fatalf("%q moves from row %d to row %d:\n%s", label[1], first, y, screen)
					}
					rows[fact] = y
				}
			}
		}
		if len(rows) < 3 {
			t.Errorf("the boxes at %v have only the rows %v", size, rows)
		}
	}
}

func TestAStepLooksTheSameWhetherItIsTheNewestOrNot(t *testing.T) {
	f := eventful(t)
	picture := func(step, newest int, skims bool) string {
		g := *f
		g.Newest, g.Skims = newest, skims
		showStep(&g, step)
		l := Layout(&g, 120, 35)
		return drawInto(&g, 120, 35).Rows(l.Tabs.Bottom(), l.Header.Y).Render(grid.Plain())
	}
	for step := 1; step < f.Newest; step += 2 {
		f.Ring = step%4 == 1
		if newest, earlier := picture(step, step, true), picture(step, f.Newest, false); newest != earlier {
			t.Fatalf("as the newest one, step %d is\n%s\nand later\n%s", step, newest, earlier)
		}
	}
}

func TestTheMessageThatHasCausedTheReadyStaysDrawn(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, append(frametest.SendingSnapshot(), "until node(3).applied == 9")...)
	for _, f.Ring = range []bool{false, true} {
		column(t, smallest(f), `(?s)(MsgSnap 2/9|▽ take my snapshot).*cause: (MsgSnap|take my snapshot) from n1`)
		lacks(t, smallest(f), "client")
	}
}

func TestTheLastMessagesAreDimAndKeepTheirRows(t *testing.T) {
	f := ledByN3(t, "put x 1", "next", "next", "next")
	frametest.Select(f, 2)
	palette := grid.NewPalette(paint.Dark, 0)
	rowOf := func(text string) int {
		return slices.IndexFunc(strings.Split(usual(f), "\n"), func(row string) bool { return strings.Contains(row, text) })
	}
	dim, _, _ := strings.Cut(styled(paint.Dim, palette), "x")
	column(t, drawInto(f, 120, 36).Render(palette), regexp.QuoteMeta(dim)+`[│ ]*◁ n3: MsgApp x=1`)
	after := rowOf("n3: MsgApp x=1")
	for len(f.View().Messages) != 2 || f.View().Messages[0].To != 1 {
		f.At--
	}
	if inFlight := rowOf("n3: MsgApp x=1"); inFlight != after {
		t.Errorf("the message is in row %d, and in row %d after it has arrived", inFlight, after)
	}
}

// styled returns the letter x in a style.
func styled(style grid.Style, p *grid.Palette) string {
	g := grid.New(1, 1)
	g.Canvas().Text(0, 0, style, "x")
	return g.Render(p)
}

func TestNoWallStandsBetweenNodesThatReachEachOther(t *testing.T) {
	screen := usual(ledByN3(t, "isolate 2", "run 2"))
	lacks(t, screen, "║")
	column(t, screen, `│ +╳ +│`)
	column(t, screen, `partition n2 \| all others`)
	column(t, usual(ledByN3(t, "isolate 1")), `│ +║ +│ +│`)
}

func TestAnOldArrowDoesNotPassANewWall(t *testing.T) {
	lacks(t, usual(ledByN3(t, "put x 1", "settle", "isolate 1")), "n3: Msg", "n1: Msg")
}

func TestTheLeaderIsFilledAndTheSelectedNodeIsNot(t *testing.T) {
	palette := grid.NewPalette(paint.Dark, 0)
	filled, _, _ := strings.Cut(styled(paint.Filled(paint.Leader), palette), "x")
	f := ledByN3(t)
	frametest.Select(f, view.NodeID(1))
	for isRing, title := range map[bool]string{false: " n3 ★ leader", true: "  ★ leader"} {
		f.Ring = isRing
		screen := drawInto(f, 80, 24).Render(palette)
		if strings.Count(screen, filled) != 1 || !strings.Contains(screen, filled+title) {
			t.Errorf("the leader is not the only filled sign:\n%s", screen)
		}
	}
}
