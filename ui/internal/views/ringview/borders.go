package ringview

import "slices"

// This file keeps the entries unfolded at which the logs, or the leader's views of them, differ.

// findBorders returns the first index that some log lacks. While a node lags, it adds where the logs are compacted, and the
// leader's next and match for that node.
func (r *ruler) findBorders() []uint64 {
	missing := r.firstMissing()
	indexes := append(make([]uint64, 0, 1+3*len(r.logs)), missing)
	for _, n := range r.logs {
		if n.Log.Compacted > 0 && missing <= r.last {
			indexes = append(indexes, n.Log.First())
		}
	}
	if lead := r.progressOwner(); lead != nil && r.has(matchField) {
		for _, pr := range lead.Progress {
			if pr.Match < lead.Log.Last() {
				indexes = append(indexes, pr.Next, pr.Match)
			}
		}
	}
	borders := indexes[:0]
	for _, index := range indexes {
		if r.isWorthAColumn(index) && !slices.Contains(borders, index) {
			borders = append(borders, index)
		}
	}
	return borders
}

// unfoldBorders gives columns to the borders, as far as width allows.
func (r *ruler) unfoldBorders(width int) {
	for _, index := range r.borders {
		r.unfold(index, width)
	}
}

// countFoldedBorders counts the borders that are hidden among other entries of a fold.
func (r *ruler) countFoldedBorders() (count int) {
	var room [16]slot
	for _, s := range r.appendSlots(room[:0]) {
		for _, index := range r.borders {
			if s.isFold && s.Len() > 1 && s.First <= index && index <= s.Last {
				count++
			}
		}
	}
	return count
}
