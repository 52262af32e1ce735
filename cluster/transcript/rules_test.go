package transcript

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// maxRuleLines is the number of lines that the script of a rule can have.
const maxRuleLines = 40

// ruleScript returns the path of the script that shows the damage of a broken rule.
func ruleScript(r rule.Rule) string {
	return filepath.Join("../testdata/rules", r.String()+".raft")
}

var violating = regexp.MustCompile(`(?m)^(violate|violated) .*\n`)

// obeying returns the path of a copy of a script without the commands violate and violated.
func obeying(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	name := filepath.Join(t.TempDir(), "obeying-"+filepath.Base(path))
	if err := os.WriteFile(name, violating.ReplaceAll(text, nil), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// Without the command violate, the script of a rule violates no property.
func TestEachRuleHasAScriptThatShowsTheDamage(t *testing.T) {
	for _, r := range rule.All() {
		t.Run(r.String(), func(t *testing.T) {
			text, err := os.ReadFile(ruleScript(r))
			if err != nil {
				t.Fatal(err)
			}
			if n := bytes.Count(text, []byte("\n")); n > maxRuleLines {
				t.Errorf("the script has %d lines, want at most %d", n, maxRuleLines)
			}
			if !bytes.Contains(text, []byte("\nviolate "+r.String())) {
				t.Error("the script does not break its rule")
			}
			named := namedProperties(text)
			if want := propertiesOfEffect(string(r.Effect())); !slices.Equal(named, want) {
				t.Errorf("the script names %v, but the effect of the rule names %v", named, want)
			}
			if got := violatedProperties(t, ruleScript(r)); !slices.Equal(got, named) {
				t.Errorf("the script violates %v, but names %v", got, named)
			}
			if got := violatedProperties(t, obeying(t, ruleScript(r))); len(got) > 0 {
				t.Errorf("the script violates %v even if it does not break the rule", got)
			}
		})
	}
	if paths, err := filepath.Glob("../testdata/rules/*"); err != nil || len(paths) != len(rule.All()) {
		t.Errorf("there are %d files for %d rules (%v)", len(paths), len(rule.All()), err)
	}
}

// propertiesOfEffect returns the properties that a rule's effect names, nil if the effect is not a violation.
func propertiesOfEffect(effect string) []string {
	names, violates := strings.CutPrefix(effect, "violates ")
	if !violates {
		return nil
	}
	return strings.Split(strings.ReplaceAll(names, " and ", ", "), ", ")
}

// namedProperties returns the properties that a script expects with the command violated, in their order.
func namedProperties(text []byte) []string {
	var named []string
	for _, m := range regexp.MustCompile(`(?m)^violated (\S+)`).FindAllSubmatch(text, -1) {
		named = append(named, string(m[1]))
	}
	return named
}

// violatedProperties runs a script, which must succeed. It returns the violated properties in the order of their first
// violations.
func violatedProperties(t *testing.T, path string) []string {
	t.Helper()
	var found []string
	for _, property := range regexp.MustCompile(`"event":"violated"[^}]*"text":"(\S+) is violated`).FindAllSubmatch(output(t, path, JSON), -1) {
		name := string(property[1])
		if !slices.Contains(view.PropertyNames(), name) {
			t.Fatalf("unknown property %s", name)
		}
		if !slices.Contains(found, name) {
			found = append(found, name)
		}
	}
	return found
}

func TestABrokenRuleIsFoundAsABreachOfItsObligation(t *testing.T) {
	for _, r := range labtest.Sample(rule.All(), 4) {
		if o := r.Breaches(); o != 0 && !bytes.Contains(output(t, ruleScript(r), JSON), []byte("breached "+o.String())) {
			t.Errorf("%v: no node breaches %v", r, o)
		}
		if bytes.Contains(output(t, obeying(t, ruleScript(r)), JSON), []byte("breached")) {
			t.Errorf("%v: there is a breach even if the script does not break the rule", r)
		}
	}
}
