package ringview

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/walkthrough"
)

// mode says what a picture tells. Only this file asks whether it is that of a lesson, a live cluster or a recording.
type mode struct {
	hasNumbers, hasLogs, hasMessages bool
	// isAboutProgress is set if the picture has the leader's progress at both levels.
	isAboutProgress bool
	// isForBeginner is set until a lesson has introduced the library's names. The logs then show only the clients' writes.
	isForBeginner bool
	// hasPlainWords is set if the messages lack raft's names.
	hasPlainWords bool
	// hasText is set if a text stands with the picture, and followsText while the reader has not left that text.
	hasText, followsText bool
	// leavesDetailsToText is set if the text decides when to tell of details, such as an entry that is not saved.
	leavesDetailsToText bool
	// isStill is set at the beginning and the end of a page. The message that happened to end last says nothing there.
	// isBeforePage is set if the last tick belongs to an earlier page. showsResult is set if the page has run, and has a result.
	isStill, isBeforePage, showsResult bool
	// marks are the things at which the text points.
	marks []walkthrough.Mark
	// page decides the places. It is the same before and after the page has run.
	page page
	// askedAt is the step in which the text asks for the selected node's Ready, -1 for none.
	askedAt int
	// isRealTime is set if the cluster ticks by itself. skipsSteps is set while a frame sees only few of its steps.
	isRealTime, skipsSteps bool
	// isComplete is set if the source knows each message and each write to a disk.
	isComplete bool
}

func modeOf(f *frame.Frame) mode {
	m := mode{
		hasNumbers: f.Level == ringlayout.WithNumbers, hasLogs: f.LessonDetail.HasLogs(), hasMessages: f.LessonDetail.HasMessages(),
		isForBeginner: !f.LessonDetail.HasReady(), hasText: f.Lesson != nil, askedAt: -1,
		isRealTime: f.Live, skipsSteps: f.Live && f.Playing && !f.Past(), isComplete: !f.Recorded(),
	}
	m.page = pageOf(f)
	m.isAboutProgress = (f.LessonDetail.HasProgress() || m.page.marksProgress) && !m.isForBeginner
	m.hasPlainWords = m.isForBeginner || !m.hasNumbers && !m.hasText
	m.leavesDetailsToText = !m.hasNumbers && (m.hasText || m.isForBeginner)
	l := f.Lesson
	if l == nil {
		return m
	}
	m.marks, m.followsText = l.Marks, !l.Away
	m.isStill = !f.Playing && !l.Away && !l.UsesTimeline && l.Task.Moves == 0
	m.isBeforePage = m.isStill && f.At <= l.Since
	m.showsResult = l.Ran && l.Step != nil && l.Step.HasResult()
	if l.AsksForReady && !l.Away {
		m.askedAt = f.At
		if l.Ran {
			m.askedAt = max(l.Since, f.Oldest)
		}
	}
	return m
}

// page says what the page of a lesson needs room for. It is zero without a lesson.
type page struct {
	// marksNotes is set if a text points at a client or at voters. marksEntries is set if one points at several entries.
	marksNotes, marksEntries, marksProgress bool
	// markedKey is the width of the longest key at which a text points, 0 for none.
	markedKey int
	// hasLongPairs is set if the page begins with a pair in a store that a narrow column cannot show.
	hasLongPairs bool
	// asksAboutLogs is set if the page asks for a Ready, and its question is not about a vote.
	asksAboutLogs bool
}

func pageOf(f *frame.Frame) (p page) {
	l := f.Lesson
	if l == nil {
		return p
	}
	texts := [][]walkthrough.Mark{l.Marks}
	if l.Step != nil {
		texts = append(texts, l.Step.Marks(false), l.Step.Marks(true))
	}
	for _, marks := range texts {
		p.marksEntries = p.marksEntries || mode{marks: marks}.marksSeveralEntries()
		for _, mark := range marks {
			switch mark.Kind {
			case "request", "get", "configuration", "snapshot":
				p.marksNotes = true
			case "progress":
				p.marksProgress = true
			case "key":
				p.markedKey = max(p.markedKey, grid.Width(mark.Name), 1)
			}
		}
	}
	p.hasLongPairs = slices.ContainsFunc(f.Step(min(max(l.Since, f.Oldest), f.Newest)).View.Nodes, hasLongPair)
	if l.AsksForReady && l.Step.Question != nil {
		p.asksAboutLogs = !isAboutVotes(l.Step.Question)
	}
	return p
}

// isAboutVotes reports whether a question, or the condition of one of its options, has the word.
func isAboutVotes(q *walkthrough.Question) bool {
	text := walkthrough.Block{Spans: q.Text}.String()
	for _, o := range q.Options {
		text += o.Right
	}
	return strings.Contains(strings.ToLower(text), "vote")
}

// hasLongPair reports whether the first pair of a store is wider than a narrow column.
func hasLongPair(n *view.Node) bool {
	for key, value := range n.KV.All {
		return len(key+"="+value) > twoPairs
	}
	return false
}

// marksOf returns the marks of a kind.
func (m mode) marksOf(kind string) []walkthrough.Mark {
	return slices.DeleteFunc(slices.Clone(m.marks), func(mark walkthrough.Mark) bool { return mark.Kind != kind })
}

// source has the facts from which the values of a picture are made. A node's index in nodes is also that of its box and its side.
type source struct {
	*frame.Frame
	mode
	notation notation.Writer
	nodes    []*view.Node
	sides    traffic.Sides
	members  nodestate.Members
	// beforeCause is the node of the shown Ready before the call that has caused it, nil if no such change is shown.
	beforeCause *view.Node
}

func newSource(of *frame.Frame) *source {
	f := new(*of)
	if f.Tick != nil && f.Tick.Phase != ticksummary.Ended { // within a tick, the caption is about one step
		f.Tick = nil
	}
	s := &source{Frame: f, mode: modeOf(f), notation: notate.Of(f), nodes: f.Nodes(), members: nodestate.MembersOf(f)}
	s.sides = traffic.SidesOf(f.View().Links, s.nodes)
	s.beforeCause = s.findNodeBeforeCause()
	return s
}

// indexOf returns the index of a node, -1 if the ring does not have it.
func (s *source) indexOf(id view.NodeID) int {
	return slices.IndexFunc(s.nodes, func(n *view.Node) bool { return n.ID == id })
}

func (s *source) leader() *view.Node { return s.View().Node(s.View().Leader()) }

// formatNodes returns "n1 n2", or "n1 n3…n7" for many nodes without names of their own.
func (s *source) formatNodes(ids []view.NodeID) string {
	const few = 3
	return s.notation.Nodes(ids, len(ids) > few)
}

// isCut reports whether the way between two nodes is cut, although they are on one side.
func (s *source) isCut(w way) bool {
	isWithinSide := s.sides[w.from] == s.sides[w.to] && s.sides[w.from] != traffic.NoSide
	return isWithinSide && !traffic.IsOpen(s.View().Links, s.nodes[w.from].ID, s.nodes[w.to].ID)
}
