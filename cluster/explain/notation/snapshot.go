package notation

import (
	"slices"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Snapshot returns a snapshot with its members: "2/7 voters n1 n2 n3". A form without all members ends in "…", as long as
// that fits. It returns nil for nil.
func (w Writer) Snapshot(s *view.Snapshot, width int) Text {
	if s == nil {
		return nil
	}
	return w.fit(width, slices.Values(w.snapshotForms(s)))
}

func (w Writer) snapshotForms(s *view.Snapshot) []Text {
	at, cut := writeRange(raftlog.At(s.Term, s.Index), raftlog.At(s.Term, s.Index)), cutSign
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
	var autoLeave, rest Text
	if c.AutoLeave {
		autoLeave, rest = minor("autoLeave"), cutSign
	}
	forms := []Text{join(w.phrase(", "), w.Config(c, false), autoLeave), join(" ", w.Config(c, true), rest)}
	if len(c.Learners)+len(c.LearnersNext) > 0 {
		forms = append(forms, join(" ", w.Config(&view.Config{Voters: c.Voters, Outgoing: c.Outgoing}, true), cutSign))
	}
	return forms
}
