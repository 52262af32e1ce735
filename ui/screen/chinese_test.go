package screen

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
)

// openInChinese returns a screen in Chinese with a new cluster.
func openInChinese(t *testing.T, w, h int, lines ...string) *screen {
	t.Helper()
	frametest.Speak(t, lang.Chinese)
	return open(t, w, h, lines...)
}

// ownWords returns the texts of a frame that come from this package. It leaves out the texts of
// commands, and dialogs with one long text.
func ownWords(f *frame.Frame) string {
	words := []string{f.Title, f.About}
	if f.Status.Line == "" {
		words = append(words, f.Status.Note)
	}
	hints := append(f.Keys, f.Last...)
	if d := f.Dialog; d != nil && len(d.Lines) == 0 {
		words = append(words, d.Title, d.Note)
		hints = append(hints, d.Keys...)
		for _, it := range d.Menu {
			words = append(words, it.Does, it.Disabled)
		}
		for _, fd := range d.Fields {
			words = append(words, fd.Name, fd.About)
		}
	}
	for _, h := range hints {
		words = append(words, h.Does)
	}
	return strings.Join(words, "\n")
}

// englishNames returns the words that stay English: the names of views, panes and keys, the terms
// of filters, and the names of branches and options.
func englishNames() []string {
	all := slices.Concat(frame.ViewNames(), filter.KindNames(), []string{
		"CheckQuorum", "PreVote", "Raft", "alt-d", "alt-r", "alt-s", "alt-t", "key", "kind", "main", "node",
	})
	for p := range frame.Panes {
		all = append(all, strings.Fields(p.String())...)
	}
	return all
}

// TestKeysShowChineseTexts presses every key of the main screen.
func TestKeysShowChineseTexts(t *testing.T) {
	screens := map[string]func(t *testing.T) *screen{
		"new cluster":  func(t *testing.T) *screen { return openInChinese(t, 120, 40) },
		"busy cluster": func(t *testing.T) *screen { return openInChinese(t, 120, 40, richSession...) },
		"older step": func(t *testing.T) *screen {
			s := openInChinese(t, 120, 40, richSession...)
			s.Do("goto 40")
			return s
		},
		"live cluster": func(t *testing.T) *screen {
			s := openInChinese(t, 120, 40, richSession...)
			s.M.mode = &liveMode{Live: &Live{}}
			return s
		},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(screens)), 4) {
		openScreen := screens[name]
		t.Run(name, func(t *testing.T) {
			s := openScreen(t)
			at := s.M.Viewer.At()
			for i := range s.M.Keys.keys {
				b := &s.M.Keys.keys[i]
				if b.Place != OnMain || b.fixed() {
					continue
				}
				b.Perform(s.M)
				s.Wait(s.M.TakeCmds())
				frametest.OnlyTerms(t, ownWords(s.M.Frame()), append(englishNames(), "OSC", "colour", "blue")...) // the narrator names a put of the session
				s.M.Overlay = nil
				s.M.Player.Pause()
				s.Do(fmt.Sprintf("goto %d", at))
			}
		})
	}
}

func TestHelpIsInChinese(t *testing.T) {
	s := openInChinese(t, 80, 24)
	names := append(englishNames(), "ASCII", "OSC", "match", "next", "AppendEntries", "RequestVote", "InstallSnapshot", exactWord)
	for _, w := range glossary.PaperWords {
		names = append(names, strings.Fields(strings.ReplaceAll(w.InEtcd, ".", " "))...)
	}
	for _, term := range glossary.Terms {
		names = append(names, strings.Fields(term.Name)...)
	}
	for _, mode := range []Mode{labMode{}, &liveMode{Live: &Live{}}} {
		s.M.mode = mode
		for _, l := range frametest.Some(t, wholeHelp(s.M)) {
			if len(l) == 0 {
				continue
			}
			frametest.OnlyTerms(t, l[len(l)-1].Text, names...)
			if w := frame.Widest([]frame.Line{l}); w > textWidth(s.M) {
				t.Errorf("%v is %d columns wide; %d fit on the smallest screen", l, w, textWidth(s.M))
			}
		}
	}
}

