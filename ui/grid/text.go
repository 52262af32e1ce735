package grid

import (
	"math"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/say"
)

// placeholder is drawn by Repeat for a rune that does not fill one column.
const placeholder = '\uFFFD'

// maxSign is the length in bytes up to which characters are joined to one sign. The longest emoji have
// 35 bytes.
const maxSign = 64

// First returns the first sign of s, and the number of columns that it fills. s must not be empty. A sign
// is a grapheme cluster: characters that belong together on the screen, such as a letter with its vowel
// signs, or the two halves of a flag. It must never be cut. If terminals do not agree on its width, width
// is the largest one.
//
// A character that must not reach a terminal is a sign of its own. Canvas.Text draws it as an escape
// sequence, such as \x1b, and width is the width of that.
func First(s string) (sign string, width int) {
	r, size := utf8.DecodeRuneInString(s)
	if r == ' ' {
		return s[:1], 1 // a mark after a blank is escaped, because it could not be seen there
	}
	if w := simpleWidth(r); w > 0 {
		if next, _ := utf8.DecodeRuneInString(s[size:]); size == len(s) || next < utf8.RuneSelf || simpleWidth(next) > 0 {
			return s[:size], w
		}
	}
	if size == 1 && simpleWidth(r) == 0 { // binary values consist of these
		return s[:1], len(escapedBytes[s[0]])
	}
	if next, _ := utf8.DecodeRuneInString(s[size:]); loneWidth(r) > 0 && (size == len(s) || loneWidth(next) > 0) {
		return s[:size], loneWidth(r)
	}
	return firstGrapheme(s)
}

// firstGrapheme is First without its shortcuts.
func firstGrapheme(s string) (sign string, width int) {
	_, size := utf8.DecodeRuneInString(s)
	// Most texts do not get here. With a copy, the compiler can keep them on the stack.
	cluster, width := ansi.FirstGraphemeCluster(strings.Clone(s[:min(len(s), maxSign)]), ansi.GraphemeWidth)
	if unsafe(cluster) {
		return s[:size], len(say.Escape(cluster[:size]))
	}
	return s[:len(cluster)], max(width, ansi.StringWidthWc(cluster))
}

// Most emoji are in this range, which has no flags and no skin tones.
const firstLoneEmoji, endOfLoneEmoji = 0x1f400, 0x1fb00

// loneWidth is like simpleWidth, and also knows most emoji. Only a further character joins them.
func loneWidth(r rune) int {
	if r < firstLoneEmoji || r >= endOfLoneEmoji {
		return simpleWidth(r)
	}
	return emojiWidths()[r-firstLoneEmoji]
}

var emojiWidths = sync.OnceValue(func() []int {
	widths := make([]int, endOfLoneEmoji-firstLoneEmoji)
	for i := range widths {
		if emoji := string(rune(firstLoneEmoji + i)); !unsafe(emoji) {
			_, widths[i] = firstGrapheme(emoji)
		}
	}
	return widths
})

// escapedBytes has the escape sequence of each byte.
var escapedBytes = func() (all [256]string) {
	for b := range all {
		all[b] = say.Escape(string([]byte{byte(b)}))
	}
	return all
}()

// simpleWidth returns the width of a rune that has the same width in usual terminals, and that never joins
// another such rune. It returns 0 for all other runes. A terminal that draws ambiguous signs wide needs Grid.ASCII.
func simpleWidth(r rune) int {
	switch {
	case r >= 0x20 && r < 0x7f, r >= 0xa1 && r < 0x300 && r != 0xad, r >= 0x400 && r < 0x483,
		r >= 0x2190 && r < 0x2200, r >= 0x2500 && r < 0x25fd,
		r == '…', r == '–', r == '—', r == '⏸', r == '‹', r == '›', r == '★', r == '✓', r == '✗':
		return 1
	case r >= 0x4e00 && r < 0xa000, r >= 0xac00 && r < 0xd7a4, r >= 0x3001 && r < 0x3012, r >= 0xff01 && r < 0xff61:
		return 2 // ideographs, syllables of Hangul, and Chinese punctuation
	}
	return 0
}

// unsafe reports whether a terminal would not draw a grapheme cluster as a sign of its own: it begins with
// a control character, an invisible character or one that changes the direction of text, or it would join
// the sign before or after it.
func unsafe(cluster string) bool {
	r, size := utf8.DecodeRuneInString(cluster)
	switch {
	case r == utf8.RuneError && size == 1, !unicode.IsGraphic(r), unicode.IsMark(r):
		return true
	case r >= 0x1f1e6 && r <= 0x1f1ff: // half of a flag
		return size == len(cluster)
	case r >= 0x1f3fb && r <= 0x1f3ff: // a skin tone
		return true
	case unicode.IsLetter(r): // some vowel signs and prefixes are letters
		before, _ := ansi.FirstGraphemeCluster("a"+cluster, ansi.GraphemeWidth)
		after, _ := ansi.FirstGraphemeCluster(cluster+"a", ansi.GraphemeWidth)
		if len(before) > 1 || len(after) > len(cluster) {
			return true
		}
	}
	return ansi.StringWidthWc(cluster) == 0
}

