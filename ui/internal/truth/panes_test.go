package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// This file has what the speakers of the panes share. A pane prints many numbers and signs beside its texts, so these
// checks also read the picture.

// paneSteps is the number of steps of a seeded run at which a pane is drawn.
const paneSteps = 2

// panePicture is a pane that has been drawn. It is the field `more` of the topic.
type panePicture struct {
	f    *frame.Frame
	rows [][]rune
	// read has the results of words.
	read map[grid.Rect]string
}

// paneFrame returns a new frame of the moment, in which the moment is the newest step.
func (m *moment) paneFrame(selected view.NodeID) *frame.Frame {
	f := *remember(m, "pane frame", func() *frame.Frame { return m.frame(frame.KeyValuePage, 1) })
	frametest.Select(&f, selected)
	return &f
}

// pastPaneFrame returns a frame that looks back at the moment from the end of the run.
func (m *moment) pastPaneFrame() *frame.Frame {
	f := m.paneFrame(1)
	f.Step, f.Newest, f.Summary = m.lab.Step, m.lab.Len()-1, m.past
	return f
}

// drawPane judges the texts of a pane of w columns and h rows.
func (m *moment) drawPane(about topic, f *frame.Frame, w, h int, draw func(*frame.Frame, grid.Canvas)) {
	p, g := &panePicture{f: f, read: map[grid.Rect]string{}}, grid.New(w, h)
	about.asked, about.more = fmt.Sprintf("%s at %dx%d", about.asked, w, h), p
	m.listen(about, func() {
		draw(f, g.Canvas())
		p.rows = rowsOf(g)
	})
}

// rowsOf returns the characters of a picture in English, which has one in each cell.
func rowsOf(g *grid.Grid) (rows [][]rune) {
	for row := range strings.SplitSeq(g.Render(grid.Plain()), "\n") {
		rows = append(rows, []rune(row))
	}
	return rows
}

func (s *statement) pane() *panePicture { return s.more.(*panePicture) }

// words returns the text in a rectangle. One space stands for each gap and each end of a row.
func (p *panePicture) words(r grid.Rect) string {
	if text, ok := p.read[r]; ok {
		return text
	}
	var words []string
	for _, row := range p.rows[r.Y : r.Y+r.H] {
		words = append(words, strings.Fields(string(row[min(r.X, len(row)):min(r.X+r.W, len(row))]))...)
	}
	p.read[r] = strings.Join(words, " ") + " "
	return p.read[r]
}

func (p *panePicture) all() string { return p.words(grid.Rect{W: len(p.rows[0]), H: len(p.rows)}) }

// has reports whether the pane has the whole of a text.
func (p *panePicture) has(format string, args ...any) bool {
	return strings.Contains(p.all(), fmt.Sprintf(format, args...))
}

// eachArea reports whether a condition holds for each visible item of a kind, with the text of the item.
func (p *panePicture) eachArea(kind frame.Kind, holds func(item frame.Item, text string) bool) bool {
	return every(p.f.HitAreas, func(a frame.HitArea) bool {
		return a.Item.Kind != kind || a.Rect.Empty() || holds(a.Item, p.words(a.Rect))
	})
}

// labelShows reports whether a text has the value at each place where the group of a pattern matches. A narrow pane can
// leave the value out.
func labelShows(text string, pattern *regexp.Regexp, value any) bool {
	return every(pattern.FindAllStringSubmatch(text, -1), func(match []string) bool { return match[1] == fmt.Sprint(value) })
}

// countEarlier returns the number of earlier statements that have one of the formats. It tells a check its row.
func (s *statement) countEarlier(formats ...string) int {
	return count(s.earlier, func(other *statement) bool { return slices.Contains(formats, other.format) })
}

// spacedIDs returns "n1 n3", or "nobody".
func spacedIDs(ids []view.NodeID) string {
	if len(ids) == 0 {
		return "nobody"
	}
	return strings.Trim(fmt.Sprint(ids), "[]")
}

// holdersOf returns the nodes that have the entry term/index in their logs.
func holdersOf(v *view.View, term, index uint64) []view.NodeID {
	return v.Where(func(n *view.Node) bool { return n.Log.Entry(index) != nil && n.Log.Term(index) == term })
}

// isMajorityOf reports whether ids has more than half of each set of voters.
func isMajorityOf(c *view.Config, ids []view.NodeID) bool {
	return every([][]view.NodeID{c.Voters, c.Outgoing}, func(voters []view.NodeID) bool {
		return len(voters) == 0 || 2*count(voters, func(id view.NodeID) bool { return slices.Contains(ids, id) }) > len(voters)
	})
}

// matchingUpTo returns those of some members whose match index on a leader is at least index.
func matchingUpTo(leader *view.Node, members []view.NodeID, index uint64) []view.NodeID {
	return slices.DeleteFunc(slices.Clone(members), func(id view.NodeID) bool { return progressOf(leader, id).Match < index })
}

// excludesEntry reports whether the entry byTerm/byIndex is committed, and no log can have both it and the entry
// term/index.
func (m *moment) excludesEntry(byTerm, byIndex, term, index uint64) bool {
	excludes := byIndex == index && byTerm != term || byIndex < index && byTerm > term
	return excludes && m.wasCommitted(byTerm, byIndex)
}

// hasAppliedRemoval reports whether a node has applied a change that has left its configuration without it.
func (m *moment) hasAppliedRemoval(id view.NodeID) bool {
	e, _ := m.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.ConfigChanged && e.Node == id && !strings.Contains(e.Reason.String(), id.String())
	})
	return e != nil
}

// untouchedRun returns a branch on which the schedule has run until each stall has ended, and some ticks more.
func (m *moment) untouchedRun() *branch {
	return remember(m, "untouched run", func() *branch {
		const ticks = 8
		stall := 0
		for _, n := range m.v.Nodes {
			stall = max(stall, longestStall(n))
		}
		b := m.branch()
		b.until(stall+ticks, func(*view.View) bool { return false })
		return b
	})
}

// isLostInCrash reports whether a node's log lacks its entry at an index after a crash.
func (m *moment) isLostInCrash(n *view.Node, index uint64) bool {
	return m.afterCrashOfAll("").view().Node(n.ID).Log.Term(index) != n.Log.Term(index)
}

// afterCrashOfAll returns a branch on which all nodes have crashed. how is "" or "power".
func (m *moment) afterCrashOfAll(how string) *branch {
	return remember(m, "crash of all "+how, func() *branch {
		b := m.branch()
		for _, n := range m.v.Nodes {
			b.do("crash %d %s", n.ID, how) // it can be down already
		}
		return b
	})
}

// replacesEntry reports whether the entry byTerm/byIndex is committed in the very place of the entry term/index.
func (m *moment) replacesEntry(byTerm, byIndex, term, index uint64) bool {
	return byIndex == index && m.excludesEntry(byTerm, byIndex, term, index)
}

// The texts of view.SaySuperseded.
const committedInstead, committedBefore = "%d/%d is committed instead", "the newer %d/%d is committed before it"

// supersedes checks one of these texts about the entry term/index.
func (s *statement) supersedes(term, index uint64) bool {
	return s.excludesEntry(s.number(0), s.number(1), term, index) && (s.number(1) == index) == (s.format == committedInstead)
}
