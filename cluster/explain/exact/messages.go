package exact

import (
	"reflect"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file makes the rows of messages.

// paperNames has the names that a type of message and its fields have in the figures 2 and 13 of the Raft paper.
type paperNames struct{ rpc, from, logTerm, index, commit, reject string }

var (
	appendEntries = paperNames{rpc: "AppendEntries", from: "leaderId", logTerm: "prevLogTerm", index: "prevLogIndex", commit: "leaderCommit"}
	requestVote   = paperNames{rpc: "RequestVote", from: "candidateId", logTerm: "lastLogTerm", index: "lastLogIndex"}
	inPaper       = map[raftpb.MessageType]paperNames{
		raftpb.MsgApp:       appendEntries,
		raftpb.MsgHeartbeat: {rpc: appendEntries.rpc, from: appendEntries.from, commit: appendEntries.commit},
		raftpb.MsgAppResp:   {reject: "!success"},
		raftpb.MsgVote:      requestVote,
		raftpb.MsgVoteResp:  {reject: "!voteGranted"},
		raftpb.MsgSnap:      {rpc: "InstallSnapshot", from: "leaderId"},
	}
)

func (b *builder) addMessages(in Row, list []message) {
	model := -1 // the last message that has all its rows
	b.addItems(in, "", len(list), b.page, func(r Row, i int) {
		m, paper := &list[i], inPaper[raftpb.MessageType(list[i].Type)]
		r.Message, r.Gloss = m.inSteps, glossMessage(m)
		kind := Field{Name: "Type", Value: m.Type.String(), Term: m.Type.String(), Paper: paper.rpc}
		r.Fields = []Field{kind, address("To", m.To, ""), address("From", m.From, paper.from), value("Term", m.Term).as("message Term", "")}
		switch {
		case m.isPartial():
			r.Fields[3], r.Note, r.Gloss = r.Fields[3].unknown(), say.Word("and the rest"), b.whyUnknown()
			b.rows = append(b.rows, r)
		case b.fold >= foldTwins && model >= 0 && isTwin(m, &list[model]):
			r.Fields, r.Note, r.IsFold = r.Fields[:2], say.New("the rest as [%d]", model), true
			b.rows = append(b.rows, r)
		default:
			model, b.rows = i, append(b.rows, r)
			(&messageRows{builder: b, m: m, in: b.inside(), glosses: glossFields(m)}).addAll(paper)
		}
	})
}

// isTwin reports whether two messages differ only in To.
func isTwin(a, b *message) bool {
	x, y := *a, *b
	x.To, x.inSteps, x.Entries = y.To, y.inSteps, nil
	y.Entries = nil
	return reflect.DeepEqual(x, y) && isSameEntries(a.Entries, b.Entries)
}

// messageRows makes the rows for the fields after Term. A field has its own row if it has a value, or if its zero means
// something in this message. The other fields share the last row.
type messageRows struct {
	*builder
	glosses
	m      *message
	in     Row
	unused []Field
}

func (r *messageRows) addAll(paper paperNames) {
	m, isNewer := r.m, r.node.Raft != view.Raft35
	logTerm, index := value("LogTerm", m.LogTerm).as("LogTerm", paper.logTerm), value("Index", m.Index).as("message Index", paper.index)
	if r.position != nil {
		r.addUsed(r.position, logTerm, index)
	} else {
		r.addUsed(r.logTerm, logTerm)
		r.addUsed(r.index, index)
	}
	r.addOwnEntries()
	r.addUsed(r.commit, value("Commit", m.Commit).as("message Commit", paper.commit))
	if isNewer {
		r.addUsed(r.vote, value("Vote", m.Vote).as("Vote", ""))
	}
	r.addOwnSnapshot()
	reject, hint := value("Reject", m.Reject).as("Reject", paper.reject), value("RejectHint", m.RejectHint).as("RejectHint", "")
	if isAccepted := r.hint == nil && m.Type == messageType(raftpb.MsgAppResp); isAccepted {
		r.addUsed(r.reject, reject, hint)
	} else {
		r.addUsed(r.reject, reject)
		r.addUsed(r.hint, hint)
	}
	r.addUsed(r.context, bytesField("Context", m.Context).as("Context", ""))
	if isNewer && len(m.Responses) == 0 {
		r.addUsed(nil, value("Responses", m.Responses).as("Responses", ""))
	}
	if r.fold < FoldUnused && r.unused != nil {
		r.add(r.in, say.Word("unused in this message"), r.unused...)
		r.last().IsUnused = true
	}
	r.addResponses()
}

func (r *messageRows) addUsed(gloss say.Sayer, fields ...Field) {
	if gloss == nil && !slices.ContainsFunc(fields, func(f Field) bool { return !f.IsZero || f.Value == unknownValue }) {
		r.unused = append(r.unused, fields...)
		return
	}
	r.add(r.in, gloss, fields...)
}

func (r *messageRows) addOwnEntries() {
	entries, field := r.m.Entries, value("Entries", r.m.Entries[:0]).as("Entries", "")
	switch same, inSteps := r.findSameEntries(); {
	case r.m.lacksEntries:
		r.addUsed(r.whyUnknown(), field.unknown())
	case len(entries) == 0:
		r.addUsed(r.noEntries, field)
	case same != "" && (r.fold >= FoldRepeats || r.m.inSteps == nil):
		field.Value, field.IsZero = "rd."+string(same), false
		r.addUsed(sayEntries(inSteps), field)
		r.last().IsFold = r.m.inSteps != nil
	default:
		r.addEntries(r.in, "Entries", entries, r.m.inSteps.Entries)
	}
}

// findSameEntries returns the field of the Ready that has the same entries as the message, "" for none.
func (r *messageRows) findSameEntries() (view.ReadyPart, []raftpb.Entry) {
	isForApplying := r.m.Type == msgStorageApply || r.m.Type == msgStorageApplyResp
	switch {
	case isForApplying:
		return view.PartCommittedEntries, r.inSteps.CommittedEntries
	case isSameEntries(r.m.Entries, r.values.Entries):
		return view.PartEntries, r.inSteps.Entries
	}
	return "", nil
}

func (r *messageRows) addOwnSnapshot() {
	field := r.zeroStruct(view.Raft36, view.Raft37).as("Snapshot", "")
	switch field.Name = "Snapshot"; {
	case raft.IsEmptySnap(r.m.Snapshot):
		r.addUsed(nil, field)
	case r.m.inSteps == nil:
		field.Value, field.IsZero = "rd.Snapshot", false
		r.addUsed(say.Word("from the leader"), field)
	default:
		head := r.in
		head.Path, head.Label, head.Gloss = head.Path+".Snapshot", "Snapshot", r.snapshot
		r.rows = append(r.rows, head)
		r.addSnapshot(r.inside(), &r.m.Snapshot)
	}
}

func (r *messageRows) addResponses() {
	if len(r.m.Responses) == 0 {
		return
	}
	head := r.in
	head.Path, head.Part, head.Label = head.Path+".Responses", view.PartResponses, "Responses"
	head.Fields, head.Gloss = []Field{value("", len(r.m.Responses)).as("Responses", "")}, say.Word("to deliver afterwards")
	head.Fields[0].Value, head.Stages = "len "+head.Fields[0].Value, []view.Stage{view.SendResponses}
	if r.m.Type == msgStorageApply {
		head.Stages = []view.Stage{view.ReportApplied}
	}
	r.rows = append(r.rows, head)
	r.addMessages(r.inside(), r.m.Responses)
}
