package grid

import "testing"

func TestTheShortcutForEmojiFindsTheSameSigns(t *testing.T) {
	for r := rune(firstLoneEmoji); r < endOfLoneEmoji; r++ {
		for _, other := range []string{"", "a", "鍵", "한", "😀", "\u200d😀", "\ufe0f", "\U0001f3fb"} {
			for _, text := range []string{string(r) + other, other + string(r)} {
				sign, width := First(text)
				if wantSign, wantWidth := firstGrapheme(text); sign != wantSign || width != wantWidth {
					t.Fatalf("%+q begins with %+q of width %d, want %+q of width %d", text, sign, width, wantSign, wantWidth)
				}
			}
		}
	}
}
