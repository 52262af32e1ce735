package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/views/ringview"
)

// This file reads the boxes of the ring, and the notes about its nodes.

// ringPicture is a ring that was drawn at a moment. The plan only says where to read.
type ringPicture struct {
	*moment
	*panePicture
	plan ringlayout.Plan
}

func readRing(m *moment, p *panePicture) ringPicture {
	spec := ringview.Spec(p.f)
	spec.W, spec.H = len(p.rows[0]), len(p.rows)
	plan, _ := ringlayout.Fit(spec)
	plan.Area = plan.Origin
	for i := range plan.Boxes {
		plan.Boxes[i].X, plan.Boxes[i].Y = plan.Boxes[i].X+plan.Origin.X, plan.Boxes[i].Y+plan.Origin.Y
		plan.Tags[i].X, plan.Tags[i].Y = plan.Tags[i].X+plan.Origin.X, plan.Tags[i].Y+plan.Origin.Y
	}
	return ringPicture{m, p, plan}
}

// faults returns all that is false, missing or covered in the picture.
func (p ringPicture) faults() (all []string) {
	for _, n := range p.v.Nodes {
		box := p.boxOf(n.ID)
		if box.Empty() {
			return []string{fmt.Sprint(n.ID, " has no box")}
		}
		for subject, holds := range map[string]bool{
			"frame": p.hasWholeFrame(n, box), "role": p.hasTrueRole(n, box), "timer": p.hasTrueTimer(n, box), "tags": p.hasTrueTags(n),
			"entries": p.hasTrueEntries(n), "voters": p.hasTrueVoters(n), "quorum": p.hasTrueQuorum(n),
			"commit line": p.hasTrueCommitLine(n), "numbers": p.hasTrueNumbers(n), "unsaved entries": p.hasTrueUnsaved(n),
			"vote": p.hasTrueVote(n, box),
		} {
			if !holds {
				all = append(all, fmt.Sprintf("wrong %s of %v", subject, n.ID))
			}
		}
	}
	return slices.Concat(all, p.titleFaults(), p.listFaults(), p.laneFaults(), p.wallFaults(), p.clientFaults())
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
	const letters = "ABCDEFGHI" // of its side
	sides := "╭╮╰╯│┆"
	if n.ID == p.f.Selected {
		sides = "┏┓┗┛┃╏"
	}
	for y, row := range p.rows[box.Y:box.Bottom()] {
		if isInside := y > 0 && y < box.H-1; isInside && (row[box.X+1] != ' ' || row[box.Right()-2] != ' ') {
			return false // a text touches the frame
		}
		if !strings.ContainsRune(sides+letters, row[box.X]) || !strings.ContainsRune(sides, row[box.Right()-1]) {
			return false
		}
	}
	return true
}

var ringTerm = regexp.MustCompile(`\b(?:t|term ?)(?:\d+→)?(\d+)`)

func (p ringPicture) hasTrueRole(n *view.Node, box grid.Rect) bool {
	text := p.words(box)
	isSuperseded := slices.ContainsFunc(p.v.Nodes, func(other *view.Node) bool { return leads(other) && other.Term > n.Term })
	hasTerm := ringTerm.MatchString(text) && labelShows(text, ringTerm, n.Term)
	isLearner := p.anyConfig(func(c *view.Config) bool { return slices.Contains(c.Learners, n.ID) })
	for signs, holds := range map[string]bool{
		"★ leader": leads(n), "◆": n.Role == view.Candidate, "◇ pre-cand": n.Role == view.PreCandidate, "follower": n.Up && n.Role == view.Follower,
		"cand": n.Role == view.Candidate || n.Role == view.PreCandidate, "✗ ▼ ◐ crashed stopped starting": !n.Up, "– removed": n.Removed,
		"stale": leads(n) && isSuperseded, "◌ joining": n.Up && n.Log.Last() == 0, "▫ learner": n.Up && isLearner,
	} {
		if !holds && slices.ContainsFunc(strings.Fields(signs), func(sign string) bool { return strings.Contains(text, sign) }) {
			return false
		}
	}
	showsLeader := !leads(n) || strings.Contains(text, "★")
	showsDown := n.Up || strings.ContainsAny(text, "✗▼◐–")
	return hasTerm && showsLeader && showsDown && strings.Contains(text, n.ID.String())
}

// anyConfig reports whether a condition holds for the configuration of a node that is up.
func (p ringPicture) anyConfig(holds func(*view.Config) bool) bool {
	return slices.ContainsFunc(p.v.Nodes, func(n *view.Node) bool { return n.Up && holds(n.Config) })
}

var ringTimer = regexp.MustCompile(`(\d+) +of (?:new )?(\d+)`)

