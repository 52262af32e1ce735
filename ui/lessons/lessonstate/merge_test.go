package lessonstate

import (
	"reflect"
	"testing"

	"raftviz/walkthrough"
)

func TestMergeKeepsTheBestOfBothAndTheNewerAnswers(t *testing.T) {
	a := walkthrough.Reached{
		Step: 3, Done: true, Right: 1, Seen: []int{0, 3},
		Chosen: map[string]string{"0": "a", "3": "a"}, Solved: map[string]int{"1": 2, "2": 5, "5": 1},
	}
	b := walkthrough.Reached{
		Step: 3, Finished: true, Right: 2, Seen: []int{0, 4},
		Chosen: map[string]string{"0": "b", "4": "b"}, Solved: map[string]int{"1": 3, "2": 4},
	}
	want := walkthrough.Reached{
		Step: 3, Done: true, Finished: true, Right: 2, Seen: []int{0, 3, 4},
		Chosen: map[string]string{"0": "b", "3": "a", "4": "b"}, Solved: map[string]int{"1": 2, "2": 4, "5": 1},
	}
	if got := Merge(a, b); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	want.Chosen["0"], want.Seen = "a", []int{0, 4, 3}
	if got := Merge(b, a); !reflect.DeepEqual(got, want) {
		t.Errorf("in the other order, got %+v, want %+v", got, want)
	}
}
