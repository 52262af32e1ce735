package readytable

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// maxStoryRows is the number of the last rows among which a story is looked for. It limits the time for a frame.
const maxStoryRows = 500

// findStory returns the places of the rows that a page of a lesson is about: the shown Ready, and those with the entries that
// the page marks. A page without such marks is about the Readies of its own commands. The result is nil outside of a lesson,
// and while the reader filters or plays freely.
func findStory(f *frame.Frame) (story []int) {
	l := f.Lesson
	if l == nil || l.Step == nil {
		return nil
	}
	playsFreely, filters := l.Away || l.Task.Allows != nil, f.Found != nil
	if playsFreely || filters {
		return nil
	}
	marks := slices.DeleteFunc(slices.Concat(l.Step.Marks(false), l.Step.Marks(true)), func(m walkthrough.Mark) bool { return m.Kind != "entry" })
	rows, shown := f.Summary.Readies.Rows(), Shown(f)
	end, _ := f.Summary.Readies.Find(f.At+1, 0)
	story = []int{}
	for i := max(end-maxStoryRows, 0); i < end; i++ {
		r := rows[i]
		isMarked := func(e raftpb.Entry) bool {
			return slices.ContainsFunc(marks, func(m walkthrough.Mark) bool { return m.NamesEntry(r.Node, e.Term, e.Index) })
		}
		belongs := r.Step > l.Since
		if len(marks) > 0 && r.IsReady {
			rd := r.Ready(f.Step)
			belongs = slices.ContainsFunc(rd.Entries, isMarked) || slices.ContainsFunc(rd.CommittedEntries, isMarked)
		}
		if belongs || itemOf(r) == shown {
			story = append(story, i)
		}
	}
	return story
}
