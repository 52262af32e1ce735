package session

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/cluster/userloop"
)

// linesWith returns each example of each command with path in the place of each argument, also behind "first".
func linesWith(path string) (lines []string) {
	for _, spec := range command.Specs() {
		for _, example := range spec.Examples {
			words := strings.Fields(example)
			for i := 1; i <= len(words); i++ {
				for _, rest := range [][]string{nil, words[min(i+1, len(words)):]} {
					line := strings.Join(slices.Concat(words[:i], []string{command.Quote(path)}, rest), " ")
					if _, err := command.Parse(line); err == nil {
						lines = append(lines, line, "first 1 "+line)
					}
				}
			}
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

func TestAGuestReachesNoFiles(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file.go")
	// answer returns all that a guest learns from a line.
	answer := func(line string) string {
		s := ForGuest(Limits{Steps: 100, Kept: 50, Branches: 2, Line: 1000})
		defer s.Close()
		output, err := s.Do(line)
		if errors.Is(err, userfile.ErrDenied) && s.Lab() != nil && len(s.Lab().Commands()) > 0 {
			t.Errorf("%s: the refused command is in the list that a presenter can repeat", line)
		}
		return fmt.Sprint(say.Printer{}.Say(output), err)
	}
	denied := map[string]bool{}
	for _, line := range linesWith(path) {
		without := answer(line)
		if _, err := os.Stat(path); err == nil {
			t.Fatalf("%s: the guest has created the file", line)
		}
		if err := os.WriteFile(path, []byte("secret"), 0o600); err != nil {
			t.Fatal(err)
		}
		if with := answer(line); with != without {
			t.Errorf("%s: the answer depends on the file: %q and %q", line, with, without)
		}
		if text, _ := os.ReadFile(path); string(text) != "secret" || os.Remove(path) != nil {
			t.Fatalf("%s: the guest has changed the file", line)
		}
		if strings.Contains(without, "files cannot be used") {
			denied[strings.Fields(line)[0]] = true
		}
	}
	if got, want := slices.Sorted(maps.Keys(denied)), []string{"first", "load", "loop", "restore", "save", "save!"}; !slices.Equal(got, want) {
		t.Errorf("the refused commands are %v, want %v", got, want)
	}
}

func TestAGuestsClustersHaveNoAccess(t *testing.T) {
	s := ForGuest(Limits{Steps: 100, Kept: 50, Branches: 3, Line: 200})
	defer s.Close()
	for _, line := range []string{"settle", "fork", "tick 1", "undo"} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
		load := func() (node.Code, error) { return userloop.Options{}.Load(s.Lab().Files, "guest.go") }
		if err := act.SetCode(s.Lab().Sim, "guest.go", 0, load); !errors.Is(err, userfile.ErrDenied) {
			t.Errorf("after %s, reading a loop gives %v", line, err)
		}
	}
}

func TestCommandsReachFilesOnlyThroughAnAccess(t *testing.T) {
	direct := regexp.MustCompile(`"os(/exec)?"|"io/ioutil"|userfile\.Local\.|script\.(Open|Read)|program\.Load\(|disk\.(Replace|ReadFile|OpenFile|\w+Output)\(`)
	for _, dir := range []string{".", "..", "../command", "../command/show", "../condition"} {
		files, _ := filepath.Glob(dir + "/*.go")
		if len(files) == 0 {
			t.Fatalf("%s has no source", dir)
		}
		for _, file := range files {
			if strings.HasSuffix(file, "_test.go") {
				continue
			}
			source, err := os.ReadFile(file)
			if found := direct.Find(source); err != nil || found != nil {
				t.Errorf("%s uses %s; use the userfile.Access of the session or the lab (%v)", file, found, err)
			}
		}
	}
}

func TestAGuestHasLimits(t *testing.T) {
	s := ForGuest(Limits{Steps: 100, Kept: 50, Branches: 2, Line: 200})
	defer s.Close()
	for _, c := range []struct{ line, err string }{
		{"put x " + strings.Repeat("1", 200), "200 are allowed here"},
		{"run 1000", "the cluster has 100 steps, and no more are allowed here"},
		{"tick 1", "the cluster has 100 steps, and no more are allowed here"},
		{"cluster", ""},
		{"cluster", "there are 2 branches, and no more are allowed here"},
	} {
		_, err := s.Do(c.line)
		if (err == nil) != (c.err == "") || err != nil && !strings.Contains(err.Error(), c.err) {
			t.Errorf("%.20s: %v, want %q", c.line, err, c.err)
		}
	}
}

func TestACommandAtTheLimitOfStepsMakesNoStep(t *testing.T) {
	t.Parallel()
	for _, spec := range command.Specs() {
		if spec.Run == nil && !spec.Does(command.RunsToReady) {
			continue
		}
		s := ForGuest(Limits{Steps: 20, Kept: 50, Branches: 2, Line: 1000})
		if _, err := s.Do("run 100"); !strings.Contains(fmt.Sprint(err), "no more are allowed") {
			t.Fatalf("the run ends with %v", err)
		}
		full := s.Lab()
		steps := full.Len()
		for _, line := range append(spec.Examples, "goto tick 200") {
			if _, err := s.Do(line); full.Len() != steps {
				t.Fatalf("%s makes %d more steps, and gives %v", line, full.Len()-steps, err)
			}
		}
		s.Close()
	}
}

func TestAGuestCanBranchFromBeforeTheLimitOfSteps(t *testing.T) {
	t.Parallel()
	s := ForGuest(Limits{Steps: 20, Kept: 50, Branches: 2, Line: 1000})
	defer s.Close()
	if _, err := s.Do("run 100"); err == nil {
		t.Fatal("the run has no limit")
	}
	mustDo(t, s, "back 5")
	mustDo(t, s, "crash 1")
}
