package session

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func releasedScripts(t *testing.T) []txtar.File {
	archive, err := txtar.ParseFile("testdata/released/scripts.txtar")
	if err != nil {
		t.Fatal(err)
	}
	return archive.Files
}

// releasedStates returns the lines that each release would save after each command of a script, by the names of the
// script and of the release. cmd/raftviz/testdata/released/states describes the files.
func releasedStates(t *testing.T) map[string]map[string][]endLine {
	states := map[string]map[string][]endLine{}
	files := labtest.Glob(t, "testdata/released/*.txt")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		release := strings.TrimSuffix(filepath.Base(file), ".txt")
		for line := range strings.Lines(string(text)) {
			words := strings.Fields(line)
			script := words[0]
			if states[script] == nil {
				states[script] = map[string][]endLine{}
			}
			for _, state := range words[2:] {
				var e endLine
				if _, err := fmt.Sscanf(state+":"+words[1], "%d:%x:%x", &e.steps, &e.state, &e.fields); err != nil { // its own fields come first
					t.Fatalf("%s: %s: %v", file, script, err)
				}
				states[script][release] = append(states[script][release], e)
			}
		}
	}
	return states
}

const sameState = "the replay ended in the same state"

// isBefore017 reports whether a release before 0.17.0 has written a line.
func isBefore017(e endLine) bool {
	return slices.Contains([]uint32{layoutF015e866.id, layout1b4c0dad.id, layoutWithoutSentences.id, layoutWithThreads.id}, e.fields)
}

func TestReleasedScriptsReplayToTheSameStates(t *testing.T) {
	t.Parallel()
	states := releasedStates(t)
	if len(states) < 50 {
		t.Errorf("%d scripts have states, want at least 50", len(states))
	}
	scripts := releasedScripts(t)
	for _, script := range scripts {
		if states[script.Name] == nil { // no release has it yet, but its checks must hold
			states[script.Name] = map[string][]endLine{}
		}
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(states)), 6) {
		releases := states[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i := slices.IndexFunc(scripts, func(f txtar.File) bool { return f.Name == name })
			if i < 0 {
				t.Fatal("the script is gone")
			}
			replay := func(header string) *Session {
				s := newSession(t)
				if _, err := loadText(t, s, header+string(scripts[i].Data)); err != nil {
					t.Fatal(err)
				}
				return s
			}
			asScript := replay("")
			var compared [][]endLine // most releases have the same states
			for _, release := range slices.Sorted(maps.Keys(releases)) {
				ends := releases[release]
				if slices.ContainsFunc(compared, func(other []endLine) bool { return slices.Equal(other, ends) }) {
					continue
				}
				compared = append(compared, ends)
				s := asScript
				if name == "loop-without-stages" && isBefore017(ends[0]) { // only a saved session keeps the old meaning of its loops
					s = replay(firstHeader)
				}
				if err := compareStates(s, ends); err != nil {
					t.Errorf("%s: %v", release, err)
				}
			}
		})
	}
}

func TestReleasedSessionsWithLoopsAndVersionsLoad(t *testing.T) {
	t.Parallel()
	for _, release := range labtest.Sample([]string{"1b4c0dad", "fa2f59df", "a0fe4eb7", "60dc77ce", "1a549184", "8903ad92", "037236a7", "d031c00f", "d6e72e50", "68a9dbd5", "15da7045", "13c8252a", "2dece1d2", "90e240a9", "fc5f9183", "d4eedb08"}, 10) {
		archive, err := txtar.ParseFile("testdata/released/" + release + ".sessions")
		if err != nil || len(archive.Files) == 0 {
			t.Fatalf("%s has no sessions: %v", release, err)
		}
		for _, saved := range archive.Files {
			if output, err := loadText(t, newSession(t), string(saved.Data)); err != nil || !strings.Contains(fmt.Sprint(output), sameState) {
				t.Errorf("%s of %s: load says %q, %v", saved.Name, release, output, err)
			}
		}
	}
}

// The text of a panic is cut when it is shown, so it is a function.
func TestEachChecksumCoversAFailureThatIsAFunction(t *testing.T) {
	a, b := failedView(t, "", ""), failedView(t, "", "")
	a.Nodes[0].Failure = say.New("%w", say.Errorf("panic: %v", say.Cut("a", 9)))
	b.Nodes[0].Failure = say.New("%w", say.Errorf("panic: %v", say.Cut("b", 9)))
	if stateSum(a) == stateSum(b) || layout1b4c0dad.sum(a) == layout1b4c0dad.sum(b) {
		t.Error("two failures have one checksum")
	}
}

