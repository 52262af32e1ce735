package diagnose

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// history is what the rules read: the facts, and the means to put them into words.
type history struct {
	*facts.Facts
	calendar
	// nextGood has, for each process, the next one in its place that did not fail.
	nextGood map[*facts.Life]*facts.Life
	// otherDirs has the processes that lack their data, because they have another data directory.
	otherDirs map[*facts.Life]otherDir
	// main is the history with the most members at the end. twoHistoriesRun is set if some members are in another one.
	main            *facts.History
	twoHistoriesRun bool
}

func historyOf(e *evidence.Evidence, needs facts.Set) *history {
	h := &history{Facts: facts.Only(e, needs), nextGood: map[*facts.Life]*facts.Life{}}
	const day = 24 * 60 * 60 * facts.Second
	h.severalDays = slices.ContainsFunc(h.Lives, func(p *facts.Life) bool { return p.From != 0 && p.From/day != h.End/day })
	for _, p := range slices.Backward(h.Lives) {
		next := cmp.Or(p.Next, p.Successor)
		if next != nil && (h.failureLine(next) != facts.None || next.Removed != facts.None) {
			next = h.nextGood[next]
		}
		h.nextGood[p] = next
	}
	h.otherDirs = h.findOtherDirs()
	h.findMain()
	return h
}

// findMain sets main. A process whose log ends before the newest history began does not count. Neither does an
// old member that has ended beside a forced new cluster.
func (h *history) findMain() {
	newest := last(h.Histories)
	began := h.began(newest)
	newestRuns := slices.ContainsFunc(h.Lives, func(p *facts.Life) bool {
		return p.History == newest && p.Next == nil && p.Successor == nil && p.Ending() == facts.None
	})
	members := map[*facts.History]int{}
	for _, p := range h.Lives {
		hasGivenWay := newest.WasForcedFrom(p.History) && (p.Removed != facts.None || newestRuns && p.Ending() != facts.None)
		if p.Next == nil && p.Successor == nil && p.To >= began && !hasGivenWay {
			members[p.History]++
		}
	}
	for _, history := range h.Histories {
		winsTie := members[history] == members[h.main] && !h.failedBeside(history, h.main)
		if members[history] > members[h.main] || winsTie {
			h.main = history
		}
	}
	h.twoHistoriesRun = len(members) > 1
}

// began returns the time of the first process of a history, 0 if it has none.
func (h *history) began(in *facts.History) int64 {
	if i := slices.IndexFunc(h.Lives, func(p *facts.Life) bool { return p.History == in }); i >= 0 {
		return h.Lives[i].From
	}
	return 0
}

// wasForcedOut reports whether the cluster went on without a member, because of --force-new-cluster.
func (h *history) wasForcedOut(id view.NodeID) bool {
	config := h.main.Config(facts.Forever)
	return h.main.Forced != facts.None && config != nil && !config.Has(id)
}

// removal returns the line about the removal of a member, or None.
func (h *history) removal(in *facts.History, id view.NodeID) int {
	if line, ok := in.Removed[id]; ok {
		return line
	}
	return facts.None
}

// heardLater reports whether another member heard from the member of a process after the end of its log.
func (h *history) heardLater(p *facts.Life) bool {
	last := h.Contact(p.Member)
	return last != facts.None && h.Time(last) > p.To+facts.Moment
}

// episodes groups the lines of each member that follow each other with pauses of at most maxPause.
func (h *history) episodes(lines []int, maxPause int64) [][]int {
	return facts.Episodes(lines, maxPause, func(i int) (view.NodeID, facts.Span) {
		return h.Lines[i].Member, facts.Span{From: h.Time(i), To: h.Time(i)}
	})
}

// at returns the time of a line with milliseconds.
func (h *history) at(line int) *say.Text { return orLater(h.CanBeLater(line), h.millis(h.Time(line))) }

// periodOf returns the time from the first to the last of some lines.
func (h *history) periodOf(lines []int) *say.Text {
	end := last(lines)
	text := period(h.millis(h.Time(lines[0])), h.millis(h.Time(end)))
	if h.CanBeLater(end) {
		return say.New("%s or later", text)
	}
	return text
}

