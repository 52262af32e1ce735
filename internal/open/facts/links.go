package facts

import (
	"strings"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Link is one direction between two members.
type Link struct{ Member, Peer view.NodeID }

// How says how a connection failed. A higher value says more about the other process.
type How uint8

// The ways in which a connection fails.
const (
	Unanswered How = iota // the line has no known error
	Unresolved            // the name of the peer has no address
	TimedOut              // the peer stood still, or packets were lost
	Refused               // the peer's host answered, but no process did
	Closed                // the peer ended its stream in order, as it does when it stops
	Aborted               // the stream ended in the middle, as it does when a process dies
)

// Break is a time in which Member could not reach Peer. It ends with Back, or else with the last complaint.
type Break struct {
	Span
	Link
	// First is the first line, and Line the first one that shows How. Back shows that it worked again, or is None.
	First, Line, Back int
	How               How
	// WasRefused is set if a new connection was refused, and Stream if an open one was lost.
	WasRefused, Stream bool
	// Listens is set if something accepted a new connection, such as a proxy or a member of another cluster.
	Listens bool
	// Open is set if a stream with the peer was open when the break began.
	Open bool
	// Inactive is set if messages were dropped, because the peer had had no connection for long.
	Inactive bool
	// Blind is set if the log has only warnings, and so cannot show that the connection works again.
	Blind bool
}

// Lasting reports whether the break is more than a new connection, as a member makes it after a snapshot.
func (b *Break) Lasting() bool {
	if b.Length() > Moment {
		return true
	}
	harmless := (b.How == Closed || b.How == Unanswered) && !b.WasRefused && !b.Inactive
	mayBeBack := b.Back != None || b.Blind && harmless
	return !mayBeBack
}

func (f *Facts) how(line int) How {
	reason := f.Text(line).Reason
	has := func(part string) bool { return strings.Contains(reason, part) }
	switch {
	case has("unexpected EOF"):
		return Aborted
	case reason == "EOF" && f.Is(line, evidence.StreamLost), has(unknownToPeer):
		return Closed
	case has("lookup "): // the error is about the name server
		return Unresolved
	case evidence.IsClosed(reason):
		return Refused
	case has("imeout"), has("timed out"), has("no route"), has("unreachable"), has("deadline"):
		return TimedOut
	}
	return Unanswered
}

// Contact returns the last line with which another member heard from a member, or None.
func (f *Facts) Contact(id view.NodeID) int { return f.contact[id] - 1 }

// BreaksTo returns the breaks of the connections to a member between two times.
func (f *Facts) BreaksTo(id view.NodeID, from, to int64) []*Break {
	return f.breaks.During(id, from, to)
}

// findContacts returns the last line in which another member heard from each member, plus one.
func (f *Facts) findContacts() map[view.NodeID]int {
	last := map[view.NodeID]int{}
	for i := range f.Lines {
		if f.isContact(i) {
			last[f.Lines[i].Peer] = i + 1
		}
	}
	return last
}

// isContact reports whether a line shows that its writer heard from its peer.
func (f *Facts) isContact(line int) bool {
	return f.Lines[line].Kind == evidence.StreamEstablished || f.Messages.Received[line] != nil
}

// isComplaint reports whether a line shows that its writer could not reach its peer, and should have.
func (f *Facts) isComplaint(line int) bool {
	l, p, t := &f.Lines[line], f.LifeOf(line), f.Time(line)
	if !f.Is(line, evidence.StreamLost, evidence.PeerInactive, evidence.PeerUnreachable, evidence.DroppedMessage) {
		return false
	}
	if l.Peer == 0 || l.Peer == l.Member {
		return false
	}
	writerEnds := p.EndsAt(line) || p.Removed != None && f.Time(p.Removed)-t < Shutdown
	writerClosed := strings.Contains(f.Text(line).Reason, "context canceled")
	// etcd forgets its peers when it stops. Another program says this of a member that it has removed, or not added yet.
	writerIsUnknown := f.OtherProgram && strings.Contains(f.Text(line).Reason, unknownToPeer)
	oneWasRemoved := f.removedBefore(l.Member, line) || f.removedBefore(l.Peer, line)
	return !writerEnds && !writerClosed && !writerIsUnknown && !oneWasRemoved
}

// unknownToPeer is a part of the error of a member whose peer does not know it.
const unknownToPeer = "failed to find local node"

// removedBefore reports whether the removal of a member explains a complaint. A removal closes the streams in order, and
// the line about that can lack its time.
func (f *Facts) removedBefore(id view.NodeID, complaint int) bool {
	history, t := f.LifeOf(complaint).History, f.Time(complaint)
	if f.how(complaint) != Aborted {
		t = f.Latest(complaint)
	}
	removal, removed := history.Removed[id]
	return removed && f.Time(removal) <= t+Moment || history.away.Has(id, f.Time(complaint), t+Moment)
}

// breakFinder follows the connections through the lines.
type breakFinder struct {
	*Facts
	found []*Break
	// open has the breaks that have not ended, and established the time of the newest stream.
	open        map[Link]*Break
	established map[Link]int64
	// streams has the line of the newest stream, until one is lost.
	streams map[Link]int
}

// findBreaks returns the breaks in the order of their first lines.
func (f *Facts) findBreaks() []*Break {
	x := breakFinder{Facts: f, open: map[Link]*Break{}, established: map[Link]int64{}, streams: map[Link]int{}}
	for i := range f.Lines {
		link := Link{f.Lines[i].Member, f.Lines[i].Peer}
		if b := x.open[link]; b != nil && f.showsListener(b, i) {
			b.Listens = true
		}
		if f.Is(i, evidence.StreamLost) {
			delete(x.streams, link)
		}
		if f.isContact(i) {
			x.addContact(link, i)
		} else if f.isComplaint(i) {
			x.addComplaint(link, i)
		}
	}
	return x.found
}

// showsListener reports whether a line shows that something accepted a new connection during a break.
func (f *Facts) showsListener(b *Break, line int) bool {
	if !f.Is(line, evidence.PeerUnreachable) {
		return f.Is(line, evidence.WrongCluster)
	}
	isNew := f.Time(line)-b.From > jitter
	return isNew && f.how(line) == Refused && !strings.Contains(f.Text(line).Reason, "refused")
}

// addContact ends the open break. Only a new stream ends the loss of a stream, because votes can take another way.
func (x *breakFinder) addContact(link Link, line int) {
	isStream := x.Is(line, evidence.StreamEstablished)
	if isStream {
		x.established[link], x.streams[link] = x.Time(line), line
	}
	b := x.open[link]
	if b == nil || b.Stream && !isStream {
		return
	}
	b.Back = line
	if b.Stream && x.LifeOf(b.Line) == x.LifeOf(line) {
		b.To = x.Time(line)
	}
	delete(x.open, link)
}

// addComplaint begins a break, or makes the open one longer.
func (x *breakFinder) addComplaint(link Link, line int) {
	b, t := x.open[link], x.Time(line)
	if b == nil || !x.continues(b, line) {
		if x.isStale(link, line) {
			return
		}
		b = &Break{Span: Span{t, t}, Link: link, First: line, Line: line, Back: None, Blind: !x.LifeOf(line).Verbose}
		stream, ok := x.streams[link]
		b.Open = ok && x.LifeOf(stream) == x.LifeOf(line)
		x.open[link], x.found = b, append(x.found, b)
	}
	if how := x.how(line); how > b.How && b.How != Closed {
		b.How, b.Line = how, line
	}
	b.To = t
	b.Inactive = b.Inactive || x.Text(line).Reason == evidence.InactivePeer
	b.Stream = b.Stream || x.Is(line, evidence.StreamLost)
	b.WasRefused = b.WasRefused || strings.Contains(x.Text(line).Reason, "refused")
}

// continues reports whether a complaint belongs to an open break.
func (f *Facts) continues(b *Break, line int) bool {
	endWouldShow := b.Stream && !b.Blind
	return f.LifeOf(b.Line) == f.LifeOf(line) && (endWouldShow || f.Time(line)-b.To <= twoProbes)
}

// isStale reports whether a complaint can be about the time before the newest stream.
func (x *breakFinder) isStale(link Link, line int) bool {
	at, ok := x.established[link]
	if !ok || x.Is(line, evidence.StreamLost) {
		return false
	}
	if x.how(line) == Unanswered { // not the result of a probe
		return x.Time(line)-at < Moment
	}
	return x.Time(line)-at < proberDelay
}

// IsIDMismatch reports whether a process has refused a request because it was addressed to another ID. Peer is that ID.
func IsIDMismatch(l *evidence.Line) bool { return l.Detail == evidence.UnknownError && l.Peer != 0 }
