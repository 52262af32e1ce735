// Package say represents sentences as data: an English format and its arguments. The core
// records and returns texts, and the program that shows them chooses the language. Scripts,
// JSON and saved files always have the English form.
//
// The screen cuts long keys and values before it measures them, so give such a text to a sentence with [Long].
package say

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Text is a sentence, or a part of one. It is immutable. nil is the empty text.
type Text struct {
	// Format is English, with the verbs of fmt.Sprintf. It is also the key of the translation.
	Format string
	// Args are the values of the verbs. A Sayer among them is translated too.
	Args []any
}

// New returns a text. It keeps the arguments, and formats them only when the text is printed.
func New(format string, args ...any) *Text { return &Text{format, args} }

func (t *Text) In(p Printer) string {
	if t == nil {
		return ""
	}
	return p.Sprintf(t.Format, t.Args...)
}

func (t *Text) String() string { return t.In(Printer{}) }

// Sayer is a value that can be printed in several languages. Its String or Error method must
// return the English form, as In does for the zero Printer.
type Sayer interface {
	// In returns the value in the printer's language.
	In(p Printer) string
}

// Word is a text without arguments, for constants and tables of names.
type Word string

func (w Word) In(p Printer) string { return p.Word(string(w)) }
func (w Word) String() string      { return w.In(Printer{}) }

// Func makes a Sayer from a function, which becomes its method In.
type Func func(p Printer) string

func (s Func) In(p Printer) string { return s(p) }
func (s Func) String() string      { return s(Printer{}) }

// MarshalJSONTo writes the English text, so that JSON can represent each Text.
func (s Func) MarshalJSONTo(e *jsontext.Encoder) error { return json.MarshalEncode(e, s.String()) }

// Cut returns the text of a value, shortened to at most this number of columns. A shortened text ends in "…".
func Cut(value any, columns int) Sayer {
	return Func(func(p Printer) string { return ansi.Truncate(p.Say(value), columns, "…") })
}

// Excerpt returns as much of a wrong text as an error repeats, so that the reader still finds the reason after it.
func Excerpt(text string) string {
	const columns = 60
	return English(Cut(text, columns))
}

// Each returns the results of f for all items. The list is never nil.
func Each[From, To any](items []From, f func(From) To) []To {
	out := make([]To, len(items))
	for i, item := range items {
		out[i] = f(item)
	}
	return out
}

// Join returns a text of all items with a separator between them, such as " and ". The
// separator is translated too. An item is a Sayer or a plain value.
func Join[T any](items []T, separator string) Sayer {
	return joined{separator, Each(items, func(item T) any { return item })}
}

// joined is the result of Join. It is a struct and not a Func, because tests compare recorded steps, and Go
// cannot compare functions.
type joined struct {
	separator string
	items     []any
}

func (j joined) In(p Printer) string {
	items := Each(j.items, p.Say)
	return strings.Join(items, chooseSeparator(items, p.Word(j.separator)))
}

func (j joined) String() string { return j.In(Printer{}) }

// English returns a text in English, "" for nil.
func English(s Sayer) string { return Printer{}.Say(s) }

// Printer prints texts in one language. The zero Printer prints English.
type Printer struct {
	// Translate returns the translation of a text or format, or the text itself if there is
	// none. nil means English.
	Translate func(english string) string
	// NodeName returns the name of a member, "" if it has none. nil means that no member has a
	// name. Members without names are printed as n1, n2, n3.
	NodeName func(id uint64) string
	// Brief cuts keys, values and other texts of any size, as a screen needs it: see Long.
	Brief bool
	// Folds prints a run of empty entries as one item. It is for a cluster that has had a fill.
	Folds bool
	// Promotes reports whether the entry term/index makes a learner a voter. nil means that this is unknown.
	Promotes func(term, index, node uint64) bool
}

// Printed is nil, except in tests that judge what raftviz says. There it is called for each text that is printed, and
// then for the texts among its arguments.
var Printed func(format string, args []any)

// Word returns the translation of a text that has no verbs such as %s.
func (p Printer) Word(english string) string {
	if Printed != nil {
		Printed(english, nil)
	}
	return p.translate(english)
}

