package grade

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/userfile"
)

// MaxBytes is the maximum size of a student's file.
const MaxBytes = 64 << 10

// Result says how far a student's script has come. `raftviz grade --json` prints it.
type Result struct {
	// File is the path of the student's file.
	File string `json:"file"`
	// Reached is set if all checks held.
	Reached bool `json:"reached"`
	// Points is the sum of the points of the checks that held, and Of the sum of all.
	Points int `json:"points"`
	Of     int `json:"of"`
	// Missing has the checks that failed. It is empty if the student's commands did not run.
	Missing []Missing `json:"missing"`
	// Error says why the student's commands did not run, or where they stopped.
	Error string `json:"error,omitempty"`
	// Doubt says what else the teacher should check in the file.
	Doubt string `json:"doubt,omitempty"`

	// The other fields are only set for lessons.

	// Student is the name of the file's row in the table.
	Student string `json:"student,omitempty"`
	// Lesson, Task and Title are those of TaskID. They are zero if the file belongs to no task.
	Lesson string `json:"lesson,omitempty"`
	Task   int    `json:"task,omitempty"`
	Title  string `json:"title,omitempty"`
	// Moves is the number of moves that have solved the task in the replay.
	Moves int `json:"moves,omitempty"`
	// Hints and SawSolution repeat the file's Header.
	Hints       int  `json:"hints,omitempty"`
	SawSolution bool `json:"sawSolution,omitempty"`
	// TaskChanged is set if the task had another setup or goal when the file was saved.
	TaskChanged bool `json:"taskChanged,omitempty"`
	// solvedInLine is the line of the command that has solved the task.
	solvedInLine int
}

// Causes returns Doubt, and Error if it can have cost points.
func (r Result) Causes() string {
	if !r.Reached {
		r.addDoubt(r.Error)
	}
	return r.Doubt
}

func (r *Result) addDoubt(text string) { r.Doubt = strings.Trim(r.Doubt+"; "+text, "; ") }

// Missing is a check that failed, or another command of the goal that failed after those of the student.
type Missing struct {
	// Line is the line in the goal's file, and Command the command in it.
	Line    int    `json:"line"`
	Command string `json:"command"`
	Points  int    `json:"points"`
	// Text is the teacher's comment above the check.
	Text string `json:"text,omitempty"`
	// Why is the error of the command. It can have several lines, with the values of a condition's parts.
	Why string `json:"why"`
}

// Failed returns the result for a student's script that could not run to its end.
func (g *Goal) Failed(path string, err error) Result {
	return Result{File: path, Of: g.of, Missing: []Missing{}, Error: err.Error()}
}

// Grade runs the student's script at path, and then the checks. If the file has several attempts, the best one counts.
// steps limits each attempt. An error is a fault of the machine or of the goal, and there is no result then.
func (g *Goal) Grade(path string, steps int) (best Result, err error) {
	text, err := readStudent(path)
	if err != nil {
		return g.Failed(path, describe(err)), ofMachine(err)
	}
	for _, section := range sectionsOf(text) {
		r, err := g.gradeSection(path, section, steps)
		if err != nil || r.Reached {
			return r, err
		}
		if r.Points >= best.Points {
			best, r = r, best
		}
		best.addDoubt(r.Causes())
	}
	return best, nil
}

func (g *Goal) gradeSection(path, text string, steps int) (r Result, err error) {
	start, sub, err := g.read(path, text)
	defer func() { sub.addDoubts(&r) }()
	if err != nil {
		return g.Failed(path, describe(err)), ofMachine(err)
	}
	var moves []command.Command
	r, err = g.gradeMoves(path, start, func(on *session.Session) error {
		if _, err := sub.adoptSetup(start, g.setup, on.View()); err != nil {
			return err
		}
		if setup, own := acting(g.setup), acting(sub.lines); countCopied(own, setup) == len(setup) {
			sub.lines = own[len(setup):] // a student copies the setup to try the script with `raftviz run`
		}
		if err := g.check(path, sub.lines); err != nil {
			return refusal{err}
		}
		stopped := runStudent(on, path, sub.lines, steps, func(c command.Command) error {
			moves = append(moves, c)
			return run(on, c)
		})
		return cmp.Or(stopped, sub.bad)
	})
	mayBeUnearned := r.Points > 0 && !g.limits.admitsWrongApplied() && slices.ContainsFunc(moves, mayBeWrongApplied)
	if err != nil || !mayBeUnearned {
		return r, err
	}
	harmless, err := g.gradeMoves(path, start, func(on *session.Session) error {
		defer beginStudent(on, path, steps)()
		runHarmlessly(moves, func(c command.Command) error { return run(on, c) })
		return nil
	})
	r.withdrawUnearned(harmless)
	return r, err
}

