package inside

import (
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// boxes has the boxes of the picture from its top to its bottom.
var boxes = []struct {
	place place
	name  string
}{
	{restAPI, "REST API"}, {kvStore, "kvstore"}, {transport, "transport"}, {raftNode, "raftNode"},
	{walFiles, "WAL"}, {memoryStorage, "MemoryStorage"}, {snapshotter, "snapshotter"},
}

// minListHeight is the least height of a pane that has room for the list of the boxes, and for some calls below it.
const minListHeight = 16

// drawBoxList replaces the picture in a narrow pane. It lists the boxes with their contents, and highlights those through
// which the data of the step goes. It returns the row below the list.
func drawBoxList(f *frame.Frame, c grid.Canvas, n *view.Node, list []call) (y int) {
	const contentColumn, maxRows = len("  MemoryStorage  "), 3
	content := contents(f, n)
	for _, box := range boxes {
		style := paint.Dim
		for _, call := range list {
			if strings.IndexByte(call.places, box.place) >= 0 {
				style = paint.AccentStrong
			}
		}
		c.Text(2, y, style, box.name)
		y = max(paint.Paragraph(c, contentColumn, y, c.W()-1, maxRows, content[box.place]...), y+1)
	}
	return y
}
