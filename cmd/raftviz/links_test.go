package main

import (
	"fmt"
	"io/fs"
	"maps"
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
	return readPages(t, "../../*.md", "../../docs/*.md", "../../docs/dev/*.md")
}

// pagesAndReadmes returns the result of pages, and the README of each folder.
func pagesAndReadmes(t *testing.T) map[string]string {
	t.Helper()
	var readmes []string
	err := filepath.WalkDir("../..", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && slices.Contains([]string{".git", ".cache", "dist", "node_modules", "released"}, d.Name()) {
			return filepath.SkipDir
		}
		if d.Name() == "README.md" {
			readmes = append(readmes, file)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	all := pages(t)
	maps.Copy(all, readPages(t, readmes...))
	return all
}

func readPages(t *testing.T, patterns ...string) map[string]string {
	t.Helper()
	// A block between four backticks can contain others.
	fenced := []*regexp.Regexp{regexp.MustCompile("(?ms)^ {0,3}````[^`\n]*$.*?^ {0,3}````$"), regexp.MustCompile("(?ms)^ {0,3}```[^`\n]*$.*?^ {0,3}```$")}
	all := map[string]string{}
	for _, pattern := range patterns {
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

// sections returns each heading of a page with the text up to the next one, by the anchor that GitHub gives to it.
func sections(page string) map[string]string {
	all, headings := map[string]string{}, regexp.MustCompile(`(?m)^#+ (.+)$`)
	texts := headings.Split(page, -1)[1:]
	for n, heading := range headings.FindAllStringSubmatch(page, -1) {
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
		for i := 1; all[anchor] != ""; i++ {
			anchor = fmt.Sprintf("%s-%d", name, i)
		}
		all[anchor] = heading[0] + texts[n]
	}
	return all
}

// Links to web sites are not checked. A link in a sentence about published results must lead to a figure.
func TestLinksInTheDocumentationHaveATarget(t *testing.T) {
	all := pagesAndReadmes(t)
	byAnchor := map[string]map[string]string{}
	for file, text := range all {
		byAnchor[file] = sections(text)
		byAnchor[file][""] = text
	}
	link := regexp.MustCompile(`\]\(([^)\s]+)\)`)
	sentenceEnd := regexp.MustCompile(`\. |\n`)
	citesResult := regexp.MustCompile(`(?i)\bpublished (result|figure|number)|\[(the )?(results?|figures?)\]`)
	figure := regexp.MustCompile(`\d of \d|\d %|\d (ms|s|MB)\b`)
	for file, text := range all {
		for _, sentence := range sentenceEnd.Split(text, -1) {
			for _, found := range link.FindAllStringSubmatch(sentence, -1) {
				if strings.Contains(found[1], "://") {
					continue
				}
				path, anchor, _ := strings.Cut(found[1], "#")
				target := file
				if path != "" {
					target = filepath.Join(filepath.Dir(file), path)
				}
				_, err := os.Stat(target)
				switch section := byAnchor[target][anchor]; {
				case err != nil:
					t.Errorf("%s links to %s: %v", file, found[1], err)
				case anchor != "" && section == "":
					t.Errorf("%s links to %s, which has no such heading", file, found[1])
				case citesResult.MatchString(sentence) && !figure.MatchString(section):
					t.Errorf("%s links to %s for a result, but that text has no figure", file, found[1])
				}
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
			if named++; !exists || found[2] != "" && sections(page)[found[2]] == "" {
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
