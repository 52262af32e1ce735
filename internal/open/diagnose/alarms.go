package diagnose

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

var (
	compareHashes     = say.New("`etcdctl endpoint hashkv --cluster`. The member whose hash differs from the majority has the wrong data")
	listAlarms        = say.New("`etcdctl alarm list`. etcd 3.6 and later do not log that an alarm is disarmed")
	whyNoSpace        = say.New("the database of a member has reached --quota-backend-bytes. The cluster refuses all writes until there is space again and the alarm is disarmed")
	defragment        = say.New("run `etcdctl compact REVISION`, then `etcdctl defrag` for one member after the other, and then `etcdctl alarm disarm`")
	defragmentLearner = say.New("if there is a learner, stop it before the disarm, and run `etcdutl defrag --data-dir DIR` (3.4: etcdctl). Otherwise it raises the alarm again")
	makeRoom          = say.New("a compaction frees only old revisions. If the present keys fill the quota, first delete some, or restart each member with a higher --quota-backend-bytes. Otherwise the alarm returns")
	freeSpace         = texts(
		defragment, makeRoom, defragmentLearner,
		say.New("set --auto-compaction-retention, which removes old revisions"),
	)
)

// alarms finds etcd's alarms. They are certain: a member raised one, or refused a request because of it.
func alarms(h *history) (all []Incident) {
	for _, a := range h.Alarms {
		first, end := a.Lines[0], last(a.Lines)
		in := Incident{
			Cause: NoSpace, Begin: h.Time(first), weight: grave, status: h.alarmStatus(a),
			Headline:    say.New("the alarm %s was active at %v, and the cluster refused writes", a.Name, h.clock(h.Time(first))),
			Explanation: whyNoSpace, LookAt: texts(listAlarms), Fix: freeSpace,
			Because: []Reason{{say.New("the logs show the alarm until %v", h.at(end)), h.source(first, end)}},
		}
		if i := h.First(a.Lines, evidence.NoSpace); i != facts.None {
			in.Member = h.Lines[i].Member
		}
		if a.Name == "CORRUPT" {
			in.Cause, in.LookAt = InconsistentData, texts(compareHashes)
			in.Explanation = say.New("the members have different data. The alarm does not always name the member with the wrong data")
			in.Fix = texts(keepAllCopies, say.New("find the member with the wrong data before you replace one or disarm the alarm"))
		}
		if i := h.First(a.Lines, evidence.HashDiffers); i != facts.None && h.Lines[i].Peer != 0 {
			in.Because = append(in.Because, Reason{say.New("the data of %v and %v differs", h.Lines[i].Member, h.Lines[i].Peer), h.source(i)})
		}
		if i := a.Disarmed; i != facts.None {
			in.End, in.weight, in.LookAt, in.Fix = h.Time(i), repeated, nil, nil
			in.Because = append(in.Because, Reason{say.New("the alarm was disarmed at %v", h.at(i)), h.source(i)})
		} else if i := a.Defragmented; i != facts.None {
			in.End, in.weight, in.Fix = h.Time(i), repeated, in.Fix[1:]
			in.Headline = say.New("%s: probably, this was repaired at %v", in.Headline, h.clock(in.End))
			in.Because = append(in.Because, Reason{say.New("%v was defragmented at %v, and no write failed after that", h.Lines[i].Member, h.at(i)), h.source(i)})
		} else if a.Futile != facts.None {
			h.describeFutile(&in, a.Futile)
		}
		all = append(all, in)
	}
	return all
}

// describeFutile replaces the usual repair of NOSPACE, because the defragmentation in a line has not helped.
func (h *history) describeFutile(in *Incident, line int) {
	l := &h.Lines[line]
	result := say.New("%v was defragmented at %v, but the alarm returned", l.Member, h.at(line))
	if l.Count > 0 {
		result = say.New("the defragmentation of %v at %v freed almost nothing: %d of %d bytes", l.Member, h.at(line), l.Index, l.Count+l.Index)
	}
	in.Because = append(in.Because, Reason{result, h.source(line)})
	in.Fix = texts(
		say.New("restart each member with a higher --quota-backend-bytes, and then run `etcdctl alarm disarm`"),
		say.New("or delete keys that you do not need. Their space is free only after a new compaction and defragmentation; disarm the alarm after these"),
	)
	if compaction := h.First(h.During(h.LifeOf(line), in.Begin-longQuiet, h.Time(line)), evidence.Compacted); compaction == facts.None {
		in.LookAt = append(in.LookAt, say.New("whether `etcdctl compact REVISION` ran before the defragmentation. No line shows it, and without it old revisions keep their space"))
	}
}

// isClient reports whether a log with no ID only names alarms. It can be that of any program, and not of a member.
func (h *history) isClient(id view.NodeID) bool {
	p := h.LifeAt(id, facts.Forever)
	return p != nil && p.Previous == nil && hexID(id) == "" && !slices.ContainsFunc(p.Lines, func(i int) bool {
		return !h.Is(i, evidence.AlarmReported, evidence.UnknownError) || !alarmName.MatchString(h.Text(i).Reason)
	})
}

// alarmStatus says whether an alarm is active at the end of the logs. A version that logs that it raises an alarm also
// logs the end. For the others, only a recent failure proves it.
func (h *history) alarmStatus(a *facts.Alarm) status {
	raised := h.First(a.Lines, evidence.AlarmRaised)
	switch {
	case a.Disarmed != facts.None:
		return over
	case a.Defragmented != facts.None:
		return unsettled
	case h.End-h.Time(last(a.Lines)) < facts.Moment, raised != facts.None && h.LifeOf(raised).Verbose && h.End-h.LifeOf(raised).To < facts.Moment:
		return ongoing
	}
	return unsettled
}

// fullDatabases finds a database that is larger than its quota, if no line shows the alarm. etcd 3.6 and later can raise
// the alarm without logging it. The finding is probable, because etcd raises the alarm only at the next write.
func fullDatabases(h *history) []Incident {
	if slices.ContainsFunc(h.Alarms, func(a *facts.Alarm) bool { return a.Name == "NOSPACE" }) {
		return nil
	}
	quotaLines := map[*facts.Life]int{}
	for _, i := range h.All(evidence.Starting, evidence.Compacted) {
		l, p := &h.Lines[i], h.LifeOf(i)
		start, known := quotaLines[p]
		switch {
		case l.Count == 0:
		case l.Kind == evidence.Starting:
			quotaLines[p] = i
		case known && l.Count >= h.Lines[start].Count:
			return []Incident{{
				Cause: NoSpace, Probable: true, Member: p.Member, Begin: h.Time(i), weight: grave, status: unsettled,
				Headline:    say.New("the database of %v was full at %v: probably, the cluster refused writes", p.Member, h.clock(h.Time(i))),
				Explanation: whyNoSpace, LookAt: texts(listAlarms), Fix: freeSpace,
				Because: []Reason{{say.New("it had %d bytes, and its quota is %d", l.Count, h.Lines[start].Count), h.source(start, i)}},
			}}
		}
	}
	return nil
}
