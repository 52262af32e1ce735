package notation

import "raftviz/cluster/view"

// RankReady returns the place of a Ready among others: that of its most important item. n is its node before it takes the
// Ready, and can be nil. isSubject and isRare are as in Rank.
func (Writer) RankReady(n *view.Node, rd *view.Ready, isSubject bool) (place int, isRare bool) {
	r := rankOfFields(n, rd)
	for _, messages := range [][]*view.Message{rd.Messages, rd.PeerResponses()} {
		for _, m := range messages {
			r = min(r, rankOf(m))
		}
	}
	if isSubject {
		r = min(r, subjectRank)
	}
	return int(r), r < subjectRank
}

// rankOfFields returns the rank of a Ready without its messages.
func rankOfFields(n *view.Node, rd *view.Ready) rank {
	replaysLog := rd.Number == 1 // after a restart, the old changes are no news
	switch {
	case rd.Snapshot != nil:
		return snapshotRank
	case HasChange(rd.Entries), !replaysLog && HasChange(rd.CommittedEntries):
		return changeRank
	case Replaces(n, rd.Entries):
		return lossRank
	case len(rd.Entries) > 0, len(rd.CommittedEntries) > 0, len(rd.ReadStates) > 0:
		return putRank
	case !rd.OnlyHeartbeats():
		return commitRank
	}
	return heartbeatAnswerRank
}
