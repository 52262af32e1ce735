package record_test

import (
	"bytes"
	"flag"
	"os"
	"reflect"
	"strings"
	"testing"
	"text/template"

	. "raftviz/cluster/record"
	"raftviz/cluster/view"
)

var update = flag.Bool("update", false, "rewrite docs/json.md")

const (
	docs  = "../../docs/json.md"
	renew = "go test ./cluster/record -run TestDocs -update"
)

// docsType is a type on the reference page.
type docsType struct {
	Name string
	// Base is the embedded type, whose fields are in its own table, or "".
	Base   string
	Fields []docsField
}

type docsField struct{ Name, Type, Doc string }

// documented returns the types that Step and Final contain, directly or indirectly, each once.
func documented() []docsType {
	var out []docsType
	seen := make(map[reflect.Type]bool)
	queue := []reflect.Type{reflect.TypeFor[Step](), reflect.TypeFor[Final](), reflect.TypeFor[Seeds]()}
	for len(queue) > 0 {
		t := queue[0]
		queue = queue[1:]
		if seen[t] {
			continue
		}
		seen[t] = true
		d, structs := describeType(t)
		out = append(out, d)
		queue = append(queue, structs...)
	}
	return out
}

// describeType describes t. It also returns the struct types that t embeds, and that its fields contain.
func describeType(t reflect.Type) (d docsType, structs []reflect.Type) {
	d.Name = t.Name()
	for f := range t.Fields() {
		if f.Anonymous {
			d.Base, structs = f.Type.Name(), append(structs, f.Type)
			continue
		}
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		doc := f.Tag.Get("doc")
		if options == "omitempty" {
			doc += "; optional"
		}
		kind, element := kindOf(f.Type)
		if element != nil {
			structs = append(structs, element)
		}
		d.Fields = append(d.Fields, docsField{name, kind, doc})
	}
	return d, structs
}

// kindOf returns the name of a Go type in JSON, and the struct type in it, nil for none.
func kindOf(t reflect.Type) (kind string, element reflect.Type) {
	switch t.Kind() {
	case reflect.Pointer:
		return kindOf(t.Elem())
	case reflect.Slice, reflect.Array:
		kind, element = kindOf(t.Elem())
		return "list of " + kind, element
	case reflect.Map:
		return "object of strings", nil
	case reflect.Struct:
		return "[" + t.Name() + "](#" + strings.ToLower(t.Name()) + ")", t
	case reflect.Bool:
		return "boolean", nil
	case reflect.String:
		return "string", nil
	}
	return "number", nil
}

func TestEveryFieldHasADoc(t *testing.T) {
	for _, d := range documented() {
		for _, f := range d.Fields {
			if f.Name == "" || f.Doc == "" || strings.HasPrefix(f.Doc, ";") {
				t.Errorf("%s.%s has no json name or no doc", d.Name, f.Name)
			}
		}
	}
}

func TestDocsAreFresh(t *testing.T) {
	tmpl, err := template.New("json.md.tmpl").Funcs(template.FuncMap{"lower": strings.ToLower}).ParseFiles("testdata/json.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	var want bytes.Buffer
	if err := tmpl.Execute(&want, map[string]any{"Renew": renew, "Types": documented(), "Events": eventNames()}); err != nil {
		t.Fatal(err)
	}
	if *update {
		if err := os.WriteFile(docs, want.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(docs)
	if err != nil || !bytes.Equal(got, want.Bytes()) {
		t.Errorf("docs/json.md does not agree with the types; renew it with: %s (%v)", renew, err)
	}
}

func eventNames() (names []string) {
	for kind := range view.NumEventKinds() {
		names = append(names, view.EventKind(kind).String())
	}
	return names
}
