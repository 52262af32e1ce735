package explore

import (
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/debuggee"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/program"
	"raftviz/cluster/view"
)

// goal says what counts as a finding.
type goal struct {
	// safety and contract are those of the Options.
	safety, contract bool
	// patience is the number of election timeouts in which the cluster must recover at the end, 0 for no such check.
	patience int
	// key is the key of the put in that check, "" for the usual one.
	key string
	// passSymptoms lets a run go on after a symptom: see symptom.go.
	passSymptoms bool
	// inquiry replaces all of these by the conditions of a Question. It is nil for none.
	inquiry *inquiry
	// sources are those of the Options.
	sources map[string]*pin.Source
	// program is the user's program that the nodes run, nil for raftviz's own nodes. It has harms of its own: see
	// program_harm.go.
	program *debuggee.Program
}

// player runs commands, one per line, on a new cluster. After each line it looks for a finding.
type player struct {
	goal
	// usesRealFiles is set for a replay. The runs of a search have their files in memory.
	usesRealFiles bool
	// lab is nil before the first line, which starts the cluster.
	lab *cluster.Lab
	// lines has the lines that have made steps. If only the first steps of a line count, it begins
	// with the command `first`. ends has the number of steps after each.
	lines []string
	ends  []int
	// last is the last of the lines.
	last line
	// starts is the number of times that a node has started.
	starts int
	// passed is the number of symptoms so far.
	passed int
	// judge and usedFaults are for the Rules of a Question.
	judge      Judge
	usedFaults int
	// endsUserFault is set once a fault has ended that the lab had at the Question.
	endsUserFault bool
	// onUndecided gets each step after which a try goes on. It can be nil.
	onUndecided func(*view.View)
	// onStep gets each step of a try. It can be nil.
	onStep func(*view.Step)
	// isAnswerOwed is set if the last line has sent a user's program a put or a read, in a healthy cluster.
	isAnswerOwed bool
}

func (p *player) newLab(s cluster.Settings) (*cluster.Lab, error) {
	if p.program != nil {
		return cluster.NewOfProgram(s, p.program)
	}
	if p.usesRealFiles {
		return cluster.New(s, "")
	}
	return cluster.NewInMemory(s)
}

func (p *player) startForQuestion() (*cluster.Lab, error) {
	if p.usesRealFiles || p.inquiry.StartTry == nil {
		return p.inquiry.Start()
	}
	return p.inquiry.StartTry()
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
	case c.Spec.Does(command.SetsLoop):
		c.Command = c.WithPin(pin.Pin{Source: p.sources[c.File()]})
	}
	_, err = c.Do(p.lab)
	return err
}

// do is doLine for a text.
func (p *player) do(text string) (*Finding, error) {
	l := parse(text)
	if l.Spec == nil && p.lab != nil {
		l.Command, _ = (&command.Parser{View: p.lab.View()}).Parse(text) // it can have the names of members
	}
	return p.doLine(l)
}

// doLine runs a line and returns its finding, nil for none. It ignores a line that makes no step, even
// if the line fails, because random commands are not always possible. If a line fails after some
// steps, only these steps count.
func (p *player) doLine(l line) (*Finding, error) {
	if p.inquiry != nil {
		return p.ask(l)
	}
	if p.program != nil {
		return p.doProgramLine(l)
	}
	before := p.steps()
	err := p.run(l)
	if p.lab == nil || endsSearch(err) {
		return nil, err
	}
	made := p.steps() - before
	if made == 0 {
		return nil, nil
	}
	found := failure(p.lab)
	violated, isViolation := errors.AsType[*cluster.Violated](err)
	switch {
	case isViolation:
		p.note(l)
		return p.violation(violated.Violation), nil
	case found != nil && !p.safety:
		if until := p.failedAt(found, before) - before + 1; until < made || err != nil {
			l = l.first(until)
		}
	default:
		found = nil
		if b := p.lab.Breaches(p.steps()); p.contract && len(b) > 0 {
			found = &Finding{Text: b[0].String(), breached: b[0].Obligation}
		}
		if err != nil {
			l = l.first(made)
		}
	}
	p.note(l)
	return p.with(found), nil
}

// endsSearch reports whether the error of a line is no property of the run.
func endsSearch(err error) bool {
	return disk.IsMachineError(err) || errors.Is(err, program.ErrUnsupported)
}

// with gives a finding the lines so far, and returns it. f can be nil.
func (p *player) with(f *Finding) *Finding {
	if f != nil {
		f.Lines, f.steps, f.afterSymptom = p.lines, p.steps(), p.passed > 0
		f.sources = p.sources
	}
	return f
}

// violation returns the finding for the violation that has ended a line. It returns nil for a symptom after which the run
// must go on. The script then expects it.
func (p *player) violation(v *view.Violation) *Finding {
	if p.passSymptoms && v.Property == view.StateMachineSafety {
		if p.passed++; p.passed == 1 {
			p.note(parsef("violated %v", v.Property))
		}
		return nil
	}
	return p.with(&Finding{Property: v.Property, Text: v.String(), symptom: symptomOf(p.lab.View(), v), hasKnownCause: v.Cause != nil && p.lab.View().RunsRaft()})
}

// finish ends a run. It checks whether the clients' requests are linearizable, and whether the cluster recovers.
func (p *player) finish() (*Finding, error) {
	found, err := p.do("check")
	if found != nil || err != nil || p.patience == 0 {
		return found, err
	}
	return p.checkRecovery()
}

// note adds a line that has run. It joins it with the line before, if one line can do the same.
func (p *player) note(l line) {
	if joined, ok := join(p.last, l); ok {
		l, p.lines, p.ends = joined, p.lines[:len(p.lines)-1], p.ends[:len(p.ends)-1]
	}
	p.last, p.lines, p.ends = l, append(p.lines, l.text), append(p.ends, p.steps())
}

// failedAt returns the step in which the finding's node failed. It searches from step `from` on.
func (p *player) failedAt(f *Finding, from int) int {
	for step := from; step < p.lab.Len(); step++ {
		if n := p.lab.Step(step).View.Node(f.Node); n != nil && n.Failure != nil {
			return step
		}
	}
	return p.lab.Len() - 1
}

// Play runs lines on a new cluster until there is a finding, and returns nil if there is none.
// It skips lines that are not possible.
func Play(lines []string) (*Finding, error) { return (&player{usesRealFiles: true}).play(lines) }

// PlayAndRecover is Play with the check of recovery after the last line.
func PlayAndRecover(lines []string) (*Finding, error) {
	return (&player{goal: goal{patience: recoveryTimeouts}, usesRealFiles: true}).play(lines)
}

func (p *player) play(lines []string) (found *Finding, err error) {
	defer func() { err = errors.Join(err, p.close()) }()
	for _, line := range lines {
		if found, err = p.do(line); found != nil || err != nil {
			return found, err
		}
	}
	if p.patience > 0 && p.lab != nil {
		return p.checkRecovery()
	}
	return nil, nil
}
