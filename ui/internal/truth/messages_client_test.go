package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// clientRowHas reports whether the client's track has a label, and is joined to the line of the node that was asked.
func (s *statement) clientRowHas(label string, r *view.Request) bool {
	const uncut = 20
	return slices.ContainsFunc(s.rowsWith(label[:min(len(label), uncut)]), func(row string) bool {
		return strings.Contains(row, "client") && s.joinsLine(row, r.Node)
	})
}

// lastRequestWith returns the newest event of one of the kinds, and its request.
func (s *statement) lastRequestWith(kinds ...view.EventKind) (*view.Event, *view.Request) {
	e, _ := s.lastEvent(func(e *view.Event) bool { return slices.Contains(kinds, e.Kind) })
	return e, e.Request()
}

// lastRefusal returns the reason why the newest request was refused at once, and the request. The reason is nil if it was not.
func (s *statement) lastRefusal() (*say.Text, *view.Request) {
	for at := s.at; ; at-- {
		if step := s.step(at); step.Kind == view.KindRequest {
			steps := []*view.Step{step}
			if e := eventIn(steps, step.Node, view.Refused); e != nil {
				r := &view.Request{Node: step.Node}
				if asked := eventIn(steps, step.Node, view.Proposed); asked != nil {
					r = asked.Request()
				}
				return e.Reason, r
			}
		}
	}
}

func clientChecks() checks {
	isShown := func(s *statement, open *view.Request) bool {
		r, _ := s.waitingRequest(open.ID)
		return r != nil && !r.NoWait && s.clientRowHas(r.Asks(), r)
	}
	shownWaits := func(s *statement) bool {
		return slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool { return isShown(s, r) })
	}
	atOthers := func(s *statement, clients int) bool {
		row := s.rowsWith("")[1] // below the boxes
		drawn := s.v.Where(func(n *view.Node) bool { return s.joinsLine(row, n.ID) })
		return len(drawn) == 1 && clients == count(s.v.Requests, func(open *view.Request) bool {
			r, _ := s.waitingRequest(open.ID)
			return r != nil && !r.NoWait && r.Node != drawn[0]
		})
	}
	return checks{
		"1 client waits at another node": fact(func(s *statement) bool { return atOthers(s, 1) }),
		"%d clients wait at other nodes": fact(func(s *statement) bool { return atOthers(s, s.int(0)) }),

		"client asks": fact(func(s *statement) bool {
			_, r := s.lastRequestWith(view.Proposed)
			return r.Step == s.at && s.clientRowHas(r.Asks(), r)
		}),
		"client waits": fact(shownWaits),
		"%d clients wait": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Requests, func(shown *view.Request) bool {
				return isShown(s, shown) && s.int(0) == count(s.v.Requests, func(r *view.Request) bool { return !r.NoWait && r.Node == shown.Node })
			})
		}),
		"client waits; the put %s": fact(shownWaits),
		"client has its answer": fact(func(s *statement) bool {
			_, r := s.lastRequestWith(view.Acknowledged, view.Got)
			if r.Kind == view.PutRequest {
				return s.clientRowHas("✓ "+r.Asks(), r)
			}
			return s.clientRowHas("✓ "+r.Answer().String(), r) && !s.missesAcknowledgedPut(r)
		}),
		"client was refused": fact(func(s *statement) bool {
			_, r := s.lastRefusal()
			return s.clientRowHas("✗ "+r.Asks(), r)
		}),
		"client was refused: %s": fact(func(s *statement) bool { why, _ := s.lastRefusal(); return why.String() == s.text(0) }),
		"client gets no answer": fact(func(s *statement) bool {
			_, r := s.lastRequestWith(view.Abandoned)
			return s.clientRowHas(r.Asks(), r)
		}),
		"client gets no answer: %s": fact(func(s *statement) bool {
			e, _ := s.lastRequestWith(view.Abandoned)
			return e.Reason.String() == s.text(0)
		}),
	}.and(wording("client"), elsewhere("client gets an error", "client gets an error: %s")) // see programChecks
}
