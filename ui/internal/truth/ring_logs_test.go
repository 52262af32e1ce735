package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file reads the logs beside the ring, and the columns beside them.

// rowMatch is a match of a pattern, with its columns.
type rowMatch struct {
	x, width int
	groups   []string
}

func findInRow(pattern *regexp.Regexp, row []rune) (all []rowMatch) {
	text := string(row)
	groups := pattern.FindAllStringSubmatch(text, -1)
	for i, at := range pattern.FindAllStringIndex(text, -1) {
		all = append(all, rowMatch{utf8.RuneCountInString(text[:at[0]]), utf8.RuneCountInString(groups[i][0]), groups[i]})
	}
	return all
}

// parseIndex returns 0 for "".
func parseIndex(text string) uint64 {
	n, _ := strconv.ParseUint(text, 10, 64)
	return n
}

// logRows returns the row of the titles and that of a node, with blanks after them. The second one is nil if it is missing.
func (p ringPicture) logRows(id view.NodeID) (titles, own []rune) {
	for y := 1; y < p.plan.Logs.H; y++ {
		if row := p.row(p.plan.Logs, y); strings.HasPrefix(row, fmt.Sprint(" ", id, " ")) {
			own = []rune(row + "  ")
		}
	}
	return []rune(p.row(p.plan.Logs, 0) + "  "), own
}

var (
	// ringCell matches an entry or a fold: its first edge, its first term and index, its last term and index, and its content.
	ringCell = regexp.MustCompile(`([▐\[])(?:(?:(\d+)/(\d+))?(…))?(?:(\d+)/(\d+) ?([^▌\]]*?))? *[▌\]]`)
	// ringConflict is what follows the last cell of a log with a conflict.
	ringConflict = regexp.MustCompile(`[▌\]░][ ·]*(?:✗|conflict(?: from (\d+))?)`)
)

// hasTrueEntries checks that a node has each of its entries in one cell, and that the entries with one index share a column.
// A node without a row must be counted.
func (p ringPicture) hasTrueEntries(n *view.Node) bool {
	_, row := p.logRows(n.ID)
	if row == nil {
		return p.has(" more log")
	}
	cells := findInRow(ringCell, row)
	if n.Removed && !n.Up {
		return cells == nil
	}
	next := n.Log.First()
	for i, cell := range cells {
		span := view.Span{First: next, Last: parseIndex(cell.groups[6])}
		if isBare := cell.groups[6] == ""; isBare {
			span.Last = endOfBareFold(n, cells[i:])
			if span.Last < next || (cell.groups[1] == "▐") != (next <= n.Commit) || (cell.groups[1] == "▐") != (span.Last <= n.Commit) {
				return false
			}
			next = span.Last + 1
			continue
		}
		if !p.isTrueCell(n, span, cell.groups) || !p.isAligned(cell) {
			return false
		}
		next = span.Last + 1
	}
	return next == max(n.Log.Last()+1, n.Log.First()) && p.hasTrueConflict(n, string(row))
}

// endOfBareFold returns the last index of the first cell, which is a fold without positions. The cell after it says where it ends.
func endOfBareFold(n *view.Node, cells []rowMatch) uint64 {
	switch {
	case len(cells) == 1:
		return n.Log.Last()
	case cells[1].groups[6] == "":
		return n.Commit
	}
	return parseIndex(cmp.Or(cells[1].groups[3], cells[1].groups[6])) - 1
}

// isAligned reports whether an entry with its content has the same column as those with its index in the other logs.
func (p ringPicture) isAligned(cell rowMatch) bool {
	return cell.groups[7] == "" || every(p.v.Nodes, func(n *view.Node) bool {
		_, row := p.logRows(n.ID)
		return every(findInRow(ringCell, row), func(other rowMatch) bool {
			return other.groups[6] != cell.groups[6] || other.groups[7] == "" || other.x == cell.x
		})
	})
}

