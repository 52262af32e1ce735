package walkthrough

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	tableast "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/util"

	"raftviz/cluster/say"
)

// document is a parsed Markdown text.
type document struct {
	source []byte
	root   ast.Node
	// lineEnds has the offset of each line break.
	lineEnds []int
}

func readMarkdown(source string, more ...util.PrioritizedValue) (d document, refused *pastLimit) {
	d.source = []byte(source)
	for at, b := range d.source {
		if b == '\n' {
			d.lineEnds = append(d.lineEnds, at)
		}
	}
	d.root, refused = parseWithinLimits(d.source, more...)
	return d, refused
}

// line returns the line in which a block begins, from 1.
func (d document) line(n ast.Node) int {
	before, _ := slices.BinarySearch(d.lineEnds, n.Pos())
	return before + 1
}

// lines returns the source text of a block of code or HTML.
func (d document) lines(n ast.Node) string { return string(n.Lines().Value(d.source)) }

// underlined reports whether a heading is written as a text with a line such as --- below it, and not with #.
func underlined(h *ast.Heading) bool { return h.Lines().Len() > 0 && h.Lines().At(0).Start == h.Pos() }

// collect calls f for each child of a node and returns all results in one list. It stops at the first error.
func collect[T any](n ast.Node, f func(ast.Node) ([]T, error)) (all []T, err error) {
	for c := n.FirstChild(); c != nil; c = c.NextSibling() {
		some, err := f(c)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}

// blocks returns the blocks of a node. It returns an error for Markdown that a lesson cannot
// have.
func (d document) blocks(n ast.Node) ([]Block, error) {
	switch n := n.(type) {
	case *ast.Paragraph, *ast.TextBlock:
		spans, err := d.spans(n, Plain)
		return []Block{{Kind: Paragraph, Spans: spans}}, err
	case *ast.FencedCodeBlock, *ast.CodeBlock:
		return []Block{{Kind: Code, Spans: []Span{{Text: strings.TrimRight(d.lines(n), "\n"), Style: Literal}}}}, nil
	case *ast.List:
		number := n.Start
		return collect(n, func(item ast.Node) ([]Block, error) {
			if !n.IsOrdered() {
				return d.inside(item, Item, "•")
			}
			marker := fmt.Sprintf("%d.", number)
			number++
			return d.inside(item, Item, marker)
		})
	case *ast.Blockquote:
		return d.inside(n, Quote, "")
	case *tableast.Table:
		table, err := d.table(n)
		return []Block{table}, err
	}
	return nil, say.Errorf("the lesson has %s; allowed are paragraphs, lists, quotes, tables and code", describe(n))
}

// inside returns the blocks inside a node, such as an item of a list. It changes the kind of the paragraphs to
// kind, and puts marker before the first of them.
func (d document) inside(n ast.Node, kind BlockKind, marker string) ([]Block, error) {
	return collect(n, func(c ast.Node) ([]Block, error) {
		blocks, err := d.blocks(c)
		for i := range blocks {
			if blocks[i].Kind == Paragraph {
				blocks[i].Kind, blocks[i].Marker = kind, marker
				marker = ""
			}
		}
		return blocks, err
	})
}

// spans returns the text inside a node. Text that has no style of its own gets style.
func (d document) spans(n ast.Node, style Style) (all []Span, err error) {
	pieces, err := collect(n, func(c ast.Node) ([]Span, error) { return d.inline(c, style) })
	isAside := false
	for _, s := range pieces {
		isAside = isAside || s.IsAside
		if s != asideStart {
			s.IsAside = isAside
			all = appendSpan(all, s)
		}
	}
	return all, err
}

// inline returns the text of one node in a paragraph, such as a link. style is that of spans.
func (d document) inline(n ast.Node, style Style) ([]Span, error) {
	switch n := n.(type) {
	case *ast.Text:
		s := string(n.Segment.Value(d.source))
		if n.SoftLineBreak() || n.HardLineBreak() {
			s += lineBreak
		}
		return []Span{{Text: s, Style: style}}, nil
	case *ast.String:
		return []Span{{Text: string(n.Value), Style: style}}, nil
	case *ast.CodeSpan:
		return d.spans(n, Literal)
	case *ast.Emphasis:
		return d.spans(n, map[int]Style{1: Term, 2: Strong}[n.Level])
	case *ast.Link:
		return d.link(n, style)
	case *ast.AutoLink:
		return []Span{{Text: string(n.URL(d.source)), Style: Literal}}, nil
	}
	return nil, say.Errorf("the text has %s; allowed are *terms*, **strong** words, `code` and links", describe(n))
}

// link returns the words of a link, with their mark or their other wording if the link is one.
func (d document) link(n *ast.Link, style Style) ([]Span, error) {
	spans, err := d.spans(n, style)
	if err != nil {
		return nil, err
	}
	if string(n.Destination) == markScheme+"aside" {
		return append([]Span{asideStart}, spans...), nil
	}
	if w, ok := wordings[string(n.Destination)]; ok {
		return reword(spans, w, string(n.Title))
	}
	mark, err := parseMark(string(n.Destination))
	for i := range spans {
		spans[i].Mark = mark
	}
	return spans, err
}

// asideStart stands for the link [](raft:aside). The rest of its paragraph is an aside.
var asideStart = Span{IsAside: true}

// lineBreak marks the end of a source line until appendSpan adds the next line.
const lineBreak = "\n"

// appendSpan appends a span to a paragraph. It replaces a line break by a space, except between
// two Chinese characters and beside full-width punctuation. It joins two spans of the same style.
func appendSpan(all []Span, s Span) []Span {
	if len(all) == 0 {
		return append(all, s)
	}
	last := &all[len(all)-1]
	if text, broken := strings.CutSuffix(last.Text, lineBreak); broken {
		last.Text = text
		a, _ := utf8.DecodeLastRuneInString(text)
		b, _ := utf8.DecodeRuneInString(s.Text)
		if !(say.Ideographic(a) && say.Ideographic(b) || fullWidth(a) || fullWidth(b)) {
			last.Text += " "
		}
	}
	if last.Style == s.Style && last.Mark == s.Mark && last.Other == s.Other && last.IsAside == s.IsAside {
		last.Text += s.Text
		return all
	}
	return append(all, s)
}

// fullWidth reports whether a rune is full-width punctuation.
func fullWidth(r rune) bool {
	return r >= 0x3000 && r <= 0x303f || r >= 0xff00 && r <= 0xff65
}

// describe returns the name of a Markdown element for an error: "an image".
func describe(n ast.Node) *say.Text {
	switch n := n.(type) {
	case *ast.Heading:
		return say.New("a heading of level %d", n.Level)
	case *ast.HTMLBlock, *ast.RawHTML:
		return say.New("HTML, or a speaker's note that is not a paragraph of its own")
	case *ast.Image:
		return say.New("an image")
	case *ast.ThematicBreak:
		return say.New("a horizontal rule")
	}
	return say.New("%s", strings.ToLower(n.Kind().String()))
}

// paragraph parses a text that must be one paragraph.
func paragraph(source string) ([]Span, error) {
	d, refused := readMarkdown(strings.TrimSpace(source))
	if refused != nil {
		return nil, refused.error
	}
	first := d.root.FirstChild()
	if first == nil || first.NextSibling() != nil || first.Kind() != ast.KindParagraph {
		return nil, say.Errorf("%q is not one paragraph", say.Excerpt(source))
	}
	spans, err := d.spans(first, Plain)
	if slices.ContainsFunc(spans, func(s Span) bool { return s.Mark != Mark{} }) {
		return nil, say.Errorf("a question and its options cannot have a mark; the text and the explanation can")
	}
	return spans, err
}

// paragraphs parses a text that can have several blocks.
func paragraphs(source string) ([]Block, error) {
	d, refused := readMarkdown(source, withTables)
	if refused != nil {
		return nil, refused.error
	}
	return collect(d.root, d.blocks)
}
