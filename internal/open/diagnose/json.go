package diagnose

import (
	"encoding/json"
	"io"
	"slices"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// WriteJSON writes the report as one JSON object. docs/open-reference.md has its fields. Times are in RFC 3339. A
// member is written as its name or, if it has none, as its ID in hexadecimal digits. All sentences are in English.
func (r *Report) WriteJSON(to io.Writer) error {
	p := say.Printer{NodeName: r.nameOf(nil)}
	out := jsonReport{Incidents: []jsonIncident{}, Copies: []jsonCopy{}, Notes: say.Each(r.DataNotes, func(t *say.Text) string { return t.In(p) }), Problems: []string{}}
	name := func(id view.NodeID) string {
		if id == 0 {
			return ""
		}
		return id.In(p)
	}
	member := func(id view.NodeID) jsonMember { return jsonMember{name(id), hexID(id)} }
	s := &r.state
	out.AllClear, out.Recording = r.allClear(), r.recordingJSON(p)
	out.State = jsonState{
		jsonTime(s.time), name(s.leader), hexID(s.leader), s.term, s.quorum, s.probable, append([]activeAlarm{}, s.alarms...),
		say.Each(s.members, func(m memberState) jsonMemberState {
			return jsonMemberState{member(m.id), m.state, m.probable, m.learner, jsonTime(m.time)}
		}),
	}
	out.Lines.Total, out.Lines.Understood = r.lineCounts()
	out.Lines.Unexplained = append([]unexplained{}, r.unexplained...)
	out.Lines.Warnings = append([]unexplained{}, r.warnings...)
	for _, in := range r.Incidents {
		if in.untimed && in.fatal {
			in.Begin = 0
		}
		destructive := []jsonDestructive{}
		if in.destructive != nil {
			destructive = append(destructive, jsonDestructive{in.destructive.In(p), name(in.Member), hexID(in.Member)})
		}
		out.Incidents = append(out.Incidents, jsonIncident{
			Cause: in.Cause, Probable: in.Probable, Begin: jsonTime(in.Begin), End: jsonTime(in.End), Member: name(in.Member),
			Leader: name(in.Leader), NewLeader: name(in.NewLeader), Term: in.Term, NewTerm: in.NewTerm,
			OrLater: in.untimed, MemberID: hexID(in.Member), Members: say.Each(in.blamed(), member), Destructive: destructive,
			Status:   [...]string{unsettled: "unknown", over: "over", ongoing: "ongoing"}[in.status],
			Severity: [...]string{planned: "planned", notice: "notice", warning: "warning", harmful: "harmful", repeated: "harmful", lasting: "grave", grave: "grave"}[in.weight],
			Text:     in.Headline.In(p), Explanation: in.Explanation.In(p),
			Because: say.Each(in.Because, func(reason Reason) jsonReason {
				return jsonReason{reason.Text.In(p), say.Each(reason.Lines, func(s view.Source) string { return s.String() })}
			}),
			Advice: say.Each(slices.Concat(in.LookAt, in.Fix), func(t *say.Text) string { return t.In(p) }),
		})
	}
	for _, c := range r.Copies {
		out.Copies = append(out.Copies, jsonCopy{
			name(c.Member), c.Term, c.Last, c.Committed, c.Applied, c.SavedTerm, c.Damaged, c.Lost, c.Writes.Count, append([]string{}, c.Writes.Keys...),
			c.loss.AtLeast(), !c.Damaged && c.cannotForce == nil, c.loss.Unread, c.revision,
		})
	}
	for _, problem := range r.Evidence.Problems {
		out.Problems = append(out.Problems, say.UTF8(sayProblem(problem).In(p)))
	}
	enc := json.NewEncoder(to)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(out)
}

type jsonReport struct {
	Incidents []jsonIncident `json:"incidents"`
	Copies    []jsonCopy     `json:"copies"`
	Notes     []string       `json:"notes"`
	Problems  []string       `json:"problems"`
	State     jsonState      `json:"state"`
	AllClear  bool           `json:"allClear"`
	Lines     struct {
		Total       int           `json:"total"`
		Understood  int           `json:"understood"`
		Unexplained []unexplained `json:"unexplained"`
		Warnings    []unexplained `json:"warnings"`
	} `json:"lines"`
	Recording *jsonRecording `json:"recording,omitempty"`
}

type jsonState struct {
	Time     string            `json:"time"`
	Leader   string            `json:"leader"`
	LeaderID string            `json:"leaderId"`
	Term     uint64            `json:"term"`
	Quorum   string            `json:"quorum"`
	Probable bool              `json:"probable"`
	Alarms   []activeAlarm     `json:"alarms"`
	Members  []jsonMemberState `json:"members"`
}

type jsonMember struct {
	Name string `json:"name"`
	ID   string `json:"id"`
}

type jsonMemberState struct {
	jsonMember
	State    string `json:"state"`
	Probable bool   `json:"probable"`
	Learner  bool   `json:"learner"`
	Time     string `json:"time"`
}

type jsonDestructive struct {
	Text     string `json:"text"`
	Member   string `json:"member"`
	MemberID string `json:"memberId"`
}

type jsonIncident struct {
	Cause       Cause        `json:"cause"`
	Probable    bool         `json:"probable"`
	Begin       string       `json:"begin"`
	End         string       `json:"end"`
	Member      string       `json:"member"`
	Leader      string       `json:"leader"`
	NewLeader   string       `json:"newLeader"`
	Term        uint64       `json:"term"`
	NewTerm     uint64       `json:"newTerm"`
	Text        string       `json:"text"`
	Explanation string       `json:"explanation"`
	Because     []jsonReason `json:"because"`
	Advice      []string     `json:"advice"`

	MemberID    string            `json:"memberId"`
	Members     []jsonMember      `json:"members"`
	Status      string            `json:"status"`
	Severity    string            `json:"severity"`
	Destructive []jsonDestructive `json:"destructive"`
	OrLater     bool              `json:"orLater"`
}

type jsonReason struct {
	Text  string   `json:"text"`
	Lines []string `json:"lines"`
}

type jsonCopy struct {
	Member    string `json:"member"`
	Term      uint64 `json:"term"`
	Last      uint64 `json:"last"`
	Committed uint64 `json:"committed"`
	Applied   uint64 `json:"applied"`
	SavedTerm uint64 `json:"savedTerm"`
	Damaged   bool   `json:"damaged"`
	// Lost is the number of committed entries that a new cluster from the copy lacks.
	Lost       int      `json:"lost"`
	LostWrites int      `json:"lostWrites"`
	LostKeys   []string `json:"lostKeys"`
	AtLeast    bool     `json:"atLeast"`
	CanForce   bool     `json:"canForce"`
	Unread     int      `json:"unread"`
	Revision   int64    `json:"revision,omitempty"`
}

// jsonTime returns a time in RFC 3339, "" for 0.
func jsonTime(t int64) string {
	if t == 0 {
		return ""
	}
	return time.Unix(0, t).UTC().Format(time.RFC3339Nano)
}