// compareStates returns the first difference between the steps of a session and the states in a release.
func compareStates(s *Session, ends []endLine) error {
	for len(ends) > 1 && ends[1].steps == 0 { // "given" has replaced this step 0
		ends = ends[1:]
	}
	for _, e := range ends {
		if got := e.compare("", &s.Lab().Step(min(e.steps, s.At())).View).String(); got != sameState {
			return fmt.Errorf("at step %d: %s", e.steps, got)
		}
	}
	if want := ends[len(ends)-1].steps; s.At() != want {
		return fmt.Errorf("the script makes %d steps, want %d", s.At(), want)
	}
	return nil
}

// A new command, setting or rule needs a script, so that the next release records its states.
func TestReleasedScriptsUseEveryCommandSettingAndRule(t *testing.T) {
	var all strings.Builder
	for _, script := range releasedScripts(t) {
		all.WriteString("\n" + strings.ReplaceAll(string(script.Data), "\n", " \n"))
	}
	var want []string
	for _, spec := range command.Specs() {
		needsDataDirectories := spec.Name == "restore" || spec.Name == "disarm"
		if spec.Run != nil && !needsDataDirectories {
			want = append(want, "\n"+spec.Name+" ")
		}
	}
	for _, setting := range command.Find("cluster").Params {
		want = append(want, " "+setting.Key+"=")
	}
	for _, r := range rule.Every.Rules() {
		want = append(want, "\nviolate "+r.String()+" ")
	}
	for _, text := range want {
		if !strings.Contains(all.String(), text) {
			t.Errorf("no script in testdata/released/scripts.txtar has %q", strings.TrimSpace(text))
		}
	}
}

// If a struct of raftviz were not in a layout, a new field of it would change the checksums.
func TestReleasedLayoutsListEveryStructThatCanGrow(t *testing.T) {
	for _, l := range layouts {
		for owner, names := range l.fields {
			for _, name := range names {
				field, _ := owner.FieldByName(name)
				of := field.Type
				for of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
					of = of.Elem()
				}
				if of.Kind() == reflect.Struct && strings.HasPrefix(of.PkgPath(), "raftviz/") && l.fields[of] == nil {
					t.Errorf("layout %08x does not list %v", l.id, of)
				}
			}
		}
	}
}

// failedView returns a view in which n1 has failed and a property is violated, with these sentences.
func failedView(t *testing.T, failure, violation string) *view.View {
	v := *newWithLeader(t).View()
	n := *v.Nodes[0]
	n.Failure = say.New(failure, 7)
	v.Nodes = []*view.Node{&n}
	v.Violations = []*view.Violation{{Property: view.Durability, Text: say.New(violation, n.ID)}}
	return &v
}

func TestASavedStateDoesNotDependOnWording(t *testing.T) {
	was, now := failedView(t, "entry %d is lost", "%v lost it"), failedView(t, "entry %d is gone", "%v has lost it")
	endIn := func(l *layout) endLine { return endLine{steps: was.Step, fields: l.id, state: l.sum(was)} }
	if got := endIn(currentLayout).compare("", now).String(); got != sameState {
		t.Errorf("a new file: got %q", got)
	}

	released := endIn(layout1b4c0dad)
	if got := released.compare("", now).String(); !strings.HasSuffix(got, "or a failure or violation has another wording") {
		t.Errorf("a released file: got %q", got)
	}
}

func TestASavedStateCoversFailuresAndViolations(t *testing.T) {
	for name, tt := range map[string]struct {
		change func(v *view.View)
		same   bool
	}{
		"no failure":       {change: func(v *view.View) { v.Nodes[0].Failure = nil }},
		"no violation":     {change: func(v *view.View) { v.Violations = nil }},
		"another property": {change: func(v *view.View) { v.Violations[0].Property = view.LogMatching }},
		"a property of a later release": {same: true, change: func(v *view.View) {
			v.Violations = append(v.Violations, &view.Violation{Property: lastCoveredProperty + 1})
		}},
	} {
		v := failedView(t, "entry %d is lost", "%v lost it")
		l := currentLayout
		saved := l.sum(v)
		tt.change(v)
		if same := l.sum(v) == saved; same != tt.same {
			t.Errorf("%s: the checksum is the same: %v, want %v", name, same, tt.same)
		}
	}
}

func TestASavedStateTakesNilAndEmptyListsForTheSame(t *testing.T) {
	withNil := *newWithLeader(t).View()
	withEmpty := withNil
	withNil.Requests, withNil.Messages = nil, nil
	withEmpty.Requests, withEmpty.Messages = []*view.Request{}, []view.InFlight{}
	l := currentLayout
	if !l.matches(&withNil, l.sum(&withEmpty)) || !l.matches(&withEmpty, l.sum(&withNil)) {
		t.Error("nil and empty lists are different states")
	}
	withEmpty.Requests = []*view.Request{{ID: 1}}
	if l.matches(&withNil, l.sum(&withEmpty)) {
		t.Error("a lost request is not noticed")
	}
}
