package repair

import "raftviz/cluster/say"

// This file says how a member starts a new cluster. The report and the plan both ask it.
//
// Before 3.5.22 and 3.6.1, etcd cuts the log at the saved commit index, even if the database has applied more. So new
// members must get the database in a snapshot. From 3.5 on, such releases also skip the removals that reuse these indexes.

const (
	firstToSkipRemovals = 5
	firstToKeepApplied  = 7 // in all of its patch releases
)

// ForceFlags returns the flags for the start of a new cluster. why explains the second flag, and is nil if there is only
// one. f can be nil.
func (f *Files) ForceFlags() (flags []string, why *say.Text) {
	if f != nil && f.Minor >= firstToSkipRemovals {
		return []string{"--force-new-cluster"}, nil
	}
	return []string{"--force-new-cluster", "--snapshot-count=1"},
		say.New("Without --snapshot-count=1, new members get only the log, which can lack writes that the database has")
}

// NeedsRestore reports whether the database has applied so much that ForceFlags are not safe in each patch release.
// others is the number of members that the start removes. f can be nil.
func (f *Files) NeedsRestore(others int) bool {
	if f == nil || f.Minor >= firstToKeepApplied {
		return false
	}
	reusable := f.Commit
	if f.Minor == firstToSkipRemovals-1 {
		reusable += uint64(others)
	}
	return f.Keys.Database().Applied > reusable
}
