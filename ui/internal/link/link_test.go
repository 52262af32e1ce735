package link

import (
	"html"
	"net/url"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

const storedSession = "v=1&step=40&view=logs&node=2&session=eJxLziktLkktUsjLT0kttjVWKE5NTbE15CrNK8nMUchJTUwByinaKhhwFZSWKFQoGHIVp5aU5KRyAQAn8xJd"

const storedLesson = "v=2&step=2&markdown=eJxTVlZwVCguSS0AAAnEAoQ"

const storedWithName = "v=3&name=eJwLVHNUMAQAA2YBCg&step=2&markdown=eJxTVlZwVCguSS0AAAnEAoQ"

// stored has links of the formats 1 to 3. Users have such links, so never change them.
var stored = map[string]Link{
	"v=1&lesson=election":              {Lesson: "election", Step: NoStep},
	"v=1&lesson=election&step=3&ran=1": {Lesson: "election", Step: 3, Ran: true},
	"example=send-before-save&v=1":     {Example: "send-before-save", Step: NoStep},
	storedSession:                      {Session: "cluster nodes=3 seed=1\nuntil leader != 0\nput x 1\nsettle\n", Step: 40, View: "logs", Node: 2},
	storedLesson:                       {Markdown: "## A step", Step: 2},
	storedWithName:                     {Markdown: "## A step", Name: "Q&A 1", Step: 2},
}

func TestStoredLinksKeepTheirMeaning(t *testing.T) {
	for fragment, want := range stored {
		if got, err := Parse(fragment); got != want || err != nil {
			t.Errorf("%s: %#v, %v", fragment, got, err)
		}
	}
}

// changes has what chats, mail programs and Markdown do to a fragment.
var changes = map[string]func(string) string{
	"nothing":          func(f string) string { return f },
	"entities":         html.EscapeString,
	"entities twice":   func(f string) string { return html.EscapeString(html.EscapeString(f)) },
	"escaped":          url.QueryEscape,
	"escaped twice":    func(f string) string { return url.QueryEscape(url.QueryEscape(f)) },
	"escaped entities": func(f string) string { return url.QueryEscape(html.EscapeString(f)) },
	"tracked":          func(f string) string { return f + "&utm_source=chat&utm_medium=a%20b" },
	"a query":          func(f string) string { return f + "?utm_source=chat" },
}

var endings = []string{"", ".", ")", ",", ">", "。", "%20", "%E3%80%82", "%3E", ").", "?", "**"}

func TestALinkSurvivesAChat(t *testing.T) {
	for fragment, want := range stored {
		for name, change := range changes {
			for _, end := range endings {
				if got, err := Parse(change(fragment) + end); got != want || err != nil {
					t.Errorf("%s, %s, with %q: %#v, %v", fragment, name, end, got, err)
				}
			}
		}
	}
}

func TestAPackedTextThatIsCutOffIsRefused(t *testing.T) {
	for _, whole := range []string{storedSession, storedLesson} {
		for n := range len(whole) {
			for _, end := range append(endings, "...", "…") {
				if _, err := Parse(whole[:n] + end); err == nil {
					t.Errorf("%s is accepted", whole[:n]+end)
				}
			}
		}
	}
}

func TestFragmentNeedsATextThatIsOneLink(t *testing.T) {
	for text, want := range map[string]string{
		"https://example.org/#v=1":            "v=1",
		" <https://example.org/?a=b#v=1>\n":   "v=1>",
		"[a lesson](http://example.org/#v=1)": "v=1)",
		"file:///raftviz.html%23v%3D1":        "v%3D1",
		"put x https://example.org/#v=1":      "",
		"https://example.org/":                "",
		"logs#1":                              "",
	} {
		if got, ok := Fragment(text); got != want || ok != (want != "") {
			t.Errorf("%q: got %q, %t; want %q", text, got, ok, want)
		}
	}
}

func TestTheUnpackedSizeIsLimited(t *testing.T) {
	for _, size := range []int{MaxText, MaxText + 1, 100 * MaxText} {
		if _, err := Parse(Link{Session: strings.Repeat("#", size)}.String()); (err == nil) != (size == MaxText) {
			t.Errorf("%d bytes: %v", size, err)
		}
	}
}

func FuzzParse(f *testing.F) {
	for fragment := range stored {
		f.Add(fragment)
	}
	f.Add("v=%1b[2J&%0a=1")
	f.Fuzz(func(t *testing.T, fragment string) {
		l, err := Parse(fragment)
		if err != nil {
			if text := err.Error(); text != say.Printable(text) || strings.Contains(text, "\n") || len(text) > 400 {
				t.Fatalf("the error is not one short line: %q", text)
			}
		} else if again, err := Parse(l.String()); again != l && len(l.String()) <= maxFragment {
			t.Fatalf("%#v comes back as %#v, %v", l, again, err)
		}
	})
}
