package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// This file has the law of fixed places: the view, the size, the number of nodes, the level and the mode decide each pane,
// title, row and column. A step changes only values.

var stillSizes = [][2]int{{80, 24}, {120, 35}, {170, 45}}

// stillModes has the keys that choose a mode of view 1, and the keys with which a user moves in it.
var stillModes = []struct{ name, keys, moves string }{
	{"steps", "", ") ) space space ("},
	{"ticks", "", ". . . ,"},
	{"steps at the other level", "#", ") ) space ("},
	{"ticks at the other level", "#", ". . . ,"},
	{"the row of boxes", "1", ") ) space ("},
	{"the exact Ready", "i", ") ) space ("},
}

// randomCommand returns a request, a fault or a repair for a cluster of at least three nodes.
func randomCommand(r *rand.Rand) string {
	id := 1 + r.IntN(3)
	lines := []string{
		"put x 1 nowait", "put a-long-key a-value-that-is-much-longer-than-a-cell nowait", "put y 2", "fill 30", "run 3", "run 12", "run 12",
		"crash %d", "restart %d", "restart %d", "isolate %d", "heal", "heal", "campaign %d", "snapshot %d", "transfer %d", "get x",
		"add 4 learner", "promote 4", "add 5", "remove %d",
	}
	return strings.ReplaceAll(lines[r.IntN(len(lines))], "%d", fmt.Sprint(id))
}

// checkPlaces runs random commands, and compares the screens after each move. Commands can be refused.
func checkPlaces(s *screen, seed uint64, rounds int, moves string) {
	s.T.Helper()
	r, keys := rand.New(rand.NewPCG(seed, 0)), strings.Fields(moves)
	var places screentest.Places
	for range rounds {
		s.Enter(randomCommand(r))
		for range 4 {
			s.M.Overlay = nil
			s.Press(keys[r.IntN(len(keys))])
			comparePlaces(s, &places)
		}
		s.M.Overlay = nil
		s.Enter("goto newest")
	}
}

func comparePlaces(s *screen, places *screentest.Places) {
	s.T.Helper()
	f := s.M.Frame()
	f.Dialog, f.Prompt = nil, nil // they cover the panes
	if err := places.Compare(f, s.M.Width, s.M.Height); err != nil {
		s.T.Fatal(err)
	}
}

// openStill opens a lab with a leader. The seed chooses its nodes and settings.
func openStill(t *testing.T, seed int, size [2]int) *screen {
	settings := []string{"nodes=3 delay=1 heartbeat=3", "nodes=5", "nodes=3", "nodes=4 delay=1 prevote=true checkquorum=true", "nodes=7"}
	s := openNarrated(t, fmt.Sprintf("cluster seed=%d %s\nuntil leader != 0\n", seed, settings[seed%len(settings)]))
	s.M.appearance.NoMotion = true
	s.Wait(s.M.Init())
	s.Resize(size[0], size[1])
	return s
}

func TestAStepMovesNothingInView1(t *testing.T) {
	for i, mode := range stillModes {
		for j, size := range stillSizes {
			for round := range labtest.Size(1, 16) {
				seed := i + j + round*len(stillModes)
				t.Run(fmt.Sprintf("%s/%dx%d/%d", mode.name, size[0], size[1], seed), func(t *testing.T) {
					t.Parallel()
					s := openStill(t, seed, size)
					s.Press(strings.Fields(mode.keys)...)
					checkPlaces(s, uint64(seed), labtest.Size(8, 30), mode.moves)
				})
			}
		}
	}
}

func TestAStepMovesNothingInViews2To9(t *testing.T) {
	for page := frame.ReadyPage; page < frame.Pages; page++ {
		for j, size := range stillSizes {
			for round := range labtest.Size(1, 16) {
				seed := int(page) + j + round*int(frame.Pages)
				t.Run(fmt.Sprintf("%v/%dx%d/%d", page, size[0], size[1], seed), func(t *testing.T) {
					t.Parallel()
					s := openStill(t, seed, size)
					s.Press(fmt.Sprint(int(page) + 1))
					checkPlaces(s, uint64(seed), labtest.Size(5, 30), ") ) space ( .")
				})
			}
		}
	}
}

func TestAStepMovesNothingInARecording(t *testing.T) {
	for key, page := range frame.PagesOf(true) {
		for _, size := range labtest.Sample(stillSizes, 3) {
			t.Run(fmt.Sprintf("%v/%dx%d", page, size[0], size[1]), func(t *testing.T) {
				t.Parallel()
				s := openIncident(t, size[0], size[1], "stalled-leader-with-data")
				s.Press(fmt.Sprint(key + 1))
				var places screentest.Places
				for step := 0; step <= s.M.Viewer.Newest(); step += 1 + s.M.Viewer.Newest()/20 {
					s.Enter(fmt.Sprint("goto ", step))
					comparePlaces(s, &places)
				}
			})
		}
	}
}

// A page of a lesson is a mode of its own.
func TestAStepMovesNothingOnAPageOfALesson(t *testing.T) {
	for _, l := range labtest.Sample(walkthrough.Own("en").Lessons, 9) {
		for _, size := range stillSizes[:2] {
			t.Run(fmt.Sprintf("%s/%dx%d", l.Name, size[0], size[1]), func(t *testing.T) {
				t.Parallel()
				s := showLesson(t, size[0], size[1], l)
				s.Wait(s.M.Init())
				for page := range l.Steps {
					s.walkTo(lessonstate.Position{Step: page, Ran: true})
					var places screentest.Places
					comparePlaces(s.screen, &places)
					for _, line := range []string{"back 3", "goto newest", "put x 9 nowait", "next", "next", "crash 1", "run 12"} {
						s.Enter(line)
						s.M.Overlay = nil
						comparePlaces(s.screen, &places)
					}
				}
			})
		}
	}
}

func TestAMessageHasOneKindOfNameOnAScreen(t *testing.T) {
	raftsName, plainName := regexp.MustCompile(`\bMsg[A-Z]`), regexp.MustCompile(`I lead|is final|✓ ok|✓ yes|vote for me|\b(App|AppResp|Resp|Hb)\b`)
	for _, size := range stillSizes {
		for _, moves := range []string{".", ")"} {
			s := openStill(t, 0, size)
			s.Press("1")
			for round := range 24 {
				if round%8 == 0 {
					s.Do("put x 1 nowait")
				}
				s.Press(moves, "#")
				g, other := s.M.draw(), plainName
				if s.M.Frame().HasPlainNames() {
					other = raftsName
				}
				g.Canvas().Sub(s.M.Layout().Status).Clear()
				if picture := g.Render(grid.Plain()); other.MatchString(picture) {
					t.Fatalf("%q is of the other level:\n%s", other.FindString(picture), picture)
				}
			}
		}
	}
}