func (p Printer) translate(english string) string {
	if p.Translate == nil || english == "" {
		return english
	}
	return p.Translate(english)
}

// Sprintf is fmt.Sprintf with a translated format and translated arguments. A translation may
// use the arguments in another order: %[2]s. "%d ticks" gives "1 tick" for the nouns in singular.go.
func (p Printer) Sprintf(format string, args ...any) string {
	if len(args) == 0 && !strings.Contains(format, "%") {
		return p.Word(format)
	}
	if Printed != nil {
		Printed(format, args)
	}
	if p.Translate == nil && p.NodeName == nil && !p.Folds {
		if p.Brief {
			return p.briefEnglish(format, args)
		}
		return fmt.Sprintf(strings.ReplaceAll(singular(format, args), "%w", "%v"), args...) // all Sayers have String
	}
	translated := args
	for i, a := range args {
		switch a.(type) {
		case Sayer, error:
			if &translated[0] == &args[0] { // the caller owns args, so change only a copy
				translated = slices.Clone(args)
			}
			translated[i] = argument{a, p.Say(a)}
		}
	}
	local := p.translate(format)
	if local != format {
		local = spaceArguments(local, translated)
	}
	return fmt.Sprintf(strings.ReplaceAll(singular(local, args), "%w", "%v"), translated...)
}

// briefEnglish is Sprintf for a brief Printer without translations and names.
func (p Printer) briefEnglish(format string, args []any) string {
	cut := append(make([]any, 0, 8), args...) // usually on the stack
	for i, a := range args {
		if mayBeCut(a) {
			cut[i] = p.Say(a)
		}
	}
	return fmt.Sprintf(strings.ReplaceAll(singular(format, args), "%w", "%v"), cut...)
}

// mayBeCut reports whether a brief Printer can print a value differently from its method String.
func mayBeCut(value any) bool {
	switch value := value.(type) {
	case *Text:
		return value != nil && slices.ContainsFunc(value.Args, mayBeCut)
	case joined:
		return slices.ContainsFunc(value.items, mayBeCut)
	case Sayer, error:
		kind := reflect.TypeOf(value).Kind()
		return kind > reflect.Uint64 && kind != reflect.String // not a number with a name, or a word
	}
	return false
}

// argument is a translated argument of a format.
type argument struct {
	value any
	text  string
}

// Format writes the translated text. Only for the verb %d, it writes the value: for a node, this is its number
// and not its name.
func (a argument) Format(f fmt.State, verb rune) {
	var value any = a.text
	if verb == 'd' {
		value = a.value
	}
	_, _ = fmt.Fprintf(f, fmt.FormatString(f, verb), value)
}

// Say returns any value as text: a Sayer in the printer's language, nil as "", and others as
// fmt.Sprint does. If an error of another package wraps other errors, only the wrapped errors are translated.
func (p Printer) Say(value any) string {
	switch value := value.(type) {
	case nil:
		return ""
	case Sayer:
		return value.In(p)
	case interface{ Unwrap() error }:
		return p.wrapping(value, value.Unwrap())
	case interface{ Unwrap() []error }:
		return p.wrapping(value, value.Unwrap()...)
	}
	return fmt.Sprint(value)
}

// wrapping returns the text of err. In this text, it replaces the texts of the wrapped errors by their
// translations.
func (p Printer) wrapping(err any, wrapped ...error) string {
	text := fmt.Sprint(err)
	for _, w := range wrapped {
		if w != nil {
			text = strings.Replace(text, w.Error(), p.Say(w), 1)
		}
	}
	return text
}

// failure is the error that Errorf returns.
type failure struct {
	*Text
	wrapped error
}

func (f *failure) Error() string { return f.String() }
func (f *failure) Unwrap() error { return f.wrapped }

// Errorf is fmt.Errorf for an error that can be translated.
func Errorf(format string, args ...any) error {
	return &failure{New(format, args...), fmt.Errorf(format, args...)}
}

// OfError returns the text of an error, which must not be nil. If Errorf made the error, the text can be
// translated.
func OfError(err error) *Text {
	if f, ok := err.(*failure); ok {
		return f.Text
	}
	return New("%s", err.Error())
}
