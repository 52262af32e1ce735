// Package faultrow draws a cluster in one row: who leads, who is down, and who is cut off from whom. A lesson has this row
// below a view that does not show its faults.
package faultrow

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// HasCrash reports whether a node is down that was not removed.
func HasCrash(v *view.View) bool { return slices.ContainsFunc(v.Nodes, hasCrashed) }

func hasCrashed(n *view.Node) bool { return n.Down() && !n.Removed }

// HasCut reports whether the network has a partition or a cut link.
func HasCut(v *view.View) bool { return v.Links != nil && len(v.Links.Groups)+len(v.Links.Cut) > 0 }

// wording says which parts of the row have words.
type wording int

const (
	allWords wording = iota
	// markedWords leaves them only to the nodes at which the lesson points.
	markedWords
	noWords
)

// fit returns the longest form of the row that has room, or else the shortest one.
func fit(f *frame.Frame, room int) (pieces []paint.Piece) {
	for words := range noWords + 1 {
		pieces = format(f, words)
		if paint.Width(pieces) <= room {
			break
		}
	}
	return pieces
}

// Width returns the columns that the row needs if it can have so many. It is more only if the row does not fit.
func Width(f *frame.Frame, room int) int { return paint.Width(fit(f, room)) }

// Draw draws the row in the middle of a canvas.
func Draw(f *frame.Frame, c grid.Canvas) {
	pieces := fit(f, c.W())
	x := max(c.W()-paint.Width(pieces), 0) / 2
	paint.Write(c, x, 0, c.W(), pieces...)
	for _, n := range f.Nodes() {
		name := " " + f.Node(n.ID) + " "
		if i := slices.IndexFunc(pieces, func(p paint.Piece) bool { return strings.HasPrefix(p.Text, name) }); i >= 0 {
			f.Locate(c, grid.Rect{X: x + paint.Width(pieces[:i]), W: grid.Width(pieces[i].Text), H: 1}, frame.Item{Kind: frame.Node, Node: n.ID})
		}
	}
}

// Fits reports whether a row of that width has all faults.
func Fits(f *frame.Frame, width int) bool { return Width(f, width) <= width }

// format returns the sides of the network with walls between them, and then the links that are cut within a side.
func format(f *frame.Frame, words wording) (pieces []paint.Piece) {
	nodes, links, members := f.Nodes(), f.View().Links, nodestate.MembersOf(f)
	add := func(p paint.Piece) { pieces = append(pieces, paint.In(p.Style, " "+p.Text+" "), paint.Plain(" ")) }
	wall := paint.In(paint.Filled(paint.Bad), "┃")
	if words == allWords {
		wall.Text = "┃ " + f.T("partition") + " ┃"
	}
	sides, sideOf := traffic.SidesOf(links, nodes), map[view.NodeID]int{}
	for first, side := range sides {
		if side == traffic.NoSide || slices.Index(sides, side) < first {
			continue
		}
		if pieces != nil {
			add(wall)
		}
		for i, n := range nodes {
			if sides[i] == side && (n.Up || !n.Removed) {
				sideOf[n.ID] = side
				add(formatNode(f, n, members.StateOf(n), words))
			}
		}
	}
	for _, cut := range formatCuts(f, sideOf) {
		add(paint.In(wall.Style, cut))
	}
	return pieces
}

// Network returns the faults of the network without those of the nodes: "partition n1 n2 ║ n3  cut n1→n2".
func Network(f *frame.Frame, wall string) string {
	nodes := f.Nodes()
	sides, sideOf := traffic.SidesOf(f.View().Links, nodes), map[view.NodeID]int{}
	var groups []string
	for first, side := range sides {
		if side == traffic.NoSide || slices.Index(sides, side) < first {
			continue
		}
		var ids []view.NodeID
		for i, n := range nodes {
			if sides[i] == side {
				ids, sideOf[n.ID] = append(ids, n.ID), side
			}
		}
		groups = append(groups, f.NodeList(ids, " "))
	}
	faults := formatCuts(f, sideOf)
	if len(groups) > 1 {
		faults = slices.Insert(faults, 0, f.T("partition")+" "+strings.Join(groups, " "+wall+" "))
	}
	return strings.Join(faults, "  ")
}

// formatCuts returns the links that are cut within a side.
func formatCuts(f *frame.Frame, sideOf map[view.NodeID]int) (cuts []string) {
	links := f.View().Links
	if links == nil {
		return nil
	}
	for _, cut := range links.Cut {
		switch isBothWays := links.Severed(cut.To, cut.From); {
		case sideOf[cut.From] != sideOf[cut.To]:
		case !isBothWays:
			cuts = append(cuts, f.F("cut %v→%v", cut.From, cut.To))
		case cut.From < cut.To:
			cuts = append(cuts, f.F("cut %v↔%v", cut.From, cut.To))
		}
	}
	return cuts
}

// formatNode returns the name of a node, and its state unless it only follows. A node at which the lesson points always has its
// state, and after a crash also the commit index on its disk.
func formatNode(f *frame.Frame, n *view.Node, state paint.State, words wording) paint.Piece {
	style, isNotable := nodestate.FilledRole(state)
	if hasCrashed(n) {
		style, isNotable = paint.Filled(paint.Bad), true
	}
	isMarked := marksNode(f, n.ID)
	if !isNotable {
		style = paint.Strong
	}
	if !isNotable && !isMarked {
		return paint.In(style, f.Node(n.ID))
	}
	text := f.Node(n.ID) + " " + state.Glyph
	hasWords := words == allWords || words == markedWords && isMarked
	if hasWords {
		text += " " + state.Words(f.Language)[0]
	}
	if hasWords && isMarked && hasCrashed(n) {
		text = f.F("%v %s, commit %d on disk", n.ID, state.Glyph, n.Commit)
	}
	return paint.In(style, text)
}

// marksNode reports whether the text of the lesson points at a node.
func marksNode(f *frame.Frame, id view.NodeID) bool {
	namesIt := func(m walkthrough.Mark) bool { return m.Kind == "node" && m.Number == uint64(id) }
	return f.Lesson != nil && slices.ContainsFunc(f.Lesson.Marks, namesIt)
}
