// Package replay turns the evidence of a real cluster into a recording, which the screen can show. The steps
// of the recording come from the lines of the members' logs and from the records of their WALs.
//
// Facts that the evidence does not have are marked in view.Node.Unknown. The recording has only the messages
// that the logs mention, so it has no heartbeats and no acknowledgements.
package replay

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/kv"
)

// Of returns the evidence as a recording. The evidence must have at least one member.
func Of(e *evidence.Evidence) *cluster.Recording {
	if e.Program != nil { // its steps are more exact than those of logs
		return e.Program.Steps
	}
	p := &player{
		evidence: e, recording: cluster.NewRecording(e.Names()), members: map[view.NodeID]*member{},
		facts: facts.Of(e), empty: kv.NewState(nil),
	}
	p.begin()
	for i := 0; i < len(e.Lines); {
		end := i + 1
		for end < len(e.Lines) && p.inSameStep(i, end) {
			end++
		}
		for k := i; k < end; k++ {
			p.records.addBefore(e.Lines, k)
		}
		p.addLines(i, end)
		i = end
	}
	p.records.addAll()
	return p.recording
}

// player makes the steps of the recording.
type player struct {
	evidence  *evidence.Evidence
	recording *cluster.Recording
	facts     *facts.Facts
	records   recordMerger
	members   map[view.NodeID]*member
	empty     *kv.State

	// events and changed belong to the next step.
	events  []view.Event
	changed []*view.Node
}

// member is the state of a member.
type member struct {
	now view.Node
	// lost has the members to which this one has lost its connection.
	lost map[view.NodeID]bool
	// starts is set between the first line of a process and the start of its raft node.
	starts *view.Start
	// life is the process that wrote the last line, nil before the first one.
	life *facts.Life
}

// allFacts are unknown before the first line or record of a member.
const allFacts = ^view.Facts(0)

// begin adds step 0, which has all members with evidence.
func (p *player) begin() {
	for _, m := range p.evidence.Members {
		if m.HasLog || m.Data != nil {
			p.setChanged(p.member(m.ID))
		}
	}
	p.records = newRecordMerger(p)
	var time int64
	if len(p.evidence.Lines) > 0 {
		time = p.evidence.Lines[0].Time
	}
	p.emit(view.Event{Kind: view.Noted, Reason: say.New("the recording begins")})
	p.step(view.Step{Kind: view.KindStart, View: view.View{Origin: &view.Origin{Time: time}}})
}

// member returns a member, and adds it if it is new.
func (p *player) member(id view.NodeID) *member {
	m := p.members[id]
	if m == nil {
		m = &member{lost: map[view.NodeID]bool{}, now: view.Node{
			ID: id, Kind: view.NodeFromFiles, Unknown: allFacts, Log: &view.Log{}, KV: p.empty, Config: &view.Config{}, Disk: &view.Disk{},
		}}
		p.members[id] = m
	}
	return m
}

// setKnown marks facts of a member as known.
func (m *member) setKnown(f view.Facts) { m.now.Unknown &^= f }

// emit adds an event to the next step.
func (p *player) emit(e view.Event) { p.events = append(p.events, e) }

// setChanged adds the new state of a member to the next step.
func (p *player) setChanged(m *member) {
	if !slices.Contains(p.changed, &m.now) {
		p.changed = append(p.changed, &m.now)
	}
}

// step adds a step with the events and the changes since the last step. If there are no events, it adds no
// step, and the next one gets the changes.
func (p *player) step(s view.Step) {
	if len(p.events) == 0 {
		return
	}
	s.Events = p.events
	slices.SortFunc(p.changed, func(a, b *view.Node) int { return cmp.Compare(a.ID, b.ID) })
	p.recording.Add(s, p.changed...)
	p.events, p.changed = p.events[:0], p.changed[:0]
}
