package debuggee

import "raftviz/cluster/say"

// stillRunning returns the error for a loop that has not paused. It adds the loop's stack, if the process has reported it.
func (p *Process) stillRunning(where *say.Text) error {
	if p.stack == "" {
		return &StillRunning{where, p.id}
	}
	return &StillRunning{say.New("%s, in %s", where, p.stack), p.id}
}
