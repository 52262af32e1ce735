package walkthrough

import "raftviz/cluster/say"

// Detail says how much of a cluster a step shows, so that a lesson can introduce one part at a time. The zero value is
// everything.
type Detail uint8

// Each of these includes the ones before it.
const (
	upToNodes Detail = iota + 1
	upToMessages
	upToLogs
	withTicks
)

// detailOf reads the value of the option "show".
func detailOf(value string) (Detail, error) {
	d, ok := map[string]Detail{"nodes": upToNodes, "messages": upToMessages, "logs": upToLogs, "ticks": withTicks}[value]
	if !ok {
		return 0, say.Errorf("show is %q; allowed are nodes, messages, logs and ticks", excerpt(value))
	}
	return d, nil
}

// HasMessages reports whether the step shows messages, votes and timers.
func (d Detail) HasMessages() bool { return d != upToNodes }

// HasLogs reports whether the step shows the entries of the logs.
func (d Detail) HasLogs() bool { return d == upToLogs || d.HasReady() }

// HasReady reports whether the step shows Readies, disks and indexes such as match.
func (d Detail) HasReady() bool { return d == 0 || d.HasTicks() }

// HasTicks reports whether the step begins with the box of the tick in the place of the Ready.
func (d Detail) HasTicks() bool { return d == withTicks }

// checkDetail returns an error if the step has the option "show" where it cannot work.
func (s *Step) checkDetail() error {
	switch {
	case s.Task != nil && !s.Looks.Detail.HasReady():
		return say.Errorf("show= is not allowed in a step with a task, because its reader needs the whole cluster")
	case !s.Looks.viewHasDetail() || s.Question != nil && !s.Question.Looks.viewHasDetail():
		return say.Errorf("show= needs view=cluster or view=ring; show=logs also works with view=logs")
	}
	return nil
}

func (l Look) viewHasDetail() bool {
	hasNodes := l.View == "cluster" || l.View == "ring"
	return l.Detail == 0 || hasNodes || l.View == "logs" && l.Detail == upToLogs
}
