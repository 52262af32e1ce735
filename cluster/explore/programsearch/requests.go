package programsearch

import (
	"fmt"
	"strings"
	"unicode"

	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ownRequest is a request that the user has given to the search. Its target and its body can have the placeholders {n}, {key}
// and {value}.
type ownRequest struct{ method, target, body string }

// sharedKey replaces {key}. The search also puts it, but has other keys whose values only its puts decide.
const sharedKey = "k"

// parseRequest reads a text of the form METHOD PATH [BODY].
func parseRequest(text string) (r ownRequest, err error) {
	rest := strings.TrimSpace(text)
	r.method, rest, _ = strings.Cut(rest, " ")
	r.target, rest, _ = strings.Cut(strings.TrimLeft(rest, " "), " ")
	r.body = strings.TrimLeft(rest, " ")
	if r.target == "" {
		return r, say.Errorf("%q is not METHOD /PATH [BODY]", text)
	}
	filled := r.filled(1)
	if name := debuggee.Placeholder(filled.target + " " + filled.body); name != "" {
		return r, say.Errorf("the placeholder %s is unknown; allowed are %s", name, "{key}, {n}, {value}")
	}
	if _, err = debuggee.NewRequest(filled.method, filled.target, filled.body); err != nil {
		return r, err
	}
	if requestIn(engine.Parse(filled.line(""))) != filled {
		return r, say.Errorf(`%q cannot stand in a script; allowed is UTF-8 text that the command "http" takes`, say.Shorten(text, view.BriefBytes))
	}
	return r, nil
}

// requestIn returns the request of the command "http", and the zero value for another line.
func requestIn(l engine.Line) ownRequest {
	body, _ := debuggee.BodyOf(l.Args) // parseRequest refuses a body that does not come back
	return ownRequest{engine.Arg[string](l, "METHOD"), engine.Arg[string](l, "PATH"), body}
}

func (r ownRequest) isGet() bool { return r.method == "GET" }

// onWire returns a request without placeholders as the program gets it.
func (r ownRequest) onWire() wire.Request {
	request, _ := debuggee.NewRequest(r.method, r.target, r.body) // parseRequest has checked it
	return request
}

// CheckRequest returns an error unless a text is valid in Options.Requests.
func CheckRequest(text string) error {
	_, err := parseRequest(text)
	return err
}

// filled returns the request without placeholders.
func (r ownRequest) filled(number int) ownRequest {
	fill := strings.NewReplacer("{n}", fmt.Sprint(number), "{value}", fmt.Sprint(number), "{key}", sharedKey).Replace
	return ownRequest{r.method, fill(r.target), fill(r.body)}
}

// line returns the command that sends the request. via is "" or " via N".
func (r ownRequest) line(via string) string {
	line := "http " + r.method + " " + command.Quote(r.target)
	if strings.ContainsFunc(r.body, unicode.IsControl) {
		line += " " + command.Quote(debuggee.EscapeBody(r.body)) + " " + debuggee.Escaped
	} else if r.body != "" {
		line += " " + command.Quote(r.body)
	}
	return line + via
}

func (r ownRequest) String() string {
	return say.OneLine(strings.TrimSpace(r.method + " " + r.target + " " + r.body))
}
