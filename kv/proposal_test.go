package kv

import (
	"bytes"
	"encoding/gob"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

// kv is the type of raftexample's proposals (contrib/raftexample/kvstore.go). It has no ID. Its
// name is the same, because gob writes it.
type kv struct {
	Key string
	Val string
}

func TestRaftexampleReadsOurProposal(t *testing.T) {
	var got kv
	if err := gob.NewDecoder(bytes.NewReader(Put{Key: "k", Val: "v", ID: 7}.Encode())).Decode(&got); err != nil {
		t.Fatal(err)
	}
	if got != (kv{"k", "v"}) {
		t.Errorf("raftexample reads %+v", got)
	}
}

func TestDecodeReadsRaftexamplesProposal(t *testing.T) {
	var theirs bytes.Buffer
	if err := gob.NewEncoder(&theirs).Encode(kv{"k", "v"}); err != nil {
		t.Fatal(err)
	}
	got, err := Decode(theirs.Bytes())
	if err != nil || got != (Put{Key: "k", Val: "v"}) {
		t.Errorf("Decode returns %+v, %v; want k=v", got, err)
	}
}

func TestEncodeWritesTheSameAsGob(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := Put{rapid.String().Draw(t, "key"), rapid.String().Draw(t, "val"), rapid.Uint64().Draw(t, "id")}
		var want bytes.Buffer
		if err := gob.NewEncoder(&want).Encode(p); err != nil {
			t.Fatal(err)
		}
		if got := p.Encode(); !bytes.Equal(got, want.Bytes()) {
			t.Fatalf("Encode writes\n%x, gob writes\n%x", got, want.Bytes())
		}
	})
}

func TestDecodeRejectsOtherData(t *testing.T) {
	whole := Put{Key: "k", Val: "v", ID: 7}.Encode()
	for name, data := range map[string][]byte{
		"no gob":      []byte("not a gob"),
		"no data":     {},
		"header only": header,
		"cut short":   whole[:len(whole)-3],
	} {
		t.Run(name, func(t *testing.T) {
			if p, err := Decode(data); err == nil {
				t.Errorf("Decode returns %+v, want an error", p)
			}
		})
	}
}

func TestDescribeNamesEachKindOfData(t *testing.T) {
	for data, want := range map[string]string{
		"":                                       "empty",
		string(Put{Key: "x", Val: "1"}.Encode()): "put x=1",
		"\x01\x02":                               `undecodable (2 bytes)`,
	} {
		if got := Describe([]byte(data)); got != want {
			t.Errorf("Describe(%q) = %q, want %q", data, got, want)
		}
	}
}

// FuzzDecode decodes random data and then a proposal. The decoder must not panic, and must decode
// the proposal correctly.
func FuzzDecode(f *testing.F) {
	whole := Put{Key: "k", Val: "v", ID: 7}.Encode()
	f.Add(whole)
	f.Add(whole[:len(whole)-1])
	f.Add(append(bytes.Clone(whole), 0, 1, 2))
	f.Add(append(bytes.Clone(header), header...))
	f.Fuzz(func(t *testing.T, data []byte) {
		if len(data) > 1<<16 {
			return
		}
		var d decoder
		_, _ = d.decode(data)
		got, err := d.decode(whole)
		if err != nil || got.Key != "k" || got.Val != "v" || got.ID != 7 {
			t.Errorf("after the data %q, a proposal is decoded as %+v, %v", data, got, err)
		}
		if Describe(data) == "" {
			t.Errorf("Describe(%q) is empty", data)
		}
	})
}

func TestDecoderIgnoresTrailingBytes(t *testing.T) {
	var d decoder
	whole := Put{Key: "k", Val: strings.Repeat("v", 9)}.Encode()
	for range 3 {
		if p, err := d.decode(append(bytes.Clone(whole), "junk"...)); err != nil || p.Key != "k" {
			t.Fatalf("decoded %+v, %v; want the key k", p, err)
		}
	}
}

// Data of another type, in the same stream or in an earlier one, does not change how a proposal is
// decoded.
func TestDecodeDoesNotDependOnEarlierData(t *testing.T) {
	var other bytes.Buffer
	if err := gob.NewEncoder(&other).Encode(struct{ Key, More string }{"k", "m"}); err != nil {
		t.Fatal(err)
	}
	long := Put{Key: "k", Val: strings.Repeat("v", 300)}.Encode()
	for range 3 {
		_, _ = Decode(append(bytes.Clone(header), other.Bytes()...))
		p, err := Decode(append(bytes.Clone(long), other.Bytes()...))
		if err != nil || len(p.Val) != 300 {
			t.Fatalf("with other data after it, a proposal is decoded as %+v, %v", p, err)
		}
		if p, err = Decode(long); err != nil || len(p.Val) != 300 {
			t.Fatalf("after other data, a proposal is decoded as %+v, %v", p, err)
		}
	}
}

func TestTheSameDataIsAlwaysDecodedInTheSameWay(t *testing.T) {
	type inner struct{ N int }
	gob.RegisterName("inner", inner{})
	var stream bytes.Buffer
	if err := gob.NewEncoder(&stream).Encode(struct {
		Key string
		Any any
	}{"k", inner{1}}); err != nil {
		t.Fatal(err)
	}
	// gob ends a message after the definition of inner, but it also accepts the rest in the same message.
	joined := stream.Bytes()
	at := firstMessage(joined)
	joined[at] = byte(len(joined) - at - 1)

	for name, data := range map[string][]byte{"a value without a definition": []byte("\x01$"), "a definition inside a value": joined} {
		var want Put
		if err := gob.NewDecoder(bytes.NewReader(data)).Decode(&want); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		var d decoder
		for i := range 3 {
			if got, err := d.decode(data); got != want || err != nil {
				t.Errorf("%s, call %d: %+v, %v; want %+v", name, i+1, got, err, want)
			}
		}
	}
}

func TestFirstMessageEndsWhereTheStreamDoes(t *testing.T) {
	for _, n := range []int{0, 1, 50, 300, 70_000} {
		stream := Put{Key: "k", Val: strings.Repeat("v", n)}.Encode()[len(header):]
		if got := firstMessage(stream); got != len(stream) {
			t.Errorf("the message has %d bytes, want %d", got, len(stream))
		}
		if got := firstMessage(append(stream, 0)); got != len(stream) {
			t.Errorf("with more data after it, the message has %d bytes, want %d", got, len(stream))
		}
		if got := firstMessage(stream[:len(stream)-1]); got != 0 {
			t.Errorf("a part of a message has %d bytes, want 0", got)
		}
	}
}
