package diagnose

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// unexplained is an error that no rule knows, or a warning that belongs to no incident. Errors that differ only in
// numbers count as one.
type unexplained struct {
	// Text and Line are those of the last one.
	Text  string `json:"text"`
	Count int    `json:"count"`
	Line  string `json:"line"`
	last  int
	// meaning is Text in any language. It is nil for an unknown error.
	meaning *say.Text
}

// maxQuoted is the number of the most frequent unknown errors that the report quotes, and also that of the last ones.
const maxQuoted = 3

var alarmName = regexp.MustCompile(`NOSPACE|CORRUPT`)

// unexplainedErrors returns the most frequent and the last unknown errors that no incident quotes, and all that name an
// alarm. They are sorted by time.
func (h *history) unexplainedErrors(lines []int, incidents []Incident) []unexplained {
	quoted, byShape := map[view.Source]bool{}, map[uint64]unexplained{}
	for _, in := range incidents {
		if len(in.Because) > 0 && len(in.Because[0].Lines) > 0 {
			quoted[in.Because[0].Lines[0]] = true
		}
		for _, i := range in.explainedErrors {
			quoted[h.Source(&h.Lines[i])] = true
		}
	}
	for _, i := range lines {
		if l := &h.Lines[i]; !quoted[h.Source(l)] && !h.announcesFatal(i) {
			byShape[l.Index] = unexplained{Count: byShape[l.Index].Count + int(l.Count), last: i}
		}
	}
	byTime := func(a, b unexplained) int { return cmp.Compare(a.last, b.last) }
	all := slices.SortedFunc(maps.Values(byShape), byTime)
	if older := len(all) - maxQuoted; older > maxQuoted {
		slices.SortStableFunc(all[:older], func(a, b unexplained) int { return cmp.Compare(b.Count, a.Count) })
		alarms := slices.DeleteFunc(slices.Clone(all[maxQuoted:older]), func(u unexplained) bool { return !alarmName.MatchString(h.Text(u.last).Reason) })
		all = slices.Replace(all, maxQuoted, older, alarms...)
		slices.SortFunc(all, byTime)
	}
	for i, u := range all {
		all[i].Text, all[i].Line = h.reason(u.last), h.source(u.last)[0].String()
	}
	return all
}

// announcesFatal reports whether the next line is fatal and ends with the same error.
func (h *history) announcesFatal(i int) bool {
	fatal := h.LifeOf(i).Fatal
	_, reason, ok := strings.Cut(h.Text(i).Reason, ": ")
	return ok && fatal != facts.None && h.Lines[fatal].Number == h.Lines[i].Number+1 && strings.HasSuffix(h.Text(fatal).Reason, reason)
}

// shortDelays returns a sentence about the delays that were too short for an incident, nil if there were none.
func (r *Report) shortDelays() *say.Text {
	var count uint64
	var longest int64
	for i := range r.Evidence.Lines {
		if l := &r.Evidence.Lines[i]; l.Kind == evidence.SlowApply || l.Kind == evidence.SlowHeartbeat {
			count, longest = count+l.Count, max(longest, l.Took)
		}
	}
	if count == 0 {
		return nil
	}
	return say.New("warnings about late heartbeats or slow requests: %d, of at most %v", count, rounded(longest))
}

func (r *Report) lineCounts() (total, understood int) {
	for _, f := range r.Evidence.Files {
		total, understood = total+f.Lines, understood+f.Understood
	}
	return total, understood
}

// lineNotes says how many lines were understood, and quotes the errors that were not.
func (r *Report) lineNotes() []*say.Text {
	total, understood := r.lineCounts()
	switch {
	case total == 0:
		return nil
	case len(r.unexplained) == 0:
		return texts(say.New("raftviz understood %d of %d lines, and found no other error.", understood, total))
	}
	return append(texts(say.New("raftviz understood %d of %d lines. These are the most frequent and the last errors that it cannot explain:", understood, total)),
		say.Each(r.unexplained, func(u unexplained) *say.Text {
			return say.New("%d× %s (%s)", u.Count, say.Cut(u.Text, 3*width), u.Line)
		})...)
}
