package raftexample

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"raftviz/ui/lang"
)

var update = flag.Bool("update", false, "write the reference in docs/raftexample.md and docs/raftexample.zh.md again")

const renew = "go test ./ui/internal/code/raftexample -run TestDocs -update"

// referenceMark ends the part of a page that is written by hand.
const referenceMark = "<!-- The rest of this page is generated from ui/internal/code/raftexample: " + renew + " -->\n"

// page is a page with its words for the tables.
type page struct {
	file string
	in   lang.Language
	// words translates the titles of sections and columns. It is nil for English.
	words map[string]string
}

var pages = []page{
	{"../../../../docs/raftexample.md", lang.English, nil},
	{"../../../../docs/raftexample.zh.md", lang.Chinese, map[string]string{
		"Channels": "channel", "Types and fields": "类型和字段", "Calls into etcd's packages": "对 etcd 各个包的调用",
		"Types of entries and changes": "条目和成员变更的类型",

		"name": "名字", "what it does": "作用", "written by": "写入方", "read by": "读取方", "try": "动手试试",
	}},
}

func (p page) word(english string) string {
	if word, ok := p.words[english]; ok {
		return word
	}
	return english
}

// quoted puts each item of a list in backquotes.
func quoted(list string) string {
	if list == "" {
		return ""
	}
	return "`" + strings.ReplaceAll(list, ", ", "`, `") + "`"
}

func (p page) reference() string {
	var b strings.Builder
	row := func(cells ...string) { fmt.Fprintf(&b, "| %s |\n", strings.Join(cells, " | ")) }
	for _, s := range Sections {
		fmt.Fprintf(&b, "\n### %s\n\n", p.word(s.Title))
		hasData := s.Names[0].Writers != ""
		if hasData {
			row(p.word("name"), p.word("what it does"), p.word("written by"), p.word("read by"), p.word("try"))
			b.WriteString("|---|---|---|---|---|\n")
		} else {
			row(p.word("name"), p.word("what it does"), p.word("try"))
			b.WriteString("|---|---|---|\n")
		}
		for _, id := range s.Names {
			name := "`" + id.Name + "`"
			if id.Versions != "" {
				name += " (" + id.Versions + ")"
			}
			if hasData {
				row(name, p.in.Say(id.Does), quoted(id.Writers), quoted(id.Readers), quoted(id.Try))
			} else {
				row(name, p.in.Say(id.Does), quoted(id.Try))
			}
		}
	}
	return b.String()
}

func TestDocsMatchTheNames(t *testing.T) {
	for _, p := range pages {
		text, err := os.ReadFile(p.file)
		manual, got, found := strings.Cut(string(text), referenceMark)
		if err != nil || !found {
			t.Fatalf("%s has no generated part (error: %v)", p.file, err)
		}
		switch want := p.reference(); {
		case *update:
			if err := os.WriteFile(p.file, []byte(manual+referenceMark+want), 0o644); err != nil {
				t.Fatal(err)
			}
		case got != want:
			t.Errorf("%s differs from the names or their translations; renew it with: %s", p.file, renew)
		}
	}
}
