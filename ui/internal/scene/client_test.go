package scene

import (
	"slices"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

// clientRow returns the row of the client at 80×24.
func clientRow(f *frame.Frame) string {
	row := strings.Split(smallest(f), "\n")[9]
	return strings.TrimSuffix(strings.TrimPrefix(row, "│"), "│")
}

// way returns the columns of the request or the answer in the pictures of a motion.
func way(t *testing.T, f *frame.Frame, motions ...float64) (columns []int) {
	for _, f.Motion = range motions {
		columns = append(columns, column(t, clientRow(f), "[●▷◁]"))
	}
	return columns
}

func rises(columns []int) bool {
	return slices.IsSorted(columns) && len(slices.Compact(slices.Clone(columns))) == len(columns)
}

func TestTheClientShowsWhatHasBecomeOfItsRequest(t *testing.T) {
	for want, lines := range map[string][]string{
		"client asks ├─+ put x=1 ▷┤":                                  {"put x 1"},
		"client waits ├╌+ put x=1 ╌┤":                                 {"put x 1", "ready 3"},
		"├╌ put x=1 ╌+┤ 2 clients wait":                               {"put z 3", "ready 3", "put y 2 via 1", "put x 1 via 1", "stage 1"},
		"client has its answer ├◁ ✓ put x=1 ─+┤":                      {"put x 1", "settle"},
		"client has its answer ├◁ ✓ x=1 ─+┤":                          {"put x 1", "settle", "read x", "settle"},
		"client gets no answer ├╌+ put x=1 ✗┤":                        {"put x 1", "crash 3"},
		"├─+ ✗ put x=1 ▷┤ client was refused":                         {"campaign 1", "put x 1 via 1"},
		"client waits; the put can never be committed · put x=1 ├╌+┤": {"isolate 3", "put x 1", "until leader != 3", "settle"},
		"^[ │]+$": {"put x 1", "run 20"},
	} {
		column(t, clientRow(ledByN3(t, lines...)), want)
	}
}

func TestARequestAndItsAnswerTravel(t *testing.T) {
	if columns := way(t, ledByN3(t, "put x 1"), 0.8, 0.4, 0); !rises(columns) {
		t.Errorf("the request is in the columns %v, want it to move towards n3", columns)
	}
	f := ledByN3(t, "put x 1", "settle")
	for len(f.Before().Requests) == 0 {
		f.At--
	}
	if columns := way(t, f, 0, 0.4, 0.8); !rises(columns) {
		t.Errorf("backwards, the answer is in the columns %v, want it to move towards n3", columns)
	}
}

func TestARefusedRequestGoesToTheNodeAndBack(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster", "settle", "put x 1 via 1")
	if there, back := way(t, f, 0.6, 0.9), way(t, f, 0.4, 0); !rises(there) || !rises(back) {
		t.Errorf("the request is in the columns %v (backwards), and the refusal in %v", there, back)
	}
}
