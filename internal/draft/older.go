package draft

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

// The pins of a saved session keep the meaning that its commands had in an earlier release. A lesson has no pins, so this
// file writes that meaning into the commands.

func newSession(ctx context.Context) *session.Session {
	on := session.New("")
	on.Keep(session.ScriptSteps)
	on.Watch(func(int) error { return ctx.Err() })
	on.Progress(func(int, int) error { return ctx.Err() })
	return on
}

// removePins returns lines without pins that make the same steps as those of the script.
func removePins(ctx context.Context, s *script.Script) ([]script.Line, error) {
	lines := slices.Clone(s.Lines)
	lastUntil := -1
	for i, l := range lines {
		c, err := respell(l.Command)
		if err != nil {
			return nil, &script.Error{Name: s.Name, Line: l.Number, Err: err}
		}
		lines[i].Command = c
		if hasPinnedEnd(l.Command) {
			lastUntil = i
		}
	}
	saved := countSteps(ctx, s.Lines[:lastUntil+1])
	now := countSteps(ctx, lines[:len(saved)])
	for i, steps := range saved {
		isSame := i < len(now) && now[i] == steps
		if !isSame && hasPinnedEnd(s.Lines[i].Command) {
			lines[i].Command = stepCommand(steps)
			now = countSteps(ctx, lines[:len(saved)])
		}
	}
	return lines, ctx.Err()
}

// findLostMeaning returns an error for the first command that leads to the saved state only with the meaning of its release.
func findLostMeaning(ctx context.Context, s *script.Script, stored *session.Stored) error {
	endsAsSaved := func(lines []script.Line) bool {
		on := newSession(ctx)
		defer on.Close()
		for _, l := range lines {
			_ = runCommand(on, l.Command) // a failure shows in the state
		}
		return stored.Warning(on.Lab()) == nil
	}
	if !endsAsSaved(s.Lines) {
		return ctx.Err()
	}
	lines := slices.Clone(s.Lines)
	for i, l := range s.Lines {
		release := l.Command.Pin().Release
		if release == "" {
			continue
		}
		if lines[i].Command, _ = respell(l.Command); !endsAsSaved(lines) {
			err := say.Errorf("%s: it made other steps in %s, which a lesson cannot repeat; remove this line, or do it again in the lab", l.Command.Whole().Spec.Name, string(release))
			return &script.Error{Name: s.Name, Line: l.Number, Err: err}
		}
	}
	return nil
}

// hasPinnedEnd reports whether a pin decides where an "until" ends.
func hasPinnedEnd(c command.Command) bool { return c.Pin().Steps > 0 || c.Pin().Available != nil }

// stepCommand returns a command that makes a number of steps of the schedule.
func stepCommand(steps int) command.Command {
	if steps == 0 {
		c, _ := command.Parse("until true")
		return c
	}
	return command.Command{Spec: command.Find("step"), Args: command.Args{"COUNT": steps}}
}

// countSteps returns the number of steps that each line makes. It ends before a line that fails.
func countSteps(ctx context.Context, lines []script.Line) (counts []int) {
	on := newSession(ctx)
	defer on.Close()
	before := 0
	for _, l := range lines {
		if runCommand(on, l.Command) != nil || on.Lab() == nil {
			break
		}
		counts = append(counts, on.Lab().Len()-before)
		before = on.Lab().Len()
	}
	return counts
}

// respell returns a command without its pin. A path that an earlier release did not decode is encoded once more.
func respell(c command.Command) (command.Command, error) {
	whole := c.Whole()
	target, hasPath := whole.Args["PATH"].(string)
	if c.Pin().Release == "" || !hasPath {
		return command.Parse(c.String())
	}
	if key, _ := url.PathUnescape(target); !utf8.ValidString(key) {
		return c, say.Errorf("%s: the key is not UTF-8 text, so a lesson cannot use it; remove this line", whole.Spec.Name)
	}
	limit := strings.TrimSuffix(c.String(), whole.String()) // such as "first 1 "
	whole.Args = maps.Clone(whole.Args)
	whole.Args["PATH"] = strings.ReplaceAll(target, "%", "%25")
	return command.Parse(fmt.Sprint(limit, whole))
}
