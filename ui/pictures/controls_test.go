package pictures

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode"
)

// lessonWithControls has a control character in each text that can have one. @ stands for some of them.
const lessonWithControls = `+++
title = "Week \u001b[31m7\r\n# \u0000\u009b\u202e"
lang = "en"
minutes = 1
+++
## Step @

Text @ **strong @**

- item @

| head @ |
|---|
| cell @ |

~~~question
Question @
- right @ :: true
- wrong @ :: false
~~~

~~~raft view=kv
until leader != 0
http PUT /a%1Bb 1
put k` + "\u202e" + ` 1
settle
show kv
~~~

## Task

~~~task
Task @
student
# goal @
expect !node(1).up
hint: hint @
solution:
crash 1
~~~

Done &#27;.
`

func TestAHandoutShowsControlCharactersAsText(t *testing.T) {
	t.Parallel()
	l := parse(t, strings.NewReplacer("@", "\x1b\a\u009b\u202e", "~~~", "```").Replace(lessonWithControls))
	l.Name = "my (1)\x1b"
	dir := t.TempDir()
	if err := (Picture{Width: 100, Height: 30}).ExportLesson(t.Context(), l, true, true, dir); err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{"handout": export(t, l, true), "worksheet": export(t, l, false)}
	files, _ := os.ReadDir(dir)
	for _, f := range files {
		text, _ := os.ReadFile(filepath.Join(dir, f.Name()))
		texts[filepath.Ext(f.Name())] += string(text)
	}
	isObeyed := func(r rune) bool { return r != '\n' && r != '\t' && unicode.In(r, unicode.Cc, unicode.Bidi_Control) }
	for format, text := range texts {
		if i := strings.IndexFunc(text, isObeyed); i >= 0 {
			t.Errorf("%s has %q", format, text[max(i-20, 0):i+3])
		}
		if format != ".svg" && !strings.Contains(text, `\x1b`) {
			t.Errorf("%s does not show the escape character", format)
		}
	}
	if text := texts[".md"]; strings.Contains(text, "\n# ") || strings.Contains(text, "&#27;") || !strings.Contains(text, "](my%20%281%29%1B-01.svg)") {
		t.Errorf("a title, an entity or a link is broken:\n%q", text)
	}
}
