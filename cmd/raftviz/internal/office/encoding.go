// Package office reads files as spreadsheets and the ZIP programs of Windows write them. It has the tables of GBK, so the
// page must not import it.
package office

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/simplifiedchinese"
)

// Decode returns a text in UTF-8, and the encoding that it has guessed, "" if the text was UTF-8. Excel saves a CSV file in GBK
// in China, and in Windows-1252 in western countries. ok is false if the text looks like neither.
func Decode(text string) (decoded, guess string, ok bool) {
	switch {
	case utf8.ValidString(text):
		return text, "", true
	case isGBK(text):
		return fromGBK(text), "GBK", true
	case isWestern(text):
		decoded, err := charmap.Windows1252.NewDecoder().String(text)
		return decoded, "Windows-1252", err == nil
	}
	return "", "", false
}

// fromGBK also reads the rare characters that GB 18030 adds. Invalid bytes become U+FFFD.
func fromGBK(text string) string {
	decoded, _ := simplifiedchinese.GB18030.NewDecoder().String(text)
	return decoded
}

// isGBK reports whether a text is valid GBK with a word, and with mostly the common characters of GB 2312. An accent and the
// letter after it are valid GBK too, but give a rare character.
func isGBK(text string) bool {
	common, all, run, hasWord := 0, 0, 0, false
	for i := 0; i+1 < len(text); i++ {
		if text[i] < utf8.RuneSelf {
			run = 0
			continue
		}
		if text[i] >= 0xa1 && text[i] <= 0xf7 && text[i+1] >= 0xa1 {
			common++
		}
		all, run, hasWord = all+1, run+1, hasWord || run > 0
		i++
	}
	return hasWord && 3*common >= 2*all && !strings.ContainsRune(fromGBK(text), utf8.RuneError)
}

// isWestern reports whether a text has few bytes above ASCII in a row, as names with accents have.
func isWestern(text string) bool {
	const maxAccentsInARow = 3
	run := 0
	for _, b := range []byte(text) {
		if run++; b < utf8.RuneSelf {
			run = 0
		}
		if run > maxAccentsInARow {
			return false
		}
	}
	return true
}
