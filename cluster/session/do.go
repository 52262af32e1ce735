package session

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/userfile"
)

// Option changes how one command runs.
type Option uint8

const (
	// OfLesson marks a command of a lesson. Breakpoints do not end it. From then on, only the lesson
	// changes the branch: a command of the user starts a new branch, even at the newest step.
	OfLesson Option = iota
	// Continued marks the steps that a cluster makes while it plays. They belong to the command before: "undo"
	// takes back both at once.
	Continued
	// WithoutForecast saves the replays of "check" and "why", for a caller that does not show their output.
	WithoutForecast
	// WithoutOutput is for a caller that shows no output at all. It also skips the replays of "stack", "can" and "seeds".
	WithoutOutput
	// UnlessIdle makes "next" stop at the end of the last work if the cluster is healthy, and would then only exchange
	// heartbeats. Its output is then an Idle.
	UnlessIdle
	// UntilFlood ends "settle", "run" and "until" with an error if two nodes keep answering each other with the same
	// messages. It is for a command that a user gives by hand. It has no effect in an attempt or in a live cluster.
	UntilFlood
	// ThenHeartbeats goes with UnlessIdle. If the idle cluster has no work left, "next" runs it to its next Ready, although
	// that has only heartbeats.
	ThenHeartbeats
	// ByKey marks the command of a key or a menu. "rerun" and "seeds" give it to the nodes that have the same roles.
	ByKey
	// AtWaiting makes "next" also stop at a Ready with only heartbeats, if that Ready waits at the shown step.
	AtWaiting
	// WithoutBreakpoints marks a command that does not stop at breakpoints or watches.
	WithoutBreakpoints
)

func (o Option) ignoresBreakpoints() bool {
	return o == OfLesson || o == redone || o == WithoutBreakpoints
}

// redone marks a command that "redo" runs. Like any replay, it does not stop at breakpoints.
const redone Option = math.MaxUint8

// Do runs one line of the command language. A blank line or a comment does nothing. output is text
// for the user, nil for none. If a command ends with an error, its steps until then are kept. The
// error is a *cluster.Violated if a step violated a safety property, and a *Break at a breakpoint.
func (s *Session) Do(line string, options ...Option) (output say.Sayer, err error) {
	if s.limits != nil && len(line) > s.limits.Line {
		return nil, say.Errorf("the line has %d bytes; %d are allowed here", len(line), s.limits.Line)
	}
	p := command.Parser{}
	if s.current != nil {
		p.View = s.View()
	}
	c, err := p.Parse(line)
	if err == nil && !slices.Contains(options, OfLesson) { // a lesson was checked when it was read
		err = c.Mistake()
	}
	if err != nil {
		return nil, err
	}
	return s.Run(c, options...)
}

// Run is Do for a parsed command.
func (s *Session) Run(c command.Command, options ...Option) (output say.Sayer, err error) {
	if c.Spec == nil {
		return nil, nil
	}
	if err := s.checkProgram(c, options...); err != nil {
		return nil, err
	}
	if slices.Contains(options, ByKey) && !s.inAttempt() && s.program == nil { // these have no other runs
		c = pinAsKey(c)
	}
	return s.runCommand(c, options)
}

// runCommand runs a command in a lab, a live cluster or a recording. It starts the first lab if the command needs one.
func (s *Session) runCommand(c command.Command, options []Option) (output say.Sayer, err error) {
	switch {
	case !s.UsesFiles() && c.File() != "": // before the cluster lists the command, because a presenter can repeat that list
		return nil, say.Errorf("%s: %w", c.Spec.Name, userfile.ErrDenied)
	case s.limits.forbidsSearch(options) && c.Whole().Spec.Does(command.SearchesFuture, command.Explores, command.TriesSeeds):
		return nil, say.Errorf("%s: the lesson of the class withholds its solutions, and allows no search", c.Spec.Name)
	case s.recorded():
		return s.readRecording(c)
	case s.live() && c.Spec.StartsLab():
		return nil, say.Errorf(`%s: a live session has only one cluster; to start others, run raftviz without "live"`, c.Spec.Name)
	case s.inAttempt() && replacesCluster(c) && !s.triesOwnLoop(c):
		return nil, say.Errorf("%s: the goal does not allow this command", c.Spec.Name)
	case c.StartsCluster():
		output, err = s.start(command.Settings(c.Args))
		if err == nil && slices.Contains(options, OfLesson) {
			s.current.ofLesson = true
		}
		return output, err
	case s.current == nil && !c.Spec.NeedsNoCluster:
		if _, err := s.start(setting.Defaults()); err != nil {
			return nil, err
		}
	}
	if c.Spec.ReadsFiles {
		if c, err = s.readDirectory(c); err != nil {
			return nil, err
		}
	}
	if s.live() {
		lab := s.current.lab
		lab.Lock()
		defer lab.Unlock()
		// The cluster also makes steps between commands. Breakpoints can stop it there.
		defer func() { lab.Watch(s.breakpoints.watch(lab)) }()
	}
	return s.runNotingFork(c, options)
}

