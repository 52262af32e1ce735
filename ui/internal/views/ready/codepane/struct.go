package codepane

import (
	"reflect"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws raft's type Ready as code, for a lesson that introduces it.

// fieldComments says what the program does with each field.
var fieldComments = map[string]say.Word{
	"SoftState":        say.Word("the role and the leader: not saved"),
	"HardState":        say.Word("term, vote, commit index: save them"),
	"ReadStates":       say.Word("confirmed reads: answer them"),
	"Entries":          say.Word("new entries: save them"),
	"Snapshot":         say.Word("from the leader: save and apply it"),
	"CommittedEntries": say.Word("committed entries: apply them"),
	"Messages":         say.Word("for other nodes: send them"),
	"MustSync":         say.Word("the save must wait for the disk"),
}

// asInRaft spells the types as package raft does.
var asInRaft = strings.NewReplacer("raftpb.", "pb.", "raft.", "")

// DrawStruct draws the fields that the library declares, in their order.
func DrawStruct(f *frame.Frame, c grid.Canvas) {
	const codeColumn, fieldColumn, commentColumn = 3, 7, 37
	body := paint.Heading(c, paint.CellOf(paint.Title, "raft/node.go"))
	paint.Write(body, codeColumn, 0, c.W(), highlight(nil, "type Ready struct {")...)
	y := 1
	for field := range reflect.TypeFor[raft.Ready]().Fields() {
		code := asInRaft.Replace(field.Type.String())
		if !field.Anonymous {
			code = field.Name + " " + code
		}
		end := body.Text(fieldColumn, y, paint.Text, code)
		f.Locate(body, grid.Rect{X: fieldColumn, Y: y, W: end - fieldColumn, H: 1}, frame.Item{Kind: frame.ReadyField, Name: field.Name})
		body.Within(commentColumn, y, c.W()-commentColumn, paint.Dim, "// "+f.Say(fieldComments[field.Name]))
		y++
	}
	body.Text(codeColumn, y, paint.Text, "}")
}
