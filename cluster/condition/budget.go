package condition

import (
	"reflect"
	"regexp/syntax"
	"strings"

	"github.com/expr-lang/expr/vm/runtime"

	"raftviz/cluster/say"
)

// The limits of one evaluation. They replace expr's own budget, which counts no iterations, and a byte like an element.
const (
	// maxWork counts the operators that run in predicates, and the elements of lists and maps that are read.
	maxWork = 5_000_000
	// maxBytes counts the bytes of texts that are read or made.
	maxBytes = 32 << 20
	// maxRanges counts the elements of ranges such as 1..9.
	maxRanges = 1_000_000
	// maxCopies is expr's own limit for the count of repeat.
	maxCopies = 1_000_000
	// maxDepth limits how deep lists and maps are nested.
	maxDepth = 100
)

// ErrLimit is the error of an evaluation that needs too much work or memory. Whether the condition holds is unknown.
var ErrLimit = say.Errorf("the condition needs too much work; one evaluation can have %d operations and %d MiB of text", maxWork, maxBytes>>20)

// budget counts what an evaluation has used. Its methods panic at a limit, and expr returns that as an error.
type budget struct {
	work, bytes, ranges int
	// readEntries is set when a whole message or Ready was read.
	readEntries bool
}

func (b *budget) exceeded() bool { return b.work > maxWork || b.bytes > maxBytes }

func (b *budget) spend(work, bytes int) {
	b.work += work
	b.bytes += bytes
	if b.exceeded() {
		panic(ErrLimit)
	}
}

// read pays for reading all of a value. A list that the value has twice counts twice, as it does for == and string().
func (b *budget) read(v reflect.Value, depth int) {
	if depth > maxDepth {
		b.spend(maxWork, 0)
	}
	switch v.Kind() {
	case reflect.String:
		b.spend(0, v.Len())
	case reflect.Interface, reflect.Pointer:
		b.read(v.Elem(), depth)
	case reflect.Slice, reflect.Array:
		b.spend(v.Len(), 0)
		for i := range v.Len() {
			b.read(v.Index(i), depth+1)
		}
	case reflect.Map:
		const entryWork = 8 // reflection allocates for each entry
		b.spend(entryWork*v.Len(), 0)
		for key, value := range v.Seq2() {
			b.read(key, depth+1)
			b.read(value, depth+1)
		}
	case reflect.Struct:
		b.spend(v.NumField(), 0)
		b.readEntries = b.readEntries || v.Type() == reflect.TypeFor[message]() || v.Type() == reflect.TypeFor[ready]()
		for i := range v.NumField() {
			b.read(v.Field(i), depth+1)
		}
	}
}

// prepaid has the operations of expr that cost much more than reading their arguments. Each function pays before the
// operation runs.
var prepaid = map[string]func(b *budget, args []any){
	"repeat": func(b *budget, a []any) { b.spend(0, len(text(a, 0))*min(max(runtime.ToInt(a[1]), 0), maxBytes+1)) },
	"replace": func(b *budget, a []any) {
		b.spend(0, strings.Count(text(a, 0), text(a, 1))*len(text(a, 2)))
	},
	"join":       func(b *budget, a []any) { b.spend(0, runtime.Len(a[0])*len(text(a, 1))) },
	"trim":       func(b *budget, a []any) { b.spend(len(text(a, 0))*len(text(a, 1))/16, 0) },
	"split":      (*budget).split,
	"splitAfter": (*budget).split,
	"fromJSON":   func(b *budget, a []any) { b.spend(4*len(text(a, 0)), 0) },
	"toJSON":     func(b *budget, a []any) { b.readTimes(a[0], 16) }, // it indents and escapes
	"uniq":       func(b *budget, a []any) { b.readTimes(a[0], runtime.Len(a[0])/2) },
	"sort":       func(b *budget, a []any) { b.readTimes(a[0], 8) },
	"date":       (*budget).loadZone,
	"timezone":   (*budget).loadZone,
	"..":         (*budget).makeRange,
	"concat":     (*budget).copyLists,
	"flatten":    (*budget).copyLists,
	"matches":    (*budget).match,
}

// text returns argument i, or "" if it is missing or no text. The operation itself reports a wrong type.
func text(args []any, i int) (s string) {
	if i < len(args) {
		s, _ = args[i].(string)
	}
	return s
}

func (b *budget) split(a []any) { b.spend(strings.Count(text(a, 0), text(a, 1)), 0) }

// overBudget is the message of expr for a value that is too large.
const overBudget = "memory budget exceeded"

func (b *budget) makeRange(a []any) {
	if from, to := runtime.ToInt(a[0]), runtime.ToInt(a[1]); from <= to {
		b.ranges += int(min(uint(to-from), maxRanges)) + 1
	}
	if b.ranges > maxRanges {
		panic(overBudget)
	}
}

// copyLists pays for a list that grows element by element.
func (b *budget) copyLists(a []any) {
	var once budget
	once.read(reflect.ValueOf(a), 0)
	b.spend(2*once.work, 0)
}

func (b *budget) loadZone([]any) { b.spend(5000, 0) }

func (b *budget) readTimes(value any, times int) {
	var once budget
	once.read(reflect.ValueOf(value), 0)
	b.spend(times*once.work, times*once.bytes)
}

// match pays for compiling a regular expression, and for running each of its instructions for each byte of the text.
func (b *budget) match(a []any) {
	const compileWork = 10
	if len(text(a, 1)) > maxLength {
		b.spend(maxWork, 0)
	}
	b.spend(compileWork*len(text(a, 1)), 0)
	if re, err := syntax.Parse(text(a, 1), syntax.Perl); err == nil {
		b.spend(patternSize(re)*(compileWork+len(text(a, 0))/4), 0)
	}
}

// patternSize estimates the size of a compiled regular expression.
func patternSize(re *syntax.Regexp) int {
	size := 1 + len(re.Rune)
	for _, sub := range re.Sub {
		size += patternSize(sub)
	}
	return size * max(re.Min, re.Max, 1)
}