// clockOf returns the time at which an incident began.
func (h *history) clockOf(in *Incident) *say.Text { return orLater(in.untimed, h.clock(in.Begin)) }

func orLater(canBeLater bool, time string) *say.Text {
	if canBeLater {
		return say.New("%s or later", time)
	}
	return say.New("%s", time)
}

// forProgram chooses between a sentence about etcd's tools or flags, and one that holds for each program.
func (h *history) forProgram(etcd, other *say.Text) *say.Text {
	if h.OtherProgram {
		return other
	}
	return etcd
}

// comparePeerURLs is advice for another program than etcd, whose logs do not show a wrong address.
var comparePeerURLs = say.New("whether all members were given the same peer URLs, in raftexample with --cluster")

// forEtcd returns advice about etcd's tools or flags, and nil for another program.
func (h *history) forEtcd(advice ...*say.Text) []*say.Text {
	if h.OtherProgram {
		return nil
	}
	return advice
}

// source returns the places of lines.
func (h *history) source(lines ...int) []view.Source {
	return say.Each(slices.Compact(lines), func(i int) view.Source { return h.Source(&h.Lines[i]) })
}

// reason returns the error in a line without its secrets, "" if it has none.
func (h *history) reason(line int) string { return facts.Mask(h.Text(line).Reason) }

// quote returns the error in a line as evidence.
func (h *history) quote(line int) Reason {
	return Reason{say.New("the log of %v says: %s", h.Lines[line].Member, h.reason(line)), h.source(line)}
}

// broke returns a line about a failed connection as evidence.
func (h *history) broke(line int) Reason {
	text := say.New("the connection from %v to %v failed at %v", h.Lines[line].Member, h.Lines[line].Peer, h.at(line))
	if h.Is(line, evidence.DroppedMessage) {
		text = say.New("%v dropped messages between it and %v at %v", h.Lines[line].Member, h.Lines[line].Peer, h.at(line))
	}
	if reason := h.reason(line); reason != "" && reason != "<nil>" {
		text = say.New("%s: %s", text, reason)
	}
	return Reason{text, h.source(line)}
}

// maxMadeUp is the number of IDs below the highest one that package load may have made up.
const maxMadeUp = 1 << 20

// hexID returns an ID as etcdctl writes it. It is "" for 0, and for the IDs that package load makes up.
func hexID(id view.NodeID) string {
	if id == 0 || ^id < maxMadeUp {
		return ""
	}
	return fmt.Sprintf("%x", uint64(id))
}

// sorted returns the members for which `has` is true, sorted by name.
func (h *history) sorted(has func(view.NodeID) bool) (ids []view.NodeID) {
	for _, m := range h.Members {
		if has(m.ID) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func (h *history) everyone() []view.NodeID {
	return h.sorted(func(id view.NodeID) bool { return !h.isClient(id) })
}

func texts(all ...*say.Text) []*say.Text { return all }

func last[T any](list []T) T { return list[len(list)-1] }

// hedged returns a clause with "probably" if the incident is not certain.
func (in *Incident) hedged(clause *say.Text) *say.Text { return hedged(in.Probable, clause) }

func hedged(probable bool, clause *say.Text) *say.Text {
	if probable {
		return say.New("probably, %s", clause)
	}
	return clause
}

// name sets the clause that names the cause, and makes a headline of it.
func (h *history) name(in *Incident, clause *say.Text) {
	in.clause = in.hedged(clause)
	in.Headline = say.New("%s, at %v", in.clause, h.clockOf(in))
	if in.End-in.Begin >= facts.Moment && !in.untimed {
		in.Headline = say.New("%s, from %v to %v", in.clause, h.clock(in.Begin), h.clock(in.End))
	}
}

// blamed returns all members that caused the incident.
func (in *Incident) blamed() []view.NodeID {
	if in.Member == 0 || slices.Contains(in.involved, in.Member) {
		return in.involved
	}
	return append([]view.NodeID{in.Member}, in.involved...)
}
