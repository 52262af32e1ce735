package debuggee

import (
	"encoding/json"
	"net/url"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"raftviz/cluster/say"
)

var (
	// jsonBody matches the beginning of a JSON object or array. A placeholder also begins with a brace.
	jsonBody = regexp.MustCompile(`^\s*(\{\s*"|\[)`)
	// formBody matches fields such as "key={key}&value={value}".
	formBody = regexp.MustCompile(`^[^\s=&]+=[^\s=&]*(&[^\s=&]+=[^\s=&]*)*$`)
)

// encodingOf returns the content type of a body with placeholders, "" for plain text, and how it escapes a key or a value.
func encodingOf(body string) (contentType string, escape func(string) string) {
	switch {
	case jsonBody.MatchString(body):
		return "application/json", escapeJSON
	case formBody.MatchString(body):
		return "application/x-www-form-urlencoded", url.QueryEscape
	}
	return "", strings.Clone
}

// escapeJSON returns a JSON string without its quotes.
func escapeJSON(text string) string {
	var line strings.Builder
	encoder := json.NewEncoder(&line)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(text) // each string can be encoded
	return strings.TrimSuffix(strings.TrimPrefix(line.String(), `"`), "\"\n")
}

// Escaped is the word after a body of the command "http" that has Go's escape sequences. A command is one line.
const Escaped = "escaped"

// EscapeBody returns a body as it stands before Escaped.
func EscapeBody(body string) string {
	quoted := strconv.Quote(body)
	return strings.ReplaceAll(quoted[1:len(quoted)-1], `\"`, `"`)
}

// BodyOf returns the body in the arguments of the command "http".
func BodyOf(args map[string]any) (string, error) {
	rest, _ := args["BODY"].(string)
	if args[Escaped] != Escaped {
		return rest, nil
	}
	var body strings.Builder
	for rest != "" {
		r, isCharacter, tail, err := strconv.UnquoteChar(rest, 0)
		if err == nil && !isCharacter && r >= utf8.RuneSelf {
			return "", say.Errorf("http: the body is text, so the bytes %s to %s are not allowed; write a character, such as %s", `\x80`, `\xff`, `\u00e9`)
		}
		if err != nil {
			return "", say.Errorf("http: the body has a wrong escape sequence; allowed are sequences such as %s", `\n, \r, \\, \x00, \u00e9`)
		}
		body.WriteRune(r)
		rest = tail
	}
	return body.String(), nil
}
