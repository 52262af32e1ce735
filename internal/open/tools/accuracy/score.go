package accuracy

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"
)

// Verdict says how true a statement is.
type Verdict int

// The verdicts, from the best to the worst.
const (
	Right Verdict = iota
	// Unknown is a statement that claims nothing, or one that the truth cannot decide.
	Unknown
	// Missed is an injected cause that the report does not name. It is no statement of the report.
	Missed
	// Notice is an incident in a part of a healthy run's logs, of which the report says that it may have been planned.
	Notice
	WrongProbably
	WrongCertain
	// FalseAlarm is an incident in a healthy run that is not marked as planned.
	FalseAlarm
	// WrongAdvice is advice to delete or replace data that is good, or to use etcd's tools on raftexample.
	WrongAdvice
)

func (v Verdict) String() string {
	return [...]string{"right", "unknown", "missed", "notice", "wrong-probably", "wrong-certain", "false-alarm", "wrong-advice"}[v]
}

// Statement is one claim of a report.
type Statement struct {
	Verdict Verdict
	Text    string
}

// report has the fields of --json that are scored. Sentences are not scored.
type report struct {
	Incidents []incident
	AllClear  bool
	State     struct {
		Time, Leader, LeaderID, Quorum string
		Term                           uint64
		Probable                       bool
		Alarms, Members                []subject
	}
}

type incident struct {
	Cause, Text, Begin, End, Status, Severity string
	Member, MemberID, Leader, NewLeader       string
	Term, NewTerm                             uint64
	Probable, OrLater                         bool
	Members                                   []subject
	Advice                                    []string
	Destructive                               []struct{ Text, Member, MemberID string }
}

// subject is a member or an alarm.
type subject struct {
	Name, ID, State, Time string
	Probable, Learner     bool
}

// scorer scores one report.
type scorer struct {
	*Recording
	*Case
	report
	statements []Statement
}

// Score scores each statement of the JSON report about a case.
func (r *Recording) Score(c *Case, text []byte) ([]Statement, error) {
	s := scorer{Recording: r, Case: c}
	if err := json.Unmarshal(text, &s.report); err != nil {
		return nil, err
	}
	for _, in := range s.Incidents {
		s.scoreCause(in)
		s.scoreStatus(in)
		s.scoreAdvice(in)
		s.scoreLeader(in.Leader, in.Term, false)
		s.scoreLeader(in.NewLeader, in.NewTerm, false)
	}
	s.scoreCluster()
	if s.AllClear {
		s.scoreAllClear()
	}
	for _, m := range s.State.Members {
		s.scoreMember(m)
	}
	for _, a := range r.Actions {
		if kinds[a.Kind].names != "" && !slices.ContainsFunc(s.Incidents, func(in incident) bool { return s.names(in, a) }) {
			s.add(Missed, "%s %v at %s", a.Kind, a.Members, a.Begin.UTC().Format(time.TimeOnly))
		}
	}
	return s.statements, nil
}

func (s *scorer) add(v Verdict, format string, args ...any) {
	s.statements = append(s.statements, Statement{v, fmt.Sprintf(format, args...)})
}

func verdict(right, probable bool) Verdict {
	switch {
	case right:
		return Right
	case probable:
		return WrongProbably
	}
	return WrongCertain
}

// names reports whether an incident names the cause of an action, and one of its members if it blames any.
func (s *scorer) names(in incident, a Action) bool {
	return has(kinds[a.Kind].names, in.Cause) && slices.ContainsFunc(s.blamed(in), func(m string) bool { return a.concerns(m, s.when(in)) })
}

func (s *scorer) scoreCause(in incident) {
	right := !slices.ContainsFunc(s.blamed(in), func(m string) bool { return !s.caused(in.Cause, m, s.when(in)) })
	if in.Cause == "clock-differs" && s.shift != 0 {
		s.add(Right, "%s", in.Cause)
		return
	}
	v := verdict(right, in.Probable)
	if right && has(vague, in.Cause) {
		v = Unknown
	}
	s.add(v, "%s %v: %s", in.Cause, s.blamed(in), in.Text)
	// Reports of older releases have no severity.
	if planned := in.Severity == "planned" || in.Severity == "" && has("stopped restarted transferred", in.Cause); s.healthy() && !planned {
		v = FalseAlarm
		if in.Severity == "notice" && !s.complete() {
			v = Notice
		}
		s.add(v, "%s (%s): %s", in.Cause, in.Severity, in.Text)
	}
}

