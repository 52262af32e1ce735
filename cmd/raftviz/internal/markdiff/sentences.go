package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/script"
)

// This file generates lines from the words of the command table. A line that is a command only for the new program must cost
// no point. Grading is slow and parsing is fast, so the old program first says which lines it refuses.

// nodeNumber matches a number that can be a node.
var nodeNumber = regexp.MustCompile(`\b[1-9]\b`)

// tableLines returns lines that a script can have after its first command, also with a capital.
func tableLines() []string {
	first, roles := command.Vocabulary()
	lines := conditionLines()
	for _, word := range first {
		spec := command.Find(word)
		lines = append(lines, extend(word, 2)...)
		for _, example := range spec.Examples {
			lines = append(lines, extend(word+strings.TrimPrefix(example, spec.Name), 1)...)
		}
	}
	for _, line := range lines {
		for _, at := range nodeNumber.FindAllStringIndex(line, -1) {
			for _, role := range roles {
				lines = append(lines, line[:at[0]]+role+line[at[1]:])
			}
		}
	}
	for _, line := range lines {
		lines = append(lines, capitalize(line))
	}
	slices.Sort(lines)
	return slices.DeleteFunc(slices.Compact(lines), func(line string) bool {
		_, err := script.Parse("", "settle\n"+line)
		return err != nil
	})
}

// extend returns a line and its completions by some further words. Node 1 stands for all nodes.
func extend(line string, words int) []string {
	all := []string{line}
	if words == 0 {
		return all
	}
	for _, next := range command.Complete(line+" ", nil) {
		if strings.HasSuffix(next, "=") {
			for _, setting := range append(command.Complete(line+" "+next, nil), next+"1") {
				all = append(all, line+" "+setting)
			}
		} else if number, _ := strconv.Atoi(next); number <= 1 {
			all = append(all, extend(line+" "+next, words-1)...)
		}
	}
	return all
}

// conditionLines returns a line for each field in conditions.
func conditionLines() (lines []string) {
	for _, owner := range []string{"node(1).", "node(1).progress[2].", "entry(1,1).", "ready(1).", "messages[0]."} {
		for _, field := range command.Complete("expect "+owner, nil) {
			lines = append(lines, "print "+field)
		}
	}
	return lines
}

// wrongLine matches an error of "raftviz run" for the file of findRefused.
var wrongLine = regexp.MustCompile(`(?m)^lines\.raft:(\d+): `)

// findRefused returns the lines that a program cannot parse. It names only the first few in each run.
func findRefused(p program, lines []string) (refused []string, err error) {
	for len(lines) > 0 {
		text := strings.Join(lines, "\n") + "\nthis line is wrong, so that nothing runs\n"
		if err := os.WriteFile(filepath.Join(p.dir, "lines.raft"), []byte(text), 0o644); err != nil {
			return nil, err
		}
		_, stderr, _, err := p.run("run", "lines.raft")
		if err != nil {
			return nil, err
		}
		last := 0
		for _, wrong := range wrongLine.FindAllStringSubmatch(stderr, -1) {
			last, _ = strconv.Atoi(wrong[1])
			if last <= len(lines) {
				refused = append(refused, lines[last-1])
			}
		}
		if last == 0 {
			return nil, fmt.Errorf("no wrong line is named: %s", stderr)
		}
		lines = lines[min(last, len(lines)):]
	}
	return refused, nil
}

var aWord = regexp.MustCompile(`[a-z]+(-[a-z]+)*`)

// coverWords returns some of the lines, which together have all of their words. Short lines come first, so that a line has
// only one new word if possible.
func coverWords(random *rand.Rand, lines []string) (chosen []string) {
	wordsOf := func(line string) []string { return aWord.FindAllString(strings.ToLower(line), -1) }
	random.Shuffle(len(lines), func(i, k int) { lines[i], lines[k] = lines[k], lines[i] })
	slices.SortStableFunc(lines, func(a, b string) int { return len(wordsOf(a)) - len(wordsOf(b)) })
	covered := map[string]bool{}
	for _, line := range lines {
		before := len(covered)
		for _, word := range wordsOf(line) {
			covered[word] = true
		}
		if len(covered) > before {
			chosen = append(chosen, line)
		}
	}
	return chosen
}

// newWordsInput returns hand-ins that have a solution, a line that the old program refuses, and a forbidden command.
func newWordsInput(random *rand.Rand, old program) (input, error) {
	if err := os.MkdirAll(old.dir, 0o755); err != nil {
		return input{}, err
	}
	all := tableLines()
	refused, err := findRefused(old, all)
	files := map[string]string{"goal.raft": "cluster\nstudent faults=1\nexpect !node(3).up\n", "hw/plain.raft": "crash 3\n"}
	for i, line := range coverWords(random, refused) {
		files[fmt.Sprintf("hw/%d.raft", i)] = "crash 3\n" + line + "\ncrash 2\n"
	}
	return input{
		about: fmt.Sprintf("%d new lines among %d; cluster/command/vocabulary.go must list their words", len(refused), len(all)), files: files,
		mark: func(p program) (marks, error) { return gradeFiles(p, "goal.raft", files) },
	}, err
}
