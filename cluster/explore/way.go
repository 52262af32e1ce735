package explore

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explore/can"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Way is the output of the command "can" if it has found a script.
type Way struct {
	say.Lines
	// Condition holds after the commands in Script have run at step From.
	From      int
	Condition string
	Script    []string
}

// SayAnswer returns the output of the command "can" for a question about a step of a lab.
func SayAnswer(answer can.Answer, q can.Question, from *view.View, lab *cluster.Lab) say.Sayer {
	switch {
	case answer.Tries == 0 && answer.Found:
		return say.Line("yes: the condition holds at this step")
	case answer.Tries == 0:
		return say.Line(`not found: the condition after "before" holds at this step already`)
	case !answer.Found:
		return notFound(answer, from, lab)
	}
	way := &Way{From: from.Step, Condition: q.Wanted.String(), Script: answer.Script}
	way.Linef("yes, with this script from step %d:", from.Step)
	for _, line := range answer.Script {
		way.Append(say.Line("  %s", line))
	}
	if names := namesComment(from); names != "" {
		way.Append(say.Line("  %s", names))
	}
	way.Append(answer.Story)
	if answer.EndsFault {
		way.Paragraph(say.Word("This script ends a crash, a stall or a fault of the network that the lab has now. The tries that kept all of them found nothing."))
	}
	return way
}

// notFound returns the output of a search that has given up.
func notFound(answer can.Answer, from *view.View, lab *cluster.Lab) say.Sayer {
	givenTerm, present := lab.Given().LastTerm(), strings.Fields(command.Setup(lab.Settings()).Full())
	isMissing := func(setting string) bool { return !slices.Contains(present, setting) }
	var l say.Lines
	l.Linef("not found in %d tries; this is no proof that it is impossible", answer.Tries)
	l.Paragraph(say.New("Not tried: other settings, further broken rules, and the commands %s.", strings.Join(answer.Untried, ", ")))
	if slices.ContainsFunc(from.Nodes, func(n *view.Node) bool { return n.Term < givenTerm }) {
		l.Linef("No try has elected a leader up to term %d, because the given entries prove that these elections are over.", givenTerm)
	}
	var broken rule.Set
	for _, n := range from.Nodes {
		broken |= n.Broken
	}
	for _, r := range broken.Rules() {
		if slices.ContainsFunc(strings.Fields(r.Settings()), isMissing) {
			l.Linef("The effect of %v needs: cluster %s", r, r.Settings())
		}
	}
	return &l
}

// namesComment returns a comment with the name for each number in a script, "" if the nodes have no names.
func namesComment(v *view.View) string {
	var names []string
	for _, n := range v.Nodes {
		if name := v.Names[n.ID]; name != "" {
			names = append(names, fmt.Sprintf("%d=%s", n.ID, name))
		}
	}
	if names == nil {
		return ""
	}
	return "# " + strings.Join(names, " ")
}