// hasTrueTimer checks that each follower that can campaign has a bar, which is filled as far as its time has passed.
func (p ringPicture) hasTrueTimer(n *view.Node, box grid.Rect) bool {
	if box.H <= ringlayout.LowBox {
		return p.hasTrueLevelTimer(n, p.row(box, box.H-1))
	}
	const belowRole = 2
	return p.hasTrueLevelTimer(n, p.words(grid.Rect{X: box.X + 1, Y: box.Y + belowRole, W: box.W - 2, H: box.H - belowRole - 1}))
}

// hasTrueTimerWord checks that only the timer of an election or a transfer has the word "timer" or its sign.
func hasTrueTimerWord(n *view.Node, text string) bool {
	isOfLeader := strings.Contains(text, "beat") || strings.Contains(text, "check") || strings.Contains(text, "chk")
	return isOfLeader == (leads(n) && n.Transferee == 0)
}

// ringTimeout matches the words for a timer that has run out, with the new timeout if they name it.
var ringTimeout = regexp.MustCompile(`timed out(?:\D*(\d+))?`)

// hasTimedOut reports whether a tick of the shown round has brought a node's timer to its timeout, and the new one is named truly.
func (p ringPicture) hasTimedOut(n *view.Node, text string) bool {
	if next := ringTimeout.FindStringSubmatch(text)[1]; next != "" && !p.isTrueCount(n, "0 of "+next) {
		return false
	}
	for step := p.at; step > max(p.f.Oldest, p.f.Tick.Before.Step); step-- {
		was, now := p.f.Step(step-1).View.Node(n.ID), p.f.Step(step).View.Node(n.ID)
		if was != nil && !leads(was) && was.ElectionElapsed+1 >= was.ElectionTimeout && now.ElectionElapsed == 0 {
			return true
		}
	}
	return false
}

// hadOtherTimeout reports whether a node had another election timeout at an earlier step.
func (p ringPicture) hadOtherTimeout(now *view.Node) bool {
	for step := p.at - 1; step >= p.f.Oldest; step-- {
		if n := p.f.Step(step).View.Node(now.ID); n != nil && n.ElectionTimeout != now.ElectionTimeout {
			return true
		}
	}
	return false
}

func isFollowerWithTimer(n *view.Node) bool {
	return n.Up && n.Role == view.Follower && n.Config.IsVoter(n.ID) && !n.AwaitsSnapshot()
}

// isTrueCount tries on a branch when a timer such as "3 of 17" runs out.
func (p ringPicture) isTrueCount(n *view.Node, text string) bool {
	timer := ringTimer.FindStringSubmatch(text)
	if timer == nil || n.StalledTicks > 0 || n.FsyncLeft > 0 {
		return true
	}
	if strings.Contains(text, "of new") && !p.hadOtherTimeout(n) {
		return false
	}
	left, ok := p.ticksUntilTimeout(n)
	return !ok || max(int(parseIndex(timer[2]))-int(parseIndex(timer[1])), 1) == left
}

// ringNodes matches "n1 n2" and "n1 n3…n7".
const ringNodes = `n\d+(?:[ …]n\d+)*`

var ringNodeRange = regexp.MustCompile(`(\d+)(?:…n(\d+))?`)

func parseRingNodes(text string) (ids []view.NodeID) {
	for _, found := range ringNodeRange.FindAllStringSubmatch(text, -1) {
		for id := parseIndex(found[1]); id <= max(parseIndex(found[1]), parseIndex(found[2])); id++ {
			ids = append(ids, view.NodeID(id))
		}
	}
	return ids
}

// namesTrueSides reports whether no message can pass between the groups of a partition.
func namesTrueSides(s *statement) bool {
	var before []view.NodeID
	for side := range strings.SplitSeq(s.text(0), "|") {
		for _, id := range parseRingNodes(side) {
			if !every(before, func(other view.NodeID) bool { return isCut(s.v, id, other) && isCut(s.v, other, id) }) {
				return false
			}
		}
		before = append(before, parseRingNodes(side)...)
	}
	return true
}

var ringTag = regexp.MustCompile(`(?:(` + ringNodes + `): )?(cut off|no quorum|leaving|no member|stalled(?: for|:) \d+\b…?)`)

// tagOf returns the text in the slot of a node's tag.
func (p ringPicture) tagOf(id view.NodeID) string {
	slot := p.plan.Tags[slices.Index(p.plan.Boxes, p.boxOf(id))].Rect
	if slot.Empty() {
		return ""
	}
	return strings.TrimSpace(p.row(slot, 0))
}