// gradeMoves runs the goal on a new cluster. play runs the student's commands.
func (g *Goal) gradeMoves(path string, start command.Command, play func(*session.Session) error) (r Result, err error) {
	on := session.New("")
	on.Keep(session.ScriptSteps)
	defer func() { err = cmp.Or(err, on.Close()) }()
	if err := g.prepare(on, start); err != nil {
		if start.Different(g.cluster) != nil { // the student's settings can be the cause
			return g.Failed(path, err), ofMachine(err)
		}
		return r, err
	}
	r = Result{File: path, Of: g.of, Missing: []Missing{}}
	switch err := play(on); {
	case disk.IsMachineError(err):
		return r, describe(err)
	case isRefusal(err):
		return g.Failed(path, describe(err)), nil
	case err != nil:
		r.Error = describe(err).Error()
	}
	useFilesBeside(on, g.name)
	for _, t := range g.after {
		switch err := run(on, t.Command); {
		case disk.IsMachineError(err):
			return r, err
		case isRefusal(err):
			return g.Failed(path, err), nil
		case err != nil:
			r.Missing = append(r.Missing, Missing{t.Number, t.Command.String(), t.points, t.text, err.Error()})
		case len(r.Missing) > 0 && t.points > 0 && g.limits.ordered():
			r.Missing = append(r.Missing, Missing{t.Number, t.Command.String(), t.points, t.text, "an earlier check has failed"})
		default:
			r.Points += t.points
		}
	}
	r.Reached = len(r.Missing) == 0
	return r, nil
}

// prepare starts the cluster, and runs the goal's commands before those of the student.
func (g *Goal) prepare(on *session.Session, start command.Command) error {
	if _, err := on.Run(start); err != nil {
		return err
	}
	useFilesBeside(on, g.name)
	for _, l := range g.setup {
		if err := run(on, l.Command); err != nil {
			return &script.Error{Name: g.name, Line: l.Number, Err: err}
		}
	}
	return on.Lab().CheckGiven()
}

// useFilesBeside makes the next commands find their files in the folder of a script.
func useFilesBeside(on *session.Session, script string) {
	on.Lab().Files = userfile.Local.Beside(script)
}

// ofMachine returns err if the machine has caused it, else nil.
func ofMachine(err error) error {
	if disk.IsMachineError(err) {
		return err
	}
	return nil
}

// describe returns the first error of a student's file without the name of the file.
func describe(err error) error {
	if at, ok := errors.AsType[*script.Error](err); ok {
		return say.Errorf("line %d: %w", at.Line, at.Err)
	}
	return err
}

// read returns the command that starts the cluster, and the student's commands. It returns an error if the goal does
// not allow that cluster.
func (g *Goal) read(path, text string) (start command.Command, sub submission, err error) {
	sub, err = parseSubmission(path, text, g.cluster)
	if err != nil {
		return start, sub, err
	}
	start = g.cluster
	if sub.start != nil {
		start = sub.start.Command
	}
	for _, setting := range start.Different(g.cluster) {
		if !g.limits.allows(setting) {
			return start, sub, &script.Error{Name: path, Line: sub.start.Number, Err: say.Errorf("cluster: the goal does not allow another value of %s", setting)}
		}
	}
	return start, sub, nil
}

// check returns an error for the first command that the goal does not allow.
func (g *Goal) check(path string, lines []script.Line) error {
	faults := 0
	for _, l := range lines {
		err := cmp.Or(g.limits.Admit(l.Command, faults), checkFile(l.Command, path))
		if l.Command.IsFault() {
			faults++
		}
		if err != nil {
			return &script.Error{Name: path, Line: l.Number, Err: err}
		}
	}
	return nil
}

// isBeside reports whether a file that a script names is a regular file in the same folder as the script.
func isBeside(file, script string) bool {
	file = userfile.Local.Beside(script).Find(file)
	folder := func(path string) fs.FileInfo {
		dir, _ := filepath.Split(path) // filepath.Dir would remove "link/..", which the system follows
		info, _ := os.Stat(dir + ".")
		return info
	}
	info, err := os.Lstat(file)
	return err == nil && info.Mode().IsRegular() && os.SameFile(folder(file), folder(script))
}

// runStudent runs the student's commands up to the first that fails. It skips those that only look or check.
func runStudent(on *session.Session, path string, lines []script.Line, steps int, run func(command.Command) error) error {
	defer beginStudent(on, path, steps)()
	for _, l := range acting(lines) {
		if err := run(l.Command); err != nil {
			return &script.Error{Line: l.Number, Err: err}
		}
	}
	return nil
}

// beginStudent gives the next commands the student's folder, and limits their steps. end removes the limit.
func beginStudent(on *session.Session, path string, steps int) (end func()) {
	useFilesBeside(on, path)
	made := 0
	on.Watch(func(int) error {
		if made++; made > steps {
			return say.Errorf("the script makes more than %d steps", steps)
		}
		return nil
	})
	return func() { on.Watch(nil) }
}

// run runs a command. A violated safety property is no error, but it ends a command early. So run repeats "until",
// which must not succeed in this way, unless a saved session says where it has ended.
func run(on *session.Session, c command.Command) error {
	for {
		_, err := on.Run(c, session.WithoutOutput)
		if !errors.As(err, new(*cluster.Violated)) {
			return markRefusal(c, err)
		}
		if !c.Spec.Does(command.RunsUntil) || c.Pin().Steps > 0 {
			return nil
		}
	}
}

// refusal is an error after which the student gets no points: a forbidden command, or a loop in Go that raftviz does not
// load or run to its end. The checks would judge another loop.
type refusal struct{ error }

func (r refusal) Unwrap() error { return r.error }

func isRefusal(err error) bool { return errors.As(err, new(refusal)) }

// markRefusal returns the error of a command, as a refusal if it is one.
func markRefusal(c command.Command, err error) error {
	if err != nil && command.IsLoopFile(c.File()) || errors.Is(err, node.ErrUnsupported) {
		return refusal{err}
	}
	return err
}
