package session

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// A saved session has its breakpoints in comments below its endLine. So no checksum covers them, and a replay does not see them.

// savedBreakpoint matches such a comment: # watch: "leader".
var savedBreakpoint = regexp.MustCompile(`(?m)^# (breakpoint|watch): (.*)$`)

// maxRestored limits the conditions that somebody else's file adds to each step.
const maxRestored = 100

// comments returns a line for each breakpoint.
func (ps *breakpoints) comments() string {
	var text strings.Builder
	for _, p := range ps.set {
		text.WriteString(p.description.Comment())
	}
	return text.String()
}

// Comment returns the line that keeps the breakpoint after the text of Session.Saved.
func (b Breakpoint) Comment() string {
	quoted := strings.ReplaceAll(strconv.Quote(b.Text), endMark, `\x23`+endMark[1:])
	return fmt.Sprintf("# %s: %s\n", string(b.noun), quoted)
}

// RestoreBreakpoints adds the breakpoints in the text of a saved session, after its replay. It returns a note
// for the user, nil if the file has none.
func (s *Session) RestoreBreakpoints(text string) *say.Text {
	end := strings.LastIndex(text, endMark)
	if end < 0 {
		return nil
	}
	saved := savedBreakpoint.FindAllStringSubmatch(text[end:], -1)
	if saved == nil {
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
	if slices.ContainsFunc(s.breakpoints.set, func(p *breakpoint) bool { return string(p.noun()) == name && p.String() == argument }) {
		return nil
	}
	c, err := command.Parse(name + " " + argument)
	switch {
	case err != nil:
	case name == "watch":
		_, err = s.setWatch(c.Args)
	default:
		_, err = s.setBreakpoint(c.Args)
	}
	return err
}