// tagsOf returns the tag of a node, and the notes that name it.
func (p ringPicture) tagsOf(id view.NodeID) (tags []string) {
	if own := ringTag.FindStringSubmatch(p.tagOf(id)); own != nil && own[0] == p.tagOf(id) { // not "append stalled: 3"
		tags = append(tags, own[2])
	}
	for _, found := range ringTag.FindAllStringSubmatch(p.panePicture.String(), -1) {
		if slices.Contains(parseRingNodes(found[1]), id) {
			tags = append(tags, found[2])
		}
	}
	return tags
}

// hasTrueTags checks the tags of a node. See also TestANodeIsCutOffIfItCanServeNoPut.
func (p ringPicture) hasTrueTags(n *view.Node) bool {
	return every(p.tagsOf(n.ID), func(tag string) bool {
		switch tag {
		case "cut off", "no quorum":
			return slices.ContainsFunc(p.v.Nodes, func(other *view.Node) bool { return isCut(p.v, n.ID, other.ID) || isCut(p.v, other.ID, n.ID) })
		case "leaving":
			return p.isRemovedByAnEntry(n.ID)
		case "no member":
			return p.anyConfig(func(c *view.Config) bool { return !c.Has(n.ID) })
		}
		return strings.HasSuffix(tag, "…") || strings.HasSuffix(tag, fmt.Sprint(" ", p.stallOf(n.ID, view.RaftLane)))
	})
}

var ringVoters = regexp.MustCompile(`on (n\d+): (?:old (?:voters )?(` + ringNodes + `), new|voters) (` + ringNodes + `)(?:, learners (` + ringNodes + `))?(?:  |, q)`)

var ringJoint = regexp.MustCompile(`on (n\d+): joint, new voters (` + ringNodes + `)(?:  |\n)`)

func (p ringPicture) hasTrueVoters(n *view.Node) bool {
	if joint := ringJoint.FindStringSubmatch(p.panePicture.String()); joint != nil && joint[1] == n.ID.String() {
		return n.Config.Joint() && slices.Equal(parseRingNodes(joint[2]), n.Config.Voters)
	}
	return every(ringVoters.FindAllStringSubmatch(p.panePicture.String(), -1), func(found []string) bool {
		is := func(i int, ids []view.NodeID) bool { return slices.Equal(parseRingNodes(found[i]), ids) }
		return found[1] != n.ID.String() || is(2, n.Config.Outgoing) && is(3, n.Config.Voters) && (found[4] == "" || is(4, n.Config.Learners))
	})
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

var ringGauge = regexp.MustCompile(`(n\d+): (?:(?:pre-)?votes|entry \d+/(\d+)) ` + gaugeSquares + `([^■□,]{0,18}…)?`)

// The two rows of a joint quorum.
var (
	ringOldVoters = regexp.MustCompile(`(n\d+: (?:(?:pre-)?votes|entry \S+) )old voters ([■□]+)`)
	ringNewVoters = regexp.MustCompile(`new voters ([■□]+)`)
)

// hasTrueQuorum compares the votes with raft's own log. The answers of a leader are for an entry that it has not committed,
// or not yet applied.
func (p ringPicture) hasTrueQuorum(n *view.Node) bool {
	text := p.withIndexesOfGauges(p.all())
	if old, now := ringOldVoters.FindStringSubmatch(text), ringNewVoters.FindStringSubmatch(text); old != nil && now != nil {
		text = old[1] + old[2] + "→" + now[1]
	}
	return every(ringGauge.FindAllStringSubmatch(text, -1), func(gauge []string) bool {
		switch index := parseIndex(gauge[2]); {
		case gauge[1] != n.ID.String(), gauge[5] != "":
			return true
		case index == 0:
			return n.Role != view.Follower && joinSquares(gauge[3:]) == squaresOf(n.Config, p.votesInRaftsLog(n.ID))
		default:
			isOpen := index > min(n.Commit, n.Applied) && (index == n.Commit || index == firstOwnUncommitted(n))
			return leads(n) && isOpen && joinSquares(gauge[3:]) == squaresOf(n.Config, matchingUpTo(n, votersOf(n.Config), index))
		}
	})
}

// squaresOf returns the squares of a gauge if some nodes agree. Those of the old voters come first.
func squaresOf(c *view.Config, agreeing []view.NodeID) string {
	var groups []string
	for _, voters := range [][]view.NodeID{c.Outgoing, c.Voters} {
		if need := len(voters)/2 + 1; len(voters) > 0 {
			has := min(need, count(voters, func(id view.NodeID) bool { return slices.Contains(agreeing, id) }))
			groups = append(groups, strings.Repeat("■", has)+strings.Repeat("□", need-has))
		}
	}
	return strings.Join(groups, "→")
}
