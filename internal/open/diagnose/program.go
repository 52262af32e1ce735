package diagnose

import (
	"slices"

	contract "raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
)

// withProgram puts the findings of the recordings before the incidents of the logs, and corrects those.
func withProgram(e *evidence.Evidence, ofLogs []Incident) []Incident {
	if e.Program == nil {
		return ofLogs
	}
	all := programIncidents(e.Program)
	for _, in := range ofLogs {
		if in.destructive != nil && e.Cluster == 0 { // the advice is for etcd
			in.Fix, in.destructive = nil, nil
		}
		if in.Cause != Killed || !slices.Contains(e.Program.Stopped, in.Member) { // raft does not log a Stop
			all = append(all, in)
		}
	}
	return all
}

// programIncidents returns an incident for each finding in the recordings of a user's program, in the same order. The
// cause is the name of the obligation or of the safety property.
func programIncidents(p *evidence.Program) []Incident {
	return say.Each(p.Findings, func(f evidence.Finding) Incident {
		in := Incident{Begin: f.Time, End: f.Time, weight: grave, recorded: true}
		in.Because = []Reason{{say.New("step %d of the recording shows it", f.Step), f.Sources}}
		if f.Detail != nil {
			in.Because = append(in.Because, Reason{Text: f.Detail})
		}
		if v := f.Violation; v != nil {
			in.Cause, in.involved, in.Headline = Cause(v.Property.String()), v.Nodes, say.New("%s", v)
			if f.Cause != nil {
				in.Headline, in.Fix = say.New("%s, so %s", f.Cause, v), texts(f.Fix)
				in.Explanation = say.New("each member writes one entry for each peer at its first start, and commits them without asking the others. So their logs begin differently, and raft does not notice it")
			}
			return in
		}
		b := *f.Breach
		b.Source = nil // Because has it
		in.Cause, in.Member = Cause(b.Obligation.String()), b.Node
		in.Fix = texts(say.New("%s (%s)", b.Obligation.Summary(), b.Obligation.Source()))
		switch b.Obligation {
		case contract.ApplyConfChanges:
			in.Probable, in.Explanation = true, say.New("raft allows this only if the program rejects the change on all members, or has applied it before a restart.")
		case contract.Tick:
			in.Probable, in.Explanation = true, say.New("Without ticks, a node sends no heartbeats and starts no election. A test or a quiesced group can do this on purpose.")
		}
		in.Headline = in.hedged(say.New("%s", &b))
		return in
	})
}

// programNotes says what was recorded, and what was checked.
func programNotes(p *evidence.Program) []*say.Text {
	if p == nil {
		return nil
	}
	checked := append(say.Each(p.Checked, func(o contract.Obligation) any { return o }), say.New("the safety of elections and logs"))
	return slices.Concat(groupNotes(p.Groups), p.Members, texts(say.New("checked: %s", say.Join(checked, ", "))),
		say.Each(p.Unchecked, func(t *say.Text) *say.Text { return say.New("not checked: %s", t) }))
}

// groupNotes lists the raft groups, if there are several.
func groupNotes(groups []evidence.Group) []*say.Text {
	if len(groups) < 2 {
		return nil
	}
	notes := texts(say.New("The files have %d raft groups, and each was checked alone. The report shows the first one with a finding, or else the first one:", len(groups)))
	for _, g := range groups {
		notes = append(notes, say.New("%s: findings: %d", say.Join(g.Files, ", "), g.Findings))
	}
	return notes
}

// Failed reports whether there is an incident that is known not to be planned. With recordings, only findings and panics
// count, because the tests of a program cause elections on purpose.
func (r *Report) Failed() bool {
	return slices.ContainsFunc(r.Incidents, func(in Incident) bool {
		return in.weight > notice && (r.Evidence.Program == nil || in.recorded || in.Cause == Panicked || in.Cause == DataLost)
	})
}

type jsonRecording struct {
	Readies   int           `json:"readies"`
	Findings  []jsonFinding `json:"findings"`
	Checked   []string      `json:"checked"`
	Unchecked []string      `json:"unchecked"`
	Groups    []jsonGroup   `json:"groups"`
}

type jsonGroup struct {
	Files    []string `json:"files"`
	Findings int      `json:"findings"`
}

type jsonFinding struct {
	Cause Cause `json:"cause"`
	Ready int   `json:"ready"`
	Step  int   `json:"step"`
}

// recordingJSON returns nil without recordings.
func (r *Report) recordingJSON(in say.Printer) *jsonRecording {
	p := r.Evidence.Program
	if p == nil {
		return nil
	}
	out := &jsonRecording{
		p.Readies, make([]jsonFinding, len(p.Findings)), say.Each(p.Checked, contract.Obligation.String),
		say.Each(p.Unchecked, func(t *say.Text) string { return t.In(in) }),
		say.Each(p.Groups, func(g evidence.Group) jsonGroup { return jsonGroup(g) }),
	}
	for i, f := range p.Findings {
		if out.Findings[i] = (jsonFinding{Cause: r.Incidents[i].Cause, Step: f.Step}); f.Breach != nil {
			out.Findings[i].Ready = f.Breach.Ready
		}
	}
	return out
}
