package programsearch

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fake is a user's program without processes. Its zero value is a correct store with these requests:
//
//	PUT /KEY, GET /KEY      as in the small node
//	POST /ID, DELETE /ID    change the members
//	POST /o/NAME            appends the body to the value that GET /o/NAME returns
type fake struct {
	// serves gets each request first, and reports whether it has dealt with it. It can be nil, like the other functions.
	serves func(*fakeProcess, *wire.Request) bool
	// applies gets each command first, and reports whether it has dealt with it.
	applies func(*fakeProcess, fakeCommand) bool
	// exits is called after each command of the lab. Its error ends the process.
	exits func(*fakeProcess) error
	// restored is called when a snapshot has replaced the store.
	restored func(*fakeProcess)
	// retryTicks is the time after which a request proposes again, 0 for never.
	retryTicks, electionTicks int
	// logLines is the number of statements without an effect at the beginning of the loop.
	logLines int
	// These are mistakes.
	sendsFirst, sendsOldSnapshot, omitsReport, sharesIDs, bootstrapsOnce, savesSnapshotLate bool
}

const fakeThreshold, fakeTimeoutTicks = 8, 50

func (f fake) program() *debuggee.Program {
	text, place := strings.Repeat("statement()\n", 9), &view.Source{File: "fake.go", Line: 9}
	p := &debuggee.Program{
		Source: debuggee.Source{Files: map[string]*string{"fake.go": &text}, File: "fake.go", Waits: 9, Raft: view.Raft35, WaitNamed: place, ReadNamed: place},
		NewHost: func() (debuggee.Host, error) {
			return &fakeHost{fake: f, disks: map[view.NodeID]*raft.MemoryStorage{}}, nil
		},
		RunPlain: func(context.Context, int) (*say.Text, error) { return nil, nil },
	}
	p.RunPlainWith = func(context.Context, int, *debuggee.Change) (*say.Text, error) { return nil, nil }
	p.ForSearch = func(context.Context) (hasty, patient *debuggee.Program) { return new(*p), p }
	return p
}

type fakeHost struct {
	fake
	disks map[view.NodeID]*raft.MemoryStorage
	// counter is shared by the processes, as a clock or random numbers are.
	counter int
}

func (*fakeHost) URL(view.NodeID) string { return "url" }
func (*fakeHost) Close() error           { return nil }

func (h *fakeHost) Start(place debuggee.Place) (debuggee.Pipe, error) {
	p := &fakeProcess{fakeHost: h, Place: place, disk: h.disks[place.ID], store: map[string]string{}, waiting: map[int]*fakeWait{}}
	if p.hasRestarted = p.disk != nil; !p.hasRestarted {
		p.disk = raft.NewMemoryStorage()
		h.disks[place.ID] = p.disk
	}
	return p, nil
}

type fakeCommand struct {
	ID                 int
	Method, Key, Value string
}

// fakeWait is a request that waits for its entry, or for its read index.
type fakeWait struct {
	*wire.Request
	readIndex uint64
}

type fakeProcess struct {
	*fakeHost
	debuggee.Place
	fakeRaft
	disk                    *raft.MemoryStorage
	store                   map[string]string
	members                 raftpb.ConfState
	applied                 uint64
	waiting                 map[int]*fakeWait
	timers                  map[int][]func()
	line, ticks, lastID     int
	hasRestarted, isRemoved bool
	// command is the one that runs.
	command wire.Command
}

func (*fakeProcess) Kill() {}

func (p *fakeProcess) Exchange(c wire.Command) (notes []*wire.Note, err error) {
	defer func() {
		if failure := recover(); failure != nil {
			err = &debuggee.Exit{Panic: fmt.Sprint("panic: ", failure)}
		}
		notes, p.notes = p.notes, nil
	}()
	p.command = c
	if p.do(c); p.exits != nil {
		err = p.exits(p)
	}
	return nil, err
}

func (p *fakeProcess) do(c wire.Command) {
	note := wire.Note{Kind: c.Kind, Peer: c.Peer}
	switch c.Kind {
	case wire.Start:
		p.start()
	case wire.Take, wire.Resume:
		p.runStatement()
	case wire.Step, wire.Fill:
		p.step(c.Message)
	case wire.Tick:
		p.tick(c.Timeout)
	case wire.Campaign:
		p.called(note, p.Campaign())
	case wire.Transfer:
		p.TransferLeader(c.Peer)
		p.called(note, nil)
	case wire.Unreachable:
		p.ReportUnreachable(c.Peer)
		p.called(note, nil)
	case wire.ReportSnapshot:
		if !p.omitsReport {
			p.ReportSnapshot(c.Peer, map[bool]raft.SnapshotStatus{false: raft.SnapshotFinish, true: raft.SnapshotFailure}[c.Failed])
			p.called(note, nil)
		}
	case wire.Ask:
		if p.serves == nil || !p.serves(p, c.Request) {
			p.serve(c.Request)
		}
	}
}

