package cluster

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file chooses the rows of a node's box.

// row is a row of a box. If there is not enough room, the rows with the highest ranks are left
// out.
type row struct {
	rank int
	draw func(*pane, grid.Canvas)
}

// The ranks of some rows, except in a recording.
const (
	votesRank = 4 + iota
	rulerRank
	storeRank
	spareRank // of a row that a box can do without
	diskRank
	progressRank
)

// minHighRows is the least number of rows in a box that can spare two for a notice.
const minHighRows = 6

// drawRows draws the rows for which the box has room, and returns their number.
func (p *pane) drawRows(c grid.Canvas) int {
	p.flat, p.high = c.H() == 1, c.H() >= minHighRows
	p.listRows(c)
	room := c.H()-len(p.rows) >= len(p.n.Progress)-1 && p.f.LessonDetail.HasReady() // for all followers
	for i := range p.n.Progress {
		if pr := &p.n.Progress[i]; room && pr.ID != p.n.ID {
			p.rows = append(p.rows, row{progressRank, func(p *pane, c grid.Canvas) { p.progress(c, pr) }})
		}
	}
	p.noStore, p.noVotes = false, p.joinsVote()
	for len(p.rows) > c.H() {
		last := 0
		for i, r := range p.rows {
			if r.rank >= p.rows[last].rank {
				last = i
			}
		}
		p.noStore = p.noStore || p.rows[last].rank == storeRank
		p.noVotes = p.noVotes || p.rows[last].rank == votesRank
		p.rows = slices.Delete(p.rows, last, last+1)
	}
	for y, r := range p.rows {
		r.draw(p, c.Row(y))
	}
	return len(p.rows)
}

// listRows lists the rows in the order in which they are drawn on the canvas.
func (p *pane) listRows(c grid.Canvas) {
	if p.f.Kind() == view.SteppedProgram {
		p.listProgram(c)
		return
	}
	if p.f.Unknown().Has(view.FactReady | view.FactStages) {
		p.listRecorded()
		return
	}
	if !p.f.LessonDetail.HasReady() {
		p.listSimple()
		return
	}
	if p.hasLeft() {
		p.rows = append(p.rows[:0], row{0, (*pane).timer})
		return
	}
	commit, log, timer := 1, 2, 3
	isCrowded := p.belowMembers && p.n.StalledTicks == 0
	if p.n.Up && (isCrowded || len(p.n.Broken.Rules()) > 0) {
		timer = spareRank // a notice must not hide the vote; the timer can move to the border
	}
	if p.flat {
		commit, log = log, commit // the tiles of the log also show the commit index
	}
	ruler := rulerRank
	if p.joinsVote() || p.f.Lesson != nil { // the store must not take the place of the vote, or of a value that a lesson names
		ruler = spareRank
	}
	p.rows = append(p.rows[:0], row{log, (*pane).log}, row{ruler, (*pane).ruler}, row{commit, (*pane).commit})
	if p.narrowest < minTermWidth && p.room() >= len("applied 10") {
		p.rows = append(p.rows, row{spareRank, func(p *pane, c grid.Canvas) { p.labelled(c, p.f.T("applied"), p.applied()) }})
	}
	if !p.joinsVote() {
		p.rows = append(p.rows, row{votesRank, (*pane).votes})
	}
	p.rows = append(p.rows, row{storeRank, (*pane).kv})
	if p.n.Failure != nil {
		p.rows = append(p.rows, p.failure(c)...) // instead of the timer
	} else {
		p.rows = append(p.rows, row{timer, (*pane).timer})
	}
	p.listSnapshot()
	p.listDisk(c.H())
	p.listConfig()
	p.listNotices()
}

// hasLeft reports whether the box says only that its node was removed. The view of the logs still has its entries.
func (p *pane) hasLeft() bool {
	return p.n.Removed && !p.n.Up && p.n.Failure == nil && p.f.Lesson == nil && !p.f.Recorded()
}

// listProgram lists the rows for a process of the user's program. They have only the state of its raft.
func (p *pane) listProgram(c grid.Canvas) {
	p.rows = p.rows[:0]
	switch {
	case p.n.Failure != nil:
		p.rows = append(p.rows, p.failure(c)...)
	case !p.n.Up:
		p.rows = append(p.rows, row{0, (*pane).timer})
		p.notice(1, paint.Dim, p.f.T("its files are unknown"), "")
	default:
		p.rows = append(p.rows, row{1, (*pane).log}, row{rulerRank, (*pane).ruler}, row{2, (*pane).commit},
			row{votesRank, (*pane).votes}, row{3, (*pane).timer})
		p.listConfig()
		p.listNotices()
	}
}

// listSimple lists the rows for a lesson that introduces one part of a node at a time.
func (p *pane) listSimple() {
	p.rows = p.rows[:0]
	if p.f.LessonDetail.HasLogs() {
		p.rows = append(p.rows, row{1, (*pane).log})
	}
	p.rows = append(p.rows, row{2, (*pane).kv})
	if p.f.LessonDetail.HasMessages() {
		p.rows = append(p.rows, row{3, func(p *pane, c grid.Canvas) { p.labelled(c, p.f.T("vote"), p.vote()) }}, row{4, (*pane).timer})
	}
}

