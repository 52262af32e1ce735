package notation

import (
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// minCutData is the least width at which a cut key or value still says something.
const minCutData = 4

func isChange(e *raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }

func isNoOp(e *raftpb.Entry) bool { return e.Type == raftpb.EntryNormal && len(e.Data) == 0 }

// Entry returns "2/5 x=1", and without room "2/5". A membership change gives up its position first: "remove n1".
func (w Writer) Entry(e *raftpb.Entry, width int) Text {
	if isChange(e) {
		return w.Entries([]raftpb.Entry{*e}, nil, width)
	}
	at := writeRange(positionOf(e), positionOf(e))
	return join(" ", at, w.Content(e, width-w.measure(at)-1))
}

// SayEntry names an entry in a sentence: "the entry 2/5 (x=1)". The word keeps "2/5" from being read as a fraction.
func (w Writer) SayEntry(e *raftpb.Entry, width int) *say.Text {
	at := w.Position(e.Term, e.Index)
	if isNoOp(e) {
		return say.New("the no-op entry %s", at)
	}
	return say.New("the entry %s (%s)", at, say.Cut(w.SayContent(e), width))
}

// Content returns an entry without its position: "x=1", "no-op", "remove n1". It returns nil if nothing of it fits.
func (w Writer) Content(e *raftpb.Entry, width int) Text {
	if isChange(e) {
		for _, text := range [...]string{w.Change(e, width), anyChange} {
			if w.Width(text) <= width {
				return rare(text)
			}
		}
		return nil
	}
	switch text := strings.TrimPrefix(w.Data(e), "put "); {
	case w.Width(text) <= width:
		return plain(text)
	case width >= minCutData && !isNoOp(e):
		return plain(w.cutAfterWord(text, width))
	}
	return nil
}

// cutAfterWord cuts a text to width columns, but within no word or number: "y=…". Only a first word that is too wide is cut.
func (w Writer) cutAfterWord(text string, width int) string {
	clipped := w.Clip(text, width)
	if end := strings.LastIndexAny(strings.TrimSuffix(clipped, "…"), "= ,/:("); end > 0 {
		return clipped[:end+1] + "…"
	}
	return clipped
}

// anyChange stands for a membership change whose nodes have no room.
const anyChange = "change"

var verbs = map[raftpb.ConfChangeType]string{
	raftpb.ConfChangeAddNode: "add", raftpb.ConfChangeRemoveNode: "remove", raftpb.ConfChangeUpdateNode: "update",
	raftpb.ConfChangeAddLearnerNode: "add learner",
}

// transitions has the words behind a joint change. The usual transition has none.
var transitions = map[raftpb.ConfChangeTransition]string{
	raftpb.ConfChangeTransitionJointExplicit: " (explicit)", raftpb.ConfChangeTransitionJointImplicit: " (implicit)",
}

var shortenChange = strings.NewReplacer("add learner", "learner", " (explicit)", "", " (implicit)", "")

// Change returns a membership change with all its nodes. It leaves out other words if it has more than width columns.
func (w Writer) Change(e *raftpb.Entry, width int) string {
	whole := w.spellChange(e)
	if w.Width(whole) > width {
		return shortenChange.Replace(whole)
	}
	return whole
}

// SayContent returns the whole Content of an entry, for a text that is printed later.
func (Writer) SayContent(e *raftpb.Entry) say.Sayer {
	return say.Func(func(p say.Printer) string {
		if isChange(e) {
			return ForPrinter(p).spellChange(e)
		}
		return strings.TrimPrefix(p.Say(view.SayData(e)), "put ")
	})
}

// spellChange returns a membership change in words: "add n4 n5, remove n1 (explicit)".
func (w Writer) spellChange(e *raftpb.Entry) string {
	cc, err := view.DecodeConfChange(e)
	if err != nil || len(cc.AsV2().Changes) == 0 {
		return w.Data(e)
	}
	steps := say.Each(cc.AsV2().Changes, func(c raftpb.ConfChangeSingle) changeStep { return changeStep{c, positionOf(e)} })
	return w.spellSteps(steps) + transitions[cc.AsV2().Transition]
}

// changeStep is what a membership change does to one node. at is the position of its entry.
type changeStep struct {
	raftpb.ConfChangeSingle
	at raftlog.Position
}

// verbIn returns the verb of the step. raft has no type of change for a promotion, so only the printer knows of one.
func (s changeStep) verbIn(p say.Printer) string {
	if s.Type == raftpb.ConfChangeAddNode && p.Promotes != nil && p.Promotes(s.at.Term, s.at.Index, s.NodeID) {
		return "promote"
	}
	return verbs[s.Type]
}

// spellSteps returns the steps of a change. Neighbours with the same verb share it.
func (w Writer) spellSteps(steps []changeStep) string {
	var parts []string
	var lastVerb string
	for i, step := range steps {
		if verb := w.Say(say.Func(step.verbIn)); i == 0 || verb != lastVerb {
			parts, lastVerb = append(parts, verb), verb
		}
		parts[len(parts)-1] += " " + w.Say(view.NodeID(step.NodeID))
	}
	return strings.Join(parts, ", ")
}

// change is a membership change, or several consecutive ones that differ only in their node.
type change struct {
	first, last *raftpb.Entry
	// steps has the step of each entry if there are several.
	steps []changeStep
}

// decodeSimple returns the change of an entry, if it is for one node and not joint.
func decodeSimple(e *raftpb.Entry) (step changeStep, ok bool) {
	var cc raftpb.ConfChange
	ok = e.Type == raftpb.EntryConfChange && cc.Unmarshal(e.Data) == nil
	return changeStep{raftpb.ConfChangeSingle{Type: cc.Type, NodeID: cc.NodeID}, positionOf(e)}, ok
}

// extend adds an entry to the change if that can stand for it too, and reports whether it has.
func (c *change) extend(e *raftpb.Entry) bool {
	last, wasSimple := decodeSimple(c.last)
	next, isSimple := decodeSimple(e)
	follows := e.Index == c.last.Index+1 && e.Term == c.last.Term
	if hasSameVerb := wasSimple && isSimple && next.Type == last.Type; !follows || !hasSameVerb {
		return false
	}
	if c.steps == nil {
		c.steps = []changeStep{last}
	}
	c.last, c.steps = e, append(c.steps, next)
	return true
}

// addsFirstMembers reports whether the change is the beginning of each log, which raft's Bootstrap writes.
func (c change) addsFirstMembers() bool { return positionOf(c.first) == raftlog.At(1, 1) }

// writeChange returns a change without its position. The short form has "learner n4" for "add learner n4".
func (w Writer) writeChange(c change, isShort bool) Text {
	text := w.spellSteps(c.steps)
	if c.steps == nil {
		text = w.spellChange(c.first)
	}
	if isShort {
		text = shortenChange.Replace(text)
	}
	return rare(text)
}
