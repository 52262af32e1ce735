package debuggee

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// These are the parameters of a put that waits for its commit, and of a linearizable read.
const (
	WaitParameter = "wait=commit"
	ReadParameter = "consistency=linearizable"
)

// Form is an HTTP request with the placeholders {key} and {value}. The zero value stands for no request.
type Form struct{ Method, Target, Body string }

func (f Form) String() string {
	if f.Body == "" || f.Body == "{value}" {
		return f.Method + " " + f.Target
	}
	return f.Method + " " + f.Target + " " + f.Body
}

// Exists reports whether the form is a request.
func (f Form) Exists() bool { return f != Form{} }

// Fill returns the request for a key and a value. They are escaped in the target, and in a body of JSON or of a form.
func (f Form) Fill(key, value string) wire.Request {
	fill := func(text string, escape func(string) string) string {
		return strings.NewReplacer("{key}", escape(key), "{value}", escape(value)).Replace(text)
	}
	path, query, hasQuery := strings.Cut(f.Target, "?")
	contentType, escape := encodingOf(f.Body)
	r := wire.Request{Method: f.Method, Target: fill(path, url.PathEscape), Body: fill(f.Body, escape), ContentType: contentType}
	if hasQuery {
		r.Target += "?" + fill(query, url.QueryEscape)
	}
	return r
}

// KeyIn returns the key for which a target has the path of the form. It returns "" if there is none.
func (f Form) KeyIn(target string) string {
	path, _, _ := strings.Cut(target, "?")
	ownPath, _, _ := strings.Cut(f.Target, "?")
	before, after, hasKey := strings.Cut(ownPath, "{key}")
	rest, hasBeginning := strings.CutPrefix(path, before)
	escaped, hasEnd := strings.CutSuffix(rest, after)
	key, err := url.PathUnescape(escaped)
	if !hasKey || !hasBeginning || !hasEnd || err != nil || strings.Contains(escaped, "/") {
		return ""
	}
	return key
}

