package gradebook

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// mention is a place in a text that fits some names of the roster, from the word start up to the word before end.
type mention struct {
	names      []string
	start, end int
}

// namesIn returns the names of the roster that stand in a text as whole words.
func (r roster) namesIn(text string) (names []string) {
	for _, m := range mentionsIn(text, r.fitting) {
		names = append(names, m.names...)
	}
	return distinct(names)
}

// ownerOf returns the only student of the roster after whom a folder is named, "" for none.
func (r roster) ownerOf(folder string) string {
	if r.has(folder) {
		return r.find(folder)
	}
	if isContent(folder) || group.MatchString(folder) {
		return ""
	}
	if names := distinct(r.namesAmongFacts(folder)); len(names) == 1 {
		return names[0]
	}
	return ""
}

// namesAmongFacts finds the names in a text that can also have IDs and dates. A full name must fit as a whole, because
// "Anna Li Wang" is not "Anna Li".
func (r roster) namesAmongFacts(text string) (all []string) {
	if names := r.fitting(spellingOf(text)); len(names) > 0 {
		return names
	}
	for _, field := range fieldsOf(text) {
		if isFullName(field) {
			all = append(all, r.fitting(spellingOf(field))...)
		} else {
			all = append(all, r.namesIn(field)...)
		}
	}
	return all
}

// mentionsIn finds the names that stand in a text as whole words. A name does not count where it is a part of a longer
// one: "anna-li-week5" has "Anna Li", and not "Li". fitting returns the names that some words fit.
func mentionsIn(text string, fitting func(spelling) []string) []mention {
	var all []mention
	words := spellingOf(text)
	for start := range words {
		for end := start + 1; end <= len(words); end++ {
			if names := fitting(words[start:end]); len(names) > 0 {
				all = append(all, mention{names, start, end})
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(all), func(m mention) bool { return slices.ContainsFunc(all, m.isPartOf) })
}

func (m mention) isPartOf(other mention) bool {
	isShorter := m.end-m.start < other.end-other.start
	return isShorter && other.start <= m.start && m.end <= other.end
}

// These find the places in "2021001张三的作业" at which Chinese needs no blank.
var (
	digitsAtHan = regexp.MustCompile(`(\d{4,})(\p{Han})|(\p{Han})(\d{4,})`)
	hanContent  = regexp.MustCompile(`的?作业|第.[题次周]`)
)

// wordsOf returns the same words for "O'Neil, Bob" and "o-neil+bob".
func wordsOf(text string) []string {
	text = digitsAtHan.ReplaceAllString(folded(text), "$1$3 $2$4")
	text = hanContent.ReplaceAllString(text, " $0 ")
	return strings.FieldsFunc(text, func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Number) })
}
