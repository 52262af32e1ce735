package command

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/condition"
)

func TestNamesOfCommandsAndArgumentsAreUnique(t *testing.T) {
	seen := make(map[string]bool)
	for _, s := range Specs() {
		if seen[s.Name] {
			t.Errorf("two commands are called %s", s.Name)
		}
		seen[s.Name] = true
		keys := make(map[string]bool)
		for _, p := range s.Params {
			if keys[p.key()] {
				t.Errorf("%s has two arguments called %s", s.Name, p.key())
			}
			keys[p.key()] = true
		}
	}
}

func TestEveryCommandIsComplete(t *testing.T) {
	for _, s := range Specs() {
		t.Run(s.Name, func(t *testing.T) {
			if s.Summary == "" {
				t.Error("the command has no Summary")
			}
			if s.OfSession() != slices.Contains(historySpecs, s) {
				t.Error("a command needs a Run or a Look, except one of historySpecs, which has neither")
			}
			if first := []rune(string(s.Summary))[0]; unicode.IsUpper(first) && !strings.HasPrefix(string(s.Summary), "N") || strings.HasSuffix(string(s.Summary), ".") {
				t.Errorf("the summary %q is not a phrase in lower case", s.Summary)
			}
			if len(s.Examples) == 0 {
				t.Error("the command has no example")
			}
			for _, p := range s.Params {
				if fmt.Sprint(p.Type.allowed) == "" {
					t.Errorf("argument %s does not say what is allowed", p.key())
				}
			}
		})
	}
}

// same reports whether two commands are equal. It compares the texts of conditions.
func same(a, b Command) bool {
	plain := func(c Command) Args {
		args := make(Args, len(c.Args))
		for key, value := range c.Args {
			if c, ok := value.(*condition.Condition); ok {
				value = c.String()
			}
			args[key] = value
		}
		delete(args, thresholdsKey) // the full text names each default
		return args
	}
	return a.Spec == b.Spec && reflect.DeepEqual(plain(a), plain(b))
}

func TestEveryExampleIsPrintedAsAnEqualCommand(t *testing.T) {
	for _, s := range Specs() {
		for _, line := range s.Examples {
			t.Run(line, func(t *testing.T) {
				c, err := Parse(line)
				if err != nil {
					t.Fatal(err)
				}
				if c.Spec != s {
					t.Errorf("the example is read as the command %s, want %s", c.Spec.Name, s.Name)
				}
				for _, text := range []string{c.String(), c.Full()} {
					again, err := Parse(text)
					if err != nil {
						t.Fatalf("printed as %q: %v", text, err)
					}
					if !same(c, again) {
						t.Errorf("printed as %q, which reads as %q", text, again)
					}
				}
			})
		}
	}
}
