package program

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// Plan runs a new process for one Ready. It returns the stages in the order in which the program first calls them, and
// the rules that the program breaks by the arguments of its calls.
//
// Deprecated: Use [Program.Start], whose process keeps its variables.
func (p *Program) Plan(rd raft.Ready) (stages []view.Stage, broken rule.Set, err error) {
	r := p.Start()
	defer r.Stop()
	calls, _, err := r.Calls(rd)
	saved := raft.IsEmptyHardState(rd.HardState)
	for _, c := range calls {
		saved = saved || c.Hard == rd.HardState
		if k := len(rd.CommittedEntries); c.Stage == view.Publish && (k == 0 || c.Entries[len(c.Entries)-1].Index > rd.CommittedEntries[k-1].Index) {
			broken = broken.With(rule.ApplyUncommittedEntries)
		}
	}
	if !saved && slices.Contains(r.called, view.SaveWAL) {
		broken = broken.With(rule.ForgetHardState)
	}
	return r.called, broken, err
}