func (p *fakeProcess) start() {
	c := wire.Config{ID: uint64(p.ID), ElectionTick: cmp.Or(p.electionTicks, 5), MaxInflightMsgs: 256, MaxSizePerMsg: 1 << 20}
	c.HeartbeatTick, p.timers = c.ElectionTick/5, map[int][]func(){}
	p.RawNode = must(raft.NewRawNode(&raft.Config{
		ID: c.ID, ElectionTick: c.ElectionTick, HeartbeatTick: c.HeartbeatTick, MaxInflightMsgs: c.MaxInflightMsgs,
		MaxSizePerMsg: c.MaxSizePerMsg, Storage: p.disk, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}))
	hard, _, _ := p.disk.InitialState()
	entries := *private[[]raftpb.Entry](p.disk, "ents")
	p.called(wire.Note{Kind: wire.Start, Config: &c, Hard: hard, Term: entries[0].Term, Index: entries[0].Index, Entries: entries[1:]}, nil)
	if skips := p.Joins || p.bootstrapsOnce && p.hasRestarted; raft.IsEmptyHardState(hard) && !skips {
		var peers []raft.Peer
		for id := range uint64(p.LastPeer) {
			peers = append(peers, raft.Peer{ID: id + 1})
		}
		p.called(wire.Note{Kind: wire.Bootstrap}, p.Bootstrap(peers))
	}
	p.restore(must(p.disk.Snapshot()))
	p.report(wire.Note{Kind: wire.Paused})
}

func (p *fakeProcess) tick(timeout int) {
	*private[int](p.RawNode, "raft", "randomizedElectionTimeout") = timeout
	p.Tick()
	p.called(wire.Note{Kind: wire.Tick}, nil)
	p.ticks++
	for _, fire := range p.timers[p.ticks] {
		fire()
	}
}

func (p *fakeProcess) after(ticks int, fire func()) {
	p.timers[p.ticks+ticks] = append(p.timers[p.ticks+ticks], fire)
}

func (p *fakeProcess) leads() bool { return p.BasicStatus().RaftState == raft.StateLeader }

func (p *fakeProcess) runStatement() {
	loop := []func(){p.take, p.save, p.send, p.publish}
	if p.sendsFirst {
		loop[1], loop[2] = loop[2], loop[1]
	}
	for range p.logLines {
		loop = slices.Insert(loop, 1, func() {})
	}
	loop[p.line]()
	p.line = (p.line + 1) % len(loop)
	p.report(wire.Note{Kind: wire.Paused, Line: p.line})
}

func (p *fakeProcess) save() {
	rd := p.taken
	at := rd.Snapshot.Metadata
	saved := wire.Note{Kind: wire.SaveSnapshot, Term: at.Term, Index: at.Index}
	if at.Index > 0 && !p.savesSnapshotLate {
		p.report(saved)
	}
	if !raft.IsEmptyHardState(rd.HardState) {
		must(0, p.disk.SetHardState(rd.HardState))
	}
	if !raft.IsEmptyHardState(rd.HardState) || len(rd.Entries) > 0 {
		p.report(wire.Note{Kind: wire.Save, Hard: rd.HardState, Entries: rd.Entries, Synced: true})
	}
	if at.Index > 0 && p.savesSnapshotLate {
		p.report(saved)
	}
	if at.Index > 0 {
		p.restore(must(rd.Snapshot, p.disk.ApplySnapshot(rd.Snapshot)))
		p.report(wire.Note{Kind: wire.ApplySnapshot, Term: at.Term, Index: at.Index})
	}
	if len(rd.Entries) > 0 {
		p.report(wire.Note{Kind: wire.Append, Entries: must(rd.Entries, p.disk.Append(rd.Entries))})
	}
}

func (p *fakeProcess) restore(s raftpb.Snapshot) {
	if raft.IsEmptySnap(s) {
		return
	}
	p.store, p.members, p.applied = decode[map[string]string](s.Data), s.Metadata.ConfState, s.Metadata.Index
	if p.restored != nil {
		p.restored(p)
	}
}

func (p *fakeProcess) send() {
	var sent []wire.Sent
	for _, m := range p.taken.Messages {
		if m.Type == raftpb.MsgSnap && !p.sendsOldSnapshot {
			m.Snapshot.Data = encode(p.store)
			m.Snapshot.Metadata = raftpb.SnapshotMetadata{ConfState: p.members, Index: p.applied, Term: must(p.disk.Term(p.applied))}
		}
		sent = append(sent, wire.Sent{Raw: encode(m), HasPeer: true})
	}
	if sent != nil {
		p.report(wire.Note{Kind: wire.Send, Sent: sent})
	}
}

