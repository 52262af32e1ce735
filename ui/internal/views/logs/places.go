package logs

import (
	"strings"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/logconflict"
)

// NextPlace returns the next notable entry in the selected node's log: after the selected entry if
// by is 1, before it if by is -1. These entries are notable: the first and the last entry, the
// entries with marks, the first conflict with the leader's log, and the first entry of each term.
// text names the entry and says why it is notable: "n1 2/5: commit index". NextPlace returns the
// zero Item and "" if there is no such entry.
func NextPlace(f *frame.Frame, by int) (item frame.Item, text string) {
	v := f.View()
	n, lead := v.Node(f.Selected), v.Node(v.Leader())
	if n == nil || n.Unknown.Has(view.FactLog) {
		return frame.Item{}, ""
	}
	first, last, at := int(n.Log.First()), int(n.Log.Last()), marksOf(v, n, lead)
	places := []struct {
		index uint64
		name  any // a say.Word, or a string if it is the same in every language
	}{
		{n.Log.First(), say.Word("first index")}, {at[snapshot], say.Word("snapshot")}, {at[commit], say.Word("commit index")}, {at[applied], say.Word("applied")},
		{at[disk], say.Word("last on disk")}, {at[match], "match"}, {at[next], "next"},
		{logconflict.First(v, n, lead), say.Word("first conflict")}, {n.Log.Last(), say.Word("last index")},
	}
	from := last + 1
	if t := f.Cursors[frame.LogsPane]; t.Kind == frame.Entry {
		from = min(max(int(t.Number), first-1), last+1)
	}
	for i := from + by; i >= first && i <= last; i += by {
		index := uint64(i)
		var names []string
		for _, p := range places {
			if p.index == index {
				names = append(names, f.Say(p.name))
			}
		}
		term := n.Log.Term(index)
		if n.Log.Term(index-1) != term {
			names = append(names, f.F("first of term %d", term))
		}
		if len(names) > 0 {
			return frame.Item{Kind: frame.Entry, Node: n.ID, Number: index}, f.F("%v %v: %s", n.ID, raftlog.At(term, index), strings.Join(names, f.T(", ")))
		}
	}
	return frame.Item{}, ""
}
