package lessonview

import (
	"reflect"
	"testing"

	"raftviz/ui/paint"
)

func TestTheKeptLinesAreThoseOfTheSameParagraphAndWidth(t *testing.T) {
	pieces := make([]paint.Piece, 1) // the caller uses it again
	for _, piece := range []paint.Piece{paint.Plain("n1 leads now"), paint.Plain("n2 leads now"), paint.Label("n2 leads now")} {
		for _, width := range []int{8, 8 + len(lastParagraphs), 8} {
			pieces[0] = piece
			if got, want := breakLines(width, pieces), paint.Lines(width, piece); !reflect.DeepEqual(got, want) {
				t.Errorf("%v has the lines %v in %d columns, want %v", piece, got, width, want)
			}
		}
	}
}
