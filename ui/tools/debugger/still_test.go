//go:build unix

package debugger

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen/screentest"
)

// This file has the law of fixed places for the screens of a program.

func TestAStepOfAProgramMovesNothing(t *testing.T) {
	labtest.OnlyLong(t)
	node := buildSmallNode(t)
	for name, mode := range map[string]struct{ keys, move string }{
		"view 1": {"", " "}, "code": {"2", " "}, "table": {"2 2", " "}, "exact": {"i", " "}, "walk": {"2 J", "J"},
	} {
		for _, size := range [][2]int{{80, 24}, {120, 35}, {170, 45}} {
			t.Run(fmt.Sprintf("%s/%dx%d", name, size[0], size[1]), func(t *testing.T) {
				s := node.open(t, "settle", "campaign 1", "settle", "put x 1")
				s.Resize(size[0], size[1])
				s.Press(")")
				s.Press(strings.Fields(mode.keys)...)
				var places screentest.Places
				for range 40 {
					s.Press(mode.move)
					succeed(t, places.Compare(s.M.Frame(), size[0], size[1]))
				}
			})
		}
	}
}

func TestTheValuesOfAStatementMoveNoLine(t *testing.T) {
	labtest.OnlyLong(t)
	s := buildSmallNode(t).open(t, "settle", "campaign 1", "settle", "put a-long-key a-value-that-is-much-longer-than-a-row")
	s.Press("2", ")")
	_, want := s.Find("node.Advance()")
	for range 40 {
		s.Press(" ")
		if _, y := s.Find("node.Advance()"); y != want {
			t.Fatalf("the last call has moved from row %d to %d:\n%s", want, y, s.M.View())
		}
	}
}
