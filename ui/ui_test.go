package ui

import (
	"errors"
	"io"
	"reflect"
	"slices"
	"testing"

	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// unsetFields returns the exported fields of a struct that have their zero value.
func unsetFields(value any) (names []string) {
	for field, v := range reflect.ValueOf(value).Fields() {
		if field.IsExported() && v.IsZero() {
			names = append(names, field.Name)
		}
	}
	return names
}

func TestEachFieldOfAPictureReachesItsPart(t *testing.T) {
	a := Appearance{lang.Chinese, "dark", true, true, true, true, "logs", 2, map[string][]string{}, "https://example.org", true, true}
	p := Picture{"a.raft", &Recording{}, 80, 24, 1, 2, a}.inner()
	if unset := append(unsetFields(p), unsetFields(p.Appearance)...); !slices.Equal(unset, []string{"StartsWithRing"}) {
		t.Errorf("the fields %v are unset; only a screen with keys starts with the ring", unset)
	}
}

func TestAWrongAppearanceHasAnExitStatus(t *testing.T) {
	wrong := Appearance{Theme: "pink"}
	p := Picture{Script: "internal/screen/examples/put.raft", Width: 80, Height: 24, Appearance: wrong}
	_, ofScreenshot := p.Screenshot(Newest, "a.txt")
	_, ofSeat := NewHall(1).NewSeat(GuestKey{}, wrong, Terminal{}, Return{})
	ofLesson := p.ExportLesson(t.Context(), walkthrough.Own("en").Find("election"), false, true, t.TempDir())
	for i, err := range []error{ofScreenshot, ofSeat, ofLesson, p.Record(io.Discard, 1), p.RecordSVG(io.Discard, 1)} {
		if exit, ok := errors.AsType[*ExitError](err); !ok || exit.Code != 2 {
			t.Errorf("error %d is %#v, want an *ExitError with the status 2", i, err)
		}
	}
}
