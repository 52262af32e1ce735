package scene

import (
	"slices"
	"strings"

	"github.com/charmbracelet/bubbles/textinput"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// keys draws the keys that are valid now, as many as fit. The user can click them.
func keys(f *frame.Frame, c grid.Canvas) {
	if f.Touch && c.W() < frame.FullWidth {
		switch isCovered := f.Home != nil || f.Dialog != nil || f.Prompt != nil; {
		case isCovered || f.Recorded():
		case f.EditedLoop != nil:
			c.Text(1, 0, paint.Dim, f.T("tap a call, and then a button"))
		default:
			c.Text(1, 0, paint.Dim, f.T("tap a node or a message for its actions"))
		}
		return
	}
	last := forScreen(f, lastKeys(f, c.W()))
	end := c.W() + 1 - hintsWidth(last)
	x := end
	for _, k := range last {
		x = key(f, c, x, k)
	}
	x = 1
	for _, k := range fitKeys(f, end-x) {
		x = key(f, c, x, k)
	}
}

// fitKeys returns the keys that fit into a width, each with the gap after it. Their words get shorter if that makes room for the
// keys that crash and restart a node.
func fitKeys(f *frame.Frame, width int) []frame.Hint {
	all := slices.Clone(forScreen(f, f.Keys))
	shown := takeFitting(all, width)
	for _, action := range [...]keyaction.ID{keyaction.NextReady, keyaction.Restart, keyaction.Crash} {
		i := slices.IndexFunc(all, func(k frame.Hint) bool { return k.Action == action.Name() })
		if i < 0 || len(shown) == len(all) || f.Touch {
			continue
		}
		all[i].Target = "" // the node has the heavy frame, or its box names the key
		if action == keyaction.NextReady {
			all[i].Does = "Ready"
		}
		if shorter := takeFitting(all, width); countFaultKeys(shorter) > countFaultKeys(shown) {
			shown = shorter
		}
	}
	return shown
}

func takeFitting(all []frame.Hint, width int) (shown []frame.Hint) {
	for _, k := range all {
		if hintWidth(k)+2 <= width {
			shown, width = append(shown, k), width-hintWidth(k)-2
		}
	}
	return shown
}

func countFaultKeys(keys []frame.Hint) int {
	return len(keys) - len(withoutKey(withoutKey(keys, keyaction.Crash), keyaction.Restart))
}

// forScreen returns hints as they are drawn. A touch screen gets a button for each one that a tap can do, and no key.
func forScreen(f *frame.Frame, all []frame.Hint) (shown []frame.Hint) {
	if !f.Touch {
		return all
	}
	for _, k := range all {
		if k.Action != "" {
			shown = append(shown, frame.Hint{Key: "[" + strings.TrimSpace(k.Does+" "+k.Target) + "]", Action: k.Action})
		}
	}
	return shown
}

// lastKeys returns the keys at the right end of the row. A task does without the key that quits, if all of its own keys fit then.
// The keys that restart and undo do not count, because the box of the node and the text of the task name them too.
func lastKeys(f *frame.Frame, width int) []frame.Hint {
	fits := func(keys, last []frame.Hint) bool { return hintsWidth(keys)+hintsWidth(last) <= width }
	if isInTask := f.Lesson != nil && f.Lesson.Task.Allows != nil; !isInTask || fits(f.Keys, f.Last) {
		return f.Last
	}
	if fewer := withoutKey(f.Last, keyaction.Quit); fits(withoutKey(withoutKey(f.Keys, keyaction.Restart), keyaction.Undo), fewer) {
		return fewer
	}
	return f.Last
}

func withoutKey(hints []frame.Hint, action keyaction.ID) []frame.Hint {
	return slices.DeleteFunc(slices.Clone(hints), func(k frame.Hint) bool { return k.Action == action.Name() })
}

// hintsWidth returns the width of hints, each with the gap after it.
func hintsWidth(hints []frame.Hint) (width int) {
	for _, k := range hints {
		width += hintWidth(k) + 2
	}
	return width
}

// hintWidth returns the width of a hint.
func hintWidth(k frame.Hint) int {
	w := grid.Width(k.Key) + 1 + grid.Width(k.Does)
	if k.Target != "" {
		w += 1 + grid.Width(k.Target)
	}
	return w
}

// key draws a hint and returns the column for the next one.
func key(f *frame.Frame, c grid.Canvas, x int, k frame.Hint) int {
	end := c.Text(x, 0, paint.Key, k.Key)
	end = c.Text(end+1, 0, paint.Dim, k.Does)
	if k.Target != "" {
		end = c.Text(end+1, 0, paint.Text, k.Target)
	}
	press(f, c, grid.Rect{X: x, W: end - x, H: 1}, k.Action)
	return end + 2
}

// press makes a rectangle clickable: a click does the action of a key.
func press(f *frame.Frame, c grid.Canvas, r grid.Rect, action string) {
	f.Hit(frame.NoPane, c, r, frame.Item{Kind: frame.Press, Name: action})
}

// hints returns keys with their actions, as one text.
func hints(hs []frame.Hint) []paint.Piece {
	ps := make([]paint.Piece, 0, 3*len(hs))
	for i, h := range hs {
		if i > 0 {
			ps = append(ps, paint.Plain("  "))
		}
		ps = append(ps, paint.In(paint.Key, h.Key), paint.Label(" "+h.Does))
	}
	return ps
}

// drawInput draws a text that the user edits. If it is too long, it draws the part that ends at
// the cursor.
func drawInput(in textinput.Model, c grid.Canvas, x, width int) {
	text := in.Value()
	cursor := len(string([]rune(text)[:in.Position()]))
	// text[first:at] is the visible part before the cursor, and under the sign at the cursor.
	first, at, under := 0, 0, " "
	for room := width - 1; at < len(text); {
		sign, w := grid.First(text[at:])
		if at+len(sign) > cursor {
			under = sign
			break
		}
		at += len(sign)
		for room -= w; room < 0; {
			sign, w := grid.First(text[first:])
			first += len(sign)
			room += w
		}
	}
	field := c.Sub(grid.Rect{X: x, W: width, H: 1})
	end := field.Text(0, 0, paint.Strong, text[first:at])
	end = field.Text(end, 0, paint.Cursor, under)
	field.Text(end, 0, paint.Strong, text[min(at+len(under), len(text)):])
}
