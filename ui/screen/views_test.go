package screen

import (
	"fmt"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"
	"github.com/muesli/termenv"
	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// richSession is a session in which each view has something to show: three terms, an isolated
// leader with entries that no other node has, snapshots, a fourth member, a node that is down, and
// operations with and without an answer.
var richSession = []string{
	"cluster seed=1 snapshot=6 catchup=2 heartbeat=2 delay=1", "settle", "until leader != 0", "settle",
	"put colour green", "settle", "put x 1", "settle", "add 4", "settle", "until node(4).applied > 5 within 200",
	"partition 3 | 1,2,4", "put x lost via 3", "put 键 值 via 3", "run 12",
	"until leader != 3 && leader != 0 within 600", "run 30", "put x 2", "put y 3", "run 60",
	"put z 4", "run 60", "crash 1", "put colour blue via 2", "run 12",
}

// looks are the palettes of the golden pictures: two themes, and one without colours.
var looks = []struct {
	name    string
	palette *grid.Palette
}{
	{"text", grid.Plain()},
	{"dark", grid.NewPalette(paint.Dark, termenv.ANSI256)},
	{"light", grid.NewPalette(paint.Light, termenv.ANSI256)},
}

// TestViews draws each view at three sizes, as text and in two themes.
func TestViews(t *testing.T) {
	labtest.RealFiles(t)
	defer disk.SetSegmentBytes(wal.SegmentSizeBytes)
	disk.SetSegmentBytes(1 << 20) // the default, which the disk view shows
	s := open(t, 80, 24, richSession...)
	if s.M.Status.Current().Error {
		t.Fatalf("a command of the session fails: %+v", s.M.Status.Current())
	}
	for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
		s.M.Width, s.M.Height = size[0], size[1]
		for _, name := range frame.ViewNames() {
			s.pressView(name)
			for _, look := range looks {
				t.Run(fmt.Sprintf("%v/%dx%d %s", name, size[0], size[1], look.name), func(t *testing.T) {
					s.M.palette = look.palette
					golden.RequireEqual(t, visible(s.M.View()))
				})
			}
		}
	}
}

// pressView presses the key of a view, and again if view 1 then has the other arrangement.
func (s *screen) pressView(name string) {
	p, _ := frame.ParsePage(name)
	s.Press(s.M.Keys.Of(keyaction.View(p)))
	if s.M.Viewer.ViewName() != name {
		s.Press(s.M.Keys.Of(keyaction.View(p)))
	}
}

// visible replaces the escape characters of a screen, so that differences between golden files are
// readable.
func visible(screen string) string { return strings.ReplaceAll(screen, "\x1b[", "␛[") + "\n" }
