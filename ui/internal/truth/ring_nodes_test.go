package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file reads the boxes of the ring.

// ringPicture is a ring that was drawn at a moment.
type ringPicture struct {
	*moment
	*panePicture
}

// faults returns all that is false or covered in the picture.
func (p ringPicture) faults() (all []string) {
	for _, n := range p.v.Nodes {
		box := p.boxOf(n.ID)
		if box.Empty() {
			return []string{fmt.Sprint(n.ID, " has no box")}
		}
		for _, c := range []struct {
			subject string
			holds   func(*view.Node, grid.Rect) bool
		}{
			{"frame", p.hasWholeFrame}, {"title", p.hasTrueTitle}, {"entries", p.hasTrueEntries}, {"store", p.hasTrueStore},
			{"timer", p.hasTrueTimer}, {"badges", p.hasTrueBadges}, {"members", p.hasTrueMembership}, {"quorum", p.hasTrueQuorum},
		} {
			if !c.holds(n, box) {
				all = append(all, fmt.Sprintf("wrong %s of %v", c.subject, n.ID))
			}
		}
	}
	return slices.Concat(all, p.messageFaults(), p.clientFaults())
}

func (p ringPicture) boxOf(id view.NodeID) grid.Rect {
	for _, a := range p.f.HitAreas {
		if a.Item == (frame.Item{Kind: frame.Node, Node: id}) {
			return a.Rect
		}
	}
	return grid.Rect{}
}

// row returns row y of a rectangle.
func (p ringPicture) row(r grid.Rect, y int) string { return string(p.rows[r.Y+y][r.X:r.Right()]) }

func (p ringPicture) hasWholeFrame(n *view.Node, box grid.Rect) bool {
	sides := "╭╮╰╯│╎"
	if n.ID == p.f.Selected {
		sides = "┏┓┗┛┃╏"
	}
	for _, row := range p.rows[box.Y:box.Bottom()] {
		if !strings.ContainsRune(sides, row[box.X]) || !strings.ContainsRune(sides, row[box.Right()-1]) {
			return false
		}
	}
	return true
}

var ringTitle = regexp.MustCompile(`^. (n\d) (?:[^a-z] )?([a-z][a-z -]*?)[^a-z-]*(?:\(\w+\))?[^a-z]* (?:t|term )(\d+) .$`)

func (p ringPicture) hasTrueTitle(n *view.Node, box grid.Rect) bool {
	title := ringTitle.FindStringSubmatch(p.row(box, 0))
	if title == nil || title[1] != n.ID.String() || title[3] != fmt.Sprint(n.Term) {
		return false
	}
	switch word := strings.TrimSpace(title[2]); word {
	case "crashed", "stopped", "stopped by an error", "starting":
		return !n.Up
	case "removed":
		return !n.Up && n.Removed
	case "joining", "not a member yet":
		return n.Up && n.Log.Last() == 0
	case "learner":
		return n.Up && p.anyConfig(func(c *view.Config) bool { return slices.Contains(c.Learners, n.ID) })
	default:
		return n.Up && strings.HasPrefix(n.Role.String(), word)
	}
}

// anyConfig reports whether a condition holds for the configuration of a node that is up.
func (p ringPicture) anyConfig(holds func(*view.Config) bool) bool {
	return slices.ContainsFunc(p.v.Nodes, func(n *view.Node) bool { return n.Up && holds(n.Config) })
}

var ringEntry = regexp.MustCompile(`([▐▕])(\d+)/(\d+)(✓?)[▌▏]([^▐▕│┃╎╏░]*)`)

func (p ringPicture) hasTrueEntries(n *view.Node, box grid.Rect) bool {
	var indexes []uint64
	for y := 1; y < box.H-1; y++ {
		for _, drawn := range ringEntry.FindAllStringSubmatch(p.row(box, y), -1) {
			index, _ := strconv.ParseUint(drawn[3], 10, 64)
			if e := n.Log.Entry(index); e == nil || !p.isTrueEntry(n, e, drawn) {
				return false
			}
			indexes = append(indexes, index)
		}
	}
	if n.Log.Entry(n.Log.Last()) == nil || n.Removed && !n.Up {
		return indexes == nil
	}
	return slices.IsSorted(indexes) && slices.Contains(indexes, n.Log.Last())
}

func (p ringPicture) isTrueEntry(n *view.Node, e *raftpb.Entry, drawn []string) bool {
	content := strings.TrimSuffix(strings.TrimSpace(drawn[5]), "…")
	isFilled, isTicked := drawn[1] == "▐", drawn[4] != ""
	if isTicked && !p.wasCommitted(e.Term, e.Index) {
		return false
	}
	hasContent := strings.Contains(p.f.Say(view.SayData(e)), content) || endsEmptyRun(n.Log, e, content)
	return drawn[2] == fmt.Sprint(e.Term) && isFilled == (e.Index <= n.Commit) && hasContent
}

// endsEmptyRun reports whether a content such as "×3" counts empty entries of one term, up to and including e.
func endsEmptyRun(log *view.Log, e *raftpb.Entry, content string) bool {
	var length uint64
	if _, err := fmt.Sscanf(content, "×%d", &length); err != nil || length > e.Index {
		return false
	}
	for back := range length {
		if other := log.Entry(e.Index - back); other == nil || other.Term != e.Term || len(other.Data) > 0 {
			return false
		}
	}
	return true
}

