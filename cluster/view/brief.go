package view

import (
	"encoding/json/jsontext"
	"encoding/json/v2"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/kv"
)

// This file decides how much of the clients' data a brief say.Printer prints. Other printers print all of it.

const (
	// BriefBytes is the size at which the screen cuts a key or a value.
	BriefBytes = 256
	// briefTextBytes is the size at which it cuts a note, or ends a list of entries.
	briefTextBytes = 8 * BriefBytes
)

// Brief returns the request with its key and value cut to BriefBytes.
func (r *Request) Brief() *Request {
	if max(len(r.Key), len(r.Value)) <= BriefBytes {
		return r
	}
	cut := *r
	cut.Key, cut.Value = say.Shorten(r.Key, BriefBytes), say.Shorten(r.Value, BriefBytes)
	return &cut
}

// largeData is the data of a normal entry. It is decoded only when it is printed.
type largeData []byte

func (d largeData) In(p say.Printer) string {
	if !p.Brief {
		return d.String()
	}
	if put, err := kv.Peek(d, BriefBytes+1); err == nil {
		return (&Request{Kind: PutRequest, Key: put.Key, Value: put.Val}).Brief().Asks()
	}
	return say.Shorten(d.String(), briefTextBytes)
}

func (d largeData) String() string { return kv.Describe(d) }

// MarshalJSONTo writes the whole text, which the checksums of saved sessions cover.
func (d largeData) MarshalJSONTo(e *jsontext.Encoder) error { return json.MarshalEncode(e, d.String()) }

// entryList is the result of SayEntries.
type entryList struct{ entries []raftpb.Entry }

func (l entryList) In(p say.Printer) string {
	var texts []string
	size := 0
	for row := range Folded(l.entries, p.Folds) {
		if p.Brief && size > briefTextBytes {
			texts = append(texts, "…")
			break
		}
		text := SayRow(row).In(p)
		texts, size = append(texts, text), size+len(text)
	}
	return strings.Join(texts, p.Word(", "))
}

func (l entryList) String() string { return l.In(say.Printer{}) }

// note returns the text of a Noted event. A user's note is the only argument of its Reason.
func note(e *Event) any {
	if r := e.Reason; r != nil && r.Format == "%s" && len(r.Args) == 1 {
		if text, ok := r.Args[0].(string); ok {
			return say.Long(text, briefTextBytes)
		}
	}
	return e.Reason
}
