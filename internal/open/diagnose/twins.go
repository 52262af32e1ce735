package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// sharedID is the cause for two processes or directories with one member ID.
const sharedID Cause = "shared-id"

var whyTwinsHarm = say.New("the ID is in the WAL, so a copy of a data directory has it too. The others take both processes for one member, and count the votes and acknowledgements of each")

// twinProcesses finds the members that were started from the files of another one. It is certain if their own log shows
// both IDs.
func twinProcesses(h *history) (all []Incident) {
	for _, t := range h.Twins {
		start := h.startOf(t)
		if start < 0 {
			continue
		}
		in := Incident{
			Cause: sharedID, Probable: t.Probable, Member: t.Host, Begin: h.Time(start), weight: grave, Explanation: whyTwinsHarm, affected: h.everyone(),
			Because: []Reason{{say.New("%v started with the ID %s", t.Host, hexID(t.ID)), []view.Source{t.Place}}}, Fix: texts(keepAllCopies),
		}
		in.Headline = in.hedged(say.New("two processes have one ID: %v was started at %v from a copy of the data directory of %v", t.Host, h.clock(in.Begin), t.ID))
		if t.Original.File != "" {
			in.Because = append(in.Because, Reason{say.New("%v has the same ID", t.ID), []view.Source{t.Original}})
		}
		p := h.LifeOf(start)
		if next := h.nextGood[p]; next != nil {
			in.End, in.status, in.weight, in.Fix = next.From, over, harmful, nil
		}
		if p.Previous != nil { // the others have missed the member since then
			in.span = facts.Span{From: p.Previous.To, To: cmp.Or(in.End, facts.Forever)}
		}
		in.suspect(t.Host, !t.Probable)
		all = append(all, in)
	}
	return all
}

// startOf returns the line at the Place of a twin, -1 for a directory.
func (h *history) startOf(t repair.Twin) int {
	return slices.IndexFunc(h.Lines, func(l evidence.Line) bool {
		return int(l.Number) == t.Place.Line && h.Files[l.File].Path == t.Place.File
	})
}

// hasTwin reports whether the member that wrote a line has probably shared its ID with another process.
func (h *history) hasTwin(line int) bool {
	p := h.LifeOf(line)
	sharesID := func(t repair.Twin) bool {
		start := h.startOf(t)
		isOriginal, isCopy := t.ID == p.Member && start < line, t.Host == p.Member && p.Lines[0] <= start
		return start >= 0 && (isOriginal || isCopy)
	}
	isMismatch := func(i int) bool { return facts.IsIDMismatch(&h.Lines[i]) } // a file without hosts has the lines of both
	return slices.ContainsFunc(h.Twins, sharesID) || slices.ContainsFunc(p.Lines, isMismatch)
}

// twinDirectories returns an incident for each directory that is not compared, because another one has its ID.
func twinDirectories(h *history) (all []Incident) {
	for _, t := range h.Twins {
		if t.Log == nil {
			continue
		}
		end := position(t.Log.Term(t.Log.Last()), t.Log.Last())
		in := Incident{
			Cause: sharedID, Member: t.Host, weight: grave, Explanation: whyTwinsHarm,
			Headline: say.New("two data directories have one ID: that of %v is a copy of that of %v", t.Host, t.ID),
			Because:  []Reason{{Text: say.New("%s has the ID %s, and its log ends with %s", t.Place.File, hexID(t.ID), end)}},
		}
		if t.Original.File != "" {
			in.Because = append(in.Because, Reason{Text: say.New("%s has the same ID. The report compares only this one", t.Original.File)})
		}
		if t.Host == 0 {
			in.weight, in.Headline = notice, say.New("two data directories have the ID of %v: one is a backup, or a copy on another host", t.ID)
			in.LookAt = texts(say.New("where each comes from. Leave out a backup. Otherwise name each directory after the member on whose host it is, and open the logs too"))
		} else {
			in.Fix = texts(keepAllCopies)
			in.suspect(t.Host, true)
		}
		all = append(all, in)
	}
	return all
}

// hasCopiedDirectory reports whether the directory of a member was opened, and has the ID of another one.
func hasCopiedDirectory(e *evidence.Evidence, id view.NodeID) bool {
	return slices.ContainsFunc(e.Twins, func(t repair.Twin) bool { return t.Host == id && t.Log != nil })
}
