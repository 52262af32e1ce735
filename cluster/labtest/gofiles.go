package labtest

import (
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"io/fs"
	"slices"
	"strings"
)

// JoinGoFiles returns the Go files of a main package as one file, without its tests. It panics if a file is not valid.
func JoinGoFiles(files fs.FS) string {
	var head, bodies string
	var standard, others []string
	for _, name := range orPanic(fs.Glob(files, "*.go")) {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		source := string(orPanic(fs.ReadFile(files, name)))
		file := orPanic(parser.ParseFile(token.NewFileSet(), name, source, parser.ImportsOnly))
		between := func(from, to token.Pos) string { return source[from-file.FileStart : to-file.FileStart] }

		for _, spec := range file.Imports {
			if line := between(spec.Pos(), spec.End()); isStandard(spec) {
				standard = append(standard, line)
			} else {
				others = append(others, line)
			}
		}
		comment, afterImports := between(file.FileStart, file.Package), between(file.Decls[len(file.Decls)-1].End(), file.FileEnd)
		if name == "main.go" {
			head, bodies = comment, afterImports+bodies
		} else {
			bodies += "\n// " + name + "\n\n" + comment + afterImports
		}
	}
	imports := strings.Join(slices.Concat(standard, []string{""}, others), "\n") // format sorts them, and drops repeated ones
	return string(orPanic(format.Source([]byte(head + "package main\n\nimport (\n" + imports + "\n)\n" + bodies))))
}

func isStandard(spec *ast.ImportSpec) bool { return !strings.Contains(spec.Path.Value, ".") }

func orPanic[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
