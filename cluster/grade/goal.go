// Package grade runs the scripts of students, and checks whether they reach the goal of a teacher.
//
// A goal is a script too. It starts the cluster, and the command "student" in it marks the place where the
// student's commands run. The checks after it decide. The student's file can be hostile: it cannot change the
// settings, the rules or the checks. The caller must limit time and memory.
//
// A Task has the same limits and checks for a student who acts on the screen.
package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/setting"
)

// Goal is what the scripts of students must reach.
type Goal struct {
	name string
	// cluster starts the cluster, and setup are the commands between it and those of the student.
	cluster command.Command
	setup   []script.Line
	limits  Limits
	// after are the commands after those of the student. Some of them are checks.
	after []graded
	// of is the sum of the points.
	of int
}

// graded is a command that runs after those of the student.
type graded struct {
	script.Line
	// points is 0 for a command that is no check.
	points int
	// text is the comment above the command, without its points. It can be "".
	text string
}

// Open reads the goal in the file at path.
func Open(path string) (*Goal, error) {
	name, text, err := script.ReadFile(path, nil)
	if err != nil {
		return nil, err
	}
	s, err := script.Parse(name, text)
	if err != nil {
		return nil, err
	}
	for _, l := range s.Lines { // also in a goal that began as a saved session
		if err := l.Command.Mistake(); err != nil {
			return nil, &script.Error{Name: name, Line: l.Number, Err: err}
		}
	}
	g := &Goal{name: name, cluster: command.Setup(setting.Defaults())}
	lines := s.Lines
	if len(lines) > 0 && lines[0].Command.StartsCluster() {
		g.cluster, lines = lines[0].Command, lines[1:]
	}
	student, _ := command.Parse("student")
	if at := slices.IndexFunc(lines, isStudent); at >= 0 {
		student = lines[at].Command
		g.setup, lines = lines[:at], lines[at+1:]
	} else {
		for len(lines) > 0 && lines[0].Command.Spec.Does(command.GivesState) {
			g.setup, lines = append(g.setup, lines[0]), lines[1:]
		}
	}
	if again := slices.IndexFunc(lines, isStudent); again >= 0 {
		return nil, &script.Error{Name: name, Line: lines[again].Number, Err: say.Errorf("student: the goal has two such lines; one is allowed")}
	}
	g.limits = Limits(student.Args)
	source := strings.Split(text, "\n")
	for _, l := range lines {
		t := graded{Line: l}
		if l.Command.Spec.Checks {
			if t.points, t.text, err = readComment(source[:l.Number-1]); err != nil {
				return nil, &script.Error{Name: name, Line: l.Number, Err: err}
			}
			g.of += t.points
		}
		g.after = append(g.after, t)
	}
	if g.of == 0 {
		return nil, say.Errorf("%s: has no check; a goal needs a line such as expect, happened or violated after the student's commands", name)
	}
	return g, nil
}

// Checks returns the text, or else the command, of each check that has points.
func (g *Goal) Checks() []string {
	return say.Each(g.scored(), func(t graded) string { return cmp.Or(t.text, t.Command.String()) })
}

// Points returns the points that a result has for each of Checks.
func (g *Goal) Points(r Result) []int {
	return say.Each(g.scored(), func(t graded) int {
		if r.Points == 0 || slices.ContainsFunc(r.Missing, func(m Missing) bool { return m.Line == t.Number }) {
			return 0
		}
		return t.points
	})
}

func (g *Goal) scored() []graded {
	return slices.DeleteFunc(slices.Clone(g.after), func(t graded) bool { return t.points == 0 })
}

func isStudent(l script.Line) bool { return l.Command.Spec.Does(command.MarksStudent) }

// pointsMark matches the points at the beginning of a comment: "2 points: two nodes lead".
var pointsMark = regexp.MustCompile(`^(\d{1,4}) ?(?:points?|分) ?[:：] ?`)

// otherPoints matches points in another form, such as "1.5 points" or "(2 pts)".
var otherPoints = regexp.MustCompile(`(?i)^[(\[]?-?[\d.,]+\s*(points?\b|pts?\b|marks?\b|分)`)

// readComment returns the points and the text in the comment that ends before a check. before has the lines of the
// file up to it. A check without points has one. Points in another form are an error, but the text is still valid.
func readComment(before []string) (points int, text string, err error) {
	var words []string
	for _, line := range slices.Backward(before) {
		comment, ok := strings.CutPrefix(strings.TrimSpace(line), "#")
		if !ok {
			break
		}
		words = append([]string{strings.TrimSpace(comment)}, words...)
	}
	points, text = 1, strings.Join(words, " ")
	if m := pointsMark.FindStringSubmatch(text); m != nil {
		points, _ = strconv.Atoi(m[1])
		text = text[len(m[0]):]
	} else if otherPoints.MatchString(text) {
		err = say.Errorf(`the points in %q cannot be read; write a whole number, as in "# 2 points: TEXT"`, say.Cut(text, 40))
	}
	return points, text, err
}
