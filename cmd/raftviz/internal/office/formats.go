package office

import (
	"regexp"
	"slices"
	"strings"
)

// This file applies the number formats with which a spreadsheet writes IDs, such as 00000000 and "s"0.

// maxFormatBytes is the longest format that Excel accepts.
const maxFormatBytes = 255

// readFormats returns the format of each style, "" unless it is one for IDs. No built-in format is. It returns nil if the part
// cannot be read, because the values need no styles.
func readFormats(p parts, part string) (formats []string) {
	type format struct {
		ID   int    `xml:"numFmtId,attr"`
		Code string `xml:"formatCode,attr"`
	}
	var styles struct {
		Formats []format `xml:"numFmts>numFmt"`
		Styles  []format `xml:"cellXfs>xf"`
	}
	if p.read(part, &styles) != nil {
		return nil
	}
	codes := map[int]string{}
	for _, f := range styles.Formats {
		if m := idFormat.FindStringSubmatch(f.Code); m != nil && len(f.Code) <= maxFormatBytes {
			codes[f.ID] = m[1]
		}
	}
	for _, s := range styles.Styles {
		formats = append(formats, codes[s.ID])
	}
	return formats
}

// formatPiece matches a text, an escaped character, a colour or a locale, padding, a digit, or a sign that stands for itself.
const formatPiece = `"[^"]*"|\\.|\[[$A-Z][^\]]*\]|[_*].|[0#]|[-+() ]`

var (
	formatPieces = regexp.MustCompile(formatPiece)
	// idFormat matches a format without fractions, dates and conditions. Its group is the section for positive numbers.
	idFormat = regexp.MustCompile(`^((?:` + formatPiece + `)+)(?:;|$)`)
)

// formatNumber returns a whole number as a result of readFormats shows it. It returns "" for another value, and if the
// format adds nothing.
func formatNumber(number, format string) string {
	pieces := formatPieces.FindAllString(format, -1)
	first := slices.IndexFunc(pieces, func(piece string) bool { return piece == "0" || piece == "#" })
	if first < 0 || strings.Trim(number, "0123456789") != "" {
		return ""
	}
	shown, rest := "", number
	for i, piece := range slices.Backward(pieces) {
		switch piece[0] {
		case '0', '#':
			cut := max(len(rest)-1, 0)
			if i == first { // it takes all further digits
				cut = 0
			}
			if rest == "" {
				shown = strings.TrimPrefix(piece, "#") + shown
			}
			shown, rest = rest[cut:]+shown, rest[:cut]
		case '"':
			shown = strings.Trim(piece, `"`) + shown
		case '[', '_', '*':
		default:
			shown = strings.TrimPrefix(piece, `\`) + shown
		}
	}
	if shown == number {
		return ""
	}
	return shown
}
