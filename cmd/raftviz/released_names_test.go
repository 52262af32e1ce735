package main

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

var release = flag.String("release", "", "COMMIT=DIR: write the names of the release whose source and program are in DIR")

// names.txt has the subcommands, flags, commands, arguments and JSON fields of the newest release, which has all
// those of the releases before it.
func TestReleasedNamesStay(t *testing.T) {
	t.Parallel()
	if commit, dir, ok := strings.Cut(*release, "="); ok {
		text := strings.Join(slices.Sorted(maps.Keys(namesOf(t, filepath.Join(dir, "raftviz"), dir))), "")
		if err := os.WriteFile(filepath.Join("testdata/released", commit, "names.txt"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	labtest.OnlyLong(t)
	now := namesOf(t, "raftviz", "../..")
	for name := range strings.Lines(releasedText(t, filepath.Join("testdata/released", newestRelease), "names.txt")) {
		if !now[name] {
			t.Errorf("this name of %s is gone: %s", newestRelease, name)
		}
	}
}

// nameFinder collects the names that the users of a program can rely on. Each name is a line.
type nameFinder struct {
	*testing.T
	program string
	names   map[string]bool
}

// namesOf returns the names of a program. source is the folder with its source.
func namesOf(t *testing.T, program, source string) map[string]bool {
	f := nameFinder{t, program, map[string]bool{}}
	f.flags()
	// Other tests check that these pages are generated from today's tables and types.
	f.commands(releasedText(t, source, "docs/commands.md"))
	f.jsonReference(releasedText(t, source, "docs/json.md"))
	f.json("run", "../../cluster/testdata/scripts/commands_example.raft")
	f.json("explore", "--violate", "apply-before-commit", "--workers", "1", "--out", filepath.Join(t.TempDir(), "found.raft"))
	f.json("grade", "testdata/released/goal.raft", "testdata/released/student.raft")
	for _, incident := range []string{"killed", "stalled-leader-with-data"} {
		f.json("open", "../../internal/open/testdata/incidents/"+incident)
	}
	return f.names
}

func (f nameFinder) add(words ...string) { f.names[strings.Join(words, " ")+"\n"] = true }

// output runs the program. The status 1 is a result, such as a violation.
func (f nameFinder) output(args ...string) []byte {
	var stderr bytes.Buffer
	c := exec.Command(f.program, args...)
	c.Env, c.Stderr = append(os.Environ(), "LC_ALL=C", "XDG_CONFIG_HOME="+f.TempDir()), &stderr
	out, err := c.Output()
	if err != nil && c.ProcessState.ExitCode() != 1 {
		f.Fatalf("raftviz %v: %v: %s", args, err, &stderr)
	}
	return out
}

func submatches(pattern, text string) [][]string {
	return regexp.MustCompile("(?m)"+pattern).FindAllStringSubmatch(text, -1)
}

// flags adds the flags of a subcommand and of all below it.
func (f nameFinder) flags(path ...string) {
	help := string(f.output(slices.Concat(path, []string{"--help"})...))
	name := strings.TrimSpace("raftviz " + strings.Join(path, " "))
	for _, m := range submatches(`^  (?:(-\w),|   ) (--[\w-]+)`, help) {
		f.add(name, m[2])
		if m[1] != "" {
			f.add(name, m[2], m[1])
		}
	}
	below := regexp.MustCompile(`(?s)\n(Available Commands|Learn):\n.*?\nFlags:`).FindString(help)
	for _, m := range submatches(`^  (\w+)`, below) {
		f.flags(slices.Concat(path, m[1:])...)
	}
}

// commands adds each command, and the fixed words in its usage and in the lists of its values.
func (f nameFinder) commands(page string) {
	for _, m := range submatches(`^### [a-z!-]+\n\n    ([a-z!-]+)(.*)`, page) {
		f.add("command", m[1])
		for _, word := range submatches(`[ \[|]([a-z][a-z-]*=?)`, m[2]) {
			f.add("command", m[1], word[1])
		}
	}
	for section := range strings.SplitSeq(page, "\n### ") {
		section, _, _ = strings.Cut(section, "\n## ")
		name, _, _ := strings.Cut(section, "\n")
		for _, m := range submatches(`\| ((?:[a-z0-9-]+, )+[a-z0-9-]+)(?:, or [^|]+)? \|$`, section) {
			for word := range strings.SplitSeq(m[1], ", ") {
				f.add("command", name, word)
			}
		}
	}
}

// jsonReference adds the fields of each type. It also finds those that an output leaves out.
func (f nameFinder) jsonReference(page string) {
	sections := map[string]string{}
	for section := range strings.SplitSeq(page, "\n## ") {
		title, _, _ := strings.Cut(section, "\n")
		sections[title] = section
	}
	for title, section := range sections {
		for _, base := range submatches(`^It has all fields of \[(\w+)\]`, section) {
			section += "\n" + sections[base[1]]
		}
		for _, m := range submatches("^\\| `([\\w-]+)` \\|", section) {
			f.add("json", title+"."+m[1])
		}
	}
}

// json adds the fields in the output of a subcommand, if the program has it.
func (f nameFinder) json(args ...string) {
	if !f.names["raftviz "+args[0]+" --json\n"] {
		return
	}
	for d := json.NewDecoder(bytes.NewReader(f.output(append(args, "--json")...))); d.More(); {
		var value any
		if err := d.Decode(&value); err != nil {
			f.Fatal(err)
		}
		f.fields("json "+args[0], value)
	}
}

func (f nameFinder) fields(path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, v := range value {
			f.fields(path+"."+name, v)
		}
	case []any:
		f.add(path, "list")
		for _, v := range value {
			f.fields(path+"[]", v)
		}
	case nil:
	default:
		f.add(path, fmt.Sprintf("%T", value))
	}
}
