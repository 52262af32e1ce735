package ready

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
	"raftviz/ui/paint"
)

// DrawLoop draws the stages of the Ready loop and the state of each. If there is room, it
// explains the chosen stage.
func DrawLoop(f *frame.Frame, c grid.Canvas) {
	v := newReadyView(f)
	if v.node != nil && v.node.Threads != nil {
		v.drawLanes(c)
		return
	}
	if c.H() < frame.LoopRows && c.W() >= minNotesWidth || c.H() <= 2 {
		v.drawRow(c)
		return
	}
	title := []paint.Piece{paint.In(paint.Title, f.T("stages"))}
	if f.Page == frame.DiskPage || f.Zoom == frame.StagesPane { // the pane of the fields is not shown
		title = v.title(paint.TitleRoom(c.W(), nil))
	}
	body := paint.Heading(c, f.Focus == frame.StagesPane, title, v.placesKey(c.W(), title)...)
	switch {
	case v.rd == nil && c.W() < minNotesWidth:
		v.drawAbout(body, 0, paint.Text)
		return
	case v.rd == nil:
		v.purposes(body)
		return
	case c.W() < minNotesWidth:
		v.names(body)
		return
	}
	// The explanation keeps its place, although the list can be shorter.
	rows := min(frame.LoopRows-1, max(body.H()-2, 7))
	if body.H() >= 2*frame.LoopRows {
		rows += 2 // for long notes
	}
	if body.H() >= minGapsHeight {
		rows = max(rows, min(v.listHeight(body.W()), body.H()))
	}
	v.list(body.Sub(grid.Rect{W: body.W(), H: rows}))
	v.explain(body.Sub(grid.Rect{Y: rows, W: body.W(), H: body.H() - rows}))
}

// placesKey names the key that shows where the entries are, beside a title. It returns nil if they are visible.
func (v *readyView) placesKey(width int, title []paint.Piece) []paint.Piece {
	if !v.HidesPlaces || v.NoKeys || v.Focus != frame.StagesPane {
		return nil
	}
	key := paint.In(paint.Key, v.Key(act.Zoom.Name(), "z"))
	if whole := paint.Beside(width, title, key, paint.Label(" "+v.T("where entries are"))); whole != nil {
		return whole
	}
	return paint.Beside(width, title, key, paint.Label(" unstable"))
}

// minNotesWidth is the least width of a pane with a note beside each stage.
const minNotesWidth = 48

// drawRow draws the stages in one row without a title. The pane of the fields has one.
func (v *readyView) drawRow(c grid.Canvas) {
	if v.Focus == frame.StagesPane {
		c.Text(0, 0, paint.AccentStrong, "━▸")
	}
	switch {
	case v.rd != nil:
		if places := flow(v.plan(), c.W()-4, glyphWidth); height(places) > 1 && height(places) <= c.H() {
			v.names(c)
			return
		}
		v.line(c)
		if c.H() > 2 {
			v.explain(c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1}))
		}
	case len(v.Ready) == 0 && c.H() > 1 && v.node != nil && v.node.Up:
		v.drawAbout(c, 0, paint.Dim)
	case v.Focus == frame.StagesPane:
		c.Text(3, 0, paint.Faint, v.T("stages"))
	}
}

// names draws the stages of the plan side by side in a narrow pane, and explains the chosen one below them.
func (v *readyView) names(c grid.Canvas) {
	places := flow(v.plan(), c.W()-3, glyphWidth)
	for i, p := range places {
		l := looks[v.stateAt(i)]
		v.name(c, c.Text(3+p.x, p.y, l.mark, l.glyph+" "), p.y, p.Stage)
	}
	if plan := v.plan(); len(plan) > 0 {
		v.Ends[frame.StagesPane] = [2]frame.Item{v.stageItem(plan[0]), v.stageItem(plan[len(plan)-1])}
	}
	rows := max(height(places), 1)
	v.explain(c.Sub(grid.Rect{Y: rows, W: c.W() + 1, H: c.H() - rows}))
}

// noteColumn is the column in which the notes of the stages begin.
const noteColumn = 3 + len("- trigger-snapshot") + 2

// purposes draws what each stage is for.
func (v *readyView) purposes(c grid.Canvas) {
	y, width := 0, c.W()-noteColumn-1
	for _, s := range v.stages() {
		c.Text(5, y, paint.Dim, s.String())
		purpose := v.Say(purposes[s])
		if !v.loop().Has(s) && !s.Responds() {
			purpose = v.F("skipped: %s", v.whySkipped(s))
		}
		lines := grid.Wrap(purpose, width)
		if c.H() < 2*frame.LoopRows {
			lines = []string{grid.Clip(purpose, width)}
		}
		for _, line := range lines {
			c.Text(noteColumn, y, paint.Faint, line)
			y++
		}
	}
}

