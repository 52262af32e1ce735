package explore

import (
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/harmstory"
	"raftviz/cluster/program"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// runJudge decides what one run has found. Each search has its own, which embeds a Player. F is the type of its findings.
type runJudge[F any] interface {
	// DoLine runs a line, notes it as a script must have it, and returns its finding, nil for none. An error ends the search.
	DoLine(line) (*F, error)
	// Conclude is called after the last line, if no line has had a finding.
	Conclude() (*F, error)
	embedded() *player
}

// play runs lines until there is a finding, and closes the lab. It returns nil if there is none.
func play[F any](j runJudge[F], lines []string) (found *F, err error) {
	p := j.embedded()
	defer func() { err = errors.Join(err, p.close()) }()
	for _, text := range lines {
		if found, err = j.DoLine(p.parse(text)); found != nil || err != nil {
			return found, err
		}
	}
	return j.Conclude()
}

// player runs commands on a new cluster, and keeps the script that repeats them.
type player struct {
	// newLab runs the command "cluster".
	newLab func(cluster.Settings) (*cluster.Lab, error)
	// lab is nil before the first line, which starts the cluster.
	lab *cluster.Lab
	// lines has the lines that have made steps. If only the first steps of a line count, it begins with the command `first`.
	lines []string
	// ends has the number of steps after each line.
	ends []int
	// last is the last of the lines.
	last line
	// starts is the number of times that a node has started.
	starts int
	// passed counts the violations that have ended a line, but not the run.
	passed int
}

func (p *player) embedded() *player { return p }

// parse reads a line, which can have the names of the lab's members.
func (p *player) parse(text string) line {
	l := parse(text)
	if l.Spec == nil && p.lab != nil {
		l.Command, _ = (&command.Parser{View: p.lab.View()}).Parse(text)
	}
	return l
}

func (p *player) close() error {
	if p.lab == nil {
		return nil
	}
	return p.lab.Close()
}

// steps returns the number of steps so far.
func (p *player) steps() int {
	if p.lab == nil {
		return 0
	}
	return p.lab.Len()
}

// firstBreach returns the first breach of the Ready contract so far, nil for none.
func (p *player) firstBreach() *view.Breach {
	if p.lab == nil {
		return nil
	}
	if all := p.lab.Breaches(p.steps()); len(all) > 0 {
		return all[0]
	}
	return nil
}

// startWork is the number of steps that take as long as the start of a node on real files. The runs of released seeds
// depend on it.
const startWork = 200

// work estimates the time of the run so far, in steps.
func (p *player) work() int { return p.steps() + p.starts*startWork }

// maxSettleSteps ends a command that settles. With a wrong loop, nodes can answer each other for ever.
const maxSettleSteps = 5000

// errUnsettled is the error of a command that maxSettleSteps has ended.
var errUnsettled = errors.New("the cluster does not settle")

// run runs a line.
func (p *player) run(c line) (err error) {
	switch {
	case c.Spec == nil:
		_, err = command.Parse(c.text)
		return err
	case c.StartsCluster():
		if p.lab, err = p.newLab(command.Settings(c.Args)); err == nil {
			p.lab.SkipPastFiles()
			p.starts += p.lab.Settings().Nodes
		}
		return err
	case c.Spec.Does(command.Settles) || c.isOneTick():
		limit := p.steps() + maxSettleSteps
		if err = c.Replay(p.lab, maxSettleSteps); err == nil && p.steps() == limit {
			return errUnsettled
		}
		return err
	case c.Spec.Does(command.Restarts):
		p.starts++
	}
	_, err = c.Do(p.lab)
	return err
}

// endsSearch reports whether the error of a line is no property of the run.
func endsSearch(err error) bool {
	return disk.IsMachineError(err) || errors.Is(err, program.ErrUnsupported)
}

// note adds a line that has run. It joins it with the line before, if one line can do the same.
func (p *player) note(l line) {
	if joined, ok := join(p.last, l); ok {
		l, p.lines, p.ends = joined, p.lines[:len(p.lines)-1], p.ends[:len(p.ends)-1]
	}
	p.last, p.lines, p.ends = l, append(p.lines, l.text), append(p.ends, p.steps())
}

// failedAt returns the step in which a node failed. It searches from step `from` on.
func (p *player) failedAt(id view.NodeID, from int) int {
	for step := from; step < p.lab.Len(); step++ {
		if n := p.lab.Step(step).View.Node(id); n != nil && n.Failure != nil {
			return step
		}
	}
	return p.lab.Len() - 1
}

// errUnconfirmed ends a search whose result depends on its files in memory: see cluster.NewInMemory.
var errUnconfirmed = say.Errorf("the script that was found has another result on real files; this is a bug of raftviz")

// runOf returns the first steps of a lab.
func runOf(l *cluster.Lab, steps int) harmstory.Run {
	run := harmstory.Run{Steps: make([]*view.Step, steps), Breaches: l.Breaches(steps - 1)}
	for i := range run.Steps {
		run.Steps[i] = l.Step(i)
	}
	return run
}
