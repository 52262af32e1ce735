package accuracy

import (
	"slices"
	"strings"
	"time"
)

// kind says what a report may say about a kind of action. Causes are separated by spaces.
type kind struct {
	// names are the causes that name the action. If there are none, a report does not have to mention it.
	names string
	// also are causes that are true too, but do not name it.
	also        string
	maintenance bool
	// ruins is set if it is right to delete the member's data afterwards.
	ruins bool
}

var kinds = map[string]kind{
	"kill":              {names: "killed"},
	"pause":             {names: "stalled-process"},
	"slow-disk":         {names: "slow-disk", also: "stalled-process"},
	"busy-machine":      {also: "stalled-process slow-disk"},
	"cut":               {names: "network-cut", also: "lease"},
	"cut-from":          {names: "network-one-way network-cut lease"},
	"cut-to":            {names: "network-one-way network-cut lease"},
	"wrong-flag":        {names: "wrong-settings"},
	"address-in-use":    {names: "wrong-settings"},
	"no-permission":     {names: "wrong-settings"},
	"locked":            {names: "wrong-settings"},
	"wrong-certificate": {names: "certificates wrong-settings"},
	"peer-certificate":  {names: "certificates"},
	"peer-url":          {names: "wrong-settings", also: "membership-changed"},
	"too-old":           {names: "wrong-settings", also: "never-started"},
	"restore-one":       {names: "data-lost", also: "restored", ruins: true},
	"damage":            {names: "damaged-files", ruins: true},
	"lose-data":         {names: "data-lost", ruins: true},
	"start-removed":     {names: "removed-member", ruins: true},
	"other-cluster":     {names: "mixed-clusters", also: "data-lost", ruins: true},
	"corrupt":           {names: "inconsistent-data", ruins: true},
	"split-brain":       {names: "split-brain", also: "forced-new-cluster membership-changed", ruins: true},
	"force-new-cluster": {names: "forced-new-cluster", also: "membership-changed"},
	"restore":           {names: "restored", also: "transferred"},
	"never-start":       {names: "never-started", also: "membership-changed"},
	"fill":              {names: "no-space"},
	"stop":              {names: "stopped restarted", also: "transferred", maintenance: true},
	"prepare":           {also: "transferred", maintenance: true}, // a stop before another action
	"move-leader":       {names: "transferred", maintenance: true},
	"defragment":        {maintenance: true},
	"load":              {also: "slow-requests", maintenance: true},
	"wrong-password":    {maintenance: true},
	"move":              {names: "membership-changed", also: "transferred", maintenance: true},
	"add":               {also: "membership-changed", maintenance: true},
	"promote":           {also: "membership-changed", maintenance: true},
	"remove":            {also: "membership-changed removed-member", maintenance: true},
}

// vague are the causes that claim no reason. They are unknown at best.
const vague = "unknown unreachable exited"

func has(causes, cause string) bool { return slices.Contains(strings.Fields(causes), cause) }

// concerns reports whether the action can be blamed on a member at that time. A cut has two ends, but a member that
// has lost only one of its links is not to blame if the other end has lost several.
func (a *Action) concerns(member string, when Span) bool {
	return a.widened(0, aftermath).overlaps(when) && (is(member, a.Members...) || len(a.Others) <= len(a.Members) && is(member, a.Others...))
}

