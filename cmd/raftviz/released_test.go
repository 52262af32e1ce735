package main

import (
	"encoding/csv"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/walkthrough"
)

// newestRelease is the commit of the newest release, and the name of its folder.
const newestRelease = "d4eedb08"

// releases returns the folders with the files that the releases wrote: see testdata/released/record.
func releases(t *testing.T) []string {
	folder, _ := filepath.Abs("testdata/released")
	files, _ := filepath.Glob(filepath.Join(folder, "*", "session.raft"))
	if len(files) < 2 {
		t.Fatalf("releases are missing: %v", files)
	}
	return say.Each(files, filepath.Dir)
}

// hasGivenAndTasks reports whether a release is 0.5.0 or later.
func hasGivenAndTasks(dir string) bool {
	return !slices.Contains([]string{"d5b0543", "f015e866", "1b4c0dad", "fa2f59df"}, filepath.Base(dir))
}

// hasPinsAndHandIns reports whether a release is 0.6.0 or later.
func hasPinsAndHandIns(dir string) bool {
	return hasGivenAndTasks(dir) && filepath.Base(dir) != "a0fe4eb7"
}

// hasSmallNode reports whether a release is 0.7.0 or later. These also have show= and the lesson clients.
func hasSmallNode(dir string) bool { return hasPinsAndHandIns(dir) && filepath.Base(dir) != "60dc77ce" }

// hasDeadline reports whether a release is 0.8.0 or later. The small node of these keeps URLs in its store.
func hasDeadline(dir string) bool { return hasSmallNode(dir) && filepath.Base(dir) != "1a549184" }

// hasClassList reports whether a release is 0.9.0 or later.
func hasClassList(dir string) bool { return hasDeadline(dir) && filepath.Base(dir) != "8903ad92" }

// hasAnswers reports whether a release is 0.17.0 or later, whose classes have a file of their answers. These also
// have a new key for "replay".
func hasAnswers(dir string) bool {
	older := []string{"037236a7", "d031c00f", "d6e72e50", "68a9dbd5", "15da7045", "13c8252a", "2dece1d2", "90e240a9"}
	return hasClassList(dir) && !slices.Contains(older, filepath.Base(dir))
}

func releasedText(t *testing.T, dir, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

// Each script runs once for each release, whose folder is $RELEASE.
func TestReleasedFilesOpen(t *testing.T) {
	sample := labtest.Sample(releases(t), 8)
	for _, dir := range releases(t) {
		isInSample := labtest.Long() && slices.Contains(sample, dir)
		if !isInSample && filepath.Base(dir) != newestRelease { // this release has each kind of file
			continue
		}
		params := scripts(t, "testdata/released")
		params.Cmds["answers"], params.Cmds["haslines"] = answersWith, hasLines
		params.Cmds["hascolumns"] = hasColumns
		params.Cmds["buildnode"], params.Cmds["haskeys"] = buildSmallNode, hasKeys
		params.Cmds["replace"], params.Cmds["dialed"] = replaceText, isDialed
		params.Cmds["replacesnap"] = replaceInSnapshot
		params.Condition = func(name string) (bool, error) {
			switch name {
			case "given":
				return hasGivenAndTasks(dir), nil
			case "smallnode", "show":
				return hasSmallNode(dir), nil
			case "due", "urlinstore":
				return hasDeadline(dir), nil
			case "list", "rebound":
				return hasClassList(dir), nil
			case "answers", "newreplay":
				return hasAnswers(dir), nil
			case "long":
				return labtest.Long(), nil
			case "pins":
				return hasPinsAndHandIns(dir), nil
			}
			return false, fmt.Errorf("unknown condition %q", name)
		}
		setup := params.Setup
		params.Setup = func(e *testscript.Env) error {
			e.Setenv("RELEASE", dir)
			if hasDeadline(dir) {
				e.Setenv("DUE", strings.TrimSpace(releasedText(t, dir, "class/due.txt")))
			}
			e.Setenv("REMOVED", fmt.Sprint("http://127.0.0.1:", labtest.FreePort()))
			return setup(e)
		}
		t.Run(filepath.Base(dir), func(t *testing.T) {
			t.Parallel()
			testscript.Run(t, params)
		})
	}
}

// answersWith is the command answers STATUS METHOD PATH BYTES [BODY]. It sends a request to $PORT, and prints at
// most BYTES of the answer.
func answersWith(ts *testscript.TestScript, _ bool, args []string) {
	limit, err := strconv.ParseInt(args[3], 10, 64)
	ts.Check(err)
	request, err := http.NewRequest(args[1], "http://127.0.0.1:"+ts.Getenv("PORT")+args[2], strings.NewReader(strings.Join(args[4:], "")))
	ts.Check(err)
	answer, err := (&http.Client{Timeout: time.Minute}).Do(request)
	ts.Check(err)
	defer answer.Body.Close()
	_, err = io.Copy(ts.Stdout(), io.LimitReader(answer.Body, limit))
	ts.Check(err)
	if strconv.Itoa(answer.StatusCode) != args[0] {
		ts.Fatalf("status %d, want %s", answer.StatusCode, args[0])
	}
}

// hasLines is the command haslines FILE PATTERN. Each match of the pattern in the file must begin a line of stdout.
func hasLines(ts *testscript.TestScript, _ bool, args []string) {
	matches := submatches(args[1], ts.ReadFile(args[0]))
	if len(matches) == 0 {
		ts.Fatalf("nothing in %s matches", args[0])
	}
	for _, m := range matches {
		if !strings.Contains("\n"+ts.ReadFile("stdout"), "\n"+m[0]) {
			ts.Fatalf("stdout does not have %s", m[0])
		}
	}
}

// hasColumns is the command hascolumns FILE [PATTERN STUDENT]. stdout must be the table in this CSV file, but can have further
// columns at the end. With a pattern, the student's cell that matches it must be empty: the release has filled it wrongly.
func hasColumns(ts *testscript.TestScript, _ bool, args []string) {
	read := func(name string) [][]string {
		rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(ts.ReadFile(name), "\ufeff"))).ReadAll()
		ts.Check(err)
		return rows
	}
	begins := func(got, want []string) bool { return len(got) >= len(want) && slices.Equal(got[:len(want)], want) }
	got, want := read("stdout"), read(args[0])
	for _, row := range want {
		if len(args) > 1 && strings.HasPrefix(row[0], args[2]) {
			row[slices.IndexFunc(row, regexp.MustCompile(args[1]).MatchString)] = ""
		}
	}
	if len(want) < 2 || !slices.EqualFunc(got, want, begins) {
		ts.Fatalf("the table is %q, want %q", got, want)
	}
}

