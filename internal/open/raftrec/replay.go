package raftrec

import (
	"bytes"
	"path/filepath"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/kv"
)

// maxSteps is the maximum number of steps in a recording. It keeps the newest ones.
const maxSteps = 300_000

// unknown has the facts that the recorder does not write.
const unknown = view.FactProgress | view.FactTimers | view.FactStore | view.FactStages

// Replay merges the records of all members into one recording. There must be at least one member.
//
// There is a step for each Ready, for each Advance, and for each message that a member received. Other stages have a
// step only if the program has reported them, or if another member has received a message.
func Replay(members []Member) *cluster.Recording { return play(members, func(float64) {}).recording }

func play(members []Member, progress func(float64)) *player {
	p := &player{recording: cluster.NewRecording(names(members)), matches: match(members)}
	p.recording.Keep(maxSteps)
	done, total := 0, 0
	for _, m := range members {
		total += len(m.Records)
		p.members = append(p.members, &member{records: m.Records, now: view.Node{
			ID: m.ID, Kind: view.NodeFromFiles, Unknown: ^view.Facts(0),
			Log: view.NewLog(0, 0), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{},
		}})
	}
	for m := p.next(); m != nil; m = p.next() {
		r := &m.records[0]
		p.addRecord(m, r)
		m.records = m.records[1:]
		done++
		progress(float64(done) / float64(total))
	}
	return p
}

// names returns the names of the members: the names of their files without the extension. It returns nil if two members
// would have the same name, or if one would have none.
func names(members []Member) view.Names {
	names := view.Names{}
	for _, m := range members {
		name, _, _ := strings.Cut(filepath.Base(m.Records[0].Source.File), ".")
		if name == "" || names.Find(name) != 0 {
			return nil
		}
		names[m.ID] = name
	}
	return names
}

// player makes the steps of the recording.
type player struct {
	recording *cluster.Recording
	members   []*member
	matches   matches
	// messages is the ID of the last message.
	messages int
	events   []view.Event
	// result has the findings so far. breaches and violations are their numbers.
	result               evidence.Program
	breaches, violations int
}

// member is the state of a member.
type member struct {
	now view.Node
	// records are the records that are not replayed yet.
	records []Record
	// readies is the number of Readies since the node was started.
	readies int
	process
	totals
}

// member returns the member with this ID, nil if it has no recording.
func (p *player) member(id view.NodeID) *member {
	if i := slices.IndexFunc(p.members, func(m *member) bool { return m.now.ID == id }); i >= 0 {
		return p.members[i]
	}
	return nil
}

func (p *player) emit(e view.Event) { p.events = append(p.events, e) }

// addRecord adds the steps for a record.
func (p *player) addRecord(m *member, r *Record) {
	n := &m.now
	if m.run == nil || r.begins() {
		starts := r.State != nil && (m.run == nil || r.Kind == Started || r.Gap)
		m.process, n.Ready = newProcess(m.records), nil
		m.totals.add(&m.process)
		if starts {
			p.start(m, r)
		} else {
			missing := say.New("%d records of %v are missing, because its disk was too slow", r.Lost, n.ID)
			p.notChecked(missing)
			p.emit(view.Event{Kind: view.Noted, Node: n.ID, Reason: missing})
			p.emit(view.Event{Kind: view.Watched, Node: n.ID})
			// The missing records can have changed the state, and replaced entries that were not committed.
			n.Log = n.Log.UpTo(max(min(n.Commit, n.Log.Last()), n.Log.Compacted))
			n.Disk, n.Overwritten, n.Role, n.Lead = &view.Disk{Last: n.Log.Last()}, 0, 0, 0
			n.Unknown |= view.FactRole | view.FactTerm
		}
		p.addStep(m, r, view.Step{Kind: view.KindStart})
	}
	if r.ticks > 0 {
		m.ticked, m.ticks = r.Time, m.ticks+r.ticks
	}
	switch r.Kind {
	case Took:
		p.inferSent(m, r, func(x *Message) bool { return !p.matches.received[x] })
		p.takeReady(m, r.Ready)
		p.addStep(m, r, view.Step{Kind: view.KindTake})
		p.await(m, r)
	case Advanced:
		p.inferSent(m, r, nil)
		p.advance(m, r)
	case Stepped:
		if fromStorage(r.Message) {
			p.storageAnswered(m, r)
			break
		}
		p.inferFromReceiver(r)
		kind, message := p.receive(m, r.Message)
		p.addStep(m, r, view.Step{Kind: kind, Message: message})
	case Refused:
		p.emit(view.Event{Kind: view.Refused, Node: n.ID, Reason: say.New("%s", r.Error)})
		p.addStep(m, r, view.Step{Kind: view.KindRequest})
	case Configured:
		p.configure(m, r)
	case didSave:
		p.saved(m, r)
	case didSend:
		p.send(m, r, r.done.Messages, true)
	case didApply:
		p.applied(m, r)
	}
	if r == &m.run[len(m.run)-1] {
		p.inferSent(m, r, nil)
		if len(m.records) == 1 || m.records[1].Kind == Started {
			p.end(m, r)
		}
	}
	if r.Kind == Stopped {
		n.Up, n.Ready, n.Role, n.Lead = false, nil, 0, 0
		p.emit(view.Event{Kind: view.Ended, Node: n.ID})
		p.addStep(m, r, view.Step{Kind: view.KindControl})
	}
}

