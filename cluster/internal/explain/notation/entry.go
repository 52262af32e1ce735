package notation

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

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
		forms := w.changeForms(change{first: e, last: e})
		return w.fit(width, slices.Values(append(forms[:], writeRange(positionOf(e), positionOf(e)))))
	}
	at := writeRange(positionOf(e), positionOf(e))
	return join(" ", at, w.Content(e, width-w.measure(at)-1))
}

// SayEntry names an entry in a sentence: "the entry 2/5 (x=1)". The word keeps "2/5" from being read as a fraction.
func (w Writer) SayEntry(e *raftpb.Entry, width int) *say.Text {
	at, whole := w.Position(e.Term, e.Index), view.SayData(e)
	content := whole
	switch {
	case e.Type != raftpb.EntryNormal:
	case len(e.Data) == 0:
		return say.New("the no-op entry %s", at)
	default:
		content = say.Func(func(p say.Printer) string { return strings.TrimPrefix(p.Say(whole), "put ") })
	}
	return say.New("the entry %s (%s)", at, say.Cut(content, width))
}

// Content returns an entry without its position: "x=1", "no-op", "remove n1". It returns nil if nothing of it fits.
func (w Writer) Content(e *raftpb.Entry, width int) Text {
	text := strings.TrimPrefix(w.Data(e), "put ")
	switch {
	case isChange(e):
		words := w.changeWords(change{first: e, last: e})
		if i := slices.IndexFunc(words[:], func(text string) bool { return w.Width(text) <= width }); i >= 0 {
			return rare(words[i])
		}
	case w.Width(text) <= width:
		return plain(text)
	case width >= minCutData && !isNoOp(e):
		return plain(w.Clip(text, width))
	}
	return nil
}

// change is a membership change, or several consecutive ones that differ only in their node.
type change struct {
	first, last *raftpb.Entry
	// nodes has the node of each entry if there are several.
	nodes []view.NodeID
}

func (c change) count() int { return max(len(c.nodes), 1) }

// decodeSimple returns the change of an entry, if it is for one node and not joint.
func decodeSimple(e *raftpb.Entry) (cc raftpb.ConfChange, ok bool) {
	return cc, e.Type == raftpb.EntryConfChange && cc.Unmarshal(e.Data) == nil
}

// extend adds an entry to the change if that can stand for it too, and reports whether it has.
func (c *change) extend(e *raftpb.Entry) bool {
	last, wasSimple := decodeSimple(c.last)
	next, isSimple := decodeSimple(e)
	if follows := e.Index == c.last.Index+1; !follows || !wasSimple || !isSimple || next.Type != last.Type {
		return false
	}
	if c.nodes == nil {
		c.nodes = []view.NodeID{view.NodeID(last.NodeID)}
	}
	c.last, c.nodes = e, append(c.nodes, view.NodeID(next.NodeID))
	return true
}

// signs has the short forms of the verbs, as the command "change" has them.
var signs = map[raftpb.ConfChangeType]string{
	raftpb.ConfChangeAddNode: "+", raftpb.ConfChangeRemoveNode: "-", raftpb.ConfChangeUpdateNode: "=", raftpb.ConfChangeAddLearnerNode: "~",
}

// shortenJoint leaves only the nodes and their signs of "change +n4 -n1 (explicit)".
var shortenJoint = strings.NewReplacer("change ", "", " (explicit)", "", " (implicit)", "")

// changeWords returns a change without its position, from long to short.
func (w Writer) changeWords(c change) [3]string {
	whole := w.Data(c.first)
	cc, isSimple := decodeSimple(c.first)
	if !isSimple {
		short := shortenJoint.Replace(whole)
		return [...]string{whole, short, strings.TrimSuffix(strings.ReplaceAll(short, " ", ""), "-joint")}
	}
	nodes := c.nodes
	if nodes == nil {
		nodes = []view.NodeID{view.NodeID(cc.NodeID)}
	}
	verb, names := strings.TrimSuffix(whole, w.Say(nodes[0])), w.Nodes(nodes, false)
	return [...]string{verb + names, strings.Replace(verb, "add learner", "learner", 1) + names, signs[cc.Type] + w.Nodes(nodes, true)}
}

// The forms of a change.
const (
	wholeChange  = iota // 2/8 add learner n4
	shortChange         // 2/8 learner n4
	bareChange          // learner n4
	signedChange        // ~n4
	changeLevels
)

func (w Writer) changeForms(c change) [changeLevels]Text {
	words, at := w.changeWords(c), writeRange(positionOf(c.first), positionOf(c.last))
	if c.first.Index == 0 { // a proposal has no position yet
		at = nil
	}
	return [...]Text{join(" ", at, rare(words[0])), join(" ", at, rare(words[1])), rare(words[1]), rare(words[2])}
}
