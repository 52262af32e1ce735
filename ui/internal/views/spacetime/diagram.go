package spacetime

import (
	"slices"
	"time"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/eventlook"
)

// diagram has the steps of a range as rows, oldest first, and the messages as arrows between them.
type diagram struct {
	from, to int // the first and the last step of the range
	// newest reports whether no step follows the range.
	newest  bool
	lanes   []view.NodeID // the nodes, from left to right
	x       []int         // the columns of the lanes
	gap     int           // the number of columns between two lanes
	rows    []row
	marks   []mark
	arrows  []arrow
	bundles []bundle
}

// maxLaneWidth is the largest distance between two lanes. Longer arrows are not easier to read.
const maxLaneWidth = 44

// placeLanes places the lanes side by side in the middle of a sheet of the given width.
func (d *diagram) placeLanes(width int) {
	each := min(width/max(len(d.lanes), 1), maxLaneWidth)
	d.gap = each - 1
	for i := range d.lanes {
		d.x = append(d.x, (width-each*len(d.lanes))/2+i*each+each/2)
	}
}

// laneOf returns the lane of a node, -1 if the node was never started.
func (d *diagram) laneOf(id view.NodeID) int { return slices.Index(d.lanes, id) }

// rowKind says what a row is for.
type rowKind uint8

const (
	eventful rowKind = iota // has marks and ends of arrows
	quiet                   // stands for ticks that changed nothing
	banner                  // has one event that concerns the network or all nodes
	present                 // is the line below the current step
)

// row shows consecutive steps side by side. Steps of different ticks are in different rows.
type row struct {
	kind        rowKind
	first, last int        // steps
	command     int        // the command that caused the first step
	lastCommand int        // the command that caused the last step of an eventful row
	after       *view.View // the cluster after the last step
	ticks       int        // of a quiet row
	rounds      int        // the folded rounds of heartbeats of a quiet row
	// pause is the time without steps for which a quiet row of a recording stands.
	pause time.Duration
	event *view.Event // of a banner
}

// mark is a sign on a lane. It stands for up to three steps that changed the node: for example the
// delivery of a message, and two stages of the Ready that follows.
type mark struct {
	row, lane int
	steps     [3]*view.Step
	glyph     eventlook.Glyph
	// side says on which side of the lane there is room for words: 1 is right, -1 is left, and 0
	// means that there is none.
	side int
}

// outcome says what became of a message.
type outcome uint8

const (
	inFlight       outcome = iota
	delivered              // the arrow ends at the receiver's lane
	lostAtReceiver         // the receiver is down: the arrow ends at its lane with a cross
	lostOnWay              // the arrow ends with a cross; see arrow.atReceiver
	leftProcess            // sent to a node of another process, which does not report when it arrives
)

// These values of arrow.sent and arrow.end stand for rows outside of the diagram.
const (
	before = -1      // before the first row
	never  = 1 << 30 // after the last row
)

// arrow is a message in the diagram.
type arrow struct {
	*view.Message
	from, to          int // lanes; to is -1 for a node that was never started
	sent, end         int // rows
	sentStep, endStep int // -1 if they are not in the diagram
	outcome           outcome
	bundle            int // index in diagram.bundles
	// Messages of one type that are sent in the same step and lost in the same step share one line.
	// It has a cross for each of them. first is the index in diagram.arrows of the first of these
	// messages, and place the position of this message among them, from 0. others is only set for
	// the first message: it is the number of the others.
	first, place, others int
	// atReceiver is set if the cross of a message that was lost on its way is before the lane of its receiver. Beside the
	// sender it would seem to belong to the neighbour.
	atReceiver bool
	// followers is the number of later messages with the same way that have no arrow of their own.
	followers int
}

// direction returns 1 for an arrow to the right, -1 for one to the left.
func (a *arrow) direction() int { return directionTo(a.from, a.to) }

// directionTo returns the direction of an arrow between two lanes.
func directionTo(from, to int) int {
	if to >= 0 && to < from {
		return -1
	}
	return 1
}

// breaksOff reports whether the arrow ends near the sender's lane.
func (a *arrow) breaksOff() bool {
	return a.outcome == lostOnWay && !a.atReceiver || a.outcome == leftProcess
}

// bundle is a group of messages that a node sent in one step to the same side. Their arrows share a
// vertical track beside the sender's lane, until each arrow turns to its receiver.
type bundle struct {
	lane, side int
	start, end int // rows
	track      int // the distance of the track from the lane, 0 if it is not in the window
}
