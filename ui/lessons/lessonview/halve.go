package lessonview

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/walkthrough"
)

// halve cuts a block near its middle: between sentences, lines of code, or rows of a table. ok is false if it has only one.
func halve(b walkthrough.Block) (first, second walkthrough.Block, ok bool) {
	switch b.Kind {
	case walkthrough.Code:
		lines := strings.Split(b.String(), "\n")
		return codeOf(lines[:len(lines)/2]), codeOf(lines[len(lines)/2:]), len(lines) > 1
	case walkthrough.Table:
		head, rows := b.Rows[:1], b.Rows[1:]
		return tableOf(slices.Concat(head, rows[:len(rows)/2])), tableOf(slices.Concat(head, rows[len(rows)/2:])), len(rows) > 1
	}
	span, offset, ok := findMiddle(b)
	if !ok {
		return b, b, false
	}
	first = walkthrough.Block{Kind: b.Kind, Marker: b.Marker, Spans: slices.Clone(b.Spans[:span+1])}
	second = walkthrough.Block{Kind: b.Kind, Marker: " ", Spans: slices.Clone(b.Spans[span:])}
	first.Spans[span].Text, second.Spans[0].Text = b.Spans[span].Text[:offset], b.Spans[span].Text[offset:]
	first.Spans = trimEnd(first.Spans)
	return first, second, true
}

// sentenceEnd also matches two abbreviations, which end no sentence. They are its first group.
var sentenceEnd = regexp.MustCompile(`(\b(?:e\.g|i\.e)\. )|[.?!][")”]* +|[。？！][”）]*`)

// findMiddle returns where the sentence begins that is nearest to the middle of a block.
func findMiddle(b walkthrough.Block) (span, offset int, ok bool) {
	length := len(b.String())
	start, best := 0, 0
	for i, s := range b.Spans {
		mayCut := s.Style != walkthrough.Literal && s.Other == walkthrough.Wording{}
		for _, found := range sentenceEnd.FindAllStringSubmatchIndex(s.Text, -1) {
			end, isAbbreviation := found[1], found[2] >= 0
			if shorter := min(start+end, length-start-end); mayCut && !isAbbreviation && shorter > best {
				span, offset, best = i, end, shorter
			}
		}
		start += len(s.Text)
	}
	return span, offset, best > 0
}

// trimEnd returns a copy of a text without the blanks at its end.
func trimEnd(spans []walkthrough.Span) []walkthrough.Span {
	spans = slices.Clone(spans)
	if last := len(spans) - 1; last >= 0 {
		spans[last].Text = strings.TrimRight(spans[last].Text, " ")
	}
	return spans
}

func codeOf(lines []string) walkthrough.Block {
	return walkthrough.Block{Kind: walkthrough.Code, Spans: []walkthrough.Span{{Text: strings.Join(lines, "\n"), Style: walkthrough.Literal}}}
}

func tableOf(rows [][]walkthrough.Cell) walkthrough.Block {
	b := walkthrough.Block{Kind: walkthrough.Table, Rows: rows}
	for _, cell := range slices.Concat(rows...) {
		b.Spans = append(b.Spans, cell.Spans...)
	}
	return b
}
