package steplog

import "raftviz/cluster/view"

// ChangeTiming returns the Timing of the current step and the later ones, which no earlier step shares.
func (r *Recorder) ChangeTiming() *view.Timing {
	r.timing, r.inRound, r.otherAnswer = new(*r.timing), nil, nil
	return r.timing
}

// NotePromotions adds the promotions that a node has not applied yet to the Timing.
func (r *Recorder) NotePromotions(n *view.Node) {
	if all := r.timing.Promotions.With(n); all != r.timing.Promotions {
		r.ChangeTiming().Promotions = all
	}
}

// timingOf returns the Timing of the current step.
func (r *Recorder) timingOf(s *view.Step, ticked view.NodeID) *view.Timing {
	timing := r.timingAfter(ticked)
	if rd := stageless(s); rd != nil && timing != nil {
		timing = new(*timing)
		timing.Stageless = rd
	}
	return timing
}

// timingAfter returns the Timing of a step in which the round of ticks has got to a node.
func (r *Recorder) timingAfter(ticked view.NodeID) *view.Timing {
	if ticked == 0 || r.timing == nil {
		return r.timing
	}
	if r.inRound == nil {
		r.inRound = map[view.NodeID]*view.Timing{}
	}
	if r.inRound[ticked] == nil {
		r.inRound[ticked] = new(*r.timing)
		r.inRound[ticked].Ticked = ticked
	}
	return r.inRound[ticked]
}

// stageless returns the value of Timing.Stageless for a step.
func stageless(s *view.Step) *view.StagelessReady {
	if s.Kind != view.KindTake || len(s.Events) == 0 {
		return nil
	}
	if rd := s.Events[0].Ready(); rd != nil && len(rd.Plan) == 0 && !rd.Foreign {
		return &view.StagelessReady{Node: s.Node, Ready: rd}
	}
	return nil
}
