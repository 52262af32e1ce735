package ready

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
)

// BenchmarkReady200x60 draws the view of a leader of nine nodes whose Ready has many messages.
func BenchmarkReady200x60(b *testing.B) {
	f := frameOf(b, 1, "cluster nodes=9 seed=5", "settle", "campaign 1", "settle",
		"put a 1", "put b 2", "put c 3", "put d 4", "stage 1 2")
	l := frame.Compute(frame.Screen{W: 200, H: 60, Nodes: 9, Page: frame.ReadyPage})
	g := grid.New(200, 60)
	b.ReportAllocs()
	for b.Loop() {
		f.HitAreas = f.HitAreas[:0]
		Draw(f, g.Canvas().Sub(l.Panes[frame.FieldsPane]))
		codepane.DrawSource(f, g.Canvas().Sub(l.Panes[frame.SourcePane]))
	}
}
