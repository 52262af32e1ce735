package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// placeholders are the words in the documentation that stand for the user's own files, with a file for each.
var placeholders = strings.NewReplacer(
	"FILE…", "alpha.log beta.log gamma.log", "FILE...", "alpha.log beta.log gamma.log",
	"run FILE", "run script.raft", "SCRIPT", "script.raft", "FILE", "script.raft", "DIR", "out",
)

// commandLines returns the command lines that start raftviz in a page: those in the text, and those in examples.
func commandLines(page string) (lines []string) {
	for _, found := range regexp.MustCompile("(?m)`(raftviz(?: [^`]*)?)`|^    (raftviz .*)$").FindAllStringSubmatch(page, -1) {
		line, _, _ := strings.Cut(found[1]+found[2], "  #")
		lines = append(lines, strings.TrimSpace(line))
	}
	return lines
}

// TestCommandLinesInTheDocumentationWork runs each command line of the pages for newcomers. Those that open a screen
// must fail only because the test has no terminal.
func TestCommandLinesInTheDocumentationWork(t *testing.T) {
	t.Parallel()
	const root = "../.."
	incident := filepath.Join(root, "internal/open/testdata/incidents/stalled-leader-with-data")
	script, err := os.ReadFile(filepath.Join(root, "docs/pictures/logs.raft"))
	if err != nil {
		t.Fatal(err)
	}
	scenario := "add-nodes 3 voters=(1,2,3) index=2\n----\nok\n\ncampaign 1\n----\nok\n"
	leastLines := map[string]int{"README.md": 5, "docs/guide.md": 3, "docs/screen.md": 4, "docs/what-if.md": 2}
	for _, name := range labtest.Sample([]string{"README.md", "docs/guide.md", "docs/screen.md", "docs/what-if.md"}, 3) {
		page, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		lines := commandLines(string(page))
		if len(lines) < leastLines[name] {
			t.Errorf("%s has only the command lines %q", name, lines)
		}
		for _, line := range labtest.Sample(lines, 4) {
			builds := strings.HasPrefix(line, "raftviz debug ")
			if builds && !labtest.Long() {
				continue // with an empty cache, it downloads or compiles etcd a second time
			}
			t.Run(line, func(t *testing.T) {
				t.Parallel()
				dir := t.TempDir()
				if err := os.CopyFS(dir, os.DirFS(incident)); err != nil {
					t.Fatal(err)
				}
				for file, text := range map[string]string{"script.raft": string(script), "probe_and_replicate.txt": scenario} {
					if err := os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600); err != nil {
						t.Fatal(err)
					}
				}
				args := strings.Fields(placeholders.Replace(line))
				if line == "raftviz explore" || line == "raftviz explore node" || line == "raftviz explore raftexample" {
					args = append(args, "--help") // they search for minutes
				}
				c := exec.Command(args[0], args[1:]...)
				c.Dir = dir
				c.Env = append(os.Environ(), "HOME="+dir, "XDG_CONFIG_HOME=", "XDG_STATE_HOME=")
				if builds {
					provideProgram(t, c)
				}
				if out, err := c.CombinedOutput(); err != nil && !strings.HasPrefix(string(out), "the screen needs a terminal") {
					t.Errorf("%v: %s", err, out)
				}
			})
		}
	}
}

// provideProgram writes the folder "node" for c, and lets c find Go's settings and caches although it has a new home.
func provideProgram(t *testing.T, c *exec.Cmd) {
	t.Helper()
	if out, err := exec.Command("raftviz", "loop", "new", "--program", filepath.Join(c.Dir, "node")).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for _, name := range []string{"GOENV", "GOCACHE", "GOMODCACHE"} {
		value, err := exec.Command("go", "env", name).Output()
		if err != nil {
			t.Fatal(err)
		}
		c.Env = append(c.Env, name+"="+strings.TrimSpace(string(value)))
	}
}

// A newcomer needs neither an installation nor a PATH.
func TestTheReadmeBeginsWithRunAndTestAndThenInstalls(t *testing.T) {
	page, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, found := range regexp.MustCompile(`(?m)^    ([^#\n]+)`).FindAllStringSubmatch(string(page), 3) {
		got = append(got, strings.TrimSpace(found[1]))
	}
	if want := []string{"go run ./cmd/raftviz", "go test ./...", "go install ./cmd/raftviz"}; !slices.Equal(got, want) {
		t.Errorf("the first commands are %q, want %q", got, want)
	}
}

func TestTheScriptInTheReadmeWorks(t *testing.T) {
	page, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	script := regexp.MustCompile(`(?m)^    cluster .*\n(    .*\n)+`).FindString(string(page))
	c := exec.Command("raftviz", "run", "--quiet", "-")
	c.Stdin = strings.NewReader(script)
	if out, err := c.CombinedOutput(); err != nil || !strings.Contains(script, "expect") {
		t.Errorf("the script %q: %v: %s", script, err, out)
	}
}
