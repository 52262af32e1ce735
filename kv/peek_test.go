package kv

import (
	"bytes"
	"encoding/gob"
	"strings"
	"testing"
)

func TestPeekReturnsTheBeginningOfWhatDecodeReturns(t *testing.T) {
	long := strings.Repeat("value", 20)
	var foreign bytes.Buffer
	if err := gob.NewEncoder(&foreign).Encode(struct{ Key, Val string }{"key", long}); err != nil {
		t.Fatal(err)
	}
	own, hidden := Put{long, long, 7}.Encode(), Put{"key", string(appendStandIn(nil, []byte(long))), 7}.Encode()
	for _, data := range [][]byte{nil, own, own[:len(own)-1], hidden, foreign.Bytes()} {
		for n := range len(long) + 2 {
			want, wantErr := Decode(data)
			want.Key, want.Val = want.Key[:min(n, len(want.Key))], want.Val[:min(n, len(want.Val))]
			if got, err := Peek(data, n); got != want || (err == nil) != (wantErr == nil) {
				t.Fatalf("%d bytes of %q are %v, want %v; %v", n, data, got, want, err)
			}
		}
	}
}
