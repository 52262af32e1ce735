package diagnose

import (
	"cmp"

	"raftviz/cluster/say"
	"raftviz/internal/open/facts"
)

// unknownRemoval begins the panic of rafthttp about the removal of a peer that it does not have.
const unknownRemoval = "unexpected removal of unknown"

// replayedRemoval returns the failure of etcd 3.5.0 for a process that has ended with unknownRemoval, nil if it does not
// fit. RaftCluster.Recover of that version reads the members from the database, and that of 3.5.1 from the snapshot.
func (h *history) replayedRemoval(p *facts.Life) *failure {
	version := ""
	for _, i := range p.Lines {
		version = cmp.Or(version, h.Text(i).Version)
	}
	isOtherVersion := version != "" && version != "3.5.0"
	if h.OtherProgram || isOtherVersion || p.Published != facts.None {
		return nil
	}
	return &failure{
		cause: Panicked, probable: version == "",
		clause:      say.New("it replayed the removal of a member that its database has removed already"),
		explanation: say.New("each start replays the membership changes since the last snapshot. A bug in etcd 3.5.0 makes it panic at an old removal, and the next start fails in the same way"),
		fix:         texts(say.New("upgrade this member from etcd 3.5.0 to the latest release of 3.5, and keep its data directory. Other members with this version can fail at their next start too")),
	}
}
