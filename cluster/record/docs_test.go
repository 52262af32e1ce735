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
	Name   string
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
		fields, structs := fieldsOf(t)
		out = append(out, docsType{t.Name(), fields})
		queue = append(queue, structs...)
	}
	return out
}

// fieldsOf describes the fields of t, including those of embedded types. It also returns the struct types that the
// fields contain.
func fieldsOf(t reflect.Type) (fields []docsField, structs []reflect.Type) {
	for f := range t.Fields() {
		if f.Anonymous {
			more, types := fieldsOf(f.Type)
			fields, structs = append(fields, more...), append(structs, types...)
			continue
		}
		name, options, _ := strings.Cut(f.Tag.Get("json"), ",")
		doc := f.Tag.Get("doc")
		if options == "omitempty" {
			doc += "; can be left out"
		}
		kind, element := kindOf(f.Type)
		if element != nil {
			structs = append(structs, element)
		}
		fields = append(fields, docsField{name, kind, doc})
	}
	return fields, structs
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
		return "true or false", nil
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
	tmpl, err := template.ParseFiles("testdata/json.md.tmpl")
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
