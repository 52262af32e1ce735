package gradebook

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftviz/cluster/say"
)

// spelling has the words of a name.
type spelling []word

// word is a word in lower case, with the two ways to write it without accents: "müller", "muller" and "mueller". The
// last two do not fit each other, because Xu and Xue are different names.
type word struct{ written, plain, expanded string }

// maxOrderedWords limits the time that it takes to try each order of a name's words.
const maxOrderedWords = 7

var (
	// accents matches the combining accents and the apostrophes that count as letters. Marks of other scripts are vowels.
	accents = regexp.MustCompile(`[\x{300}-\x{36f}ʻʼ]`)
	// plainLetters replaces the letters that Unicode does not split into a letter and an accent.
	plainLetters    = strings.NewReplacer("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "þ", "th", "ħ", "h", "ı", "i", "ς", "σ")
	expandedLetters = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe", "å", "aa", "đ", "dj")
)

func spellingOf(name string) spelling {
	return say.Each(wordsOf(name), func(w string) word {
		return word{written: w, plain: withoutAccents(w), expanded: withoutAccents(expandedLetters.Replace(w))}
	})
}

func withoutAccents(text string) string {
	return plainLetters.Replace(accents.ReplaceAllString(norm.NFKD.String(text), ""))
}

// fits reports whether two names differ only in order, punctuation and accents. One of them can join words of the other,
// so "O'Neil" fits "Oneil", but "Li Nan" does not fit "Lin An".
func (s spelling) fits(other spelling) bool {
	if len(s) > len(other) {
		return other.fits(s)
	}
	return len(s) > 0 && len(other) <= maxOrderedWords && s.consistsOf("", other)
}

// consistsOf reports whether the parts, each used once, spell the rest of a begun word and then the words of s.
func (s spelling) consistsOf(rest string, parts spelling) bool {
	if rest == "" && len(s) == 0 {
		return len(parts) == 0
	}
	if rest == "" {
		return s[0].anyForm(func(form string) bool { return s[1:].consistsOf(form, parts) })
	}
	for i, part := range parts {
		canBeNext := func(form string) bool {
			after, ok := strings.CutPrefix(rest, form)
			splitsAtDigit := strings.IndexAny(after, "0123456789") == 0 // "s1-2" is not "s12"
			return ok && !splitsAtDigit && s.consistsOf(after, slices.Concat(parts[:i], parts[i+1:]))
		}
		if part.anyForm(canBeNext) {
			return true
		}
	}
	return false
}

// anyForm reports whether a condition holds for one of the ways to write the word without accents.
func (w word) anyForm(holds func(form string) bool) bool {
	return holds(w.plain) || w.expanded != w.plain && holds(w.expanded)
}

// find returns the only student of the roster whom a name fits, "" for none. The exact spelling comes first.
func (r roster) find(name string) string {
	if exact := r.names[folded(name)]; exact != "" {
		return exact
	}
	if names := r.fitting(spellingOf(name)); len(names) == 1 {
		return names[0]
	}
	return ""
}

// fitting returns the names of the roster with the same words in the same order, or else all that fit.
func (r roster) fitting(s spelling) []string {
	same, similar := r.compare(s)
	if len(same) > 0 {
		return same
	}
	return similar
}

// compare returns the names of the roster with the same words in the same order, and the others that fit.
func (r roster) compare(s spelling) (same, similar []string) {
	for name, listed := range r.spellings {
		switch {
		case len(s) > 0 && slices.Equal(s, listed):
			same = append(same, r.names[name])
		case s.fits(listed):
			similar = append(similar, r.names[name])
		}
	}
	return same, similar
}

// SharedNames returns the sorted names that fit several different keys.
func SharedNames(keys []Key) (names []string) {
	exact := say.Each(keys, func(k Key) string { return folded(k.owner().name) })
	spellings := say.Each(exact, spellingOf)
	for i, k := range keys {
		for j, earlier := range keys[:i] {
			isSameName := exact[i] == exact[j] || spellings[i].fits(spellings[j])
			if isSameName && k.Fingerprint != earlier.Fingerprint {
				names = append(names, earlier.owner().name)
				break
			}
		}
	}
	return distinct(names)
}
