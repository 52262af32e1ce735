package session

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sort"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/setting"
	"raftviz/cluster/userfile"
)

// save runs the command "save".
func (s *Session) save(a command.Args) (say.Sayer, error) {
	path := s.files.WithHome(a.Text("FILE"))
	if info, err := s.files.Lstat(path); err == nil && info.Mode().IsRegular() && !disk.OutputsAreDownloads {
		return nil, say.Errorf("save: %s exists; save! overwrites it", path)
	}
	return s.saveTo("save", path)
}

// saveAnyway runs the command "save!".
func (s *Session) saveAnyway(a command.Args) (say.Sayer, error) {
	return s.saveTo("save!", s.files.WithHome(a.Text("FILE")))
}

func (s *Session) saveTo(command, path string) (say.Sayer, error) {
	if info, err := s.files.Lstat(path); err == nil && !info.Mode().IsRegular() {
		return nil, say.Errorf("%s: %s is not a regular file; give another name", command, path)
	}
	text, err := s.current.file(command)
	if err != nil {
		return nil, err
	}
	text = WithBreakpoints(WithHeader(text, s.savedHeader(path)), s.breakpoints.describe())
	if err := checkSize(command, text); err != nil {
		return nil, err
	}
	if err := s.files.Write(path, text); err != nil {
		return nil, say.Errorf("%s: %s cannot be written: %w", command, path, userfile.Cause(err))
	}
	saved := say.New("%d steps of %s are in %s", s.current.newest(), s.current.name, path)
	if len(s.breakpoints.set) > 0 {
		saved = say.New("%d steps of %s are in %s, with the breakpoints", s.current.newest(), s.current.name, path)
	}
	if p := s.current.lab.Processes(); p != nil && p.Debuggee.DirectRequest.Load() != nil {
		saved = say.New("%s; %s", saved, p.Debuggee.DirectRequest.Load())
	}
	return say.Line("%s", saved), nil
}

// Saved returns the text that the command save would write, without breakpoints. After a panic in Do it includes the
// steps that the command made before the panic.
func (s *Session) Saved() (string, error) {
	if s.current == nil {
		return "", say.Errorf("save: there is no cluster yet")
	}
	return s.current.file("save")
}

// file returns the branch as a script that ends with its endLine. The errors begin with command.
func (b *branch) file(command string) (string, error) {
	if err := b.checkReplayable(command); err != nil {
		return "", err
	}
	if b.lab.Copied() {
		return "", say.Errorf("%s: %s started from copies of data directories, which a saved session does not have; "+
			"write its commands into a script, and run it with raftviz open --lab --run SCRIPT DIR...", command, b.name)
	}
	commands := b.commands()
	text := commands + b.endLine(commands).String()
	if err := checkSize(command, text); err != nil {
		return "", err
	}
	if err := checkLines(text); err != nil {
		return "", say.Errorf("%s: %w", command, err)
	}
	return text, nil
}

func checkSize(command, text string) error {
	if len(text) > userfile.MaxScriptBytes {
		return say.Errorf("%s: the session would have %d bytes; a script has at most %d", command, len(text), userfile.MaxScriptBytes)
	}
	return nil
}

// checkLines returns an error if quotes or "first" have made a command too long for a script.
func checkLines(text string) error {
	for line := range strings.SplitSeq(text, "\n") {
		if len(line) > command.MaxLine && !strings.HasPrefix(line, pinMark) {
			return say.Errorf("%q would have %d bytes; a line of a script has at most %d", say.Cut(line, 20), len(line), command.MaxLine)
		}
	}
	return nil
}

// commands returns the lines of a script that repeats the branch, and then the comments with their pins.
func (b *branch) commands() string {
	var text, pins strings.Builder
	fmt.Fprintln(&text, b.setup())
	for _, line := range b.lab.Given().Commands {
		fmt.Fprintln(&text, line)
	}
	begin, line := 1, 1+len(b.lab.Given().Commands)
	write := func(commands []doneCommand) {
		for _, d := range joined(commands) {
			line++
			fmt.Fprintln(&text, d.written(d.end-begin))
			pins.WriteString(pinComment(d.command, line, d.end-begin))
			begin = d.end
		}
	}
	rest := b.all()
	if b.rules != nil {
		setup := sort.Search(len(rest), func(i int) bool { return rest[i].end-1 > b.fork })
		write(rest[:setup])
		fmt.Fprintln(&text, attemptMark)
		rest, line = rest[setup:], line+1
	}
	write(rest)
	return text.String() + pins.String()
}

// attemptMark is the line between the setup and the moves of a saved attempt.
const attemptMark = "# the task begins here"

