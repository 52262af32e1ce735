package diagnose

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// This file has the rules about the snapshots that a leader sends to a member.

const (
	slowSnapshot   Cause = "slow-snapshot"
	failedSnapshot Cause = "failed-snapshot"
)

// publishTimeout is how long an attempt to publish waits with etcd's default election timeout (ServerConfig.ReqTimeout).
const publishTimeout = int64(7 * time.Second)

// download is the time in which a process received a snapshot. line says so, and is that of its end if there is one.
type download struct {
	facts.Span
	line int
}

// findDownloads returns the downloads of a process. One without an end lasts until the next one, or else for ever.
func (h *history) findDownloads(p *facts.Life) (all []download) {
	isOpen := false
	for _, i := range p.Lines {
		if !h.Is(i, evidence.SnapshotArrives, evidence.SnapshotArrived) {
			continue
		}
		d := download{facts.Span{From: h.Time(i), To: facts.Forever}, i}
		if h.Is(i, evidence.SnapshotArrived) {
			d.Span = facts.Span{From: h.Time(i) - h.Lines[i].Took, To: h.Time(i)}
		}
		switch {
		case isOpen && h.Is(i, evidence.SnapshotArrived):
			d.From = last(all).From
			all = all[:len(all)-1]
		case isOpen:
			all[len(all)-1].To = d.From
		}
		all, isOpen = append(all, d), d.To == facts.Forever
	}
	return all
}

// delays reports whether the download overlaps an attempt to publish that has failed at a time. A short download explains no
// timeout, because the first attempt of a healthy member can get lost too.
func (d download) delays(failedAt int64) bool {
	isLong := min(d.To, failedAt)-d.From >= publishTimeout/2
	return isLong && failedAt-publishTimeout <= d.To
}

// findUnpublished returns the first failure to publish of a process during one of its downloads, and the first other one.
func (h *history) findUnpublished(p *facts.Life) (during int, d download, other int) {
	during, other = facts.None, facts.None
	downloads := h.findDownloads(p)
	for _, i := range p.Lines {
		if !h.Is(i, evidence.NotPublished) {
			continue
		}
		at := slices.IndexFunc(downloads, func(d download) bool { return d.delays(h.Time(i)) })
		if at < 0 && other == facts.None {
			other = i
		}
		if at >= 0 && during == facts.None {
			during, d = i, downloads[at]
		}
	}
	return during, d, other
}

// startsDuringDownloads finds the starts that have waited for a snapshot. That is only probable if the log lacks the end of
// the download, because etcd may not log its failure.
func startsDuringDownloads(h *history) (all []Incident) {
	for _, p := range h.Lives {
		failed, d, _ := h.findUnpublished(p)
		if failed == facts.None {
			continue
		}
		l, hasEnded := &h.Lines[d.line], h.Is(d.line, evidence.SnapshotArrived)
		in := Incident{
			Cause: slowSnapshot, Probable: !hasEnded, Member: p.Member, Begin: d.From, weight: warning,
			Explanation: say.New("a member that is too far behind gets the leader's whole database. It cannot finish its start until it has applied that"),
			Because:     []Reason{h.quote(failed), {say.New("%v has sent it the snapshot at index %d", l.Peer, l.Index), h.source(d.line)}},
			LookAt:      texts(say.New("the size of the database, and the bandwidth from %v to %v", l.Peer, p.Member)),
		}
		if hasEnded {
			in.End, in.status = d.To, over
		}
		if l.Took > 0 && l.Count > 0 {
			in.Because[1].Text = say.New("the download from %v took %v for %s", l.Peer, time.Duration(l.Took).Round(time.Second/10), formatMegabytes(l.Count))
		}
		h.name(&in, say.New("the start of %v waited for the download of a snapshot", p.Member))
		all = append(all, in)
	}
	return all
}

func formatMegabytes(bytes uint64) string { return fmt.Sprintf("%.1f MB", float64(bytes)/1e6) }

// retryPause is the longest time between two tries to send a snapshot that belong together. Each one sends a whole database.
const retryPause = int64(10 * time.Minute)

// failedSnapshots finds the members to which a leader could not send a snapshot at least twice. The leader's lines say so.
func failedSnapshots(h *history) (all []Incident) {
	linkOf := func(i int) (facts.Link, facts.Span) {
		return facts.Link{Member: h.Lines[i].Member, Peer: h.Lines[i].Peer}, facts.Span{From: h.Time(i), To: h.Time(i)}
	}
	for _, tries := range facts.Episodes(h.All(evidence.SnapshotNotSent, evidence.SnapshotSent), retryPause, linkOf) {
		var failures []int
		for _, i := range append(tries, facts.None) {
			if h.Is(i, evidence.SnapshotNotSent) {
				failures = append(failures, i)
				continue
			}
			if len(failures) > 1 {
				all = append(all, h.describeFailedSnapshots(failures, i))
			}
			failures = nil
		}
	}
	return all
}

// describeFailedSnapshots returns the incident for some failures in a row. sent is the success after them, facts.None for none.
func (h *history) describeFailedSnapshots(failures []int, sent int) Incident {
	l := &h.Lines[last(failures)]
	in := Incident{
		Cause: failedSnapshot, Member: l.Peer, observer: l.Member, Begin: h.Time(failures[0]), End: l.Time, weight: lasting,
		Explanation: say.New("the leader has compacted the entries that %v lacks, so that member cannot catch up without a snapshot", l.Peer),
		Because:     []Reason{{say.New("the log of %v says this", l.Member), h.source(failures[0], last(failures))}},
		LookAt:      texts(say.New("whether %v runs, its log, and the connection to it", l.Peer)),
	}
	// rafthttp answers so if it cannot save the snapshot, or cannot give it to raft (snapshotHandler.ServeHTTP).
	if strings.Contains(h.Text(last(failures)).Reason, "Internal Server Error") {
		in.LookAt = texts(say.New("the disk and the log of %v: its status 500 means that it could not save or process the snapshot", l.Peer))
	}
	if sent != facts.None {
		in.End, in.weight, in.status = h.Time(sent), warning, over
	}
	h.name(&in, say.New("%d snapshots for %v have failed", len(failures), l.Peer))
	return in
}
