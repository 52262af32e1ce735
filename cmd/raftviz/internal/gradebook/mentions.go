package gradebook

import (
	"slices"
	"strings"
	"unicode"
)

// mention is a name of the roster in the words of a text, from the word start up to the word before end.
type mention struct {
	name       string
	start, end int
}

// namesIn returns the names of the roster that stand in a text as whole words. A name does not count where it is a part of
// a longer one: "anna-li-week5" has "Anna Li", and not "Li".
func (r roster) namesIn(text string) (names []string) {
	all := r.mentionsIn(spellingOf(text))
	for _, m := range all {
		if !slices.ContainsFunc(all, m.isPartOf) {
			names = append(names, m.name)
		}
	}
	return distinct(names)
}

func (r roster) mentionsIn(words spelling) (all []mention) {
	for start := range words {
		for end := start + 1; end <= len(words); end++ {
			for _, name := range r.fitting(words[start:end]) {
				all = append(all, mention{name, start, end})
			}
		}
	}
	return all
}

func (m mention) isPartOf(other mention) bool {
	isShorter := m.end-m.start < other.end-other.start
	return isShorter && other.start <= m.start && m.end <= other.end
}

// wordsOf returns the same words for "O'Neil, Bob" and "o-neil+bob".
func wordsOf(text string) []string {
	return strings.FieldsFunc(folded(text), func(r rune) bool { return !unicode.In(r, unicode.Letter, unicode.Mark, unicode.Number) })
}
