package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

// pages returns the documentation for readers, without fenced code blocks, by path.
func pages(t *testing.T) map[string]string {
	t.Helper()
	// A block between four backticks can contain others.
	fenced := []*regexp.Regexp{regexp.MustCompile("(?ms)^ {0,3}````[^`\n]*$.*?^ {0,3}````$"), regexp.MustCompile("(?ms)^ {0,3}```[^`\n]*$.*?^ {0,3}```$")}
	all := map[string]string{}
	for _, pattern := range []string{"../../*.md", "../../docs/*.md"} {
		files, err := filepath.Glob(pattern)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: %v, %v", pattern, files, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			all[file] = fenced[1].ReplaceAllString(fenced[0].ReplaceAllString(string(text), ""), "")
		}
	}
	return all
}

// anchors returns the anchors that GitHub gives to the headings of a page.
func anchors(page string) map[string]bool {
	all := map[string]bool{}
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(page, -1) {
		name := strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case unicode.IsLetter(r) || unicode.IsDigit(r) || r == '-' || r == '_':
				return unicode.ToLower(r)
			}
			return -1
		}, heading[1])
		anchor := name
		for i := 1; all[anchor]; i++ {
			anchor = fmt.Sprintf("%s-%d", name, i)
		}
		all[anchor] = true
	}
	return all
}

// Links to web sites are not checked.
func TestLinksInTheDocumentationHaveATarget(t *testing.T) {
	all := pages(t)
	headings := map[string]map[string]bool{}
	for file, text := range all {
		headings[file] = anchors(text)
	}
	link := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	for file, text := range all {
		for _, found := range link.FindAllStringSubmatch(text, -1) {
			if strings.Contains(found[1], "://") {
				continue
			}
			path, anchor, _ := strings.Cut(found[1], "#")
			target := file
			if path != "" {
				target = filepath.Join(filepath.Dir(file), path)
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", file, found[1], err)
			} else if anchor != "" && !headings[target][anchor] {
				t.Errorf("%s links to %s, which has no such heading", file, found[1])
			}
		}
	}
}

func TestFilesNamedInContributingExist(t *testing.T) {
	// The examples on the page create these files.
	created := []string{"cluster/testdata/scripts/reboot.raft", "cluster/safety/term_monotonic.go", "cluster/safety/term_monotonic_test.go"}
	path := regexp.MustCompile("`((?:cluster|cmd|docs|kv|ui|walkthrough)/[\\w./-]+)`")
	found := path.FindAllStringSubmatch(pages(t)["../../CONTRIBUTING.md"], -1)
	if len(found) == 0 {
		t.Error("the test finds no path in CONTRIBUTING.md")
	}
	for _, name := range found {
		if _, err := os.Stat("../../" + name[1]); err != nil && !slices.Contains(created, name[1]) {
			t.Errorf("CONTRIBUTING.md names a file that does not exist: %v", err)
		}
	}
}
