package explore

import (
	"fmt"
	"slices"
	"strings"
	"syscall"

	"raftviz/cluster"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// Finding is a problem that the search has found: a violated property, a node that stopped by
// itself or cannot restart, or a cluster that does not recover. It is immutable.
type Finding struct {
	// Seed is the seed of the run.
	Seed uint64
	// Property is the violated property, NoProperty for the other problems.
	Property view.Property
	// Node is the node that has stopped by itself, cannot restart, or does not recover. It is 0 if a property was violated.
	Node view.NodeID
	// Text describes the finding in one sentence.
	Text string
	// Lines are the commands of the run. The last step of the last one is the step of the finding.
	Lines []string
	// Blame says in one sentence whether a broken rule or a loop is the cause. Only Minimise sets it.
	Blame string

	// breached is set if the finding is only a breach: see Options.Contract.
	breached rule.Obligation
	// hasKnownCause is set for a violation with a view.Violation.Cause.
	hasKnownCause bool
	// faultLines is set if the cluster does not recover. It is the number of Lines before the check of recovery.
	faultLines int
	// key is that of the goal.
	key string
	// symptom is set if the finding is only a symptom, and afterSymptom if one comes before it: see symptom.go.
	symptom      rule.Rule
	afterSymptom bool
	// isTextbook is set for a finding of Textbook. A shorter run would be harder to follow.
	isTextbook bool
	// steps is the number of steps that the Lines make.
	steps int
	// comments has the lines of the script that stand before each of the Lines, and after the last one. It is nil for none.
	comments [][]string
	// trial has made the finding, and can make similar ones. It is nil for a finding of Play.
	trial *trial
	// aim is that of the run, nil for a plain run.
	aim *aim
	// sources are those of the Options.
	sources map[string]*pin.Source
}

// NoRecovery is the Kind of a finding in which a put does not reach a member after all faults have ended.
const NoRecovery = "no-recovery"

const nodeFailure = "node-failure"

// Kind returns the name of the property or obligation, "node-failure", or NoRecovery.
func (f *Finding) Kind() string {
	switch {
	case f.breached != 0:
		return f.breached.String()
	case f.faultLines > 0:
		return NoRecovery
	case f.Property == view.NoProperty:
		return nodeFailure
	}
	return f.Property.String()
}

// isAboutSafety reports whether the finding is a violation or a breach, and not a node that stops or stays behind.
func (f *Finding) isAboutSafety() bool { return f.Property != view.NoProperty || f.breached != 0 }

// goal returns the goal with which the finding's lines end in this finding.
func (f *Finding) goal() goal {
	g := goal{safety: f.Property != view.NoProperty, contract: f.breached != 0, passSymptoms: f.afterSymptom, sources: f.sources, key: f.key}
	if f.faultLines > 0 {
		g.patience = engine.RecoveryTimeouts
	}
	return g
}

// faults returns the lines that lead to the finding, without those of the check of recovery.
func (f *Finding) faults() []string {
	if f.faultLines > 0 {
		return f.Lines[:f.faultLines]
	}
	return f.Lines
}

// like reports whether two findings show the same problem: they violate the same property, or their texts
// differ only in numbers.
func (f *Finding) like(g *Finding) bool {
	if f.breached != 0 || g.breached != 0 {
		return f.breached == g.breached
	}
	return f.Property == g.Property &&
		(f.Property != view.NoProperty || engine.WithoutNumbers(f.Text) == engine.WithoutNumbers(g.Text))
}

// failure returns a finding for the first node that has failed, nil for none.
func failure(l *cluster.Lab) *Finding {
	for _, n := range l.View().Nodes {
		if hasFailed(n) {
			return &Finding{Node: n.ID, Text: fmt.Sprintf("%v stopped: %s", n.ID, n.Failure)}
		}
	}
	return nil
}

// hasFailed reports whether a node has stopped by itself. A simulated disk error does not count.
func hasFailed(n *view.Node) bool {
	return n.Failure != nil && !strings.HasSuffix(n.Failure.String(), strings.ToLower(syscall.ENOSPC.Error()))
}

// Script returns a script that reproduces the finding and then fails. A comment names the command
// line that found it.
func (f *Finding) Script(commandLine string) string {
	script := []string{"# " + strings.ReplaceAll(f.Text, "\n", " ")}
	if f.Blame != "" {
		script = append(script, engine.Comment(f.Blame)...)
	}
	script = append(script, "# Found by: "+commandLine,
		"# raftviz run FILE fails with exit status 1; raftviz --script FILE opens the step where it breaks.")
	for i, line := range f.commands() {
		if i < len(f.comments) {
			script = append(script, f.comments[i]...)
		}
		script = append(script, line)
	}
	return strings.Join(script, "\n") + "\n"
}

// commands returns the Lines, and a check that fails if the last of them does not.
func (f *Finding) commands() []string {
	switch {
	case f.breached != 0:
		return append(slices.Clip(f.Lines), "contract")
	case f.Property == view.NoProperty:
		return append(slices.Clip(f.Lines), "expect "+f.expectation())
	}
	return f.Lines
}

// Fails returns a text that the run's error contains if the script reproduces the finding.
func (f *Finding) Fails() string {
	if f.breached != 0 {
		return f.Text
	}
	if f.Property == view.NoProperty {
		return "does not hold: " + f.expectation()
	}
	return f.Property.String() + " is violated"
}

// expectation returns a condition that is false if the node has failed, or has not recovered.
func (f *Finding) expectation() string {
	if f.faultLines > 0 {
		return fmt.Sprintf(`%q in node(%d).kv`, f.goal().probeKey(), f.Node)
	}
	return fmt.Sprintf(`node(%d).failure == ""`, f.Node)
}
