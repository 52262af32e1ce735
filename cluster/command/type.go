package command

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Type says which values an argument can have, and how they are read, written and completed.
type Type struct {
	// allowed describes the values: "1-9".
	allowed say.Sayer
	// zero is the value of an optional argument without a default.
	zero any
	// read reads the value from the first of words, which has at least one. It returns how
	// many of them it has read, or how many are wrong. The error continues the sentence that
	// begins with these words: "is not a number; 1-9".
	read func(words []string) (value any, n int, err error)
	// readLine replaces read for values that are not made of words. It gets the rest of the
	// line and the cluster as in Parser, and returns the text that follows the value.
	readLine func(rest string, v *view.View) (value any, after string, err error)
	// write is the inverse of read.
	write func(value any) string
	// names is set if a value can have other words for members in place of their numbers.
	names bool
	// asTyped is set if a value can have the user's own text or path. Other types read full-width punctuation as ASCII.
	asTyped bool
	// candidates returns the words that can come next. before has the words of the value that
	// are complete. If the type has readLine, before has two texts instead: the text up to the
	// last blank, and the text after it. v may be nil.
	candidates func(v *view.View, before []string) []string
}

// oneWord returns a type of values that are one word.
func oneWord[T any](allowed say.Sayer, zero T, read func(word string) (T, error), write func(T) string) *Type {
	return &Type{
		allowed: allowed,
		zero:    zero,
		read: func(words []string) (any, int, error) {
			value, err := read(words[0])
			return value, 1, err
		},
		write:      func(value any) string { return write(value.(T)) },
		candidates: noCandidates,
	}
}

func noCandidates(*view.View, []string) []string { return nil }

// withNames makes a type accept all words that view.View.Find knows, and returns it.
func (t *Type) withNames() *Type {
	t.names = true
	return t
}

// keptAsTyped sets asTyped, and returns the type.
func (t *Type) keptAsTyped() *Type {
	t.asTyped = true
	return t
}

// withCandidates adds words for completion to a type of one word, and returns it.
func (t *Type) withCandidates(candidates func(v *view.View) []string) *Type {
	t.candidates = func(v *view.View, before []string) []string {
		if len(before) > 0 {
			return nil
		}
		return candidates(v)
	}
	return t
}

// orAll returns a type that also accepts the word "all". Its value is then the zero value.
func orAll(t *Type) *Type {
	withAll := &Type{
		allowed: say.New("%s, or all", t.allowed),
		zero:    t.zero,
		names:   t.names,
		read: func(words []string) (any, int, error) {
			if words[0] == "all" {
				return t.zero, 1, nil
			}
			return t.read(words)
		},
		write: func(value any) string {
			if value == t.zero {
				return "all"
			}
			return t.write(value)
		},
	}
	return withAll.withCandidates(func(v *view.View) []string { return append([]string{"all"}, t.candidates(v, nil)...) })
}

// isNot returns the error for a word that has the wrong form: "is not a node; nodes are 1-9".
func isNot(what say.Word, allowed any) error { return say.Errorf("is not %s; %s", what, allowed) }

func sameWord(word string) string { return word }

var (
	// aText is any word, also an empty one.
	aText = oneWord(say.Word("text; quote it if it has spaces"), "",
		func(word string) (string, error) { return word, nil }, Quote).keptAsTyped()
	// nonEmptyText is a word with at least one character.
	nonEmptyText = oneWord(say.Word("text; quote it if it has spaces"), "",
		func(word string) (string, error) {
			if word == "" {
				return "", say.Errorf("is empty; at least one character is needed")
			}
			return word, nil
		}, Quote).keptAsTyped()
	// aFile is the path of a file. It has its own value, so that Spec.NamesFiles recognizes it.
	aFile = func() *Type { t := *nonEmptyText; return &t }()

	yesOrNo      = oneOf(true, false)
	aStage       = oneOf(view.AllStages()...)
	aLane        = oneOf(view.Lanes()...)
	aRule        = oneOf(rule.Every.Rules()...)
	aProperty    = oneOf(view.Properties()...)
	anObligation = oneOf(rule.Obligations()...)
)

// oneOf returns a type that accepts these values by their names.
func oneOf[T any](values ...T) *Type {
	var zero T
	write := func(value T) string { return fmt.Sprint(value) }
	names := say.Each(values, write)
	list := strings.Join(names, ", ")
	return oneWord(say.New("%s", list), zero,
		func(word string) (T, error) {
			if i := slices.Index(names, word); i >= 0 {
				return values[i], nil
			}
			return zero, say.Errorf("is unknown; allowed are %s", list)
		},
		write,
	).withCandidates(func(*view.View) []string { return names })
}

// number returns a type for whole numbers from low to high. An argument that is left out is 0.
func number(low, high int) *Type {
	return oneWord(say.New("%d-%d", low, high), 0,
		func(word string) (int, error) { return readNumber(word, low, high) }, strconv.Itoa)
}

// orElse sets the value of an argument that is left out, and returns the type. Command.Full prints
// a Param.Default, but not this value.
func orElse(value any, t *Type) *Type {
	t.zero, t.allowed = value, say.New("%s; default %s", t.allowed, t.write(value))
	return t
}

// readNumber reads a whole number without a sign.
func readNumber(word string, low, high int) (int, error) {
	allowed := say.New("%d-%d is allowed", low, high)
	if word == "" || strings.Trim(word, "0123456789") != "" {
		return 0, isNot("a whole number", allowed)
	}
	n, err := strconv.Atoi(word)
	if err != nil || n < low || n > high {
		return 0, say.Errorf("is out of range; %s", allowed)
	}
	return n, nil
}

// seed is the type of the argument seed: a number of 64 bits.
var seed = oneWord(say.New("0-%d", uint64(math.MaxUint64)), uint64(0),
	func(word string) (uint64, error) {
		n, err := strconv.ParseUint(word, 10, 64)
		if err != nil {
			return 0, isNot("a seed", say.New("a whole number of 0-%d is allowed", uint64(math.MaxUint64)))
		}
		return n, nil
	},
	func(n uint64) string { return strconv.FormatUint(n, 10) })
