// Package texts finds the texts of the interface in the source. Only tests use it: those of the translations, and those
// that judge whether the texts are true.
package texts

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"unicode"
)

// roots has the folders with texts of the interface.
var roots = []string{"cmd", "ui", "cluster", "walkthrough", "internal"}

// calls has the functions and methods with parameters that are texts of the catalogue, and the
// positions of these parameters. The test adds functions with parameters of type say.Word.
var calls = map[string][]int{
	"T": {0}, "Within": {1}, "Plural": {1}, "say.Word": {0}, "say.Join": {1},
	"Head": {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, // the headings of a table
}

// formats has the functions and methods with a format of the catalogue, and its position.
var formats = map[string]int{
	"F": 0, "Plural": 2, "sentence": 0, "say.New": 0, "say.Errorf": 0, "say.Line": 0, "Linef": 0,
	"tell": 1, "linef": 0, // package trace
	"refuse": 0, "contradicts": 0, "omit": 1, // package node
	"replaced": 3, "reportDifference": 5, // package safety
	"errorf": 0, // package disk
}

// contexts has the fields in the table of keys that are translated with Within, and the context that they use.
var contexts = map[string]string{
	"Binding.Does": "key", "Binding.more": "key", "Binding.notInLive": "key", "KeyTexts.Does": "key", "KeyTexts.More": "key",
	"Binding.button": "button", "Binding.gesture": "button",
}

// fields has the fields that are texts of the catalogue, by the name of their struct: all fields of type
// say.Word. declaration fills it.
var fields = map[string][]field{}

type field struct {
	name     string
	position int // in literals without names
}

// Text says where the source has a text of the catalogue.
type Text struct {
	// Files are the paths of the files that have the text, from the repository's root.
	Files []string
	// Format is set if the text is a format with verbs.
	Format bool
}

// source has the texts that were found in the repository.
type source struct {
	texts map[string]*Text
	file  string
}

// Read returns every text in the source, by its key in the catalogue. repository is the path of the repository's root.
func Read(repository string) (map[string]*Text, error) {
	var paths []string
	var files []*ast.File
	err := eachFile(repository, func(path string, f *ast.File) {
		ast.Inspect(f, declaration)
		paths, files = append(paths, path), append(files, f)
	})
	if err != nil {
		return nil, err
	}
	s := &source{texts: map[string]*Text{}}
	for i, f := range files { // visit needs the declarations of all files
		s.file = paths[i]
		ast.Inspect(f, s.visit)
	}
	return s.texts, nil
}

// Within returns the key of a text that has a context, in gettext's form.
func Within(context, text string) string { return context + "\x04" + text }

// eachFile parses each file except tests. Paths are from the repository's root.
func eachFile(repository string, visit func(path string, f *ast.File)) error {
	set := token.NewFileSet()
	for _, root := range roots {
		err := fs.WalkDir(os.DirFS(repository), root, func(path string, d fs.DirEntry, err error) error {
			isSource := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") && !strings.Contains(path, "testdata")
			if err != nil || d.IsDir() || !isSource {
				return err
			}
			f, err := parser.ParseFile(set, filepath.Join(repository, path), nil, parser.SkipObjectResolution)
			if err == nil {
				visit(path, f)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// declaration adds parameters and fields of type say.Word to the tables above.
func declaration(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		for i, param := range positions(n.Type.Params) {
			if more, ok := param.Type.(*ast.Ellipsis); ok && isWord(more.Elt) {
				calls[n.Name.Name] = append(calls[n.Name.Name], i, i+1, i+2)
			} else if isWord(param.Type) {
				calls[n.Name.Name] = append(calls[n.Name.Name], i)
			}
		}
	case *ast.TypeSpec:
		if s, ok := n.Type.(*ast.StructType); ok {
			for i, f := range positions(s.Fields) {
				if isWord(f.Type) {
					fields[n.Name.Name] = append(fields[n.Name.Name], field{f.Names[0].Name, i})
				}
			}
		}
	}
	return true
}

// positions returns the fields or parameters of a list, with at most one name each.
func positions(list *ast.FieldList) (all []*ast.Field) {
	for _, f := range list.List {
		if len(f.Names) == 0 {
			all = append(all, f)
		}
		for _, name := range f.Names {
			all = append(all, &ast.Field{Names: []*ast.Ident{name}, Type: f.Type})
		}
	}
	return all
}

// isWord reports whether a type is say.Word. It is true for every type Word of another package.
func isWord(e ast.Expr) bool {
	sel, ok := e.(*ast.SelectorExpr)
	return ok && sel.Sel.Name == "Word"
}

// visit adds the texts of a node of the syntax tree.
func (s *source) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.ValueSpec:
		if isWord(n.Type) {
			s.words(n.Values...)
		}
	case *ast.CallExpr:
		s.call(n)
	case *ast.Field:
		isShown := strings.HasPrefix(s.file, "cluster/record/") || strings.HasPrefix(s.file, "cluster/condition/") // by the inspector, or by the help
		if n.Tag != nil && isShown {
			tag, _ := literal(n.Tag)
			s.add(reflect.StructTag(tag).Get("doc"), false)
		}
	case *ast.CompositeLit:
		s.literal(n.Type, n)
	}
	return true
}

// call adds the texts in the arguments of a call.
func (s *source) call(c *ast.CallExpr) {
	name := nameOf(c.Fun)
	if i, ok := formats[name]; ok && i < len(c.Args) {
		if text, ok := literal(c.Args[i]); ok {
			s.add(text, true)
		}
	}
	context := ""
	if name == "Within" {
		context, _ = literal(c.Args[0])
	}
	for _, i := range calls[name] {
		if i >= len(c.Args) {
			continue
		}
		text, ok := literal(c.Args[i])
		if ok && context != "" && text != "" {
			text = Within(context, text)
		}
		s.add(text, false)
	}
}

// literal adds the texts in a literal of type of. Literals in a slice, an array or a map may have
// no type of their own.
func (s *source) literal(of ast.Expr, c *ast.CompositeLit) {
	switch of := of.(type) {
	case *ast.ArrayType:
		s.elements(of.Elt, c)
	case *ast.MapType:
		s.elements(of.Value, c)
		for _, e := range c.Elts {
			if isWord(of.Key) {
				s.words(e.(*ast.KeyValueExpr).Key)
			}
		}
	case *ast.StarExpr:
		s.literal(of.X, c)
	case *ast.Ident:
		s.structLiteral(of.Name, c)
	case *ast.SelectorExpr:
		s.structLiteral(of.Sel.Name, c)
	}
}

// elements adds the texts in a literal of a slice, an array or a map. of is the type of its elements.
func (s *source) elements(of ast.Expr, c *ast.CompositeLit) {
	for _, e := range c.Elts {
		if kv, ok := e.(*ast.KeyValueExpr); ok {
			e = kv.Value
		}
		if inner, ok := e.(*ast.CompositeLit); ok && inner.Type == nil {
			s.literal(of, inner)
		} else if isWord(of) {
			s.words(e)
		}
	}
}

// words adds constants of type say.Word. Constants without letters are symbols.
func (s *source) words(es ...ast.Expr) {
	for _, e := range es {
		if text, ok := literal(e); ok && strings.ContainsFunc(text, unicode.IsLetter) {
			s.add(text, false)
		}
	}
}

// structLiteral adds the texts in a literal of a struct.
func (s *source) structLiteral(name string, c *ast.CompositeLit) {
	for i, e := range c.Elts {
		kv, named := e.(*ast.KeyValueExpr)
		if named {
			s.addWithin(contexts[name+"."+nameOf(kv.Key)], kv.Value)
		}
		for _, f := range fields[name] {
			value := e
			if named {
				value = kv.Value
				if id, ok := kv.Key.(*ast.Ident); !ok || id.Name != f.name {
					continue
				}
			} else if i != f.position {
				continue
			}
			if text, ok := literal(value); ok {
				s.add(text, false)
			}
		}
	}
}

// addWithin adds a string literal with its context. It does nothing without a context.
func (s *source) addWithin(context string, e ast.Expr) {
	if text, _ := literal(e); text != "" && context != "" {
		s.add(Within(context, text), false)
	}
}

// add adds a text that the current file has.
func (s *source) add(english string, format bool) {
	if english == "" {
		return
	}
	t := s.texts[english]
	if t == nil {
		t = &Text{}
		s.texts[english] = t
	}
	if !slices.Contains(t.Files, s.file) {
		t.Files = append(t.Files, s.file)
	}
	t.Format = t.Format || format
}

// nameOf returns the name of a function or method, with "say." before those of package say.
func nameOf(fun ast.Expr) string {
	switch fun := fun.(type) {
	case *ast.Ident:
		return fun.Name
	case *ast.SelectorExpr:
		if x, ok := fun.X.(*ast.Ident); ok && x.Name == "say" {
			return "say." + fun.Sel.Name
		}
		return fun.Sel.Name
	}
	return ""
}

// literal returns the text of a string literal, or of several that are joined with +.
func literal(e ast.Expr) (string, bool) {
	switch e := e.(type) {
	case *ast.BasicLit:
		if e.Kind != token.STRING {
			return "", false
		}
		return constant.StringVal(constant.MakeFromLiteral(e.Value, e.Kind, 0)), true
	case *ast.BinaryExpr:
		a, left := literal(e.X)
		b, right := literal(e.Y)
		return a + b, left && right && e.Op == token.ADD
	case *ast.ParenExpr:
		return literal(e.X)
	}
	return "", false
}
