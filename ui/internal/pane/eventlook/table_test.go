package eventlook

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/truth/texts"
	"raftviz/ui/lang"
)

const repository = "../../../.."

// word finds what needs a translation in a format.
var word = regexp.MustCompile(`[a-z]{2}`)

// TestEveryKindOfEventIsComplete names all that a new kind of event lacks.
func TestEveryKindOfEventIsComplete(t *testing.T) {
	reference, err := os.ReadFile(repository + "/docs/json.md")
	if err != nil {
		t.Fatal(err)
	}
	for kind := range view.EventKind(view.NumEventKinds()) {
		if kind.String() == "" {
			t.Errorf("event %d needs a row in cluster/view/words.go", kind)
		} else if !strings.Contains(string(reference), "- `"+kind.String()+"`") {
			t.Errorf("docs/json.md lacks the event %q: run go test ./cluster/record -run TestDocs -update", kind)
		}
		if int(kind) >= len(looks) || looks[kind].glyph == nil || looks[kind].sign == nil || looks[kind].pace == nil {
			t.Errorf("event %d %q needs a whole row in ui/internal/pane/eventlook/table.go", kind, kind)
		} else if _, ok := glossary.Of(TermOf(kind)); !ok {
			t.Errorf("ui/internal/glossary/terms.go lacks the term %q of the event %q", TermOf(kind), kind)
		}
	}

	all, err := texts.Read(repository)
	if err != nil {
		t.Fatal(err)
	}
	lang.Untranslated = func(text string) { t.Errorf("ui/lang/zh_CN.po lacks a translation of %q", text) }
	defer func() { lang.Untranslated = nil }()
	for english, text := range all {
		if slices.Contains(text.Files, "cluster/view/words.go") && word.MatchString(english) {
			lang.Chinese.T(english)
		}
	}
}
