package pending

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/view"
)

// The requests behave like one list, of which views keep the beginning.
func TestViewsKeepTheOldestRequests(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		const listed = 3
		r := New(listed)
		var want []*view.Request
		var views, copies [][]*view.Request
		t.Repeat(map[string]func(*rapid.T){
			"add": func(t *rapid.T) {
				from := len(want)
				for range rapid.IntRange(1, 5).Draw(t, "count") {
					want = append(want, &view.Request{ID: r.NextID(), Node: 1, Key: "x"})
				}
				r.Add(want[from:]...)
			},
			"answer": func(t *rapid.T) {
				if len(want) == 0 {
					t.Skip()
				}
				i := rapid.IntRange(0, len(want)-1).Draw(t, "index")
				r.Remove(r.Find(want[i].ID))
				want = slices.Delete(want, i, i+1)
			},
			"abandon": func(t *rapid.T) {
				every := rapid.Uint64Range(2, 5).Draw(t, "every")
				lost := func(r *view.Request) bool { return r.ID%every == 0 }
				r.RemoveAll(lost)
				want = slices.DeleteFunc(want, lost)
			},
			"": func(t *rapid.T) {
				if !slices.Equal(slices.Collect(r.All()), want) || len(r.Listed()) != min(listed, len(want)) || r.BytesAt(1) != len(want) {
					t.Fatalf("%v are listed and %v are not, with %d bytes; want %v", r.Listed(), r.unlisted, r.BytesAt(1), want)
				}
				views, copies = append(views, r.Listed()), append(copies, slices.Clone(r.Listed()))
			},
		})
		if fmt.Sprint(views) != fmt.Sprint(copies) {
			t.Fatalf("the views have changed from %v to %v", copies, views)
		}
	})
}

func TestAnIDIsNeverGivenTwice(t *testing.T) {
	t.Parallel()
	r := New(1)
	r.SkipTo(7)
	first := r.NextID()
	r.SkipTo(3)
	if second := r.NextID(); first != 8 || second != 9 || r.LastID() != 9 {
		t.Errorf("the IDs are %d and %d, and the last is %d; want 8, 9 and 9", first, second, r.LastID())
	}
}

// Saved sessions of old releases tell a nil list from an empty one.
func TestTheListIsNilAfterAllRequestsAreLost(t *testing.T) {
	t.Parallel()
	r, put := New(2), &view.Request{ID: 1, Node: 2, Key: "x", Value: "12"}
	r.Add(put)
	if r.BytesAt(2) != 3 || r.BytesAt(1) != 0 {
		t.Errorf("n2 has %d bytes and n1 %d, want 3 and 0", r.BytesAt(2), r.BytesAt(1))
	}
	lost := r.RemoveAll(func(*view.Request) bool { return true })
	if !slices.Equal(lost, []*view.Request{put}) || r.Listed() != nil || r.Find(1) != nil {
		t.Errorf("%v are lost and %#v are left, want the put and nil", lost, r.Listed())
	}
}