// TestNotesAreInChinese checks the notes about commands in the status row.
func TestNotesAreInChinese(t *testing.T) {
	s := openInChinese(t, 120, 40, "cluster seed=1")
	for _, tt := range []struct{ line, note string }{
		{"settle", "15 步"},
		{"settle", "没有 tick 就不会有新进展"},
		{"campaign 1", ""},
		{"settle", " 步"},
		{"settle", "无事可做"},
		{"until leader != 0", "条件已成立"},
		{"goto 3", "P 播放已记录的步"},
	} {
		s.Press(":", tt.line, "enter")
		s.Status(tt.line, tt.note)
	}
}

// TestDialogsInChinese draws the overlays without the main screen.
func TestDialogsInChinese(t *testing.T) {
	s := openInChinese(t, 120, 40, richSession...)
	s.Do("tick 2")
	for _, tt := range []struct{ name, key string }{
		{"members", "m"}, {"faults", "f"}, {"put", "p"}, {"seeds", "C"}, {"branches", "B"}, {"follow", "F"}, {"quit", "q"},
	} {
		s.M.Overlay = nil
		s.Press(tt.key)
		t.Run(tt.name, func(t *testing.T) {
			golden.RequireEqual(t, dialogText(s.M))
		})
	}
}

// TestKeysInChinese draws the bottom line of each view, and of an older step.
func TestKeysInChinese(t *testing.T) {
	s := openInChinese(t, 80, 24, richSession...)
	var b strings.Builder
	for _, width := range []int{80, 120, 200} {
		s.M.Width = width
		for p := range frame.Pages {
			s.Press(fmt.Sprint(int(p) + 1))
			b.WriteString(bottomLine(s.M))
		}
		s.Do("back")
		b.WriteString(bottomLine(s.M) + "\n")
		s.Do("forward")
	}
	golden.RequireEqual(t, b.String())
}

// bottomLine returns the last line of the screen, with a line break.
func bottomLine(m *Model) string {
	lines := strings.Split(m.View(), "\n")
	return lines[len(lines)-1] + "\n"
}

// dialogText returns the part of the screen that the overlay covers.
func dialogText(m *Model) string {
	f := m.Frame()
	lines := strings.Split(drawInto(f, m.Width, m.Height).Render(grid.Plain()), "\n")
	var b strings.Builder
	for _, a := range f.HitAreas {
		if a.Item.Kind == frame.Above {
			for _, l := range lines[a.Rect.Y:a.Rect.Bottom()] {
				b.WriteString(ansi.Cut(l, a.Rect.X, a.Rect.Right()) + "\n")
			}
		}
	}
	return b.String()
}

// TestScreensAreInChinese checks the whole screen of each view, except the pane with source code.
func TestScreensAreInChinese(t *testing.T) {
	s := openInChinese(t, 80, 24, richSession...)
	words := slices.Concat(frametest.CommandLines(), englishNames(), englishOnScreens)
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
		s.M.Width, s.M.Height = size[0], size[1]
		for p := range frame.Pages {
			s.Press(fmt.Sprint(int(p) + 1))
			t.Run(fmt.Sprintf("%v/%dx%d", p, size[0], size[1]), func(t *testing.T) {
				f := s.M.Frame()
				g := drawInto(f, size[0], size[1])
				at := scene.Layout(f, size[0], size[1])
				g.Canvas().Sub(at.Panes[frame.SourcePane]).Clear()
				frametest.OnlyTerms(t, g.Render(grid.Plain()), words...)
			})
		}
	}
}

// englishOnScreens are more words on these screens that stay English: keys and values of
// richSession, raft's names for progress states and messages, and the marks in the logs.
var englishOnScreens = []string{
	"App", "AppResp", "Goroutines", "Resp", "HbResp", "Probe", "Replicate", "blue", "cas", "colour", "green", "match", "next", "probe", "replicate",
}

func TestAWrongFilterIsExplainedInChinese(t *testing.T) {
	s := openInChinese(t, 120, 40)
	s.Press("/", "term:x")
	s.Shows("任期是一个数字")
}

// drawInto draws a frame, and gives it the result, as the screen does before a key.
func drawInto(f *frame.Frame, w, h int) *grid.Grid {
	p := scene.Draw(f, w, h)
	f.Drawing = p.Drawing
	return p.Grid
}
