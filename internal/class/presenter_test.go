package class

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

func TestAClassSeesAStepPlay(t *testing.T) {
	presenter, student := openClassOfOne(t, "election")
	follow := func() {
		f := followedBy(student.M)
		student.Send(func() { f.take(student.M, f.stage.get()) })
	}
	presenter.Press(" ")
	for presenter.M.Mode().PlaysStep(presenter.M) {
		follow()
		if f := student.M.Frame(); f.At != presenter.M.Viewer.At() || f.Lesson.Ran || !f.Playing {
			t.Fatalf("the presenter plays step %d, and the student sees:\n%s", presenter.M.Viewer.At(), student.M.View())
		}
		presenter.role().hall.stage.get().since = time.Time{} // the next picture is due
		presenter.PlayNext()
	}
	follow()
	if f := student.M.Frame(); f.At != presenter.M.Viewer.At() || f.At < 2 || !f.Lesson.Ran || f.Playing {
		t.Errorf("the step has ended at %d, and the student sees:\n%s", presenter.M.Viewer.At(), student.M.View())
	}
}

func TestOnlyASmallClassSeesMessagesTravel(t *testing.T) {
	for students, wantMotion := range map[int]bool{30: true, 200: false} {
		presenter, student := openClassOfOne(t, "tour")
		h := presenter.role().hall
		for len(h.seats) < students {
			h.seats = append(h.seats, h.seats[0])
		}
		presenter.Press(" ")
		for presenter.M.Viewer.Step(presenter.M.Viewer.At()).Kind != view.KindDeliver {
			h.stage.get().since = time.Time{} // the next picture is due
			due, _ := presenter.PlayerTimer()
			presenter.Update(due) // PlayNext would end the motion
		}
		follows := followedBy(student.M)
		student.Send(func() { follows.take(student.M, h.stage.get()) })
		got, want := student.M.Frame(), presenter.M.Frame()
		want.Status = cmp.Or(want.Status, frame.Status{Explains: true, Note: student.M.Role().(*guest).note(student.M)})
		if got.At != want.At || got.Status != want.Status || (got.Motion > 0) != wantMotion {
			t.Errorf("one of %d students has the motion %v, lacks %+v, or sees\n%s", students, got.Motion, want.Status, student.M.View())
		}
	}
}

func TestAClassGetsAPictureThatCameTooEarly(t *testing.T) {
	presenter, _ := openClassOfOne(t, "election")
	stage := &presenter.role().hall.stage
	presenter.Press(" ")
	stage.get().since = time.Now().Add(time.Hour)
	presenter.PlayNext()
	if stage.get().At == presenter.M.Viewer.At() || !presenter.role().pictureWaits {
		t.Fatal("the picture does not wait for a timer")
	}
	stage.get().since = time.Time{}
	presenter.Send(screen.After(0, func() {})())
	if got := stage.get().At; got != presenter.M.Viewer.At() {
		t.Errorf("after the timer, the class sees step %d, want %d", got, presenter.M.Viewer.At())
	}
}

func TestALargeClassGetsFewerPicturesButEveryKey(t *testing.T) {
	presenter, _ := openClassOfOne(t, "election")
	h := presenter.role().hall
	presenter.Press(" ")
	h.stage.get().since = time.Now().Add(time.Hour) // the next picture is not due in this test
	first := presenter.M.Viewer.At()
	presenter.PlayNext()
	seen := []int{h.stage.get().At}
	presenter.Press("3")
	seen = append(seen, h.stage.get().At)
	want := []int{first, presenter.M.Viewer.At()}
	h.stage.get().since = time.Now().Add(time.Hour)
	for presenter.M.Mode().PlaysStep(presenter.M) {
		presenter.PlayNext()
	}
	if got, want := fmt.Sprint(append(seen, h.stage.get().At)), fmt.Sprint(append(want, presenter.M.Viewer.At())); got != want {
		t.Errorf("after a timer, a key and the end, the class sees the steps %s, want %s", got, want)
	}
}

func TestAClassSeesTheFrameAndTheReadyOfThePresenter(t *testing.T) {
	presenter, student := openClassOfOne(t, "")
	presenter.Do("until leader != 0", "put x 1")
	keys, random, differed := []string{")", "(", " ", "tab", "0", "P", "P", "t", "c", "R", "T"}, rand.New(rand.NewPCG(80, 0)), false
	for range labtest.Size(100, 2000) {
		if presenter.Press(keys[random.IntN(len(keys))]); presenter.M.Player.On() {
			presenter.PlayNext()
		}
		f := followedBy(student.M)
		student.Send(func() { f.take(student.M, f.stage.get()) })
		student.Press([]string{"c", "R", "Z", "e"}[random.IntN(4)]) // they are refused
		got, want := student.M.Frame(), presenter.M.Frame()
		if got.At != want.At || got.Selected != want.Selected || got.Pinned != want.Pinned || got.ReadyNode() != want.ReadyNode() {
			t.Fatalf("the presenter sees\n%s\nand the student\n%s", presenter.M.View(), student.M.View())
		}
		differed = differed || want.ReadyNode() != want.Selected
	}
	if !differed {
		t.Error("the Ready was always that of the selected node")
	}
}

func TestAStudentSeesTheSameClick(t *testing.T) {
	presenter, student := openClassOfOne(t, "shape")
	presenter.M.Mode().Lesson().Presents = walkthrough.Present(filepath.Join(t.TempDir(), "presented"))
	presenter.Press(" ")
	student.Send(func() { followedBy(student.M).take(student.M, presenter.role().hall.stage.get()) })
	student.Shows("A cluster needs a leader first")
	student.Lacks("raftexample is a small program")
}

func TestOnlyAStudentIsOfferedToTry(t *testing.T) {
	presenter, student := openClassOfOne(t, "shape")
	student.Shows("a try it")
	presenter.Lacks("a try it")
}
