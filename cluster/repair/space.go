package repair

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file frees the space for the alarm NOSPACE. Each member checks its own database against the quota when it applies
// a write, so one member that stays full raises the alarm again.

// freeSpace writes the steps that compact and defragment the databases of all running members.
func (w *writer) freeSpace(a *Action, via view.NodeID) {
	status := "fields=$(" + w.ctl(via) + "\\\n  endpoint status -w fields)"
	compact := w.ctl(via) + "compact --physical \\\n  " + `"$(echo "$fields" | sed -n 's/^"Revision" : //p')"`
	// A second compaction at the same revision is an error, but does no harm.
	w.step(via, say.New("delete all old revisions, and free their space"), succeeded,
		both(status, "{ "+compact+" 2>&1 |\n  grep compacted; }", w.ctl(runningVoters(a)...)+"--command-timeout=10m defrag"), keepResult)
	for _, id := range a.Before.Node(a.Via).Config.Learners {
		if runs(a.Before, id) {
			w.defragmentLearner(id)
		}
	}
}

// defragmentLearner works on the files, because a learner refuses `etcdctl defrag`.
func (w *writer) defragmentLearner(id view.NodeID) {
	program := "etcdutl"
	if slices.ContainsFunc(w.r.Sources, func(s Source) bool { return s.Files != nil && s.Files.Minor == 4 }) {
		program = "etcdctl" // 3.4 has learners, but no etcdutl
	}
	w.stop(id, say.New(`stop etcd, after its log has said "finished scheduled compaction"`))
	w.step(id, say.New("free the space of this learner"), succeeded,
		both("test -e "+database, isStopped, program+` defrag --data-dir="${DATA_DIR:?}"`), keepResult)
	w.start(id, say.New("start etcd"), isRunning)
}

// stillFull says that disarming NOSPACE may not last, nil for another alarm.
func stillFull(a *Action) *say.Text {
	if !full(a) {
		return nil
	}
	members := a.Before.Node(a.Via).Config
	for _, id := range slices.Concat(members.Voters, members.Learners) {
		if !runs(a.Before, id) {
			return say.New("%v does not run, so its database stays full, and it can raise NOSPACE again; start or remove it before \"disarm\"", id)
		}
	}
	return say.New("NOSPACE returns if the database is still larger than the quota, which is not in the files")
}
