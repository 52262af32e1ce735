package facts

import (
	"math"
	"slices"

	"raftviz/internal/open/evidence"
)

// onlyOfEtcd are kinds of lines that etcd's server writes, and none of the libraries that other programs use.
var onlyOfEtcd = []evidence.Kind{evidence.Starting, evidence.AddedMember, evidence.RemovedMember, evidence.Promoted, evidence.RemovedPeer}

// isOtherProgram reports whether the files show that the members do not run etcd. A few lines of raft may not show it.
func (f *Facts) isOtherProgram() bool {
	if f.Cluster != 0 || len(f.All(onlyOfEtcd...)) > 0 {
		return false
	}
	hasOtherLog := func(file *evidence.File) bool { return file.OtherProgram }
	// etcd's IDs are hashes of 64 bits.
	isNumbered := func(m *evidence.Member) bool { return m.ID <= math.MaxUint32 }
	return slices.ContainsFunc(f.Files, hasOtherLog) || slices.ContainsFunc(f.Members, isNumbered)
}