// addStep adds a step of a member with the events since the last step. Without events, it adds none. r is the record
// that shows the step.
func (p *player) addStep(m *member, r *Record, s view.Step) {
	if len(p.events) > 0 {
		s.Node, s.Events, s.Origin = m.now.ID, p.events, &view.Origin{Time: r.Time, Source: &r.Source}
		p.recording.Add(s, &m.now)
		p.events = p.events[:0]
		p.collect(m, r)
	}
}

// takeReady handles a Ready.
func (p *player) takeReady(m *member, r *Ready) {
	n, rd := &m.now, &r.Ready
	m.readies++
	rd.Number, rd.Foreign, rd.Async, rd.Messages = m.readies, true, m.async, nil
	n.Ready = rd
	p.emit(view.Event{Kind: view.Took, Node: n.ID, Index: uint64(rd.Number)}.About(rd))

	if s := rd.Snapshot; s != nil {
		n.Log = view.NewLog(s.Index, s.Term)
		n.Config = &s.Config
	}
	for i := range rd.Entries {
		e := &rd.Entries[i]
		if i == 0 && e.Index <= n.Disk.Last {
			n.Overwritten = uint32(n.Disk.Last - e.Index + 1)
		}
		*e = p.shared(n.ID, *e)
		if overwrote, ok := view.OverwriteEvent(n.ID, n.Log, e); ok {
			p.emit(overwrote)
		}
		n.Log = appendEntry(n.Log, *e)
	}
	p.changeState(n, rd)
	n.Commit, rd.CommittedEntries = max(n.Commit, r.LastCommitted), r.Stored
	if from := max(r.FirstCommitted+uint64(len(r.Stored)), n.Log.First()); from <= r.LastCommitted && r.LastCommitted <= n.Log.Last() {
		rd.CommittedEntries = slices.Concat(r.Stored, n.Log.Slice(from, int(r.LastCommitted-from+1)))
	}
	rd.LacksEntries = r.LastCommitted > 0 && uint64(len(rd.CommittedEntries)) != r.LastCommitted-r.FirstCommitted+1
	for _, message := range r.Messages {
		isWhole := p.setID(message)
		rd.LacksEntries = rd.LacksEntries || !isWhole
		rd.Messages = append(rd.Messages, &message.Message)
		if message.ready, message.shown = r, false; !message.reported {
			m.unsent = append(m.unsent, message)
		}
	}
}

