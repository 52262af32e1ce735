package captions

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/tools"
)

type driver = screentest.Driver[*screen.Model]

// showsCaption reports whether the screen has the first words of a caption.
func showsCaption(d *driver) bool {
	f := d.M.Frame()
	text := scene.Caption(f)
	if f.InTransit {
		text = "Showing the steps on the way"
	}
	return text != "" && strings.Contains(d.M.View(), grid.Wrap(text, 30)[0])
}

// pressAndWatch presses a key. It reports whether the first picture, the last one, and some steps of the player have a caption.
func pressAndWatch(d *driver, key string) bool {
	_, cmd := d.Update(screentest.KeyPresses(key)[0])
	isShown := showsCaption(d)
	d.Wait(cmd)
	for i := 0; i < 25 && d.M.Player.On() && showsCaption(d); i++ {
		d.PlayNext()
	}
	if isShown = isShown && showsCaption(d); isShown && d.M.Player.On() {
		return pressAndWatch(d, "P")
	}
	return isShown
}

var timeKeys = []string{")", "(", ".", ",", " ", "left", "right", "up", "down", "P"}

// pressAtRandom presses series of the keys that move in time, and fails at the first blank caption. way is what came before.
func pressAtRandom(t *testing.T, d *driver, random *rand.Rand, series int, way *[]string) {
	for range series {
		key := timeKeys[random.IntN(len(timeKeys))]
		for range 1 + random.IntN(6) {
			if *way = append(*way, key); !pressAndWatch(d, key) {
				t.Fatalf("no caption in step %d, after %q:\n%s", d.M.Viewer.At(), *way, d.M.View())
			}
		}
	}
}

func TestNoKeyLeavesTheCaptionBlank(t *testing.T) {
	for seed := range uint64(labtest.Size(4, 100)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			setup, inputs := generate(seed)
			random, way := rand.New(rand.NewPCG(seed, 12)), []string{setup}
			d := screentest.Open(t, 80+40*int(seed%2), 24+11*int(seed%2), withTools(screen.Options{Commands: way}).Probe)
			pressAtRandom(t, d, random, 3, &way)
			for _, input := range inputs {
				if line, isLine := strings.CutPrefix(input, ":"); isLine {
					way = append(way, input)
					if d.Enter(line); d.M.Frame().Dialog != nil {
						d.Press("esc")
					}
					pressAtRandom(t, d, random, 3, &way)
				}
			}
		})
	}
}

func TestNoEntryOfTheHomeScreenLeadsToABlankCaption(t *testing.T) {
	for i, entry := range []string{"Explore a cluster", "Step by hand", "Tick by tick"} {
		t.Run(entry, func(t *testing.T) {
			d := screentest.Open(t, 80, 24, withTools(screen.Options{Home: true, Lessons: lessons.Course()}).Probe)
			d.Click(entry)
			for press := range 20 {
				if !pressAndWatch(d, ")") {
					t.Fatalf("no caption after %d presses:\n%s", press+1, d.M.View())
				}
			}
			pressAtRandom(t, d, rand.New(rand.NewPCG(uint64(i), 12)), labtest.Size(10, 200), new([]string))
		})
	}
}

// These clusters have no story to tell, or a selected node that does not act.
func TestAClusterWithoutAStoryHasACaption(t *testing.T) {
	for i, c := range []struct{ script, keys string }{
		{"cluster nodes=1", ""},
		{"cluster nodes=1; run 20; remove 1; run 2", ""},
		{"cluster; run 20; crash 1; crash 2; crash 3", ""},
		{"cluster; run 20; stall 3 40", ""},
		{"cluster; run 20; crash 1", "\t0"},
		{"cluster; run 20; isolate 1", "\t\t0"},
		{"cluster; run 20; put x 1; settle; crash 1; crash 3; wipe 1; restart 1; restart 3", ""},
		{"cluster; violate apply-before-commit; run 20; isolate 3; put x 1; run 25; put x 2; heal; run 3", ""},
		{"cluster raft=3.7 async=true; run 20; put x 1", ""},
		{"cluster; run 20", "2"}, {"cluster; run 20", "3"}, {"cluster; run 20", "4"}, {"cluster; run 20", "5"},
		{"cluster; run 20", "6"}, {"cluster; run 20", "7"}, {"cluster; run 20", "8"}, {"cluster; run 20", "9"},
	} {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			way := labtest.Lines(c.script)
			d := screentest.Open(t, 80, 24, withTools(screen.Options{Commands: way[:1]}).Probe)
			d.Enter(way[1:]...)
			for _, key := range c.keys {
				d.Press(strings.ReplaceAll(string(key), "\t", "tab"))
			}
			way = append(way, c.keys)
			pressAtRandom(t, d, rand.New(rand.NewPCG(uint64(i), 12)), labtest.Size(12, 300), &way)
		})
	}
}

func withTools(o screen.Options) screen.Options {
	o.Tools = tools.All
	return o
}
