package command

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Complete returns the words that can replace the last word of an unfinished line: names of
// commands, or values and names of arguments. The last word is the text after the last blank, and
// can be empty. v is the current state of the cluster, or nil.
func Complete(line string, v *view.View) []string {
	start := strings.LastIndexAny(line, blanks) + 1
	last := line[start:]
	name, rest := cutName(strings.TrimLeft(line[:start], blanks))
	spec := findTyped(name)
	var next []string
	switch {
	case name == "":
		next = commandNames()
	case spec == nil:
		return nil
	case spec.readsLine():
		next = spec.Params[0].Type.candidates(v, []string{rest, last})
		if _, _, err := spec.Params[0].Type.readLine(rest, nil); err == nil {
			next = append(next, unused(spec.Params[1:], nil)...)
		}
	default:
		words, err := Split(say.Narrow(rest))
		if err != nil {
			return nil
		}
		next = spec.next(words, last, v)
	}
	return slices.DeleteFunc(slices.Clone(next), func(word string) bool { return !strings.HasPrefix(word, last) })
}

// commandNames returns the names of all commands.
func commandNames() []string { return say.Each(specs, func(s *Spec) string { return s.Name }) }

// next returns the words that can follow words. last is the beginning of the next word.
func (s *Spec) next(words []string, last string, v *view.View) []string {
	var out []string
	for _, p := range s.Params {
		if !p.positional() {
			continue
		}
		if len(words) == 0 {
			out = append(out, p.Type.candidates(v, nil)...)
			if !p.Optional {
				return out
			}
			continue
		}
		_, n, err := p.Type.read(words)
		if err != nil || n == len(words) {
			out = append(out, p.Type.candidates(v, words)...)
		}
		switch {
		case err == nil:
			words = words[n:]
		case !p.Optional:
			return out
		}
	}
	return append(out, s.nextNamed(words, last, v)...)
}

// nextNamed completes the arguments that have a name, such as "via N" and "delay=3". words has the
// complete words after the positional arguments, and last is the beginning of the next word. The
// result is values if the user has already typed a name, else the names that are still unused.
func (s *Spec) nextNamed(words []string, last string, v *view.View) []string {
	for _, p := range s.Params {
		if p.Word != "" && !p.isFlag() && len(words) > 0 && words[len(words)-1] == p.Word {
			return p.Type.candidates(v, nil)
		}
		if p.Key != "" && p.isNamedBy(last) {
			return say.Each(p.Type.candidates(v, nil), p.with)
		}
	}
	return unused(s.Params, words)
}

// unused returns the names of the arguments that are not among words: "via" or "delay=".
func unused(params []Param, words []string) []string {
	var out []string
	for _, p := range params {
		switch {
		case p.positional() || p.isForLine || slices.ContainsFunc(words, p.isNamedBy):
		case p.Word != "":
			out = append(out, p.Word)
		default:
			out = append(out, p.Key+"=")
		}
	}
	return out
}

// unfinishedName matches the name at the end of an unfinished condition.
var unfinishedName = regexp.MustCompile(`[A-Za-z]*$`)

// ofElement matches the text between a list and a field of its element, as in "[0]." or in the predicate ", #.".
const ofElement = `(\[[^\[\]]*\]|,[^()]*)\.$`

// scopes says which names can follow a text in a condition. If before matches the text, these are the
// names of the condition.Scope whose Of is of. The first match counts.
var scopes = []struct {
	before *regexp.Regexp
	of     string
}{
	{regexp.MustCompile(`node\([^()]*\)\.$`), "node(N)"},
	{regexp.MustCompile(`\.progress\[[^\[\]]*\]\.$`), "node(N).progress[M]"},
	{regexp.MustCompile(`entry\([^()]*\)\.$`), "entry(N, I)"},
	{regexp.MustCompile(`ready\([^()]*\)\.$`), "ready(N)"},
	{regexp.MustCompile(`\.softState\.$`), "ready(N).softState"},
	{regexp.MustCompile(`\.hardState\.$`), "ready(N).hardState"},
	{regexp.MustCompile(`\.snapshot\.$`), "ready(N).snapshot"},
	{regexp.MustCompile(`\.readStates` + ofElement), "ready(N).readStates[I]"},
	{regexp.MustCompile(`\.(entries|committedEntries)` + ofElement), "entry(N, I)"},
	{regexp.MustCompile(`\.messages` + ofElement), "a message"},
	{regexp.MustCompile(`readies\([^()]*\)` + ofElement), "ready(N)"},
	{regexp.MustCompile(`#?\.$`), "a message"},
	{regexp.MustCompile(`^$|[^."'A-Za-z0-9]$`), "a condition"},
}

// conditionWords returns the names that can continue a condition. before[0] is the text up to the last
// blank, and before[1] is the text after it.
func conditionWords(_ *view.View, before []string) []string {
	text, last := before[0], before[1]
	if _, err := condition.Compile(strings.TrimSuffix(strings.TrimSpace(text), " within")); err == nil {
		return nil // the condition is complete
	}
	prefix := last[:unfinishedName.FindStringIndex(last)[0]]
	for _, s := range scopes {
		if s.before.MatchString(text + prefix) {
			return namesIn(s.of, prefix)
		}
	}
	return nil
}

// namesIn returns the names of the scope called of, each with prefix before it. The name of
// a function ends in "(".
func namesIn(of, prefix string) []string {
	var words []string
	for _, s := range condition.Scopes() {
		if string(s.Of) != of {
			continue
		}
		for _, n := range s.Names {
			name, _, isFunction := strings.Cut(n.Name, "(")
			if isFunction {
				name += "("
			}
			words = append(words, prefix+name)
		}
	}
	return words
}
