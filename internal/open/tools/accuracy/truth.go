// Package accuracy scores the reports of "raftviz open" against recordings of real etcd clusters, which the command
// internal/open/tools/incidents makes. The truth is what that command did, and what it saw through etcd's API. This
// package uses none of raftviz's readers, and knows a report only as the output of --json.
package accuracy

import (
	"slices"
	"time"
)

// Truth is the file truth.json of a recording. Members appear with their names, and IDs in hexadecimal digits.
type Truth struct {
	Seed    int
	Version string
	Flags   []string
	// Upgraded is the number of voters that began with the version after Version.
	Upgraded      int  `json:",omitempty"`
	PeerTLS, Auth bool `json:",omitempty"`
	// Ready is the time at which all first members served clients. End is the time at which all were ended.
	Ready, End time.Time
	// Names has the name for each member ID. A name that was replaced or restored has several IDs.
	Names   map[string]string
	Actions []Action
	Lives   []Life
	States  []State
	// Writes has the times at which a write was acknowledged. About four were tried each second.
	Writes []time.Time
}

// Span is a period of time. If it lasts until the end of the recording, End is Truth.End.
type Span struct{ Begin, End time.Time }

// Action is an injected fault or a maintenance operation.
type Action struct {
	// Kind is a key of the table kinds.
	Kind string
	// Members are those that it was done to. For a cut, Others are the members on its other side.
	Members []string
	Others  []string `json:",omitempty"`
	Span
}

// Life is one run of a process.
type Life struct {
	Member string
	// Ending is "killed" (SIGKILL), "stopped" (SIGTERM), "exited" (by itself), or "" if it ran until the end.
	Ending string
	Span
}

// State is a period in which a member gave the same answer to each request for its status, five times a second.
type State struct {
	Member string
	Status
	Span
}

// Status is what a member says about itself. Leader is an ID, "0" for none.
type Status struct {
	Cluster, ID, Leader       string
	Term                      uint64
	Learner, NoSpace, Corrupt bool `json:",omitempty"`
}

const (
	// precision covers the interval between requests for the status, and log lines that have only whole seconds.
	precision = 1200 * time.Millisecond
	// electionTime is the longest election timeout. A leader needs as long to notice that it has lost its quorum.
	electionTime = 2 * time.Second
	// aftermath is how long logs can show a fault after its end. It is etcd's timeout for a request.
	aftermath = 7 * time.Second
)

func (s Span) overlaps(other Span) bool {
	return !s.Begin.After(other.End) && !other.Begin.After(s.End)
}
func (s Span) covers(other Span) bool { return !s.Begin.After(other.Begin) && !other.End.After(s.End) }

func (s Span) widened(before, after time.Duration) Span {
	return Span{s.Begin.Add(-before), s.End.Add(after)}
}

// saw reports whether a member had such a status at some time of the span.
func (t *Truth) saw(during Span, such func(State) bool) bool {
	return slices.ContainsFunc(t.States, func(s State) bool { return s.overlaps(during) && such(s) })
}

// lived reports whether a member has such a life.
func (t *Truth) lived(member string, such func(Life) bool) bool {
	return slices.ContainsFunc(t.Lives, func(l Life) bool { return is(member, l.Member) && such(l) })
}

// did reports whether an action of one of the kinds was done to a member at some time of the span.
func (t *Truth) did(during Span, member string, kinds ...string) bool {
	return slices.ContainsFunc(t.Actions, func(a Action) bool {
		return a.overlaps(during) && is(member, a.Members...) && slices.Contains(kinds, a.Kind)
	})
}

// is reports whether a member is one of some. "" stands for any member.
func is(member string, some ...string) bool { return member == "" || slices.Contains(some, member) }

func (t *Truth) always() Span { return Span{End: t.End} }

// outages returns the periods of over a second in which no write was acknowledged.
func (t *Truth) outages() (all []Span) {
	var last time.Time
	for _, at := range append(slices.Clone(t.Writes), t.End) {
		if at.Sub(last) > time.Second {
			all = append(all, Span{last, at})
		}
		last = at
	}
	return all
}

// addUnplannedElections adds an action for each new term that no action explains. On loopback, the only reason is that
// a member got no processor time.
func (t *Truth) addUnplannedElections() {
	last := map[string]State{}
	for _, s := range t.States {
		before, seen := last[s.Member]
		last[s.Member] = s
		when := Span{before.End, s.Begin}
		if seen && s.Term > before.Term && !slices.ContainsFunc(t.Actions, func(a Action) bool { return a.widened(0, aftermath).overlaps(when) }) {
			t.Actions = append(t.Actions, Action{Kind: "busy-machine", Members: []string{s.Member, t.Names[before.Leader]}, Span: when.widened(electionTime, 0)})
		}
	}
}

// healthy reports whether the run had only maintenance, with one operation at a time, and each of them finished.
func (t *Truth) healthy() bool {
	for i, a := range t.Actions {
		if !kinds[a.Kind].maintenance || a.End.Equal(t.End) || i > 0 && a.Begin.Before(t.Actions[i-1].End) {
			return false
		}
	}
	return true
}
