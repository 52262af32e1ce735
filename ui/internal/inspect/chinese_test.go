package inspect

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/record"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/lang"
)

// identifiers has names and values of fields that no table of the program has.
var identifiers = []string{
	"CRC", "Candidate", "Entry", "EntryConfChange", "EntryNormal", "Log", "Message", "Record", "bytes", "data", "explicit", "hex", "learner", "learners",
	"probe", "replicate", "text", "type", "voters", "walpb", "where", "put", "read", "get",
}

// names returns the names that are the same in every language: identifiers, raft's terms,
// fields, and the kinds of steps and events.
func names(f *frame.Frame) []string {
	all := append([]string{}, identifiers...)
	for _, t := range glossary.Terms {
		if unicode.IsUpper(rune(t.Name[0])) {
			all = append(all, strings.Fields(t.Name)...)
		}
	}
	for _, of := range []any{
		record.WholeNode{}, record.Progress{}, record.Configuration{}, record.Disk{}, record.Message{}, record.Entry{},
		record.Event{}, record.Request{}, record.Violation{}, record.Step{},
	} {
		for _, field := range record.Fields(of) {
			all = append(all, field.Name)
		}
	}
	for r := view.Follower; r <= view.Leader; r++ {
		all = append(all, r.String())
	}
	for k := view.KindStart; k <= view.KindNote; k++ {
		all = append(all, k.String())
	}
	for i := range f.Newest + 1 {
		for _, e := range f.Step(i).Events {
			all = append(all, e.Kind.String())
		}
	}
	return all
}

// englishRemover returns a Replacer that removes the texts that are in English in every language:
// commands, and raft's own log.
func englishRemover(f *frame.Frame) *strings.Replacer {
	texts := map[string]bool{}
	for i := range f.Newest + 1 {
		texts[f.Commands(i)] = true
		for _, e := range f.Step(i).Events {
			if e.Kind == view.Raft {
				texts[e.Reason.String()] = true
			}
		}
	}
	delete(texts, "")
	var pairs []string
	for _, text := range slices.Backward(slices.Sorted(maps.Keys(texts))) { // a longer text comes before the texts that it begins with
		pairs = append(pairs, text, "")
	}
	return strings.NewReplacer(pairs...)
}

// requireChinese fails for English words in the descriptions of items, and for lines that are too wide.
func requireChinese(t *testing.T, f *frame.Frame, items map[string]frame.Item) {
	t.Helper()
	known, remover := names(f), englishRemover(f)
	for name, item := range items {
		t.Run(name, func(t *testing.T) {
			d := Describe(f, item)
			frametest.OnlyTerms(t, remover.Replace(d.Text()), known...)
			for _, columns := range []int{narrow, middle, wide} {
				if w := frame.Widest(d.Lines(columns)); w > columns {
					t.Errorf("the description is %d columns wide; %d fit", w, columns)
				}
			}
		})
	}
}

func TestItemsAreDescribedInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Of(t, frame.ClusterPage, story...)
	frametest.Select(f, 2)
	requireChinese(t, f, items(f))
	for name, item := range map[string]frame.Item{"leader": item(frame.Node, 2, 0), "entry": item(frame.Entry, 2, 7)} {
		t.Run("screen_"+name, func(t *testing.T) { check(t, Describe(f, item), middle) })
	}
	t.Run("screen_operation", func(t *testing.T) { check(t, Describe(f, items(f)["operation"]), narrow) })
}

func TestFilesAreDescribedInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Files(t, 1, append(story, "snapshot 1", "put z 4")...)
	l := f.Disk.Listing
	all := map[string]frame.Item{
		"segment":  {Kind: frame.File, Node: 1, Name: l.Segments[0].Name},
		"snapshot": {Kind: frame.File, Node: 1, Name: l.Snapshots[0].Name},
	}
	for i := range l.Records {
		all[fmt.Sprint("record", i+1)] = item(frame.Record, 1, uint64(i+1))
	}
	requireChinese(t, f, all)
}

// TestFaultsAreDescribedInChinese opens all items of the nodes after a run with faults: one
// node is down, one is a learner, one breaks a rule, and their logs differ.
func TestFaultsAreDescribedInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Of(t, frame.ClusterPage, append(faults, "add 5 learner", "run 100", "campaign 3", "settle", "change +4 ~1 explicit", "crash 2", "violate skip-advance on 3")...)
	all := map[string]frame.Item{}
	for _, n := range f.Nodes() {
		all[fmt.Sprint("node", n.ID)] = item(frame.Node, n.ID, 0)
		all[fmt.Sprint("configuration", n.ID)] = item(frame.Configuration, n.ID, 0)
		all[fmt.Sprint("entry", n.ID)] = item(frame.Entry, n.ID, 2)
		all[fmt.Sprint("no_entry", n.ID)] = item(frame.Entry, n.ID, 999)
		for i := range n.Progress {
			all[fmt.Sprint("member", n.ID, n.Progress[i].ID)] = item(frame.Member, n.ID, uint64(n.Progress[i].ID))
		}
	}
	for i := range f.Newest + 1 {
		for n, e := range f.Step(i).Events {
			all["event_"+e.Kind.String()] = frame.Item{Kind: frame.Event, Step: i, Number: uint64(n)}
			all["moment_"+e.Kind.String()] = frame.Item{Kind: frame.Moment, Step: i}
		}
	}
	for i := range f.Summary.Operations {
		o := &f.Summary.Operations[i]
		all[fmt.Sprint("operation", i)] = frame.Item{Kind: frame.Operation, Step: o.Asked, Number: uint64(o.ID)}
	}
	requireChinese(t, f, all)
}

// TestMissingItemsAreNamedInChinese opens an item of each kind that does not exist.
func TestMissingItemsAreNamedInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Kept(t, 100, frame.ClusterPage, story...)
	all := map[string]frame.Item{}
	for k := frame.Node; k <= frame.Moment; k++ {
		all[fmt.Sprint(k)] = frame.Item{Kind: k, Node: 9, Number: 12345, Name: "x"}
	}
	requireChinese(t, f, all)
}