// changeState sets the HardState and the SoftState, and emits an event for each change.
func (p *player) changeState(n *view.Node, rd *view.Ready) {
	was := *n
	if !raft.IsEmptyHardState(rd.Hard) {
		n.Term, n.Vote, n.Commit = rd.Hard.Term, view.NodeID(rd.Hard.Vote), rd.Hard.Commit
		n.Unknown &^= view.FactTerm
	}
	if rd.Soft != nil {
		n.Role, n.Lead = view.Role(rd.Soft.RaftState), view.NodeID(rd.Soft.Lead)
		n.Unknown &^= view.FactRole
	}
	if n.Role != was.Role {
		p.emit(view.Event{Kind: view.RoleChanged, Node: n.ID, Term: n.Term}.About(n.Role))
	} else if n.Term != was.Term {
		p.emit(view.Event{Kind: view.TermChanged, Node: n.ID, Term: n.Term})
	}
	if (n.Vote != was.Vote || n.Term != was.Term) && n.Vote != 0 && n.Vote != n.ID {
		p.emit(view.Event{Kind: view.Voted, Node: n.ID, Term: n.Term, Peer: n.Vote})
	}
	if n.Lead != was.Lead && n.Lead != n.ID && n.Role == view.Follower {
		p.emit(view.Event{Kind: view.LeaderChanged, Node: n.ID, Term: n.Term, Peer: n.Lead})
	}
	if n.Commit != was.Commit {
		p.emit(view.Event{Kind: view.CommitAdvanced, Node: n.ID, Index: n.Commit})
	}
}

// shared returns the equal entry in another member's log if there is one, else e. The members then share the memory of
// their entries, so that the safety checks can compare pointers, which is fast.
func (p *player) shared(id view.NodeID, e raftpb.Entry) raftpb.Entry {
	for _, m := range p.members {
		if o := m.now.Log.Entry(e.Index); m.now.ID != id && o != nil && o.Term == e.Term && o.Type == e.Type && bytes.Equal(o.Data, e.Data) {
			return *o
		}
	}
	return e
}

// setID sets the ID and the entries of a sent message. It reports whether the logs have all these entries.
func (p *player) setID(m *Message) (isWhole bool) {
	p.messages++
	m.ID, isWhole = p.messages, true
	for _, r := range m.Runs {
		entries, isInLog := p.entries(&r)
		m.Message.Entries, isWhole = append(m.Message.Entries, entries...), isWhole && isInLog
	}
	return isWhole
}

// entries returns the entries of a run from the log of a member. If no log has them, it returns only the first entry,
// without its data.
func (p *player) entries(r *Run) (_ []raftpb.Entry, isInLog bool) {
	for _, m := range p.members {
		log, last := m.now.Log, r.Index+r.Count-1
		if r.Count > 0 && last >= r.Index && r.Index >= log.First() && last <= log.Last() && log.Term(r.Index) == r.Term && log.Term(last) == r.Term {
			return log.Slice(r.Index, int(r.Count)), true
		}
	}
	return []raftpb.Entry{{Type: r.Type, Term: r.Term, Index: r.Index}}, false
}

// receive handles a message that the program gave to raft. It returns the kind of the step. It also returns the message
// if it came from another member.
func (p *player) receive(m *member, message *Message) (view.Kind, *view.Message) {
	n := &m.now
	sent := p.matches.sent[message]
	switch {
	case sent != nil && sent.ID > 0:
		message = sent
	case message.Type == raftpb.MsgHup:
		p.emit(view.Event{Kind: view.Campaigned, Node: n.ID})
		return view.KindControl, nil
	case message.Type == raftpb.MsgTransferLeader:
		p.emit(view.Event{Kind: view.TransferStarted, Node: n.ID, Peer: message.From})
		return view.KindMember, nil
	case message.Type == raftpb.MsgUnreachable:
		p.emit(view.Event{Kind: view.Unreachable, Node: n.ID, Peer: message.From})
		return view.KindNetwork, nil
	case message.Type == raftpb.MsgSnapStatus:
		how := say.New("arrived")
		if message.Reject {
			how = say.New("failed")
		}
		p.emit(view.Event{Kind: view.SnapshotReported, Node: n.ID, Peer: message.From, Reason: how})
		return view.KindNetwork, nil
	case message.From == 0 || message.From == n.ID || uint(message.Type) >= uint(view.MessageTypes):
		return view.KindRequest, nil // a read request, or a leader's own acknowledgement
	case message.ID == 0:
		p.setID(message) // the sender has no recording
	}
	p.emit(view.Event{Kind: view.Delivered, Node: n.ID}.About(&message.Message))
	return view.KindDeliver, &message.Message
}