// NewRequest returns a request with the content type that its body needs. The error says why the method or the target is not
// valid. A valid target cannot name another host.
func NewRequest(method, target, body string) (wire.Request, error) {
	if method == "" || strings.Trim(method, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != "" {
		return wire.Request{}, say.Errorf("%q is no method; allowed are capital letters, such as GET", method)
	}
	_, invalid := url.ParseRequestURI(target)
	if !strings.HasPrefix(target, "/") || strings.ContainsAny(target, " #") || invalid != nil {
		return wire.Request{}, say.Errorf("%q is no path; it begins with / and has no blank, and a %% needs two hex digits", target)
	}
	contentType, _ := encodingOf(body)
	return wire.Request{Method: method, Target: target, Body: body, ContentType: contentType}, nil
}

// plain returns the form without its query, unless that has a placeholder.
func (f Form) plain() Form {
	if path, query, _ := strings.Cut(f.Target, "?"); !placeholder.MatchString(query) {
		f.Target = path
	}
	return f
}

// None is the value of --put or --read for a program without such a request.
const None = "none"

// Declared has what the user says about a program's requests.
type Declared struct {
	// Put answers after its commit, and Read is linearizable. nil leaves it to a guess.
	Put, Read *Form
}

// Declare reads the values of --put and --read. "" stands for a flag that is not given.
func Declare(put, read string) (d Declared, err error) {
	if d.Put, err = parseForm(put, view.PutRequest); err != nil {
		return d, say.Errorf("--put: %w; allowed are none, or a request such as 'PUT /kv/{key}' or 'POST /set {key}={value}'", err)
	}
	if d.Read, err = parseForm(read, view.ReadRequest); err != nil {
		return d, say.Errorf("--read: %w; allowed are none, or a request such as 'GET /kv/{key}'", err)
	}
	return d, nil
}

// Flags returns the arguments of raftviz that declare the same.
func (d Declared) Flags() (all []string) {
	add := func(flag string, f *Form) {
		if f != nil && f.Exists() {
			all = append(all, flag, f.String())
		} else if f != nil {
			all = append(all, flag, None)
		}
	}
	add("--put", d.Put)
	add("--read", d.Read)
	return all
}

var (
	placeholder = regexp.MustCompile(`\{\w+\}`)
	// requestLine matches a method, a target and a body. A target that begins with a slash cannot name another host.
	requestLine = regexp.MustCompile(`(?s)^\s*([A-Z]+) +(/[^\s#]*)(?: +(.*))?$`)
)

// Placeholder returns the first placeholder in a text, "" for none.
func Placeholder(text string) string { return placeholder.FindString(text) }

func parseForm(text string, kind view.RequestKind) (*Form, error) {
	switch text {
	case "":
		return nil, nil
	case None:
		return &Form{}, nil
	}
	parts := requestLine.FindStringSubmatch(text)
	if parts == nil {
		return nil, say.Errorf("%q is not METHOD /PATH [BODY]", text)
	}
	f := &Form{Method: parts[1], Target: parts[2], Body: parts[3]}
	if kind == view.PutRequest && f.Body == "" && !strings.Contains(f.Target, "{value}") {
		f.Body = "{value}"
	}
	return f, f.check(kind)
}

// check returns an error unless a form has the placeholders of its kind, and a valid target.
func (f Form) check(kind view.RequestKind) error {
	whole, isPut := f.Target+" "+f.Body, kind == view.PutRequest
	for _, name := range placeholder.FindAllString(whole, -1) {
		if isAllowed := name == "{key}" || name == "{value}" && isPut; !isAllowed {
			return say.Errorf("the placeholder %s is unknown here", name)
		}
	}
	_, invalid := url.ParseRequestURI(f.Fill("k", "v").Target)
	switch {
	case !strings.Contains(whole, "{key}"):
		return say.Errorf("the request lacks %s", "{key}")
	case isPut && !strings.Contains(whole, "{value}"):
		return say.Errorf("the request lacks %s", "{value}")
	case invalid != nil:
		return say.Errorf("the path %q is not valid", f.Target)
	}
	return nil
}

// Requests has the forms with which the lab asks a program.
type Requests struct {
	// Put answers after its commit, and Read is linearizable. A program can lack both.
	Put, Read Form
	// PlainPut and Get promise nothing, unless they are equal to Put and Read.
	PlainPut, Get Form
	// PutGuess and ReadGuess say what was guessed from the source. They are nil for a declared or a missing request.
	PutGuess, ReadGuess *say.Text
}

// GetShowsPut reports whether Get must show the value of a put: it has the same path, or the user has declared a read.
func (r Requests) GetShowsPut() bool {
	return r.Get.Target == r.PlainPut.Target || r.Read.Exists() && r.ReadGuess == nil
}

// Guesses returns the guesses that are not nil.
func (r Requests) Guesses() []*say.Text {
	return slices.DeleteFunc([]*say.Text{r.PutGuess, r.ReadGuess}, func(t *say.Text) bool { return t == nil })
}

// Requests returns the declared requests, and guesses the others from the source.
func (p *Program) Requests() Requests {
	var r Requests
	if p.Declared.Put != nil {
		r.Put = *p.Declared.Put
	}
	if p.Declared.Read != nil {
		r.Read = *p.Declared.Read
	}
	resource := cmp.Or(resourceOf(r.Put.plain(), "PUT"), resourceOf(r.Read.plain(), "GET"), "/{key}")
	r.PlainPut = cmp.Or(r.Put.plain(), Form{"PUT", resource, "{value}"})
	r.Get = cmp.Or(r.Read.plain(), Form{"GET", resource, ""})
	if p.Declared.Put == nil && p.WaitNamed != nil {
		r.Put = Form{"PUT", resource + "?" + WaitParameter, "{value}"}
		r.PutGuess = say.New("%s answers after the commit (guessed from %s; see --put)", r.Put.String(), p.WaitNamed.String())
	}
	if p.Declared.Read == nil && p.ReadNamed != nil {
		r.Read = Form{"GET", resource + "?" + ReadParameter, ""}
		r.ReadGuess = say.New("%s is linearizable (guessed from %s; see --read)", r.Read.String(), p.ReadNamed.String())
	}
	return r
}

// resourceOf returns the path of a form if that alone names the key, so that PUT and GET can share it. Otherwise it returns "".
func resourceOf(f Form, method string) string {
	isResource := strings.Contains(f.Target, "{key}") && !strings.Contains(f.Target, "{value}") && !strings.Contains(f.Target, "?")
	if f.Method != method || !isResource {
		return ""
	}
	return f.Target
}