// publish applies the entries, answers the reads, ends the Ready, and takes a snapshot.
func (p *fakeProcess) publish() {
	for _, e := range p.taken.CommittedEntries {
		p.applyEntry(e)
		p.applied = e.Index
	}
	for _, read := range p.taken.ReadStates {
		if w := p.waiting[decode[int](read.RequestCtx)]; w != nil {
			w.readIndex = read.Index
		}
	}
	for id, w := range p.waiting {
		if w.readIndex > 0 && w.readIndex <= p.applied {
			status, value := p.lookup(pathOf(w.Request))
			p.finish(id, status, value)
		}
	}
	p.Advance(*p.taken)
	p.taken = nil
	p.called(wire.Note{Kind: wire.Advance}, nil)
	if p.applied >= must(p.disk.FirstIndex())+fakeThreshold {
		at := must(p.disk.CreateSnapshot(p.applied, &p.members, encode(p.store))).Metadata
		must(0, p.disk.Compact(at.Index))
		for _, kind := range []wire.Kind{wire.SaveSnapshot, wire.CreateSnapshot, wire.Compact} {
			p.report(wire.Note{Kind: kind, Term: at.Term, Index: at.Index})
		}
	}
}

func (p *fakeProcess) applyEntry(e raftpb.Entry) {
	if e.Type != raftpb.EntryNormal {
		change := must(view.DecodeConfChange(&e)).AsV2()
		p.members, p.isRemoved = *p.ApplyConfChange(change), p.isRemoved || nodefacts.Removes(&e, p.ID)
		p.called(wire.Note{Kind: wire.ApplyConfChange, Data: must(change.Marshal())}, nil)
		return
	}
	if len(e.Data) == 0 {
		return
	}
	switch c := decode[fakeCommand](e.Data); {
	case p.applies != nil && p.applies(p, c):
	case c.Method == "GET":
		status, value := p.lookup(c.Key)
		p.finish(c.ID, status, value)
	case c.Method == "POST":
		p.store[c.Key] += c.Value
		p.finish(c.ID, 204, "")
	default:
		p.store[c.Key] = c.Value
		p.finish(c.ID, 204, "")
	}
}

func pathOf(r *wire.Request) string { return strings.Split(r.Target, "?")[0] }

func isRead(r *wire.Request) bool { return strings.HasSuffix(r.Target, debuggee.ReadParameter) }

func isOwn(r *wire.Request) bool { return strings.HasPrefix(r.Target, "/o/") }

func (p *fakeProcess) lookup(key string) (status int, value string) {
	if value, has := p.store[key]; has {
		return 200, value
	}
	return 404, ""
}

func (p *fakeProcess) serve(r *wire.Request) {
	member, _ := strconv.ParseUint(r.Target[1:], 10, 64)
	switch {
	case isRead(r):
		token := encode(p.await(r))
		p.ReadIndex(token)
		p.called(wire.Note{Kind: wire.ReadIndex, Data: token}, nil)
	case r.Method == "GET":
		status, value := p.lookup(r.Target)
		p.answer(r, status, value)
	case member != 0:
		change := raftpb.ConfChange{NodeID: member}
		if r.Method == "DELETE" {
			change.Type = raftpb.ConfChangeRemoveNode
		}
		p.called(wire.Note{Kind: wire.Propose, Type: uint64(raftpb.EntryConfChange), Data: must(change.Marshal())}, p.ProposeConfChange(change))
		p.answer(r, 204, "")
	case r.Method == "PUT" || isOwn(r):
		p.propose(r)
	default:
		p.answer(r, 400, "")
	}
}

// propose answers a request through the log. It returns true, for fake.serves.
func (p *fakeProcess) propose(r *wire.Request) bool {
	id := p.await(r)
	data := encode(fakeCommand{id, r.Method, pathOf(r), r.Body})
	p.called(wire.Note{Kind: wire.Propose, Data: data, Request: r.Number}, p.Propose(data))
	p.after(p.retryTicks, func() {
		if p.waiting[id] != nil {
			delete(p.waiting, id)
			p.propose(r)
		}
	})
	return true
}

func (p *fakeProcess) await(r *wire.Request) (id int) {
	p.counter, p.lastID = p.counter+1, p.lastID+1
	if id = p.counter; p.sharesIDs {
		id = p.lastID
	}
	p.waiting[id] = &fakeWait{Request: r}
	p.after(fakeTimeoutTicks, func() { p.finish(id, 503, "timeout") })
	return id
}

// finish answers the request with an ID, if it waits here. It returns true, for fake.applies.
func (p *fakeProcess) finish(id, status int, body string) bool {
	if w := p.waiting[id]; w != nil {
		delete(p.waiting, id)
		p.answer(w.Request, status, body)
	}
	return true
}

// answer returns true, for fake.serves.
func (p *fakeProcess) answer(r *wire.Request, status int, body string) bool {
	p.report(wire.Note{Kind: wire.Answer, Response: &wire.Response{Number: r.Number, Status: status, Body: body}})
	return true
}
