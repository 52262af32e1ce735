//go:build linux

package screen

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/muesli/termenv"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/screentest"
)

// This file tests that the cost of the screen does not depend on what it does not show.

// filled repeats a pattern up to a size in bytes.
func filled(pattern string, size int) string { return strings.Repeat(pattern, size/len(pattern)) }

// mixed has plain and wide characters. Measuring the width of the emoji allocates, so that it is counted too.
const mixed = "abc鍵🌍"

// runLine runs a line without typing it.
func (s *screen) runLine(line string) {
	s.M.Overlay = nil
	s.Send(func() { s.M.Run(line) })
}

// lookingKeys select, inspect and filter the items of a pane, open menus, and go to the next pane.
var lookingKeys = []string{"up", "enter", "esc", "down", "enter", "esc", "F", "esc", "?", "esc", "left", "right", "tab"}

// leavesView reports whether a key is an esc that has nothing to close.
func (s *screen) leavesView(k tea.KeyMsg) bool {
	return k.Type == tea.KeyEsc && s.M.Overlay == nil && s.M.Viewer.Found() == nil
}

// needsAllData reports whether a command replays the lab, reads a WAL or prints whole values for its output.
func needsAllData(line string) bool {
	c, _ := command.Parse(line)
	printsValues := strings.HasPrefix(line, "print") && !strings.Contains(line, ".")
	return printsValues || strings.HasPrefix(line, "show disk") || c.HasForecast() || c.Spec.Does(command.TracesStep, command.SearchesFuture, command.TriesSeeds)
}

// twins are two screens with the same commands. They differ in the ends of keys, values and notes, which no screen shows.
type twins struct {
	t       *testing.T
	screens [2]*screen
	lines   []string
}

var twinSizes = [2]int{5 << 10, 63 << 10}

// act runs a line, in which LONG stands for a long text.
func (tw *twins) act(line string) {
	tw.lines = append(tw.lines, line)
	for i, s := range tw.screens {
		s.runLine(strings.ReplaceAll(line, "LONG", command.Quote(filled(mixed, twinSizes[i]))))
	}
	tw.look("the frame", func(*Model) tea.Msg { return func() {} })
}

// look fails if a message and its frame cost more on the screen with the longer texts. It leaves out the work in the
// background, which reads files.
func (tw *twins) look(name string, message func(*Model) tea.Msg) {
	var cost [2]int
	for i, s := range tw.screens {
		var cmd tea.Cmd
		cost[i] = screentest.Allocated(func() {
			_, cmd = s.M.Update(message(s.M))
			_ = s.M.View()
		})
		s.Wait(cmd)
	}
	if name == "F" {
		cost[1] -= twinSizes[1] // the menu has one copy of the long key, for its filter
	}
	if m := tw.screens[1].M; cost[1]-cost[0] > twinSizes[1]*3/4 {
		tw.t.Errorf("%s in pane %d of the view %v allocates %d bytes instead of %d, after %q", name, m.Viewer.Pane(), m.Viewer.Page(), cost[1], cost[0], tw.lines)
	}
}

func (tw *twins) press(keys ...string) {
	for _, k := range screentest.KeyPresses(keys...) {
		if !tw.screens[1].leavesView(k) {
			tw.look(k.String(), func(*Model) tea.Msg { return k })
		}
	}
}

// ask leaves out the replays of "why", which need all data.
func (tw *twins) ask(line string) {
	tw.look(line, func(m *Model) tea.Msg {
		return func() { m.runLine(command.Read(line), false, session.WithoutForecast) }
	})
	tw.press("esc")
}

func TestTheCostOfLookingDoesNotDependOnTheSizeOfValues(t *testing.T) {
	labtest.OnlyLong(t)
	if raceEnabled {
		t.Skip("the race detector allocates too")
	}
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a collection empties pools, which then allocate for only one twin
	for seed := range labtest.Size(1, 6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			d := draw.Dice(rand.New(rand.NewPCG(uint64(seed), 5)).IntN)
			start := []string{d.Setup(), "until leader != 0", "settle"}
			tw := twins{t, [2]*screen{open(t, 200, 60, start...), open(t, 200, 60, start...)}, start}
			tw.act("put x LONG")
			if m := tw.screens[1].M; len(m.Viewer.Summary().Operations) == 0 {
				t.Fatal(m.Status.Current().Note)
			}
			for i, s := range tw.screens { // no line can have these bytes, but a client can send them
				if err := s.M.Viewer.Lab().Put("binary", filled("\x00\xff", twinSizes[i]), 0); err != nil {
					t.Fatal(err)
				}
			}
			tw.act("put LONG 1")
			tw.act("run 2")
			for page := range frame.Pages {
				runtime.GC()
				tw.press(fmt.Sprint((int(page)+seed)%int(frame.Pages) + 1))
				tw.act("goto newest")
				if line := d.Action(); !needsAllData(line) { // no replay can repeat the put of the binary value
					tw.act(line)
				}
				tw.act(d.One("put x LONG", "put y LONG via 2", "put LONG 2", "note LONG", "read x", "get binary"))
				tw.act(fmt.Sprint("step ", 1+d(25)))
				tw.press("esc")
				tw.press(slices.Repeat(lookingKeys, 3)...)
				tw.press("/", d.One("put", "key:x"), "enter", "esc")
				tw.look("no filter", func(m *Model) tea.Msg { return m.ClearFilter })
				for range 10 {
					if line := d.Line(draw.Looks); !needsAllData(line) {
						tw.ask(line)
					}
				}
			}
		})
	}
}

