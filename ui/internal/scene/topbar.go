package scene

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ringview"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the rows around the view: the header, and the top bar with the tabs.

// drawBars draws the header and the tabs.
func drawBars(f *frame.Frame, c grid.Canvas, l *frame.Layout) {
	if f.WayBack != "" && f.Lesson != nil { // it must be in the top row, also above a centered slide
		l.Header.Y = 0
	}
	isDescribed := drawTopBar(f, c.Sub(l.Tabs), l)
	hasTimeline := l.Panes[frame.TimelinePane].Y == l.Header.Y && !l.Panes[frame.TimelinePane].Empty()
	if l.HasFrames && l.Panes[frame.NodesPane].H > 1 {
		drawClusterTitle(f, c, l, hasTimeline && !isDescribed && f.Lesson == nil)
	}
	row := c.Sub(l.Header)
	if status := statusOf(f); l.Status == l.Foot && status.Line+status.Note != "" {
		l.Panes[frame.TimelinePane] = grid.Rect{}
		if l.Header == l.Foot {
			drawSlideHeader(f, grid.Canvas{}) // for its alerts
			return
		}
	}
	switch {
	case f.Lesson != nil && f.Lesson.Presented && !f.Lesson.UsesTimeline:
		drawSlideHeader(f, row)
	case l.IsSmall:
		smallHeader(f, row, hasBoxes(l))
	case isDescribed || hasTimeline:
		header(f, inBorder(row, l), l, [][]paint.Piece{nil})
	default:
		header(f, inBorder(row, l), l, titles(f, l.Screen.W))
	}
	if hasTimeline {
		l.Panes[frame.TimelinePane] = findBlankMiddle(c, l.Panes[frame.TimelinePane])
	}
	if len(f.Breakpoints) > 0 && l.Panes[frame.TimelinePane].Empty() { // the timeline would name them
		row.Text(0, 0, paint.Accent, frame.BreakSign)
	}
}

// findBlankMiddle returns the part of a row that has no text, and none beside it. It is empty if that is too short for a timeline.
func findBlankMiddle(c grid.Canvas, row grid.Rect) grid.Rect {
	const least, margin = 14, 2
	isBlank := func(x, w int) bool { return c.Sub(grid.Rect{X: x, Y: row.Y, W: w, H: 1}).IsBlank() }
	for row.W >= least && !isBlank(row.X-margin, least) {
		row.X, row.W = row.X+1, row.W-1
	}
	for row.W >= least && !isBlank(row.X, row.W+1) {
		row.W--
	}
	if row.W < least {
		return grid.Rect{}
	}
	return row
}

// inBorder returns the part of a row that leaves a piece of the border at each end. A row above the frames stays whole.
func inBorder(row grid.Canvas, l *frame.Layout) grid.Canvas {
	if !l.HasFrames || row.W() > l.Foot.W {
		return row
	}
	return row.Sub(grid.Rect{X: 1, W: row.W() - 2, H: 1})
}

// drawTopBar draws the name of the program, the tabs and what the cluster is, as far as they fit. It reports whether the last
// one does. For a student, that comes first.
func drawTopBar(f *frame.Frame, c grid.Canvas, l *frame.Layout) (isDescribed bool) {
	const name = " raftviz "
	if c.H() == 0 {
		return false
	}
	labels, x := tabLabels(f, l), 1
	width, gap := measureTabs(labels, c.W())
	if f.InClass && f.Lesson == nil && l.HasFrames {
		x, isDescribed = paint.Write(c, x, 0, c.W(), titles(f, c.W())[0]...)+gap+1, true
	} else if len(name)+width < c.W() && l.HasFrames {
		x = c.Text(0, 0, paint.Leader, name) + 2
	}
	var active grid.Rect
	if x+width-gap <= c.W() || !isDescribed {
		active = drawTabs(f, c, x, gap, labels)
		x += width
	}
	isInHeader := !l.HasFrames || l.Header.Y < l.Tabs.Y && !l.Header.Empty()
	switch offer := ringview.Switch(f); {
	case f.Zoom != frame.NoPane && drawZoomKey(f, c, x):
	case !l.HasFrames && l.Ring.Nodes > 0 && x+paint.Width(offer) < c.W():
		ringview.DrawSwitch(f, c, c.W()-1-paint.Width(offer), offer)
	case !isInHeader && !isDescribed:
		isDescribed = drawDescription(f, c, l, x)
	}
	c.Restyle(onTopBar)
	c.Sub(active).Restyle(func(grid.Style) grid.Style { return paint.Filled(paint.Accent) })
	return isDescribed
}

