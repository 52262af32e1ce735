package diagnose

import (
	"regexp"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file says what the lines of a start show about the member's files.

// commitOutOfRange matches the panic of a starting raft node. The range is from the snapshot to the last entry.
var commitOutOfRange = regexp.MustCompile(`state\.commit (\d+) is out of range \[(\d+), (\d+)\]`)

// wrongCommit returns the failure of a node whose saved commit index is outside its log, nil for another error.
func wrongCommit(reason string) *failure {
	m := commitOutOfRange.FindStringSubmatch(reason)
	if m == nil {
		return nil
	}
	number := func(i int) uint64 {
		n, _ := strconv.ParseUint(m[i], 10, 64) // raft has printed a uint64
		return n
	}
	commit, snapshot, lastIndex := number(1), number(2), number(3)
	if commit > lastIndex {
		return &failure{
			cause: DataLost, replace: true, general: true,
			clause:      say.New("its log has lost entries that it had saved"),
			explanation: say.New("the write-ahead log ends before an index that the member knew to be committed. This happens after a power loss, or if files were deleted or copied one by one"),
		}
	}
	return &failure{
		cause: DamagedFiles, general: true,
		clause:      say.New("its saved commit index is older than its snapshot"),
		explanation: say.New("its log reaches index %d, but its HardState has the commit index %d, which is before the snapshot at index %d. The line does not show why. Probably the WAL has lost its end, or a process has ended between saving a snapshot and saving the HardState", lastIndex, commit, snapshot),
		lookAt:      texts(say.New("whether the WAL directory has a file whose name ends in .broken. It is a copy from before a repair has cut the WAL")),
		ownLookAt:   texts(say.New("whether the program chooses its snapshot with wal.ValidSnapshotEntries, which leaves out those after the commit index. Old versions of etcd and raftexample do not")),
	}
}

// walDirLine returns the newest line up to a process that names a --wal-dir of its member, or None.
func (h *history) walDirLine(p *facts.Life) int {
	for ; p != nil; p = p.Previous {
		for _, i := range p.Lines {
			if h.Text(i).WALDir != "" {
				return i
			}
		}
	}
	return facts.None
}

// missesWALDir reports whether a process failed because it found no WAL, and its member has had a --wal-dir. f is the
// known failure of the line, or nil.
func (h *history) missesWALDir(line int, f *failure) bool {
	p := h.LifeOf(line)
	wasRefused := f != nil && f.ofEmptyDir && f.cause == DataLost
	beganAnew := h.Is(line, evidence.CommitLost) && h.First(p.Lines, evidence.StartedMember) != facts.None
	return (wasRefused || beganAnew) && h.walDirLine(p) != facts.None
}

// describeMissingWAL advises no replacement, because the data directory can have the newest database.
func (h *history) describeMissingWAL(in *Incident, line int) {
	id, named := in.Member, h.walDirLine(h.LifeOf(line))
	dir := h.Text(named).WALDir
	if h.Is(line, evidence.CommitLost) {
		in.Because[0].Text = h.lostCommit(line)
	}
	in.Cause = DataLost
	in.Headline = say.New("%v ended at %v: %s", id, h.clockOf(in), noWALClause)
	in.Explanation = say.New("its WAL is in a directory of its own. That directory is empty or not mounted, or --wal-dir has changed. The data directory can be intact")
	in.Because = append(in.Because, Reason{say.New("%v had the WAL directory %s at %v", id, dir, h.at(named)), h.source(named)})
	if in.status != over {
		in.LookAt = texts(say.New("whether --wal-dir is right and its volume is mounted"))
		in.Fix = texts(say.New("keep the data directory of %v: its database can have the newest data. If the WAL is lost, open the directories of all members with `raftviz open DIR...`", id))
	}
}

var noWALClause = say.New("it found no WAL, but the cluster knows it already")

// explainForced says what a process with --force-new-cluster did to its log. The commit index in its line is no help,
// because it includes the new entries that remove the other members.
func (h *history) explainForced(p *facts.Life) *say.Text {
	if i := h.First(p.Lines, evidence.Discarded); i != facts.None {
		return say.New("it removed all other members, and dropped the entries that it did not know to be committed: %d. They can have been acknowledged writes", h.Lines[i].Count)
	}
	return say.New("it removed all other members, which can have had newer writes. No line says that it dropped entries of its own")
}
