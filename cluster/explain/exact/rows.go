package exact

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file makes the rows of a Ready's own fields. messages.go has those of a message.

// Row has some fields of a Ready, and what they mean there.
type Row struct {
	// Path names the row: "Messages[0].LogTerm". Part is the field of the Ready that has it.
	Path string
	Part view.ReadyPart
	// Depth is 0 for a field of the Ready, and more for what is inside. Label stands before the Fields: "Entries", "[0]".
	Depth  int
	Label  string
	Fields []Field
	// Note follows the fields, and says what the row leaves out. Gloss says what the values mean. Both can be nil.
	Note, Gloss say.Sayer
	// Stages are those that handle the row. Only the first row of a part has them, and only if the part is set.
	Stages []view.Stage
	// IsFold is set if the row stands for several others. IsUnused is set if its fields have no meaning in their message.
	IsFold, IsUnused bool
	// Message and Entry are those to which the row belongs, as the steps have them. Both can be nil.
	Message *view.Message
	Entry   *raftpb.Entry
}

// Rows are the rows of one Ready.
type Rows []Row

// Field is a name of Go with raft's value.
type Field struct {
	// Name is "" if the Label of the row is the name. Value is "?" if it is unknown.
	Name, Value string
	// IsZero is set for a zero or unknown value.
	IsZero bool
	// Term is the field's name in the glossary, and Paper that in the Raft paper, "" for none.
	Term, Paper string
	// Bytes is the whole value of a field that has bytes, nil if they are unknown.
	Bytes []byte
}

// Fold says how much the rows leave out. Each level includes the ones before it.
type Fold uint8

// The levels.
const (
	FoldNothing Fold = iota
	foldTwins        // a message that differs from an earlier one only in To has one row
	foldLists        // a list of entries has only its first and its last one
	FoldRepeats      // entries that the Ready has already are only named
	FoldUnused       // a message has no row for its unused fields
)

// pageItems is the number of the items of a list that stand together. The rest of a longer list is folded.
const pageItems = 20

// builder makes rows.
type builder struct {
	*Ready
	fold Fold
	// open is the path of an item whose page is not folded. page is the length of a page.
	open string
	page int
	// maxRows is the number of rows after which the lists end, 0 for no limit.
	maxRows int
	rows    []Row
}

// Rows returns the Ready as rows, in raft's order. Their number does not depend on the length of a list. open is the path of
// an item that must not be folded with the rest of its list, "" for none.
func (r *Ready) Rows(fold Fold, open string) Rows {
	return (&builder{Ready: r, fold: fold, open: open, page: pageItems}).build()
}

// AllRows returns the rows without any fold, for tests. In an export_test.go, it would make Go compile the lab again.
func AllRows(r *Ready) Rows { return (&builder{Ready: r, page: math.MaxInt32}).build() }

// Values returns a struct with the fields of raft.Ready, so that a test can compare them with raft's own.
func Values(r *Ready) any { return r.values }

// RowsWithin is Rows, but returns nil if they are more than maxRows. That takes less time than making them all.
func (r *Ready) RowsWithin(fold Fold, open string, maxRows int) Rows {
	b := &builder{Ready: r, fold: fold, open: open, page: pageItems, maxRows: max(maxRows, 1)}
	if rows := b.build(); len(b.rows) <= b.maxRows {
		return rows
	}
	return nil
}

func (b *builder) build() []Row {
	v := &b.values
	b.addStates()
	b.addReads()
	b.addList(view.PartEntries, len(v.Entries), say.Word("nothing new to save"), say.Word("new in the log"))
	b.addEntries(b.inside(), "", v.Entries, b.inSteps.Entries)
	if raft.IsEmptySnap(v.Snapshot) {
		b.addPart(view.PartSnapshot, say.Word("none from a leader"), b.zeroStruct(view.Raft37))
	} else {
		b.addPart(view.PartSnapshot, say.Word("from the leader"))
		b.addSnapshot(b.inside(), &v.Snapshot)
	}
	b.addCommitted()
	b.addList(view.PartMessages, len(v.Messages), say.Word("nothing to send"), say.Word("for their receivers"))
	if b.fold >= FoldUnused && len(v.Messages) > 0 && !b.unknown[view.PartMessages] {
		b.last().Note = say.Word("(zeros hidden)")
	}
	b.addMessages(b.inside(), v.Messages)
	b.addPart(view.PartMustSync, b.glossMustSync(), value("", v.MustSync))
	return b.rows
}

func (b *builder) last() *Row { return &b.rows[len(b.rows)-1] }

// inside returns the beginning of the rows that belong to the last one.
func (b *builder) inside() Row {
	r := b.last()
	return Row{Path: r.Path, Part: r.Part, Depth: r.Depth + 1, Message: r.Message}
}

