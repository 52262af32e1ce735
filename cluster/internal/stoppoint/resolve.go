package stoppoint

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Cluster has the facts that decide where a cluster can stop. The zero value is the usual lab.
type Cluster struct {
	// IsProgram is set if the nodes are processes of a user's program.
	IsAsync, IsProgram bool
	// File has the user's own Ready loop, "" for none. Lines are those at which it can stop, at least one.
	File  string
	Lines []int
	// Sites is nil unless a program records its lines.
	Sites []Site
}

// stageCall matches a call of a method that runs a stage in a user's loop.
var stageCall = regexp.MustCompile(`\.(SaveSnapshot|SaveWAL|ApplySnapshot|AppendStorage|Send|Publish|TriggerSnapshot|Advance)\(`)

// LinesOf returns the lines at which a loop that the lab interprets can stop.
func LinesOf(code *view.Code) []int {
	lines := append([]int{code.Waits}, code.Calls...)
	for i, text := range strings.Split(*code.Text, "\n") {
		if statement, _, _ := strings.Cut(text, "//"); stageCall.MatchString(statement) {
			lines = append(lines, i+1)
		}
	}
	return lines
}

// Node returns the node of the point, 0 for any.
func (p *Point) Node() view.NodeID { return p.node }

// Resolve returns the point with the meaning that it has in a cluster. If it cannot stop there, the results are the
// nearest point that can, and an error that names it.
func (p *Point) Resolve(c Cluster) (*Point, error) {
	resolved := *p
	var reason *say.Text
	switch t := p.target.(type) {
	case stage:
		resolved.target, reason = c.resolveStage(t)
	case line:
		resolved.target, reason = c.resolveLine(t)
	case function:
		resolved.target, reason = c.resolveFunction(t)
	case field:
		if t == field(view.PartResponses) && !c.IsAsync {
			resolved.target, reason = field(view.PartMessages), needsAsync(t)
		}
	}
	if reason != nil {
		return &resolved, refuse(reason, &resolved)
	}
	return &resolved, nil
}

func needsAsync(t target) *say.Text { return say.New("only a lab with async has %s", t.String()) }

func (c Cluster) resolveStage(t stage) (_ target, reason *say.Text) {
	s := view.Stage(t)
	_, isSeen := eventOfStage[s]
	switch {
	case s.Responds() && !c.IsAsync:
		return stage(view.Send), needsAsync(t)
	case s == view.Advance && c.IsAsync:
		return stage(view.ReportApplied), say.New("with async, a node does not call Advance")
	case c.IsProgram && !isSeen && slices.ContainsFunc(c.Sites, function{name: t.String()}.isAt):
		return function{t.String(), true}, nil
	case c.IsProgram && !isSeen:
		return field(view.PartCommittedEntries), say.New("raftviz does not see the stage %s in your program", t.String())
	}
	return t, nil
}

func (c Cluster) resolveLine(l line) (_ target, reason *say.Text) {
	_, userFile := filepath.Split(c.File)
	l.file = cmp.Or(l.file, userFile, loopFile)
	lines := smallNodeLines()
	if c.IsProgram || l.file == userFile {
		lines = say.Each(c.Lines, func(number int) line { return line{file: userFile, number: number} })
	}
	for _, s := range c.Sites {
		if isStep := s.File == userFile && slices.Contains(c.Lines, s.Line); !isStep {
			lines = append(lines, line{file: s.File, number: s.Line, isRecorded: true})
		}
	}
	found := nearestLine(lines, l)
	if s, isStage := found.does.(stage); isStage && c.IsAsync && found.file == loopFile {
		instead, _ := c.resolveStage(s)
		return instead, say.New("with async, the nodes do not run %s", l.String())
	}
	if found.String() != l.String() && c.Sites != nil {
		return found, say.New("no recorded statement begins at %s", say.Cut(l.String(), maxEchoColumns))
	}
	if found.String() != l.String() {
		return found, say.New("no step stops at %s", say.Cut(l.String(), maxEchoColumns))
	}
	return found, nil
}

// nearestLine prefers the wanted file, and then a line above the wanted one: that statement can contain it.
func nearestLine(lines []line, wanted line) line {
	inFile := slices.DeleteFunc(slices.Clone(lines), func(l line) bool { return l.file != wanted.file })
	if len(inFile) == 0 {
		return lines[0]
	}
	slices.SortFunc(inFile, func(a, b line) int { return a.number - b.number })
	nearest := inFile[0]
	for _, l := range inFile {
		if l.number <= wanted.number {
			nearest = l
		}
	}
	return nearest
}
