package command

import (
	"regexp"
	"strconv"
	"strings"

	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// aCondition is an expression up to the end of the line, or up to "within TICKS".
var aCondition = &Type{
	allowed: say.Word("a condition, such as leader == 2"),
	readLine: func(rest string, _ *view.View) (any, string, error) {
		rest = cutComment(rest, conditionParts)
		within := ""
		if m := withinClause.FindStringSubmatchIndex(rest); m != nil {
			rest, within = rest[:m[0]], rest[m[2]:]
		}
		c, err := condition.Compile(rest)
		return c, within, err
	},
	write:      func(value any) string { return value.(*condition.Condition).String() },
	candidates: conditionWords,
}

// withinClause matches "within TICKS" at the end of a line. It must not match the end of a
// string in the condition, so it allows no quotes.
var withinClause = regexp.MustCompile(`\s(within\s+[^\s'"` + "`" + `]+)\s*$`)

// anyText is the rest of the line without a comment. Quotes around all of it are removed.
var anyText = &Type{
	allowed:    say.Word("text to the end of the line"),
	readLine:   readText,
	asTyped:    true,
	write:      writeText,
	candidates: noCandidates,
}

func readText(rest string, _ *view.View) (any, string, error) {
	text := strings.Trim(cutComment(rest, shellParts), blanks)
	if words, err := Split(text); err == nil && len(words) == 1 {
		text = words[0]
	}
	if text == "" {
		return nil, "", say.Errorf("TEXT is missing; text to the end of the line is allowed")
	}
	return text, "", nil
}

func writeText(value any) string {
	text := value.(string)
	if again, _, err := readText(text, nil); err == nil && again == text {
		return text
	}
	return Quote(text)
}

// part is the value of the argument of "first": a command, and the number of steps after which it
// stops.
type part struct {
	steps   int
	command Command
}

// maxPartSteps is more than maxSteps, because "save" also writes a long "run" that was stopped.
const maxPartSteps = 1_000_000_000

// partUsage is the Param.Name of this argument.
const partUsage = "COUNT COMMAND"

// aPart is a number of steps and a command, "3 settle".
var aPart = &Type{
	allowed:  say.New("a number of steps, 1-%d, and a command that acts on the cluster", maxPartSteps),
	readLine: readPart,
	asTyped:  true,
	write: func(value any) string {
		p := value.(part)
		return strconv.Itoa(p.steps) + " " + p.command.String()
	},
	candidates: func(v *view.View, before []string) []string {
		count, line := cutName(strings.TrimLeft(before[0], blanks))
		if count == "" {
			return nil
		}
		return Complete(line+before[1], v)
	},
}

// readPart reads the arguments of the command "first", which runs another command and ends it after a number of
// steps.
func readPart(rest string, v *view.View) (any, string, error) {
	count, line := cutName(strings.Trim(rest, blanks))
	if count == "" {
		return nil, "", missing("COUNT", "first "+partUsage)
	}
	steps, err := readNumber(count, 1, maxPartSteps)
	if err != nil {
		return nil, "", say.Errorf("COUNT %q %w", say.Excerpt(count), err)
	}
	if s := SpecOf(line); s != nil && (s.Run == nil || s.Does(startsCluster, GivesState, limitsCommand)) {
		return nil, "", say.Errorf("cannot run %q; commands that act on the cluster are allowed", s.Name)
	}
	p := Parser{View: v}
	c, err := p.Parse(line)
	switch {
	case err != nil:
		return nil, "", err
	case c.Spec == nil:
		return nil, "", missing("COMMAND", "first "+partUsage)
	}
	return part{steps, c}, "", nil
}
