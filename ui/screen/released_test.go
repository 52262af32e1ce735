package screen

import (
	"compress/zlib"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// The command share of the release has written the links: see cmd/raftviz/testdata/released/record.
func TestReleasedLinksOpen(t *testing.T) {
	counts := map[string]int{"1b4c0dad": 2, "fa2f59df": 3, "a0fe4eb7": 3, "60dc77ce": 3, "1a549184": 3, "8903ad92": 3, "037236a7": 3, "d031c00f": 3, "d6e72e50": 3, "68a9dbd5": 3, "15da7045": 3, "13c8252a": 3, "2dece1d2": 3, "90e240a9": 3, "fc5f9183": 3, "d4eedb08": 3}
	for _, release := range labtest.Sample(slices.Sorted(maps.Keys(counts)), 6) {
		count := counts[release]
		t.Run(release, func(t *testing.T) { openReleasedLinks(t, release, count) })
	}
}

// packedField matches the value of a field that is compressed with zlib.
var packedField = regexp.MustCompile(`=eJ[\w-]+`)

// unpacked returns a link with the texts of its compressed fields, whose bytes depend on the version of Go.
func unpacked(t *testing.T, link string) string {
	return packedField.ReplaceAllStringFunc(link, func(field string) string {
		r, err := zlib.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(field[1:])))
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprintf("=%q", text)
	})
}

func openReleasedLinks(t *testing.T, release string, count int) {
	text, err := os.ReadFile("../../cmd/raftviz/testdata/released/" + release + "/links.txt")
	if err != nil {
		t.Fatal(err)
	}
	links := strings.Fields(string(text))
	if len(links) != count {
		t.Fatalf("the file has %d links, want %d", len(links), count)
	}

	p := openAtHome(t, 120, 40)
	p.Enter("open " + links[0])
	p.Shows("opened from a link; the replay ended in the same state")
	if p.M.Viewer.At() != 40 || !strings.Contains(links[0], fmt.Sprintf("&node=%d&", uint64(p.M.Viewer.Selected()))) {
		t.Errorf("the screen shows step %d and selects %v, want step 40 and the node of %s", p.M.Viewer.At(), p.M.Viewer.Selected(), links[0])
	}

	for _, toLesson := range links[1:] {
		p = openAtHome(t, 120, 40)
		p.Enter("open " + toLesson)
		inNewestFormat := strings.NewReplacer("#v=1&", "#v=3&", "#v=2&", "#v=3&").Replace(toLesson)
		if got := testPage + "#" + placeOf(p.M).link.String(); unpacked(t, got) != unpacked(t, inNewestFormat) {
			t.Errorf("the link %s opens %s", toLesson, got)
		}
	}
}