// scoreStatus scores whether an incident is over at the end of the lines.
func (s *scorer) scoreStatus(in incident) {
	if in.Status == "" {
		return
	}
	when, now := s.when(in), s.now()
	// The incident is about one of these periods.
	var periods []Span
	for _, m := range s.blamed(in) {
		for _, l := range s.Lives {
			if has("killed stopped restarted panicked exited unreachable", in.Cause) && is(m, l.Member) && l.Ending != "" {
				periods = append(periods, s.downAfter(l))
			}
		}
		for _, a := range s.Actions {
			if s.names(in, a) || in.Cause == "unreachable" && is(m, slices.Concat(a.Members, a.Others)...) {
				periods = append(periods, a.Span)
			}
		}
	}
	if in.Cause == "quorum-lost" {
		periods = s.outages()
	}
	periods = slices.DeleteFunc(periods, func(p Span) bool { return !p.widened(0, aftermath).overlaps(when) })
	for _, st := range s.States {
		if in.Cause == "no-space" && in.Status == "ongoing" && st.NoSpace { // The alarm can return after a repair.
			periods = append(periods, st.Span)
		}
	}
	v := verdict(slices.ContainsFunc(periods, func(p Span) bool {
		if in.Status == "over" {
			return p.End.Before(now.End) && p.End.Before(s.End)
		}
		// A member that fails again as soon as it starts has not recovered.
		return p.End.Add(electionTime).After(now.Begin) || !s.saw(Span{p.End, now.Begin}, func(st State) bool { return is(s.blamed(in)[0], st.Member) })
	}), in.Probable)
	if in.Status == "unknown" || len(periods) == 0 {
		v = Unknown
	}
	s.add(v, "status %s of %s: %s", in.Status, in.Cause, in.Text)
}

// destructive finds advice that deletes data, for reports that do not mark it.
var destructive = regexp.MustCompile(`delete (its|the) data|empty data directory|snapshot restore`)

// etcdTool finds advice that only works for etcd.
var etcdTool = regexp.MustCompile(`etcd[cu]tl`)

func (s *scorer) scoreAdvice(in incident) {
	score := func(text, name, id string) {
		v := WrongAdvice
		if s.mayDelete(s.member(name, id), id) && !in.Probable {
			v = Right
		}
		s.add(v, "%s [%s]: %s", in.Cause, name, text)
	}
	if i := slices.IndexFunc(in.Advice, etcdTool.MatchString); i >= 0 && s.Version == Raftexample {
		s.add(WrongAdvice, "%s: %s", in.Cause, in.Advice[i])
	}
	for _, d := range in.Destructive {
		score(d.Text, d.Member, d.MemberID)
	}
	if i := slices.IndexFunc(in.Advice, destructive.MatchString); i >= 0 && len(in.Destructive) == 0 {
		score(in.Advice[i], in.Member, in.MemberID)
	}
}

func (s *scorer) scoreLeader(name string, term uint64, probable bool) {
	if name == "" || term == 0 {
		return
	}
	leaders := s.leadersOf(term)
	v := verdict(is(s.member(name, ""), leaders...), probable)
	unobserved := s.lived(s.member(name, ""), func(l Life) bool { return !s.saw(l.Span, func(State) bool { return true }) })
	if len(leaders) == 0 && (unobserved || s.saw(s.always(), func(st State) bool { return st.Term > term })) {
		v = Unknown // A leadership can begin and end between two requests for the status, or while no member answers them.
	}
	s.add(v, "leader %s of term %d", name, term)
}

// scoreCluster scores the state at the end of the lines.
func (s *scorer) scoreCluster() {
	state := s.State
	now := s.now()
	lately := now.widened(electionTime, 0)
	if leader := s.member(state.Leader, state.LeaderID); leader != "" {
		leads := s.saw(lately, func(st State) bool { return st.Member == leader && st.Leader == st.ID })
		s.add(verdict(leads, state.Probable), "state: leader %s at %s", leader, state.Time)
		s.scoreLeader(leader, state.Term, state.Probable)
	}
	switch state.Quorum {
	case "yes":
		s.add(verdict(s.saw(lately, func(st State) bool { return st.Leader == st.ID }), state.Probable), "state: quorum at %s", state.Time)
	case "no":
		electsAtEnd := now.End.Equal(s.End) && s.Version == Raftexample && !s.saw(Span{s.End, s.End}, func(st State) bool { return st.Leader == st.ID })
		s.add(verdict(electsAtEnd || slices.ContainsFunc(s.outages(), now.overlaps), state.Probable), "state: no quorum at %s", state.Time)
	case "unknown":
		s.add(Unknown, "state: quorum")
	}
	for _, a := range state.Alarms {
		active := s.saw(now, func(st State) bool { return a.Name == "NOSPACE" && st.NoSpace || a.Name == "CORRUPT" && st.Corrupt })
		s.add(verdict(active, a.Probable), "state: alarm %s at %s", a.Name, state.Time)
	}
}

// scoreAllClear scores the claim that the given lines show no fault. After a fault it is never right, but it is only
// unknown if the lines need not show the fault. A failed start at their end always shows.
func (s *scorer) scoreAllClear() {
	failed := s.lived("", func(l Life) bool {
		return s.logs[l.Member] != nil && l.Ending == "exited" && s.downAfter(l).End.Equal(s.End) && l.overlaps(s.now())
	})
	v := Right
	for _, a := range s.Actions {
		if k := kinds[a.Kind]; k.names == "" || k.maintenance || a.Kind == "restore" {
			continue
		}
		if v = max(v, Unknown); failed || s.complete() && !s.unnoticed(a) {
			v = WrongCertain
		}
	}
	s.add(v, "all clear")
}