// caused reports whether a cause is true of a member at some time of the span.
func (t *Truth) caused(cause, member string, when Span) bool {
	recently := when.widened(aftermath, 0)
	ended := func(how string) bool {
		return t.lived(member, func(l Life) bool { return l.Ending == how && t.downAfter(l).overlaps(recently) })
	}
	switch cause {
	case "unknown":
		return true
	case "killed", "stopped":
		return ended(cause) || cause == "stopped" && t.did(when, member, "stop", "prepare", "restore", "move")
	case "panicked", "exited":
		return ended("exited")
	case "restarted":
		return t.lived(member, func(l Life) bool { return t.downAfter(l).End.Before(t.End) && t.downAfter(l).overlaps(recently) })
	case "unreachable":
		return t.impaired(member, recently)
	case "slow-requests":
		return t.impaired("", recently) || t.did(recently, "", "defragment", "move-leader", "fill", "load")
	case "quorum-lost":
		return t.impaired(member, recently) && t.lacksQuorum(when)
	case "higher-term":
		return t.saw(recently, func(s State) bool {
			return is(member, s.Member) && s.Leader == "0" && t.saw(s.widened(precision, 0), func(other State) bool { return other.Term < s.Term })
		}) || t.impaired(member, recently) && (t.Version == "3.4" || slices.Contains(t.Flags, "--pre-vote=false"))
	case "split-votes": // Elections failed although a majority could vote.
		return !t.lacksQuorum(when) && slices.ContainsFunc(t.outages(), when.overlaps) && t.saw(when, func(s State) bool { return len(t.leadersOf(s.Term)) == 0 })
	}
	return slices.ContainsFunc(t.Actions, func(a Action) bool {
		return has(kinds[a.Kind].names+" "+kinds[a.Kind].also, cause) && a.concerns(member, when)
	})
}

// downAfter returns the time between a life and the next one.
func (t *Truth) downAfter(l Life) Span {
	for _, next := range t.Lives {
		if next.Member == l.Member && next.Begin.After(l.Begin) {
			return Span{l.End, next.Begin}
		}
	}
	return Span{l.End, t.End}
}

// absent reports whether a member's process could not take part in its cluster at some time of the span.
func (t *Truth) absent(member string, when Span) bool {
	return t.lived(member, func(l Life) bool { return l.Ending != "" && t.downAfter(l).widened(0, precision).overlaps(when) }) ||
		t.did(when, member, "stop", "prepare", "pause", "slow-disk", "busy-machine", "locked", "never-start", "add", "remove", "start-removed", "other-cluster",
			"peer-certificate", "too-old", "move")
}

// impaired reports whether a member was absent, at a wrong address, or at either end of a cut link.
func (t *Truth) impaired(member string, when Span) bool {
	return t.absent(member, when) || t.did(when, member, "peer-url") || slices.ContainsFunc(t.Actions, func(a Action) bool {
		return len(a.Others) > 0 && a.overlaps(when) && is(member, slices.Concat(a.Members, a.Others)...)
	})
}

// lacksQuorum reports whether, at some moment, half of the voters were absent or cut off, and writes failed.
// An election alone is no loss of the quorum.
func (t *Truth) lacksQuorum(when Span) bool {
	voters := map[string]bool{}
	for _, name := range t.Names {
		if t.did(when, name, "never-start") || t.saw(Span{End: when.End}, func(s State) bool { return s.Member == name && !s.Learner }) {
			voters[name] = true
		}
	}
	outages := t.outages()
	for at := t.Ready; at.Before(t.End); at = at.Add(100 * time.Millisecond) {
		now, missing := Span{at, at}, 0
		if !now.overlaps(when.widened(electionTime, 0)) || !slices.ContainsFunc(outages, now.overlaps) {
			continue
		}
		for name := range voters {
			if t.absent(name, now) || t.did(now, name, "cut", "cut-from", "cut-to") {
				missing++
			}
		}
		if 2*missing >= len(voters) {
			return true
		}
	}
	return false
}

// leadersOf returns the members that were seen to lead a term. After a restore or a split there can be several.
func (t *Truth) leadersOf(term uint64) (names []string) {
	for _, s := range t.States {
		if s.Term == term && s.Leader != "0" {
			names = append(names, t.Names[s.Leader])
		}
	}
	return names
}

// mayDelete reports whether it is right to delete the data of a member. id can be "".
func (t *Truth) mayDelete(member, id string) bool {
	return slices.ContainsFunc(t.Actions, func(a Action) bool {
		if a.Kind == "remove" && id != "" { // The name may belong to a new member now.
			return is(member, a.Members...) && t.saw(Span{End: a.Begin}, func(s State) bool { return s.ID == id })
		}
		return kinds[a.Kind].ruins && is(member, a.Members...)
	})
}
