package player

import (
	"cmp"
	"slices"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file chooses the steps whose news the status row has while a passage plays. A busy passage has more news than
// anybody can read.

// Readable is the shortest time for which a headline stays, at the normal speed.
const Readable = 600 * time.Millisecond

// weight says which of two news gets the status row if there is time for only one.
type weight uint8

const (
	detail weight = iota // a message or a vote, which leads to a result
	result               // a request, a commit, a snapshot
	turn                 // a new role, a fault, an overwritten entry
)

// headline is a step with news.
type headline struct {
	step   int
	begins time.Duration
	weight weight
}

// weigh returns the weight of a step's news.
func weigh(s *view.Step) weight {
	isMore := func(e view.Event) bool { return !isAboutMessage(e) && e.Kind != view.Voted }
	switch {
	case !slices.ContainsFunc(News(s), isMore):
		return detail
	case interestOfEvents(s) == decisive:
		return turn
	}
	return result
}

func isAboutMessage(e view.Event) bool { return e.Kind == view.Delivered || e.Kind == view.Ignored }

// gist is equal for news that say the same about different messages.
type gist struct {
	kind        view.EventKind
	message     raftpb.MessageType
	rejects     bool
	term, index uint64
}

// gists has the news about messages that a passage has had so far.
type gists map[gist]bool

// repeats reports whether the only news of a step is about a message like an earlier one, and notes it. Each vote counts.
func (seen gists) repeats(s *view.Step) bool {
	news, m := News(s), s.Message
	if m == nil || m.Type == raftpb.MsgVoteResp || len(news) != 1 || !isAboutMessage(news[0]) {
		return false
	}
	g := gist{news[0].Kind, m.Type, m.Reject, m.Term, m.Index}
	repeats := seen[g]
	seen[g] = true
	return repeats
}

// chooseHeadlines returns the steps with the weightiest news that are at least Readable apart, in their order.
func (p *Pace) chooseHeadlines(read func(step int) *view.Step) (steps []int) {
	var all, chosen []headline
	var end time.Duration
	for i, in := range p.steps {
		if step := p.from + 1 + i; in >= event && len(read(step).Events) > 0 {
			all = append(all, headline{step, end, weigh(read(step))})
		}
		end += p.each[in]
	}
	slices.SortStableFunc(all, func(a, b headline) int { return cmp.Compare(b.weight, a.weight) })
	for _, h := range all {
		isNear := func(other headline) bool { return (other.begins - h.begins).Abs() < Readable }
		if end-h.begins >= Readable && !slices.ContainsFunc(chosen, isNear) {
			chosen, steps = append(chosen, h), append(steps, h.step)
		}
	}
	slices.Sort(steps)
	return steps
}

// Headline is LastEvent for a passage that plays. It leaves out the news that would only flash.
func (p *Pace) Headline(step int) int {
	if after, _ := slices.BinarySearch(p.headlines, step+1); after > 0 {
		return p.headlines[after-1]
	}
	return 0
}
