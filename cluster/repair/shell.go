package repair

import (
	"fmt"
	"regexp"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// name, peerURLs and clientURLs return words for the shell. They are variables if the files do not have the values.
func (w *writer) name(id view.NodeID) string {
	if name := w.r.member(w.host(id)).Name; name != "" {
		return quote(name)
	}
	return w.use(variable{name: fmt.Sprintf("NAME_%d", id), meaning: say.New("optional: the name of %v", id), fallback: id.String()})
}

func (w *writer) peerURLs(id view.NodeID) []string {
	return w.words(w.r.member(w.host(id)).PeerURLs, variable{name: fmt.Sprintf("PEER_URL_%d", id), meaning: say.New("the peer URL of %v", id)})
}

func (w *writer) clientURLs(id view.NodeID) []string {
	return w.words(w.r.member(w.host(id)).ClientURLs, variable{name: fmt.Sprintf("CLIENT_URL_%d", id), meaning: say.New("the client URL of %v", id)})
}

func (w *writer) words(values []string, otherwise variable) []string {
	if len(values) == 0 {
		return []string{w.use(otherwise)}
	}
	return say.Each(values, quote)
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// quote returns a word for sh, on one line. Control characters become visible text, because a terminal obeys them even
// between quotes.
func quote(s string) string {
	if plainWord.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(oneLine(s), "'", `'\''`) + "'"
}

func oneLine(s string) string {
	return strings.NewReplacer("\n", `\n`, "\t", `\t`).Replace(say.Printable(strings.ToValidUTF8(s, "?")))
}
