package timeline

import (
	"raftviz/cluster/moment"
	"raftviz/cluster/say"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// sign stands for a kind of moment.
type sign struct {
	glyph rune
	style grid.Style
	means say.Word // for the help
}

// signs has the sign of each kind of moment. Commits have bars instead.
var signs = [moment.Kinds]sign{
	moment.Snapshotted: {'▣', paint.Snapshot, "a node makes a snapshot, or recovers from one"},
	moment.Mended:      {'=', paint.Good, "links are mended, or a rule is obeyed again"},
	moment.Faulted:     {'≠', paint.Warn, "a fault of a link, a disk or a node, or a broken rule"},
	moment.Configured:  {'±', paint.Accent, "a configuration change is applied"},
	moment.Restarted:   {'↑', paint.Good, "a node starts again"},
	moment.Elected:     {'★', paint.Leader, "a node becomes leader"},
	moment.Crashed:     {'✗', paint.Bad, "a node crashes or stops"},
	moment.Violated:    {'!', paint.Bad, "a safety property is violated"},
}

// The signs of forks.
var (
	otherBranch = sign{'┬', paint.AccentStrong, "another branch begins after this step"}
	thisBranch  = sign{'┴', paint.AccentStrong, "this branch begins after this step of another branch"}
)

// bars stand for commits. A higher bar stands for more of them.
var bars = []rune{'▁', '▂', '▃', '▄'}

// Signs returns the signs of the timeline with their meanings, for the help.
func Signs() [][2]say.Word {
	rows := [][2]say.Word{
		{"▼ ●", "timeline: the step shown; click or drag to change it"},
		{"█2█ ━3━", "term 2 up to the step shown, and term 3 after it"},
	}
	for k := moment.Kinds - 1; k > moment.Committed; k-- {
		rows = append(rows, [2]say.Word{say.Word(signs[k].glyph), signs[k].means})
	}
	return append(rows,
		[2]say.Word{say.Word(bars), "entries are committed; a higher bar means more commits"},
		[2]say.Word{say.Word(otherBranch.glyph), otherBranch.means},
		[2]say.Word{say.Word(thisBranch.glyph), thisBranch.means},
	)
}