func onTopBar(s grid.Style) grid.Style {
	if s == paint.Text || s == paint.Dim {
		return paint.TopBar
	}
	return paint.TopBarKey
}

// drawDescription says at the end of a row what the cluster is, if there is room from column x on. It reports whether there is.
func drawDescription(f *frame.Frame, c grid.Canvas, l *frame.Layout, x int) bool {
	all := titles(f, c.W())
	description := all[0]
	if l.Ring.Nodes > 0 && len(nameSettings(f)) > 0 && len(all) > 1 && x+paint.Width(description) >= c.W() {
		description = all[1] // it lacks only the usual version of raft, and the title of a ring has less room
	}
	hasRoom := x+paint.Width(description) < c.W()
	if hasRoom {
		paint.WriteRight(c, c.W()-1, 0, description...)
	}
	return hasRoom
}

// wideTabs is the screen width that the tabs need for their whole names.
const wideTabs = 92

// tabLabel is the key of a view, a blank, and its name.
type tabLabel [3]paint.Piece

// tabLabels returns the names of the views with their keys.
func tabLabels(f *frame.Frame, l *frame.Layout) []tabLabel {
	hasRing := f.Ring && (l.Ring.Nodes > 0 || f.Page != frame.ClusterPage || f.HasExact())
	labels := make([]tabLabel, 0, frame.Pages)
	for i, p := range frame.PagesOf(f.Recorded()) {
		name := f.T(p.String())
		if p == frame.ClusterPage && hasRing {
			name = f.T("ring")
		}
		if p == frame.SpaceTimePage && l.HasFrames && l.Screen.W < wideTabs {
			name = strings.TrimPrefix(name, "space-")
		}
		key := f.Key(keyaction.View(p).Name(), strconv.Itoa(i+1))
		if f.Touch { // the tab is its own button
			key = ""
		}
		labels = append(labels, tabLabel{paint.In(paint.Accent, key), paint.Label(" "), paint.Label(name)})
	}
	return labels
}

// measureTabs returns the width of the tabs on a screen of so many columns, and the gap after each.
func measureTabs(labels []tabLabel, columns int) (width, gap int) {
	for _, label := range labels {
		width += paint.Width(label[:])
	}
	if gap = 2; width+gap*len(labels) > columns {
		gap = 1
	}
	return width + gap*len(labels), gap
}

// drawTabs draws the tabs from column x on, and returns the place of the active one.
func drawTabs(f *frame.Frame, c grid.Canvas, x, gap int, labels []tabLabel) (active grid.Rect) {
	for i, p := range frame.PagesOf(f.Recorded()) {
		end := paint.Write(c, x, 0, c.W(), labels[i][:]...)
		if p == f.Page {
			active = grid.Rect{X: x - 1, W: end - x + 2, H: 1}
		}
		f.Hit(frame.NoPane, c, grid.Rect{X: x, W: end - x, H: 1}, frame.Item{Kind: frame.Tab, Number: uint64(p)})
		x = end + gap
	}
	return active
}

// drawZoomKey names the key that shows all panes again, if the row has room from column x on. It reports whether it has.
func drawZoomKey(f *frame.Frame, c grid.Canvas, x int) bool {
	names := []string{f.T("all panes"), f.T("panes")}
	i := slices.IndexFunc(names, func(name string) bool { return x+grid.Width("z "+name) < c.W() })
	if i >= 0 {
		drawKeyAtEnd(f, c, frame.Hint{Key: f.Key(keyaction.Zoom.Name(), "z"), Does: names[i], Action: "zoom"})
	}
	return i >= 0
}
