package diagnose

import (
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// revival is the repair that gives a database to each member that has only a whole WAL.
type revival struct {
	steps []*say.Text
	// newest is the revived member with the newest log, nil if no member can be revived.
	newest *evidence.Data
	// starters are the members that can start afterwards.
	starters []view.NodeID
	// elects is set if they have a quorum, and only a member with all committed entries of newest can win.
	elects bool
	// needed is set if the intact members alone have no quorum.
	needed bool
}

func revivalOf(e *evidence.Evidence) (r revival) {
	sources, config := sourcesOf(e), e.Newest().Config
	for _, s := range sources {
		if config != nil && !config.Has(s.ID) {
			continue
		}
		h, d := s.Holds(sources), e.Member(s.ID).Data
		step := h.Revival()
		if step != nil {
			r.steps, r.newest = append(r.steps, step), withNewerLog(r.newest, d)
		}
		if step != nil || h.Way == repair.AsItIs {
			r.starters = append(r.starters, s.ID)
		}
	}
	if r.newest == nil || config == nil {
		return r
	}
	quorum := func(is func(*evidence.Data) bool) bool {
		return config.Majority(func(id view.NodeID) bool { return slices.Contains(r.starters, id) && is(e.Member(id).Data) })
	}
	isBehind := func(d *evidence.Data) bool {
		at := differsAt(d.Log, r.newest.Log)
		return d.Log.Last() < r.newest.Committed() || at > 0 && at <= r.newest.Committed()
	}
	historiesDiffer := slices.ContainsFunc(r.starters, func(id view.NodeID) bool {
		d := e.Member(id).Data
		at := differsAt(d.Log, r.newest.Log)
		return at > 0 && at <= d.Committed() // newest could win, and would replace a committed entry
	})
	r.elects = quorum(func(*evidence.Data) bool { return true }) && !quorum(isBehind) && !historiesDiffer
	r.needed = !quorum(isIntact)
	return r
}

// withNewerLog returns b if a is nil or has an older log, and otherwise a.
func withNewerLog(a, b *evidence.Data) *evidence.Data {
	if a == nil || b.Log.NewerThan(a.Log) {
		return b
	}
	return a
}

// reach returns the last index that the repair keeps. Without an election, it needs --force-new-cluster.
func (r revival) reach() uint64 {
	if r.elects {
		return r.newest.Log.Last()
	}
	return sourceOf(r.newest).Forced().Last()
}

func (r revival) advice() []*say.Text {
	end := say.New("start no member yet: these files do not ensure a leader with this data. Open the changed directories again, and try the rest of the repair with `raftviz open --lab DIR...`")
	if r.elects {
		end = say.New("then start %s with the usual flags", say.Join(r.starters, ", "))
	}
	return slices.Concat(texts(say.New("stop all members")), r.steps, texts(end))
}

// alternativeTo says how a member can start without being replaced. It returns nil if no way is known, or if the intact
// members have a quorum.
func (h *history) alternativeTo(id view.NodeID) []*say.Text {
	m := h.Member(id)
	if m == nil || m.Data == nil {
		return nil
	}
	step := sourceOf(m.Data).Holds(sourcesOf(h.Evidence)).Revival()
	if step == nil || !revivalOf(h.Evidence).needed {
		return nil
	}
	return texts(say.New("%v need not be replaced, because its WAL is whole. Stop it. Then, %s. Start it with the usual flags", id, step))
}