// Width returns the number of columns that s fills.
func Width(s string) int { return WidthUpTo(s, math.MaxInt) }

// WidthUpTo is like Width, but stops counting as soon as the width is above limit.
func WidthUpTo(s string, limit int) int {
	n := 0
	for s != "" && n <= limit {
		sign, w := First(s)
		n += w
		s = s[len(sign):]
	}
	return n
}

// prefix returns the longest beginning of s that fits in width columns.
func prefix(s string, width int) string {
	for end := 0; end < len(s); {
		sign, w := First(s[end:])
		if width -= w; width < 0 {
			return s[:end]
		}
		end += len(sign)
	}
	return s
}

// Clip returns s if it fits in width columns. Otherwise it cuts s, so that it fits with a "…" at its
// end.
func Clip(s string, width int) string {
	switch {
	case len(prefix(s, width)) == len(s):
		return s
	case width <= 0:
		return ""
	}
	return prefix(s, width-1) + "…"
}

// ClipWords shortens s like Clip, but cuts at the space before an English word instead of inside that word. It still cuts
// inside the first word, and inside a word that follows no space, such as the value in "key=value".
func ClipWords(s string, width int) string {
	clipped := Clip(s, width)
	kept := strings.TrimSuffix(clipped, "…")
	isLetter := func(r rune) bool { return r < utf8.RuneSelf && unicode.IsLetter(r) }
	whole := strings.TrimRightFunc(kept, isLetter)
	next, _ := utf8.DecodeRuneInString(strings.TrimPrefix(s, kept))
	cutsWord := whole != kept && isLetter(next)
	if cutsWord && strings.HasSuffix(whole, " ") && strings.TrimSpace(whole) != "" {
		return whole + "…"
	}
	return clipped
}

// Fit returns the first of the alternatives that fits in width columns. If none fits, it
// returns the last one, clipped.
func Fit(width int, alternatives ...string) string {
	for _, s := range alternatives {
		if WidthUpTo(s, width) <= width {
			return s
		}
	}
	return Clip(alternatives[len(alternatives)-1], width)
}

// Wrap breaks s into lines of at most width columns. Lines end between words, and between
// ideographs where Chinese typesetting allows it. A word that is longer than a line is split.
// Lines keep the indentation of the text.
func Wrap(s string, width int) []string {
	if width <= 0 {
		return nil
	}
	var lines []string
	for line := range strings.SplitSeq(s, "\n") {
		lines = append(lines, wrapLine(line, width)...)
	}
	return lines
}

// wrapLine works like Wrap, for a text without line breaks.
func wrapLine(s string, width int) (lines []string) {
	indent := s[:len(s)-len(strings.TrimLeft(s, " "))]
	if len(indent) > width/2 || len(indent) == len(s) {
		indent = ""
	}
	s = strings.Join(strings.Fields(s), " ")
	for {
		fits := len(prefix(s, width-len(indent)))
		if fits == len(s) {
			return append(lines, indent+s)
		}
		end, near := 0, s[:min(fits+2*utf8.UTFMax, len(s))] // the end of a long word does not matter
		for next := len(say.FirstWord(near)); next <= fits; next += len(say.FirstWord(near[next:])) {
			end = next
		}
		end = avoidLoneCharacter(s, end)
		if end == 0 { // the word is longer than a line, or a wide sign is in one column
			first, _ := First(s)
			end = max(fits, len(first))
		}
		lines = append(lines, indent+s[:end])
		s = strings.TrimLeft(s[end:], " ")
	}
}

// avoidLoneCharacter moves the end of a line back by one Chinese character, if the last line of the text would have only one.
// Most words have two.
func avoidLoneCharacter(text string, end int) int {
	isHan := func(r rune) bool { return unicode.Is(unicode.Han, r) }
	first, size := utf8.DecodeRuneInString(text[end:])
	isLone := isHan(first) && strings.TrimLeftFunc(text[end+size:], unicode.IsPunct) == ""
	moved, movedSize := utf8.DecodeLastRuneInString(text[:end])
	before, _ := utf8.DecodeLastRuneInString(text[:end-movedSize])
	if isLone && isHan(moved) && isHan(before) && utf8.RuneCountInString(text[:end]) > 2 { // else the line above has only one
		return end - movedSize
	}
	return end
}
