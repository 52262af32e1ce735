package main

import (
	"fmt"
	"io/fs"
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
	for _, pattern := range []string{"../../*.md", "../../docs/*.md", "../../docs/dev/*.md"} {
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
	path := regexp.MustCompile("`((?:cluster|cmd|docs|internal|kv|ui|walkthrough)/[\\w./-]+)`")
	all := pages(t)
	for _, page := range []string{"CONTRIBUTING.md", "docs/dev/architecture.md", "docs/dev/differences.md", "docs/dev/recipes.md", "docs/dev/releasing.md"} {
		found := path.FindAllStringSubmatch(all["../../"+page], -1)
		if len(found) == 0 {
			t.Errorf("the test finds no path in %s", page)
		}
		for _, name := range found {
			if _, err := os.Stat("../../" + name[1]); err != nil {
				t.Errorf("%s names a file that does not exist: %v", page, err)
			}
		}
	}
}

// The program, its translations, the lessons and the scripts name pages by their paths.
func TestPagesNamedOutsideTheDocumentationExist(t *testing.T) {
	t.Parallel()
	all, named := pages(t), 0
	path := regexp.MustCompile(`\b(docs/(?:dev/)?[\w.-]+\.md|CONTRIBUTING\.md)(?:#([\w-]+))?`)
	withText := []string{".go", ".po", ".md", ".ts", ".html", ".raft", ".txt", ".tmpl", ".dlv", ".yml", ""}
	err := filepath.WalkDir("../..", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{".git", ".cache", "dist", "node_modules", "released", "incidents"}, d.Name()):
			return filepath.SkipDir
		case d.IsDir() || !slices.Contains(withText, filepath.Ext(file)):
			return nil
		}
		text, err := os.ReadFile(file)
		lines := slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return !strings.Contains(line, ".md") })
		for _, found := range path.FindAllStringSubmatch(strings.Join(lines, "\n"), -1) { // the pattern is slow on whole files
			page, exists := all[filepath.Join("../..", found[1])]
			if named++; !exists || found[2] != "" && !anchors(page)[found[2]] {
				t.Errorf("%s names %s, which does not exist", file, found[0])
			}
		}
		return err
	})
	if err != nil || named == 0 {
		t.Errorf("the test has found %d names; error: %v", named, err)
	}
}

func TestTheReadmeListsEachPage(t *testing.T) {
	all := pages(t)
	table := all["../../docs/README.md"]
	for file := range all {
		name, _ := filepath.Rel("../../docs", file)
		if filepath.Base(name) != "README.md" && !strings.Contains(table, "]("+filepath.ToSlash(name)+")") {
			t.Errorf("the table in docs/README.md lacks %s", name)
		}
	}
}
