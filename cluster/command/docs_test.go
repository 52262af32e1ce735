package command

import (
	"bytes"
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"text/template"
	"unicode/utf8"

	"raftviz/cluster/condition"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var update = flag.Bool("update", false, "rewrite docs/commands.md, and the settings in docs/versions.md")

const (
	docs  = "../../docs/commands.md"
	renew = "go test ./cluster/command -run TestDocs -update"
)

// explainedValues are the values of arguments that the usage, the head of the page, or the help of WHICH explain.
var explainedValues = []string{
	"a word without a value", "nodes are 1-9", "nodes are 1-9, or all", "text; quote it if it has spaces",
	"a path; quote it if it has spaces", "an expression, such as node(1).commit",
	"a link has two different nodes, such as 1->2", "a condition, such as leader == 2", "#41, 1->3, ->3, 1->3 MsgApp, MsgApp or all",
}

// page returns the content of docs/commands.md, which is made from the command table.
func page(t *testing.T) []byte {
	t.Helper()
	funcs := template.FuncMap{
		"cell": func(text any) string { return strings.ReplaceAll(fmt.Sprint(text), "|", `\|`) },
		"code": func(words []string) string { return "`" + strings.Join(words, "`, `") + "`" },
		// described leaves out the arguments that the usage and the head of the page explain.
		"described": func(all []Param) []Param {
			return slices.DeleteFunc(slices.Clone(all), func(p Param) bool {
				return slices.Contains(explainedValues, fmt.Sprint(p.Allowed()))
			})
		},
		// help prints the text about WHICH only for the first command that has it.
		"help": func(s *Spec) string {
			if s.Help == whichHelp && s.Name != "deliver" {
				return "WHICH is as for [`deliver`](#deliver)."
			}
			return string(s.Help)
		},
		// examples leaves out an example that only repeats the usage.
		"examples": func(s *Spec) []string {
			if slices.Equal(s.Examples, []string{s.Usage()}) {
				return nil
			}
			return s.Examples
		},
		// allowed leaves out what the usage shows of a flag.
		"allowed": func(p Param) string { return strings.TrimSuffix(fmt.Sprint(p.Allowed()), " (a word without a value)") },
		"sentence": func(word say.Word) string {
			text := string(word)
			_, n := utf8.DecodeRuneInString(text)
			return strings.ToUpper(text[:n]) + text[n:] + "."
		},
	}
	tmpl, err := template.New("commands.md.tmpl").Funcs(funcs).ParseFiles("testdata/commands.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	var stages []string
	for _, s := range view.Stages() {
		stages = append(stages, s.String())
	}
	var b bytes.Buffer
	err = tmpl.Execute(&b, map[string]any{
		"Renew": renew, "MaxLine": MaxLine, "Groups": groups, "Specs": Specs(), "Scopes": condition.Scopes(),
		"Roles":  []string{"follower", "pre-candidate", "candidate", "leader"},
		"Stages": stages, "Rules": rule.All(), "Algorithm": rule.Algorithm.Rules(), "MessageTypes": messageTypes(), "Faults": faultNames(),
		"NotInDebug": notInDebug,
	})
	if err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

// faultNames returns the commands that are faults, and those that a flag makes one: "restart … alone".
func faultNames() (names []string) {
	for _, s := range Specs() {
		if s.Fault {
			names = append(names, s.Name)
		}
		for _, p := range s.Params {
			if p.fault {
				names = append(names, s.Name+" … "+cmp.Or(p.Word, p.Key+"="))
			}
		}
	}
	return names
}

func TestDocsMatchTheCommandTable(t *testing.T) {
	want := page(t)
	if *update {
		if err := os.WriteFile(docs, want, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(docs)
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("docs/commands.md differs from the command table (error: %v); renew it with: %s", err, renew)
	}
}

// notInDebug names what "raftviz debug" refuses of a command, "" for nothing.
func notInDebug(s *Spec) string {
	if s.programs != withPrograms {
		return "this command"
	}
	var words []string
	for _, p := range s.Params {
		if p.programs != 0 {
			words = append(words, "`"+p.key()+"`")
		}
	}
	return strings.Join(words, ", ")
}
