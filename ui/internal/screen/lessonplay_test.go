package screen

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/player"
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

// openPlaying returns a screen with the lesson small, whose steps play.
func openPlaying(t *testing.T, source string) *lessonScreen {
	s := openLesson(t, 80, 24, source)
	s.m.appearance.NoMotion = false
	return s
}

// openCourseAt returns a screen with a step of a lesson of the course, counted from 1. Its steps play.
func openCourseAt(t *testing.T, lesson string, step int) *lessonScreen {
	p, _ := walkthrough.OpenProgress("")
	s := openWalk(t, 80, 24, Walk{Lesson: walkthrough.Own("en").Find(lesson), Progress: p})
	s.m.appearance.NoMotion = false
	s.send(func() { s.m.lesson().walkTo(s.m, walkOf(s.m).Beginning(step-1)) })
	return s
}

// watch lets the timers of a step fire until it has played. It returns the shown steps of the cluster, and their time.
func (s *screen) watch() (shown []int, took time.Duration) {
	for s.m.lesson().stepPlays(s.m) {
		shown, took = append(shown, s.m.at), took+s.m.untilNextStep()
		s.send(s.m.play.Due(s.m.playSteps))
	}
	return shown, took
}

func TestAStepPlaysBeforeItsResultIsShown(t *testing.T) {
	s := openPlaying(t, small)
	s.press("2", " ")
	s.at(1, true)
	s.shows("Who wins?", "▶ playing", "space skip", "P pause", "no leader")
	s.hides("It leads term 2.")
	s.hides("right:")
	if f := s.m.Frame(); f.Newest != f.At {
		t.Errorf("at step %d, the screen shows the steps up to %d", f.At, f.Newest)
	}
	s.watch()
	s.at(1, true)
	s.shows("✓ right: n3", "It leads term 2.", "space next", "i replay", "paused")
}

func TestTheSetupOfAStepDoesNotPlay(t *testing.T) {
	s := openPlaying(t, strings.Replace(small, "settle\nuntil", "settle\n---\nuntil", 1))
	afterSetup := s.m.at
	if s.m.play.On() || afterSetup == 0 {
		t.Fatalf("the lesson opens at step %d, playing %t; want it still, after its setup", afterSetup, s.m.play.On())
	}
	s.press(" ")
	if shown, _ := s.watch(); shown[0] != afterSetup+1 {
		t.Errorf("the step plays from %d, want %d", shown[0], afterSetup+1)
	}
}

func TestSpaceGoesToTheEndOfAStepThatPlays(t *testing.T) {
	s := openPlaying(t, small)
	s.press(" ", " ")
	s.at(1, true)
	s.shows("It leads term 2.", "leader ★ n3", "paused")
	s.press(" ")
	s.at(2, true)
}

func TestAStepPlaysAgainWithItsResult(t *testing.T) {
	s := openPlaying(t, small)
	s.press(" ", " ")
	end := s.m.at
	s.press("i")
	s.shows("It leads term 2.", "▶ playing", "no leader")
	if shown, _ := s.watch(); shown[0] != 0 || s.m.at != end || s.m.trace.newest() != end {
		t.Errorf("the replay goes from step %d to %d of %d, want from 0 to %d", shown[0], s.m.at, s.m.trace.newest(), end)
	}
	s.m.appearance.NoMotion = true
	s.press("i")
	s.status("", "motion = false")
}

func TestTheArrowsStayInTheStep(t *testing.T) {
	s := openPlaying(t, small)
	s.press("right")
	if s.m.at != 1 || s.m.play.On() {
		t.Fatalf("→ shows step %d, playing %t; want step 1, paused", s.m.at, s.m.play.On())
	}
	s.press("left", "left")
	s.at(1, true)
	s.hides("It leads term 2.")
	for s.m.lesson().midStep(s.m) {
		s.press("right")
	}
	s.shows("It leads term 2.")
	s.press(" ", " ", " ", " ")
	s.at(3, true)
	for range s.m.at {
		s.press("left")
	}
	s.at(3, true)
	s.status("", "the step begins here")
	s.press("backspace", "backspace", "backspace", "right")
	s.at(1, true)
	s.status("", "the step ends here")
}

func TestPPlaysFreelyOnlyAfterTheEndOfTheStep(t *testing.T) {
	s := openPlaying(t, small)
	s.press("P", "P")
	if !s.m.lesson().midStep(s.m) || s.m.play.On() {
		t.Fatalf("P and P do not pause in the step:\n%s", s.m.View())
	}
	s.press("P")
	s.watch()
	s.at(1, true)
	s.shows("It leads term 2.", "paused")
	s.press("P")
	s.shows("free play", "▶ playing")
}

