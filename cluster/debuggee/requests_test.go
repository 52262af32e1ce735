package debuggee

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

func TestTheRequestsAreDeclaredOrGuessed(t *testing.T) {
	t.Parallel()
	evidence := &view.Source{File: "main.go", Line: 7}
	tests := []struct {
		put, read string
		named     *view.Source
		// want has Put, PlainPut, Read and Get for the key "a b" and the value "1&2".
		want    string
		guesses int
	}{
		{want: "- | PUT /a%20b 1&2 | - | GET /a%20b"},
		{named: evidence, guesses: 2,
			want: "PUT /a%20b?wait=commit 1&2 | PUT /a%20b 1&2 | GET /a%20b?consistency=linearizable | GET /a%20b"},
		{put: "none", read: "none", named: evidence, want: "- | PUT /a%20b 1&2 | - | GET /a%20b"},
		{read: "GET /kv/{key}", want: "- | PUT /kv/a%20b 1&2 | GET /kv/a%20b | GET /kv/a%20b"},
		{put: "PUT /kv/{key}?sync=1", named: evidence, guesses: 1,
			want: "PUT /kv/a%20b?sync=1 1&2 | PUT /kv/a%20b 1&2 | GET /kv/a%20b?consistency=linearizable | GET /kv/a%20b"},
		{put: "GET /set?k={key}&v={value}", read: "GET /get?k={key}",
			want: "GET /set?k=a+b&v=1%262 | GET /set?k=a+b&v=1%262 | GET /get?k=a+b | GET /get?k=a+b"},
		{put: `POST /set {"{key}": "{value}"}`, want: `POST /set {"a b": "1&2"} | POST /set {"a b": "1&2"} | - | GET /a%20b`},
	}
	for _, tt := range tests {
		declared, err := Declare(tt.put, tt.read)
		if err != nil {
			t.Fatal(err)
		}
		r := (&Program{Source: Source{WaitNamed: tt.named, ReadNamed: tt.named}, Declared: declared}).Requests()
		var forms []string
		for _, f := range []Form{r.Put, r.PlainPut, r.Read, r.Get} {
			filled, text := f.Fill("a b", "1&2"), "-"
			if f.Exists() {
				text = strings.TrimSpace(filled.String() + " " + filled.Body)
			}
			forms = append(forms, text)
		}
		if got := strings.Join(forms, " | "); got != tt.want {
			t.Errorf("--put %q --read %q:\n got %s\nwant %s", tt.put, tt.read, got, tt.want)
		}
		if got := strings.Count(fmt.Sprint(r.Guesses()), "main.go:7"); got != tt.guesses || len(r.Guesses()) != got {
			t.Errorf("--put %q --read %q: the guesses are %v", tt.put, tt.read, r.Guesses())
		}
	}
}

func TestABodyIsEscapedAsItsKindNeeds(t *testing.T) {
	t.Parallel()
	for body, want := range map[string]string{
		"{value}":           ` "a" b`,
		"{key} is {value}":  ` k is "a" b`,
		`{"v": "{value}"}`:  `application/json {"v": "\"a\" b"}`,
		"k={key}&v={value}": "application/x-www-form-urlencoded k=k&v=%22a%22+b",
	} {
		if r := (Form{"POST", "/", body}).Fill("k", `"a" b`); r.ContentType+" "+r.Body != want {
			t.Errorf("%s: got %s %s, want %s", body, r.ContentType, r.Body, want)
		}
	}
}

func TestFlagsDeclareTheSameAgain(t *testing.T) {
	t.Parallel()
	for _, put := range []string{"none", "PUT /{key}", "POST /set {key} is {value}", "GET /set/{key}/{value}"} {
		d, err := Declare(put, "")
		if got := d.Flags(); err != nil || len(got) != 2 || got[0] != "--put" || got[1] != put {
			t.Errorf("%s: the flags are %q, and the error is %v", put, got, err)
		}
	}
}

func TestABadRequestGetsOneLine(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ put, read, want string }{
		{put: "/{key}", want: `--put: "/{key}" is not METHOD /PATH [BODY]; allowed are`},
		{put: "PUT http://localhost/{key}", want: "is not METHOD /PATH"},
		{put: "PUT @localhost/{key}", want: "is not METHOD /PATH"},
		{put: "PUT /a\n/{key}", want: "is not METHOD /PATH"},
		{put: "PUT /kv", want: "the request lacks {key}"},
		{put: "PUT /{key} 1", want: "the request lacks {value}"},
		{put: "PUT /{Key}", want: "the placeholder {Key} is unknown"},
		{put: "PUT /%zz/{key}", want: "is not valid"},
		{read: "GET /{key}/{value}", want: "--read: the placeholder {value} is unknown"},
	} {
		if _, err := Declare(tt.put, tt.read); err == nil || !strings.Contains(err.Error(), tt.want) || strings.Contains(err.Error(), "\n") {
			t.Errorf("%+v: the error is %v", tt, err)
		}
	}
}
