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

func TestSomeRulesNeedOneLoopOrTheThreads(t *testing.T) {
	onlyInLoop := Algorithm.With(SendBeforeSave).With(PublishBeforeSave).With(ApplyBeforeCommit).With(ApplyUncommittedEntries).With(SkipAdvance)
	for _, r := range Every.Rules() {
		if r.Applies(false) != (r != RespondBeforeSave) || r.Applies(true) == onlyInLoop.Has(r) {
			t.Errorf("%v applies in a loop: %t, and with threads: %t", r, r.Applies(false), r.Applies(true))
		}
	}
}

func TestARuleBelongsToTheContractOrToASectionOfThePaper(t *testing.T) {
	if all := Every.Rules(); len(all) != int(count)-1 || all[0] != SendBeforeSave || Every.Has(None) {
		t.Fatalf("the rules are %v", all)
	}
	for _, r := range Every.Rules() {
		isOfPaper := r.Section() != ""
		if Algorithm.Has(r) != isOfPaper || slices.Contains(All(), r) == isOfPaper || slices.Contains(Names(), r.String()) == isOfPaper {
			t.Errorf("%v has the section %q, but is in other lists", r, r.Section())
		}
	}
}

func TestARuleBreachesItsObligation(t *testing.T) {
	want := map[Rule]Obligation{
		SendBeforeSave: SaveBeforeSend, SaveHardStateBeforeSnapshot: SaveInOrder, SnapshotRecordBeforeFile: SaveInOrder,
		ForgetHardState: SaveBeforeAdvance, NoFsync: SaveBeforeAdvance, ForgetVoteOnRestart: KeepPromises, PublishBeforeSave: SaveBeforeApply,
		ApplyBeforeCommit: ApplyInOrder, ApplyUncommittedEntries: ApplyInOrder, ReorderApply: ApplyInOrder, DropConfChangeApply: ApplyConfChanges,
		SnapshotBeforeApply: SnapshotApplied, SkipAdvance: AdvanceEach, RespondBeforeSave: SaveBeforeRespond,
	}
	for _, r := range Every.Rules() {
		if r.Breaches() != want[r] {
			t.Errorf("%v breaches %q, want %q", r, r.Breaches(), want[r])
		}
	}
}

func TestEachObligationHasANameASummaryAndASource(t *testing.T) {
	all := Obligations()
	if len(all) != len(obligations)-1 || all[0].String() != "save-before-send" || all[0].Source() != "raft/doc.go; Ready.Messages" {
		t.Fatalf("the obligations are %v", all)
	}
	for _, o := range all {
		if o.String() == "" || !strings.Contains(string(o.Summary()), " ") || o.Source() == "" || o.Harm() == "" {
			t.Errorf("obligation %d is %q, %q, %q", o, o, o.Summary(), o.Source())
		}
	}
}

func TestRaftexampleBrokeFiveRulesIn2020(t *testing.T) {
	want := []Rule{SaveHardStateBeforeSnapshot, SnapshotRecordBeforeFile, WaitForNil, SkipSnapshotConfState, NoReportSnapshot}
	if got := Raftexample2020.Rules(); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if fewer := Raftexample2020.Without(WaitForNil); !Raftexample2020.HasAll(fewer) || fewer.HasAll(Raftexample2020) {
		t.Error("a set must have all rules of its part, and the part must lack one")
	}
}