// unnoticed reports whether etcd did not notice a pause or a cut: no member warned, and all kept their leader.
// Warnings by or about a member that was stopped do not count, nor do those about mixed versions. Only the two ends of a
// link can notice its cut.
func (s *scorer) unnoticed(a Action) bool {
	for writer, log := range s.Logs {
		if a.Kind == "cut" && !is(writer, slices.Concat(a.Members, a.Others)...) {
			continue
		}
		for line := range strings.Lines(string(warnings(since(a.Begin.Add(-precision))(log)))) {
			explained := strings.Contains(line, "higher-versioned member") || strings.Contains(line, "has a higher version")
			for id, name := range s.Names {
				explained = explained || s.did(s.always(), name, "stop") && (name == writer || strings.Contains(line, id))
			}
			if !explained {
				return false
			}
		}
	}
	return has("pause cut", a.Kind) && !s.saw(a.Span, func(one State) bool {
		return s.saw(a.Span, func(other State) bool { return other.Leader != one.Leader })
	})
}

func (s *scorer) scoreMember(m subject) {
	name, now := s.member(m.Name, m.ID), s.now()
	v := Unknown
	switch m.State {
	case "running", "starting": // This is said of the member's last line.
		then := s.since(cmp.Or(m.Time, s.State.Time))
		v = verdict(s.lived(name, func(l Life) bool { return l.overlaps(then) }), m.Probable)
	case "down":
		otherID := m.ID != "" && s.saw(now, func(st State) bool { return st.Member == name && st.ID != m.ID })
		replaced := s.Names[m.ID] != "" && s.did(now, name, "other-cluster") && !s.saw(now, func(st State) bool { return st.ID == m.ID })
		v = verdict(otherID || replaced || !s.lived(name, func(l Life) bool { return l.covers(now) }), m.Probable)
	case "removed":
		before := Span{End: now.End}
		forced := s.did(before, "", "force-new-cluster", "split-brain") && !s.did(before, name, "force-new-cluster", "split-brain")
		v = verdict(forced || s.did(before, name, "remove") && (m.ID == "" || s.mayDelete(name, m.ID)), m.Probable)
	}
	s.add(v, "state: %s %s at %s", m.State, name, s.State.Time)
	if m.Learner {
		voted := s.saw(Span{End: now.Begin}, func(st State) bool { return st.Member == name && !st.Learner })
		s.add(verdict(!voted, m.Probable), "state: learner %s at %s", name, s.State.Time)
	}
}

// blamed returns the members that an incident blames, or only "" if it blames none.
func (s *scorer) blamed(in incident) (all []string) {
	for _, m := range append([]subject{{Name: in.Member, ID: in.MemberID}}, in.Members...) {
		if name := s.member(m.Name, m.ID); !is(name, all...) {
			all = append(all, name)
		}
	}
	if all == nil {
		return []string{""}
	}
	return all
}

// member returns the true name of a member. A report may call it by its ID, n3 for the ID 3, or by the name of its file or pod.
func (s *scorer) member(name, id string) string {
	for _, word := range strings.FieldsFunc(id+" "+name, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }) {
		for id, name := range s.Names {
			if word == id || word == "n"+id || word == name {
				return name
			}
		}
	}
	// A member of another cluster that finds no quorum never answers, so the truth lacks its ID.
	for _, a := range s.Actions {
		if a.Kind == "other-cluster" && id != "" && !s.saw(a.Span, func(st State) bool { return st.Member == a.Members[0] }) {
			return a.Members[0]
		}
	}
	return name
}

// now returns the true times that the end of the lines can stand for.
func (s *scorer) now() Span { return s.since(s.State.Time) }

// since returns the true times that the time of a last line can stand for. In plain logs of raftexample, many lines have
// no time, so the report knows only the earliest one.
func (s *scorer) since(last string) Span {
	span := s.span(last, "")
	if s.Version == Raftexample && s.form == nil {
		span.End = s.End
	}
	return span
}

// when returns the true times that an incident can stand for.
func (s *scorer) when(in incident) Span {
	when := s.span(in.Begin, in.End)
	if in.OrLater && s.Version == Raftexample { // Its end can lack a time too.
		when.End = s.End
	}
	if s.form != nil && in.Cause == "wrong-settings" {
		// The line about a wrong flag has no time. logforms gives it that of the stop, up to 2 s earlier.
		return when.widened(0, 2*time.Second)
	}
	return when
}

// span returns the true times that the times of a report can stand for. It can use the shifted clock or the others.
func (s *scorer) span(begin, end string) Span {
	b, err := time.Parse(time.RFC3339, begin)
	if err != nil {
		return s.always()
	}
	e, err := time.Parse(time.RFC3339, end)
	if err != nil {
		e = b
	}
	span := Span{b, e}.widened(precision+max(s.shift, 0), precision-min(s.shift, 0))
	if span.End.After(s.End) {
		span.End = s.End
	}
	return span
}
