package steps

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

// numbering returns a line for each field of a wire type. It has the numbers that lead to the field.
func numbering(path string, t reflect.Type) (lines []string) {
	if t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Struct {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct {
		return []string{fmt.Sprintln(path, t)}
	}
	for i := range t.NumField() {
		lines = append(lines, numbering(fmt.Sprintf("%s %d:%s", path, i, t.Field(i).Name), t.Field(i).Type)...)
	}
	return lines
}

// releasedNumbers returns the lines of the file with the numbers that a release has added to the format.
func releasedNumbers(t *testing.T, release string) []string {
	text, err := os.ReadFile("testdata/" + release + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return slices.Collect(strings.Lines(string(text)))
}

func TestReleasedFormsFieldsAndEventsKeepTheirNumbers(t *testing.T) {
	var now []string
	for _, f := range forms[firstForm:] {
		now = append(now, numbering(fmt.Sprintf("%d:%v", f.number, f.of), f.data)...)
	}
	for kind := range view.EventKind(view.NumEventKinds()) {
		now = append(now, fmt.Sprintln("event", int(kind), kind, kind.Subject()))
	}
	for _, line := range slices.Concat(releasedNumbers(t, "f015e866"), releasedNumbers(t, "1b4c0dad")) {
		if !slices.Contains(now, line) {
			t.Errorf("the format no longer has %q; add new fields and kinds of events at the end", line)
		}
	}
}

// Each file is the stream of a live cluster, in which a client has put x=1.
func TestReleasedStreamIsReadAfterTheFormatHasGrown(t *testing.T) {
	defer func(was string) { version = was }(version)
	version += ".grown"
	paths, _ := filepath.Glob("testdata/*.steps")
	if len(paths) < 2 {
		t.Fatalf("streams are missing: %v", paths)
	}
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) { readReleasedStream(t, path) })
	}
}

func readReleasedStream(t *testing.T, path string) {
	stream, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	var last *view.Step
	for d := NewDecoder(bytes.NewReader(stream)); ; {
		s, _, err := d.Decode()
		if err == io.EOF {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		last = s
	}
	if len(last.Nodes) != 3 || last.Leader() == 0 {
		t.Errorf("the last step has %d nodes and the leader %v, want 3 and a leader", len(last.Nodes), last.Leader())
	}
	for _, n := range last.Nodes {
		if got := n.KV.Map(); got["/x"] != "1" || n.Applied != n.Log.Last() {
			t.Errorf("%v has %v after %d of %d entries, want /x=1 after all", n.ID, got, n.Applied, n.Log.Last())
		}
	}
}
