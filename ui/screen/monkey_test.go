package screen

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/muesli/termenv"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/screentest"
)

const (
	monkeys            = 40
	maxStepsPerMonkey  = 25_000 // by all commands of a monkey
	maxStepsPerCommand = 3000
)

// TestMonkeys lets monkeys type, click, paste and resize at random, and
// checks their screens with checkScreen.
func TestMonkeys(t *testing.T) {
	events := labtest.Size(50, labtest.Rounds(500))
	t.Chdir(t.TempDir()) // some monkeys save files
	seen := &coverage{count: map[string]int{}}
	if labtest.Whole() {
		t.Cleanup(func() { seen.check(t) })
	}
	for seed := range uint64(labtest.Size(2, monkeys)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			runMonkey(t, seed, events, seen)
		})
	}
}

// monkey is a user who does random things.
type monkey struct {
	*rand.Rand
	m *Model
	// msgs receives the messages of the model's commands.
	msgs chan tea.Msg
	// latest has the latest messages to the model, for the report of a failure.
	latest []string
	// unusualFor is the number of events until a screen of an unusual size gets a usual one again.
	unusualFor int
	// runsAtNewest is set if the monkey goes to the newest step before it types a command. Other
	// monkeys start many branches.
	runsAtNewest bool
}

func newMonkey(seed uint64) *monkey {
	mo := &monkey{Rand: rand.New(rand.NewPCG(seed, 0)), msgs: make(chan tea.Msg, 1000), runsAtNewest: seed%4 > 0}
	d := &budgeted{Session: session.New(""), left: maxStepsPerMonkey}
	if seed%5 == 2 {
		d.Keep(pick(mo, 1, 16, 100, 1000)) // the session often drops the step that the screen shows
	}
	lines := []string{fmt.Sprintf("cluster seed=%d nodes=%d", seed, 1+seed%9), fmt.Sprintf("run %d", pick(mo, 1, 100, 3000, 15000))}
	mo.m = modelWithTools(d, grid.NewPalette(paint.Dark, termenv.TrueColor), lines...)
	mo.m.Lessons = TestLessons
	mo.m.maxWait = pick(mo, 0, time.Minute)
	return mo
}

// runMonkey makes a number of random events. It draws and checks only every second screen, because
// the program does not draw a screen for each key either if many keys arrive.
func runMonkey(t *testing.T, seed uint64, events int, seen *coverage) {
	mo := newMonkey(seed)
	defer func() {
		if r := recover(); r != nil {
			t.Fatalf("seed %d: panic: %v\n%s\nthe latest messages:\n%s", seed, r, debug.Stack(), strings.Join(mo.latest, "\n"))
		}
	}()
	defer func() { _ = mo.m.Engine.Close() }()
	screentest.Perform(mo.m.Init(), mo.msgs)
	mo.waitUntilIdle()
	mo.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	for i := range events {
		for _, msg := range mo.event() {
			mo.send(msg)
		}
		if i%2 == 1 {
			continue
		}
		if err := checkScreen(mo.m); err != nil {
			t.Fatalf("seed %d, event %d: %v\nthe latest messages:\n%s", seed, i, err, strings.Join(mo.latest, "\n"))
		}
		seen.add(mo.m)
	}
	mo.waitUntilIdle()
}

// send sends a message to the model. Most of the time it waits until the model's commands have
// ended.
func (mo *monkey) send(msg tea.Msg) {
	mo.latest = append(mo.latest, fmt.Sprintf("%T %q", msg, fmt.Sprint(msg)))
	mo.latest = mo.latest[max(len(mo.latest)-30, 0):]
	_, cmd := mo.m.Update(msg)
	screentest.Perform(cmd, mo.msgs)
	if mo.IntN(20) > 0 {
		mo.waitUntilIdle()
	}
}

// waitUntilIdle handles messages until no command runs. It ignores the messages of timers, because
// a seed must always give the same test. The monkey makes such messages itself.
func (mo *monkey) waitUntilIdle() {
	for mo.m.running != nil {
		switch msg := (<-mo.msgs).(type) {
		case Timer:
		default:
			_, cmd := mo.m.Update(msg)
			screentest.Perform(cmd, mo.msgs)
		}
	}
}

// coverage counts the states of the screen that the monkeys have reached.
type coverage struct {
	mu    sync.Mutex
	count map[string]int
}

// add counts the current states of one screen.
func (c *coverage) add(m *Model) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.count["screens"]++
	c.count["view "+m.Viewer.Page().String()]++
	c.count[fmt.Sprintf("overlay %T", m.Overlay)]++
	for state, reached := range map[string]bool{
		"an older step": m.Viewer.Past(), "a branch": len(m.Viewer.State().Branches) > 1, "a zoomed pane": m.Viewer.Zoomed(), "playing": m.Player.On(),
		"a running command": m.running != nil, "a violation": violation(&m.Viewer) != nil, "an error": m.Status.Current().Error,
		"the largest size": m.Width == frame.MaxWidth && m.Height == frame.MaxHeight, "the smallest size": m.Width == 1 && m.Height == 1,
	} {
		if reached {
			c.count[state]++
		}
	}
}

// check fails if the monkeys have missed an important state.
func (c *coverage) check(t *testing.T) {
	if t.Failed() || testing.Short() {
		return
	}
	want := []string{"an older step", "a branch", "a zoomed pane", "playing", "a running command", "an error", "the largest size", "the smallest size"}
	for p := range frame.Pages {
		want = append(want, "view "+p.String())
	}
	for _, o := range []Overlay{nil, &PromptLine{}, &Menu{}, &Pager{}} {
		want = append(want, fmt.Sprintf("overlay %T", o))
	}
	want = append(want, "overlay *menus.form")
	for _, state := range want {
		if c.count[state] == 0 {
			t.Errorf("no monkey has reached this state: %s", state)
		}
	}
	for _, state := range slices.Sorted(maps.Keys(c.count)) {
		t.Logf("%s: %d", state, c.count[state])
	}
}

// budgeted is a session that stops a command that makes too many steps. It writes and reads files
// only in the current directory.
type budgeted struct {
	*session.Session
	// left is the number of steps that all commands together may still make. made is the number of
	// steps that the running command has made.
	left, made int
}

func (b *budgeted) Do(line string, options ...session.Option) (say.Sayer, error) {
	words := strings.Fields(line)
	if len(words) > 1 && (strings.HasPrefix(words[0], "save") || words[0] == "load") {
		if path := strings.Trim(words[1], `'"\`); !filepath.IsLocal(path) || len(words) > 2 {
			return nil, fmt.Errorf("%s: a monkey uses only files in the current directory", words[0])
		}
	}
	b.made = 0
	return b.Session.Do(line, options...)
}

func (b *budgeted) Watch(f func(step int) error) {
	b.Session.Watch(func(step int) error {
		err := f(step)
		b.made++
		b.left--
		if b.made > maxStepsPerCommand || b.left < 0 && step > 0 {
			return cmdrunner.ErrStopped
		}
		return err
	})
}
