package why

import (
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ground says why a node leads: what started its election, and who voted for it. It is nil if the kept steps do not show this.
func (q *question) ground(l *view.Node) *say.Text {
	won, e := q.electedIn(l.ID)
	if e == nil {
		return nil
	}
	el := &election{question: newQuestion(q.h, won, q.s)}
	if !el.find() || el.node.ID != l.ID {
		return nil
	}
	el.follow()
	start := say.New("the election timeout of %v ended in step %d", l.ID, el.step)
	switch el.cause {
	case view.Campaigned:
		start = say.New("%v was told to campaign in step %d", l.ID, el.step)
	case view.RoleChanged:
		start = say.New("a transfer of the leadership made %v campaign in step %d", l.ID, el.step)
	}
	_, candidate, rd := el.lastRound()
	if voters := rd.counted(candidate); len(voters) > 0 {
		return say.New("%s, and %s", start, sayVotes(voters, l.ID, l.Term))
	}
	return start
}

// counted returns the other voters whose votes have reached a candidate.
func (rd *round) counted(candidate *view.Node) []view.NodeID {
	return slices.DeleteFunc(nodefacts.AllVoters(candidate.Config), func(id view.NodeID) bool {
		return id == candidate.ID || !rd.ballot(id).granted || !rd.ballot(id).counted
	})
}

func sayVotes(voters []view.NodeID, candidate view.NodeID, term uint64) *say.Text {
	return say.New("%s voted for %v in term %d", names(voters, say.Word(" and ")), candidate, term)
}

// sayGround says why a node leads. Its election is only a further fact if something else matters more.
func (q *question) sayGround(l *view.Node) {
	ground, alone := q.ground(l), q.finder().RestartAlone()
	isAlone := alone.Fault.Node == l.ID && len(l.Config.Voters) == 1
	if isAlone {
		q.sayRanked(whycause.Root, alone)
	}
	switch {
	case ground == nil || q.rows == nil:
	case isAlone, q.isHindered(l):
		q.Linef("%s", ground)
	default:
		q.rows.Ground = ground
	}
}

// isHindered reports whether a leader is stale, or a fault holds it or its entries back.
func (q *question) isHindered(l *view.Node) bool {
	if l.ID != q.v.Leader() || nodefacts.Hindrance(q.v, l) != nil {
		return true
	}
	return l.Commit < l.Log.Last() && q.finder().OfLeader().Text != nil
}
