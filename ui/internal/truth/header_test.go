package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "header", steps: 3, speak: drawHeaders,
		source: []string{
			"ui/internal/scene/header.go", "ui/internal/scene/trouble.go", "ui/internal/scene/small.go", "ui/internal/scene/clock.go",
			"ui/internal/scene/stateline.go",
		},
		checks: headerFactChecks().and(wording("! new puts may not commit"), headerSafetyChecks(), headerTroubleChecks()),
	})
}

// drawHeaders draws a screen whose header has room for everything, a small one, and one with the boxes. The header prints a
// label and its value apart, so the checks read the value in the topic. It has the first row, the foot and the alert.
func drawHeaders(m *moment) {
	for _, screen := range []struct {
		page frame.Page
		w, h int
	}{{frame.LogsPage, 240, 24}, {frame.LogsPage, frame.MinWidth, frame.MinHeight}, {frame.ClusterPage, 80, 24}} {
		f := m.frame(screen.page, 1)
		f.Step, f.Summary, f.Newest = m.lab.Step, m.past, m.lab.Len()-1
		row := new(string)
		m.listen(topic{asked: fmt.Sprintf("the header at %dx%d", screen.w, screen.h), more: row}, func() {
			g, l := drawInto(f, screen.w, screen.h), scene.Layout(f, screen.w, screen.h)
			parts := []grid.Rect{{W: screen.w, H: 1}, l.Alert}
			if l.HasFrames && screen.page != frame.ClusterPage {
				parts = slices.Insert(parts, 1, l.Foot)
			}
			for _, part := range parts {
				for sign := range g.Canvas().Sub(part).Cells {
					*row += string(sign)
				}
				*row += " "
			}
		})
	}
}

func (s *statement) headerRow() string { return *s.more.(*string) + " " }

// labels returns the check of a label. The row must have its value after it, unless there is no room for both.
func labels(value func(s *statement) any) check {
	return fact(func(s *statement) bool {
		facts, _, _ := strings.Cut(s.headerRow(), " ! ")                                                                         // a warning has no labels
		row := strings.NewReplacer(" in term ", " in ", " since step ", " since ", " more tick ", " more ").Replace(facts + " ") // these are no labels
		_, rest, shown := strings.Cut(row, s.format)
		return !shown || strings.HasPrefix(rest, fmt.Sprint(value(s), " ")) || strings.Contains(rest, "…")
	})
}

// nodesWhere lists the nodes for which a condition holds.
func (s *statement) nodesWhere(holds func(*view.Node) bool, separator string) string {
	var names []string
	for _, n := range s.v.Nodes {
		if holds(n) {
			names = append(names, n.ID.String())
		}
	}
	return strings.Join(names, separator)
}

// headerTerm returns the highest term of the nodes that are up. If they have none, it returns the highest one in their files.
func headerTerm(s *statement) (term uint64) {
	for _, n := range s.v.Nodes {
		if n.Up || !slices.ContainsFunc(s.v.Nodes, func(other *view.Node) bool { return other.Up && other.Term > 0 }) {
			term = max(term, n.Term)
		}
	}
	return term
}

// leaderTerms returns the terms of the leaders, by ID.
func leaderTerms(s *statement) (terms []string) {
	for _, n := range s.v.Nodes {
		if leads(n) {
			terms = append(terms, fmt.Sprint(n.Term))
		}
	}
	return terms
}

// namesNewestStep checks the end of "step 5 of 9". The pane of the Ready has the same text after "stage", with its own check.
func namesNewestStep(s *statement) bool {
	isOfStages := len(s.earlier) > 0 && s.earlier[len(s.earlier)-1].format == "stage "
	return isOfStages || s.int(0) == s.lab.Len()-1
}

func headerFactChecks() checks {
	term := labels(func(s *statement) any { return headerTerm(s) })
	return checks{
		"step ":                labels(func(s *statement) any { return s.at }),
		"tick ":                labels(func(s *statement) any { return s.v.Tick }),
		"leader ":              labels(func(s *statement) any { return "★ " + s.nodesWhere(leads, " ") }),
		"election ":            labels(func(s *statement) any { return s.nodesWhere(isCandidate, " ") }),
		"term ":                term,
		" of %d":               fact(namesNewestStep),
		"others reached term ": fact(func(s *statement) bool { return s.leader().Term < headerTerm(s) && term.holds(s) }),
		" in term %d":          fact(func(s *statement) bool { return s.leader().Term == s.number(0) }),
		"no leader":            fact(func(s *statement) bool { return s.leader() == nil }),
		"leaders ": fact(func(s *statement) bool {
			all := func(separator string) bool {
				return labels(func(*statement) any { return s.nodesWhere(leads, separator) }).holds(s)
			}
			return len(leaderTerms(s)) > 1 && (all(" ") || all(", "))
		}),
		" in terms %s: allowed": general("section 5.2: at most one leader in a term", func(s *statement) bool {
			terms := leaderTerms(s)
			return s.text(0) == strings.Join(terms, ", ") && len(slices.Compact(slices.Sorted(slices.Values(terms)))) == len(terms)
		}),
	}.and(
		wording("%s: %s", ", ", "all panes", "ticks: ", "ring", "▮▮ paused ", "▮▮ paused", "▶ playing ", "▶ running",
			"raftviz needs a window of at least %d×%d characters."),
		elsewhere("time unknown", "leader unknown", "? leader unknown", "no violation", " since tick %d", " since %s"),
	)
}

