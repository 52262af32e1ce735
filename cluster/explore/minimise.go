package explore

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/view"
)

// Minimise searches for a shorter schedule with the same finding: fewer commands with smaller
// numbers. If ctx ends, it returns the shortest schedule that it has found. After each attempt it
// calls tried with the number of commands in the shortest schedule. tried may be nil.
//
// It tries to remove half of the commands, then quarters, and so on. This is delta debugging
// (Zeller and Hildebrandt 2002, "Simplifying and isolating failure-inducing input").
func Minimise(ctx context.Context, f *Finding, tried func(commands int)) (*Finding, error) {
	m := &minimiser{ctx: ctx, best: f, tried: tried}
	m.joinSteps()
	m.replaceWaits()
	m.removeCommands()
	m.shrinkNumbers()
	m.removeSettings()
	m.removeCommands()
	m.shrinkNumber(len(m.best.Lines) - 1)
	return m.best, m.err
}

type minimiser struct {
	ctx   context.Context
	best  *Finding
	tried func(commands int)
	err   error
}

// active reports whether the search continues: ctx has not ended, and there was no error.
func (m *minimiser) active() bool { return m.err == nil && m.ctx.Err() == nil }

// try runs a schedule. If the finding is the same, the schedule becomes the best one, and try
// returns true.
func (m *minimiser) try(lines []string) bool {
	if !m.active() {
		return false
	}
	found, err := (&player{safety: m.best.Property != view.NoProperty, contract: m.best.breached != 0}).play(lines)
	m.err = err
	same := err == nil && found != nil && found.like(m.best)
	if same {
		found.Seed = m.best.Seed
		m.best = found
	}
	if m.tried != nil {
		m.tried(len(m.best.Lines))
	}
	return same
}

// replace tries the best schedule with `line` as the new line at index `at`. It returns the result of
// try.
func (m *minimiser) replace(at int, line string) bool {
	if at >= len(m.best.Lines) {
		return false
	}
	lines := slices.Clone(m.best.Lines)
	lines[at] = line
	if at < len(lines)-1 {
		waitLonger(lines)
	}
	return m.try(lines)
}

// waitLonger gives the last command more steps, because after a change of the commands before it, the
// finding can come later.
func waitLonger(lines []string) {
	if count, ok := steps(lines[len(lines)-1]); ok {
		lines[len(lines)-1] = fmt.Sprintf("step %d", max(count, 100))
	}
}

// removeCommands removes the commands that are not needed for the finding.
func (m *minimiser) removeCommands() {
	for before := -1; before != len(m.best.Lines) && m.active(); {
		before = len(m.best.Lines)
		m.joinSteps()
		for size := len(m.best.Lines) / 2; size >= 1; size /= 2 {
			m.removeParts(size)
		}
	}
}

// removeParts tries to remove each part of size lines. The first line of the schedule stays,
// because it starts the cluster.
func (m *minimiser) removeParts(size int) {
	for at := 1; at < len(m.best.Lines) && m.active(); {
		lines := slices.Delete(slices.Clone(m.best.Lines), at, min(at+size, len(m.best.Lines)))
		waitLonger(lines)
		if !m.try(lines) {
			at += size
		}
	}
}

// joinSteps replaces consecutive step commands by one.
func (m *minimiser) joinSteps() {
	var lines []string
	last := 0
	for _, line := range m.best.Lines {
		count, ok := steps(line)
		if ok && last > 0 {
			last += count
			lines[len(lines)-1] = fmt.Sprintf("step %d", last)
			continue
		}
		lines, last = append(lines, line), count
	}
	m.try(lines)
}

// replaceWaits replaces `step N` before a crash by `until` and `stage`, so that the node crashes
// right after save-snapshot, if the finding stays the same. The number N would be wrong as soon as
// an earlier command is removed.
func (m *minimiser) replaceWaits() {
	for at := 2; at < len(m.best.Lines); at++ {
		words := strings.Fields(m.best.Lines[at])
		_, isStep := steps(m.best.Lines[at-1])
		if words[0] != "crash" || slices.Contains(words, "at") || !isStep {
			continue
		}
		wait := fmt.Sprintf("until node(%s).stage == %q within 100", words[1], view.SaveSnapshot)
		m.try(slices.Replace(slices.Clone(m.best.Lines), at-1, at, wait, "stage "+words[1]))
	}
}

// steps returns the count of a step command. ok is false for other commands.
func steps(line string) (count int, ok bool) {
	if line == "step" {
		return 1, true
	}
	rest, ok := strings.CutPrefix(line, "step ")
	if !ok {
		return 0, false
	}
	count, err := strconv.Atoi(rest)
	return count, err == nil
}

// shrinkNumbers makes the counts of steps and ticks smaller. It also tries to replace the command
// `first N COMMAND` by `step N` or by COMMAND.
func (m *minimiser) shrinkNumbers() {
	for at := 1; at < len(m.best.Lines); at++ {
		m.shrinkNumber(at)
	}
}

// shrinkNumber is shrinkNumbers for one command.
func (m *minimiser) shrinkNumber(at int) {
	words := strings.Fields(m.best.Lines[at])
	last := len(words) - 1
	switch words[0] {
	case "first":
		if m.replace(at, "step "+words[1]) {
			m.shrinkNumber(at)
		} else {
			m.replace(at, strings.Join(words[2:], " "))
		}
	case "step", "tick":
		count, _ := strconv.Atoi(words[last])
		for less := count / 2; less >= 1; {
			if m.replace(at, fmt.Sprintf("%s %d", strings.Join(words[:last], " "), count-less)) {
				count -= less
				less = count / 2
			} else {
				less /= 2
			}
		}
	}
}

// removeSettings removes the cluster's settings that are not needed for the finding.
func (m *minimiser) removeSettings() {
	for i := 1; ; {
		words := strings.Fields(m.best.Lines[0])
		if i >= len(words) {
			return
		}
		needed := strings.HasPrefix(words[i], "seed=") || strings.HasPrefix(words[i], "nodes=")
		if needed || !m.replace(0, strings.Join(slices.Delete(words, i, i+1), " ")) {
			i++
		}
	}
}