// isTrueCell checks the fill of a cell, its positions and its content. groups are those of ringCell.
func (p ringPicture) isTrueCell(n *view.Node, span view.Span, groups []string) bool {
	isFilled, isFold := groups[1] == "▐", groups[4] != ""
	if isFilled != (span.Last <= n.Commit) || isFilled != (span.First <= n.Commit) || isFold != (span.First < span.Last) {
		return false
	}
	hasTrueFirst := groups[3] == "" || parseIndex(groups[3]) == span.First && parseIndex(groups[2]) == n.Log.Term(span.First)
	last := n.Log.Entry(span.Last)
	return hasTrueFirst && last != nil && last.Term == parseIndex(groups[5]) && p.hasContent(last, groups[7])
}

func spanOf(first, last string) view.Span {
	return view.Span{First: parseIndex(first), Last: parseIndex(cmp.Or(last, first))}
}

func (p ringPicture) hasContent(e *raftpb.Entry, text string) bool {
	return text == "" || describes(text, e)
}

// hasTrueConflict checks that a log with the word "conflict" has such an entry, at the index that the word names.
func (p ringPicture) hasTrueConflict(n *view.Node, row string) bool {
	word := ringConflict.FindStringSubmatch(row)
	if word == nil {
		return true
	}
	for index := n.Log.First(); index <= n.Log.Last(); index++ {
		if (word[1] == "" || index == parseIndex(word[1])) && p.conflicts(n, n.Log.Entry(index)) {
			return true
		}
	}
	return false
}

var ringCommitted = regexp.MustCompile(`ommitted up to (?:index )?(\d+)(?:[.;] (?:not known to |not )?(` + ringNodes + `|all))?(.*…)?`)

// hasTrueCommitLine checks the line below the logs against the commit indexes that the nodes have had.
func (p ringPicture) hasTrueCommitLine(n *view.Node) bool {
	line := ringCommitted.FindStringSubmatch(p.panePicture.String())
	if line == nil {
		hasUnsavedCommit := slices.ContainsFunc(p.v.Nodes, func(n *view.Node) bool { return n.Saved() < n.Commit })
		isInFills := !slices.ContainsFunc(p.v.Nodes, func(o *view.Node) bool { return !n.Removed && o.Commit > n.Commit })
		isInNumbers := p.f.Level == ringlayout.WithNumbers && len(p.v.Leaders()) < 2
		return isInFills || isInNumbers || p.countsNotes() || n.Commit == 0 || n.Removed || hasUnsavedCommit
	}
	index := parseIndex(line[1])
	isReached := false
	for step := p.at; step >= p.f.Oldest && !isReached; step-- {
		isReached = slices.ContainsFunc(p.f.Step(step).View.Nodes, func(n *view.Node) bool { return n.Commit == index })
	}
	isNamed := slices.Contains(parseRingNodes(line[2]), n.ID)
	isBehind := func(n *view.Node) bool { return n.Commit < index }
	hasTrueNames := n.Removed || isNamed == isBehind(n)
	if line[2] == "all" {
		hasTrueNames = slices.ContainsFunc(p.v.Nodes, isBehind)
	} else if isCut := line[3] != ""; isCut && !isNamed { // its name can be among those that are cut
		hasTrueNames = true
	}
	return isReached && n.Commit <= index && hasTrueNames
}

func (p ringPicture) conflicts(n *view.Node, e *raftpb.Entry) bool {
	return slices.ContainsFunc(p.v.Nodes, func(other *view.Node) bool {
		at := min(e.Index, other.Log.Last())
		isReplaced := leads(other) && other.Term >= n.Term && !other.Log.Holds(e)
		isCompacted := at <= other.Log.Compacted && !p.wasCommitted(e.Term, e.Index)
		return isReplaced || isCompacted || p.excludesFrom(other, e)
	})
}

// excludesFrom reports whether a node has a committed entry with which no log can have e.
func (p ringPicture) excludesFrom(n *view.Node, e *raftpb.Entry) bool {
	for index := n.Log.Compacted; index <= min(e.Index, n.Log.Last()); index++ {
		if p.excludesEntry(n.Log.Term(index), index, e.Term, e.Index) {
			return true
		}
	}
	return false
}

var ringPair = regexp.MustCompile(`(\w+)=(\w+)[ …]`)
