package notation

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Snapshot returns a snapshot with its members, as raft logs them: "2/7 voters=(n1 n2 n3)". A form without all members ends
// in "…", as long as that fits. It returns nil for nil.
func (w Writer) Snapshot(s *view.Snapshot, width int) Text {
	if s == nil {
		return nil
	}
	return w.fit(width, slices.Values(w.snapshotForms(s)))
}

func (w Writer) snapshotForms(s *view.Snapshot) []Text {
	at, cut := writeRange(position{s.Term, s.Index}, position{s.Term, s.Index}), cutSign
	members := w.memberForms(&s.Config)
	if s.Config.Joint() {
		members = append(members, join(" ", rare("joint"), cut))
	}
	return say.Each(append(members, cut, nil), func(text Text) Text { return join(" ", at, text) })
}

// memberForms returns the forms that name all voters. There is none if they are not known.
func (w Writer) memberForms(c *view.Config) []Text {
	if len(c.Voters) == 0 {
		return nil
	}
	voters := "voters=(" + w.Nodes(c.Voters, true) + ")"
	if c.Joint() {
		voters += "&&(" + w.Nodes(c.Outgoing, true) + ")"
	}
	var rest Text
	if len(c.LearnersNext) > 0 || c.AutoLeave {
		rest = minor("…")
	}
	if len(c.Learners) == 0 {
		return []Text{plain(w.Say(c)), join(" ", plain(voters), rest)}
	}
	learners := "learners=(" + w.Nodes(c.Learners, true) + ")"
	return []Text{plain(w.Say(c)), join(" ", plain(voters), plain(learners), rest), join(" ", plain(voters), minor("…"))}
}
