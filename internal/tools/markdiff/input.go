package main

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// input is a teacher's folder.
type input struct {
	// about describes it in one line.
	about string
	// files has the text of each file, by its path.
	files map[string]string
	// mark runs a program on the files.
	mark func(program) (marks, error)
	// deserved is as in compare. It can be nil.
	deserved map[string]int
}

func (in input) write(folder string) error {
	for name, text := range in.files {
		path := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// program is a build of raftviz that runs in a folder.
type program struct{ path, dir string }

// exitUsage is the highest exit status with which raftviz judges its input.
const exitUsage = 2

// run runs a subcommand. It is an error only if the program does not start, or crashes.
func (p program) run(args ...string) (stdout []byte, stderr string, status int, err error) {
	path, err := filepath.Abs(p.path)
	if err != nil {
		return nil, "", 0, err
	}
	var complaints strings.Builder
	c := exec.Command(path, append(args, "--lang", "en")...)
	c.Dir, c.Stderr = p.dir, &complaints
	stdout, err = c.Output()
	exit, hasFailed := errors.AsType[*exec.ExitError](err)
	switch {
	case hasFailed && exit.Exited() && exit.ExitCode() <= exitUsage:
		status = exit.ExitCode()
	case err != nil:
		return nil, "", 0, fmt.Errorf("%w: %s", err, &complaints)
	}
	return stdout, strings.TrimSpace(complaints.String()), status, nil
}

// gradeTable grades the folder hw with the list class.csv. It returns a table with students, and the index of a heading.
func (p program) gradeTable(heading, exam string, flags ...string) (rows [][]string, column int, err error) {
	stdout, stderr, _, err := p.run(append([]string{"grade", "--csv", "--class", "class.csv", exam, "hw"}, flags...)...)
	if err != nil {
		return nil, 0, err
	}
	rows, err = csv.NewReader(bytes.NewReader(bytes.TrimPrefix(stdout, []byte("\ufeff")))).ReadAll()
	if err != nil || len(rows) < 2 || !slices.Contains(rows[0], heading) {
		return nil, 0, fmt.Errorf("there is no table of marks (%v): %s", err, stderr)
	}
	return rows, slices.Index(rows[0], heading), nil
}

// gradeFiles grades the folder hw. The subject of a mark is the file's name and text.
func gradeFiles(p program, exam string, files map[string]string) (marks, error) {
	stdout, stderr, _, err := p.run("grade", "--json", exam, "hw")
	if err != nil {
		return nil, err
	}
	all := marks{}
	for objects := json.NewDecoder(bytes.NewReader(stdout)); objects.More(); {
		var result struct {
			File, Error string
			Points      int
		}
		if err := objects.Decode(&result); err != nil {
			return nil, err
		}
		all[subjectOf(result.File, files[filepath.ToSlash(result.File)])] = mark{result.Points, result.Error}
	}
	if len(all) == 0 { // two programs that refuse an input would agree
		return nil, fmt.Errorf("nothing is graded: %s", stderr)
	}
	return all, nil
}

func subjectOf(file, text string) string { return fmt.Sprintf("%s %q", file, text) }

func pick[T any](random *rand.Rand, from []T) T { return from[random.IntN(len(from))] }