func TestACommandLeavesAStepThatPlays(t *testing.T) {
	s := openPlaying(t, small)
	s.press(" ", "T")
	s.shows("free play", "paused")
	s.hides("It leads term 2.")
	s.press("L")
	s.at(1, true)
	s.shows("It leads term 2.", "leader ★ n3")
}

func TestAStepPlaysAfterSlowCommands(t *testing.T) {
	s := openPlaying(t, small)
	s.m.maxWait = 0
	s.press(" ")
	s.hides("It leads term 2.")
	s.watch()
	s.at(1, true)
	s.shows("It leads term 2.")
}

// TestPlayingChangesNothing takes lessons of the course twice, with and without motion.
func TestPlayingChangesNothing(t *testing.T) {
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 4) {
		t.Run(l.Name, func(t *testing.T) {
			open := func() *lessonScreen {
				p, _ := walkthrough.OpenProgress("")
				return openWalk(t, 120, 40, Walk{Lesson: l, Progress: p})
			}
			still, played := open(), open()
			played.m.appearance.NoMotion = false
			for walkOf(still.m).Current() != nil {
				if walkOf(still.m).OpenQuestion() != nil {
					still.press("1")
					played.press("1")
				}
				key := still.keyToGoOn()
				still.press(key)
				played.press(key)
				played.watch()
				if got, want := played.state(), still.state(); !reflect.DeepEqual(got, want) {
					t.Fatalf("after playing:\n%+v\nwithout motion:\n%+v", got, want)
				}
			}
		})
	}
}

// state returns what must not depend on motion.
func (s *lessonScreen) state() []any {
	m := s.m
	return []any{walkOf(m).Position, walkOf(m).Done, m.here(), m.trace.len, m.state.Commands, len(m.state.Branches),
		m.page, m.selected, s.progress.Of(walkOf(m).Lesson)}
}

func TestMotionChangesNoHandout(t *testing.T) {
	l, _ := smallLesson(t)
	export := func(a Appearance) string {
		file := filepath.Join(t.TempDir(), "small.html")
		if err := (Picture{Width: 80, Height: 24, Appearance: a}).ExportLesson(t.Context(), l, true, true, file); err != nil {
			t.Fatal(err)
		}
		page, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(page)
	}
	if export(Appearance{}) != export(Appearance{NoMotion: true}) {
		t.Error("the handouts with and without motion differ")
	}
}

// TestEachStepOfTheCourseHasTimeForItsEvents adds up the times of the pace, and needs no clock. Another test checks that
// the Chinese lessons have the same commands and marks.
func TestEachStepOfTheCourseHasTimeForItsEvents(t *testing.T) {
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 3) {
		t.Run(l.Name, func(t *testing.T) {
			t.Parallel()
			s := openCourseAt(t, l.Name, 1)
			for step := range l.Steps {
				s.send(func() { s.m.lesson().walkTo(s.m, walk.Position{Step: step, Ran: true}) })
				s.checkPace()
			}
		})
	}
}

// checkPace fails if the shown step of the lesson plays for too short or too long a time, or if it hurries over a vote,
// a refusal or a fault.
func (s *lessonScreen) checkPace() {
	const (
		least, most = 2500 * time.Millisecond, 8500 * time.Millisecond
		noticeable  = 250 * time.Millisecond
		// fewSteps is the length of a passage that would only stand still if it took longer.
		fewSteps = 2
	)
	p, plays := s.m.lesson().passage(s.m)
	if !plays || p.To-p.From <= fewSteps {
		return
	}
	pace, shortest := s.m.lesson().lessonPace(s.m)
	stays, total := map[int]time.Duration{}, time.Duration(0)
	for at := p.From + 1; at < p.To; at = pace.Next(at, player.Normal, shortest) {
		stays[at] = pace.Stay(at, player.Normal, shortest)
		total += stays[at]
	}
	if total < least || total > most {
		s.t.Errorf("step %d plays for %v", walkOf(s.m).Step+1, total)
	}
	mustBeSeen := []view.EventKind{view.RoleChanged, view.Voted, view.Refused, view.Dropped, view.Crashed, view.Stopped, view.Violated}
	for at := p.From + 1; at < p.To; at++ {
		for _, e := range s.m.trace.step(at).Events {
			if slices.Contains(mustBeSeen, e.Kind) && stays[at] < noticeable {
				s.t.Errorf("step %d shows %q for %v", walkOf(s.m).Step+1, e, stays[at])
			}
		}
	}
}

func TestTheVotesAreSeenToSplit(t *testing.T) {
	s := openCourseAt(t, "election", 13)
	s.press(" ")
	var refusals time.Duration
	for s.m.lesson().stepPlays(s.m) {
		if screen := s.m.View(); strings.Contains(screen, "MsgVoteResp no") && strings.Count(screen, "◆ candidate") == 2 {
			refusals += s.m.untilNextStep()
		}
		s.send(s.m.play.Due(s.m.playSteps))
	}
	if refusals < time.Second {
		t.Errorf("two candidates and a refused vote are on the screen for %v, want at least 1s", refusals)
	}
}

