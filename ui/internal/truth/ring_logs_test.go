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
	ringIndex      = regexp.MustCompile(`\b(\d+)(?:-(\d+))?( conflict)?`)
	ringEntryStart = regexp.MustCompile(`[ \[]\d+/\d`)
	ringEntry      = regexp.MustCompile(`^([ \[])(\d+/\d+(?:…\d+/\d+)?) ?(.*?) *([\]*✗?]?) ?$`)
	ringFold       = regexp.MustCompile(`…(\d*)`)
)

// hasTrueEntries checks that the titles have each index once, and what a node has below each title.
func (p ringPicture) hasTrueEntries(n *view.Node) bool {
	titles, row := p.logRows(n.ID)
	starts := findInRow(ringEntryStart, row)
	if row == nil || n.Removed && !n.Up {
		return row != nil && starts == nil
	}
	last := uint64(0)
	for _, title := range findInRow(ringIndex, titles) {
		span := view.Span{First: parseIndex(title.groups[1]), Last: parseIndex(cmp.Or(title.groups[2], title.groups[1]))}
		isTrue := isTrueGap(n.Log, span, string(row[title.x-1:title.x+title.width+1]))
		if len(starts) > 0 && starts[0].x <= title.x { // the title is in the middle of the cell
			isTrue = p.isTrueEntry(n, span, string(row[starts[0].x:2*title.x-starts[0].x+title.width+1]))
			starts = starts[1:]
		}
		if !isTrue || span.First != last+1 {
			return false
		}
		last = span.Last
	}
	return last >= n.Log.Last() && len(starts) == 0
}

// isTrueGap checks a cell without an entry: missing, folded or compacted.
func isTrueGap(log *view.Log, span view.Span, cell string) bool {
	switch fold := ringFold.FindStringSubmatch(cell); {
	case strings.Contains(cell, "·"):
		return log.Last() < span.First
	case fold != nil:
		return cmp.Or(parseIndex(fold[1]), span.Last) == min(log.Last(), span.Last)
	}
	return span.Last <= log.Compacted
}

func (p ringPicture) isTrueEntry(n *view.Node, span view.Span, cell string) bool {
	drawn := ringEntry.FindStringSubmatch(cell)
	for index := span.First; index <= span.Last; index++ {
		e := n.Log.Entry(index)
		if e == nil || drawn == nil || drawn[2] != formatSpan(e.Term, span) {
			return false
		}
		if isRun := span.Len() > 1; isRun && len(e.Data) > 0 || !p.hasContent(e, drawn[3]) {
			return false
		}
	}
	return p.hasStanding(n, n.Log.Entry(span.Last), drawn[1]+drawn[4])
}

// formatSpan returns "2/5" or "2/5…2/9".
func formatSpan(term uint64, span view.Span) string {
	return strings.Join(slices.Compact([]string{fmt.Sprint(term, "/", span.First), fmt.Sprint(term, "/", span.Last)}), "…")
}

func (p ringPicture) hasContent(e *raftpb.Entry, text string) bool {
	return text == "" || describes(text, e)
}

// hasStanding checks the edges of a cell.
func (p ringPicture) hasStanding(n *view.Node, e *raftpb.Entry, edges string) bool {
	switch edges {
	case " ":
		return e.Index <= n.Commit
	case " *":
		return e.Index > n.Commit && p.wasCommitted(e.Term, e.Index)
	case "[?":
		return e.Index > n.Commit
	case "[]":
		return e.Index > n.Commit && (!p.wasCommitted(e.Term, e.Index) || len(p.v.Violations) > 0)
	}
	isCrossed := edges == "[✗" && e.Index > n.Commit || edges == " ✗" && e.Index <= n.Commit
	return isCrossed && slices.ContainsFunc(p.v.Nodes, func(other *view.Node) bool {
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

var (
	ringColumn = regexp.MustCompile(`(timer|n(\d+):match,next|term|vote|commit|applied|kv) +`)
	ringPair   = regexp.MustCompile(`(\w+)=(\w+) `)
)

func (p ringPicture) hasTrueColumns(n *view.Node) bool {
	titles, row := p.logRows(n.ID)
	return row != nil && every(findInRow(ringColumn, titles), func(title rowMatch) bool {
		cell, name := strings.Join(strings.Fields(string(row[title.x:title.x+title.width])), " "), title.groups[1]
		switch {
		case cell == "":
			return n.Removed || name == "timer" || title.groups[2] != ""
		case cell == "–":
			return map[string]bool{"vote": n.Vote == 0, "applied": !n.Up, "kv": n.KV.Len() == 0}[name]
		case name == "timer":
			return p.isTrueCount(n, cell)
		case name == "kv":
			return every(ringPair.FindAllStringSubmatch(cell+" ", -1), func(pair []string) bool { value, _ := n.KV.Get(pair[1]); return value == pair[2] })
		case title.groups[2] != "":
			progress := progressOf(p.v.Node(view.NodeID(parseIndex(title.groups[2]))), n.ID)
			return cell == fmt.Sprint(progress.Match, progress.Next)
		}
		return cell == fmt.Sprint(map[string]any{"term": n.Term, "vote": n.Vote, "commit": n.Commit, "applied": n.Applied}[name])
	})
}
