package diagnose

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// changeRefusal begins the error of a member that skips a committed membership change (applyConfChange in
// server/etcdserver/server.go). Usually each member skips it, and the membership stays the same.
const changeRefusal = "Validation on configuration change failed"

// sameRefusal is the time within which the refusals of two members can be those of the same entry.
const sameRefusal = 60 * facts.Second

// refusedChanges finds the members that refused a membership change which another member applied. It is certain: at the same
// time, one logs only the refusal, and the other only the change.
func refusedChanges(h *history) (all []Incident) {
	if h.OtherProgram {
		return nil // only etcd has this line
	}
	for _, refusal := range h.All(evidence.UnknownError) {
		if !h.refusesChange(refusal) || h.Replays(refusal) {
			continue
		}
		if i := slices.IndexFunc(h.Changes, func(c facts.Change) bool { return h.isRefusedIn(c, refusal) }); i >= 0 {
			all = append(all, h.refusedChange(h.Changes[i], refusal))
		}
	}
	return all
}

func (h *history) refusesChange(line int) bool {
	return h.Is(line, evidence.UnknownError) && strings.HasPrefix(h.Text(line).Reason, changeRefusal)
}

// isRefusedIn reports whether a line refuses the change that another member has applied.
func (h *history) isRefusedIn(c facts.Change, refusal int) bool {
	refuser, applier, at := h.LifeOf(refusal), h.LifeOf(c.Line), h.Time(c.Line)
	isSimultaneous := max(at-h.Time(refusal), h.Time(refusal)-at) <= settling
	bothRefuse := slices.ContainsFunc(h.During(applier, at-sameRefusal, at+sameRefusal), h.refusesChange)
	bothApply := slices.ContainsFunc(refuser.Lines, func(i int) bool { return h.Is(i, c.Kind) && h.Lines[i].Peer == c.Member })
	return isSimultaneous && refuser.History == applier.History && !bothRefuse && !bothApply
}

func (h *history) refusedChange(c facts.Change, refusal int) Incident {
	id, other := h.Lines[refusal].Member, h.Lines[c.Line].Member
	in := Incident{
		Cause: InconsistentData, Member: id, Begin: h.Time(refusal), weight: lasting, status: unsettled,
		Headline:    say.New("the members disagree about the membership: at %v, %v refused a change that %v applied", h.at(refusal), id, other),
		Explanation: say.New("each member checks a committed change on its own. Different flags, versions or stored members can give different results, and raft does not repair this"),
		Because:     []Reason{h.quote(refusal), {say.New("%v applied a change of the member %s at %v", other, hexID(c.Member), h.at(c.Line)), h.source(c.Line)}},
		LookAt:      texts(say.New("`etcdctl member list` with the endpoint of each member alone, and whether their versions and flags such as --max-learners are the same")),
	}
	if h.LifeAt(id, facts.Forever) == h.LifeOf(refusal) && !h.hasLaterChange(c) {
		in.status = ongoing
	}
	return in
}

// hasLaterChange reports whether the membership was changed again after a change. That can end a disagreement.
func (h *history) hasLaterChange(c facts.Change) bool {
	return slices.ContainsFunc(h.Changes, func(later facts.Change) bool { return later.Line > c.Line })
}
