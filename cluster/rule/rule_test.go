package rule

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestParseReadsEveryName(t *testing.T) {
	for _, r := range Every.Rules() {
		if got, err := Parse(r.String()); err != nil || got != r {
			t.Errorf("Parse(%q) = %v, %v", r, got, err)
		}
	}
	if _, err := Parse("skip-everything"); err == nil || !strings.Contains(err.Error(), "rules are send-before-save, ") {
		t.Errorf("the error for an unknown rule is %v", err)
	}
}

func TestSetListsEachRuleOnceInOrder(t *testing.T) {
	s := Set(0).With(NoFsync).With(SendBeforeSave).With(NoFsync)
	if want := []Rule{SendBeforeSave, NoFsync}; !slices.Equal(s.Rules(), want) || s.String() != "send-before-save, no-fsync" {
		t.Errorf("the set has %v, want %v", s, want)
	}
	if s = s.Without(SendBeforeSave).Without(SkipAdvance); s.Has(SendBeforeSave) || !s.Has(NoFsync) || s.Without(NoFsync) != 0 {
		t.Errorf("the set has %v after Without, want only %v", s, NoFsync)
	}
}

// A summary must fit a terminal of 80 columns. An explanation must cite the contract.
func TestEveryRuleIsExplained(t *testing.T) {
	for _, r := range Every.Rules() {
		if n := utf8.RuneCountInString(string(r.Summary())); n == 0 || n > 76 {
			t.Errorf("%v: its summary has %d characters: %q", r, n, r.Summary())
		}
		if r.Effect() == "" {
			t.Errorf("%v: it has no effect", r)
		}
		text := string(r.Explanation())
		if !strings.HasSuffix(text, ".") || strings.Contains(text, "\n") || strings.Contains(text, "  ") {
			t.Errorf("%v: its explanation is not one paragraph: %q", r, text)
		}
		if !strings.Contains(text, ".go") && !strings.Contains(text, "etcd's wal") {
			t.Errorf("%v: its explanation does not cite the contract: %q", r, text)
		}
	}
}
