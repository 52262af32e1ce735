package player

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestOnlyTheNewestTimerOfARunningPlayerPlays(t *testing.T) {
	t.Parallel()
	var p Player
	var played string
	timer := func(name string) func() { return p.Due(func() { played += name }) }
	timer("never started ")()
	p.Start(true)
	older, newer := timer("older "), timer("newer")
	older()
	newer()
	p.Pause()
	wasOn, replayed := p.On(), p.Replays()
	p.Start(false)
	newer()
	if played != "newer" || wasOn || !replayed || !p.On() || p.Replays() {
		t.Errorf("these timers have played: %q; the player is %+v", played, p)
	}
}

func TestAHighSpeedShowsSeveralStepsInAFrame(t *testing.T) {
	t.Parallel()
	p := Player{Speed: 1}
	var got []string
	for more := !p.ChangeSpeed(-1); more; more = p.ChangeSpeed(1) {
		got = append(got, fmt.Sprint(p.Speed, p.Steps(), p.Interval()))
	}
	const want = "0.25× 1 1s, 0.5× 1 500ms, 1× 1 250ms, 2× 1 125ms, 4× 1 62.5ms, 8× 2 62.5ms, 16× 4 62.5ms, 32× 8 62.5ms, 64× 16 62.5ms"
	if strings.Join(got, ", ") != want {
		t.Errorf("the speeds are %q", got)
	}
	if p.Speed = 2; !p.ChangeSpeed(-1) || p.Speed != 1 {
		t.Errorf("the speed below 0.5× is %v", p.Speed)
	}
	for times, want := range map[float64]string{0: "1× true", 3: "3× false"} {
		if got := fmt.Sprint(ParseSpeed(times)); got != want {
			t.Errorf("%g: got %s, want %s", times, got, want)
		}
	}
}

func TestAMotionHasFourToTenPicturesForEachThing(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ frames, things, want int }{{5, 1, 0}, {6, 1, 4}, {13, 1, 9}, {99, 1, 10}, {99, 2, 20}} {
		var m Motion
		m.StartSeries(time.Duration(c.frames)*MotionFrame, c.things)
		first, pictures := m.Left(), 0
		for ; m.NeedsTimer() && !m.NeedsTimer(); pictures++ { // one timer is enough
			m.Next()
		}
		if m.Next(); pictures != c.want || first != float64(c.want)/float64(c.want+1) || m.Left() != 0 {
			t.Errorf("%+v: got %d pictures, from %g to %g", c, pictures, first, m.Left())
		}
	}
}

func TestShortStepsOfATransitShareAPicture(t *testing.T) {
	t.Parallel()
	// Each tick takes 15 ms, and the crash 240 ms. A picture stays for 33 ms.
	read := reader(tick, tick, tick, crash)
	if got, want := fmt.Sprintf("%.1v", Transit(read, 0, 5, Normal)), "[{3 0} {4 0.9} {4 0.7} {4 0.6} {4 0.4} {4 0.3} {4 0.1} {4 0}]"; got != want {
		t.Errorf("the pictures are %s, want %s", got, want)
	}
	if got := Transit(read, 0, 5, 2*Normal); len(got) != 4 {
		t.Errorf("the pictures at 2× are %v, want 4", got)
	}
}