// runOnBranch runs a command at the shown step of a lab or of a live cluster, which is locked.
func (s *Session) runOnBranch(c command.Command, options []Option) (output say.Sayer, err error) {
	switch {
	case slices.Contains(options, WithoutOutput) && s.needsNoRun(c):
		return nil, nil
	case c.Spec.Does(command.RunsToReady) && s.past():
		return s.nextRecorded(c, options)
	case c.Spec.Does(command.RunsToReady):
		return s.next(c, options)
	case c.Spec.Does(command.GivesState):
		return nil, s.give(c, options)
	case s.restartsForCrash(c, options):
		return nil, s.startWithCrash(c)
	case s.resumesRun(c) && !slices.Contains(options, OfLesson):
		return s.actOn(settledRun(c.Args.Int("TICKS")))
	case c.Spec.OfSession():
		return s.runOwn(c, options)
	case c.Spec.Look != nil && (c.Spec.Run == nil || s.past() && !(s.live() && c.Spec.OnlyPauses)):
		output, err = s.look(s.current, c)
	default:
		output, err = s.act(c, options)
	}
	wantsReplays := !slices.Contains(options, WithoutForecast) && !slices.Contains(options, WithoutOutput)
	if err == nil && output != nil && wantsReplays {
		output = s.withReplays(c, output, !s.limits.forbidsSearch(options))
	}
	return output, err
}

// runOwn runs one of ownCommands. A branch that a lesson enters belongs to the lesson, unless it is an attempt at a task.
func (s *Session) runOwn(c command.Command, options []Option) (output say.Sayer, err error) {
	before := s.current
	output, err = ownCommands[c.Spec.Name](s, c.Args)
	if s.current != before && slices.Contains(options, OfLesson) && !s.inAttempt() {
		s.current.ofLesson = true
	}
	return output, err
}

// readDirectory returns the command with the content of the data directory that it names.
func (s *Session) readDirectory(c command.Command) (command.Command, error) {
	if s.readCopy == nil || !s.current.lab.Copied() {
		return c, command.ErrNoDirectories
	}
	d := c.Args["DIR"].(command.Directory)
	d.Path = s.files.WithHome(d.Path)
	var err error
	if d.Copy, err = s.readCopy(d.Path); err != nil {
		return c, say.Errorf("%s: %w", c.Spec.Name, err)
	}
	c.Args = maps.Clone(c.Args)
	c.Args["DIR"] = d
	return c, nil
}

// readRecording runs a command on a recording. Only commands that read are possible.
func (s *Session) readRecording(c command.Command) (output say.Sayer, err error) {
	switch {
	case c.Spec.Does(command.RunsToReady):
		return s.nextRecorded(c, nil)
	case s.limits != nil && (!c.Spec.InRecordings() || c.Spec.Run != nil):
		return nil, say.Errorf("%s: this cluster belongs to another screen, and cannot be changed here", c.Spec.Name)
	case !c.Spec.InRecordings():
		return nil, say.Errorf(`%s: this is a recording, which cannot be changed; to try a repair, start a lab from the data directories: raftviz open --lab DIR...`, c.Spec.Name)
	case c.Spec.OfSession():
		return ownCommands[c.Spec.Name](s, c.Args)
	}
	return s.look(s.current, c)
}

// ownCommands has the methods that run the commands of a session: see command.Spec.OfSession.
var ownCommands = map[string]func(*Session, command.Args) (output say.Sayer, err error){
	"back":          (*Session).back,
	"forward":       (*Session).forward,
	"prev":          (*Session).prev,
	"goto":          (*Session).goTo,
	"undo":          (*Session).undo,
	"redo":          (*Session).redo,
	"fork":          (*Session).forkHere,
	"branches":      (*Session).list,
	"branch":        (*Session).switchTo,
	"rename-branch": (*Session).rename,
	"delete-branch": (*Session).delete,
	"diff":          (*Session).diff,
	"save":          (*Session).save,
	"save!":         (*Session).saveAnyway,
	"load":          (*Session).load,
	"rerun":         (*Session).rerun,
	"rebuild":       (*Session).rebuild,
	"explore":       (*Session).explore,
	"breakpoint":    (*Session).setBreakpoint,
	"watch":         (*Session).setWatch,
	"continue":      (*Session).continueToStop,
	"rewind":        (*Session).rewind,
	"breakpoints":   (*Session).listBreakpoints,
	"clear":         (*Session).clearBreakpoints,
}

