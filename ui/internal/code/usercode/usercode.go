// Package usercode finds the parts of a stepped program that the code pane shows: its Ready loop, and its functions. It reads
// only the texts that were built, and no file.
package usercode

// Program is the source of one build.
type Program struct {
	// Loop is the Ready loop, which receives a Ready in the line Waits.
	Loop  Part
	Waits int

	lines map[string][]string
	syntax
}

// Part is a range of lines, which count from 1. Name is that of the function that has them.
type Part struct {
	File, Name  string
	First, Last int
}

// Has reports whether a line of a file is in the part.
func (p Part) Has(file string, line int) bool {
	return file == p.File && p.First <= line && line <= p.Last
}

// Text returns a line of a file, "" if there is none.
func (p *Program) Text(file string, line int) string {
	if line < 1 || line > len(p.lines[file]) {
		return ""
	}
	return p.lines[file][line-1]
}
