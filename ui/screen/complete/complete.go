// Package complete has the words that complete a typed line, and those that the users of delve and vim type. It owns no state,
// and calls no part of the screen.
package complete

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/userfile"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/prompt"
)

// Branches returns the names of branches that complete the last word of a line.
func Branches(line, last string, branches []session.Branch) (words []string) {
	name, _, typed := strings.Cut(strings.TrimLeft(line, " "), " ")
	if spec := command.Find(name); !typed || spec == nil || !spec.NamesBranches() {
		return nil
	}
	for _, b := range branches {
		if strings.HasPrefix(b.Name, last) {
			words = append(words, b.Name)
		}
	}
	return words
}

// maxFiles is the number of files of a directory that are read for completion.
const maxFiles = 1000

// Files returns the files that complete the last word of a line, by name. It leaves out names
// that need quotes, and hidden files until a dot is typed.
func Files(line string) (words []string) {
	name, rest, typed := strings.Cut(strings.TrimLeft(line, " "), " ")
	rest = strings.TrimLeft(rest, " ")
	if name == "open" {
		_, rest = prompt.LastWord(rest) // it can have several files
	}
	spec := command.Find(name)
	isFileCommand := spec != nil && spec.OfSession() && spec.NamesFiles()
	namesFile := name == "open" || name == "walk" || isFileCommand
	if !typed || !namesFile || strings.ContainsAny(rest, " '\"\\") {
		return nil
	}
	folder, begin := filepath.Split(rest)
	d, err := os.Open(filepath.Clean(userfile.Local.WithHome(folder)))
	if err != nil {
		return nil
	}
	defer d.Close()
	entries, _ := d.ReadDir(maxFiles)
	for _, e := range entries {
		file := e.Name()
		if !strings.HasPrefix(file, begin) || begin == "" && file[0] == '.' || command.Quote(file) != file {
			continue
		}
		if e.IsDir() {
			file += "/"
		}
		words = append(words, folder+file)
	}
	slices.Sort(words)
	return words
}

// HelpTopics returns the names of the paper and of raftexample that complete the argument of help.
func HelpTopics(line, last string) (words []string) {
	if last == "" || strings.TrimSpace(strings.TrimSuffix(line, last))+" " != Help {
		return nil
	}
	for _, w := range glossary.PaperWords {
		if strings.HasPrefix(w.Name, last) {
			words = append(words, w.Name)
		}
	}
	for id := range raftexample.All {
		name := raftexample.Short(id.Name)
		isOneWord := !strings.Contains(name, " ")
		if strings.HasPrefix(name, last) && isOneWord && command.Find(name) == nil && !slices.Contains(words, name) {
			words = append(words, name)
		}
	}
	return words
}

// Filters returns the terms of a filter that begin with the last word.
func Filters(_, last string) (choices []frame.Choice) {
	kinds := say.Each(filter.KindNames(), func(name string) string { return "kind:" + name })
	for _, word := range slices.Concat(filter.TermNames, kinds) {
		if last != "" && strings.HasPrefix(word, last) {
			choices = append(choices, frame.Choice{Text: word})
		}
	}
	return choices
}

// ShortWords has the commands for which delve or vim has a short word with the same meaning.
var ShortWords = map[string]string{
	"b": "breakpoint", "bp": "breakpoints", "c": "continue", "n": "next", "s": "step", "p": "print", "rw": "rewind", "clearall": "clear",
	"h": "help", "u": "undo", "w": "save", "e": "open",
}

// shortLines has the commands for some whole lines.
var shortLines = map[string]string{"until leader": UntilLeader, "until election": UntilLeader}

// UntilLeader runs until a node leads.
const UntilLeader = "until leader != 0"

// Expand returns the line that a short one stands for, or else the same line. A number goes to that step, as it goes
// to a line in vim.
func Expand(line string) string {
	if line != "" && strings.Trim(line, "0123456789") == "" {
		return "goto " + line
	}
	word, rest, _ := strings.Cut(line, " ")
	if whole, isShort := ShortWords[word]; isShort {
		return strings.TrimSpace(whole + " " + rest)
	}
	return cmp.Or(shortLines[line], line)
}

// Help is the command that explains a command, a term of raft or a name of raftexample.
const Help = "help "
