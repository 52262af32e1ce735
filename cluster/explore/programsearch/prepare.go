package programsearch

import (
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has what comes before the runs with faults.

// prepare fills the profile, and runs the plain build. It returns false if the program does not work even without faults.
func (s *search) prepare(p *debuggee.Program) bool {
	if !s.learnBasics() {
		return false
	}
	s.tally.list(s.profile.requests)
	findings := say.Each(s.profile.furtherParts(s.Faults), s.learn)
	if s.ctx.Err() != nil {
		return false
	}
	learnt := s.profile.learnt()
	success, failure := s.runPlain(p)
	if s.ctx.Err() != nil {
		return false
	}
	if success != nil {
		learnt = slices.Insert(learnt, 0, success)
	}
	s.locked(func() error { return s.Learnt(learnt) })
	if failure != nil {
		s.report(plainBug(s.Seed, failure))
	}
	for _, f := range findings {
		if f != nil {
			s.pursue(f, nil)
		}
	}
	return true
}

// learnBasics learns what a put and a read do. It returns false if that has ended the search.
func (s *search) learnBasics() bool {
	for { // the second round is patient
		f := s.learn((*programRun).learnKeys)
		if f == nil {
			return s.ctx.Err() == nil
		}
		if s.Safety && f.Property == view.NoProperty {
			s.fail(say.Errorf("the program fails without a fault: %s; search without --safety first", f.detail))
			return false
		}
		if bug := s.replayed(s.shrink(f)); bug != nil {
			s.report(bug)
			return false
		}
	}
}

// furtherParts returns what is left to learn after the basics. A finding ends a part, so each can have its own.
func (p *profile) furtherParts(faults explore.Faults) []func(*programRun) {
	parts := []func(*programRun){(*programRun).learnThreshold, (*programRun).learnMembers}
	if p.hasKeys {
		parts = append(parts, (*programRun).learnFollowersPut)
	}
	if p.forms.Read.Exists() {
		parts = append(parts, (*programRun).learnFollowersRead)
	}
	if len(p.requests) > 0 {
		parts = append(parts, (*programRun).learnOwnRequests, (*programRun).learnOwnAtFollower)
	}
	if faults.Any(explore.Partition) {
		parts = append(parts, (*programRun).learnRetries)
	}
	return parts
}

// runPlain runs the plain build. Both results are nil if that cannot show anything that the search asks for.
func (s *search) runPlain(p *debuggee.Program) (success, failure *say.Text) {
	var err error
	switch {
	case s.Safety || s.profile.change == nil:
		return nil, nil
	case s.profile.replacesValue:
		success = say.New("the plain build commits a put on loopback, with its real transport")
		failure, err = p.RunPlain(s.ctx, s.Nodes)
	default:
		success = say.New("the plain build shows the effect of a write on loopback, with its real transport")
		failure, err = p.RunPlainWith(s.ctx, s.Nodes, s.profile.change)
	}
	if s.fail(err); failure != nil {
		return nil, failure
	}
	return success, nil
}

func plainBug(seed uint64, failure *say.Text) *Bug {
	return &Bug{Seed: seed, Kind: "plain-build", Title: say.Word("The program commits no put by itself"), Story: []harmstory.Sentence{
		{Text: say.New("Its plain build was started on loopback, but %s.", failure)},
		{Text: say.New("Under raftviz it commits, but there raftviz ticks raft and carries the messages. Look at its calls of Tick, and at the URLs and the server of its transport.")},
	}}
}

// learn runs one part of the profile on a new cluster, and returns its finding.
func (s *search) learn(part func(*programRun)) *finding {
	o := s.Options
	o.Steps = maxRunSteps
	c := s.criteria()
	c.safety = false // nothing can be learnt after a harm
	r := newRun(o, c, s.profile, s.Seed)
	if r.lab != nil {
		if r.recover(); r.isReady() {
			part(r)
			s.tally.addRepeats(r)
		} else if r.GoesOn() {
			r.Err = say.Errorf("the nodes do not come to rest, even without faults; raftviz debug shows what they do")
		}
	}
	f, err := r.end()
	if exit := f.exit(); exit.LacksFile() {
		err = debuggee.WithFolderHint(say.Errorf("%v stops without a fault: %w", f.Node, exit))
	}
	if s.fail(err); s.ctx.Err() != nil || f == nil || f.kind == onlyBreach { // the runs meet a breach again, and know its aim
		return nil
	}
	s.worked()
	f.Seed = s.Seed
	return f
}
