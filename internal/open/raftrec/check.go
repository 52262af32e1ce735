package raftrec

import (
	"cmp"
	"slices"
	"time"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// totals describe all processes of a member.
type totals struct {
	taken, restarts int
	// longest is the time of the slowest finished Ready.
	longest time.Duration
	// saves, sends and applies say which optional calls the program makes.
	saves, sends, applies bool
	// judged is set if a process ran for longer than patience, and threads if one used AsyncStorageWrites.
	judged, threads bool
	// killed is set if a process before the last one ended without Stop.
	killed bool
}

func (t *totals) add(p *process) {
	t.sends, t.applies, t.threads = t.sends || p.has[didSend], t.applies || p.has[didApply], t.threads || p.async
}

// Check replays the records as Replay does, and returns what they show. lines has the logs of the same run, if any.
// progress gets the replayed share of the records, up to 1. There must be at least one member.
func Check(members []Member, lines *evidence.Evidence, progress func(float64)) *evidence.Program {
	addLastIndexes(members, lines)
	return checkGroups(byGroup(members, func(m Member) []Record { return m.Records }), progress)
}

func checkGroup(members []Member, progress func(float64)) *evidence.Program {
	p := play(members, progress)
	p.result.Steps, p.result.Findings = p.recording, explainBootstraps(members, p.result.Findings)
	for _, m := range p.members {
		text := say.New("%v: Readies: %d, the slowest finished one: %v, restarts: %d", m.now.ID, m.taken, m.longest.Round(time.Microsecond), m.restarts)
		if m.threads {
			text = say.New("%s, with AsyncStorageWrites", text)
		}
		if !m.killed && (m.restarts > 0 || !m.now.Up) {
			p.result.Stopped = append(p.result.Stopped, m.now.ID)
		}
		p.result.Readies += m.taken
		p.result.Members = append(p.result.Members, text)
		for _, id := range slices.Concat(m.now.Config.Voters, m.now.Config.Learners) {
			if p.member(id) == nil {
				p.notChecked(say.New("%v, which has no recording", id))
			}
		}
	}
	p.coverage()
	return &p.result
}

// coverage says for each obligation on which members it could be checked.
func (p *player) coverage() {
	rest := rule.Obligations()
	needs := func(why *say.Text, can func(*member) bool, obligations ...rule.Obligation) {
		var lacking []view.NodeID
		for _, m := range p.members {
			if !can(m) {
				lacking = append(lacking, m.now.ID)
			}
		}
		if len(lacking) < len(p.members) {
			p.result.Checked = append(p.result.Checked, obligations...)
		}
		if len(lacking) > 0 {
			p.result.Unchecked = append(p.result.Unchecked, say.New("%s on %s: %s", say.Join(obligations, ", "), say.Join(lacking, ", "), why))
		}
		rest = slices.DeleteFunc(rest, func(o rule.Obligation) bool { return slices.Contains(obligations, o) })
	}
	calls := func(names ...string) *say.Text {
		return say.New("this needs calls of %s", say.Join(names, ", "))
	}
	needs(calls("record.Saved", "record.Sent"), func(m *member) bool { return m.saves && m.sends }, rule.SaveBeforeSend)
	needs(calls("record.Saved"), func(m *member) bool { return m.saves }, rule.SaveBeforeAdvance)
	needs(calls("record.Saved", "record.Applied"), func(m *member) bool { return m.saves && m.applies }, rule.SaveBeforeApply)
	needs(calls("record.Applied"), func(m *member) bool { return m.applies }, rule.ApplyInOrder)
	needs(say.New("the recording is shorter than %v", patience), func(m *member) bool { return m.judged }, rule.ApplyConfChanges, rule.AdvanceEach, rule.Tick)
	needs(say.New("no restart is recorded"), func(m *member) bool { return m.restarts > 0 }, rule.KeepPromises)
	p.result.Unchecked = append(p.result.Unchecked, say.New("%s, and fsync: a recording does not show them", say.Join(rest, ", ")),
		say.New("reads: a recording has the number of ReadStates, but no indexes and no answers"))
}

// notChecked notes a hole in the recordings, once.
func (p *player) notChecked(what *say.Text) {
	all := p.result.Unchecked
	if len(all) < maxMembers && !slices.ContainsFunc(all, func(t *say.Text) bool { return t.String() == what.String() }) {
		p.result.Unchecked = append(all, what)
	}
}

// collect adds the findings of the newest step, which comes from the record r of a member.
func (p *player) collect(m *member, r *Record) {
	v := p.recording.View()
	add := func(f evidence.Finding) {
		if f.Step, f.Time, f.Sources = v.Step, r.Time, []view.Source{r.Source}; r.State != nil && r.line != nil {
			f.Sources = append(f.Sources, *r.line)
		}
		p.result.Findings = append(p.result.Findings, f)
	}
	for _, b := range p.recording.History.Breaches(v.Step)[p.breaches:] {
		f := evidence.Finding{Breach: b}
		if p.breaches++; b.Obligation == rule.AdvanceEach && len(m.open) > 0 {
			f.Detail = m.whereStuck(m.open[0])
		} else if b.Obligation == rule.ApplyConfChanges && len(m.changes) > 1 {
			f.Detail = say.New("%d changes are not applied; the last one is %s", len(m.changes), view.SayEntry(m.changes[len(m.changes)-1].entry))
		}
		add(f)
	}
	for _, x := range v.Violations[min(p.violations, len(v.Violations)):] {
		if !slices.ContainsFunc(p.result.Findings, func(f evidence.Finding) bool { return f.Violation != nil && f.Violation.Property == x.Property }) {
			add(evidence.Finding{Violation: x})
		}
	}
	p.violations = len(v.Violations)
}

// whereStuck says what is known about a Ready that stays open.
func (m *member) whereStuck(rd *Ready) *say.Text {
	var where *say.Text
	switch {
	case m.async && rd.appending, slices.Contains(m.unsaved, rd):
		where = say.New("The program has not reported it as saved.")
	case m.async, slices.Contains(m.unapplied, rd):
		where = say.New("The program has not reported its committed entries as applied.")
	}
	return say.New("The Ready has %s. %s", &rd.Ready, cmp.Or(where, say.New("The recording does not show where the program is.")))
}

// addLastIndexes takes the last index at each start from raft's log, where a recording does not have it. A line belongs
// to a start if they are the only ones of the member with this term and commit index.
func addLastIndexes(members []Member, e *evidence.Evidence) {
	type key struct {
		id           view.NodeID
		term, commit uint64
	}
	starts, lines := map[key][]*State{}, map[key][]*evidence.Line{}
	for _, m := range members {
		for _, r := range m.Records {
			if r.Kind == Started {
				k := key{m.ID, r.Hard.Term, r.Hard.Commit}
				starts[k] = append(starts[k], r.State)
			}
		}
	}
	for i := range e.Lines {
		if l := &e.Lines[i]; l.Kind == evidence.Created && l.Index < maxIndex {
			k := key{l.Member, l.Term, l.Count}
			lines[k] = append(lines[k], l)
		}
	}
	for k, s := range starts {
		if l := lines[k]; len(s) == 1 && len(l) == 1 && s[0].nextIndex == 0 {
			s[0].nextIndex, s[0].line = l[0].Index+1, new(e.Source(l[0]))
		}
	}
}
