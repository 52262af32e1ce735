package grader

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/ziptest"
	"raftviz/internal/open/load"
)

var gradeWith = flag.String("grade-with", "", "print whether this build of raftviz reads each layout of homework right")

// layoutsFile has the layouts, and the results of the releases.
const layoutsFile = "testdata/layouts.txt"

type pupil struct{ first, last, login string }

func (p pupil) name() string { return p.first + " " + p.last }

var pupils = []pupil{
	{"Anna", "Li", "ali"}, {"José", "García", "jgarcia"}, {"Ada", "Müller", "amueller"},
	{"Ben", "O'Neil", "boneil"}, {"Chidi", "Okafor", "cokafor"}, {"Mei", "van Dijk", "mdijk"},
}

// layout is a line of layoutsFile.
type layout struct {
	// results are "right" or "wrong" for 1a549184, 8903ad92, and this build without and with a class list.
	results []string
	pattern string
}

func readLayouts(t *testing.T) (layouts []layout) {
	text, err := os.ReadFile(layoutsFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		if results, pattern, ok := strings.Cut(strings.TrimSpace(line), " | "); ok && line[0] != '#' {
			layouts = append(layouts, layout{strings.Fields(results), pattern})
		}
	}
	return layouts
}

// pathOf fills the pattern for one file. layoutsFile explains the forms.
func (l layout) pathOf(student, task int) string {
	p := pupils[student]
	lower := func(text string) string { return strings.ToLower(strings.NewReplacer(" ", "", "'", "").Replace(text)) }
	path := strings.NewReplacer("{First}", p.first, "{Last}", p.last, "{first}", lower(p.first), "{last}", lower(p.last),
		"{login}", p.login, "{id}", fmt.Sprint(4120+student), "{n}", fmt.Sprint(student+1), "{task}", fmt.Sprint(task+1)).Replace(l.pattern)
	return choose(choose(path, "[", "|", "]", task), "<", ";", ">", student)
}

// choose replaces each list in brackets by one of its elements.
func choose(text, opening, separator, closing string, choice int) string {
	for strings.Contains(text, opening) {
		before, rest, _ := strings.Cut(text, opening)
		inside, after, _ := strings.Cut(rest, closing)
		choices := strings.Split(inside, separator)
		text = before + choices[choice%len(choices)] + after
	}
	return text
}

// write creates the homework in dir. It returns the student of each file, and the given paths.
func (l layout) write(t *testing.T, dir string) (truth map[string]int, given []string) {
	truth, contents := map[string]int{}, map[string][]byte{}
	for student := range pupils {
		for task := range 2 {
			path := l.pathOf(student, task)
			top, _, _ := strings.Cut(path, "/")
			given = append(given, filepath.Join(dir, top))
			truth[filepath.Join(dir, path)] = student
			contents[path] = fmt.Appendf(nil, "# task: %d\n", task+1)
		}
	}
	for path, content := range ziptest.PackFolders(contents) {
		path = filepath.Join(dir, path)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return truth, slices.Compact(slices.Sorted(slices.Values(given)))
}

// verdict is "right" if each student has one row, which has all their files and no others.
func verdict(truth map[string]int, rows map[string]string) string {
	for a := range truth {
		for b := range truth {
			if rows[a] == "" || (truth[a] == truth[b]) != (rows[a] == rows[b]) {
				return "wrong"
			}
		}
	}
	return "right"
}

// rowsOf returns the row of each file, and the notes.
func rowsOf(t *testing.T, given []string, names teachersNames) (rows map[string]string, notes []string) {
	found := collector{unpackZip: load.Unpack, newBar: newSilentBar, ctx: t.Context()}
	defer found.close()
	if err := found.collect(given); err != nil {
		t.Fatal(err)
	}
	notes, rows = names.nameStudents(found.files).Notes, map[string]string{}
	for _, f := range found.files {
		rows[f.name()] = f.student
	}
	return rows, notes
}

func TestNoLayoutThatAReleaseHadRightIsWrong(t *testing.T) {
	t.Parallel()
	var people []gradebook.Person
	for _, p := range pupils {
		people = append(people, gradebook.Person{Name: p.name(), IDs: []string{p.login + "@example.edu"}})
	}
	layouts := readLayouts(t)
	if len(layouts) < 25 {
		t.Fatalf("there are only %d layouts", len(layouts))
	}
	for _, l := range labtest.Sample(layouts, 5) {
		truth, given := l.write(t, t.TempDir())
		rows, notes := rowsOf(t, given, teachersNames{})
		got := verdict(truth, rows)
		if got != l.results[2] || got == "wrong" && slices.Contains(l.results[:2], "right") {
			t.Errorf("%s is %s, and the recorded results are %v: %q", l.pattern, got, l.results, rows)
		}
		checkWarnings(t, l, truth, rows, notes)

		rows, _ = rowsOf(t, given, teachersNames{people: people})
		for path, student := range truth {
			want := map[string]string{"right": pupils[student].name(), "nobody": ""}[l.results[3]]
			if rows[path] != want {
				t.Errorf("with a class list, %s counts for %q, want %q", path, rows[path], want)
			}
		}
	}
}

// checkWarnings requires a note that names --class for a wrong result, and the places of any two people in one row.
func checkWarnings(t *testing.T, l layout, truth map[string]int, rows map[string]string, notes []string) {
	notes = slices.DeleteFunc(notes, func(note string) bool { return !strings.Contains(note, "--class") })
	if verdict(truth, rows) == "wrong" && len(notes) == 0 {
		t.Errorf("%s is wrong, and no note names --class", l.pattern)
	}
	for a := range truth {
		for b := range truth {
			namesBoth := func(note string) bool {
				return strings.Contains(note, filepath.Dir(a)) && strings.Contains(note, filepath.Dir(b))
			}
			if truth[a] != truth[b] && rows[a] == rows[b] && !slices.ContainsFunc(notes, namesBoth) {
				t.Errorf("%s and %s share the row %s, and the notes are %q", a, b, rows[a], notes)
				return
			}
		}
	}
}

// TestRecordLayouts prints a column of layoutsFile.
func TestRecordLayouts(t *testing.T) {
	if *gradeWith == "" {
		t.Skip("it needs -grade-with")
	}
	for _, l := range readLayouts(t) {
		truth, given := l.write(t, t.TempDir())
		out, _ := exec.Command(*gradeWith, append([]string{"grade", "--json", "minority"}, given...)...).Output() // no task is solved
		rows := map[string]string{}
		for line := range bytes.Lines(out) {
			var mark struct{ File, Student string }
			if err := json.Unmarshal(line, &mark); err != nil {
				t.Fatal(err)
			}
			rows[mark.File] = mark.Student
		}
		fmt.Println(verdict(truth, rows), "|", l.pattern)
	}
}
