package explore

import (
	"errors"
	"fmt"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/program"
)

// player runs commands, one per line, on a new cluster. After each line it looks for a finding.
type player struct {
	// lab is nil before the first line, which starts the cluster.
	lab *cluster.Lab
	// safety and contract are those of the Options.
	safety, contract bool
	// lines has the lines that have made steps. If only the first steps of a line count, it begins
	// with the command `first`.
	lines []string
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

// run runs a line.
func (p *player) run(line string) error {
	parser := command.Parser{}
	if p.lab != nil {
		parser.View = p.lab.View()
	}
	c, err := parser.Parse(line)
	switch {
	case err != nil:
		return err
	case c.StartsCluster():
		if p.lab, err = cluster.New(command.Settings(c.Args), ""); err == nil {
			p.lab.SkipPastFiles()
		}
	default:
		_, err = c.Do(p.lab)
	}
	return err
}

// do runs a line and returns its finding, nil for none. It ignores a line that makes no step, even
// if the line fails, because random commands are not always possible. If a line fails after some
// steps, only these steps count.
func (p *player) do(line string) (*Finding, error) {
	before := p.steps()
	err := p.run(line)
	if p.lab == nil || disk.IsMachineError(err) || errors.Is(err, program.ErrUnsupported) {
		return nil, err
	}
	made := p.steps() - before
	if made == 0 {
		return nil, nil
	}
	var violated *cluster.Violated
	found := failure(p.lab)
	switch {
	case errors.As(err, &violated):
		found = &Finding{Property: violated.Property, Text: violated.Error()}
	case found != nil && !p.safety:
		if until := p.failedAt(found, before) - before + 1; until < made || err != nil {
			line = first(until, line)
		}
	default:
		found = nil
		if b := p.lab.Breaches(p.steps()); p.contract && len(b) > 0 {
			found = &Finding{Text: b[0].String(), breached: b[0].Obligation}
		}
		if err != nil {
			line = first(made, line)
		}
	}
	p.lines = append(p.lines, line)
	if found != nil {
		found.Lines = p.lines
	}
	return found, nil
}

// first returns a command that runs `line`, but stops it after a number of steps.
func first(count int, line string) string {
	if words := strings.SplitN(line, " ", 3); words[0] == "first" {
		line = words[2]
	}
	if _, ok := steps(line); ok {
		return fmt.Sprintf("step %d", count)
	}
	return fmt.Sprintf("first %d %s", count, line)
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
func Play(lines []string) (*Finding, error) { return new(player).play(lines) }

func (p *player) play(lines []string) (found *Finding, err error) {
	defer func() { err = errors.Join(err, p.close()) }()
	for _, line := range lines {
		if found, err = p.do(line); found != nil || err != nil {
			return found, err
		}
	}
	return nil, nil
}