// add adds a row for some fields of a struct.
func (b *builder) add(in Row, gloss say.Sayer, fields ...Field) {
	in.Path, in.Fields, in.Gloss = in.Path+"."+fields[0].Name, fields, gloss
	b.rows = append(b.rows, in)
}

// handlers has the stages that handle each field. MemoryStorage gets the HardState too.
var handlers = map[view.ReadyPart][]view.Stage{
	view.PartHardState:        {view.SaveWAL, view.AppendStorage},
	view.PartEntries:          {view.SaveWAL, view.AppendStorage},
	view.PartSnapshot:         {view.SaveSnapshot, view.ApplySnapshot},
	view.PartCommittedEntries: {view.Publish},
	view.PartMessages:         {view.Send},
	view.PartMustSync:         {view.SaveWAL},
}

// addPart adds the first row of a field of the Ready.
func (b *builder) addPart(part view.ReadyPart, gloss say.Sayer, fields ...Field) {
	r := Row{Path: string(part), Part: part, Label: string(part), Fields: fields, Gloss: gloss}
	if !r.IsEmpty() {
		r.Stages = handlers[part]
	}
	b.rows = append(b.rows, r)
}

// IsEmpty reports whether the row is a field of the Ready that has its zero value.
func (r *Row) IsEmpty() bool {
	return r.Depth == 0 && len(r.Fields) > 0 && !slices.ContainsFunc(r.Fields, func(f Field) bool { return !f.IsZero || f.Value == unknownValue })
}

func (b *builder) addList(part view.ReadyPart, count int, ifEmpty, otherwise say.Sayer) {
	switch length := (Field{Value: "len " + strconv.Itoa(count)}); {
	case b.unknown[part] && part != view.PartReadStates:
		b.addPart(part, say.Word("only partly known"), Field{Value: unknownValue, IsZero: true})
	case count == 0:
		b.addPart(part, ifEmpty, Field{Value: "[]", IsZero: true})
	default:
		b.addPart(part, otherwise, length)
	}
}

func (b *builder) addStates() {
	if s := b.values.SoftState; s == nil {
		b.addPart(view.PartSoftState, say.Word("no change"), Field{Value: "nil", IsZero: true})
	} else {
		b.addPart(view.PartSoftState, glossSoft(s), value("Lead", s.Lead).as("Lead", "leaderId"), Field{Name: "RaftState", Value: s.RaftState.String(), Term: "RaftState"})
	}
	if h := b.values.HardState; raft.IsEmptyHardState(h) {
		b.addPart(view.PartHardState, say.Word("empty: no change"), b.zeroStruct(view.Raft37))
	} else {
		b.addPart(view.PartHardState, b.glossHard(h),
			value("Term", h.Term).as("Term", "currentTerm"), value("Vote", h.Vote).as("Vote", "votedFor"), value("Commit", h.Commit).as("Commit", "commitIndex"))
	}
}

func (b *builder) addReads() {
	reads := b.values.ReadStates
	b.addList(view.PartReadStates, len(reads), say.Word("no read is confirmed"), say.Word("confirmed reads"))
	b.addItems(b.inside(), "", len(reads), b.page, func(r Row, i int) {
		r.Fields = []Field{value("Index", reads[i].Index).as("ReadIndex", ""), bytesField("RequestCtx", reads[i].RequestCtx).as("Context", "")}
		r.Gloss = say.New("answer once %d is applied", reads[i].Index)
		if b.unknown[view.PartReadStates] {
			r.Fields, r.Gloss = []Field{r.Fields[0].unknown(), r.Fields[1].unknown()}, b.whyUnknown()
		}
		b.rows = append(b.rows, r)
	})
}

func (b *builder) addCommitted() {
	v := &b.values
	b.addList(view.PartCommittedEntries, len(v.CommittedEntries), say.Word("nothing to apply"), glossCommitted(v.CommittedEntries))
	if len(v.Entries) > 1 && b.fold >= FoldRepeats && isSameEntries(v.CommittedEntries, v.Entries) {
		b.last().Note, b.last().IsFold = say.New("as %s", "Entries"), true
		return
	}
	b.addEntries(b.inside(), "", v.CommittedEntries, b.inSteps.CommittedEntries)
}

// addItems calls addItem for the first items of a list, for its last one, and for those of the open page. The others get
// rows that stand for them. name is that of a list inside a message, and else "".
func (b *builder) addItems(in Row, name string, count, first int, addItem func(r Row, i int)) {
	if name != "" {
		in.Path += "." + name
	}
	open := count
	if rest, isInList := strings.CutPrefix(b.open, in.Path+"["); isInList {
		number, _, _ := strings.Cut(rest, "]")
		open, _ = strconv.Atoi(number)
	}
	for i := 0; i < count && (b.maxRows == 0 || len(b.rows) <= b.maxRows); i++ {
		r := in
		r.Path, r.Label = in.Path+"["+strconv.Itoa(i)+"]", name+"["+strconv.Itoa(i)+"]"
		end := count - 1 // of the items from i on that are folded
		if i < open {
			end = min(end, open)
		}
		if isShown := i < first || i >= open && i < open+b.page; isShown || end-i < 2 {
			addItem(r, i)
			continue
		}
		r.Label, r.Note, r.IsFold = fmt.Sprintf("%s[%d…%d]", name, i, end-1), say.Word("folded"), true
		r.Gloss = say.New("%d more", end-i)
		b.rows, i = append(b.rows, r), end-1
	}
}

