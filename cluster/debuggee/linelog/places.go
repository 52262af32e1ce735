package linelog

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds the lines that a user names: to go there, or to crash a process before one.

// SitesNamed returns the site of a word such as "raft.go:355", or the heads of the functions with a name such as "saveSnap" or
// "rc.saveSnap". It returns nil and no error for any other word.
func SitesNamed(t *Table, text string) (heads []*Site, err error) {
	file, number, _ := strings.Cut(text, ".go:")
	if line, err := strconv.Atoi(number); err == nil {
		site, err := SiteAt(t, view.Source{File: file + ".go", Line: line})
		return []*Site{site}, err
	}
	for _, head := range t.functions {
		if head.Function == text {
			return []*Site{head}, nil
		}
		if lastName(head.Function) == lastName(text) {
			heads = append(heads, head)
		}
	}
	return heads, nil
}

// SiteAt returns a listed site of a line. at.File can be the end of a path.
func SiteAt(t *Table, at view.Source) (*Site, error) {
	files := t.filesNamed(at.File)
	switch {
	case len(files) == 0:
		return nil, say.Errorf("no file %s of the program has a statement", say.Cut(at.File, maxValueColumns))
	case len(files) > 1:
		return nil, say.Errorf("%s can mean %s or %s; give more of its path", at.File, files[0], files[1])
	}
	var nearest *Site
	distance := func(s *Site) int { return max(s.Line-at.Line, at.Line-s.Line) }
	for _, s := range Listed(t) {
		if s.File == files[0] && (nearest == nil || distance(s) < distance(nearest)) {
			nearest = s
		}
	}
	switch {
	case nearest.Line == at.Line:
		return nearest, nil
	case slices.ContainsFunc(t.sites, func(s *Site) bool { return s.File == files[0] && s.Line == at.Line }):
		return nil, say.Errorf("the real clock runs %s, so raftviz does not record it, and a replay could not repeat a crash there", at.String())
	}
	return nil, say.Errorf("no statement begins at %s; the nearest one is at %s:%d", at.String(), at.File, nearest.Line)
}

// filesNamed returns the files with a listed site that a name can mean.
func (t *Table) filesNamed(name string) (files []string) {
	for _, s := range Listed(t) {
		if s.File == name {
			return []string{name}
		}
		if strings.HasSuffix(s.File, "/"+name) && !slices.Contains(files, s.File) {
			files = append(files, s.File)
		}
	}
	return files
}

// ShortPlace returns the file and the line of a site. It shortens the path as far as it stays unique.
func ShortPlace(t *Table, s *Site) view.Source {
	parts := strings.Split(s.File, "/")
	for i := len(parts) - 1; i > 0; i-- {
		if name := strings.Join(parts[i:], "/"); slices.Equal(t.filesNamed(name), []string{s.File}) {
			return view.Source{File: name, Line: s.Line}
		}
	}
	return s.Source
}

// HaltAt returns the plan to stop a process just before it runs a site's line for the count-th time.
func HaltAt(s *Site, count int) wire.Halt { return wire.Halt{Place: s.code.Place, Count: count} }

// IsCase reports whether the site is a case of a select. Its send or receive has happened when a goroutine gets there.
func (s *Site) IsCase() bool { return s.code.Case != 0 }

// CountInStep returns the number of the run l among those of its line in its step, from 1. The first one is always listed.
func (g *Log) CountInStep(l *Line) int {
	lines := g.In(l.Step)
	first := slices.IndexFunc(lines, func(other *Line) bool { return other.Source == l.Source })
	return int(l.Nth-lines[first].Nth) + 1
}
