package facts

import (
	"slices"
	"strings"
	"time"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// SameMistake is the longest pause between the lines about one wrong setting. Nothing but a person mends it.
const SameMistake = int64(time.Hour)

// Barred reports whether a wrong certificate or address kept the others from reaching a member at some time between two
// times. That looks like a cut network, or like the end of the process.
func (f *Facts) Barred(id view.NodeID, from, to int64) bool { return f.barred.Has(id, from, to) }

func (f *Facts) addBarriers() {
	for _, t := range f.TLSFaults {
		if t.BetweenPeers && t.Owner != 0 {
			f.barred.Add(t.Owner, t.Reach(f), true)
		}
	}
	for _, w := range f.WrongAddresses {
		f.barred.Add(w.Life.Member, w.Span, true)
	}
}

// TLSFault is a time in which TLS connections failed because of the same side.
type TLSFault struct {
	Span
	// Owner is the member whose certificate or setting was refused. It is 0 if that side is only known by its host.
	Owner view.NodeID
	Lines []int
	// BetweenPeers is set if a line shows that a connection between members failed.
	BetweenPeers bool
	// Back is the first line about a new stream with Owner after the last failure, or None.
	Back int
}

// Reach returns the time in which the fault can have kept members apart.
func (t *TLSFault) Reach(f *Facts) Span {
	if t.Back == None {
		return Span{t.From - twoProbes, t.To + twoProbes}
	}
	return Span{t.From - twoProbes, f.Time(t.Back)}
}

// isTLS reports whether a connection failed because of certificates or TLS.
func isTLS(reason string) bool {
	return strings.Contains(reason, "x509: ") || strings.Contains(reason, "tls: ") || strings.Contains(reason, "HTTP response to HTTPS client")
}

// ownerOf returns the member whose certificate or setting a line refuses, 0 if it is unknown. A "remote error" is the
// other side's complaint about the writer.
func (f *Facts) ownerOf(line int) view.NodeID {
	if strings.Contains(f.Text(line).Reason, "remote error: ") && !f.Is(line, evidence.UnknownError) {
		return f.Lines[line].Member
	}
	return f.Lines[line].Peer
}

// tlsFailures returns the lines about failed TLS connections, without the probes that are older than the newest stream.
func (f *Facts) tlsFailures() (failed []int) {
	established := map[Link]int64{}
	for _, i := range f.All(evidence.StreamEstablished, evidence.RejectedConnection, evidence.PeerUnreachable, evidence.PeerInactive, evidence.UnknownError) {
		link := Link{f.Lines[i].Member, f.Lines[i].Peer}
		at, ok := established[link]
		stale := ok && f.Is(i, evidence.PeerUnreachable) && f.Time(i)-at < proberDelay
		endsProcess := f.Is(i, evidence.UnknownError) && f.LifeOf(i).Fatal != None
		if f.Is(i, evidence.StreamEstablished) {
			established[link] = f.Time(i)
		} else if isTLS(f.Text(i).Reason) && !stale && !endsProcess {
			failed = append(failed, i)
		}
	}
	return failed
}

func (f *Facts) findTLSFaults() (all []*TLSFault) {
	type side struct {
		owner, writer view.NodeID // one of them is 0
		clientPort    bool
	}
	groups := Episodes(f.tlsFailures(), SameMistake, func(i int) (side, Span) {
		s := side{owner: f.ownerOf(i), clientPort: f.Text(i).Port == evidence.ClientPort}
		if s.owner == 0 {
			s.writer = f.Lines[i].Member
		}
		return s, Span{f.Time(i), f.Time(i)}
	})
	streams := f.All(evidence.StreamEstablished)
	for _, lines := range groups {
		first, end := lines[0], lines[len(lines)-1]
		t := &TLSFault{Span: Span{f.Time(first), f.Time(end)}, Owner: f.ownerOf(first), Lines: lines, Back: None}
		t.BetweenPeers = slices.ContainsFunc(lines, func(i int) bool { return f.Lines[i].Peer != 0 || f.Text(i).Port == evidence.PeerPort })
		if t.BetweenPeers && t.Owner != 0 {
			t.Back = f.streamAfter(streams, end, t.Owner)
		}
		all = append(all, t)
	}
	return all
}

// streamAfter returns the first of some lines about new streams that follows a line and concerns a member, or None.
func (f *Facts) streamAfter(streams []int, line int, id view.NodeID) int {
	after, _ := slices.BinarySearch(streams, line)
	for _, i := range streams[after:] {
		if f.Lines[i].Member == id || f.Lines[i].Peer == id {
			return i
		}
	}
	return None
}

// WrongAddress is a time in which a process had other peer URLs than the cluster had for it, and was not reached.
type WrongAddress struct {
	Span
	Life *Life
	// Own is the line with the URLs of the process, Stored the one with those of the cluster, and Complaint that of a member
	// that could not connect.
	Own, Stored, Complaint int
}

// storedAddresses returns the lines with the peer URLs that the cluster has for each member, one for each change. moves
// has the changes that are no replays.
func (f *Facts) storedAddresses() (stored map[memberOf][]int, moves []int) {
	stored = map[memberOf][]int{}
	for _, i := range f.All(evidence.AddedMember, evidence.StoredMember, evidence.UpdatedMember) {
		m, urls := memberOf{f.LifeOf(i).History, f.Lines[i].Peer}, f.Text(i).Addresses
		known, updated := stored[m], f.Is(i, evidence.UpdatedMember)
		switch {
		case urls == "", len(known) > 0 && (!updated || f.Text(known[len(known)-1]).Addresses == urls):
		case updated && !f.Replays(i):
			stored[m], moves = append(known, i), append(moves, i)
		case len(known) <= 1: // an old change replaces the first address
			stored[m] = []int{i}
		}
	}
	return stored, moves
}

func (f *Facts) findAddresses() (wrong []*WrongAddress, moves []int) {
	stored, moves := f.storedAddresses()
	refusals := f.refusals()
	for _, own := range f.All(evidence.Starting, evidence.Advertises) {
		p, urls := f.LifeOf(own), f.Text(own).Advertised
		if urls == "" || p.Beside != nil {
			continue
		}
		changes := stored[memberOf{p.History, p.Member}]
		for n, line := range changes {
			w := &WrongAddress{Span: f.validFor(p, changes, n), Life: p, Own: own, Stored: line}
			if w.Length() <= Moment || shareURL(urls, f.Text(line).Addresses) {
				continue
			}
			if w.Complaint = f.refusalWhileRunning(w, refusals); w.Complaint == None {
				w.Complaint = f.failedDial(w)
			}
			if w.Complaint != None {
				wrong = append(wrong, w)
			}
		}
	}
	return wrong, moves
}

// validFor returns the time in which a process ran while the n-th of its stored addresses was the newest.
func (f *Facts) validFor(p *Life, changes []int, n int) Span {
	s := Span{p.From, Forever}
	if line := changes[n]; f.Is(line, evidence.UpdatedMember) && !f.Replays(line) {
		s.From = max(s.From, f.Time(line))
	}
	if n+1 < len(changes) {
		s.To = f.Time(changes[n+1])
	}
	if p.Ending() != None {
		s.To = min(s.To, f.Time(p.Ending()))
	} else if p.Next != nil {
		s.To = min(s.To, p.Next.From)
	}
	return s
}

func shareURL(a, b string) bool {
	others := strings.Split(b, ",")
	return slices.ContainsFunc(strings.Split(a, ","), func(url string) bool { return slices.Contains(others, url) })
}

// IsFresh reports whether a line about a failed connection was written at the time of the failure. The prober reports
// the result of an earlier attempt.
func (f *Facts) IsFresh(line int) bool {
	return !f.Is(line, evidence.PeerUnreachable) || strings.Contains(f.Text(line).Reason, "/version")
}

// WouldShowStream reports whether a log would have a stream that outdates a line about a failed connection. A log of
// warnings has no streams, and the stream that outdates a probe can be older than the first line.
func (f *Facts) WouldShowStream(line int) bool {
	p := f.LifeOf(line)
	coversProbe := p.Begun || f.Time(line)-p.From >= proberDelay
	return p.Verbose && (f.IsFresh(line) || coversProbe)
}

// refusals returns the fresh lines about refused connections, by the member that was dialled.
func (f *Facts) refusals() *Index[view.NodeID, int] {
	var refusals Index[view.NodeID, int]
	for _, i := range f.All(evidence.PeerInactive, evidence.PeerUnreachable) {
		if f.IsFresh(i) && strings.Contains(f.Text(i).Reason, "refused") {
			refusals.Add(f.Lines[i].Peer, Span{f.Time(i), f.Time(i)}, i)
		}
	}
	return &refusals
}

// refusalWhileRunning returns a line in which the stored address refused a connection while the process ran, or None.
// Such a refusal does not count as a Break: the process still dials the others, so its streams stay open.
func (f *Facts) refusalWhileRunning(w *WrongAddress, refusals *Index[view.NodeID, int]) int {
	for _, i := range refusals.During(w.Life.Member, w.From+Moment, min(w.To, w.Life.To)-Moment) {
		if f.SameClock(f.Lines[i].Member, w.Life.Member) {
			return i
		}
	}
	return None
}

// failedDial returns a line in which a member could not connect to a process with other URLs, or None. The flag has no
// effect after the first start, so it is harmless if the member was reached at the stored address: its streams were open.
func (f *Facts) failedDial(w *WrongAddress) int {
	for _, b := range f.BreaksTo(w.Life.Member, w.From+Moment, w.To) {
		if b.Stream && b.From > w.From+Moment {
			return None
		}
		if b.Lasting() && b.How != Unanswered {
			return b.Line
		}
	}
	return None
}