var ringStore, ringPair = regexp.MustCompile(` kv ([^│┃╎╏]*)`), regexp.MustCompile(`(\w+)=(\w+) `)

func (p ringPicture) hasTrueStore(n *view.Node, box grid.Rect) bool {
	store := ringStore.FindStringSubmatch(p.words(box))
	if store == nil {
		return n.Removed && !n.Up
	}
	isTrue := func(pair []string) bool { value, _ := n.KV.Get(pair[1]); return value == pair[2] }
	return every(ringPair.FindAllStringSubmatch(store[1], -1), isTrue) && (n.KV.Len() == 0 || !strings.HasPrefix(store[1], "empty"))
}

var ringTimer = regexp.MustCompile(`^.[a-z ]*[─━]{3,} (\d+) `)

func (p ringPicture) hasTrueTimer(n *view.Node, box grid.Rect) bool {
	timer := ringTimer.FindStringSubmatch(p.row(box, box.H-1))
	if timer == nil {
		return true
	}
	if !n.Up || n.StalledTicks > 0 {
		return false
	}
	left, ok := p.ticksUntilTimeout(n)
	return !ok || timer[1] == fmt.Sprint(left)
}

var ringStall = regexp.MustCompile(`^. stalled(?: for|:) (\d+)`)

func (p ringPicture) hasTrueBadges(n *view.Node, box grid.Rect) bool {
	foot := p.row(box, box.H-1)
	if stall := ringStall.FindStringSubmatch(foot); stall != nil && stall[1] != fmt.Sprint(p.stallOf(n.ID, view.RaftLane)) {
		return false
	}
	return strings.Contains(foot, " cut off ") == p.isInMinority(n)
}

// isInMinority reports whether at most half of the nodes are joined to a node by links, in any direction.
func (p ringPicture) isInMinority(n *view.Node) bool {
	present := p.v.Where(func(n *view.Node) bool { return n.Up || !n.Removed })
	if !slices.Contains(present, n.ID) {
		return false
	}
	reached := []view.NodeID{n.ID}
	for i := 0; i < len(reached); i++ {
		for _, id := range present {
			if !slices.Contains(reached, id) && !(isCut(p.v, reached[i], id) && isCut(p.v, id, reached[i])) {
				reached = append(reached, id)
			}
		}
	}
	return 2*len(reached) <= len(present)
}

func (p ringPicture) hasTrueMembership(n *view.Node, box grid.Rect) bool {
	for badge, holds := range map[string]func(c *view.Config) bool{
		" old ":       func(c *view.Config) bool { return slices.Contains(c.Outgoing, n.ID) },
		" new ":       func(c *view.Config) bool { return len(c.Outgoing) > 0 && slices.Contains(c.Voters, n.ID) },
		" no member ": func(c *view.Config) bool { return !c.Has(n.ID) },
		" leaving ":   func(*view.Config) bool { return p.isRemovedByAnEntry(n.ID) },
	} {
		if strings.Contains(p.row(box, box.H-1), badge) && !p.anyConfig(holds) {
			return false
		}
	}
	return true
}

// isRemovedByAnEntry reports whether a node has an entry that removes the node id, and has not applied it.
func (p ringPicture) isRemovedByAnEntry(id view.NodeID) bool {
	removal := regexp.MustCompile(fmt.Sprintf(`(remove |-)%v`, id))
	return slices.ContainsFunc(p.v.Nodes, func(n *view.Node) bool {
		for i := n.Applied + 1; i <= n.Log.Last(); i++ {
			if e := n.Log.Entry(i); e != nil && isConfChange(*e) && removal.MatchString(p.f.Say(view.SayData(e))) {
				return true
			}
		}
		return false
	})
}

var ringGauge = regexp.MustCompile(`(votes|acks) ([■□]+(?: & [■□]+)?)`)

// hasTrueQuorum compares the votes with raft's own log. The answers of a leader are for an entry that it has not committed,
// or not yet applied.
func (p ringPicture) hasTrueQuorum(n *view.Node, box grid.Rect) bool {
	gauge := ringGauge.FindStringSubmatch(p.words(box))
	if gauge == nil {
		return true
	}
	if gauge[1] == "votes" {
		return n.Role != view.Follower && gauge[2] == squaresOf(n.Config, p.votesInRaftsLog(n.ID))
	}
	for _, index := range []uint64{n.Commit, firstOwnUncommitted(n)} {
		if leads(n) && index > min(n.Commit, n.Applied) && gauge[2] == squaresOf(n.Config, matchingUpTo(n, votersOf(n.Config), index)) {
			return true
		}
	}
	return false
}

// squaresOf returns the squares of a gauge if some nodes agree.
func squaresOf(c *view.Config, agreeing []view.NodeID) string {
	var groups []string
	for _, voters := range [][]view.NodeID{c.Voters, c.Outgoing} {
		if need := len(voters)/2 + 1; len(voters) > 0 {
			has := min(need, count(voters, func(id view.NodeID) bool { return slices.Contains(agreeing, id) }))
			groups = append(groups, strings.Repeat("■", has)+strings.Repeat("□", need-has))
		}
	}
	return strings.Join(groups, " & ")
}
