package ringview

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the links, and their faults.

// link joins two nodes, by their indexes.
type link struct {
	a, b int
	// cutsForth is set if no message can go from a to b, and cutsBack for the other direction.
	cutsForth, cutsBack bool
	// isImpaired is set if a direction has a rule with a delay or a loss.
	isImpaired bool
	// own has the faults that were given to just this link.
	own view.Links
}

func (l *link) hasOwnFault() bool { return len(l.own.Cut)+len(l.own.Rules) > 0 }

// maxMeshNodes is the largest number of nodes with which all links are drawn. More would fill the ring.
const maxMeshNodes = 4

// middle is the share of a link at which a cut breaks it.
const middle = 0.5

// shownLinks returns the links to draw. A large ring has those with a fault of their own, those of a leader to its own
// side, and those between neighbours.
func (p *picture) shownLinks() (all []link) {
	for b := range p.nodes {
		for a := range b {
			if p.nodes[a].Removed || p.nodes[b].Removed {
				continue
			}
			l := p.linkBetween(a, b)
			hasLeader := p.nodes[a].Role == view.Leader || p.nodes[b].Role == view.Leader
			isLeadersLink := hasLeader && p.sides[a] == p.sides[b]
			if len(p.nodes) <= maxMeshNodes || l.hasOwnFault() || isLeadersLink || p.areNeighbours(a, b) {
				all = append(all, l)
			}
		}
	}
	return all
}

func (p *picture) linkBetween(a, b int) link {
	links, from, to := p.View().Links, p.nodes[a].ID, p.nodes[b].ID
	l := link{a: a, b: b, cutsForth: !traffic.IsOpen(links, from, to), cutsBack: !traffic.IsOpen(links, to, from)}
	if links == nil {
		return l
	}
	for _, way := range [...]view.Link{{From: from, To: to}, {From: to, To: from}} {
		if links.Severed(way.From, way.To) {
			l.own.Cut = append(l.own.Cut, way)
		}
		if rule := links.Rule(way); rule != nil && rule.MaxDelay+rule.LossPercent > 0 {
			l.isImpaired = true
			if rule.Link == way {
				l.own.Rules = append(l.own.Rules, *rule)
			}
		}
	}
	return l
}

// areNeighbours reports whether two nodes follow each other in the ring, or among the nodes of their side. a is less than b.
func (p *picture) areNeighbours(a, b int) bool {
	closesRing := a == 0 && b == len(p.nodes)-1
	followsOnSide := p.sides[a] == p.sides[b] && !slices.Contains(p.sides[a+1:b], p.sides[a])
	return b == a+1 || closesRing || followsOnSide
}

// drawLinks draws the links that work, and over them those that are cut. A node that is down has only its faults.
func (p *picture) drawLinks(links []link) {
	for _, l := range links {
		switch isUnused := p.nodes[l.a].Down() || p.nodes[l.b].Down(); {
		case l.cutsForth && l.cutsBack:
		case l.isImpaired:
			p.lines.drawDotted(p.path(l.a, l.b), paint.Warn, '~')
		case !isUnused:
			p.lines.drawDotted(p.path(l.a, l.b), paint.Dim, '·')
		}
	}
	for _, l := range links {
		path := p.path(l.a, l.b)
		if l.cutsForth {
			p.lines.drawDotted(path[:path.At(middle)], paint.Bad, '×')
		}
		if l.cutsBack {
			p.lines.drawDotted(path[path.At(middle):], paint.Bad, '×')
		}
	}
}

// labelFaults names the faults of single links. It returns notes for those that have no place on their link alone. A
// partition and a rule for all links always have a note.
func (p *picture) labelFaults(links []link) (notes []paint.Piece) {
	for _, l := range links {
		fault := p.faultOf(&l)
		if fault.Text == "" {
			continue
		}
		path := p.path(l.a, l.b)
		label := ringlayout.Label{Path: path, At: path.At(middle), Reach: len(path) / 3}
		label.Avoids = func(place grid.Rect) bool { return p.isOnOtherTrail(place, p.nodes[l.a].ID, p.nodes[l.b].ID) }
		if p.putOnPath(label, paint.Filled(fault.Style), " "+fault.Text+" ").Empty() {
			notes = append(notes, fault)
		}
	}
	return notes
}

// faultOf returns the text of the faults that were given to a link, "" if a partition hides them or there are none.
func (p *picture) faultOf(l *link) paint.Piece {
	const bothWays = 2
	switch {
	case len(l.own.Cut) == bothWays:
		return paint.In(paint.Bad, "✗ "+p.F("cut %v↔%v", p.nodes[l.a].ID, p.nodes[l.b].ID))
	case l.cutsForth && l.cutsBack:
		return paint.Piece{}
	case len(l.own.Cut) > 0:
		return paint.In(paint.Bad, "✗ "+traffic.Faults(p.Language, &l.own)[0])
	}
	return paint.In(paint.Warn, strings.Join(traffic.Faults(p.Language, &l.own), p.T(", ")))
}
