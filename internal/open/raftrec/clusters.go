package raftrec

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// newestCluster returns the runs of the newest cluster. A program that keeps its raft logs only in memory starts a new
// cluster each time, and its recordings are appended to the same files. The runs are sorted by time.
func newestCluster(runs [][]Record) [][]Record {
	for i := len(runs) - 1; i > 0; i-- {
		if beginsCluster(runs[:i], runs[i:]) {
			return runs[i:]
		}
	}
	return runs
}

// beginsCluster reports whether the newer runs are those of a new cluster. Then all older runs have ended, all members
// start with an empty log, and they are more than half of the older members. If fewer start with an empty log, they
// have lost their files, which is a fault that must be shown.
func beginsCluster(older, newer [][]Record) bool {
	known := map[view.NodeID]bool{}
	for _, run := range older {
		if run[len(run)-1].Time >= newer[0][0].Time {
			return false
		}
		known[run[0].ID] = true
	}
	started := map[view.NodeID]bool{}
	again := 0
	for _, run := range newer {
		id := run[0].ID
		if started[id] {
			continue
		}
		if !startsEmpty(run) {
			return false
		}
		started[id] = true
		if known[id] {
			again++
		}
	}
	return 2*again > len(known)
}

// startsEmpty reports whether a run begins with the start of a node that had no log. The first entries of a new cluster
// add its voters in term 1, and raft has them before the first Ready.
func startsEmpty(run []Record) bool {
	r := &run[0]
	if r.Kind != Started || r.Hard.Term > 1 || r.Hard.Vote != 0 {
		return false
	}
	if r.Applied > 0 { // a program can also begin with a snapshot that has only the voters
		return r.nextIndex == r.Applied+1
	}
	for i := range run {
		rd := run[i].Ready
		switch {
		case rd == nil:
		case len(rd.Stored) > 0:
			return false
		case rd.Snapshot != nil:
			return true
		case len(rd.Entries) > 0:
			return rd.Entries[0].Index == 1
		}
	}
	return true
}

// checkOneCluster returns an error if two files have the same member at the same time. The runs are sorted by time.
func checkOneCluster(runs [][]Record) error {
	last := map[view.NodeID]*Record{}
	for _, run := range runs {
		r := &run[0]
		if l := last[r.ID]; l != nil && l.Time > r.Time && l.Source.File != r.Source.File {
			return say.Errorf("open: %s and %s both record %v at the same time; give the files of one cluster", l.Source.File, r.Source.File, r.ID)
		}
		if last[r.ID] = &run[len(run)-1]; len(last) > maxMembers {
			return errTooMany()
		}
	}
	return nil
}
