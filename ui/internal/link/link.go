// Package link reads and writes the fragments of links to raftviz's page. Users store links, so a released format
// never changes. docs/web.md describes it.
package link

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

const (
	// MaxText is the maximum unpacked size of a session or a lesson in bytes.
	MaxText = 64 << 10
	// maxFragment has room for a text that cannot be compressed.
	maxFragment = 100_000
	// NoStep is the Step of a link that names none.
	NoStep = -1
)

// Link says what the screen shows. Exactly one of Lesson, Example, Session and Markdown is set.
type Link struct {
	// Lesson and Example are names. Session is a script, and Markdown the text of a lesson.
	Lesson, Example, Session, Markdown string
	// Name is the name of the lesson in Markdown, on which the order of its answers depends. It can be "".
	Name string
	// Step is a step of the lesson, from 1, or of the session's cluster, from 0.
	Step int
	// Ran is set if the commands of the lesson's step have run.
	Ran bool
	// View and Node are the view and the selected node of a session. The zero values are the defaults.
	View string
	Node int
}

// String returns the fragment without "#", in the newest format. A packed text comes last, so that
// its checksum detects a link that was cut off.
func (l Link) String() string {
	text := "v=3"
	if l.Name != "" {
		text += "&name=" + pack(l.Name) // chats would change some characters
	}
	add := func(present bool, name string, value any) {
		if present {
			text += "&" + name + "=" + url.QueryEscape(fmt.Sprint(value))
		}
	}
	add(l.Lesson != "", "lesson", l.Lesson)
	add(l.Example != "", "example", l.Example)
	add(l.Step != NoStep, "step", l.Step)
	add(l.Ran, "ran", 1)
	add(l.View != "", "view", l.View)
	add(l.Node != 0, "node", l.Node)
	if packed := l.Session + l.Markdown; packed != "" {
		add(l.Session != "", "session", pack(packed))
		add(l.Markdown != "", "markdown", pack(packed))
	}
	return text
}

// kind is the field that says what a link opens.
type kind struct {
	name string
	// since is the first format that has it, and others are the fields that can come with it.
	since  string
	others []string
}

var (
	formats = []string{"1", "2", "3"}
	kinds   = []kind{
		{"lesson", "1", []string{"step", "ran"}},
		{"example", "1", nil},
		{"session", "1", []string{"step", "view", "node"}},
		{"markdown", "2", []string{"step", "ran", "name"}},
	}
)

// Parse reads an untrusted fragment without "#". The caller checks the names, the step and the commands.
func Parse(fragment string) (Link, error) {
	q, err := fieldsOf(fragment)
	if err != nil {
		return Link{}, err
	}
	k, err := kindOf(q)
	if err != nil {
		return Link{}, err
	}
	l := Link{Lesson: q.Get("lesson"), Example: q.Get("example"), View: q.Get("view"), Ran: q.Has("ran"), Step: NoStep}
	numbers := map[string]*int{"step": &l.Step, "node": &l.Node}
	for _, name := range slices.Sorted(maps.Keys(q)) {
		known := name == "v" || name == k.name || slices.Contains(k.others, name)
		n, err := strconv.ParseUint(q.Get(name), 10, 31)
		hasWrongValue := numbers[name] != nil && err != nil || name == "ran" && n != 1
		if !known || len(q[name]) > 1 || hasWrongValue {
			return Link{}, say.Errorf("%.30q is not allowed here", name+"="+q.Get(name))
		}
		if to := numbers[name]; to != nil {
			*to = int(n)
		}
	}
	switch k.name {
	case "session":
		l.Session, err = unpack(q.Get(k.name))
	case "markdown":
		l.Markdown, err = unpack(q.Get(k.name))
	}
	if err == nil && q.Has("name") {
		l.Name, err = unpack(q.Get("name"))
	}
	return l, err
}

// kindOf returns the only kind that the fields have, and checks their format.
func kindOf(q url.Values) (kind, error) {
	format := q.Get("v")
	found := slices.DeleteFunc(slices.Clone(kinds), func(k kind) bool { return q.Get(k.name) == "" })
	switch {
	case format != "" && !slices.Contains(formats, format):
		return kind{}, say.Errorf("it has format %.20q; this raftviz reads the formats 1 to 3", format)
	case format == "" || len(found) != 1:
		return kind{}, say.Errorf("it must have v=1, v=2 or v=3, and one of lesson, example, session and markdown")
	case format < found[0].since:
		return kind{}, say.Errorf("%s needs v=%s", found[0].name, found[0].since)
	case format < "3" && q.Has("name"):
		return kind{}, say.Errorf("%s needs v=%s", "name", "3")
	}
	return found[0], nil
}

var errDamaged = say.Errorf("it is damaged or cut off; copy the whole link")

func pack(text string) string {
	var packed bytes.Buffer // a write to it cannot fail
	w := zlib.NewWriter(&packed)
	_, _ = io.WriteString(w, text)
	_ = w.Close()
	return base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

func unpack(packed string) (string, error) {
	r, err := zlib.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(packed)))
	if err != nil {
		return "", errDamaged
	}
	text, err := io.ReadAll(io.LimitReader(r, MaxText+1))
	switch {
	case len(text) > MaxText:
		return "", say.Errorf("its text has more than the allowed %d bytes", MaxText)
	case err != nil || len(text) == 0:
		return "", errDamaged
	}
	return string(text), nil
}
