package events

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// window returns the rows for a pane of the given height. If no event is selected, these are the
// newest rows. Otherwise they begin at the same row as in the last frame, or as near to it as the
// selected event allows. window reads only the steps of these rows and of their neighbours.
func window(f *frame.Frame, height int) []row {
	if height <= 0 || f.At < 0 {
		return nil
	}
	rows := upTo(f, keyOf(f.At, keysPerStep), height)
	if selected := f.Cursors[frame.EventsPane]; selected.Kind == frame.Event && selected.Step <= f.At && selected.Step >= f.Oldest {
		key := keyOf(selected.Step, int(selected.Number))
		shown := from(f, min(f.Tops[frame.EventsPane], key), height)
		if !slices.ContainsFunc(shown, func(r row) bool { return r.has(selected) }) {
			shown = upTo(f, key, height)
		}
		if len(shown) == height {
			rows = shown
		}
	}
	return rows
}

// upTo returns the last rows whose keys are not higher than key, at most height rows.
func upTo(f *frame.Frame, key, height int) []row {
	var rows []row // newest first
	for i := key / keysPerStep; i >= f.Oldest && len(rows) < height; {
		block, first, _ := blockOf(f, i)
		for _, r := range slices.Backward(block) {
			if r.key() <= key {
				rows = append(rows, r)
			}
		}
		i = first - 1
	}
	slices.Reverse(rows)
	return rows[max(len(rows)-height, 0):]
}

// from returns the row with the given key and the rows after it, at most height rows.
func from(f *frame.Frame, key, height int) []row {
	var rows []row
	for i := max(key/keysPerStep, f.Oldest); i <= f.At && len(rows) < height; {
		block, _, last := blockOf(f, i)
		for _, r := range block {
			if r.key() >= key || keyOf(r.last(), 0) >= key {
				rows = append(rows, r)
			}
		}
		i = last + 1
	}
	return rows[:min(len(rows), height)]
}

// blockOf returns the rows of step i. If the step belongs to a round of ticks or to folded heartbeats, this is one
// row, and first and last are its steps. Otherwise both are i.
func blockOf(f *frame.Frame, i int) (rows []row, first, last int) {
	if idle := foldAt(f, i); idle != nil {
		return []row{{step: f.Step(idle.First), idle: idle}}, idle.First, idle.Last
	}
	first, last = i, i
	for first > f.Oldest && sameRound(f.Step(first-1), f.Step(first)) {
		first--
	}
	for last < f.At && sameRound(f.Step(last), f.Step(last+1)) {
		last++
	}
	s := f.Step(first)
	if first < last {
		round := row{step: s}
		for k := first; k <= last; k++ {
			round.ticks = append(round.ticks, f.Step(k))
		}
		return []row{round}, first, last
	}
	rows = make([]row, 0, len(s.Events))
	for n := range s.Events {
		if f.Raft || s.Events[n].Kind != view.Raft {
			rows = append(rows, row{step: s, number: n})
		}
	}
	return rows, first, last
}

// sameRound reports whether two consecutive steps are ticks of the same round. In a round, the
// nodes tick in the order of their IDs.
func sameRound(a, b *view.Step) bool { return onlyTicks(a) && onlyTicks(b) && a.Node < b.Node }

func onlyTicks(s *view.Step) bool { return s.Kind == view.KindTick && len(s.Events) == 1 }

// Newest returns the newest event in the list, the zero Item if the list is empty.
func Newest(f *frame.Frame) frame.Item {
	if f.Found == nil {
		if rows := upTo(f, keyOf(f.At, keysPerStep), 1); len(rows) > 0 {
			return rows[0].item()
		}
	} else if n := f.Found.UpTo(f.At); n > 0 {
		return foundItem(f, n-1)
	}
	return frame.Item{}
}
