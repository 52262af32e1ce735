package truth

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/view"
)

// This file has the checks of the timer in a box.

// timerRow matches the ticks that a timer has counted, in a row of a box or on its border.
var timerRow = regexp.MustCompile(`[│┃╰┗][ ─━]*(?:election|heartbeat|timer|transfer|quorum check|check) [^│┃\d]*(\d+)`)

func boxTimerChecks() checks {
	// A narrow box has only the first number, so the check also reads the picture.
	count := prediction(inBox(func(s *statement, n *view.Node) bool {
		ticks, ok := s.ticksUntilTimeout(n)
		s.void, s.detail = !ok, fmt.Sprintf("\nthe timer runs out after %d ticks: %s", ticks, s.boxText(n))
		return ok && ticks == max(s.int(1)-s.int(0), 1) && labelShows(s.boxText(n), timerRow, s.int(0))
	}))
	checksQuorum := fact(inBox(func(s *statement, n *view.Node) bool { return leads(n) && s.lab.Settings().CheckQuorum }))
	return checks{
		"%v of %d": count,
		"no campaign": prediction(inBox(func(s *statement, n *view.Node) bool {
			ticks, _ := s.ticksUntilTimeout(n)
			return ticks == math.MaxInt
		})),
		"heartbeat":    fact(inBox(func(_ *statement, n *view.Node) bool { return leads(n) })),
		"transfer":     fact(inBox(func(_ *statement, n *view.Node) bool { return leads(n) && n.Transferee != 0 })),
		"quorum check": checksQuorum, "check": checksQuorum,
		"election": fact(inBox(func(s *statement, n *view.Node) bool {
			return !strings.Contains(timerRow.FindString(s.boxText(n)), "election") || !leads(n) && !slices.Contains(n.Config.Learners, n.ID)
		})),
	}.and(wording("timer"))
}

// ticksUntilTimeout ticks a node on a branch until its timer begins again. The result is math.MaxInt if it never does. The
// nodes share the branch, on which no message arrives. ok is false if a leader fails first.
func (m *moment) ticksUntilTimeout(n *view.Node) (ticks int, ok bool) {
	ticks = remember(m, fmt.Sprint("ticks until the timeout ", n.ID), func() int {
		b := remember(m, "timers", m.branch)
		for ticks := 0; ; ticks++ {
			now := b.view().Node(n.ID)
			elapsed := now.ElectionElapsed
			if leads(n) && n.Transferee == 0 && !m.lab.Settings().CheckQuorum {
				elapsed = now.HeartbeatElapsed
			}
			switch {
			case leads(n) && !now.Up:
				return -1
			case n.Role == view.Candidate && leads(now) && now.Term == n.Term: // a win ends the timer before it has run out
				return max(ticksToTimeout(n), ticks)
			case ticks > 0 && elapsed == 0:
				return ticks
			case ticks > 2*m.lab.Settings().Election:
				return math.MaxInt
			case !b.do("first 1 tick %d", n.ID):
				panic("a node with a timer cannot tick")
			}
		}
	})
	return ticks, ticks >= 0
}