func TestTheStatusRowNamesTheLatestEventOfAStepThatPlays(t *testing.T) {
	s := openPlaying(t, strings.Replace(small, "view=ready node=3\nsettle\n", "view=kv\nsettle\n---\n", 1))
	s.press(" ")
	var named []string
	for s.m.lesson().stepPlays(s.m) {
		named = append(named, s.m.Frame().Status.Note)
		if rows := s.m.Layout().Status.H; rows != 1 {
			t.Errorf("at step %d, the status has %d rows", s.m.at, rows)
		}
		s.send(s.m.play.Due(s.m.playSteps))
	}
	named = slices.Compact(append(named, s.m.Frame().Status.Note))
	want := []string{"", "n3 became candidate at term 2", "n1 voted for n3 at term 2", "n2 voted for n3 at term 2", "n3 became leader at term 2"}
	if !slices.Equal(named, want) {
		t.Errorf("the status row has %q, want %q", named, want)
	}
}

func TestTheStatusRowNamesTheEventAlsoAfterAPauseAndAnArrow(t *testing.T) {
	s := openCourseAt(t, "save-before-send", 6)
	s.press(" ", "P")
	s.shows("n3 crashed: it lost its vote", "P play")
	s.press("right")
	s.shows("n1 became leader at term 2")
}

// startStep runs the shown step of a lesson, which must then play.
func (s *screen) startStep() {
	s.t.Helper()
	if s.press(" "); !s.m.lesson().stepPlays(s.m) {
		s.t.Fatalf("the step does not play:\n%s", s.m.View())
	}
}

func TestTheStatusRowDoesNotNameTheFaultThatAReaderMustFind(t *testing.T) {
	s := openCourseAt(t, "find-the-bug", 2)
	for s.startStep(); s.m.lesson().stepPlays(s.m); s.send(s.m.play.Due(s.m.playSteps)) {
		if note := s.m.Frame().Status.Note; strings.Contains(note, "forget-hardstate") || strings.Contains(note, "breached") {
			t.Errorf("at step %d, the status row has %q", s.m.at, note)
		}
	}
}

func TestTheFilesFollowAStepThatPlays(t *testing.T) {
	s := openCourseAt(t, "crash", 10)
	s.press(" ") // the question asks for an answer first
	for s.startStep(); s.m.lesson().stepPlays(s.m); s.send(s.m.play.Due(s.m.playSteps)) {
		if got := s.m.shownDisk().Step; got != s.m.at {
			t.Fatalf("at step %d, the screen has the files of step %d", s.m.at, got)
		}
	}
}

func TestEventsPassSlowlyAndHeartbeatsQuickly(t *testing.T) {
	s := openPlaying(t, strings.Replace(small, "show messages", "run 40", 1))
	s.press(" ")
	var total, elected, idle time.Duration
	for s.m.lesson().stepPlays(s.m) {
		stay, step := s.m.untilNextStep(), s.m.trace.step(s.m.at)
		total += stay
		if step.Leader() != 0 && s.m.trace.step(s.m.at-1).Leader() == 0 {
			elected = stay
		}
		if step.Tick > 20 {
			idle += stay
		}
		s.send(s.m.play.Due(s.m.playSteps))
	}
	if total < 3*time.Second || total > 8*time.Second || elected < 150*time.Millisecond || idle > time.Second {
		t.Errorf("%d steps play for %v; the new leader is shown for %v, and the heartbeats for %v", s.m.at, total, elected, idle)
	}
}

func TestMessagesTravelWhileAStepPlays(t *testing.T) {
	s := openPlaying(t, strings.Replace(small, "view=ready node=3\nsettle\n", "view=cluster\nsettle\n---\n", 1))
	s.press(" ")
	deliveries := 0
	for s.m.lesson().stepPlays(s.m) {
		s.m.Update(s.m.play.Due(s.m.playSteps))
		if s.m.trace.step(s.m.at).Kind != view.KindDeliver {
			continue
		}
		if deliveries++; s.m.Frame().Motion == 0 && !s.m.Layout().Panes[frame.MessagesPane].Empty() {
			t.Errorf("the message of step %d does not move", s.m.at)
		}
	}
	if deliveries != 3 {
		t.Errorf("%d deliveries were shown, want two requests and a vote", deliveries)
	}
}

