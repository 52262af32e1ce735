package debuggee

import (
	"cmp"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Crash is a plan to kill a process just before a line. It is also the error of the process afterwards.
type Crash struct {
	// At has the shortest name of the file.
	At view.Source
	// IsAtMark is set afterwards if the Ready loop has not begun the statement of its step.
	IsAtMark bool
	halt     wire.Halt
}

func (c *Crash) Error() string { return "it has crashed before " + c.At.String() }

// AnyStep is the step of a Moment whose plan lasts until the node gets to the line.
const AnyStep = -1

// Moment says for which node and step a Crash is planned. The plan for one step comes before that for AnyStep.
type Moment struct {
	Node view.NodeID
	Step int
}

// NewCrash returns the plan for the count-th run of a line. Each new process counts from 1.
func (s *Source) NewCrash(at view.Source, count int) (*Crash, error) {
	if s.Lines == nil {
		return nil, say.Errorf("%s", cmp.Or(s.NoLines, say.New("these nodes do not record their lines")))
	}
	site, err := linelog.SiteAt(s.Lines, at)
	if err != nil {
		return nil, err
	}
	return &Crash{At: linelog.ShortPlace(s.Lines, site), halt: linelog.HaltAt(site, count)}, nil
}

// crashOf returns the plan that holds for a node in the present step, nil for none.
func (c *Cluster) crashOf(id view.NodeID) *Crash {
	return cmp.Or(c.Crashes[Moment{id, c.proposals.step}], c.Crashes[Moment{id, AnyStep}])
}

func (c *Crash) haltOrNone() wire.Halt {
	if c == nil {
		return wire.Halt{}
	}
	return c.halt
}

// newHalt returns the plan that the process does not have yet, nil if it is up to date.
func (p *Process) newHalt() *wire.Halt {
	now := p.crashOf(p.id)
	if now == p.crash {
		return nil
	}
	p.crash, p.halting = now, cmp.Or(now, p.halting)
	return new(now.haltOrNone())
}

// crashAsPlanned kills a process that has halted.
func (p *Process) crashAsPlanned(isAtMark bool) {
	p.pipe.Kill()
	p.err = &Crash{At: p.halting.At, IsAtMark: isAtMark}
	for moment, plan := range p.Crashes {
		if plan == p.halting {
			delete(p.Crashes, moment)
		}
	}
}

// HeldAt returns the statement before which the Ready loop waits for its next step, nil for none.
func (p *Process) HeldAt() *view.Source {
	if p.line == 0 || p.isRunning || p.Lines == nil {
		return nil
	}
	plan, err := p.NewCrash(view.Source{File: p.File, Line: p.line}, 1)
	if err != nil { // the statement is a block
		return nil
	}
	return &plan.At
}

// Crashed returns the crash that has ended the process, nil for none.
func (p *Process) Crashed() *Crash {
	crash, _ := p.err.(*Crash)
	return crash
}
