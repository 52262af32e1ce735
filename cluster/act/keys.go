package act

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/sim"
)

// This file says what a request to one of raftviz's own nodes means. The REST API, the command "http" and the limits of
// a goal share it.

// These query parameters are not in raftexample's API. They are not part of the key.
const (
	WaitForCommit = "wait=commit"
	Linearizable  = "consistency=linearizable"
)

// CutParameter removes a query parameter from a URI and reports whether it was there. The
// rest does not change, because raftexample's key is the whole URI as the client sent it.
func CutParameter(uri, parameter string) (rest string, found bool) {
	path, query, _ := strings.Cut(uri, "?")
	parts := strings.Split(query, "&")
	kept := slices.DeleteFunc(slices.Clone(parts), func(part string) bool { return part == parameter })
	switch len(kept) {
	case len(parts):
		return uri, false
	case 0:
		return path, true
	}
	return path + "?" + strings.Join(kept, "&"), true
}

// IsReservedURI reports whether a path, with or without a query, belongs to raftviz itself.
func IsReservedURI(uri string) bool {
	path, _, _ := strings.Cut(uri, "?")
	first, _, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	return first == "_raftviz" || first == "metrics"
}

// KeyStaysEncoded reports whether a lab takes the path of a key as it is written. A snapshot would damage a key that is not UTF-8.
func KeyStaysEncoded(key string, in pin.Release) bool {
	switch in {
	case pin.Release09:
		return false
	case pin.Release10:
		return !utf8.ValidString(key) || strings.ContainsFunc(key, func(r rune) bool { return unicode.IsControl(r) && r != '\t' })
	}
	return !utf8.ValidString(key)
}

// keyOf returns the key that a URI names, "" for none. A live cluster takes the whole URI, as its REST API does. A lab drops the
// slash, and decodes the rest if the result is UTF-8.
func keyOf(c *sim.Cluster, uri string, in pin.Release) string {
	if !c.Mode.IsVirtual() {
		if IsReservedURI(uri) {
			return ""
		}
		return uri
	}
	path, query, _ := strings.Cut(uri, "?")
	if query != "" {
		return ""
	}
	key := debuggee.Form{Target: "/{key}"}.KeyIn(path)
	if KeyStaysEncoded(key, in) {
		return path[1:]
	}
	return key
}
