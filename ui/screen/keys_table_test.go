package screen

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"raftviz/ui/config"
)

// actionNames returns the value of each constant of the package keyaction, by its identifier.
func actionNames(t *testing.T) map[string]string {
	source, err := os.ReadFile("keyaction/act.go")
	names := map[string]string{}
	for _, c := range regexp.MustCompile(`(\w+) +name = "(.+)"`).FindAllStringSubmatch(string(source), -1) {
		names[c[1]] = c[2]
	}
	if len(names) == 0 {
		t.Fatalf("the test finds no constants: %v", err)
	}
	return names
}

func TestEachActionHasOneRowInTheTableOfKeys(t *testing.T) {
	rows := map[string]int{}
	for _, b := range keyTable() {
		if b.ID == nil {
			t.Fatalf("the row %q has no ID", b.Does)
		}
		rows[b.ID.Name()]++
	}
	for _, name := range actionNames(t) {
		if rows[name] != 1 {
			t.Errorf("%s has %d rows", name, rows[name])
		}
	}
}

// The configuration of a release names all of its actions.
func TestReleasedKeysLoad(t *testing.T) {
	paths, _ := filepath.Glob("../../cmd/raftviz/testdata/released/*/config.toml")
	if len(paths) == 0 {
		t.Fatal("the test finds no configuration")
	}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := config.Parse(path, text, ActionsWith(nil)); err != nil {
			t.Error(err)
		}
	}
}

type fiveTicks struct{}

func (fiveTicks) Name() string { return "a-new-action" }

func TestANewKeyIsInTheHelpAndInItsMenus(t *testing.T) {
	row := Binding{ID: fiveTicks{}, key: "f9", Does: "new ticks", more: "tick five times", Line: "tick N 5", Taps: Taps{OfCluster: 3, OfView: 1, OfNode: 1}}
	row.setDefaults()
	withRow := func(s *screen) *screen {
		s.M.Keys.keys = append(s.M.Keys.keys, row)
		return s
	}
	for _, path := range [][]string{{"actions"}, {"view"}, {"actions", "n2"}} {
		s := withRow(openPhone(t))
		s.M.chooseNode(2)
		s.tapButton(path[0], append(path[1:], row.Does)...)
		if got := s.M.Viewer.View().Node(2).ElectionElapsed; got != 5 {
			t.Errorf("the item in %v has ticked n2 %d times, want 5", path, got)
		}
	}
	s := withRow(open(t, 120, 40, "cluster"))
	s.Press("?", "/", "f", "9")
	s.Shows(row.more)
}