// The sessions have the script of the rule snapshot-record-before-file, whose result changed after d5b0543.
func TestReleasedSessionsLoad(t *testing.T) {
	for _, dir := range labtest.Sample(releases(t), 5) {
		s := session.New("")
		defer s.Close()
		release := filepath.Base(dir)
		output, err := s.Do("load testdata/released/" + release + "/session.raft")
		if err != nil {
			t.Fatal(err)
		}
		steps := submatches(`end: (\d+) steps`, releasedText(t, dir, "session.raft"))[0][1]
		if v := s.View(); strconv.Itoa(v.Step) != steps || v.Node(1).KV.Len() != 4 || v.Node(3).Failure == nil {
			t.Errorf("%s: step %d has %d keys and the failure %v; want step %s, 4 keys and a failure", release, v.Step, v.Node(1).KV.Len(), v.Node(3).Failure, steps)
		}
		want := "the replay ended in the same state"
		if release == "d5b0543" {
			want = `differs from the saved session, first in line \d+: .*n3`
		}
		if submatches(want, say.English(output)) == nil {
			t.Errorf("%s: load says %q, want %q", release, output, want)
		}
	}
}

// In each release, the user has chosen the second option of the first question.
func TestReleasedProgressKeepsItsAnswers(t *testing.T) {
	lesson := walkthrough.Own("en").Find("election")
	for _, dir := range releases(t) {
		want := lesson.Steps[2].Question.Options[1].Right
		switch filepath.Base(dir) { // these showed the options in other orders
		case "f015e866":
			want = `node(1).role == "candidate"`
		case "d5b0543":
			want = `node(3).role == "candidate" && node(1).role == "follower"`
		}
		p, err := walkthrough.OpenProgress(filepath.Join(dir, "progress.toml"))
		if got := p.Of(lesson); err != nil || got.Step != 2 || got.Chosen["2"] != want {
			t.Errorf("%s: got %+v, %v; want step 2 and the answer %s", filepath.Base(dir), got, err, want)
		}
	}
}

func TestReleasedProgressKeepsTheLessonClients(t *testing.T) {
	lesson := walkthrough.Own("en").Find("clients")
	for _, dir := range releases(t) {
		if !hasSmallNode(dir) {
			continue
		}
		want := lesson.Steps[1].Question.Options[1].Right
		p, err := walkthrough.OpenProgress(filepath.Join(dir, "progress.toml"))
		if got := p.Of(lesson); err != nil || got.Step != 1 || got.Chosen["1"] != want {
			t.Errorf("%s: got %+v, %v; want step 1 and the answer %s", filepath.Base(dir), got, err, want)
		}
	}
}

func TestReleasedProgressKeepsItsSolvedTasks(t *testing.T) {
	lesson := walkthrough.Own("en").Find("tour")
	for _, dir := range releases(t) {
		if !hasGivenAndTasks(dir) {
			continue
		}
		p, err := walkthrough.OpenProgress(filepath.Join(dir, "progress.toml"))
		if err != nil || p.Solved(lesson) != 1 {
			t.Errorf("%s: got %+v, %v; want one solved task", filepath.Base(dir), p.Of(lesson), err)
		}
	}
}

func TestReleasedSessionsWithGivenNextAndContinueLoad(t *testing.T) {
	for _, dir := range labtest.Sample(releases(t), 5) {
		if !hasGivenAndTasks(dir) {
			continue
		}
		s := session.New("")
		defer s.Close()
		output, err := s.Do("load testdata/released/" + filepath.Base(dir) + "/continued.raft")
		if err != nil || !strings.Contains(say.English(output), "the replay ended in the same state") {
			t.Errorf("%s: load says %q, %v", filepath.Base(dir), output, err)
		}
	}
}

// The file of the session's loop does not exist, so only the pin has its text.
func TestReleasedSessionsWithPinsLoad(t *testing.T) {
	for _, dir := range labtest.Sample(releases(t), 5) {
		if !hasPinsAndHandIns(dir) {
			continue
		}
		s := session.New("")
		defer s.Close()
		output, err := s.Do("load testdata/released/" + filepath.Base(dir) + "/pinned.raft")
		if err != nil || !strings.Contains(say.English(output), "the replay ended in the same state") {
			t.Errorf("%s: load says %q, %v", filepath.Base(dir), output, err)
		}
	}
}