// list draws each stage of the Ready with a note. The skipped stages are together below them.
func (v *readyView) list(c grid.Canvas) {
	width := c.W() - noteColumn - 1
	skips := v.skipped(width)
	spare, y := c.H()-len(v.plan())-height(skips), 0 // spare is the number of rows for long notes
	for at, s := range v.plan() {
		l, note := looks[v.stateAt(at)], v.note(at)
		lines := grid.Wrap(note, width)
		if len(lines)-1 > spare {
			lines = []string{grid.Clip(note, width)}
		}
		row := c.Row(y)
		paint.Write(row, 3, 0, noteColumn, paint.In(l.mark, l.glyph+" "), paint.In(l.name, s.String()))
		for i, line := range lines {
			c.Text(noteColumn, y+i, l.note, line)
		}
		v.Hit(frame.StagesPane, row, grid.Rect{W: row.W(), H: 1}, v.stageItem(s))
		if v.Cursors[frame.StagesPane] == v.stageItem(s) {
			v.Mark(frame.StagesPane, row)
		}
		spare -= len(lines) - 1
		y += len(lines)
	}
	for i, n := range skips {
		if i == 0 {
			l := looks[skipped]
			c.Text(3, y, l.mark, l.glyph+" "+v.Say(l.word))
		}
		v.name(c, noteColumn+n.x, y+n.y, n.Stage)
	}
	all := slices.Clone(v.plan())
	for _, n := range skips {
		all = append(all, n.Stage)
	}
	if len(all) > 0 {
		v.Ends[frame.StagesPane] = [2]frame.Item{v.stageItem(all[0]), v.stageItem(all[len(all)-1])}
	}
}

// listHeight returns the number of rows in which list draws all notes whole, in a pane of that width.
func (v *readyView) listHeight(paneWidth int) int {
	width := paneWidth - noteColumn - 1
	rows := height(v.skipped(width))
	for at := range v.plan() {
		rows += len(grid.Wrap(v.note(at), width))
	}
	return rows
}

// place is the place of a stage's name among other names.
type place struct {
	view.Stage
	x, y int
}

// glyphWidth is the width of the sign before the name of a stage, with its blank.
const glyphWidth = 2

// flow places stages side by side in rows of the given width. Each name has prefix columns before it.
func flow(stages []view.Stage, width, prefix int) []place {
	places := make([]place, 0, len(stages))
	x, y := 0, 0
	for _, s := range stages {
		length := prefix + len(s.String())
		if x > 0 && x+length > width {
			x, y = 0, y+1
		}
		places = append(places, place{s, x, y})
		x += length + 2
	}
	return places
}

// height returns the number of rows that the result of flow fills.
func height(places []place) int {
	if len(places) == 0 {
		return 0
	}
	return places[len(places)-1].y + 1
}

// skipped returns the skipped stages, side by side in rows of the given width.
func (v *readyView) skipped(width int) []place {
	if v.rd.IsStart() || v.inLanes() {
		return nil
	}
	return flow(slices.DeleteFunc(slices.Clone(view.Stages()), func(s view.Stage) bool { return v.state(s) != skipped }), width, 0)
}

// name draws the name of a stage that can be selected, and returns the column after it.
func (v *readyView) name(c grid.Canvas, x, y int, s view.Stage) int {
	name, item := s.String(), v.stageItem(s)
	area := grid.Rect{X: x, Y: y, W: len(name), H: 1}
	c.Text(x, y, looks[v.state(s)].name, name)
	v.Hit(frame.StagesPane, c, area, item)
	if v.Focus == frame.StagesPane && v.Cursors[frame.StagesPane] == item {
		c.Sub(area).Select()
	}
	return x + len(name)
}

// stageItem returns a stage as an item that can be selected until the next step.
func (v *readyView) stageItem(s view.Stage) frame.Item {
	return frame.Item{Kind: frame.Stage, Node: v.ReadyNode(), Step: v.At, Number: uint64(s)}
}

// chosen returns the stage to explain: the selected one, or the current one if none is
// selected.
func (v *readyView) chosen() view.Stage {
	cursor := v.Cursors[frame.StagesPane]
	s := view.Stage(cursor.Number)
	isShown := v.rd != nil && (!v.inLanes() || slices.Contains(v.plan(), s)) // the lanes have no skipped stages
	if isShown && cursor == v.stageItem(s) {
		return s
	}
	return v.current()
}

// stages returns all stages in the order in which the node runs them. Those that its loop does not
// have come last.
func (v *readyView) stages() []view.Stage {
	if v.Settings.Async {
		return v.stagesOfLanes()
	}
	return withMissing(v.loop())
}

