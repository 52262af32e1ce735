package kv

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
)

func TestASnapshotInPartsIsPlainJSON(t *testing.T) {
	large := strings.Repeat("a\x00<é\xff", partBytes/5)
	for _, content := range []map[string]string{
		{}, {"a": "1"}, {"a": large}, {"b": large, "": "", "<": large, "\xff": "1", "c": "2"},
	} {
		want, _ := json.Marshal(content)
		if got, err := NewState(content).marshal(); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%d keys give %.40q and %v, want %.40q", len(content), got, err, want)
		}
	}
}
