package walkthrough

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	tableast "github.com/yuin/goldmark/extension/ast"
	gm "github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
)

// Cell is a cell of a table.
type Cell struct {
	Spans []Span
	// Right is set if its column is aligned at the right.
	Right bool
}

// withTables makes the parser read tables, as GitHub writes them. It runs after goldmark's default transformer.
var withTables = util.Prioritized(tables{}, 200)

// tables turns paragraphs into tables. goldmark fills short rows with empty cells, so a few bytes could need much
// memory. A paragraph with more cells than bytes therefore stays a paragraph.
type tables struct{}

func (tables) Transform(p *ast.Paragraph, r text.Reader, c gm.Context) {
	source, columns := p.Lines().Value(r.Source()), 0
	for line := range bytes.Lines(source) {
		columns = max(columns, bytes.Count(line, []byte("|"))+1)
	}
	if columns > 1 && columns*p.Lines().Len() <= len(source) {
		extension.NewTableParagraphTransformer().Transform(p, r, c)
	}
}

// table returns the block for a table.
func (d document) table(t *tableast.Table) (b Block, err error) {
	b.Kind = Table
	b.Rows, err = collect(t, func(row ast.Node) ([][]Cell, error) {
		cells, err := collect(row, d.cell)
		return [][]Cell{cells}, err
	})
	for _, row := range b.Rows {
		for _, c := range row {
			b.Spans = append(append(b.Spans, c.Spans...), Span{Text: " | "})
		}
	}
	return b, err
}

func (d document) cell(n ast.Node) ([]Cell, error) {
	spans, err := d.spans(n, Plain)
	for i := range spans {
		spans[i].Text = strings.ReplaceAll(spans[i].Text, `\|`, "|")
	}
	return []Cell{{spans, n.(*tableast.TableCell).Alignment == tableast.AlignRight}}, err
}

// writeTable writes the rows of a table as Markdown.
func writeTable(b *strings.Builder, rows [][]Cell) {
	for i, row := range rows {
		rule := "|"
		for _, c := range row {
			fmt.Fprintf(b, "| %s ", strings.ReplaceAll(markdown(c.Spans), "|", `\|`))
			if c.Right {
				rule += "--:|"
			} else {
				rule += "---|"
			}
		}
		b.WriteString("|\n")
		if i == 0 {
			b.WriteString(rule + "\n")
		}
	}
}