// listConfig adds the row of the node's configuration, unless all nodes are its voters.
func (p *pane) listConfig() {
	switch cfg := p.n.Config; {
	case cfg == nil:
	case cfg.Joint() && !p.high && p.belowMembers && p.members.on.Config.Joint():
		p.rows = append(p.rows, row{spareRank, (*pane).config})
	case cfg.Joint():
		p.rows = append(p.rows, row{-2, (*pane).config}) // it changes which majorities are needed, so it is important
	case len(cfg.Voters) > 0 && len(cfg.Voters) != len(p.f.View().Nodes) && !p.slim():
		p.rows = append(p.rows, row{20, (*pane).config})
	}
}

// listNotices adds the rows for the faults of the node, and for a transfer of its leadership.
func (p *pane) listNotices() {
	if at := p.n.CrashAt; at != view.NoStage {
		p.notice(0, paint.Bad, p.f.F("✗ will crash before %s", at), p.f.F("✗ crash at %s", at), "✗ at "+at.String())
	}
	if at := p.n.FailDiskAt; at != view.NoStage {
		p.notice(0, paint.Bad, p.f.F("✗ its disk will fail in %s", at), p.f.F("✗ disk fails in %s", at), p.f.F("✗ disk: %s", at))
	}
	p.listStalledThreads()
	if p.n.WaitsForNil {
		p.notice(0, paint.Bad, p.f.T("✗ does not serve clients"), p.f.T("✗ does not serve"))
	}
	if p.n.Broken == rule.Raftexample2020 {
		p.notice(0, paint.Warn, "raftexample 2020", "2020")
	} else if n := len(p.n.Broken.Rules()); n > 1 {
		p.notice(0, paint.Bad, p.f.F("✗ fault: %s", p.n.Broken), p.f.F("✗ %d faults", n))
	} else if n == 1 {
		p.notice(0, paint.Bad, p.f.F("✗ fault: %s", p.n.Broken), "✗ "+p.n.Broken.String())
	} else if p.hasOtherLoop() {
		p.notice(0, paint.Warn, p.f.F("Ready loop: %s", p.n.Loop), p.f.T("own Ready loop"))
	}
	if to := p.n.Transferee; to != 0 {
		p.notice(-1, paint.Warn, p.f.F("→ transferring leadership to %s", to), p.f.F("→ transfer to %s", to), "★ → "+p.f.Node(to))
	}
}

// hasOtherLoop reports whether the node has a changed loop that sets it apart from another node.
func (p *pane) hasOtherLoop() bool {
	differs := func(other *view.Node) bool { return other.Loop != p.n.Loop }
	return p.n.Loop != (view.Loop{}) && slices.ContainsFunc(p.f.View().Nodes, differs)
}

// listStalledThreads adds a row for each storage thread that is stalled apart from the rest of the node.
func (p *pane) listStalledThreads() {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if left := p.n.StalledIn(lane); left > 0 && left != p.n.StalledTicks {
			queued := len(p.n.Threads.Thread(lane).Queue)
			p.notice(0, paint.Warn, p.f.F("%v stalled: %d, queue %d", lane, left, queued), p.f.F("%v stalled: %d", lane, left))
		}
	}
}

// listRecorded lists the rows for a node of a recording. Facts that the files do not have need no row.
func (p *pane) listRecorded() {
	p.rows = append(p.rows[:0], row{1, (*pane).votes})
	add := func(rank int, facts view.Facts, draw func(*pane, grid.Canvas)) {
		if !p.f.Unknown().Has(facts) {
			p.rows = append(p.rows, row{rank, draw})
		}
	}
	add(2, view.FactCommit, (*pane).commit)
	if !p.n.Up && !p.n.Unknown.Foreign() {
		p.notice(0, paint.StateOf(p.n).Style, p.whyDown())
	}
	p.rows = append(p.rows, row{3, (*pane).log})
	add(5, view.FactLog, func(p *pane, c grid.Canvas) { p.strip.Ruler(c, p.stripColumn, 0) })
	add(6, view.FactStore, (*pane).kv)
	add(4, view.FactConfig, (*pane).config)
}

// known returns a number, or "—" if the fact is unknown.
func (p *pane) known(facts view.Facts, n uint64) string {
	if p.n.Unknown.Has(facts) {
		return "—"
	}
	return strconv.FormatUint(n, 10)
}

// notice adds a row with a text. The texts have the same meaning, and the first one that fits is
// drawn. If none fits, a high box breaks the last one after a hyphen or a blank, and a slim one leaves out its symbol.
func (p *pane) notice(rank int, style grid.Style, texts ...string) {
	add := func(texts ...string) {
		p.rows = append(p.rows, row{rank, func(_ *pane, c grid.Canvas) { c.Text(0, 0, style, grid.Fit(c.W(), texts...)) }})
	}
	last := texts[len(texts)-1]
	bare := strings.TrimPrefix(last, "✗ ")
	cut := strings.LastIndexAny(grid.Clip(last, p.room()+1), "- ") + 1
	switch {
	case grid.Width(last) <= p.room():
		add(texts...)
	case p.slim() && grid.Width(bare) <= p.room():
		add(bare)
	case p.high && cut > len("✗ "):
		add(strings.TrimSpace(last[:cut]))
		add(last[cut:])
	default:
		add(texts...)
	}
}
