package readycause_test

import (
	"fmt"
	"strings"
	"testing"

	. "raftviz/cluster/explain/readycause"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestALongListHasTwentyCallsAtEachEnd(t *testing.T) {
	t.Parallel()
	duplicate := func(i int) *Link { return &Link{Part: Part{Step: i, Messages: []*view.Message{{}}}, Copy: 1} }
	for count, want := range map[int]string{
		41: "41 notes: 19, step 20: #1 is a duplicate of #0, 21",
		42: "41 notes: 19, … 2 more calls, 22",
		50: "41 notes: 19, … 10 more calls, 30",
	} {
		notes := Finder{}.Notes(count, duplicate)
		if got := fmt.Sprintf("%d notes: %d, %s, %d", len(notes), notes[19].Step, notes[20].Heading, notes[21].Step); got != want {
			t.Errorf("%d calls give %q, want %q", count, got, want)
		}
	}
}

func TestCallsOutsideTheKeptStepsOfALabAreUnknown(t *testing.T) {
	t.Parallel()
	h := history.New()
	remote := []*view.Node{{ID: 1, Remote: true}}
	h.Append(&view.Step{View: view.View{Nodes: remote}})
	h.Append(&view.Step{View: view.View{Step: 1, Nodes: remote, Timing: &view.Timing{}}})
	const notKept = "earlier calls are not in the steps that are kept"
	for step, want := range map[int]string{
		-1: notKept,
		0:  "a recording does not show what each call into raft has added",
		1:  "n1 runs in another process, so its calls into raft are not known here",
		2:  notKept,
	} {
		f := At(h.Kept(), 0).At(step)
		for _, got := range []say.Sayer{f.Ready(1, nil, "")[0].Heading, WhyReady(h.Kept(), step, 1), WhyNumberedReady(h.Kept(), step, 1, 1)} {
			if strings.TrimSpace(say.English(got)) != want {
				t.Errorf("step %d: got %q, want %q", step, say.English(got), want)
			}
		}
		if f.Line(1, nil, 9) != nil || f.Entry(1, 1) != nil || f.EntryOfReady(1, nil, "Entries", 1) != nil || f.Step() != nil {
			t.Errorf("step %d has a cause", step)
		}
	}
}

func TestAMessageOfAnotherProcessHasNoChain(t *testing.T) {
	t.Parallel()
	h, m := history.New(), &view.Message{ID: 7, From: 1, To: 2}
	h.Append(&view.Step{
		View:   view.View{Nodes: []*view.Node{{ID: 1, Remote: true}, {ID: 2}}, Timing: &view.Timing{}},
		Events: []view.Event{view.Event{Kind: view.Arrived, Node: 2}.About(m)},
	})
	const want = "message #7: n1 runs in another process, so its calls into raft are not known here it is not known whether it arrived"
	if e, err := WhyMessage(h.Kept(), 0, 7); err != nil || strings.Join(strings.Fields(e.Summary.String()), " ") != want {
		t.Errorf("got %v and the error %v, want %q", e, err, want)
	}
}
