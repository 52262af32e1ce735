package say

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// This file has the rules of Chinese typography that a translator cannot follow, because they depend on the arguments.

// slot is the place of a verb in a format, and the index of its argument.
type slot struct{ begin, end, argument int }

var verbPattern = regexp.MustCompile(`%[-+# 0-9.]*(?:\[(\d+)])?.`)

// slotsByFormat caches findSlots. It has only the formats of the catalogue.
var slotsByFormat sync.Map

// findSlots returns the verbs of a format that print a text as it is.
func findSlots(format string) (slots []slot) {
	if known, ok := slotsByFormat.Load(format); ok {
		return known.([]slot)
	}
	next := 0
	for _, match := range verbPattern.FindAllStringSubmatchIndex(format, -1) {
		verb := format[match[0]:match[1]]
		if verb == "%%" {
			continue
		}
		if match[2] >= 0 {
			number, _ := strconv.Atoi(format[match[2]:match[3]])
			next = number - 1
		}
		hasNoFlags := len(verb) == len("%s") || verb[1] == '['
		if hasNoFlags && strings.ContainsAny(verb[len(verb)-1:], "sv") {
			slots = append(slots, slot{match[0], match[1], next})
		}
		next++
	}
	slotsByFormat.Store(format, slots)
	return slots
}

// spaceArguments corrects the blanks around the translated texts among the arguments of a translated format. No blank stands
// between two Chinese characters, and one stands between such a character and a Latin letter or a digit.
func spaceArguments(format string, args []any) string {
	for _, s := range slices.Backward(findSlots(format)) {
		if text := phraseAt(args, s.argument); text != "" {
			first, _ := utf8.DecodeRuneInString(text)
			last, _ := utf8.DecodeLastRuneInString(text)
			format = spaceAfter(format, s.end, last)
			format = spaceBefore(format, s.begin, first)
		}
	}
	return format
}

// phraseAt returns an argument if it is a translated text, and else "". The blanks around a user's key or name stay.
func phraseAt(args []any, i int) string {
	if i >= len(args) {
		return ""
	}
	a, _ := args[i].(argument)
	switch a.value.(type) {
	case *Text, Word:
		return a.text
	}
	return ""
}

// spaceBefore corrects the blank before a text that begins with `first`, and stands at a place in a format.
func spaceBefore(format string, at int, first rune) string {
	head, hasBlank := strings.CutSuffix(format[:at], " ")
	neighbour, _ := utf8.DecodeLastRuneInString(head)
	return head + chooseBlank(neighbour, first, hasBlank) + format[at:]
}

// spaceAfter corrects the blank after a text that ends with `last`, at a place in a format.
func spaceAfter(format string, at int, last rune) string {
	tail, hasBlank := strings.CutPrefix(format[at:], " ")
	neighbour, _ := utf8.DecodeRuneInString(tail)
	return format[:at] + chooseBlank(neighbour, last, hasBlank) + tail
}

// chooseBlank returns the " " or "" between a character of a format and one of its argument. If no rule applies, the format
// stays as it is.
func chooseBlank(ofFormat, ofArgument rune, hasBlank bool) string {
	followsRules := unicode.Is(unicode.Han, ofFormat)
	isLatin := ofArgument < utf8.RuneSelf && (unicode.IsLetter(ofArgument) || unicode.IsDigit(ofArgument))
	switch {
	case followsRules && unicode.Is(unicode.Han, ofArgument):
		return ""
	case followsRules && isLatin, hasBlank:
		return " "
	}
	return ""
}

// chooseSeparator returns the separator for some items. Chinese has one comma between clauses, and another one between names.
func chooseSeparator(items []string, separator string) string {
	isClause := func(item string) bool { return strings.Contains(item, " ") || strings.ContainsFunc(item, Ideographic) }
	if separator != "，" || slices.ContainsFunc(items, isClause) {
		return separator
	}
	return "、"
}
