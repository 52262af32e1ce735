package notation

import "raftviz/cluster/view"

// Config returns a configuration: "voters n1 n2 n3, learners n4". A joint one has the old voters before the new ones, as Quorum
// has. The short form is for a narrow box: "old n1…n3 new n1 n2 n4".
func (w Writer) Config(c *view.Config, isShort bool) Text {
	var parts []Text
	add := func(long, short string, ids []view.NodeID) {
		if isShort {
			long = short
		}
		if len(ids) > 0 {
			parts = append(parts, join(" ", minor(long), plain(w.Nodes(ids, isShort))))
		}
	}
	if c.Joint() {
		add(w.phrase("old voters"), w.phrase("old"), c.Outgoing)
		add(w.phrase("new voters"), w.phrase("new"), c.Voters)
	} else {
		add(w.phrase("voters"), w.phrase("voters"), c.Voters)
	}
	add(w.phrase("learners"), w.phrase("learners"), c.Learners)
	add(w.phrase("future learners"), w.phrase("future learners"), c.LearnersNext)
	if isShort {
		return join(" ", parts...)
	}
	return join(w.phrase(", "), parts...)
}