// withMissing returns the stages of a loop, and then those that it lacks.
func withMissing(loop view.Loop) []view.Stage {
	all := loop.Stages()
	for _, s := range view.Stages() {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}

// progress returns the progress of the Ready, for the title: "stage 2 of 5".
func (v *readyView) progress() []paint.Piece {
	switch {
	case v.rd == nil || v.rd.Foreign, v.InProgress() && v.isOverview() && v.ShowsStages:
		return nil
	case v.InProgress():
		at := len(v.plan()) - len(v.node.StagesLeftOf(v.rd)) + 1
		return []paint.Piece{paint.Label(v.T("stage ")), paint.In(paint.AccentStrong, fmt.Sprint(at)), paint.Label(v.F(" of %d", len(v.plan())))}
	case !v.node.Up && v.node.Removed:
		return []paint.Piece{paint.Label(v.F("%v was removed", v.node.ID))}
	case !v.node.Up:
		return []paint.Piece{paint.In(paint.Bad, v.F("✗ %v is down", v.node.ID))}
	case v.node.ReadyWaiting:
		return []paint.Piece{paint.In(paint.Accent, v.T("▶ next Ready waits"))}
	}
	return []paint.Piece{paint.In(paint.Good, v.T("✓ done"))}
}

// look says how a stage in a certain state is drawn.
type look struct {
	glyph string
	// word is for the states in which a stage does not run to its end.
	word say.Word
	// mark is the style of the glyph, name that of the stage's name, and note that of the
	// text beside it.
	mark, name, note grid.Style
}

var looks = [...]look{
	skipped:  {"–", "skipped", paint.Faint, paint.Faint, paint.Faint},
	done:     {"✓", "", paint.Good, paint.Text, paint.Text},
	next:     {"▶", "", paint.AccentStrong, paint.AccentStrong, paint.Strong},
	toCome:   {"·", "", paint.Dim, paint.Dim, paint.Dim},
	lost:     {"✗", "did not run", paint.Bad, paint.Dim, paint.Dim},
	needless: {"–", "did not run", paint.Dim, paint.Dim, paint.Dim},
	failed:   {"✗", "failed", paint.Bad, paint.Bad, paint.Warn},
	blocked:  {glyph: "╌", mark: paint.Warn}, // as the track of a client that waits
	breached: {glyph: "!", mark: paint.Warn},
}

// note returns in a few words what a stage of the plan did or will do, or why it did not run.
func (v *readyView) note(at int) string {
	s := v.plan()[at]
	switch v.stateAt(at) {
	case lost, needless:
		return v.F("not run: the node %s", v.whyDown())
	case failed:
		return v.F("failed: %s", eventOf(v.ran[s], view.Stopped).Reason)
	case done:
		if step := v.stepAt(at); step != nil { // the first event says what the stage did
			note, lost := strings.TrimPrefix(v.Say(step.Events[0]), v.Node(v.node.ID)+" "), 0
			for _, e := range step.Events {
				if e.Kind == view.Lost {
					lost++
				}
			}
			if lost > 0 {
				note += v.F("; %d lost", lost)
			}
			if e := &step.Events[0]; e.Kind == view.AppendedStorage && e.Count == 0 {
				note += v.T("; the lab adds this call")
			}
			return note
		}
	}
	return v.Say(purposes[s])
}

// line draws the stages of the plan in one row. If they do not fit, "…" replaces the first
// stages that are done, except for the newest one, and then the last stages.
func (v *readyView) line(c grid.Canvas) {
	plan, x, end := v.plan(), 3, c.W()-1
	for len(plan) > 1 && x+lineWidth(plan) > end && v.stateAt(len(v.plan())-len(plan)+1) == done {
		plan, x = plan[1:], 6
	}
	hidden := len(v.plan()) - len(plan)
	if hidden > 0 {
		c.Text(3, 0, paint.Dim, "…")
	}
	if x+lineWidth(plan) > end {
		for len(plan) > 1 && x+lineWidth(plan) > end-3 {
			plan = plan[:len(plan)-1]
		}
		c.Text(x+lineWidth(plan)+2, 0, paint.Dim, "…")
	}
	for i, s := range plan {
		l := looks[v.stateAt(hidden+i)]
		x = v.name(c, c.Text(x, 0, l.mark, l.glyph+" "), 0, s) + 2
	}
}

// lineWidth returns the number of columns that line needs for the stages. Each has a glyph before
// it, and there are two blanks between two stages.
func lineWidth(stages []view.Stage) int {
	n := -2
	for _, s := range stages {
		n += 4 + len(s.String())
	}
	return n
}
