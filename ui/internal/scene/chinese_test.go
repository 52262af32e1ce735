package scene

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// headerAndStatus returns the rows of a screen that no view draws: the header, the tabs and the status.
func headerAndStatus(f *frame.Frame, w, h int) string {
	rows := strings.Split(drawInto(f, w, h).Render(grid.Plain()), "\n")
	l := Layout(f, w, h)
	return strings.Join(append(rows[:1:1], rows[l.Header.Y:l.Status.Bottom()]...), "\n")
}

// chineseFrame returns the sample frame in Chinese, without the English texts of the sample.
func chineseFrame(members int) *frame.Frame {
	f := sampleFrame(members)
	f.Language, f.About, f.Upcoming = lang.Chinese, "#42", "tick n2"
	return f
}

// belowPanes returns the rows from the header on, without the keys.
func belowPanes(f *frame.Frame, w, h int) string {
	return drawInto(f, w, h).Rows(Layout(f, w, h).Header.Y, h-1).Render(grid.Plain())
}

// TestScreensHaveTheirOwnLanguage draws an English and a Chinese screen in turn.
func TestScreensHaveTheirOwnLanguage(t *testing.T) {
	english, chinese := sampleFrame(3), sampleFrame(3)
	chinese.Language = lang.Chinese
	english.Page, chinese.Page = frame.EventsPage, frame.EventsPage // without boxes, the foot has the term
	for range 2 {
		if s := belowPanes(english, 120, 40); !strings.Contains(s, "term 2") || strings.Contains(s, "任期") {
			t.Errorf("the English screen shows\n%s", s)
		}
		if s := belowPanes(chinese, 120, 40); !strings.Contains(s, "任期 2") || strings.Contains(s, "term") {
			t.Errorf("the Chinese screen shows\n%s", s)
		}
	}
}

func TestHeaderAndStatusInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	for name, change := range map[string]func(*frame.Frame){
		"now":       func(*frame.Frame) {},
		"past":      func(f *frame.Frame) { f.Newest, f.Upcoming = 12_345, "" },
		"branch":    func(f *frame.Frame) { f.Branch, f.Newest, f.Upcoming = "#7", 12_345, "" },
		"playing":   func(f *frame.Frame) { f.Playing = true },
		"live":      func(f *frame.Frame) { f.Live = true },
		"running":   func(f *frame.Frame) { f.Live, f.Playing = true, true },
		"no leader": func(f *frame.Frame) { f.View().Nodes[1].Role = view.Candidate },
		"leaders":   func(f *frame.Frame) { f.View().Nodes[2].Role = view.Leader },
		"violation": func(f *frame.Frame) { f.View().Violations = []*view.Violation{{Property: view.ElectionSafety}} },
		"violations": func(f *frame.Frame) {
			f.Newest, f.Upcoming = 1_000_000, ""
			f.View().Violations = []*view.Violation{{Property: view.StateMachineSafety}, {Property: view.ElectionSafety}}
		},
		"zoomed": func(f *frame.Frame) { f.Zoom = frame.NodesPane },
	} {
		t.Run(name, func(t *testing.T) {
			f := chineseFrame(3)
			change(f)
			var all strings.Builder
			for _, size := range frametest.Screens {
				screen := headerAndStatus(f, size[0], size[1])
				frametest.OnlyTerms(t, screen, "lab", "ready")
				fmt.Fprintln(&all, screen)
			}
			golden.RequireEqual(t, all.String())
		})
	}
}

func TestPromptAndDialogsInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	for name, show := range map[string]func(*frame.Frame) *grid.Grid{
		"too small": func(f *frame.Frame) *grid.Grid { return drawInto(f, 30, 8) },
		"prompt": func(f *frame.Frame) *grid.Grid {
			g := grid.New(60, 12)
			p := &frame.Prompt{Chosen: 1}
			for range 20 {
				p.Choices = append(p.Choices, frame.Choice{Text: "put", About: "写入键值"})
			}
			f.Prompt = p
			drawPrompt(f, g.Canvas(), grid.Rect{Y: 11, W: 60, H: 1})
			return g
		},
		"dialog": func(f *frame.Frame) *grid.Grid {
			g := grid.New(60, 12)
			d := &frame.Dialog{Title: "#1"}
			for range 60 {
				d.Lines = append(d.Lines, frame.Words(paint.Text, strings.Repeat("键值", 40)))
			}
			dialogBox{f, d}.draw(g.Canvas())
			return g
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := show(chineseFrame(3))
			frametest.OnlyTerms(t, g.Render(grid.Plain()))
			frametest.RequireEqual(t, g)
		})
	}
}
