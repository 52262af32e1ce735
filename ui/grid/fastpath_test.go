package grid

import "testing"

func TestTheFastPathForASCIIAgreesWithFirst(t *testing.T) {
	fast := 0
	for first := range 256 {
		for _, rest := range []string{"", "a", "\n", "\u0301", "\ufe0f\u20e3", "\xff"} {
			s := string([]byte{byte(first)}) + rest
			if !beginsWithASCII(s) {
				continue
			}
			fast++
			if sign, width := First(s); sign != s[:1] || width != 1 || loneWidth(rune(first)) != 1 {
				t.Errorf("%q begins with the sign %q of width %d", s, sign, width)
			}
		}
	}
	if fast == 0 {
		t.Error("no text takes the fast path")
	}
}
