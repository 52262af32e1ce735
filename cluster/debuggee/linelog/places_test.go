package linelog

import (
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestALineIsFoundByTheEndOfItsPath(t *testing.T) {
	table := NewTable([]*wire.Site{
		{File: "n/a.go", Line: 5}, {File: "n/store/a.go", Line: 5}, {File: "n/data.go", Line: 5},
		{File: "n/data.go", Line: 9, IsMuted: true}, {File: "n/data.go", Line: 20},
	})
	for at, want := range map[view.Source]string{
		{File: "n/a.go", Line: 5}:       "n/a.go:5",
		{File: "n/store/a.go", Line: 5}: "store/a.go:5",
		{File: "n/data.go", Line: 5}:    "data.go:5",
		{File: "a.go", Line: 5}:         "a.go can mean n/a.go or n/store/a.go",
		{File: "ta.go", Line: 5}:        "no file ta.go",
		{File: "data.go", Line: 9}:      "the real clock runs data.go:9",
		{File: "data.go", Line: 18}:     "no statement begins at data.go:18; the nearest one is at data.go:20",
	} {
		var got string
		if site, err := SiteAt(table, at); err != nil {
			got = err.Error()
		} else {
			got = new(ShortPlace(table, site)).String()
		}
		if !strings.HasPrefix(got, want) {
			t.Errorf("%s gives %q, want %q", &at, got, want)
		}
	}
}

func TestAWordNamesALineOrTheFunctionsWithItsLastPart(t *testing.T) {
	table := NewTable([]*wire.Site{
		{File: "n/a.go", Line: 1, Function: "node.load", IsEntry: true}, {File: "n/a.go", Line: 2, Function: "node.load"},
		{File: "n/a.go", Line: 5, Function: "store.load", IsEntry: true},
	})
	for word, want := range map[string]string{
		"a.go:2": "2", "load": "15", "rc.load": "15", "store.load": "5", "oad": "", "a.go": "", "a.go:x": "", "a.go:3": "error", "b.go:1": "error",
	} {
		got := "error"
		if sites, err := SitesNamed(table, word); err == nil {
			got = strings.Join(say.Each(sites, func(s *Site) string { return strconv.Itoa(s.Line) }), "")
		}
		if got != want {
			t.Errorf("%s gives %q, want %q", word, got, want)
		}
	}
}
