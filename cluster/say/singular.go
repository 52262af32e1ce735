package say

import (
	"cmp"
	"reflect"
	"regexp"
	"strings"
)

var (
	// counted matches the words after a count: a noun, and the verb that belongs to it, if there is one.
	counted = regexp.MustCompile(`^ (?:(?:more|older|applied|committed|connected|incoming|pasted|membership) )?` +
		`(bytes|clusters|commands|entries|files|keys|lessons|lines|members|messages|minutes|MsgApps|nodes|operations|` +
		`changes|comparisons|crashes|elections|faults|snapshots|` +
		`questions|records|requests|runs|seeds|stages|steps|students|tasks|ticks|voters|votes)\b` +
		`(?:(?: (?:of|from) [^,;:]*?)? (are|have|wait|were)\b)?`)
	// irregular has the singular forms that do not just lack the final s.
	irregular = map[string]string{"crashes": "crash", "entries": "entry", "are": "is", "have": "has", "wait": "waits", "were": "was"}
)

// singular returns a format in which the English words after each count of 1 are singular: "in %d tick". It runs when a
// text is printed, because the checksums of saved sessions cover the formats.
func singular(format string, args []any) string {
	if strings.Contains(format, "%[") || strings.Contains(format, "%%") { // then the verbs do not follow the arguments
		return format
	}
	at := 0
	for _, arg := range args {
		before, _, found := strings.Cut(format[at:], "%")
		if !found {
			break
		}
		at += len(before) + 1
		inPair := strings.HasSuffix(before, "..") || strings.HasSuffix(before, "/") // "0..1 ticks"
		if strings.HasPrefix(format[at:], "d ") && isOne(arg) && !inPair {
			format = format[:at+1] + singularWords(format[at+1:])
		}
	}
	return format
}

func isOne(value any) bool {
	v := reflect.ValueOf(value)
	return v.CanInt() && v.Int() == 1 || v.CanUint() && v.Uint() == 1
}

// singularWords returns the text after a count with its noun and verb in the singular.
func singularWords(text string) string {
	match := counted.FindStringSubmatchIndex(text)
	for i := len(match) - 2; i > 0; i -= 2 { // the verb first, so that the noun keeps its place
		if from, to := match[i], match[i+1]; from >= 0 {
			word := text[from:to]
			text = text[:from] + cmp.Or(irregular[word], strings.TrimSuffix(word, "s")) + text[to:]
		}
	}
	return text
}
