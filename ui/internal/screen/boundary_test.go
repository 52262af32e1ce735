package screen

import (
	"go/ast"
	gobuild "go/build"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"testing"
)

// ofTeaching matches the files of lessons and classes. All other files are the lab's.
var ofTeaching = regexp.MustCompile(`^(lesson.*|task.*|follow|guest|hall|handin|handout|presenter|published|seat|stage)\.go$`)

// openers are the names from those files that the lab may use.
var openers = []string{
	"runWalk", "openCourse", "openLinkedLesson", "openLinkedMarkdown",
	"currentLesson", "lessonNames", // the lessons that these can open
	"Walk", "Hall", "follows", "model", "presenter", "hall", // Options chooses the first mode and the role
}

func TestTheLabOnlyOpensLessonsAndClasses(t *testing.T) {
	t.Parallel()
	set, used := token.NewFileSet(), map[string]bool{}
	for _, goos := range []string{"linux", "js"} {
		for use, object := range usesInPackage(t, set, goos) {
			from, to := set.Position(use.Pos()), set.Position(object.Pos())
			if ofTeaching.MatchString(from.Filename) || !ofTeaching.MatchString(to.Filename) {
				continue
			}
			used[use.Name] = true
			if !slices.Contains(openers, use.Name) {
				t.Errorf("%v uses %s of %s; ask the mode or the role instead", from, use.Name, to.Filename)
			}
		}
	}
	for _, name := range openers {
		if !used[name] {
			t.Errorf("the lab does not use %s; remove it from the openers", name)
		}
	}
}

// usesInPackage resolves the names in this package. It loads no imports, which would take seconds, and so ignores type errors.
func usesInPackage(t *testing.T, set *token.FileSet, goos string) map[*ast.Ident]types.Object {
	context := gobuild.Default
	context.GOOS = goos
	dir, err := context.ImportDir(".", 0)
	if err != nil {
		t.Fatal(err)
	}
	var files []*ast.File
	for _, name := range dir.GoFiles {
		f, err := parser.ParseFile(set, name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, f)
	}
	info := &types.Info{Uses: map[*ast.Ident]types.Object{}}
	checker := types.Config{Error: func(error) {}}
	_, _ = checker.Check("ui", set, files, info)
	return info.Uses
}
