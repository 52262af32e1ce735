package node

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/program"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Program is a Ready loop as a function. For each Ready, it returns the stages that the node runs, in
// order, and the rules that the node breaks with this Ready. An error stops the node.
type Program func(raft.Ready) ([]view.Stage, rule.Set, error)

// SetCode sets Config.Code. Another loop than before begins with the next Ready.
func (n *Node) SetCode(code *program.Program) {
	if code != n.cfg.Code {
		n.StopCode()
		n.cfg.Code = code
	}
}

// StopCode ends the process of Config.Code, which loses its variables.
func (n *Node) StopCode() {
	if n.process != nil {
		n.process.Stop()
		n.process = nil
	}
}

// Line returns the line of Config.Code that ran last. It is zero for a Ready without such a loop.
func (n *Node) Line() view.Source { return n.source }

// runProgram runs the node's Code or Program, if it has one, and returns each called stage once.
func (n *Node) runProgram() (stages []view.Stage, err error) {
	n.own, n.calls, n.source = 0, nil, view.Source{}
	if n.cfg.Code == nil {
		if n.cfg.Program != nil {
			stages, n.own, err = n.cfg.Program(n.ready)
		}
		return stages, err
	}
	if err := n.cfg.Code.RunsOn(n.cfg.Version); err != nil {
		return nil, err
	}
	if n.process == nil {
		n.process = n.cfg.Code.StartWith(n.cfg.Seed)
	}
	calls, printed, err := n.process.Calls(n.ready)
	for line := range strings.Lines(printed) {
		n.emit(view.Event{Kind: view.Logged, Reason: say.New("%s", say.Printable(strings.TrimSpace(line)))})
	}
	if err != nil {
		return nil, say.Errorf("%w (Ready #%d)", err, n.readies)
	}
	for _, c := range calls {
		if !slices.Contains(stages, c.Stage) {
			stages = append(stages, c.Stage)
		}
	}
	n.calls, n.source = calls, n.process.Waits()
	return stages, nil
}

// planCalls returns a stage for each call of the Code. Broken rules can change their order.
func (n *Node) planCalls() []view.Stage {
	order := n.loop.Stages()
	n.calls = slices.DeleteFunc(n.calls, func(c program.Call) bool {
		return !slices.Contains(order, c.Stage) || c.Stage == view.TriggerSnapshot && !n.willSnapshot()
	})
	if LoopOf(view.Loop{}, n.cfg.Broken).Own {
		slices.SortStableFunc(n.calls, func(a, b program.Call) int { return slices.Index(order, a.Stage) - slices.Index(order, b.Stage) })
	}
	if n.breaks(rule.ApplyUncommittedEntries) || n.breaks(rule.ApplyBeforeCommit) { // the rule replaces the arguments
		n.calls = nil
		return n.plan()
	}
	return say.Each(n.calls, func(c program.Call) view.Stage { return c.Stage })
}

// part returns the part of the Ready on which the current stage works. Only a call of the Code can have less than all.
func (n *Node) part(j *job) *view.Ready {
	if n.calls == nil {
		return j.readyView
	}
	c, part := &n.calls[n.stageIndex], *n.readyView
	part.Hard, part.Entries, part.Messages = c.Hard, c.Entries, nil
	for _, i := range c.Messages {
		m := n.readyView.Messages[i]
		if slices.Contains(part.Messages, m) || slices.ContainsFunc(n.calls[:n.stageIndex], func(c program.Call) bool { return slices.Contains(c.Messages, i) }) {
			m = n.viewOfMessage(&n.ready.Messages[i]) // a duplicate has its own number
		}
		part.Messages = append(part.Messages, m)
	}
	return &part
}

// shownReady returns the current Ready for a view. Readers look for the first place of the current stage in the Plan, so
// it leaves out earlier calls of that stage.
func (n *Node) shownReady() *view.Ready {
	if n.calls == nil || n.readyView == nil || slices.Index(n.readyView.Plan, n.Stage()) == n.stageIndex {
		return n.readyView
	}
	rd := *n.readyView
	done := slices.DeleteFunc(slices.Clone(rd.Plan[:n.stageIndex]), func(s view.Stage) bool { return s == n.Stage() })
	rd.Plan = append(done, rd.Plan[n.stageIndex:]...)
	return &rd
}

// withIdle returns the loop of a Program. It adds the stages that the Program has not called because they have nothing to
// do, such as those for a snapshot. So a view does not show that they are missing.
func (n *Node) withIdle(calls []view.Stage) view.Loop {
	needed := n.needed()
	for _, s := range view.Stages() {
		if needed[s] || slices.Contains(calls, s) {
			continue
		}
		at := slices.IndexFunc(calls, func(c view.Stage) bool { return c > s })
		if at < 0 {
			at = len(calls)
		}
		calls = slices.Insert(calls, at, s)
	}
	return view.LoopOf(calls)
}
