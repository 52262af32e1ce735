package link

import (
	"net/url"
	"regexp"
	"strings"

	"raftviz/cluster/say"
)

// This file undoes what chats, mail programs and Markdown do to a link. No name and no packed text of a link has any of
// the characters that it removes.

// whole matches an address with a fragment, also in brackets or as a link of Markdown.
var whole = regexp.MustCompile(`^(?:\[.*\]\(|[<(])?[a-zA-Z]+://[^\s#]*?(?:#|%23)(\S*)$`)

// rowBreak matches the end of a row in a link that was selected in a terminal.
var rowBreak = regexp.MustCompile(`(\S{40})[\r\n]+`)

// Fragment returns the part after "#" of a text that is one link. ok is false for any other text.
func Fragment(text string) (fragment string, ok bool) {
	match := whole.FindStringSubmatch(rowBreak.ReplaceAllString(strings.TrimSpace(text), "$1"))
	if match == nil {
		return "", false
	}
	return match[1], true
}

// punctuation has the characters that get into a link because they follow it in a sentence.
const punctuation = " \u00a0.,:;!)]>*\"'。，、：；！？）】》」”"

// maxEscapes is how often a fragment can have been escaped: by its author, by a chat, and by a redirect.
const maxEscapes = 3

// fieldsOf returns the fields of a fragment, without those that only track a click.
func fieldsOf(fragment string) (url.Values, error) {
	if len(fragment) > maxFragment {
		return nil, say.Errorf("it has %d bytes; at most %d are allowed", len(fragment), maxFragment)
	}
	for range maxEscapes {
		plain, err := url.QueryUnescape(fragment)
		if err != nil {
			return nil, errDamaged
		}
		fragment = strings.ReplaceAll(plain, "&amp;", "&")
	}
	if strings.ContainsAny(fragment, "%+") {
		return nil, errDamaged
	}
	fields := url.Values{}
	// Some programs append a query to the whole address.
	for field := range strings.FieldsFuncSeq(fragment, func(r rune) bool { return r == '&' || r == '?' }) {
		field = strings.TrimRight(field, punctuation)
		if name, value, _ := strings.Cut(field, "="); field != "" && !tracksClick(name) {
			fields.Add(name, value)
		}
	}
	return fields, nil
}

func tracksClick(name string) bool {
	return strings.HasPrefix(name, "utm_") || name == "fbclid" || name == "gclid"
}
