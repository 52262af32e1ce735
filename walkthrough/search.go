package walkthrough

import (
	"slices"
	"strings"
	"unicode"

	"raftviz/cluster/say"
)

// search returns the lessons that some words can mean: the one with this name, or else those with the words in their title.
// Capitals and the s of a plural do not matter. A translated lesson also has its English title.
func (c *Course) search(text string) []*Lesson {
	words := wordsOf(text)
	if len(words) == 0 {
		return nil
	}
	if i := slices.IndexFunc(c.All(), func(l *Lesson) bool { return slices.Equal(wordsOf(l.Name), words) }); i >= 0 {
		return []*Lesson{c.All()[i]}
	}
	return preferTeaching(slices.DeleteFunc(slices.Clone(c.All()), func(l *Lesson) bool {
		titles := l.Title
		if l.own {
			titles += " " + OwnIndex("en").Find(l.Name).Title
		}
		return !hasWords(titles, words)
	}))
}

// wordsOf returns the words of a text in lower case, and without a final s.
func wordsOf(text string) []string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	return say.Each(words, func(word string) string { return strings.TrimSuffix(word, "s") })
}

// hasWords reports whether a title has all words. Chinese has no spaces, so such a word can stand anywhere.
func hasWords(title string, words []string) bool {
	isMissing := func(word string) bool {
		isChinese := strings.ContainsFunc(word, func(r rune) bool { return unicode.Is(unicode.Han, r) })
		return !slices.Contains(wordsOf(title), word) && !(isChinese && strings.Contains(strings.ToLower(title), word))
	}
	return !slices.ContainsFunc(words, isMissing)
}

// suggest names the lessons that a search has found, or else all lessons.
func (c *Course) suggest(found []*Lesson) *say.Text {
	if len(found) == 0 {
		return say.New("lessons are %s", c.Names())
	}
	return say.New("did you mean %s?", say.Join(say.Each(found, func(l *Lesson) string { return l.Name + " (" + l.Title + ")" }), " or "))
}
