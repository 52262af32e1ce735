package walkthrough

import (
	"github.com/yuin/goldmark/ast"
	gm "github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"raftviz/cluster/say"
)

// The time that goldmark needs grows with the square of the nesting, and of the size of a paragraph. A screen of 80×24
// characters shows much less than these limits.
const (
	maxNesting        = 20
	maxParagraphBytes = 8 << 10
)

// pastLimit is the error for Markdown that is past a limit.
type pastLimit struct {
	error
	// line is the line in the Markdown text, from 1.
	line int
}

// parseWithinLimits parses Markdown as goldmark's default parser does, with more paragraph transformers. It stops at the
// first block that is past a limit.
func parseWithinLimits(source []byte, more ...util.PrioritizedValue) (root ast.Node, refused *pastLimit) {
	defer func() {
		r := recover()
		if refused, _ = r.(*pastLimit); r != nil && refused == nil {
			panic(r)
		}
	}()
	blocks := gm.DefaultBlockParsers()
	for i := range blocks {
		blocks[i].Value = limited{blocks[i].Value.(gm.BlockParser)}
	}
	p := gm.NewParser(
		gm.WithBlockParsers(blocks...),
		gm.WithInlineParsers(gm.DefaultInlineParsers()...),
		gm.WithParagraphTransformers(append(gm.DefaultParagraphTransformers(), more...)...),
	)
	return p.Parse(text.NewReader(source)), nil
}

// limited parses a kind of block, and checks the limits. It panics with a *pastLimit, because goldmark's parsers
// cannot return an error.
type limited struct{ gm.BlockParser }

func (l limited) Open(parent ast.Node, r text.Reader, c gm.Context) (ast.Node, gm.State) {
	n, state := l.BlockParser.Open(parent, r, c)
	if n == nil {
		return nil, state
	}
	if nesting(parent) > maxNesting {
		refuse(r, say.Errorf("lists and quotes are nested too deeply; allowed are %d levels", maxNesting))
	}
	checkSize(n, r)
	return n, state
}

func (l limited) Continue(n ast.Node, r text.Reader, c gm.Context) gm.State {
	state := l.BlockParser.Continue(n, r, c)
	checkSize(n, r)
	return state
}

// nesting returns the number of list items and quotes around a block, including the block.
func nesting(n ast.Node) (levels int) {
	for ; n != nil; n = n.Parent() {
		if n.Kind() == ast.KindListItem || n.Kind() == ast.KindBlockquote {
			levels++
		}
	}
	return levels
}

// checkSize refuses a paragraph or a heading that is too long. Code and HTML have no limit.
func checkSize(n ast.Node, r text.Reader) {
	lines := n.Lines()
	if n.IsRaw() || lines.Len() == 0 {
		return
	}
	if lines.At(lines.Len()-1).Stop-lines.At(0).Start > maxParagraphBytes {
		refuse(r, say.Errorf("the paragraph is too long; allowed are %d KiB", maxParagraphBytes>>10))
	}
}

func refuse(r text.Reader, err error) {
	line, _ := r.Position()
	panic(&pastLimit{err, line + 1})
}
