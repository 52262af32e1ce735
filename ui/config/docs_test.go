package config_test

import (
	"bytes"
	"flag"
	"os"
	"strings"
	"testing"
	"text/template"

	"raftviz/ui/config"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
)

var update = flag.Bool("update", false, "rewrite docs/config.md")

const (
	docsFile     = "../../docs/config.md"
	renewCommand = "go test ./ui/config -run TestDocs -update"
)

// docsPage returns docs/config.md as the tables of the program describe it.
func docsPage(t *testing.T) []byte {
	t.Helper()
	tmpl, err := template.ParseFiles("testdata/config.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	err = tmpl.Execute(&b, map[string]any{"Renew": renewCommand, "Settings": config.Settings, "Themes": paint.Themes})
	if err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func TestDocsMatchTheTables(t *testing.T) {
	want := docsPage(t)
	if *update {
		if err := os.WriteFile(docsFile, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(docsFile)
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("docs/config.md does not match the tables; renew it with: %s (%v)", renewCommand, err)
	}
}

// TestTheExampleHasTheDefaults parses the example in docs/config.md.
func TestTheExampleHasTheDefaults(t *testing.T) {
	_, example, _ := strings.Cut(string(docsPage(t)), "```toml\n")
	example, _, _ = strings.Cut(example, "```")
	c, err := config.Parse("docs/config.md", []byte(example), screen.ActionsWith(nil))
	if err != nil {
		t.Fatal(err)
	}
	if c.Theme != paint.Auto || c.Nodes != 3 || c.Speed != 1 || c.NoMouse || !c.SeedSet {
		t.Errorf("the settings in the example are %+v, want the defaults", c)
	}
	if got := strings.Join(c.Keys["next-tick"], " "); got != ". f5" {
		t.Errorf("in the example next-tick has the keys %q", got)
	}
}

func TestThePrintedKeysAreAValidConfiguration(t *testing.T) {
	text := "[keys]\n"
	for _, a := range screen.ActionsWith(nil) {
		if !a.Fixed {
			text += a.Line() + "\n"
		}
	}
	c, err := config.Parse("keys", []byte(text), screen.ActionsWith(nil))
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range screen.ActionsWith(nil) {
		if got := c.Keys[a.Name]; !a.Fixed && strings.Join(got, " ") != strings.Join(a.Keys, " ") {
			t.Errorf("%s has the keys %q, want %q", a.Name, got, a.Keys)
		}
	}
}

func TestActionsHaveUniqueNames(t *testing.T) {
	seen := map[string]bool{}
	for _, a := range screen.ActionsWith(nil) {
		if seen[a.Name] || strings.Trim(a.Name, "abcdefghijklmnopqrstuvwxyz-0123456789") != "" || a.Does == "" {
			t.Errorf("%q (%s) is not a valid name, is the name of two actions, or has no description", a.Name, a.Does)
		}
		seen[a.Name] = true
	}
}
