package lessonstate

import (
	"maps"
	"slices"

	"raftviz/walkthrough"
)

// Merge joins the progress that a reader has made in one lesson at two places. It has the further position, the shorter
// solution of each task, and the newer answer to each question.
func Merge(older, newer walkthrough.Reached) walkthrough.Reached {
	r := newer
	if older.Step > newer.Step || older.Step == newer.Step && older.Done {
		r.Step, r.Done = older.Step, older.Done
	}
	r.Finished, r.Right = older.Finished || newer.Finished, max(older.Right, newer.Right)

	r.Chosen, r.RightChoices = walkthrough.Join(older.Chosen, newer.Chosen), walkthrough.Join(older.RightChoices, newer.RightChoices)

	r.Solved = map[string]int{}
	maps.Copy(r.Solved, older.Solved)
	for step, moves := range newer.Solved {
		if best, isSolved := r.Solved[step]; !isSolved || moves < best {
			r.Solved[step] = moves
		}
	}

	r.Seen = append([]int{}, older.Seen...) // nil would stand for all passed steps
	for _, step := range newer.Seen {
		if !slices.Contains(r.Seen, step) {
			r.Seen = append(r.Seen, step)
		}
	}
	return r
}
