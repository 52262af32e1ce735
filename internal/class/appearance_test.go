package class

import (
	"errors"
	"io"
	"testing"

	"raftviz/ui/pictures"
	"raftviz/ui/screen"
	"raftviz/ui/screen/exit"
	"raftviz/walkthrough"
)

func TestAWrongAppearanceHasAnExitStatus(t *testing.T) {
	wrong := screen.Appearance{Theme: "pink"}
	p := pictures.Picture{Script: "../../ui/screen/examples/put.raft", Width: 80, Height: 24, Appearance: wrong}
	_, ofScreenshot := p.Screenshot(pictures.Newest, "a.txt")
	_, ofSeat := NewHall(1).NewSeat(GuestKey{}, wrong, Terminal{}, Return{})
	ofLesson := p.ExportLesson(t.Context(), walkthrough.Own("en").Find("election"), false, true, t.TempDir())
	for i, err := range []error{ofScreenshot, ofSeat, ofLesson, p.Record(io.Discard, 1), p.RecordSVG(io.Discard, 1)} {
		if ended, ok := errors.AsType[*exit.Error](err); !ok || ended.Code != 2 {
			t.Errorf("error %d is %#v, want an *ExitError with the status 2", i, err)
		}
	}
}
