package view

import (
	"encoding/json/jsontext"
	"encoding/json/v2"

	"raftviz/cluster/say"
)

// The screen calls an entry without data a "no-op", because a store or a message can be empty too. Conditions, JSON and
// the output of scripts keep the released word "empty".

// noOp is the content of an entry without data.
var noOp say.Sayer = screenText{released: say.Word("empty"), shown: say.Word("no-op")}

// screenText is a text that a brief Printer prints in other words.
type screenText struct{ released, shown say.Sayer }

func (t screenText) In(p say.Printer) string {
	if p.Brief {
		return t.shown.In(p)
	}
	return t.released.In(p)
}

func (t screenText) String() string { return say.English(t.released) }

// MarshalJSONTo writes the released text, which the checksums of saved sessions cover.
func (t screenText) MarshalJSONTo(e *jsontext.Encoder) error {
	return json.MarshalEncode(e, t.released)
}

// noOpWord is noOp as an argument of the sentence of an event.
func noOpWord(*Event) any { return noOp }
