// Package lang translates the texts of the user interface.
//
// The source has the texts in English, where it uses them. They are the keys of the catalogue
// zh_CN.po, a gettext file. Texts from other packages are values of package say, and this package
// translates them when they are shown. A test reads the whole source and lists the texts that the
// catalogue does not have.
//
// Everything that scripts and programs read is always in English: the output of `raftviz run`,
// JSON, saved sessions and raft's log. So the same script gives the same bytes on every machine.
package lang

import (
	"cmp"
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/leonelquinteros/gotext"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Language is a language of the user interface, with the names of a cluster's members. The zero
// value is English without names.
type Language struct {
	code string
	// names is nil if no member has a name. It is a pointer so that languages can be compared.
	names      *view.Names
	brief      bool
	folds      bool
	promotions *view.Promotions
}

// The languages.
var (
	English = Language{code: "en"}
	Chinese = Language{code: "zh"} // Simplified
)

// Code returns the ISO 639 code: en or zh.
func (l Language) Code() string { return cmp.Or(l.code, English.code) }

// Naming returns the same language with the members' names of a view. Then all texts have alpha
// instead of n1. It returns the language without names if v is nil.
func (l Language) Naming(v *view.View) Language {
	l.names = nil
	if v != nil && v.Names != nil {
		l.names = &v.Names
	}
	return l
}

// Brief returns the same language for a screen, which cuts long keys, values and notes, or for whole texts.
func (l Language) Brief(brief bool) Language {
	l.brief = brief
	return l
}

// Node returns the name of a member: alpha, or n1 if it has none. It returns "—" for 0, or on a screen its
// sign for nothing, "–".
func (l Language) Node(id view.NodeID) string {
	if id == 0 && l.brief {
		return "–"
	}
	if id == 0 {
		return "—"
	}
	if l.names != nil && (*l.names)[id] != "" {
		return (*l.names)[id]
	}
	return id.String()
}

// NodeList joins the names of members: "n1 n2".
func (l Language) NodeList(ids []view.NodeID, separator string) string {
	return strings.Join(say.Each(ids, l.Node), separator)
}

// Languages returns all languages, the default first.
func Languages() []Language { return []Language{English, Chinese} }

// Of returns the language with an ISO 639 code, English if it is unknown.
func Of(code string) Language {
	l, _ := Parse(code)
	return l
}

// Parse returns the language of a code like "zh" or of a locale like "zh_CN.UTF-8". For an unknown
// language, it returns English and an error.
func Parse(name string) (Language, error) {
	code := strings.ToLower(name)
	if i := strings.IndexAny(code, "_-.@"); i >= 0 {
		code = code[:i]
	}
	if l := (Language{code: code}); slices.Contains(Languages(), l) {
		return l, nil
	}
	return English, fmt.Errorf("%q is not a language of the interface; allowed are en and zh", name)
}

// FromEnvironment returns the language of the first of LC_ALL, LC_MESSAGES and LANG that is set,
// like setlocale(3). It returns English for an unknown language.
func FromEnvironment(getenv func(string) string) Language {
	l, _ := Parse(cmp.Or(getenv("LC_ALL"), getenv("LC_MESSAGES"), getenv("LANG")))
	return l
}

//go:embed zh_CN.po
var chinese []byte

// translations maps English texts to their translations. The function within returns the key of a
// text that has a context.
type translations map[string]string

// catalogue reads a PO file.
func catalogue(po []byte) translations {
	file := gotext.NewPo()
	file.Parse(po)
	all := translations{}
	add := func(key string, t *gotext.Translation) {
		if t.IsTranslated() {
			all[key] = t.Get()
		}
	}
	for text, t := range file.GetDomain().GetTranslations() {
		if text != "" { // "" has the header of the file
			add(text, t)
		}
	}
	for context, texts := range file.GetDomain().GetCtxTranslations() {
		for text, t := range texts {
			add(within(context, text), t)
		}
	}
	return all
}

// within returns the key of a text that has a context, in gettext's form.
func within(context, text string) string { return context + "\x04" + text }

// inChinese returns the Chinese catalogue. It reads the catalogue only once, at the first call.
var inChinese = sync.OnceValue(func() translations { return catalogue(chinese) })

// translations returns the catalogue of a language, nil for English.
func (l Language) translations() translations {
	if l.code == Chinese.code {
		return inChinese()
	}
	return nil
}

// Untranslated is nil, except in tests. There, T calls it for each text that has no translation.
var Untranslated func(text string)

// T translates a text. It returns the English text if there is no translation.
func (l Language) T(text string) string {
	all := l.translations()
	if all == nil {
		return say.Printer{}.Word(text)
	}
	if said, ok := all[text]; ok {
		return said
	}
	if Untranslated != nil {
		Untranslated(text)
	}
	return text
}

// Within works like T, for a text whose translation depends on a context: "down" can be the
// direction of a key, or the state of a node.
func (l Language) Within(context, text string) string {
	if said, ok := l.translations()[within(context, text)]; ok {
		return said
	}
	return l.T(text)
}

// F is fmt.Sprintf with a translated format. It also translates the arguments that can be
// translated, such as texts and errors of package say.
func (l Language) F(format string, args ...any) string {
	return l.closeGaps(l.printer().Sprintf(format, args...))
}

// Plural returns the text one if n is 1, and otherwise the text with the format many: "2 steps".
func (l Language) Plural(n int, one, many string) string {
	if n == 1 {
		return l.T(one)
	}
	return l.F(many, n)
}

// ForEntriesOf returns the same language for the entries of a cluster. It names the promotions among them, and prints a
// run of empty entries as one item if the cluster has had a fill.
func (l Language) ForEntriesOf(v *view.View) Language {
	l.folds, l.promotions = v.HasFill(), v.Promotions()
	return l
}

// Say returns the translated text of a value, such as an event or an error. It returns "" for nil.
func (l Language) Say(value any) string { return l.closeGaps(l.printer().Say(value)) }

// gapAfterBracket matches the blank that a Chinese format has after an argument, if that ends in a full-width bracket.
var gapAfterBracket = regexp.MustCompile(`） (\p{Han})`)

func (l Language) closeGaps(text string) string {
	if l.code != Chinese.code || !strings.Contains(text, "） ") {
		return text
	}
	return gapAfterBracket.ReplaceAllString(text, "）$1")
}

// printer returns the printer of package say for the language and its names.
func (l Language) printer() say.Printer {
	p := say.Printer{Brief: l.brief, Folds: l.folds}
	if l.translations() != nil {
		p.Translate = l.T
	}
	if l.promotions != nil {
		p.Promotes = l.promotions.Has
	}
	if l.names != nil {
		names := *l.names
		p.NodeName = func(id uint64) string { return names[view.NodeID(id)] }
	}
	return p
}
