package kv

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

func TestASnapshotIsPlainJSON(t *testing.T) {
	large := strings.Repeat("a\x00<é\ufffd", 1<<18)
	for _, content := range []map[string]string{
		{}, {"a": "1"}, {"a": large}, {"b": large, "": "", "<": large, "é": "1", "c": "2"},
	} {
		want, _ := json.Marshal(content)
		if got := NewState(content).JSON(); !bytes.Equal(got, want) {
			t.Errorf("%d keys give %.40q, want %.40q", len(content), got, want)
		}
	}
}

// The expected text is from json.Marshal of Go 1.26.
func TestASnapshotEscapesInvalidUTF8(t *testing.T) {
	content := map[string]string{"caf\xe9": "a\xffb\ufffd\u2028<\xc3", "caf\ufffd": "y", "cafＡ": "", "caf\xf5": "q"}
	want := `{"caf\ufffd":"a\ufffdb�\u2028\u003c\ufffd","cafＡ":"","caf�":"y","caf\ufffd":"q"}`
	if got := string(NewState(content).JSON()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
