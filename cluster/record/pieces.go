package record

import (
	"cmp"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"

	"raftviz/cluster/view"
)

// WriteView writes v as a View, in one line of JSON. It converts and encodes one entry, key or message
// at a time, so it needs little memory even if the client reads slowly and the nodes store much data.
func WriteView(to io.Writer, v *view.View) error {
	w := &pieceWriter{encoder: jsontext.NewEncoder(to, jsonv1.DefaultOptionsV1(), jsontext.EscapeForHTML(false))}
	whole := withoutLists(v)
	nodes := streamField(&whole.Nodes, jsontext.BeginArray, jsontext.EndArray, func() {
		for _, n := range v.Nodes {
			w.writeNode(n)
		}
	})
	messages := streamField(&whole.Messages, jsontext.BeginArray, jsontext.EndArray, func() {
		for _, m := range v.Messages {
			w.write(InFlight(m))
		}
	})
	w.write(whole, nodes, messages)
	return w.err
}

// pieceWriter writes JSON in the same form as the command "raftviz run --json". It keeps the first error.
type pieceWriter struct {
	encoder *jsontext.Encoder
	err     error
}

// writeNode writes a node as a WholeNode.
func (w *pieceWriter) writeNode(n *view.Node) {
	whole := WithoutLog(n)
	log := streamField(&whole.Log, jsontext.BeginArray, jsontext.EndArray, func() {
		for i := n.Log.First(); i <= n.Log.Last(); i++ {
			w.write(EntryOf(n.Log.Entry(i)))
		}
	})
	store := streamField(&whole.KV, jsontext.BeginObject, jsontext.EndObject, func() {
		for key, value := range n.KV.All {
			w.write(key)
			w.write(value)
		}
	})
	w.write(&whole, log, store)
}

// write writes the next value, unless a write has failed. streamed has results of streamField.
func (w *pieceWriter) write(value any, streamed ...*json.Marshalers) {
	if w.err == nil {
		err := json.MarshalEncode(w.encoder, value, json.WithMarshalers(json.JoinMarshalers(streamed...)))
		w.err = cmp.Or(w.err, err)
	}
}

// streamField returns a marshaler for one field. It calls writeElements between two tokens, in place of the field's value.
func streamField[T any](field *T, begin, end jsontext.Token, writeElements func()) *json.Marshalers {
	return json.MarshalToFunc(func(e *jsontext.Encoder, found *T) error {
		if found != field {
			return errors.ErrUnsupported // another field of this type keeps its value
		}
		if err := e.WriteToken(begin); err != nil {
			return err
		}
		writeElements()
		return e.WriteToken(end)
	})
}