// addEntries adds a list of entries. inSteps has the same entries as the steps have them.
func (b *builder) addEntries(in Row, name string, entries, inSteps []raftpb.Entry) {
	first := b.page
	if b.fold >= foldLists {
		first = 1
	}
	b.addItems(in, name, len(entries), first, func(r Row, i int) {
		e := &entries[i]
		r.Entry, r.Gloss = &inSteps[i], glossEntry(r.Message, &inSteps[i])
		r.Fields = []Field{value("Term", e.Term).as("entry", ""), value("Index", e.Index).as("Index", ""), value("Type", e.Type).as("EntryType", "")}
		data, change := bytesField("Data", e.Data).as("Entry.Data", "command"), b.decodeChange(e)
		if change == nil {
			r.Fields = append(r.Fields, data)
			b.rows = append(b.rows, r)
			return
		}
		b.rows = append(b.rows, r)
		decoded := b.inside()
		decoded.Entry, data.Value = r.Entry, formatSize(e.Data)
		b.add(decoded, say.Word("the Data, decoded"), append([]Field{data}, change...)...)
	})
}

// decodeChange returns the fields of the ConfChange in an entry, within braces. It returns nil if it has none.
func (b *builder) decodeChange(e *raftpb.Entry) (fields []Field) {
	if e.Type == raftpb.EntryNormal || len(e.Data) == 0 || kv.StandInText(e.Data) != "" {
		return nil
	}
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return nil
	}
	nodeID, id := "NodeID", "ID"
	if b.node.Raft == view.Raft37 {
		nodeID, id = "NodeId", "Id"
	}
	v1, isV1 := cc.AsV1()
	v2 := cc.AsV2()
	for _, c := range v2.Changes {
		fields = append(fields, Field{Value: fmt.Sprintf("{Type:%v %s:%d", c.Type, nodeID, c.NodeID), Term: "ConfChange"})
		if !isV1 {
			fields[len(fields)-1].Value += "}"
		}
	}
	if !isV1 {
		fields = slices.Insert(fields, 0, Field{Value: "{Transition:" + v2.Transition.String(), Term: v2.Transition.String()})
	}
	if len(v2.Context) > 0 {
		fields = append(fields, bytesField("Context", v2.Context))
	}
	if v1.ID != 0 {
		fields = append(fields, value(id, v1.ID))
	}
	fields[len(fields)-1].Value += "}"
	return fields
}

func (b *builder) addSnapshot(in Row, s *raftpb.Snapshot) {
	m, c := &s.Metadata, &s.Metadata.ConfState
	data := bytesField("Data", s.Data).as("Snapshot", "data")
	isUnknown := in.Message == nil && b.unknown[view.PartSnapshot]
	if isUnknown {
		data = data.unknown()
	}
	b.add(in, b.glossStore(data), data)
	in.Label = "Metadata"
	gloss := say.New("covers the log up to %d/%d", m.Term, m.Index)
	if in.Message == nil { // raft has accepted it
		gloss = say.New("%d/%d replaces the whole log", m.Term, m.Index)
	}
	b.add(in, gloss,
		value("Index", m.Index).as("Compacted", "lastIncludedIndex"), value("Term", m.Term).as("Term", "lastIncludedTerm"))
	in.Label, in.Depth = "ConfState", in.Depth+1
	if isUnknown {
		b.add(in, b.whyUnknown(), value("Voters", "").as("Voters", "").unknown())
		return
	}
	b.add(in, say.Word("the members that come with it"), members("Voters", c.Voters), members("Learners", c.Learners))
	in.Label, in.Depth = "", in.Depth+1
	b.add(in, glossJoint(c), members("VotersOutgoing", c.VotersOutgoing), members("LearnersNext", c.LearnersNext))
	b.add(in, glossAutoLeave(c), value("AutoLeave", c.AutoLeave).as("AutoLeave", ""))
}

// Find returns the index of the row with a path, or else of the nearest row that contains it. It returns -1 for none.
func (rows Rows) Find(path string) int {
	for path != "" {
		hasPath := func(r Row) bool { return r.Path == path || string(r.Part) == path }
		if i := slices.IndexFunc(rows, hasPath); i >= 0 {
			return i
		}
		path = path[:max(strings.LastIndexAny(path, ".["), 0)]
	}
	return -1
}
