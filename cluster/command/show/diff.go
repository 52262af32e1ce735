package show

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// diffWidth is the maximum width of a line of Diff, in columns.
const diffWidth = 80

// Diff lists the differences between two views, one per line: "n2: commit 6 | 7". The value in a
// is before the bar. · means that a view does not have the item.
func Diff(a, b *view.View) say.Sayer {
	return say.Func(func(p say.Printer) string { // the layout of a line depends on the length of its words
		d := &diff{p: p, filled: a}
		if b.HasFill() {
			d.filled = b
		}
		d.p.Folds = d.filled.HasFill()
		d.row(say.Word("cluster"), say.Word("tick"), ifKnownOfCluster(a, "tick", a.Tick), ifKnownOfCluster(b, "tick", b.Tick))
		pairs(a.Nodes, b.Nodes, func(n *view.Node) view.NodeID { return n.ID }, d.node)
		d.section(say.Word("messages, links, pending requests, violations"), func() {
			lines(d, say.Word("messages"), messages(a), messages(b))
			lines(d, say.Word("links"), links(a.Links), links(b.Links))
			lines(d, say.Word("requests"), requests(a, nil), requests(b, nil))
			lines(d, say.Word("violations"), a.Violations, b.Violations)
		})
		if slices.ContainsFunc(a.Nodes, (*view.Node).HidesStore) {
			d.linef("the stores and the files of a program are not compared")
		}
		return d.text.String()
	})
}

// pairs calls compare for each key in order, with the item of a and the item of b that have the
// key. If a list has no such item, compare gets the zero value.
func pairs[K cmp.Ordered, T any](a, b []T, key func(T) K, compare func(a, b T)) {
	items := make(map[K][2]T)
	for side, list := range [][]T{a, b} {
		for _, item := range list {
			pair := items[key(item)]
			pair[side] = item
			items[key(item)] = pair
		}
	}
	for _, k := range slices.Sorted(maps.Keys(items)) {
		compare(items[k][0], items[k][1])
	}
}

func messages(v *view.View) []say.Sayer {
	return say.Each(v.Messages, func(m view.InFlight) say.Sayer { return say.Join(messageCells(v, m), "  ") })
}

// diff writes the lines of a comparison in one language.
type diff struct {
	p    say.Printer
	text strings.Builder
	// filled is a view that has had a fill, if one of the two has.
	filled *view.View
}

func (d *diff) linef(format string, args ...any) {
	d.text.WriteString(d.p.Sprintf(format, args...) + "\n")
}

// section calls compare. If compare writes nothing, section writes that there is no difference.
func (d *diff) section(name any, compare func()) {
	before := d.text.Len()
	if compare(); d.text.Len() == before {
		d.linef("%s: the same", name)
	}
}

// row reports whether two values differ. If they do, it writes them in one line, or in three lines if
// one would be too long.
func (d *diff) row(of, name, a, b any) bool {
	left, right := d.value(a), d.value(b)
	if left == right {
		return false
	}
	head := strings.TrimSpace(d.p.Say(of) + ": " + d.p.Say(name))
	line := head + " " + left + " | " + right
	if ansi.StringWidth(line) > diffWidth {
		line = head + "\n    " + ansi.Truncate(left, diffWidth-4, "…") + "\n  | " + ansi.Truncate(right, diffWidth-4, "…")
	}
	d.text.WriteString(line + "\n")
	return true
}

// value returns a value as one line, "-" for an empty one.
func (d *diff) value(v any) string {
	return cmp.Or(strings.ReplaceAll(d.p.Say(v), "\n", " "), "-")
}

// lines writes the items that only a or only b has.
func lines[T any](d *diff, of say.Word, a, b []T) {
	text := func(item T) string { return d.p.Say(item) }
	left, right := say.Each(a, text), say.Each(b, text)
	for _, line := range left {
		if !slices.Contains(right, line) {
			d.row(of, "", line, "·")
		}
	}
	for _, line := range right {
		if !slices.Contains(left, line) {
			d.row(of, "", "·", line)
		}
	}
}

// node compares the two states of a node. One of them is nil if the node was not started yet.
func (d *diff) node(a, b *view.Node) {
	switch {
	case a == nil:
		d.row(b.ID, "", say.Word("never started"), role(b))
	case b == nil:
		d.row(a.ID, "", role(a), say.Word("never started"))
	default:
		d.section(a.ID, func() {
			left, right := record.WithoutLog(a), record.WithoutLog(b)
			d.fields(a.ID, "", nodeFields(d.p, a), nodeFields(d.p, b))
			pairs(left.Progress, right.Progress, func(p record.Progress) record.ID { return p.ID }, func(p, q record.Progress) {
				d.fields(a.ID, fmt.Sprintf("progress %v ", max(p.ID, q.ID)), record.Fields(p), record.Fields(q))
			})
			if record.Knows(a, "log") && record.Knows(b, "log") {
				d.logs(a, b)
			}
			d.stores(a, b)
		})
	}
}

func (d *diff) fields(of view.NodeID, prefix string, a, b []record.Field) {
	for i, left := range a {
		d.row(of, prefix+left.Name, left.Value, b[i].Value)
	}
}

// logs compares the entries that neither log has compacted. It stops after maxRows differences.
func (d *diff) logs(a, b *view.Node) {
	rows, folds := 0, d.filled.FoldLogs([]*view.Node{a, b})
	for i := max(a.Log.First(), b.Log.First()); i <= max(a.Log.Last(), b.Log.Last()); i = folds.Around(i).Last + 1 {
		if rows == maxRows {
			d.linef("%v: entries after index %d are not compared", a.ID, i-1)
			return
		}
		span := folds.Around(i)
		if d.row(a.ID, say.New("log %s:", span.String()), entryText(a.Log, span, d.p), entryText(b.Log, span, d.p)) {
			rows++
		}
	}
}

func (d *diff) stores(a, b *view.Node) {
	rows, keys := 0, keysOf(a, b)
	for i, key := range keys {
		if rows == maxRows {
			d.linef("%v: keys after %s are not compared", a.ID, short(keys[i-1]))
			return
		}
		if d.row(a.ID, "kv "+short(key)+":", kvCell(a, key), kvCell(b, key)) {
			rows++
		}
	}
}
