package ui

import (
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/lang"
)

// members returns the exported fields and methods of a type, without those that it gets from lang.Language.
func members(t reflect.Type) (names []string) {
	for f := range t.Fields() {
		if f.IsExported() {
			names = append(names, f.Name+" "+f.Type.String())
		}
	}
	for m := range reflect.PointerTo(t).Methods() {
		if _, translates := reflect.TypeFor[*lang.Language]().MethodByName(m.Name); !translates {
			_, parameters, _ := strings.Cut(m.Type.String(), t.String())
			names = append(names, m.Name+"("+strings.TrimPrefix(parameters, ", "))
		}
	}
	slices.Sort(names)
	return names
}

// apidiff does not look into a type of an internal package. A line of the file may not change or go, and a new
// line is a promise to other programs.
func TestReleasedAliasesKeepTheirMembers(t *testing.T) {
	var all strings.Builder
	for _, alias := range []any{Appearance{}, ExitError{}, GuestKey{}, &Hall{}, Live{}, Picture{}, Recording{}, Return{}, Seat{}, Terminal{}, Walk{}} {
		of := reflect.Indirect(reflect.ValueOf(alias)).Type()
		fmt.Fprintf(&all, "%s, comparable: %v\n", of.Name(), of.Comparable())
		for _, member := range members(of) {
			fmt.Fprintf(&all, "\t%s\n", internalPackage.ReplaceAllString(member, "ui."))
		}
	}
	want, err := os.ReadFile("testdata/aliases.txt")
	if got := all.String(); err != nil || got != string(want) {
		t.Errorf("the members differ from testdata/aliases.txt (%v):\n%s", err, got)
	}
}

var internalPackage = regexp.MustCompile(`\b(screen|lessons|class|pictures)\.`)
