package explore

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/rule"
)

// releasedScripts are findings that the release 1b4c0dad has written. Never edit them.
func releasedScripts(t *testing.T, except []string, f func(t *testing.T, lines []string)) {
	files, err := filepath.Glob("testdata/1b4c0dad/*.raft")
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, file := range files {
		if slices.Contains(except, filepath.Base(file)) {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			f(t, strings.Split(strings.TrimSpace(strings.ReplaceAll(string(text), "\r", "")), "\n"))
		})
	}
}

// onlyInTheLab found a check of the lab that the code on the screen lacks.
const onlyInTheLab = "loop.raft"

// optionsOf reads the flags in the comment "Found by".
func optionsOf(t *testing.T, comment string) Options {
	flag := func(name string) string {
		if m := regexp.MustCompile(`--` + name + ` ("[^"]*"|\S+)`).FindStringSubmatch(comment); m != nil {
			return strings.Trim(m[1], `"`)
		}
		return ""
	}
	number := func(name string) int {
		n, err := strconv.Atoi(flag(name))
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	o := Options{Nodes: number("nodes"), Steps: number("steps"), Seed: uint64(number("seed")), Seeds: 1, Workers: 1, Faults: AllFaults}
	o.Safety = strings.Contains(comment, "--safety")
	if loop := flag("loop"); loop != "" {
		o.Setup = WithLoop(loop)
		return o
	}
	r, err := rule.Parse(flag("violate"))
	if err != nil {
		t.Fatal(err)
	}
	o.Violate = []rule.Rule{r}
	return o
}

func TestThePlainRunOfAReleasedSeedHasTheSameKindOfFinding(t *testing.T) {
	// The run of the second seed has a "snapshot" that now meets a planned fault.
	releasedScripts(t, []string{onlyInTheLab, "send-before-save.raft"}, func(t *testing.T, lines []string) {
		want, err := (goal{safety: strings.Contains(lines[0], "is violated")}).inMemory().play(lines[3:])
		if err != nil || want == nil {
			t.Fatal(want, err)
		}
		o := optionsOf(t, lines[1])
		found, err := (&trial{Options: o, seed: o.Seed, wanted: func() bool { return true }}).plainRun()
		if err != nil || found == nil || !found.like(want) {
			t.Errorf("the run finds %+v with the error %v, want %s", found, err, want.Text)
		}
	})
}

func TestAReleasedScriptHasTheSameFindingInTheSameStep(t *testing.T) {
	releasedScripts(t, []string{onlyInTheLab}, func(t *testing.T, lines []string) {
		want := strings.TrimPrefix(lines[0], "# ")
		found, err := (goal{safety: strings.Contains(want, "is violated")}).inMemory().play(lines[3:])
		if err != nil || found == nil || found.Text != want {
			t.Errorf("the script finds %+v with the error %v, want %s", found, err, want)
		}
	})
}
