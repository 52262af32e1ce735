package session

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// A saved session has its breakpoints in comments above its endLine, so a replay does not see them. Files of 0.12.0 have them
// below that line. Neither the checksum nor the line numbers of pins count them.

// savedBreakpoint matches such a comment: # watch: "leader".
var savedBreakpoint = regexp.MustCompile(`(?m)^# (breakpoint|watch): (.*)$`)

// breakpointLine matches the whole line of such a comment, also if a user has typed it with other blanks.
var breakpointLine = regexp.MustCompile(`(?m)^[ \t]*#[ \t\x{a0}]*(breakpoint|watch):.*\n`)

// maxRestored limits the conditions that somebody else's file adds to each step.
const maxRestored = 100

// describe returns the breakpoints for a file.
func (ps *breakpoints) describe() []breakpoint.Breakpoint {
	return say.Each(ps.set, func(p *numberedTrigger) breakpoint.Breakpoint { return p.description })
}

// WithBreakpoints adds breakpoints to the text of Session.Saved. The checksums stay valid, and stay the last line.
func WithBreakpoints(saved string, breakpoints []breakpoint.Breakpoint) string {
	commands, end, missing := cutEnd(saved)
	commands += strings.Join(say.Each(breakpoints, commentOf), "")
	if missing != nil {
		return commands
	}
	return commands + end.String()
}

// findBreakpoints returns the matches of savedBreakpoint in a script. A user's own comment can begin with the same word. So
// above the endLine, a text without quotes counts only in a saved session, and only if it is a valid argument.
func findBreakpoints(text string) [][]string {
	above, below, isSession := strings.Cut(strings.ReplaceAll(text, "\u00a0", " "), "\n"+endMark) // mail programs write no-break spaces
	isOwnComment := func(match []string) bool {
		if strings.HasPrefix(match[2], `"`) {
			return false
		}
		_, err := command.Parse(match[1] + " " + match[2])
		return !isSession || err != nil
	}
	found := slices.DeleteFunc(savedBreakpoint.FindAllStringSubmatch(above, -1), isOwnComment)
	return append(found, savedBreakpoint.FindAllStringSubmatch(below, -1)...)
}

// commentOf returns the line that keeps the breakpoint in a saved session.
func commentOf(b breakpoint.Breakpoint) string {
	quoted := strings.ReplaceAll(strconv.Quote(b.Text), endMark, `\x23`+endMark[1:])
	return fmt.Sprintf("# %s: %s\n", string(b.Command), quoted)
}

// RestoreBreakpoints adds the breakpoints in the text of a saved session, after its replay. It returns a note
// for the user, nil if the file has none.
func (s *Session) RestoreBreakpoints(text string) *say.Text {
	saved := findBreakpoints(text)
	if len(saved) == 0 {
		return nil
	}
	var firstErr error
	restored := 0
	for _, m := range saved[:min(len(saved), maxRestored)] {
		err := s.restoreBreakpoint(m[1], strings.TrimSpace(m[2]))
		if err == nil {
			restored++
		}
		firstErr = cmp.Or(firstErr, err)
	}
	note := say.New("breakpoints restored: %d of %d", restored, len(saved))
	if firstErr != nil {
		return say.New("%s; %s", note, firstErr)
	}
	return note
}

// restoreBreakpoint runs the command "breakpoint" or "watch", unless the session has that one already.
func (s *Session) restoreBreakpoint(name, argument string) error {
	if unquoted, err := strconv.Unquote(argument); err == nil {
		argument = unquoted
	}
	if slices.ContainsFunc(s.breakpoints.set, func(p *numberedTrigger) bool { return string(p.noun()) == name && p.String() == argument }) {
		return nil
	}
	var parser command.Parser
	if s.program != nil && s.current != nil { // it knows the names of functions and variables
		parser.View = s.View()
	}
	c, err := parser.Parse(name + " " + argument)
	switch {
	case err != nil:
	case name == "watch":
		_, err = s.setWatch(c.Args)
	default:
		_, err = s.setBreakpoint(c.Args)
	}
	return err
}
