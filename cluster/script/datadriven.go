package script

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// isDatadriven reports whether a text has the format of package datadriven: commands, each followed
// by a line of four dashes and the expected output. A script of raftviz never has such a line.
func isDatadriven(text string) bool {
	return slices.ContainsFunc(strings.Split(text, "\n"), isSeparator)
}

func isSeparator(line string) bool { return strings.TrimRight(line, "\r") == "----" }

// directive is one command of a scenario.
type directive struct {
	// line is the number of the command's line, counted from 1.
	line int
	// comment is the text of the comments before the command, "" for none.
	comment string
	name    string
	// args are the arguments without a key, and options the keys of the others, in their order.
	args, options []string
	// values has the value of each option, with commas between several values. It also has the args by
	// their position, which is "0" for the first.
	values map[string]string
	// input has the words between the command and the line of dashes.
	input []string
	// output is the expected output.
	output string
}

// isQuiet reports whether the expected output says nothing, as after "log-level none".
func (d *directive) isQuiet() bool {
	return slices.Contains([]string{"", "ok", "ok (quiet)"}, strings.TrimSpace(d.output))
}

// expectsEmptyReady reports whether the output of process-ready says that a node has nothing to do.
func (d *directive) expectsEmptyReady(node string) bool {
	const empty = "<empty Ready>"
	output := strings.Join(strings.Fields(d.output), " ")
	return output == empty || strings.Contains(output, "> "+node+" handling Ready "+empty)
}

// directives reads the commands of a scenario.
func directives(text string) []directive {
	var all []directive
	var comment []string
	lines := strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line := strings.TrimSpace(lines[i])
		switch {
		case line == "":
		case line[0] == '#':
			comment = append(comment, strings.Fields(strings.TrimLeft(line, "#"))...)
		default:
			d := directive{line: i + 1, comment: strings.Join(comment, " "), values: map[string]string{}}
			comment = nil
			d.parse(line)
			for i++; i < len(lines) && !isSeparator(lines[i]); i++ {
				d.input = append(d.input, strings.Fields(lines[i])...)
			}
			rest := lines[min(i+1, len(lines)):]
			count := outputLines(rest)
			d.output = strings.ReplaceAll(strings.Join(rest[:count], "\n"), "\r", "")
			all = append(all, d)
			i += count
		}
	}
	return all
}

// outputLines returns the number of lines that are the output of a command. The output ends at a
// blank line. If it begins with a second line of dashes, it ends at two such lines.
func outputLines(lines []string) int {
	quoted := len(lines) > 0 && isSeparator(lines[0])
	for i, line := range lines {
		if quoted && i > 1 && isSeparator(lines[i-1]) && isSeparator(line) || !quoted && strings.TrimSpace(line) == "" {
			return i + 1
		}
	}
	return len(lines)
}

// argument matches one argument: "word", "key=value" or "key=(value,value)".
var argument = regexp.MustCompile(`([^\s=]+)(?:(=)(\([^)]*\)|\S*))?`)

func (d *directive) parse(line string) {
	for i, m := range argument.FindAllStringSubmatch(line, -1) {
		switch {
		case i == 0:
			d.name = m[1]
		case m[2] == "":
			d.values[strconv.Itoa(len(d.args))] = m[1]
			d.args = append(d.args, m[1])
		default:
			d.values[m[1]] = strings.ReplaceAll(strings.Trim(m[3], "()"), " ", "")
			d.options = append(d.options, m[1])
		}
	}
}
