package subject

import (
	"regexp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// nodeName matches the name of a node in a lesson.
var nodeName = regexp.MustCompile(`\bn[1-9]\b`)

// ForText returns the framed node beside a step of a lesson: the node that its text is about. ran chooses the text about
// the result. This is the first node that the text marks, or else one that it names, if possible the one that has acted.
//
// An author relies on the node that has acted if the view shows only one node, or if the text marks another kind of item,
// which can be a part of that node's Ready.
func (s Situation) ForText(step *walkthrough.Step, ran bool) view.NodeID {
	acting := s.Acting()
	if s.Pinned || ShowsOneNode(s.Page) {
		return acting
	}
	var nodes []view.NodeID
	for _, mark := range step.Marks(ran) {
		if mark.Kind != "node" {
			return acting
		}
		nodes = append(nodes, view.NodeID(mark.Number))
	}
	if nodes == nil {
		nodes = namedNodes(step, ran)
		if slices.Contains(nodes, acting) {
			return acting
		}
	}
	for _, id := range nodes {
		if s.view().Node(id) != nil {
			return id
		}
	}
	return acting
}

// ShowsOneNode reports whether a view is about one node: its Ready, its files or its inside.
func ShowsOneNode(p frame.Page) bool {
	return p == frame.ReadyPage || p == frame.DiskPage || p == frame.InsidePage
}

// namedNodes returns the nodes in the text of a step, those of an open question first. Its options do not count, because
// the frame would point at one of them.
func namedNodes(step *walkthrough.Step, ran bool) (nodes []view.NodeID) {
	blocks := step.Before
	switch q := step.Question; {
	case q != nil && ran:
		blocks = slices.Concat(q.Explanation, step.After)
	case q != nil:
		blocks = slices.Concat([]walkthrough.Block{{Spans: q.Text}}, step.Before)
	case ran && len(step.After) > 0:
		blocks = step.After
	}
	for _, b := range blocks {
		for _, span := range b.Spans {
			for _, name := range nodeName.FindAllString(span.Text, -1) {
				nodes = append(nodes, view.NodeID(name[1]-'0'))
			}
		}
	}
	return nodes
}
