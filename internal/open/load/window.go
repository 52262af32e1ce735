package load

import (
	"cmp"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/walltime"
	"raftviz/internal/open/logs"
)

// window is the time that --since and --until select. A limit without a text is open.
type window struct{ since, until walltime.Moment }

func parseWindow(o Options) (w window, err error) {
	if w.since, err = parseLimit("--since", o.Since, 0); err != nil {
		return w, err
	}
	if w.until, err = parseLimit("--until", o.Until, walltime.Day-1); err != nil {
		return w, err
	}
	if w.since.Dated && o.Until != "" && !w.until.Dated {
		w.until.At, w.until.Dated = w.since.At-w.since.At%walltime.Day+w.until.At, true
	}
	if o.Until != "" && w.since.At > w.until.At {
		return w, say.Errorf("open: --since is later than --until; give the earlier time first")
	}
	return w, nil
}

// parseLimit parses the value of a flag. clock is the time of the day for a date alone.
func parseLimit(flag, text string, clock int64) (walltime.Moment, error) {
	m, ok := walltime.Parse(text)
	if t, err := time.Parse(time.DateOnly, text); err == nil {
		m, ok = walltime.Moment{Text: text, At: t.UnixNano() + clock, Dated: true}, true
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04:05Z0700", "2006-01-02T15:04Z07:00"} {
		if t, err := time.Parse(layout, strings.Replace(text, " ", "T", 1)); err == nil {
			m, ok = walltime.Moment{Text: text, At: t.UnixNano(), Dated: true}, true
		}
	}
	if text != "" && !ok || m.Dated && (text < "1970" || text > "2262") { // other years do not fit into a time
		return m, say.Errorf("open: %s %q is not a time; write 16:37, 2026-12-17 or 2026-12-17T16:37:19 in UTC, or 2026-12-17T16:37:19+02:00", flag, text)
	}
	return m, nil
}

// keep returns the function for logs.Options.Keep.
func (w window) keep() func(int64) bool {
	if w == (window{}) {
		return nil
	}
	compare := func(at int64, limit walltime.Moment) int {
		if !limit.Dated {
			at %= walltime.Day
		}
		return cmp.Compare(at, limit.At)
	}
	return func(at int64) bool {
		return at != 0 && compare(at, w.since) >= 0 && (w.until.Text == "" || compare(at, w.until) <= 0)
	}
}

// check returns an error if the window has selected nothing, or the same hours of several days.
func (w window) check(all []*logs.Log) error {
	var first, last int64
	for _, l := range all {
		if len(l.Lines) > 0 {
			first, last = min(cmp.Or(first, l.File.First), l.File.First), max(last, l.File.Last)
		}
	}
	if w != (window{}) && last == 0 {
		return say.Errorf("open: no line of etcd or raft is in the time that --since and --until select; times are in UTC")
	}
	for _, limit := range []walltime.Moment{w.since, w.until} {
		if limit.Text != "" && !limit.Dated && walltime.Date(first) != walltime.Date(last) {
			return say.Errorf("open: the time %s is ambiguous, because the logs cover several days; add the date, as in %s", limit.Text, walltime.Date(last)+"T"+limit.Text)
		}
	}
	return nil
}