func TestAClassSeesAStepPlay(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	follow := func() {
		f := followedBy(student.m)
		student.send(func() { f.take(student.m, f.stage.get()) })
	}
	presenter.press(" ")
	for presenter.m.lesson().stepPlays(presenter.m) {
		follow()
		if f := student.m.Frame(); f.At != presenter.m.at || f.Lesson.Ran || !f.Playing {
			t.Fatalf("the presenter plays step %d, and the student sees:\n%s", presenter.m.at, student.m.View())
		}
		presenter.role().hall.stage.get().since = time.Time{} // the next picture is due
		presenter.send(presenter.m.play.Due(presenter.m.playSteps))
	}
	follow()
	if f := student.m.Frame(); f.At != presenter.m.at || f.At < 2 || !f.Lesson.Ran || f.Playing {
		t.Errorf("the step has ended at %d, and the student sees:\n%s", presenter.m.at, student.m.View())
	}
}

func TestOnlyASmallClassSeesMessagesTravel(t *testing.T) {
	for students, wantMotion := range map[int]bool{30: true, 200: false} {
		presenter, student := openClassOfOne(t, "tour")
		h := presenter.role().hall
		for len(h.seats) < students {
			h.seats = append(h.seats, h.seats[0])
		}
		presenter.press(" ")
		for presenter.m.trace.step(presenter.m.at).Kind != view.KindDeliver {
			h.stage.get().since = time.Time{} // the next picture is due
			presenter.screens.Update(presenter.m.play.Due(presenter.m.playSteps))
		}
		follows := followedBy(student.m)
		student.send(func() { follows.take(student.m, h.stage.get()) })
		got, want := student.m.Frame(), presenter.m.Frame()
		if got.At != want.At || got.Status != want.Status || (got.Motion > 0) != wantMotion {
			t.Errorf("one of %d students has the motion %v, and sees\n%s", students, got.Motion, student.m.View())
		}
	}
}

func TestAClassGetsAPictureThatCameTooEarly(t *testing.T) {
	presenter, _ := openClassOfOne(t, "election")
	stage := &presenter.role().hall.stage
	presenter.press(" ")
	stage.get().since = time.Now().Add(time.Hour)
	presenter.send(presenter.m.play.Due(presenter.m.playSteps))
	if stage.get().at == presenter.m.at || !presenter.role().pictureWaits {
		t.Fatal("the picture does not wait for a timer")
	}
	stage.get().since = time.Time{}
	presenter.send(timer(func() {}))
	if got := stage.get().at; got != presenter.m.at {
		t.Errorf("after the timer, the class sees step %d, want %d", got, presenter.m.at)
	}
}

func TestALargeClassGetsFewerPicturesButEveryKey(t *testing.T) {
	presenter, _ := openClassOfOne(t, "election")
	h := presenter.role().hall
	presenter.press(" ")
	h.stage.get().since = time.Now().Add(time.Hour) // the next picture is not due in this test
	first := presenter.m.at
	presenter.send(presenter.m.play.Due(presenter.m.playSteps))
	seen := []int{h.stage.get().at}
	presenter.press("3")
	seen = append(seen, h.stage.get().at)
	want := []int{first, presenter.m.at}
	h.stage.get().since = time.Now().Add(time.Hour)
	for presenter.m.lesson().stepPlays(presenter.m) {
		presenter.send(presenter.m.play.Due(presenter.m.playSteps))
	}
	if got, want := fmt.Sprint(append(seen, h.stage.get().at)), fmt.Sprint(append(want, presenter.m.at)); got != want {
		t.Errorf("after a timer, a key and the end, the class sees the steps %s, want %s", got, want)
	}
}

// After any keys in and around a step that plays, the lesson's key leads back to its text and its cluster.
func TestRandomKeysDoNotDerailALessonThatPlays(t *testing.T) {
	keys := []string{" ", " ", " ", "P", "i", "left", "right", "backspace", "[", "]", "{", "}", "T", "u", "+", "-", "esc", "2", "timer", "timer", "timer"}
	for seed := range uint64(labtest.Size(3, 40)) {
		s, random := openPlaying(t, small), rand.New(rand.NewPCG(seed, 0))
		for range 150 {
			if key := keys[random.IntN(len(keys))]; key == "timer" {
				s.send(s.m.play.Due(s.m.playSteps))
			} else {
				s.press(key)
			}
			s.m.View()
			if s.m.overlay = nil; s.m.Away() && random.IntN(3) == 0 {
				s.press("L")
				if s.m.Away() || walkOf(s.m).Pending {
					t.Fatalf("with seed %d, L does not return:\n%s", seed, s.m.View())
				}
			}
			if w := walkOf(s.m); w.Pending && !s.m.lesson().midStep(s.m) && !s.m.Away() {
				t.Fatalf("with seed %d, the result is hidden at the end of the step:\n%s", seed, s.m.View())
			}
		}
	}
}