// violatedProperties returns the number of properties that events have reported as violated up to the moment.
func violatedProperties(s *statement) int {
	properties := map[view.Property]bool{}
	s.lastEvent(func(e *view.Event) bool {
		if e.Kind == view.Violated {
			properties[e.Violation().Property] = true
		}
		return false
	})
	return len(properties)
}

func headerSafetyChecks() checks {
	breached := func(s *statement) bool {
		e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Breached })
		return e != nil
	}
	return checks{
		"✓ safe":        fact(func(s *statement) bool { return violatedProperties(s) == 0 }),
		"! not Raft":    fact((*statement).lacksRule),
		"✗ violated":    fact(func(s *statement) bool { return violatedProperties(s) == 1 }),
		"✗ %d violated": fact(func(s *statement) bool { return violatedProperties(s) == s.int(0) }),
		"! breach":      fact(breached),
		"! breach of %v": fact(func(s *statement) bool {
			return breached(s) && slices.ContainsFunc(s.lab.History.Breaches(s.at), func(b *view.Breach) bool { return b.Obligation == s.args[0] })
		}),
	}.and(onlyOfPrograms(headerProgramChecks()))
}

func headerTroubleChecks() checks {
	noneLeads := fact(func(s *statement) bool {
		hasLedLately := func(x *view.Step) bool { return x.Leader() != 0 && x.Tick > s.v.Tick-4*s.electionTicks() }
		return !s.anyStep(0, s.at, hasLedLately)
	})
	noneSends := fact(func(s *statement) bool {
		return every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || !sends(n) })
	})
	return checks{
		// The header prints this text first, and shows it only if no other text fits better.
		"✗ quorum lost": fact(noVoterReachesMajority), " since step %d": fact(quorumLostSince),
		"! no node leads; try :why leader": noneLeads, "! no node leads": noneLeads,
		": no node is up": fact(noneUp), "✗ no node is up": fact(noneUp),
		"✗ no Ready loop sends messages": noneSends, "✗ no node sends": noneSends,
		"no stage send on %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool { return !sends(s.v.Node(id)) })
		}),
		":%s missing": fact(func(s *statement) bool {
			missesAll := func(n *view.Node) bool {
				return n.Up && every(s.nodeIDs(0), func(id view.NodeID) bool { return !arrives(s.v, n.ID, id) || !arrives(s.v, id, n.ID) })
			}
			l := s.leader() // the header names it, so it is not missing while it runs and sends
			blamesLeader := l != nil && slices.Contains(s.nodeIDs(0), l.ID) && l.Up && l.Loop.Has(view.Send) && arrives(s.v, l.ID, l.ID)
			return slices.ContainsFunc(s.v.Nodes, missesAll) && !blamesLeader
		}),
		":%s cut off": fact(func(s *statement) bool {
			isCutFromAll := func(n *view.Node) bool {
				return n.Up && every(s.nodeIDs(0), func(id view.NodeID) bool { return isCut(s.v, n.ID, id) || isCut(s.v, id, n.ID) })
			}
			return s.eachNode(0, isUp) && slices.ContainsFunc(s.v.Nodes, isCutFromAll)
		}),
		"! %v cannot commit: %s": prediction(func(s *statement) bool { return s.obstacleHolds(1) && s.cannotCommit(s.node(0)) }),
		"! %v cannot commit":     prediction(func(s *statement) bool { return s.cannotCommit(s.node(0)) }),
		"! %v cannot commit: %s missing": prediction(func(s *statement) bool {
			return s.cannotCommit(s.node(0)) && every(s.nodeIDs(1), func(id view.NodeID) bool { return !acknowledges(s.v, s.nodeID(0), id) })
		}),
		"! %v is stalled":   fact(func(s *statement) bool { return leads(s.node(0)) && s.node(0).StalledTicks > 0 }),
		"! %v refuses puts": prediction(func(s *statement) bool { return s.refusesPut(s.nodeID(0)) }),
	}
}