// AttemptLine returns the number of the line above the moves of a saved attempt, 0 for other scripts.
func AttemptLine(text string) int {
	return 1 + slices.IndexFunc(strings.Split(text, "\n"), func(line string) bool {
		return strings.Join(strings.Fields(line), " ") == attemptMark
	})
}

// all returns the commands of the branch. If a panic has ended a command, it is the last one.
func (b *branch) all() []doneCommand {
	steps := 1
	if n := len(b.done); n > 0 {
		steps = b.done[n-1].end
	}
	if b.running == nil || b.lab.Len() == steps {
		return b.done
	}
	return append(slices.Clip(b.done), doneCommand{command: *b.running, text: b.running.String(), end: b.lab.Len(), ending: stoppedEarly})
}

// joined replaces consecutive "step" commands by one, such as "step 40". This keeps scripts short,
// because the screen runs many of them while it plays a cluster.
func joined(list []doneCommand) []doneCommand {
	var out []doneCommand
	for _, d := range list {
		if n := len(out); n == 0 || !out[n-1].join(d) {
			out = append(out, d)
		}
	}
	return out
}

// written returns the line in a script that repeats the command. steps is the number of steps that
// the command made.
func (d doneCommand) written(steps int) string {
	if d.ending == stoppedEarly {
		return d.command.First(steps).String()
	}
	return d.text
}

// load runs the command "load". After an error the session is unchanged.
func (s *Session) load(a command.Args) (say.Sayer, error) {
	path := s.files.WithHome(a.Text("FILE"))
	name := strings.TrimSuffix(filepath.Base(path), filepath.Ext(path))
	b := &branch{name: s.fresh(command.BranchName(name)), shown: -1}
	err := s.checkNewBranch("load", b.name)
	var compared *say.Text
	var text string
	if err == nil {
		text, err = s.files.Read(path, userfile.Script)
	}
	if err == nil {
		compared, err = s.runText(b, path, text)
	}
	if err != nil {
		return nil, say.Errorf("load: %w", err)
	}
	s.add(b)
	if note := s.RestoreBreakpoints(text); note != nil {
		compared = say.New("%s; %s", compared, note)
	}
	return say.Line("%s; %s", s.position(), compared), nil
}

// fresh returns a name for a new branch: name, or, if a branch has this name, name with a number,
// such as main-1.
func (s *Session) fresh(name string) string {
	if s.find(name) == nil {
		return name
	}
	return s.unused(name[:min(len(name), command.MaxBranch-4)] + "-%d")
}

// runText gives b a new cluster, and runs the commands of a file on it. compared says
// whether the cluster ended in the same state as the saved session.
func (s *Session) runText(b *branch, path, text string) (compared *say.Text, err error) {
	parsed, err := script.Parse(path, text)
	if err != nil {
		return nil, err
	}
	if len(parsed.Lines) == 0 {
		return nil, say.Errorf("%s: has no command", path)
	}
	stored := StoredIn(parsed)
	if err := stored.Pin(s); err != nil {
		return nil, err
	}
	if err := s.runLines(b, stored, parsed.Lines); err != nil {
		return nil, err
	}
	return stored.verdict(b.lab.View()), nil
}

// runLines gives b a new cluster, and runs the lines of a stored script on it.
func (s *Session) runLines(b *branch, stored *Stored, lines []script.Line) error {
	settings := setting.Defaults()
	// The commands before cluster only print a text, such as help.
	if i := slices.IndexFunc(lines, func(l script.Line) bool { return l.Command.StartsCluster() }); i >= 0 {
		lines, settings = lines[i+1:], command.Settings(lines[i].Command.Args)
	}
	start := func() (*cluster.Lab, error) { return s.newLab(settings, "") }
	return s.build(b, start, stored.end.steps, func() error {
		for i, line := range lines {
			if s.limits != nil { // a guest's checks can be slow on purpose, and make no step
				if err := s.progress(b.newest(), stored.end.steps); err != nil {
					return err
				}
			}
			err := s.runUnseen(b, line.Command)
			err = stored.Ran(line, b.lab, err)
			if s.program != nil && failsScript(err) { // "debug" has no other way to show this run
				stored.differs = say.New("the script ends early: %s", err)
				if errors.As(err, new(*command.Unmet)) {
					stored.differs = say.New("the script ends at a check: %s", err)
				}
				b.noteFailedScript(lines[:i+1], err)
				return nil
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// runUnseen runs a command whose output nobody sees.
func (s *Session) runUnseen(b *branch, c command.Command) (err error) {
	switch err = s.checkProgram(c); {
	case err != nil:
	case c.Spec.Does(command.TracesStep, command.SearchesFuture, command.TriesSeeds): // they replay the lab only for their output
	case c.Spec.Run == nil:
		_, err = s.look(b, c)
	default:
		_, err = b.run(c, false)
	}
	return err
}
