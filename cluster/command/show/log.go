package show

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/charmbracelet/x/ansi"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	// maxRows is the number of entries or keys that are printed.
	maxRows = 50
	// cellWidth is the maximum width of a cell, in columns.
	cellWidth = 24
)

// row adds a row to t: a first cell and then one for each node.
func row(t *say.Table, first any, nodes []*view.Node, cell func(n *view.Node) any) {
	t.Row(append([]any{first}, say.Each(nodes, cell)...)...)
}

func idOf(n *view.Node) any { return n.ID }

// short truncates a text to the width of a cell.
func short(text string) string { return ansi.Truncate(text, cellWidth, "…") }

// Log returns the nodes' logs side by side, one index or one run of empty entries per line.
func Log(v *view.View) say.Sayer {
	nodes := v.Nodes
	first, last := uint64(math.MaxUint64), uint64(0)
	for _, n := range nodes {
		if record.Knows(n, "log") {
			first, last = min(first, n.Log.First()), max(last, n.Log.Last())
		}
	}
	if first == math.MaxUint64 {
		return say.Line("the entries of all logs are unknown")
	}
	var l say.Lines
	l.Linef("term and content; ● committed, ○ not, · missing")
	folds := v.FoldLogs(nodes)
	top, bottom := folds.Row(first), folds.Row(last)
	if bottom >= top+maxRows {
		top = bottom - maxRows + 1
		l.Linef("the logs have indexes %d to %d; the last %d are shown", first, last, last+1-folds.In(top).First)
	}
	var t say.Table
	row(&t, say.Word("index"), nodes, idOf)
	for i := top; i <= bottom; i++ {
		span := folds.In(i)
		row(&t, span.String(), nodes, func(n *view.Node) any { return logCell(n, span) })
	}
	l.Append(&t)
	return &l
}

func logCell(n *view.Node, span view.Span) any {
	mark, index := "○ ", span.Last
	switch {
	case !record.Knows(n, "log"):
		return unknown
	case index < n.Log.First():
		return say.Word("● compacted")
	case index > n.Log.Last():
		return "·"
	case index <= n.Commit:
		mark = "● "
	}
	e := n.Log.Entry(index)
	return say.Func(func(p say.Printer) string {
		return short(fmt.Sprintf("%s%d %s", mark, e.Term, contentOf(e, span).In(say.Printer{Brief: p.Brief})))
	})
}

// contentOf returns the content of a row of a log. e is its last entry.
func contentOf(e *raftpb.Entry, span view.Span) say.Sayer {
	if span.Len() > 1 {
		return view.EmptyEntries(span.Len())
	}
	return view.SayData(e)
}

// entryText returns the term and the content of a row, "·" if the log does not have it.
func entryText(l *view.Log, span view.Span, p say.Printer) string {
	e := l.Entry(span.Last)
	if e == nil {
		return "·"
	}
	uncut := say.Printer{Brief: p.Brief && len(e.Data) == 0} // a diff compares these texts
	return fmt.Sprintf("%d %s", e.Term, contentOf(e, span).In(uncut))
}

// KV returns the nodes' stores side by side, one key per line.
func KV(v *view.View) say.Sayer {
	nodes := v.Nodes
	keys := keysOf(nodes...)
	unknownStores := v.Where(func(n *view.Node) bool { return !record.Knows(n, "kv") })
	switch {
	case len(keys) > 0:
	case len(unknownStores) > 0:
		return say.Line("no key is known; the stores of these nodes are unknown: %s", say.Join(unknownStores, ", "))
	default:
		return say.Line("every store is empty")
	}
	var t say.Table
	row(&t, say.Word("key"), nodes, idOf)
	for _, key := range keys[:min(len(keys), maxRows)] {
		row(&t, cell(key), nodes, func(n *view.Node) any { return cell(valueOf(n, key)) })
	}
	var l say.Lines
	l.Append(&t)
	if more := len(keys) - maxRows; more > 0 {
		l.Linef("and %d more", more)
	}
	return &l
}

// keysOf returns all keys in the nodes' stores, sorted.
func keysOf(nodes ...*view.Node) []string {
	keys := make(map[string]bool)
	for _, n := range nodes {
		if !record.Knows(n, "kv") {
			continue
		}
		for key := range n.KV.All {
			keys[key] = true
		}
	}
	return slices.Sorted(maps.Keys(keys))
}

// cell returns a key or a value for a cell of a table.
func cell(text string) say.Sayer { return say.Cut(say.Long(text, view.BriefBytes), cellWidth) }

func kvCell(n *view.Node, key string) string { return short(valueOf(n, key)) }

func valueOf(n *view.Node, key string) string {
	if !record.Knows(n, "kv") {
		return unknown
	}
	value, ok := n.KV.Get(key)
	if !ok {
		return "·"
	}
	return value
}
