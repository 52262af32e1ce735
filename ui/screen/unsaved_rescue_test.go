//go:build unix

package screen

import (
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/config"
	"raftviz/ui/screen/screentest"
)

func TestEnterAloneLosesNothing(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("esc")
	p.Do("tick 1")
	first := p.M
	p.Press("q")
	p.Shows("quit without saving?")
	if _, cmd := p.Update(screentest.KeyPresses("enter")[0]); cmd != nil {
		t.Fatalf("enter sends %T", cmd())
	}
	p.Lacks("quit without saving?")

	p.Do("examples election")
	p.Do("crash 1")
	p.Press("q")
	p.Shows("leave without saving?")
	if p.Press("enter"); p.M == first {
		t.Error("enter has closed the screen")
	}
}

func TestASessionThatEndsWithoutAQuestionCanBeOpenedAgain(t *testing.T) {
	t.Parallel()
	endings := map[string]struct {
		screentest.Ending
		wantFiles int
	}{
		"ctrl-c":              {screentest.Ending{Before: ":tick 1 7\r", Shown: "ticked", Keys: "\x03"}, 1},
		"in the question":     {screentest.Ending{Before: ":tick 1 7\rq", Shown: "quit without saving?", Keys: "\x03"}, 1},
		"on a covered screen": {screentest.Ending{Before: ":tick 1 7\r:examples election\r", Shown: "playing", Keys: "\x03"}, 1},
		"SIGHUP":              {screentest.Ending{Before: ":tick 1 7\r", Shown: "ticked", Signal: syscall.SIGHUP, Code: 128 + int(syscall.SIGHUP)}, 1},
		"without work":        {screentest.Ending{Keys: "\x03"}, 0},
		"after the question":  {screentest.Ending{Before: ":tick 1 7\rq", Shown: "quit without saving?", Keys: "y"}, 0},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(endings)), 5) {
		c := endings[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			program, state := screentest.Program("raftviz"), t.TempDir()
			program.Env = append(program.Env, "XDG_STATE_HOME="+state)
			tm := screentest.InTerminal(t, program)
			tm.Wait("n1 ▪ follower")
			c.End(t, tm)
			named := regexp.MustCompile(`raftviz --script (\S+)`).FindAllStringSubmatch(tm.NewOutput(), -1)
			if files, _ := filepath.Glob(state + "/raftviz/unsaved/*"); len(named) != c.wantFiles || len(files) != c.wantFiles {
				t.Fatalf("the output names %q, and the files are %q; want %d", named, files, c.wantFiles)
			}
			for _, line := range named {
				if text, err := os.ReadFile(line[1]); !strings.Contains(string(text), "\ntick 1 7\n# end: ") {
					t.Errorf("%s has %q, %v", line[1], text, err)
				}
				next := screentest.Program("raftviz")
				next.Env = program.Env
				screentest.InTerminal(t, next).Wait(offerText)
			}
		})
	}
}

func TestNoRescuedSessionIsRemoved(t *testing.T) {
	s := withFlags(t)
	s.Do("tick 1")
	for range 30 + 2 {
		NewScreens(s.M).rescue(io.Discard)
	}
	if files, _ := filepath.Glob(config.StateFile("unsaved") + "/*"); len(files) != 30+2 {
		t.Errorf("%d files are left", len(files))
	}
	s.Do("unsaved")
	s.Press("up")
	s.Shows("older sessions: 2")
}

func TestEachUnsavedBranchIsRescued(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("esc")
	p.Do("run 30", "put first 1", "run 2", "goto 200", "put second 2")
	var out strings.Builder
	p.M.Work.rescueBranches(p.M, &out)
	var all string
	for _, line := range regexp.MustCompile(`--script (\S+)`).FindAllStringSubmatch(out.String(), -1) {
		text, err := os.ReadFile(line[1])
		if err != nil {
			t.Fatal(err)
		}
		all += string(text)
	}
	if strings.Count(all, "put first 1") != 1 || strings.Count(all, "put second 2") != 1 {
		t.Errorf("the output is\n%s\nand the files have\n%s", &out, all)
	}
}

func TestOnlyTheReadersOwnBranchOfALessonIsRescued(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Enter("walk election", "put mine 1", "return")
	var out strings.Builder
	NewScreens(p.M).rescue(&out)
	files := regexp.MustCompile(`--script (\S+)`).FindAllStringSubmatch(out.String(), -1)
	if len(files) != 1 {
		t.Fatalf("the output is\n%s", &out)
	}
	if text, err := os.ReadFile(files[0][1]); !strings.Contains(string(text), "put mine 1") {
		t.Errorf("the file has %q, %v", text, err)
	}
}
