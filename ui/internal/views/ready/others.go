package ready

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file shows SoftState and the other fields in a pane that has rows only for the five parts.

// minMinorWidth is the least width of a pane in which MustSync shares a row, if no other field does.
const minMinorWidth = 100

// drawOthers takes the rows that a pane shows, and those below them. If the last visible row is an empty Snapshot, it draws
// the hidden fields that are set into the free end of that row. It returns those that stay hidden.
func (v *readyView) drawOthers(c grid.Canvas, visible, below []row) (hidden []row) {
	hidden = slices.DeleteFunc(slices.Clone(below), func(r row) bool { return !r.isSet() })
	if len(visible) == 0 || len(hidden) > 0 && hidden[0].isPart() {
		return hidden
	}
	y := len(visible) - 1
	if last := visible[y]; last.name != view.PartSnapshot || !last.isEmpty() || v.ownSnapshot(c.W()) != "" {
		return hidden
	}
	const gap = 3 // after the sign for an empty field
	x := v.contentColumn(c.W(), string(view.PartSnapshot)) + gap
	if i := slices.IndexFunc(below, func(r row) bool { return r.minor }); len(hidden) == 0 && i >= 0 && (c.W() >= minMinorWidth || v.LessonDetail.HasLoop()) {
		v.drawOther(c.Row(y), x, &field{name: below[i].name, value: below[i].short})
	}
	for len(hidden) > 0 {
		end, fits := v.drawOther(c.Row(y), x, hidden[0].field)
		if !fits {
			break
		}
		x, hidden = end+2, hidden[1:]
	}
	return hidden
}

// drawOther draws a field from column x on if it fits, and returns the column after it.
func (v *readyView) drawOther(c grid.Canvas, x int, d *field) (end int, fits bool) {
	name := []paint.Piece{paint.In(paint.Faint, "│ "), paint.Label(v.T("also") + " "), paint.Plain(string(d.name) + "  ")}
	room := c.W() - 1 - x - paint.Width(name)
	value := d.within(room)
	if paint.Width(value) > room || d.fit != nil && room < minListWidth {
		return x, false
	}
	end = paint.Write(c, x, 0, c.W()-1, append(name, value...)...)
	v.Locate(c, grid.Rect{X: x, W: end - x, H: 1}, v.item(row{field: d, item: -1}))
	return end, true
}

// nameHidden returns the end of the title for the fields that have no row, nil for none: "also SoftState".
func (v *readyView) nameHidden(hidden []row) []paint.Piece {
	if len(hidden) == 0 {
		return nil
	}
	if hidden[0].isPart() {
		return v.MoreRows(len(hidden))
	}
	names := say.Each(hidden, func(r row) string {
		if r.name == view.PartMustSync { // a lesson asks for its value
			return fmt.Sprint(r.name, " ", v.rd.MustSync)
		}
		return string(r.name)
	})
	return []paint.Piece{paint.Label(v.T("also") + " " + strings.Join(names, " "))}
}
