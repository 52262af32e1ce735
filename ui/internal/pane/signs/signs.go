// Package signs has the table of the screen's signs and short words, with their meanings and their ASCII forms.
//
// The help, the command "help" and the ASCII screen are made from it. A test of package scene fails for a sign
// that a view draws, and that the table lacks.
package signs

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftviz/cluster/say"
)

// Sign is a row of the table.
type Sign struct {
	// Form is the sign as the help shows it. Two blanks separate the forms for different widths or directions.
	Form say.Word
	// ASCII has a character for each one of Form. It is "" if Form has only ASCII.
	ASCII string
	// pattern is a regular expression that finds the sign on a screen. Without it, any symbol of Form counts, or else Form
	// as a whole word.
	pattern string
	Means   say.Word
}

// Translate returns a text in the language of the screen.
type Translate func(say.Word) string

// InEnglish is the Translate of an English screen.
func InEnglish(text say.Word) string { return string(text) }

// substitutes has the ASCII character of each symbol in the table.
var substitutes = collectSubstitutes()

func collectSubstitutes() map[rune]rune {
	all := map[rune]rune{}
	for _, s := range Table {
		form := []rune(string(s.Form))
		for i, substitute := range s.ASCII {
			if IsSymbol(form[i]) {
				all[form[i]] = substitute
			}
		}
	}
	return all
}

// Substitute returns the ASCII character of a symbol. ok is false if the table lacks the symbol.
func Substitute(symbol rune) (ascii rune, ok bool) {
	ascii, ok = substitutes[symbol]
	return ascii, ok
}

// IsSymbol reports whether a character is neither ASCII, nor a letter or a digit of any script.
func IsSymbol(r rune) bool {
	return r > unicode.MaxASCII && !unicode.IsLetter(r) && !unicode.IsNumber(r)
}

// FindIn returns the signs that a text has, in the order of the table. The text has not been changed to ASCII.
func FindIn(text string, translate Translate) []Sign {
	return filter(func(s Sign) bool { return s.isIn(text, translate) })
}

// FindNamed returns the signs that have a name as one of their forms, or as one of their symbols.
func FindNamed(name string, translate Translate) []Sign {
	isSign := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) && r != ' ' }
	isOneSymbol := utf8.RuneCountInString(name) == 1 && strings.ContainsFunc(name, isSign)
	return filter(func(s Sign) bool {
		if isOneSymbol && strings.Contains(string(s.Form), name) {
			return true
		}
		forms := strings.Join([]string{string(s.Form), translate(s.Form), s.ASCII}, "  ")
		return name != "" && slices.Contains(strings.Split(forms, "  "), name)
	})
}

func filter(keep func(Sign) bool) []Sign {
	return slices.DeleteFunc(slices.Clone(Table), func(s Sign) bool { return !keep(s) })
}

func (s Sign) isIn(text string, translate Translate) bool {
	form := translate(s.Form)
	switch {
	case form != string(s.Form) && strings.Contains(text, form): // Chinese has no blanks between its words
		return true
	case s.pattern != "":
		return regexp.MustCompile(s.pattern).MatchString(text)
	case s.ASCII != "":
		return strings.ContainsFunc(form, func(r rune) bool { return IsSymbol(r) && strings.ContainsRune(text, r) })
	}
	return strings.Contains(text, form) && regexp.MustCompile(`\b`+regexp.QuoteMeta(form)+`\b`).MatchString(text)
}
