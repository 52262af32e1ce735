package debuggee

import (
	"encoding/json"
	"net/url"
	"regexp"
	"strings"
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
