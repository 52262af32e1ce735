package say

import "strings"

// Intended returns the name of which a word is a typo or the only abbreviation, "" for none. It is strict with short words,
// because another letter usually makes another word of them: "kill" is no typo of "fill".
func Intended(word string, names []string) string {
	const shortest, longWord = 3, 8
	if word = strings.ToLower(word); len(word) < shortest {
		return ""
	}
	var begun []string
	for _, name := range names {
		if isTypo(word, strings.ToLower(name), 1) {
			return name
		}
		if strings.HasPrefix(strings.ToLower(name), word) {
			begun = append(begun, name)
		}
	}
	if len(begun) == 1 && len(word) > shortest {
		return begun[0]
	}
	for _, name := range names {
		if len(word) >= longWord && isTypo(word, strings.ToLower(name), 2) {
			return name
		}
	}
	return ""
}

// isTypo reports whether a word is a name with at most this number of typos. People seldom miss the first letter.
func isTypo(word, name string, typos int) bool {
	const shortWord = 5
	return name != "" && (word[0] == name[0] || areSwapped(word, name)) && differBy(word, name, typos, len(word) > shortWord)
}

// differBy reports whether at most this number of letters are inserted, deleted, swapped or replaced. Without anyKey, only
// a neighbour on the keyboard can replace a letter.
func differBy(a, b string, typos int, anyKey bool) bool {
	switch {
	case typos < 0:
		return false
	case a == "" || b == "":
		return len(a)+len(b) <= typos
	case a[0] == b[0]:
		return differBy(a[1:], b[1:], typos, anyKey)
	}
	after := func(i, j int) bool { return differBy(a[i:], b[j:], typos-1, anyKey) }
	canReplace := anyKey || areNeighbours(a[:1], b[:1])
	return after(1, 0) || after(0, 1) || canReplace && after(1, 1) || areSwapped(a, b) && after(2, 2)
}

func areSwapped(a, b string) bool { return len(a) > 1 && len(b) > 1 && a[0] == b[1] && a[1] == b[0] }

func areNeighbours(a, b string) bool {
	const keyboard = "qwertyuiop asdfghjkl zxcvbnm"
	return strings.Contains(keyboard, a+b) || strings.Contains(keyboard, b+a)
}
