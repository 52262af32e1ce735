package diagnose

import (
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/kv"
)

// databases returns the data of the members whose whole database was read.
func databases(e *evidence.Evidence) []*evidence.Data {
	return dataWhere(e, func(d *evidence.Data) bool { return d.Etcd != nil && len(d.Etcd.Sums) > 0 })
}

// differingFrom returns the members whose databases differ from that of d, although neither their logs nor a
// restore on them explains it.
func differingFrom(e *evidence.Evidence, d *evidence.Data) []*evidence.Data {
	return slices.DeleteFunc(databases(e), func(other *evidence.Data) bool {
		differ, _ := repair.Differ(d.Etcd, other.Etcd)
		return !differ || divergesAt(e, d, other) > 0 || other.Etcd.IsRestoredWithout(d.Etcd)
	})
}

// differentDatabases returns an incident about the member whose database differs from the most others.
func differentDatabases(h *history) []Incident {
	var d *evidence.Data
	var others []*evidence.Data
	for _, candidate := range databases(h.Evidence) {
		if found := differingFrom(h.Evidence, candidate); len(found) > len(others) {
			d, others = candidate, found
		}
	}
	if d == nil {
		return nil
	}
	in := Incident{
		Cause: InconsistentData, weight: grave,
		Headline:    say.New("the databases of %v and %v differ", d.Member, others[0].Member),
		Explanation: say.New("members that apply the same entries must have the same keys and revisions. They were restored from different snapshots, or a database was changed or damaged. raft does not repair this"),
		Fix:         texts(keepAllCopies),
	}
	// A forced start can cut a write from the log. Then a majority of new members lacks it, and proves nothing.
	hasMoreWrites := d.Etcd.HasUnloggedWrites(others[0].Etcd) && !d.Etcd.Restored() && !d.Etcd.BeganWithBackup
	if len(others) > len(differingFrom(h.Evidence, others[0])) && !hasMoreWrites {
		in.Member, in.Headline = d.Member, say.New("the database of %v differs from those of %s", d.Member, membersOf(others))
	}
	if in.Member != 0 && d.Etcd.IsRestoredWithout(others[0].Etcd) {
		in.Headline = say.New("%s: it was restored from a snapshot, and they were not", in.Headline)
		in.Explanation = say.New("its database has writes that its log lacks. When it gets these entries from the leader, it applies them a second time, without an alarm")
	}
	for _, x := range databases(h.Evidence) {
		isOnSameSide := slices.Contains(differingFrom(h.Evidence, x), others[0])
		if isOnSameSide || in.Member == 0 {
			in.suspect(x.Member, in.Member != 0)
		}
	}
	for _, x := range append([]*evidence.Data{d}, others...) {
		db := x.Keys.Database()
		in.Because = append(in.Because, Reason{Text: say.New("%v has %v keys at revision %d, after index %d", x.Member, atLeast(x.Keys.Len(), db.Partial), db.Revision, db.Applied)})
	}
	needSameKeys := d.Applied == others[0].Applied || d.Applied > others[0].Applied && hasMoreWrites
	if keys := d.Keys.Different(others[0].Keys); len(keys) > 0 && needSameKeys {
		in.Because = append(in.Because, Reason{Text: say.New("these keys differ on %v and %v: %s", d.Member, others[0].Member, view.Writes{Keys: keys})})
	} else {
		in.Because = append(in.Because, Reason{Text: say.New("their checksums or revisions differ in a way that the applied indexes do not explain")})
	}
	return []Incident{in}
}

// agreement says which databases were compared, if none differ.
func agreement(e *evidence.Evidence) (notes []*say.Text) {
	all := databases(e)
	var largest []*evidence.Data
	for _, d := range all {
		var group []*evidence.Data
		for _, other := range all {
			if differ, compared := repair.Differ(d.Etcd, other.Etcd); differ {
				return nil
			} else if compared || other == d {
				group = append(group, other)
			}
		}
		if len(group) > len(largest) {
			largest = group
		}
	}
	if len(largest) > 1 {
		common := slices.Min(say.Each(largest, func(d *evidence.Data) int64 { return d.Etcd.Revision() }))
		notes = append(notes, say.New("the databases agree up to revision %d: %s", common, membersOf(largest)))
	}
	if rest := slices.DeleteFunc(all, func(d *evidence.Data) bool { return slices.Contains(largest, d) }); len(rest) > 0 {
		notes = append(notes, say.New("these databases were not compared, because their revisions or compactions are too far from the others: %s", membersOf(rest)))
	}
	return notes
}

func membersOf(all []*evidence.Data) say.Sayer {
	return say.Join(say.Each(all, func(d *evidence.Data) view.NodeID { return d.Member }), ", ")
}

// storedAlarms returns an incident for each type of alarm that is active after the newest committed entry.
func storedAlarms(h *history) (all []Incident) {
	var d *evidence.Data
	for _, m := range h.Members {
		if m.Data != nil && m.Data.Etcd != nil && m.Data.Keys != nil && (d == nil || m.Data.Committed() > d.Committed()) {
			d = m.Data
		}
	}
	if d == nil {
		return nil
	}
	store := kv.NewStore(d.Keys)
	for i := max(d.Applied+1, d.Log.First()); i <= min(d.Committed(), d.Log.Last()); i++ {
		if data := d.Log.Entry(i).Data; len(kv.WrittenKeys(data)) == 0 {
			_, _ = store.Apply(i, data) // an entry that is no request changes nothing
		}
	}
	for _, a := range store.State().Database().Alarms {
		in := Incident{
			Cause: NoSpace, weight: grave,
			Headline: say.New("the alarm %s is active in the data directories, so a cluster that starts from them refuses writes", a.String()),
			Because:  []Reason{{Text: say.New("%v has this alarm after index %d", d.Member, d.Committed())}},
			Fix:      texts(defragment, makeRoom, defragmentLearner),
		}
		if a.Type == kv.Corrupt {
			in.Cause, in.Fix = InconsistentData, texts(say.New("find the member with the wrong data before you replace one or disarm the alarm"))
		}
		if slices.ContainsFunc(h.Alarms, func(logged *facts.Alarm) bool { return logged.Name == a.String() }) {
			in.weight, in.Fix = warning, nil // the logs can be newer than the directories
		}
		if !slices.ContainsFunc(all, func(other Incident) bool { return other.Cause == in.Cause }) {
			all = append(all, in)
		}
	}
	return all
}
