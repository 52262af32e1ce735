package condition

import (
	"errors"
	"testing"

	"raftviz/cluster/view"
)

func TestAMissingReadyIsNilAndHasEmptyFields(t *testing.T) {
	v := exampleView(t)
	v.Nodes[0].Ready.CommittedEntries = v.Nodes[0].Log.Slice(5, 1)
	for text, want := range map[string]string{
		`ready(1)`: `{number: 6, softState: nil, hardState: nil, entries: [], ` +
			`committedEntries: [{term: 3, index: 5, type: "EntryNormal", data: "put x=1"}], messages: [], snapshot: nil, readStates: [], mustSync: false}`,
		`[ready(2), ready(3), ready(4), readies(2), readies(4)]`:                      `[nil, nil, nil, [], []]`,
		`[ready(2) == nil, ready(2).snapshot == nil, ready(2).entries == []]`:         `[true, true, true]`,
		`[ready(2).snapshot.index, ready(1).hardState.term, ready(4).softState.role]`: `[0, 0, ""]`,
		`toJSON(ready(1)) contains "put x=1"`:                                         `true`,
		`ready(2)?.snapshot?.index > 0`:                                               `false`,
		`let rd = ready(2); rd.snapshot.index`:                                        `0`,
		`map(1..2, ready(#)) | map(.hardState) | map(.term)`:                          `[0, 0]`,
		`readies(2) != [] || ready(2).messages != [] || readies(1) == []`:             `false`,
		`string(readies(1)) + string(ready(1))`:                                       `"[Ready #6]Ready #6"`,
		`let answer = 5; let caughtUp = 2; answer + caughtUp`:                         `7`,
		`let ready = node(1).ready; let readies = 1; ready + readies`:                 `7`,
	} {
		x, err := CompileExpression(text)
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		if got, err := x.Value(v); got != want {
			t.Errorf("%s = %s (%v), want %s", text, got, err, want)
		}
	}
}

func TestAReadyIsUnknownInLogs(t *testing.T) {
	v := exampleView(t)
	v.Nodes[1].Unknown = view.FactReady
	for _, text := range []string{`ready(2) == nil`, `readies(2) == []`} {
		c, _ := Compile(text)
		if _, err := c.Holds(v); !errors.Is(err, ErrUnknown) {
			t.Errorf("%s: the error is %v", text, err)
		}
	}
}
