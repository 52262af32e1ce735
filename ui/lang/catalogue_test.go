package lang

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	source "raftviz/ui/internal/truth/texts"
)

var update = flag.Bool("update", false, "rewrite zh_CN.po: sort it, add missing texts, remove unused ones")

const catalogueFile = "zh_CN.po"

// TestTheCatalogueFitsTheSource compares the catalogue with the texts in the source. A text
// without a translation is not an error, because it appears in English. With -v, the test lists these
// texts.
func TestTheCatalogueFitsTheSource(t *testing.T) {
	texts, err := source.Read("../..")
	if len(texts) == 0 || err != nil {
		t.Fatalf("the source has %d texts; error: %v", len(texts), err)
	}
	known := catalogue(chinese)
	if *update {
		if err := os.WriteFile(catalogueFile, write(texts, known), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for english, text := range texts {
		translation, ok := known[english]
		switch {
		case !ok && isSameInEachLanguage(english):
		case !ok && !hasWords(english):
			t.Errorf("%s: %q needs Chinese punctuation", text.Files[0], english)
		case !ok || strings.TrimSpace(translation) == "":
			t.Logf("%s: %q is not translated", text.Files[0], english)
		case text.Format && !sameVerbs(english, translation):
			t.Errorf("%s: %q and %q do not have the same verbs", text.Files[0], english, translation)
		}
	}
	for english := range known {
		if texts[english] == nil {
			t.Logf("%s has %q, which the source no longer has; go test ./ui/lang -update removes it", catalogueFile, english)
		}
	}
}

// sameVerbs reports whether a translation has the same verbs. A translation with numbered
// arguments may omit some, like the s of an English plural.
func sameVerbs(english, translation string) bool {
	a, b := verbsOf(english), verbsOf(translation)
	if strings.Contains(translation, "%[") {
		maps.DeleteFunc(a, func(i int, _ string) bool { _, used := b[i]; return !used })
	}
	return maps.Equal(a, b)
}

func TestVerbsAreCompared(t *testing.T) {
	for _, tt := range []struct {
		english, translation string
		same                 bool
	}{
		{"step %d of %d", "第 %d 步，共 %d 步", true},
		{"%d of %s", "%[2]s 的 %[1]d", true},
		{"%d of %s", "%s 的 %d", false},
		{"%d of %s", "%d", false},
		{"100%% of %-5d", "%d 的 100%%", true},
		{"%d entr%s", "%[1]d 个条目", true},
	} {
		if sameVerbs(tt.english, tt.translation) != tt.same {
			t.Errorf("%q and %q have the same verbs: %v, want %v", tt.english, tt.translation, !tt.same, tt.same)
		}
	}
}

// write returns the catalogue as a PO file. It is ordered by the first file that has the text.
func write(texts map[string]*source.Text, known map[string]string) []byte {
	var b strings.Builder
	b.WriteString("# raftviz in Simplified Chinese. The English texts are in the source.\n" +
		"# go test ./ui/lang -update adds new texts, and removes those that the source no longer has.\n" +
		"msgid \"\"\nmsgstr \"\"\n\"Content-Type: text/plain; charset=UTF-8\\n\"\n\"Language: zh_CN\\n\"\n\"Plural-Forms: nplurals=1; plural=0;\\n\"\n")
	all := slices.SortedFunc(maps.Keys(texts), func(x, y string) int {
		if c := strings.Compare(texts[x].Files[0], texts[y].Files[0]); c != 0 {
			return c
		}
		return strings.Compare(x, y)
	})
	for _, english := range all {
		if known[english] == "" && isSameInEachLanguage(english) {
			continue
		}
		b.WriteString("\n#: " + strings.Join(texts[english].Files, " ") + "\n")
		id := english
		if context, text, ok := strings.Cut(english, within("", "")); ok {
			b.WriteString("msgctxt " + strconv.Quote(context) + "\n")
			id = text
		}
		b.WriteString("msgid " + strconv.Quote(id) + "\nmsgstr " + strconv.Quote(known[english]) + "\n")
	}
	return []byte(b.String())
}

var (
	verb    = regexp.MustCompile(`%[-+# 0-9.]*(\[\d+\])?[a-zA-Z%]`)
	letters = regexp.MustCompile(`[a-zA-Z]{2}`)
)

func hasWords(english string) bool { return letters.MatchString(verb.ReplaceAllString(english, "")) }

// isSameInEachLanguage reports whether a text has neither words, nor a colon or a semicolon between two texts.
func isSameInEachLanguage(english string) bool {
	return !hasWords(english) && !strings.Contains(english, ": %") && !strings.Contains(english, "; %")
}

// verbsOf returns the verbs of a format by the positions of their arguments.
func verbsOf(format string) map[int]string {
	verbs, next := map[int]string{}, 0
	for i := 0; i < len(format); i++ {
		if format[i] != '%' {
			continue
		}
		i++
		for i < len(format) && strings.ContainsRune("+-# 0123456789.", rune(format[i])) {
			i++
		}
		if i < len(format) && format[i] == '[' {
			_, _ = fmt.Sscanf(format[i:], "[%d]", &next)
			next--
			i += strings.IndexByte(format[i:], ']') + 1
		}
		if i < len(format) && format[i] != '%' {
			verbs[next] = format[i : i+1]
			next++
		}
	}
	return verbs
}
