package scene

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/inspect"
)

// Some of the messages are not sent yet.
func TestEachFieldEntryAndMessageOfAReadyCanBeInspected(t *testing.T) {
	for _, last := range []string{"first 1 stage 1", "ready 1"} {
		f := frametest.Of(t, frame.ReadyPage, "settle", "campaign 1", "settle", "put x 1", "put y 2", last)
		frametest.Select(f, 1)
		f.Zoom = frame.FieldsPane
		drawInto(f, 200, 60)
		for _, a := range frametest.Some(t, f.HitAreas) {
			if d := inspect.Describe(f, a.Item); a.Pane == frame.FieldsPane && (d == nil || d.Term == "") {
				t.Errorf("%+v is described as %+v", a.Item, d)
			}
		}
	}
}
