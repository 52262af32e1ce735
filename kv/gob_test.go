package kv

import (
	"bytes"
	"encoding/gob"
	"math"
	"strings"
	"testing"
)

func FuzzEncodeWritesTheBytesOfPackageGob(f *testing.F) {
	for _, key := range []string{"", "k", strings.Repeat("\xff", 128)} {
		for _, size := range []int{0, 1, 127, 128, 256, 1 << 16} {
			for _, id := range []uint64{0, 127, 128, 256, math.MaxUint64} {
				f.Add(key, strings.Repeat("v", size), id)
			}
		}
	}
	f.Fuzz(func(t *testing.T, key, val string, id uint64) {
		p := Put{key, val, id}
		var want bytes.Buffer
		if err := gob.NewEncoder(&want).Encode(p); err != nil {
			t.Fatal(err)
		}
		if got := p.Encode(); !bytes.Equal(got, want.Bytes()) {
			t.Errorf("got %x, want %x", got, want.Bytes())
		}
		if got, ok := decodeOwn(want.Bytes()); !ok || got != p {
			t.Errorf("decodeOwn returns %+v and %v, want %+v", got, ok, p)
		}
	})
}

func FuzzDecodeOwnAgreesWithPackageGob(f *testing.F) {
	whole := Put{"k", "v", 300}.Encode()[len(header):]
	for i := range whole {
		f.Add(whole[:i])
		for _, b := range []byte{0, 1, 2, 3, 0x80, 0xff} {
			changed := bytes.Clone(whole)
			changed[i] = b
			f.Add(changed)
		}
	}
	f.Fuzz(func(t *testing.T, message []byte) {
		data := append(bytes.Clone(header), message...)
		got, ok := decodeOwn(data)
		if !ok {
			return
		}
		var want Put
		if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&want); err != nil || got != want {
			t.Errorf("got %+v, but gob returns %+v and %v", got, want, err)
		}
	})
}