func TestTheClipboardGetsAWholeValue(t *testing.T) {
	t.Parallel()
	value := filled("v", 5000)
	s := open(t, 120, 40, "cluster seed=1", "until leader != 0", "put x "+value, "settle")
	s.Press("6", "down", "enter")
	s.Shows("v…")
	if text := s.M.Overlay.(*Pager).Plain(); !strings.Contains(text, value) {
		t.Errorf("the clipboard gets %d bytes without the value", len(text))
	}
}

// BenchmarkLargeValues measures the time from a key to its frame in each view, after puts of the largest allowed size.
func BenchmarkLargeValues(b *testing.B) {
	const line, uri, body = 64<<10 - 32, 4<<10 - 32, 1 << 20
	for _, c := range []struct {
		name       string
		open       func(*testing.B) *screen
		key, value string
	}{
		{"lab/small", labWithLeader, "k", "v"},
		{"lab/keys", labWithLeader, filled("k", line), "v"},
		{"lab/values", labWithLeader, "k", filled("v", line)},
		{"live/small", liveWithLeader, "k", "v"},
		{"live/text", liveWithLeader, filled("k", uri), filled("v", body)},
		{"live/wide", liveWithLeader, filled("鍵😀", uri), filled("鍵😀", body)},
		{"live/binary", liveWithLeader, filled("\x01", uri), filled("\x00\xff", body)},
	} {
		for _, puts := range []int{20, 200} {
			b.Run(fmt.Sprintf("%s/puts=%d", c.name, puts), func(b *testing.B) {
				s := c.open(b)
				s.M.palette = grid.NewPalette(paint.Dark, termenv.TrueColor)
				for i := range puts {
					s.put(fmt.Sprint(i%12, c.key), c.value)
				}
				if keys := s.M.Viewer.Node().KV.Len(); keys != 12 {
					b.Fatalf("the store has %d keys: %s", keys, s.M.Status.Current().Note)
				}
				timeKeys(b, s)
			})
		}
	}
}

// put writes a value, and waits until all nodes have it. A live cluster gets it as from the REST API, without a line.
func (s *screen) put(key, value string) {
	lab := s.M.Viewer.Lab()
	if lab.Live() == nil {
		s.runLine("put " + key + " " + value)
	} else {
		lab.Lock()
		err := lab.Put(key, value, 0)
		lab.Unlock()
		if err != nil {
			s.T.Fatal(err)
		}
	}
	s.runLine("until all(1..3, node(#).applied == node(leader).last)")
}

func labWithLeader(b *testing.B) *screen {
	return open(b, 200, 60, "cluster seed=1", "until leader != 0", "settle")
}

func liveWithLeader(b *testing.B) *screen {
	c, err := startLive()
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = c.Close() })
	m, err := equippedModel(Options{Role: localUser{}, Live: &Live{Session: session.Live(c.Lab())}})
	if err != nil {
		b.Fatal(err)
	}
	m.maxWait = time.Minute
	s := drive(b, m)
	s.Send(tea.WindowSizeMsg{Width: 200, Height: 60})
	s.Wait(m.Init())
	return s
}

// timeKeys reports the 99th percentile of each view, and the largest one of them.
func timeKeys(b *testing.B, s *screen) {
	var times [frame.Pages][]time.Duration
	for b.Loop() {
		for page := range frame.Pages {
			keys := slices.Concat([]string{fmt.Sprint(int(page) + 1)}, lookingKeys, slices.Repeat([]string{"left"}, 20), []string{"/put", "enter", "esc"})
			msgs := make(chan tea.Msg, 1000)
			for i, k := range screentest.KeyPresses(keys...) {
				if s.leavesView(k) {
					continue
				}
				begun := time.Now()
				_, cmd := s.M.Update(k)
				_ = s.M.View()
				times[page] = append(times[page], time.Since(begun))
				screentest.Perform(cmd, msgs)
				if i == 0 {
					s.WaitUntilIdle(msgs) // the next keys find the files
				}
			}
			s.WaitUntilIdle(msgs)
			s.M.ClearFilter()
			s.runLine("goto newest")
		}
	}
	worst := 0.0
	for page := range frame.Pages {
		worst = max(worst, percentile(times[page], 99))
		b.ReportMetric(percentile(times[page], 99), fmt.Sprintf("%v-ms", page))
	}
	b.ReportMetric(worst, "worst-ms")
}