// start starts a cluster on a new branch. The first branch is called main, and its files are in
// dataDir. For later ones the output says which step is shown.
func (s *Session) start(settings setting.Settings) (output say.Sayer, err error) {
	name, dir := "main", s.dataDir
	if len(s.branches) > 0 {
		name, dir = s.fresh(fmt.Sprintf("seed-%d", settings.Seed)), ""
	}
	if err := s.checkNewBranch("cluster", name); err != nil {
		return nil, err
	}
	lab, err := s.newLab(settings, dir)
	if err != nil {
		return nil, err
	}
	s.restrict(lab)
	s.add(&branch{name: name, lab: lab, shown: -1, keepsFiles: dir != ""})
	if s.watch != nil {
		err = s.watch(0)
	}
	if found := lab.View().Violations; err == nil && len(found) > 0 {
		err = &cluster.Violated{Violation: found[0]}
	}
	if err != nil || len(s.branches) == 1 {
		return nil, err
	}
	return s.where(), nil
}

// restrict gives a new cluster the limits of the session.
func (s *Session) restrict(lab *cluster.Lab) {
	lab.Keep(s.keep)
	lab.Files = s.files
	lab.Charge(s.limits.quota())
}

// look runs a command that only reads, on the shown step. A command without output is a check, such
// as expect. If it held at the newest step, save and replays include it.
func (s *Session) look(b *branch, c command.Command) (output say.Sayer, err error) {
	if b == nil {
		return c.Spec.Look(nil, 0, c.Args)
	}
	if c.Spec.Does(command.TracesStep) && !b.lab.Recorded() {
		return s.stack(b, c.Args)
	}
	if c.Spec.Does(command.SearchesFuture) {
		return s.can(b, c.Args)
	}
	if c.Spec.Does(command.TriesSeeds) {
		return s.trySeeds(b, c.Args)
	}
	if c.Spec.Does(command.SearchesSteps) {
		err = s.happened(b, c)
	} else {
		output, err = c.Spec.Look(b.lab, b.at(), c.Args)
	}
	if err == nil && output == nil && b.shown < 0 {
		b.remember(c, completed, false)
	}
	return output, err
}

// act runs a command that can change the cluster. If the branch must not change, because an older step is
// shown or because it belongs to a lesson, the command runs on a new branch. That branch is removed again
// if the command makes no step, or if another branch has the same steps already.
func (s *Session) act(c command.Command, options []Option) (output say.Sayer, err error) {
	if err := cmp.Or(s.limits.check(s.At()), s.checkTickIsAhead(c, options)); err != nil {
		return nil, err
	}
	if s.crashesInPast(c, options) {
		return s.crashInPast(c)
	}
	if s.inAttempt() {
		return s.move(c, options)
	}
	from, ofLesson := s.current, slices.Contains(options, OfLesson)
	switch {
	case s.past() && s.live() && !c.Spec.OnlyPauses:
		return nil, say.Errorf(`%s: this is step %d; a live cluster changes only at its newest step; "goto newest" shows it`, c.Spec.Name, from.at())
	case (s.past() || from.ofLesson && !ofLesson) && !s.live():
		if err := s.fork(s.unused("branch-%d")); err != nil {
			return nil, err
		}
		s.current.automatic = true
	}
	b := s.current
	b.ofLesson = ofLesson
	before := b.lab.Len()
	watch := s.watcher(b.lab, slices.ContainsFunc(options, Option.ignoresBreakpoints))
	output, err = b.runNotingFlood(c, options, watch)
	if s.live() && !slices.Contains(options, Continued) {
		b.lab.Begin("") // the next steps belong to no command
	}
	switch {
	case b.lab.Len() == before && b != from:
		s.current = from
		return output, errors.Join(err, s.drop(b))
	case b.lab.Len() == before:
		return output, err
	case !c.Spec.OnlyPauses:
		b.show(b.newest())
	}
	s.undone = nil
	if b == from {
		return output, err
	}
	if same := s.sameAs(b); same != nil {
		return output, errors.Join(err, s.merge(b, same))
	}
	return output, err
}
